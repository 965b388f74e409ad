package machine

import (
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// A strict step that asks for a later try makes its call sleep. It may do so for months, and the status events
// of each try would fill the call's history. So the call keeps the status of that sleep until it gets further.

// isPoll reports whether a wait is such a sleep. The SDKs begin its key with the type of its operation.
func (w *Wait) isPoll() bool {
	return w.Ordered && w.Reason == int32(aetherv1.WaitReason_WAIT_REASON_HIBERNATION) && strings.HasPrefix(w.Key, "step:")
}

// endPolling makes the next write of a polling call add a status event, even that of a sleep.
func (c *Change) endPolling() {
	if c.Task.Polls() {
		c.Task.StoredStatus = ""
	}
	c.Task.Polling = false
}
