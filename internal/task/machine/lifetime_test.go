package machine

import (
	"errors"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestLifetimeOfAChild(t *testing.T) {
	t.Parallel()
	now := time.Unix(1_800_000_000, 0)
	sameAttempt, nextAttempt := CalledAgain{ParentAttempt: 1}, CalledAgain{ParentAttempt: 2}
	for _, c := range []struct {
		name    string
		state   store.TaskState
		prepare func(child *store.Task)
		input   Input
		want    store.TaskState
		wantErr error
	}{
		{
			name: "it runs until its deadline", state: store.TaskRunning,
			prepare: func(child *store.Task) { child.DeadlineAt = now.Add(time.Millisecond) },
			input:   Lapse{}, wantErr: ErrUnchanged,
		},
		{
			name: "it fails at its deadline, although attempts remain", state: store.TaskRunning,
			prepare: func(child *store.Task) { child.DeadlineAt = now },
			input:   Lapse{}, want: store.TaskFailed,
		},
		{
			name: "its parent's end cancels it", state: store.TaskQueued,
			prepare: func(child *store.Task) { child.Parent.Ended = true },
			input:   Lapse{}, want: store.TaskCancelled,
		},
		{
			name: "any other input also cancels it after its parent's end", state: store.TaskQueued,
			prepare: func(child *store.Task) { child.Parent.Ended = true },
			input:   nextAttempt, want: store.TaskCancelled,
		},
		{
			name: "a detached one outlives its parent", state: store.TaskRunning,
			prepare: func(child *store.Task) { child.Link, child.Parent.Ended = store.LinkDetached, true },
			input:   Lapse{}, wantErr: ErrUnchanged,
		},
		{name: "a replay sees its failure", state: store.TaskFailed, input: sameAttempt, wantErr: ErrUnchanged},
		{name: "the parent's next attempt retries it", state: store.TaskFailed, input: nextAttempt, want: store.TaskQueued},
		{name: "the parent's next attempt keeps its result", state: store.TaskCompleted, input: nextAttempt, want: store.TaskCompleted},
		{
			name: "it cannot be retried under a grant", state: store.TaskFailed,
			prepare: func(child *store.Task) { child.Grant.GrantID = "grant" },
			input:   nextAttempt, wantErr: ErrFinal,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			child := &store.Task{State: c.state, Rev: 1, Attempt: 1, MaxAttempts: 3}
			child.Link, child.ParentAttempt = store.LinkChild, 1
			if c.prepare != nil {
				c.prepare(child)
			}
			m := &Machine{Grace: time.Minute, Retention: time.Hour}
			change, err := m.Step(child, c.input, now)
			if !errors.Is(err, c.wantErr) {
				t.Fatalf("error %v, want %v", err, c.wantErr)
			}
			if err == nil && change.Task.State != c.want {
				t.Errorf("state %s, want %s", change.Task.State, c.want)
			}
		})
	}
}
