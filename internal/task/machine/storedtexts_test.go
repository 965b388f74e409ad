package machine

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

// Released gateways write these texts, and recognise a call by them.
func TestStoredTextsKeepTheirMeaning(t *testing.T) {
	t.Parallel()
	const id = "01a22a5c-9c41-7b07-8f3e-52d6c1e07a94"
	spec, hold := Spec{Trigger: &Trigger{Joins: true}}, Wait{Key: heldKey}
	for name, holds := range map[string]bool{
		"a schedule's new key":      ScheduleKey(id, "7") == "schedule:"+id+":7",
		"a schedule's stored key":   Scheduled(&store.Task{IdempotencyKey: "schedule:" + id + ":7"}),
		"a client's similar key":    !Scheduled(&store.Task{IdempotencyKey: "schedule:daily:7"}),
		"the budget's reason":       AwaitsBudget(&store.Task{State: store.TaskQueued, Reason: "it waits for its budget: used up"}),
		"an event's reader":         ReaderOf(&store.Task{Gate: store.GateReplaced, Reason: "its event was read by the call " + id}) == id,
		"a client's similar reason": ReaderOf(&store.Task{Reason: "its event was read by the call " + id}) == "",
		"a hidden reason":           HiddenReason(id) == "the agent could not complete the call "+id,
		"a new trigger":             Triggered(&store.Task{Spec: spec.Encode()}) && Joins(&store.Task{Spec: spec.Encode()}),
		"a stored trigger":          Triggered(&store.Task{Spec: `{"trigger":{}}`}) && Joins(&store.Task{Spec: `{"trigger":{"joins":true}}`}),
		"a new hold":                (&store.Task{Missed: store.HeldPrefix, Wait: hold.encode()}).Held(),
		"a stored hold":             (&store.Task{Missed: "held:", Wait: `{"key":"held"}`}).Held(),
	} {
		if !holds {
			t.Errorf("the form of %s has changed", name)
		}
	}
}
