package machine

import (
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The reasons with which a timer, a dependency and a callback resume a task. [Wakes] finds them in stored events, so
// they must never change.
const (
	reasonWakeTime     = "its wake time was reached"
	reasonDependencies = "its dependencies have ended"
	reasonCallback     = "a callback has arrived"
)

// Wakes reports whether the reason for the end of a wait leaves its question open.
func Wakes(reason string) bool {
	return reason == reasonWakeTime || reason == reasonDependencies || reason == reasonCallback
}

// addOrder validates the fields of a WaitSpec that belong to urn:aether:journal, and adds them.
func addOrder(w *store.Wait, p *aetherv1.WaitSpec, now time.Time) *wireerr.Error {
	asks := p.GetReason() == aetherv1.WaitReason_WAIT_REASON_INPUT && p.GetKey() != ""
	switch delay := p.GetWakeAfterMs(); {
	case !p.GetOrdered() && delay == 0 && p.GetShowing() == "":
	case !p.GetOrdered() || asks != (p.GetShowing() != "") || len(p.GetShowing()) > maxWaitKey:
		return wireerr.New(wireerr.InvalidArgument, "wait_spec: ordered, wake_after_ms or showing does not fit the other fields")
	case delay < 0 || delay > maxWait.Milliseconds():
		return wireerr.New(wireerr.InvalidArgument, "wait_spec: wake_after_ms must be 0 to %d", maxWait.Milliseconds())
	case delay > 0:
		w.WakeMS = now.UnixMilli() + delay
	}
	w.Ordered, w.Showing = p.GetOrdered(), p.GetShowing()
	return nil
}

// ContinueWait gives a wait the token and the deadline of an earlier one at the same question.
func ContinueWait(w, earlier *store.Wait) {
	w.Token, w.Reassignments = earlier.Token, earlier.Reassignments
	if w.Named != nil && !slices.Equal(w.Question.Approvers, WireQuestion(earlier.Question).GetApprovers()) {
		w.Reassignments++ // while the call was awake
	}
	if earlier.TimeoutMS > 0 {
		w.TimeoutMS = min(w.TimeoutMS, earlier.TimeoutMS)
	}
}
