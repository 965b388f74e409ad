package machine

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/journalid"
)

// A step of a strict handler can ask to be tried again later, for example to poll another system until a
// parcel has arrived. Between two tries its call sleeps, and for each try it is queued, assigned and run.
//
// Each of those transitions would normally add a status event, and a call that polls for months would reach
// its limit of events. So the first such sleep marks the call as polling, and the later tries add no status
// event. Readers see one long sleep, until the handler stores something other than a further try.

// isPoll reports whether a wait is the sleep between two tries of a step.
func isPoll(w *store.Wait) bool {
	return w.Ordered && w.Reason == int32(aetherv1.WaitReason_WAIT_REASON_HIBERNATION) && journalid.IsStep(w.Key)
}

// endPolling lets a call add status events again. The store adds one only if the status differs from the last
// stored one. That is cleared here, so that readers also see an ordinary sleep that follows the polling.
func (c *Change) endPolling() {
	if c.Task.Polls() {
		c.Task.StoredStatus = ""
	}
	c.Task.Polling = false
}
