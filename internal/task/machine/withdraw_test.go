package machine_test

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestWorkerWithdrawsOnlyThePlainQuestionOfACallThatItMayRun(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	resumeBy := func(actor machine.Actor) *machine.Operation {
		resume := operationBy(actor, aetherv1.TaskOperation_OP_TYPE_RESUME)
		resume.Questions.Replied = true
		return resume
	}
	asking, withdraw := f.askedCall(nil), resumeBy(thePeer)
	f.checkSteps(stepCases{
		"a worker of its pool":  {asking, withdraw, store.TaskQueued},
		"a bystander":           {asking, resumeBy(theBystander), wireerr.NotFound},
		"a service":             {asking, resumeBy(actorOf("sv::shop::1")), wireerr.NotFound},
		"a worker that made it": {changedCopy(asking, func(call *store.Task) { call.Creator = thePeer.Identity }), withdraw, machine.ErrUnchanged},
		"a reply":               {asking, replyFrom(thePeer, "yes"), wireerr.NotFound},
		"another operation":     {asking, operationBy(thePeer, aetherv1.TaskOperation_OP_TYPE_CANCEL), wireerr.NotFound},
		"a task's question":     {newTask(atAQuestion), withdraw, wireerr.NotFound},
		"a sleep":               {f.waitingFor(callInTurn(), &aetherv1.WaitSpec{Reason: forWakeUp}), withdraw, wireerr.NotFound},
		"a resumable call":      {changedCopy(asking, replayable), withdraw, wireerr.NotFound},
		"an approval":           {f.askedCall(&aetherv1.Question{Approvers: []string{"ann"}}), withdraw, wireerr.NotFound},
	})
	f.enforce("deny " + thePeer.Identity + " task:manage tb::w::shop")
	f.refuses(asking, withdraw, wireerr.NotFound)
}
