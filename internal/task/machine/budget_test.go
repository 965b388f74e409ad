package machine_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func spentBudget() machine.BudgetSpent {
	return machine.BudgetSpent{Cause: wireerr.New(wireerr.BudgetExceeded, "too many tokens"), RecheckAt: epoch.Add(time.Hour)}
}

func TestSpentBudgetFailsAClientsCallAndFreesItsSlot(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	change := f.step(newCall(), spentBudget())
	if got := &change.Task; got.State != store.TaskFailed || wireerr.CodeIn(got.Reason) != wireerr.BudgetExceeded {
		t.Errorf("the call is %s, because %q", got.State, got.Reason)
	}
	if !machine.LostRace(change.Rejection) || !change.Effects().Has(machine.Dispatch) {
		t.Errorf("the assignment ends with %v and the effects %b", change.Rejection, change.Effects())
	}
	f.fails(callInTurn(), spentBudget(), machine.ErrInvalidTransition)
}

func TestCallOfATriggerOrAScheduleWaitsForItsBudget(t *testing.T) {
	t.Parallel()
	for _, madeBy := range []taskOption{fromTrigger, fromSchedule} {
		f := newFixture(t)
		call := f.after(newCall(madeBy), spentBudget())
		if !machine.AwaitsBudget(call) || !call.DueAt.Equal(epoch.Add(time.Hour)) {
			t.Fatalf("the call is %+v", call)
		}
		if machine.AwaitsBudget(changedCopy(call, inState(store.TaskCancelled))) || machine.AwaitsBudget(changedCopy(call, inSecondAttempt)) {
			t.Error("a reason that a client has chosen makes a call wait for its budget")
		}
		f.now = call.DueAt
		if got := f.after(call, machine.Deadline{Rev: call.Rev}); machine.AwaitsBudget(got) || !got.DueAt.IsZero() || !got.ChangedAt.Equal(f.now) {
			t.Errorf("after its backoff, the call is %+v", got)
		}
	}
}

func TestCallHasRunOnceAHandlerHasClaimedIt(t *testing.T) {
	t.Parallel()
	taskCases[bool]{
		"a new call":               {newCall(), true},
		"an assigned call":         {newCall(heldBy(theWorker, store.TaskAssigned)), true},
		"retried without a worker": {newCall(func(call *store.Task) { call.Attempt = 2 }), true},
		"a running call":           {callInTurn(), false},
		"retried after a turn":     {newCall(inSecondAttempt), false},
	}.check(t, machine.NeverRan)
}
