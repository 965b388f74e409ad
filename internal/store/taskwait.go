package store

import (
	"encoding/json"
	"strings"
	"time"
)

// Wait is the condition that a suspended task waits for. It is stored as JSON.
// Copies of a task share it, so change only a [Wait.Clone].
type Wait struct {
	Reason       int32             `json:"reason"`
	Expected     string            `json:"expected,omitempty"`
	InputMatch   map[string]string `json:"input_match,omitempty"`
	AuthorityID  string            `json:"authority_id,omitempty"`
	DependsOn    []string          `json:"depends_on,omitempty"`
	Any          bool              `json:"any,omitempty"`
	TimeoutMS    int64             `json:"timeout_at,omitempty"` // Unix ms
	WakeMS       int64             `json:"wake_ms,omitempty"`
	CheckpointBy string            `json:"checkpoint,omitempty"`
	Session      string            `json:"session,omitempty"`
	Wakers       []string          `json:"wakers,omitempty"`
	Escalation   string            `json:"escalation,omitempty"`
	Timeout      int64             `json:"timeout,omitempty"` // the requested duration in ms
	// Key identifies the question or sleep of a resumable call across its replays.
	Key      string         `json:"key,omitempty"`
	Question *Question      `json:"question,omitempty"`
	Child    *ChildQuestion `json:"child,omitempty"`
	// Token tells the question of a call from another one with the same id. An id is the seq of an event, which
	// a database uses again after it has lost commits.
	Token string `json:"token,omitempty"`
	// Unseen reports that the time of the question has not started; see machine.HoldTimeout.
	Unseen bool `json:"unseen,omitempty"`
	// Ordered and Showing are those of the WaitSpec.
	Ordered bool   `json:"ordered,omitempty"`
	Showing string `json:"showing,omitempty"`
	// Callbacks has the number of bodies that the handler has got, for each callback that wakes the call.
	Callbacks map[string]uint32 `json:"callbacks,omitempty"`
	// Parked reports that all of DependsOn were found to be parked.
	Parked bool `json:"parked,omitempty"`
	// AskedBy is the worker that has asked approvers, and NotRootCaller is that of its question.
	AskedBy       string `json:"asked_by,omitempty"`
	NotRootCaller bool   `json:"not_root_caller,omitempty"`
	// Named has the approvers that the worker has named, if the call has successors. Reassignments counts how
	// often those of the open question have changed.
	Named         []string `json:"named,omitempty"`
	Reassignments int      `json:"reassignments,omitempty"`

	// foreign is the stored text, if that has unknown members or is unreadable. An update of the task keeps it.
	foreign    string
	unreadable bool
}

// Question is what a question has beside its text.
type Question struct {
	MediaType string   `json:"media_type,omitempty"`
	Data      []byte   `json:"data,omitempty"`
	Choices   []string `json:"choices,omitempty"`
	Approvers []string `json:"approvers,omitempty"`
	// Decisions has the choice for each type of JSON decision.
	Decisions map[string]string `json:"decisions,omitempty"`
}

// Restricted reports whether only approvers may reply. q may be nil.
func (q *Question) Restricted() bool { return q != nil && len(q.Approvers) > 0 }

// ChildQuestion is the question of a child, which a call asks in its place.
type ChildQuestion struct {
	// ID is the child, and Question the id of its question.
	ID       string `json:"id"`
	Question uint64 `json:"question"`
	// Token is the [Wait.Token] of that question, or empty.
	Token string `json:"token,omitempty"`
	// Asker is the descendant whose handler has asked.
	Asker string `json:"asker"`
}

// Is reports whether a status event of the child is this question.
func (q *ChildQuestion) Is(e *TaskEvent) bool {
	if uint64(e.Seq) != q.Question {
		return false
	}
	w := e.Wait()
	return q.Token == "" || w != nil && q.Token == w.Token
}

// Woken reports whether the wake time has come.
func (w *Wait) Woken(now time.Time) bool { return w.WakeMS > 0 && w.WakeMS <= now.UnixMilli() }

// TimedOut reports whether the timeout has passed.
func (w *Wait) TimedOut(now time.Time) bool { return w.TimeoutMS > 0 && w.TimeoutMS <= now.UnixMilli() }

// HasCheckpoint reports whether a wait, which may be nil, says where its task continues.
func (w *Wait) HasCheckpoint() bool { return w != nil && (w.CheckpointBy != "" || w.Session != "") }

// Journaled reports whether a wait, which may be nil, belongs to a resumable handler. Only its own end resumes it.
func (w *Wait) Journaled() bool { return w != nil && (w.Key != "" || w.Child != nil) }

// HasOwnApprovers reports whether a wait, which may be nil, is at a question with approvers that is not a child's.
func (w *Wait) HasOwnApprovers() bool { return w != nil && w.Child == nil && w.Question.Restricted() }

// Clone returns a copy whose fields may be set, as may those of its question and its child. It shares the slices and
// the maps, and lacks unknown members. The clone of nil is nil.
func (w *Wait) Clone() *Wait {
	if w == nil {
		return nil
	}
	clone := *w
	if !w.unreadable {
		clone.foreign = ""
	}
	if w.Question != nil {
		clone.Question = new(*w.Question)
	}
	if w.Child != nil {
		clone.Child = new(*w.Child)
	}
	return &clone
}

// waitMembers is a [Wait] that package json treats as an object.
type waitMembers Wait

// DecodeWait parses the result of [Wait.Encode]. Any other text makes its task [Task.Unreadable].
func DecodeWait(text string) *Wait {
	if text == "" {
		return nil
	}
	known, strict := &Wait{}, json.NewDecoder(strings.NewReader(text))
	strict.DisallowUnknownFields()
	err := strict.Decode((*waitMembers)(known))
	if err == nil && strict.InputOffset() == int64(len(text)) {
		return known
	}
	extended := &Wait{foreign: text}
	err = json.Unmarshal([]byte(text), (*waitMembers)(extended))
	if err != nil {
		return &Wait{foreign: text, unreadable: true}
	}
	return extended
}

// Encode returns the stored form, which is empty for nil.
func (w *Wait) Encode() string {
	if w == nil {
		return ""
	}
	if w.foreign != "" {
		return w.foreign
	}
	text, err := json.Marshal((*waitMembers)(w))
	if err != nil {
		panic("store: a wait cannot be encoded: " + err.Error()) // unreachable: it has only strings, bytes and integers
	}
	return string(text)
}

// MarshalText makes a wait a string in the messages between gateways.
func (w *Wait) MarshalText() ([]byte, error) { return []byte(w.Encode()), nil }

// UnmarshalText reverses [Wait.MarshalText].
func (w *Wait) UnmarshalText(text []byte) error {
	if decoded := DecodeWait(string(text)); decoded != nil {
		*w = *decoded
	}
	return nil
}

// Wait decodes [EventDetail.Wait]. Each result is a new copy, or nil.
func (e *TaskEvent) Wait() *Wait { return DecodeWait(e.Detail.Wait) }
