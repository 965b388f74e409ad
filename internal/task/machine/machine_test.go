package machine

import (
	"cmp"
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

func TestEveryOperationDeclaresItsPermission(t *testing.T) {
	t.Parallel()
	for number := range aetherv1.TaskOperation_OpType_name {
		op := aetherv1.TaskOperation_OpType(number)
		if _, declared := permissions[op]; !declared && op != aetherv1.TaskOperation_OP_TYPE_CLAIM {
			t.Errorf("%s has no entry in permissions", op)
		}
	}
}

// Whatever happens in whatever order, an open task can move on, and its effects announce that.
// The test also fails for an input of the package that has changed no task.
func TestNoInputStrandsATask(t *testing.T) {
	t.Parallel()
	d := &dice{Rand: rand.New(rand.NewPCG(1, 2))}
	m := &Machine{
		Grace: time.Minute, StartDeadline: time.Minute, Retention: time.Hour, Random: d.Float64,
		Decide: func(*acl.Principal, address.Address) acl.Decision { return acl.Decision{Allowed: true} },
	}
	applied := map[string]bool{"Obsolete": true} // it exists to change nothing
	step := func(x *store.Task, in Input) {
		before, shared := *x, fmt.Sprint(x.Wait.Encode(), x.Holds)
		c, err := m.Step(x, in, d.now)
		if !reflect.DeepEqual(*x, before) || fmt.Sprint(x.Wait.Encode(), x.Holds) != shared {
			t.Fatalf("%T modified the task that it was given", in)
		}
		if op, ok := in.(*Operation); ok && op.By.Identity == stranger && (err == nil || errors.Is(err, ErrUnchanged)) {
			t.Fatalf("a stranger's %v succeeded", op.Request)
		}
		if err != nil {
			return
		}
		if why := cmp.Or(violation(c), holdViolation(c, in)); why != "" {
			t.Fatalf("after %T%+v %s:\n%+v\n%+v", in, in, why, before, c.Task)
		}
		applied[reflect.Indirect(reflect.ValueOf(in)).Type().Name()] = true
		*x = c.Task
		x.Rev++
	}
	for range 1500 {
		d.now = time.UnixMilli(1_000_000)
		x, first := d.newTask()
		if first != nil {
			step(&x, first)
		}
		x.Rev = 1
		for range 100 {
			d.now = d.now.Add(time.Second)
			if d.IntN(100) == 0 {
				d.now = d.now.Add(m.Retention)
			}
			step(&x, d.anyInput(&x))
		}
	}
	for _, name := range declaredInputs(t) {
		if !applied[name] {
			t.Errorf("%s has changed no task; add it to anyInput or newTask", name)
		}
	}
}

// holdViolation checks that a hold lasts until the call ends, its handler gets further, or an operator begins a new attempt.
func holdViolation(c *Change, in Input) string {
	_, fits := in.(Fits)
	if _, retries := in.(RetryHeld); retries {
		fits = c.RestartsCall()
	}
	if o, ok := in.(*Operation); ok {
		waits := o.Wait != nil && !IsHold(o.Wait)
		fits = waits || o.Request.GetOp() == aetherv1.TaskOperation_OP_TYPE_FAIL
	}
	switch t := &c.Task; {
	case c.Before.Held() && !t.Held() && !t.State.Over() && !fits:
		return "the hold has ended"
	case t.Held() && t.State == store.TaskHibernated && t.DueAt.IsZero():
		return "the held call has no backoff"
	}
	return ""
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
	case Suspended(t.State) && t.Wait == nil && !t.Paused():
		return "the task does not name what it waits for"
	case Suspended(t.State) && t.DueAt.IsZero() && !wakeAt(t, c.now).IsZero():
		return "nothing ends the wait at its time"
	case t.State == store.TaskQueued && (t.Blocked() || AwaitsLingering(t)) && t.DueAt.IsZero():
		return "the call is in its queue, although it must wait"
	case t.State == store.TaskQueued && t.Blocked() && !c.Before.Blocked() && !effects.Has(ArrangeThread):
		return "nothing admits the blocked call"
	case t.State == store.TaskRunning && t.Replay.Required && !t.Replay.Resumable:
		return "a plain handler runs a resumable call"
	}
	return ""
}
