package conversation

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/pagetoken"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

// Reader is a principal that reads a conversation.
type Reader struct {
	machine.Actor
	// Files reports that its client can fetch files.
	Files bool
	// staff marks an operator or a viewer, who has no Actor, and from whom no rule hides a call.
	staff bool
}

// Calls returns a page of one of the reader's own conversations, newest call first.
func (s *Service) Calls(ctx context.Context, r Reader, key store.ConversationKey, q *aetherv1.ConversationQuery) (*aetherv1.ConversationResponse, error) {
	return s.page(ctx, r, CallsOf(key), nil, q)
}

// History returns a page of a call and the earlier calls of its conversation, newest first.
func (s *Service) History(ctx context.Context, r Reader, call *store.Task, q *aetherv1.ConversationQuery) (*aetherv1.ConversationResponse, error) {
	if !MayReadHistory(s.o.Machine.Roles(r.Actor, call), call) {
		return nil, machine.NoTask()
	}
	if call.ContextID == "" || call.Gate == store.GateReplaced {
		page, err := s.page(ctx, r, store.TaskFilter{IDs: []string{call.ID}}, call, q)
		if err != nil {
			return nil, err
		}
		return page, s.addSupplied(ctx, page, call, q.GetLimit())
	}
	return s.page(ctx, r, CallsOf(call.Thread().ConversationKey), call, q)
}

// Around returns a page of the whole conversation of any call, newest first, with the calls that have left it.
// A call outside a conversation is alone.
func (s *Service) Around(ctx context.Context, call *store.Task, token string) (*aetherv1.ConversationResponse, error) {
	f := CallsOf(call.Thread().ConversationKey)
	f.NotReplaced = false
	if !call.InConversation() {
		f = store.TaskFilter{IDs: []string{call.ID}}
	}
	return s.page(ctx, Reader{staff: true}, f, nil, &aetherv1.ConversationQuery{PageToken: token})
}

// page returns a page of the calls of a filter. newest is the last one that the reader may see, or nil.
func (s *Service) page(ctx context.Context, r Reader, f store.TaskFilter, newest *store.Task, q *aetherv1.ConversationQuery) (*aetherv1.ConversationResponse, error) {
	key := pagetoken.KeyOf(&f)
	after, rejected := pagetoken.Decode(q.GetPageToken(), key)
	if rejected != nil {
		return nil, rejected
	}
	if newest != nil {
		// No token may reach the calls after the named one.
		bound := store.TaskPage{CreatedAt: newest.CreatedAt, ID: newest.ID + "\x01"}
		if after.ID == "" || cmp.Or(after.CreatedAt.Compare(bound.CreatedAt), cmp.Compare(after.ID, bound.ID)) > 0 {
			after = bound
		}
	}
	pin, err := s.pinHistory(ctx, r.Actor, newest)
	if err != nil {
		return nil, err
	}
	limit := int(min(cmp.Or(q.GetLimit(), DefaultPage), MaxPage))
	calls, err := s.o.Store.Tasks(ctx, f, after, limit+1)
	if err != nil {
		return nil, err
	}
	page, room := &aetherv1.ConversationResponse{RequestId: q.GetRequestId()}, maxPageBytes
	reader := &contents{s: s, forWorker: newest != nil && s.o.Machine.Roles(r.Actor, newest)&machine.Assignee != 0}
	for i := range calls {
		t := &calls[i]
		var entry *aetherv1.ConversationEntry
		if i < limit {
			if !r.staff && s.Hidden(r.Actor, t) {
				continue
			}
			if q.GetOmitContent() {
				entry = &aetherv1.ConversationEntry{Task: s.tasks.Info(t), Request: &aetherv1.StoredEvent{}}
			} else {
				entry, err = s.entry(ctx, reader, calls[i:min(limit, len(calls))], pin, room)
			}
			if errors.Is(err, store.ErrNotFound) {
				continue // it was removed after the listing
			}
			if err != nil {
				return nil, err
			}
			showFiles(r, entry, q.GetTaskId())
			room -= proto.Size(entry)
		}
		// Only the first entry of a page may be truncated.
		if entry == nil || len(page.Entries) > 0 && (entry.GetTruncated() || room < 0) {
			page.NextPageToken = pagetoken.Encode(store.TaskPage{CreatedAt: calls[i-1].CreatedAt, ID: calls[i-1].ID}, key)
			break
		}
		page.Entries = append(page.Entries, entry)
	}
	return page, nil
}

// MayReadHistory reports whether roles in a call permit reading the earlier calls of its conversation.
func MayReadHistory(has machine.Role, t *store.Task) bool {
	return t.IsCall() && (has&machine.Creator != 0 || has&machine.Assignee != 0 && !t.State.Over())
}

// Hidden reports whether a rule hides a call from a reader of its conversation.
func (s *Service) Hidden(a machine.Actor, t *store.Task) bool {
	return a.IsOwner(t.Owner) && !t.IsChild() && s.o.Machine.Roles(a, t) == 0
}

// Entry returns any task with its request and all its folded events, whose size is bounded.
func (s *Service) Entry(ctx context.Context, t *store.Task) (*aetherv1.ConversationEntry, error) {
	return s.entry(ctx, &contents{s: s}, []store.Task{*t}, nil, math.MaxInt)
}

// EachEntry passes the first 2 MiB of each of some calls to visit. It omits a call that has been deleted.
func (s *Service) EachEntry(ctx context.Context, calls []store.Task, visit func(*store.Task, *aetherv1.ConversationEntry)) error {
	reader := &contents{s: s}
	for i := range calls {
		entry, err := s.entry(ctx, reader, calls[i:], nil, maxPageBytes)
		if err == nil {
			visit(&calls[i], entry)
		} else if !errors.Is(err, store.ErrNotFound) {
			return err
		}
	}
	return nil
}

// entry folds the first of some calls into about room bytes. The request is never cut.
func (s *Service) entry(ctx context.Context, reader *contents, calls []store.Task, pin *pinned, room int) (*aetherv1.ConversationEntry, error) {
	content, err := reader.first(ctx, calls)
	if err != nil {
		return nil, err
	}
	t, lastSeq, err := asPinned(content.Events, pin, &calls[0])
	if err != nil {
		return nil, err
	}
	events := s.o.Inputs.WithMessages(ctx, t, content.Events, lastSeq)
	maxBytes := room - len(content.Payload)
	folded, err := taskevent.Fold(events, t, lastSeq, maxBytes)
	truncated := err == nil && folded.Truncated
	if truncated && reader.forWorker && room == maxPageBytes { // with less room, the call moves to the next page
		maxOutput := int64(maxBytes) * 3 / 4 // the rest is for questions and replies
		folded, err = taskevent.Fold(shorten(events, maxOutput), t, lastSeq, maxBytes)
	}
	if err != nil {
		return nil, err
	}
	return &aetherv1.ConversationEntry{
		Task: s.tasks.Info(t), Events: folded.Events, LastSeq: uint64(folded.LastSeq), Truncated: truncated,
		Request: RequestOf(t, content.Payload),
	}, nil
}

// RequestOf returns the request of a call as an event.
func RequestOf(t *store.Task, payload []byte) *aetherv1.StoredEvent {
	payload, _ = machine.SplitPayload(t, payload)
	return &aetherv1.StoredEvent{
		Kind: aetherv1.StoredEvent_KIND_INPUT, Attempt: 1, MediaType: t.Spec.MediaType, Data: payload, AtMs: t.CreatedAt.UnixMilli(),
		Files: file.Decode(t.Spec.Files, t.ID),
	}
}

// showFiles prepares the files of a conversation's entry for its reader. via is the call by which the
// reader has named the conversation, or empty.
func showFiles(r Reader, entry *aetherv1.ConversationEntry, via string) {
	for _, e := range append([]*aetherv1.StoredEvent{entry.GetRequest()}, entry.GetEvents()...) {
		for _, ref := range e.GetFiles() {
			ref.TaskId = cmp.Or(via, ref.GetTaskId())
		}
		isText := e.GetMediaType() == "" || strings.HasPrefix(strings.ToLower(e.GetMediaType()), "text/")
		if r.Files || e.GetKind() != aetherv1.StoredEvent_KIND_INPUT || !isText {
			continue
		}
		for _, ref := range file.Attachments(e.GetFiles()) {
			if len(e.GetData()) > 0 {
				e.Data = append(slices.Clip(e.GetData()), '\n')
			}
			e.Data = append(slices.Clip(e.GetData()), file.Placeholder(ref)...)
		}
	}
}
