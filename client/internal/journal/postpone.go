package journal

import "time"

const (
	minPostponement = 10 * time.Millisecond
	// From longPostponement on, a step waits without a worker.
	longPostponement = time.Second
)

// Postpone lets a strict step wait like a timer. Perform returns the error, and is called again after the delay.
func (r *Run) Postpone(op *Operation, failedTries int, delay time.Duration) error {
	r.mu.Lock()
	op.postponedToMS, op.sleeps = r.nowMS()+max(delay, minPostponement).Milliseconds(), delay >= longPostponement
	if isStored := r.order.tries[op.ID].GetAtMs() > r.nowMS(); op.sleeps && !isStored {
		r.append(&entry{Kind: kindTry, Id: op.ID, Position: uint32(failedTries), AtMs: op.postponedToMS, Label: CodeRetryAfter})
	}
	r.mu.Unlock()
	_ = r.flush() // a failure ends the run
	return ErrInterrupted
}

func (op *Operation) isPostponed() bool { return op.phase == idle && op.postponedToMS > 0 }

// resumeSteps lets the postponed steps that are due start again.
func (r *Run) resumeSteps() {
	for _, op := range r.open {
		if op.isPostponed() && op.postponedToMS <= r.nowMS() {
			op.postponedToMS = 0
		}
	}
}
