package machine

import (
	"errors"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// ruleTime is when the input of each rule arrives.
var ruleTime = time.Unix(1_800_000_000, 0)

var ruleWorker = Holder{Identity: "ag::w::shop::1", Session: "session", Gateway: "gateway", Instance: "process"}

// The actors of the rules. The caller has made the call, and the bystander has no role in it.
var (
	byWorker    = agentActor(ruleWorker)
	byCaller    = agentActor(Holder{Identity: "ag::w::boss::1"})
	byBystander = agentActor(Holder{Identity: "ag::w::other::1"})
)

const (
	opClaim    = aetherv1.TaskOperation_OP_TYPE_CLAIM
	opComplete = aetherv1.TaskOperation_OP_TYPE_COMPLETE
	opFail     = aetherv1.TaskOperation_OP_TYPE_FAIL
	opReject   = aetherv1.TaskOperation_OP_TYPE_REJECT
	opCancel   = aetherv1.TaskOperation_OP_TYPE_CANCEL
	opRetry    = aetherv1.TaskOperation_OP_TYPE_RETRY
	opPause    = aetherv1.TaskOperation_OP_TYPE_PAUSE
)

// request returns an actor's operation. A worker names the first turn, as the SDKs do.
func request(by Actor, op aetherv1.TaskOperation_OpType, changes ...func(*aetherv1.TaskOperation)) *Operation {
	r := &aetherv1.TaskOperation{Op: op}
	if by.Identity == ruleWorker.Identity {
		r.Turn = 1
	}
	for _, change := range changes {
		change(r)
	}
	return &Operation{By: by, Request: r}
}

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
	// A rejected input has one of these: an error of this package, or the code that a client gets.
	wantErr  error
	wantCode wireerr.Code
}

func given(changes ...func(*store.Task)) []func(*store.Task) { return changes }

func resumable(t *store.Task) { t.Replay.Resumable, t.Replay.Required = true, true }

func checkRules(t *testing.T, rules []rule) {
	t.Helper()
	m := &Machine{Grace: time.Minute, Retention: time.Hour, Random: func() float64 { return 0 }}
	m.Decide = func(*acl.Principal, address.Address) acl.Decision { return acl.Decision{Allowed: true} }
	for _, r := range rules {
		t.Run(r.name, func(t *testing.T) {
			call := &store.Task{Mode: store.TaskPool, State: r.state, Rev: 1, Attempt: 1, MaxAttempts: 3, ChangedAt: ruleTime.Add(-time.Minute)}
			call.Workspace, call.Implementation = "w", "shop"
			call.Creator, call.Owner = byCaller.Identity, byCaller.Identity
			if r.state != store.TaskQueued {
				call.Turn, call.AssignedTo, call.Holder = 1, ruleWorker.Identity, ruleWorker.Identity
				call.HolderSession, call.HolderGateway, call.HolderInstance = ruleWorker.Session, ruleWorker.Gateway, ruleWorker.Instance
			}
			for _, change := range r.given {
				change(call)
			}
			change, err := m.Step(call, r.input, ruleTime)
			if r.wantCode != "" {
				var rejection *wireerr.Error
				if !errors.As(err, &rejection) || rejection.Code != r.wantCode {
					t.Errorf("error %v, want %s", err, r.wantCode)
				}
				return
			}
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
