package machine

import (
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// WireTrigger returns the trigger as clients see it, or nil for nil.
func WireTrigger(t *store.Trigger) *aetherv1.CallTrigger {
	if t == nil {
		return nil
	}
	return &aetherv1.CallTrigger{Name: t.Name, Source: t.Source, Subject: t.Subject, EventId: t.EventID, AtMs: t.AtMS}
}

// Triggered reports whether a trigger has made a call.
func Triggered(t *store.Task) bool { return t.Spec.Trigger != nil }

// HasEventKey reports whether a trigger with a key has made a call.
func HasEventKey(t *store.Task) bool { return t.InConversation() && Triggered(t) }

// MayStartAgain reports whether the change retries a trigger's call that may discard its earlier attempts, as far as
// its row shows. It may not if it keeps state, which the conversation has taken over already, or if one of its steps
// may still run. Nor may it after work outside an ordered journal, because only that shows whether it has asked a question.
func (c *Change) MayStartAgain() bool {
	t, r := c.Before, c.Before.Replay
	retried := t.State.Over() && t.State != store.TaskCompleted && c.RestartsCall()
	unordered := r.Plain || r.Required && !r.Journal || r.Steps > 1
	return retried && Triggered(t) && !unordered && !r.KeepsState && !AwaitsLingering(&c.Task)
}

// StartAgain makes such a retry discard the call's journal, which has a number of records.
func (c *Change) StartAgain(records int64) {
	c.Task.Replay.Version = store.AnyVersion
	c.Restart = &store.TaskRestart{Reason: c.Task.Reason, JournalLength: &records, Empty: true}
}

// StartsAgain reports whether a trigger's queued call has nothing left of its earlier attempts.
func StartsAgain(t *store.Task) bool { return t.Replay.Version == store.AnyVersion && Triggered(t) }

// MayLeaveEvents reports whether a call that could read further events has ended without completing.
func MayLeaveEvents(t *store.Task) bool {
	return t.State.Over() && t.State != store.TaskCompleted && t.Turn > 0 && Joins(t)
}

// Joins returns [store.Trigger.Joins] of a call.
func Joins(t *store.Task) bool { return Triggered(t) && t.Spec.Trigger.Joins }

// AwaitsEvents reports whether a call waits for the events behind it.
func AwaitsEvents(t *store.Task) bool {
	_, forMessages := AwaitedCallbacks(t)[""]
	return forMessages && Joins(t)
}

// EventRead completes a call that has not run, because the call ahead of it has read its event. The call
// leaves its conversation, which has the event among the reader's messages, and cannot be retried.
type EventRead struct{ Reader *store.Task }

func (in EventRead) apply(c *Change) error {
	t, reader := &c.Task, in.Reader
	hasRun := t.Turn > 0 && (!StartsAgain(t) || t.MessageBytes > 0)
	if !Joins(t) || !Joins(reader) || t.Thread() != reader.Thread() || reader.State != store.TaskRunning || hasRun || t.Gate == store.GateReplaced {
		return ErrNotBehind()
	}
	t.Gate = store.GateReplaced
	if t.State.Over() { // it was cancelled too late
		return nil
	}
	return c.move(Join, readByReason+reader.ID)
}

// readByReason and an id are the stored reason from which [ReaderOf] takes that id, so the text must not change.
const readByReason = "its event was read by the call "

// ReaderOf returns the id of the call that has read the event of t, or "".
func ReaderOf(t *store.Task) string {
	if id, read := strings.CutPrefix(t.Reason, readByReason); read && t.Gate == store.GateReplaced {
		return id
	}
	return ""
}

// Replaced reports whether a later call has taken the place of t in its conversation. A call whose event another
// one has read has the same gate, but its request still counts.
func Replaced(t *store.Task) bool { return t.Gate == store.GateReplaced && ReaderOf(t) == "" }

// ErrNotBehind rejects the record of a read that the gateway has not offered.
func ErrNotBehind() *wireerr.Error {
	return wireerr.New(wireerr.InvalidArgument, "joined names a call that does not wait behind this one")
}
