package conversation

import (
	"context"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// pinned is the history of a resumable call as its worker first read it. A replay must get the same
// history, although earlier calls may have continued or been retried. A nil one shows the present.
type pinned struct {
	call string
	seqs map[string]int64 // see [store.Conversations.PinHistory]
}

// pinHistory returns nil unless the caller is the worker of a resumable call. call may be nil.
func (s *Service) pinHistory(ctx context.Context, a machine.Actor, call *store.Task) (p *pinned, err error) {
	if call == nil || !call.Replay.Resumable || call.State.Over() || s.o.Machine.Roles(a, call)&machine.Assignee == 0 {
		return nil, nil
	}
	p = &pinned{call: call.ID}
	if call.InConversation() {
		p.seqs, err = s.o.Store.PinHistory(ctx, call)
	}
	return p, err
}

// asPinned returns a call as a history shows it, and the last seq that the history has of it.
func asPinned(events store.EventSource, p *pinned, t *store.Task) (then *store.Task, lastSeq int64, err error) {
	if p == nil {
		return t, math.MaxInt64, nil
	}
	switch seq, listed := p.seqs[t.ID]; {
	case t.ID == p.call:
		return t, 0, nil
	case listed:
		return rewind(events, t, func(e *store.TaskEvent) bool { return e.Seq <= seq })
	case t.Attempt > 1:
		return rewind(events, t, func(e *store.TaskEvent) bool { return e.Attempt == 1 })
	}
	return t, math.MaxInt64, nil
}

// rewind returns a call as it was after its leading events for which within is true, and their last seq.
func rewind(events store.EventSource, t *store.Task, within func(*store.TaskEvent) bool) (then *store.Task, lastSeq int64, err error) {
	then = new(*t)
	then.AssignedTo, then.Wait, then.Gate, then.DisconnectedAt = "", nil, "", time.Time{}
	err = events(func(e *store.TaskEvent) bool {
		if !within(e) {
			return false
		}
		if lastSeq = e.Seq; e.Kind == store.EventStatus {
			restoreStatus(then, e)
		}
		return true
	})
	return then, lastSeq, err
}

// restoreStatus gives a task the status of an event.
func restoreStatus(t *store.Task, e *store.TaskEvent) {
	t.State, t.Attempt, t.Reason, t.PausedAt, t.EndedAt = store.TaskState(e.Name), e.Attempt, string(e.Data), time.Time{}, time.Time{}
	switch {
	case e.Name == store.StatusPaused:
		t.State, t.PausedAt = store.TaskWaitingInput, e.At
	case t.State.Over():
		t.EndedAt = e.At
	}
}
