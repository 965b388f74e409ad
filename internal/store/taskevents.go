package store

import (
	"cmp"
	"context"
	"encoding/json"
	"time"
)

// TaskEventKind is the type of a task event.
type TaskEventKind string

// The kinds. The store itself writes status and reset events, in the transaction
// that creates or changes the task; see [Task.FirstEvents] and [Task.TransitionEvents].
const (
	// EventStatus has [Task.Status] as its name and the reason as its data.
	EventStatus TaskEventKind = "status"
	// EventReset begins a new attempt.
	EventReset TaskEventKind = "reset"
	EventText  TaskEventKind = "text"
	EventData  TaskEventKind = "data"
	EventInput TaskEventKind = "input"
)

// StatusPaused is the name of the status event of a paused task.
const StatusPaused = "paused"

// TaskEventOverhead is what each event adds to [TaskEvent.Bytes] beside its content.
const TaskEventOverhead = 64

// TaskEvent is one event in the history of a task. Every task has at least one.
type TaskEvent struct {
	TaskID string
	// Seq counts from 1, without holes.
	Seq             int64
	Attempt         int32
	Kind            TaskEventKind
	Name, MediaType string
	Data            []byte
	At              time.Time
	Detail          EventDetail

	// The remaining fields are running totals, so the last event is all that a
	// writer needs to know.

	// Turn is the latest turn in which a worker wrote, and Written the number of
	// its events in that turn.
	Turn, Written int64
	// Bytes is the size of the task's events. Counted is the part of it that the
	// store has added to the workspace's total; writers copy it.
	Bytes, Counted int64
}

// EventDetail has the fields that few events need. It is stored as JSON.
type EventDetail struct {
	// Step is the step that wrote the output. Child and ChildSeq name the event that it relays.
	Step     string `json:"step,omitempty"`
	Child    string `json:"child,omitempty"`
	ChildSeq int64  `json:"child_seq,omitempty"`
	// Origin is the seq at which repeated output first ended.
	Origin int64 `json:"origin,omitempty"`
	// Replayed marks a report of tokens that an earlier attempt has counted. Late marks one that counts although
	// it has an Origin, because its step has ended after the call.
	Replayed bool `json:"replayed,omitempty"`
	Late     bool `json:"late,omitempty"`
	// By is the principal that gave an input, and Operation the digest of its operation id.
	By        string `json:"by,omitempty"`
	Operation string `json:"operation,omitempty"`
	// Note and Decision came with an input that selects a choice.
	Note     string `json:"note,omitempty"`
	Decision string `json:"decision,omitempty"`
	// Standing marks an input as the reply to a question at which the call did not wait at that moment.
	Standing bool `json:"standing,omitempty"`
	// Interjected marks an input that is no reply, and Unread one of those that no handler has read.
	Interjected bool `json:"interjected,omitempty"`
	Unread      bool `json:"unread,omitempty"`
	// Wait is the [Task.Wait] of a status, if readers or the journal need it.
	Wait string `json:"wait,omitempty"`
	// HeldBelow marks the status of a call that has a held descendant.
	HeldBelow bool `json:"held_below,omitempty"`
	// Files describes the event's files, in the encoding of package file.
	Files string `json:"files,omitempty"`
	// Result marks the event that has a task's result, or the cause for which the task has none.
	Result bool `json:"result,omitempty"`
	// KeepsResults marks the status "completed" of a task that [Task.ExpectsResult]. Release 1.0.0 keeps no results,
	// and writes that status without the mark.
	KeepsResults bool `json:"results,omitempty"`
}

// Encode returns the stored form, which is empty for the zero value.
func (d EventDetail) Encode() string {
	if d == (EventDetail{}) {
		return ""
	}
	b, _ := json.Marshal(d) // strings and integers always encode
	return string(b)
}

// DecodeEventDetail parses the result of [EventDetail.Encode].
func DecodeEventDetail(text string) (EventDetail, error) {
	if text == "" {
		return EventDetail{}, nil
	}
	var d EventDetail
	err := json.Unmarshal([]byte(text), &d)
	return d, err
}

// Size returns what an event adds to [TaskEvent.Bytes].
func (e *TaskEvent) Size() int64 {
	d := &e.Detail
	return int64(TaskEventOverhead + len(e.Name) + len(e.MediaType) + len(e.Data) + len(d.Step) + len(d.Child) + len(d.Wait) + len(d.Files) + len(d.Note) + len(d.Decision))
}

// Repeated returns output as it follows a reset again, without a number.
func (e *TaskEvent) Repeated() TaskEvent {
	r := TaskEvent{Kind: e.Kind, Name: e.Name, MediaType: e.MediaType, Data: e.Data, At: e.At, Detail: e.Detail}
	r.Detail.Origin, r.Detail.Late = cmp.Or(e.Origin(), e.Seq), false
	return r
}

// Follow numbers an event that no worker has written as the successor of another.
func (e *TaskEvent) Follow(last *TaskEvent) {
	e.TaskID, e.Seq, e.Attempt, e.Turn, e.Written = last.TaskID, last.Seq+1, last.Attempt, last.Turn, last.Written
	e.Bytes, e.Counted = last.Bytes+e.Size(), last.Counted
}

// Origin returns the seq at which repeated output first ended; 0 for other events. Format 2 stored it in
// Written, with no turn.
func (e *TaskEvent) Origin() int64 {
	if e.Detail.Origin != 0 || e.Turn != 0 || e.Kind != EventText && e.Kind != EventData {
		return e.Detail.Origin
	}
	return e.Written
}

// TaskCursor names the events of a task after a seq.
type TaskCursor struct {
	TaskID string
	After  int64
}

// TaskEventPage is a run of a task's events.
type TaskEventPage struct {
	Events []TaskEvent
	// More reports that further events are stored.
	More bool
}

// TaskEvents stores the histories of tasks. Its methods are safe to retry.
//
// A writer numbers its events from the last one that it has read. The store rejects them if
// that event has a successor, so a writer that has missed a transition stores nothing.
type TaskEvents interface {
	// AppendTaskEvents stores batches of consecutive events, each all or nothing.
	// The batches are not empty and belong to different tasks. stored is false for
	// a batch whose first seq is not the next, also after an earlier try of the same call.
	AppendTaskEvents(ctx context.Context, batches [][]TaskEvent) (stored []bool, err error)
	// LastTaskEvent returns a task's last event of a kind, or of any kind if that is
	// empty. ok is false if there is none. The kind must not be [EventText].
	LastTaskEvent(ctx context.Context, id string, kind TaskEventKind) (e TaskEvent, ok bool, err error)
	// LastTransitions returns a task's last reset and its last status event of each name, in any
	// order. Only their Seq, Kind and Name are set. It may omit the first "queued" and "running".
	LastTransitions(ctx context.Context, id string) ([]TaskEvent, error)
	// ReadTaskEvents returns one page for each cursor. A page has up to limit events,
	// and those after its first one have less than maxBytes.
	ReadTaskEvents(ctx context.Context, cursors []TaskCursor, limit, maxBytes int) ([]TaskEventPage, error)
	// PurgeTaskEvents deletes events of deleted tasks until none is left or it has
	// deleted at least most, and returns their number.
	PurgeTaskEvents(ctx context.Context, most int64) (int64, error)
}
