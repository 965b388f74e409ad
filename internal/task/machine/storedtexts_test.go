package machine_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// Released gateways write these texts, and recognise a call by them.
func TestStoredTextsKeepTheirMeaning(t *testing.T) {
	t.Parallel()
	const id = "01a22a5c-9c41-7b07-8f3e-52d6c1e07a94"
	for name, holds := range map[string]bool{
		"a schedule's new key":      machine.ScheduleKey(id, "7") == "schedule:"+id+":7",
		"a schedule's stored key":   machine.Scheduled(&store.Task{IdempotencyKey: "schedule:" + id + ":7"}),
		"a client's similar key":    !machine.Scheduled(&store.Task{IdempotencyKey: "schedule:daily:7"}),
		"the budget's reason":       machine.AwaitsBudget(&store.Task{State: store.TaskQueued, Reason: "it waits for its budget: used up"}),
		"an event's reader":         machine.ReaderOf(&store.Task{Gate: store.GateReplaced, Reason: "its event was read by the call " + id}) == id,
		"a client's similar reason": machine.ReaderOf(&store.Task{Reason: "its event was read by the call " + id}) == "",
		"a hidden reason":           machine.HiddenReason(id) == "the agent could not complete the call "+id,
		"a timer's reason":          machine.Wakes("its wake time was reached"),
		"a dependency's reason":     machine.Wakes("its dependencies have ended"),
		"a callback's reason":       machine.Wakes("a callback has arrived"),
		"a new trigger":             machine.Triggered(newCall(joiningEvents)) && machine.Joins(newCall(joiningEvents)),
		"a stored trigger":          machine.Triggered(&store.Task{Spec: store.DecodeSpec(`{"trigger":{}}`)}) && machine.Joins(&store.Task{Spec: store.DecodeSpec(`{"trigger":{"joins":true}}`)}),
		"a hold until a retry":      !machine.Untried(&store.HeldCall{Holds: store.Holds{Marks: []string{"retry"}}}, "handler", epoch),
	} {
		if !holds {
			t.Errorf("the form of %s has changed", name)
		}
	}
}
