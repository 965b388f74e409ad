package dispatch_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// repeatCall stores n copies of a queued call.
func (d *dispatching) repeatCall(id string, n int) {
	d.t.Helper()
	call, writes := tasktest.Stored(d.t, d.Cluster, id), make([]*store.TaskWrite, n)
	for i := range writes {
		call.ID = fmt.Sprint(id, "-", i)
		call.TreeID = call.ID
		writes[i] = &store.TaskWrite{Task: call, Create: true}
	}
	if err := d.Store.SaveTasks(d.t.Context(), writes); err != nil || !writes[n-1].Done {
		d.t.Fatal(err)
	}
}

func (r requester) wantFull(call *request) {
	r.t.Helper()
	if _, err := r.try(call); err == nil || err.Code != wireerr.QuotaExceeded {
		r.t.Errorf("%s got %v in a full workspace", r.Identity, err)
	}
}

func TestCallsToAMistypedAddressLeaveOthersUnaffected(t *testing.T) {
	const typo = "ag::w::ehco::1"
	limit := testtier.Size(300, 100_000)
	withDispatching(t, func(o *task.Options) { o.MaxOpen = limit }, func(_ *testing.T, d *dispatching) {
		ann, bob := d.caller(d.a, "ann"), d.caller(d.b, "bob")
		d.repeatCall(ann.call(typo, ""), limit-1)
		time.Sleep(sweeps)
		ann.wantFull(callTo(echo, ""))
		w := d.server(d.a, echo, oneAtATime())
		for range 3 {
			bob.call(echo, "first", "second")
			w.wantRun("first", "second")
		}

		d.repeatCall(bob.call(typo, ""), limit/100-1)
		bob.wantFull(callTo(echo, ""))
	})
}

func TestOpenTasksStayBoundedWithManyCallers(t *testing.T) {
	const limit = 3
	withDispatching(t, func(o *task.Options) { o.MaxOpen = limit }, func(_ *testing.T, d *dispatching) {
		for i := range 2 * limit {
			ann := d.caller(d.a, fmt.Sprint("user", i))
			if i%2 == 0 {
				ann.call(echo, "")
			} else {
				ann.queueTasks(echo, 1)
			}
		}
		d.caller(d.a, "last").wantFull(plainTask(echo, ""))
		d.caller(d.a, "last").wantFull(callTo(echo, ""))
	})
}

func TestFullWorkspaceAcceptsTheRetryOfAStoredRequest(t *testing.T) {
	withDispatching(t, func(o *task.Options) { o.MaxOpen = 2 }, func(t *testing.T, d *dispatching) {
		ann := d.caller(d.a, "ann")
		requests, ids := []*request{callTo(echo, ""), {AssignmentMode: targeted, TargetAgentId: echo}}, []string{}
		for i, r := range requests {
			r.IdempotencyKey = fmt.Sprint("key", i)
			ids = append(ids, tasktest.CreateTask(t, ann.Session, r))
		}
		for i, r := range requests {
			if id, err := ann.try(r); id != ids[i] || err != nil {
				t.Errorf("the retry of %s got %q, %v", ids[i], id, err)
			}
			r.IdempotencyKey = "new"
			ann.wantFull(r)
		}
	})
}

func TestCallsThatEndOnAnotherGatewayLeaveRoomAtOnce(t *testing.T) {
	const limit = 3
	withDispatching(t, func(o *task.Options) { o.MaxOpen = limit }, func(_ *testing.T, d *dispatching) {
		ann, w := d.caller(d.a, "ann"), d.server(d.b, echo, oneAtATime())
		for range 4 * limit {
			ann.call(echo, "next")
			w.wantRun("next")
		}
	})
}

func TestOneCustomersImportLocksOutNoOther(t *testing.T) {
	const limit = 300
	withDispatching(t, func(o *task.Options) { o.MaxOpen = limit }, func(t *testing.T, d *dispatching) {
		backend := d.caller(d.a, backend)
		d.repeatCall(backend.taskFor("ann", echoTasks, ""), limit-1)
		time.Sleep(sweeps)
		for _, r := range []*request{plainTask(echoTasks, ""), plainTask(echo, ""), {}} { // the last is its creator's own task
			r.Viewer = "ann"
			backend.wantFull(r)
			r.Viewer = "customer" + fmt.Sprint(r.GetAssignmentMode())
			for range limit / 100 {
				tasktest.CreateTask(t, backend.Session, r)
			}
			backend.wantFull(r)
		}
		ann := d.caller(d.b, "ann")
		ann.wantFull(plainTask(echo, ""))
		ann.call(echo, "her calls have an allowance of their own")
	})
}
