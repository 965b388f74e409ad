package machine

import (
	"errors"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// ruleTime is when the input of each rule arrives.
var ruleTime = time.Unix(1_800_000_000, 0)

var ruleWorker = Holder{Identity: "ag::w::shop::1", Session: "session", Gateway: "gateway", Instance: "process"}

// rule is one row of a table test: a call, an input, and what [Machine.Step] must make of them.
type rule struct {
	name string
	// state is that of a pool's call in the first of three attempts. Unless it is queued, ruleWorker holds it.
	state store.TaskState
	// given changes that call before the input arrives.
	given []func(*store.Task)
	input Input

	want        store.TaskState
	nextAttempt bool
	dueIn       time.Duration // 0: the call has no deadline
	wantErr     error
}

func given(changes ...func(*store.Task)) []func(*store.Task) { return changes }

func resumable(t *store.Task) { t.Replay.Resumable, t.Replay.Required = true, true }

func lastAttempt(t *store.Task) { t.MaxAttempts = t.Attempt }

// workerAbsent gives a call whose grace window ends now.
func workerAbsent(t *store.Task) {
	t.HolderGateway, t.DisconnectedAt, t.DueAt = "", ruleTime.Add(-time.Minute), ruleTime
}

func checkRules(t *testing.T, rules []rule) {
	t.Helper()
	m := &Machine{Grace: time.Minute, Retention: time.Hour, Random: func() float64 { return 0 }}
	for _, r := range rules {
		t.Run(r.name, func(t *testing.T) {
			call := &store.Task{Mode: store.TaskPool, State: r.state, Rev: 1, Attempt: 1, MaxAttempts: 3, ChangedAt: ruleTime.Add(-time.Minute)}
			call.Owner = "us::ann"
			if r.state != store.TaskQueued {
				call.Turn, call.AssignedTo, call.Holder = 1, ruleWorker.Identity, ruleWorker.Identity
				call.HolderSession, call.HolderGateway, call.HolderInstance = ruleWorker.Session, ruleWorker.Gateway, ruleWorker.Instance
			}
			for _, change := range r.given {
				change(call)
			}
			change, err := m.Step(call, r.input, ruleTime)
			if !errors.Is(err, r.wantErr) {
				t.Fatalf("error %v, want %v", err, r.wantErr)
			}
			if err != nil {
				return
			}
			got := &change.Task
			var dueIn time.Duration
			if !got.DueAt.IsZero() {
				dueIn = got.DueAt.Sub(ruleTime)
			}
			if got.State != r.want || (got.Attempt > 1) != r.nextAttempt || dueIn != r.dueIn {
				t.Errorf("%s in attempt %d, due in %v; want %s, next attempt %t, due in %v", got.State, got.Attempt, dueIn, r.want, r.nextAttempt, r.dueIn)
			}
		})
	}
}
