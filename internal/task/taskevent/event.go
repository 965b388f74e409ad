package taskevent

import (
	"encoding/json"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// MaxBytes bounds the events of one task.
	MaxBytes = 16 << 20
	// maxBatch bounds the events of one request.
	maxBatch = 256
	// maxLabel bounds a name or a media type, in bytes.
	maxLabel = 256
)

var (
	wireKinds = map[store.TaskEventKind]aetherv1.StoredEvent_Kind{
		store.EventStatus: aetherv1.StoredEvent_KIND_STATUS,
		store.EventText:   aetherv1.StoredEvent_KIND_TEXT,
		store.EventData:   aetherv1.StoredEvent_KIND_DATA,
		store.EventInput:  aetherv1.StoredEvent_KIND_INPUT,
		store.EventReset:  aetherv1.StoredEvent_KIND_RESET,
	}
	writableKinds = map[aetherv1.StoredEvent_Kind]store.TaskEventKind{
		aetherv1.StoredEvent_KIND_TEXT:  store.EventText,
		aetherv1.StoredEvent_KIND_DATA:  store.EventData,
		aetherv1.StoredEvent_KIND_INPUT: store.EventInput,
	}
)

// Wire converts an event to its protocol message. The result shares e.Data.
func Wire(e *store.TaskEvent) *aetherv1.StoredEvent {
	w := &aetherv1.StoredEvent{
		Seq: uint64(e.Seq), Attempt: e.Attempt, Kind: wireKinds[e.Kind], Name: e.Name, MediaType: e.MediaType, Data: e.Data, AtMs: e.At.UnixMilli(),
		OriginSeq: uint64(e.Origin()), By: e.Detail.By, Note: e.Detail.Note, Decision: e.Detail.Decision, Files: file.Decode(e.Detail.Files, e.TaskID),
		Interjected: e.Detail.Interjected, Unread: e.Detail.Unread,
	}
	if e.Kind == store.EventStatus {
		w.Name, w.Status = "", wireStatus(store.TaskState(e.Name))
		if wait := e.Wait(); wait != nil {
			w.Question, w.QuestionToken, w.Held = machine.WireQuestion(wait.Question), wait.Token, machine.IsHold(wait)
		}
		if e.Detail.HeldBelow {
			w.Held, w.Data = true, []byte(machine.HeldReason)
		}
		if e.Name == store.StatusPaused {
			w.Status, w.Paused = aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT, true
		}
	}
	return w
}

// wireStatus returns the protocol's status for a state; unspecified for an unknown one.
func wireStatus(state store.TaskState) aetherv1.TaskStatus {
	t := store.Task{State: state}
	return aetherv1.TaskStatus(aetherv1.TaskStatus_value["TASK_STATUS_"+strings.ToUpper(t.Status())])
}

func isOutput(e *store.TaskEvent) bool { return e.Kind == store.EventText || e.Kind == store.EventData }

// Asks reports whether an event is the status of a task that waits for its caller.
func Asks(e *store.TaskEvent) bool {
	state := store.TaskState(e.Name)
	return e.Kind == store.EventStatus && (state == store.TaskWaitingInput || state == store.TaskWaitingAuthority)
}

// waits reports whether an event is the status of a task whose worker has made it wait.
func waits(e *store.TaskEvent) bool {
	state := store.TaskState(e.Name)
	return Asks(e) || e.Kind == store.EventStatus && (state == store.TaskWaitingDependency || state == store.TaskHibernated)
}

// ends reports whether an event is the status of a task that has ended.
func ends(e *store.TaskEvent) bool {
	return e.Kind == store.EventStatus && store.TaskState(e.Name).Over()
}

// CheckOutput validates the events of a worker.
func CheckOutput(events []*aetherv1.StoredEvent, maxPayload int) *wireerr.Error {
	if len(events) > maxBatch {
		return wireerr.New(wireerr.InvalidArgument, "events has %d entries; the limit is %d", len(events), maxBatch)
	}
	for _, e := range events {
		switch kind := e.GetKind(); {
		case kind != aetherv1.StoredEvent_KIND_TEXT && kind != aetherv1.StoredEvent_KIND_DATA:
			return wireerr.New(wireerr.InvalidArgument, "a worker writes only TEXT and DATA events")
		case kind == aetherv1.StoredEvent_KIND_DATA && e.GetMediaType() == "" && len(e.GetFiles()) == 0:
			return wireerr.New(wireerr.InvalidArgument, "a DATA event needs a media_type")
		case badLabel(e.GetStep()) || badLabel(e.GetChildId()) || e.GetStep() != "" && e.GetChildId() != "" || e.GetChildSeq() > math.MaxInt64:
			return wireerr.New(wireerr.InvalidArgument, "an event has a step or a child_id, of at most %d bytes and without NUL", maxLabel)
		}
		if err := CheckContent(e, maxPayload); err != nil {
			return err
		}
	}
	return nil
}

// CheckInput validates the events of a caller.
func CheckInput(events []*aetherv1.StoredEvent, maxPayload int) *wireerr.Error {
	if len(events) != 1 || events[0].GetKind() != aetherv1.StoredEvent_KIND_INPUT {
		return wireerr.New(wireerr.InvalidArgument, "RESUME takes one INPUT event")
	}
	// The choices of a question are checked against the data.
	if len(events[0].GetData()) > 0 && slices.ContainsFunc(events[0].GetFiles(), (*aetherv1.FileRef).GetContent) {
		return wireerr.New(wireerr.InvalidArgument, "a reply whose content is a file has no data")
	}
	return CheckContent(events[0], maxPayload)
}

// CheckContent validates the name, media type and data of an event.
func CheckContent(e *aetherv1.StoredEvent, maxPayload int) *wireerr.Error {
	data, text := e.GetData(), e.GetKind() == aetherv1.StoredEvent_KIND_TEXT
	essence, _, _ := strings.Cut(e.GetMediaType(), ";")
	switch {
	case slices.ContainsFunc([]string{e.GetName(), e.GetMediaType()}, badLabel):
		return wireerr.New(wireerr.InvalidArgument, "name and media_type must have at most %d bytes and no NUL", maxLabel)
	case len(data) > maxPayload:
		return wireerr.New(wireerr.PayloadTooLarge, "the data has %d bytes; the limit is %d", len(data), maxPayload).
			With("size", strconv.Itoa(len(data))).With("limit", strconv.Itoa(maxPayload))
	case (text || e.GetMediaType() == "") && !utf8.Valid(data):
		return wireerr.New(wireerr.InvalidArgument, "the text is not valid UTF-8")
	case !text && strings.EqualFold(strings.TrimSpace(essence), "application/json") && !json.Valid(data):
		return wireerr.New(wireerr.InvalidArgument, "the data is not valid JSON")
	}
	return nil
}

func badLabel(s string) bool { return len(s) > maxLabel || strings.ContainsRune(s, 0) }
