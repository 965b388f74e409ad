package machine

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const creator, worker, orchestrator, stranger = "ag::w::boss::1", "ag::w::echo::1", "orc::test::1", "ag::w::stranger::1"

func TestEveryOperationDeclaresItsPermission(t *testing.T) {
	t.Parallel()
	for number := range aetherv1.TaskOperation_OpType_name {
		op := aetherv1.TaskOperation_OpType(number)
		if _, declared := permissions[op]; !declared && op != aetherv1.TaskOperation_OP_TYPE_CLAIM {
			t.Errorf("%s has no entry in permissions", op)
		}
	}
}

func oneOf[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// anyInput returns a random input, whether or not it fits the task.
func anyInput(r *rand.Rand, t *store.Task, now time.Time) Input {
	holder := func(identity string) Holder {
		return Holder{Identity: identity, Session: fmt.Sprint(identity, r.IntN(2)), Gateway: "g", Instance: oneOf(r, "", "p1", "p2")}
	}
	presence := oneOf(r, Unknown, Offline, Online)
	wait := &Wait{Reason: oneOf[int32](r, 1, 2, 3, 4), TimeoutMS: oneOf(r, 0, now.UnixMilli()+5000), DependsOn: oneOf(r, nil, []string{"other"})}
	operation := &Operation{
		By:      Actor{Holder: holder(oneOf(r, creator, worker, worker, orchestrator, stranger)), Principal: &acl.Principal{Kind: acl.Agent, Workspace: "w"}},
		Request: &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OpType(r.IntN(9)), OperationId: fmt.Sprint(r.IntN(50)), Final: r.IntN(8) == 0}, Wait: wait,
	}
	return oneOf[Input](r, operation, operation, operation,
		AssignWorker{To: holder(worker)}, AssignOrchestrator{To: holder(orchestrator), TokenHash: "hash", Profile: "p"},
		Arrived{Worker: holder(worker), TokenAttempt: oneOf(r, 0, t.Attempt)}, Reconnected{holder(oneOf(r, worker, orchestrator))},
		SessionEnded{Session: t.HolderSession, Clean: r.IntN(2) == 0, Holder: presence}, Undelivered{Session: t.HolderSession},
		Deadline{Rev: t.Rev, Worker: presence}, Progress{Identity: worker}, DependenciesRead{}, Command{Event: Retry},
		DependenciesRead{Open: 1, ParkedAt: []time.Time{oneOf(r, now, time.Time{})}})
}

// Whatever happens in whatever order, an open task can move on, and its effects announce that.
func TestNoInputStrandsATask(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(1, 2))
	m := &Machine{
		Grace: time.Minute, StartDeadline: time.Minute, Retention: time.Hour, Random: r.Float64,
		Decide: func(*acl.Principal, address.Address) acl.Decision { return acl.Decision{Allowed: true} },
	}
	for range 300 {
		now := time.UnixMilli(1_000_000)
		x := oneOf(r, store.Task{Mode: store.TaskTargeted}, store.Task{Mode: store.TaskTargeted, Owner: creator},
			store.Task{Mode: store.TaskTargeted, Launch: worker}, store.Task{Mode: store.TaskStart, Launch: worker})
		x.Workspace, x.Creator, x.Target, x.State, x.Attempt, x.MaxAttempts = "w", creator, worker, store.TaskQueued, 1, 3
		for range 100 {
			now = now.Add(time.Second)
			in, before := anyInput(r, &x, now), x
			if _, deadline := in.(Deadline); deadline && x.DueAt.IsZero() {
				continue
			}
			c, err := m.Step(&x, in, now)
			if !reflect.DeepEqual(x, before) {
				t.Fatalf("%T modified the task that it was given", in)
			}
			if op, ok := in.(*Operation); ok && op.By.Identity == stranger && (err == nil || errors.Is(err, ErrUnchanged)) {
				t.Fatalf("a stranger's %v succeeded", op.Request)
			}
			if err != nil {
				continue
			}
			x = c.Task
			if why := violation(c); why != "" {
				t.Fatalf("after %T%+v %s:\n%+v\n%+v", in, in, why, before, x)
			}
		}
	}
}

func violation(c *Change) string {
	t, effects := &c.Task, c.Effects()
	switch {
	case (t.State.Over() || t.State == store.TaskQueued) && (t.Holder != "" || t.TokenHash != ""):
		return "the task keeps its holder or its token"
	case effects.Has(Ended) != (t.State.Over() && !c.Before.State.Over()):
		return "the effects disagree with the task's end"
	case ready(t) && !ready(c.Before) && !effects.Has(Dispatch):
		return "the queued task is not dispatched"
	case t.State == store.TaskQueued && t.Mode == store.TaskStart && t.Launch == "":
		return "the launch is in no queue"
	case Launching(t) && t.DueAt.IsZero():
		return "the launch has no start deadline"
	case !t.State.Over() && t.State != store.TaskQueued && !Suspended(t.State) && t.HolderGateway == "" && t.DueAt.IsZero():
		return "the task has neither a holder nor a deadline"
	}
	return ""
}
