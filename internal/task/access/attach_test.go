package access_test

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	inputEvent = aetherv1.StoredEvent_KIND_INPUT
	dataEvent  = aetherv1.StoredEvent_KIND_DATA
	textEvent  = aetherv1.StoredEvent_KIND_TEXT
)

func eventWith(kind aetherv1.StoredEvent_Kind, fileIDs ...string) *aetherv1.StoredEvent {
	e := &aetherv1.StoredEvent{Kind: kind, Data: []byte("hello")}
	for _, id := range fileIDs {
		e.Files = append(e.Files, &aetherv1.FileRef{Id: id, Name: "another name", Size: 99})
	}
	return e
}

func TestKindOfAnEventDecidesWhichFilesItMayHave(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		id := s.upload(s.ann)
		const none = -1
		for name, c := range map[string]struct {
			kind           aetherv1.StoredEvent_Kind
			files, content int // content is the index of the file that stands for the content
			want           wireerr.Code
			placeholder    bool
		}{
			"text without a file":        {textEvent, 0, none, "", false},
			"text with a file":           {textEvent, 1, none, wireerr.InvalidArgument, false},
			"data in a file":             {dataEvent, 1, none, "", true},
			"data in two files":          {dataEvent, 2, none, wireerr.InvalidArgument, false},
			"the most attachments":       {inputEvent, access.MaxAttachments, none, "", false},
			"those beside the content":   {inputEvent, access.MaxAttachments + 1, 0, "", true},
			"too many attachments":       {inputEvent, access.MaxAttachments + 1, none, wireerr.InvalidArgument, false},
			"content in the second file": {inputEvent, 2, 1, wireerr.InvalidArgument, false},
		} {
			e := eventWith(c.kind, slices.Repeat([]string{id}, c.files)...)
			if c.content != none {
				e.Files[c.content].Content = true
			}
			s.want(name, s.ResolveFiles(t.Context(), s.Actor(s.ann), "w", e), c.want)
			if replaced := e.GetMediaType() == file.PlaceholderType && string(e.GetData()) != "hello"; replaced != c.placeholder {
				t.Errorf("%s: the content is %q", name, e.GetData())
			}
			for i, ref := range e.GetFiles() {
				if c.want == "" && (ref.GetName() != "" || ref.GetSize() != 1 || ref.GetContent() != (i == c.content)) {
					t.Errorf("%s: file %d does not have its stored description: %v", name, i, ref)
				}
			}
		}
	})
}

func TestCallKeepsTheFilesOfAllItsEvents(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		call, worker := tasktest.Stored(t, s.cluster, s.runningCall()), &s.worker.Caller
		first, second := s.upload(worker), s.upload(worker)
		plain := store.Task{ID: "plain", Workspace: "w"}
		s.want("a task without files", s.AttachFiles(t.Context(), s.Actor(worker), &plain, store.FileOfCall, eventWith(textEvent)), "")
		s.want("a task that is no call", s.AttachFiles(t.Context(), s.Actor(worker), &plain, store.FileOfCall, eventWith(dataEvent, first)), wireerr.InvalidArgument)
		s.wantDownload("the caller, too early", s.ann, first, call.ID, wireerr.NotFound)

		s.wantUnlessAStoreFails("the output", "", func(ctx context.Context) error {
			return s.AttachFiles(ctx, s.Actor(worker), &call, store.FileOfCall, eventWith(dataEvent, first), eventWith(textEvent), eventWith(dataEvent, second))
		})
		s.wantDownload("the first file", s.ann, first, call.ID, "")
		s.wantDownload("the second file", s.ann, second, call.ID, "")
	})
}

// uploadContent stores a file with its bytes, and returns its id.
func (s *scene) uploadContent(c *access.Caller, content string) string {
	ticket, rejected := s.announce(c, &aetherv1.FileRef{Size: uint64(len(content))})
	s.want("the announcement", rejected, "")
	transfer, err := s.files.Begin(s.t.Context(), ticket.GetTicket(), file.Up, nil)
	s.want("the transfer", err, "")
	defer transfer.Close()
	ref, err := transfer.Receive(strings.NewReader(content), -1)
	s.want("the bytes", err, "")
	return ref.GetId()
}

func TestUploadedValueIsReadWholeOrNotAtAll(t *testing.T) {
	withScene(t, func(t *testing.T, s *scene) {
		ref := &aetherv1.FileRef{Id: s.uploadContent(s.ann, "value")}
		s.wantUnlessAStoreFails("the value", "", func(ctx context.Context) error {
			value, err := s.UploadedValue(ctx, s.ann, ref)
			if err == nil && string(value) != "value" {
				t.Errorf("the value is %q", value)
			}
			return err
		})
		s.blobs.content[ref.GetId()] = []byte("val")
		_, err := s.UploadedValue(t.Context(), s.ann, ref)
		s.want("a truncated file", err, wireerr.NotFound)
		if s.blobs.open != 0 {
			t.Errorf("%d files are still open", s.blobs.open)
		}

		// These files have no bytes, so a value that is small enough is not found.
		for size, want := range map[uint64]wireerr.Code{journal.MaxStateValue: wireerr.NotFound, journal.MaxStateValue + 1: wireerr.PayloadTooLarge} {
			_, err := s.UploadedValue(t.Context(), s.ann, &aetherv1.FileRef{Id: s.uploadOfSize(s.ann, size)})
			s.want("a large value", err, want)
		}
	})
}

func TestGatewayWithoutFilesRejectsThem(t *testing.T) {
	s := access.New(access.Options{Errors: taskwire.NewErrors(t.Context(), slog.New(slog.DiscardHandler), nil)})
	ann, ctx := tasktest.Person("ann"), t.Context()
	_, ticket := s.File(ctx, ann, &aetherv1.FileRequest{Op: aetherv1.FileRequest_OP_TYPE_UPLOAD})
	_, value := s.UploadedValue(ctx, ann, &aetherv1.FileRef{})
	resolved := s.ResolveFiles(ctx, machine.Actor{}, "w", eventWith(dataEvent, "id"))
	for what, err := range map[string]error{"a ticket": ticket, "a value": value, "an event": resolved} {
		if codeOf(err) != wireerr.NotImplemented {
			t.Errorf("%s: got %v", what, err)
		}
	}
}
