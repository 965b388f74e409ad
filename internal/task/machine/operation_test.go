package machine

import (
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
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

func final(r *aetherv1.TaskOperation) { r.Final = true }

func TestRequestsOfAWorker(t *testing.T) {
	t.Parallel()
	inAMinute := func(r *aetherv1.TaskOperation) { r.RetryAfterMs = 60_000 }
	secondTurn := func(t *store.Task) { t.Turn = 2 }
	checkRules(t, []rule{
		{name: "it claims its call", state: store.TaskAssigned, input: request(byWorker, opClaim), want: store.TaskRunning},
		{name: "it completes it", state: store.TaskRunning, input: request(byWorker, opComplete), want: store.TaskCompleted},
		{name: "not from an earlier turn", state: store.TaskRunning, given: given(secondTurn), input: request(byWorker, opComplete), wantCode: wireerr.TurnEnded},
		{name: "a failure costs an attempt", state: store.TaskRunning, input: request(byWorker, opFail), want: store.TaskQueued, nextAttempt: true, dueIn: time.Second},
		{name: "it may choose the delay", state: store.TaskRunning, input: request(byWorker, opFail, inAMinute), want: store.TaskQueued, nextAttempt: true, dueIn: time.Minute},
		{name: "the last attempt fails the call", state: store.TaskRunning, given: given(lastAttempt), input: request(byWorker, opFail), want: store.TaskFailed},
		{name: "so does a final failure", state: store.TaskRunning, input: request(byWorker, opFail, final), want: store.TaskFailed},
		{name: "it returns a call for free", state: store.TaskAssigned, input: request(byWorker, opReject), want: store.TaskQueued},
		{name: "it rejects a call for good", state: store.TaskRunning, input: request(byWorker, opReject, final), want: store.TaskRejected},
	})
}

func TestRequestsOfACaller(t *testing.T) {
	t.Parallel()
	underAGrant := func(t *store.Task) { t.Grant.GrantID = "grant" }
	byA2A := func(t *store.Task) { t.Type = TypeA2A }
	checkRules(t, []rule{
		{name: "it stops its call", state: store.TaskRunning, input: request(byCaller, opCancel), want: store.TaskCancelled},
		{name: "a bystander cannot see the call", state: store.TaskRunning, input: request(byBystander, opCancel), wantCode: wireerr.NotFound},
		{name: "it cannot pause a worker", state: store.TaskRunning, input: request(byCaller, opPause), wantCode: wireerr.InvalidArgument},
		{name: "it retries a failed call", state: store.TaskFailed, input: request(byCaller, opRetry), want: store.TaskQueued, nextAttempt: true},
		{name: "not after its grant has ended", state: store.TaskFailed, given: given(underAGrant), input: request(byCaller, opRetry), wantCode: wireerr.GrantInvalid},
		{name: "nor one that came by A2A", state: store.TaskFailed, given: given(byA2A), input: request(byCaller, opRetry), wantErr: ErrFinal},
	})
}

func TestRejectionsDoNotEndAHold(t *testing.T) {
	t.Parallel()
	m := &Machine{Decide: func(*acl.Principal, address.Address) acl.Decision { return acl.Decision{Allowed: true} }}
	call := store.Task{Mode: store.TaskPool, State: store.TaskAssigned, Workspace: "w", Implementation: "shop", Owner: byCaller.Identity, AssignedTo: byWorker.Identity}
	call.Missed = store.HeldPrefix + "9" + strings.Repeat(" mark", maxMarks)
	withoutTurn := func(r *aetherv1.TaskOperation) { r.Turn = 0 }
	c, err := m.Step(&call, request(byWorker, aetherv1.TaskOperation_OP_TYPE_REJECT, withoutTurn), ruleTime)
	if err != nil || !c.Task.Held() || !strings.HasSuffix(c.Task.Missed, byWorker.Identity) {
		t.Fatalf("got %+v, %v; want a held call that avoids the worker", c, err)
	}
}
