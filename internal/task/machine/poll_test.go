package machine_test

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestOnlyTheSleepBetweenTwoTriesOfAStepAddsNoStatus(t *testing.T) {
	t.Parallel()
	const sleeps, asks = int32(aetherv1.WaitReason_WAIT_REASON_HIBERNATION), int32(aetherv1.WaitReason_WAIT_REASON_INPUT)
	for _, c := range []struct {
		name string
		wait store.Wait
		want bool
	}{
		{"a further try", store.Wait{Reason: sleeps, Key: "step:parcel", Ordered: true}, true},
		{"an ordinary sleep", store.Wait{Reason: sleeps, Key: "timer", Ordered: true}, false},
		{"a question with such a key", store.Wait{Reason: asks, Key: "step:parcel", Ordered: true}, false},
		{"a handler without the ordered journal", store.Wait{Reason: sleeps, Key: "step:parcel"}, false},
	} {
		for _, polled := range []bool{false, true} {
			before := newCall(runningOnWorker, begunResumable, func(task *store.Task) { task.Polling = polled }, statusIsStored)
			after := newFixture(t).after(before, waitRequest(theWorker, c.wait, namingTurn(1)))
			if after.Polling != c.want {
				t.Errorf("%s, after a poll %t: the call polls: %t", c.name, polled, after.Polling)
			}
			if silent := after.Status() == after.StoredStatus; silent != (polled && c.want) {
				t.Errorf("%s, after a poll %t: the write adds no status event: %t", c.name, polled, silent)
			}
		}
	}
}
