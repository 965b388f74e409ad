package machine

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// A resumable parent passes up the questions of its children one at a time. The time for a reply therefore
// starts only when the question has reached a caller who can answer it.

// HoldTimeout stops the time of a new question until [QuestionShown]. A question that is never shown
// expires after the default time, or after its own if that is longer.
func HoldTimeout(w *store.Wait, now time.Time) {
	w.Unseen, w.TimeoutMS = true, timeoutAt(max(w.Timeout, defaultQuestionTimeout.Milliseconds()), now)
}

// QuestionShown starts the time of a question after [HoldTimeout].
type QuestionShown struct{}

func (QuestionShown) apply(c *Change) error {
	w := c.Task.Wait.Clone()
	if w == nil || !w.Unseen {
		return ErrUnchanged
	}
	w.Unseen, w.TimeoutMS = false, timeoutAt(w.Timeout, c.now)
	c.setWait(w)
	return nil
}

// AsksRootCaller reports whether a call's questions go directly to [store.Task.RootCaller]. Those of a
// detached child do, because it may have no parent that passes them up. Below a plain call they do not:
// that tree belongs to the handler which has made it.
func AsksRootCaller(t *store.Task) bool {
	if t.Link != store.LinkDetached {
		return false
	}
	spec := &t.Spec
	return len(spec.Ancestors) == spec.Depth
}
