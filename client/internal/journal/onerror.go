package journal

import (
	"context"
	"errors"
	"slices"
)

// HoldError precedes [Run.Returned] for a handler that holds its errors. If the error holds the call, it waits for the
// running steps, so that the end of the handler's context interrupts none.
func (r *Run) HoldError(result error) {
	var holds bool
	r.update(func() {
		lastAttempt := r.Assignment.GetAttempt() >= r.Assignment.GetCall().GetMaxAttempts()
		if r.Strict() && r.hasWait && lastAttempt && r.held == nil && !r.isOver() && !r.endsEarly() && !r.isOutdated() {
			holds = r.holdError(result)
		}
	})
	if holds {
		<-r.ctx.Done()
	}
}

// Panicked notes the panic of a step, and the error that the handler has if it does not recover.
func (r *Run) Panicked(step *Operation, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failures.panics = append(r.failures.panics, &failure{op: step, err: err})
}

// holdError reports whether it has held the call. An expired time limit and a step's final failure do not.
func (r *Run) holdError(result error) bool {
	last := tail(r.order.entries)
	settled := r.order.entries[:len(r.order.entries)-len(last)]
	var stepFailed, expired bool
	for _, f := range slices.Concat(r.failures.all, r.failures.panics) {
		expired = expired || f.op.Type == Timeout && errors.Is(result, context.DeadlineExceeded)
		if f.op.Type != Step || f.err == nil || !errors.Is(result, f.err) {
			continue
		}
		final := slices.ContainsFunc(settled, func(e *entry) bool { return e.GetKind() == kindEnd && e.GetId() == f.op.ID })
		if final || f.op.result.GetError().GetCode() == CodeUnstorable {
			return false
		}
		stepFailed = true
	}
	if expired && !stepFailed {
		return false
	}
	r.hold("the handler "+describeResult(result), nil, result)
	report := r.held.wait.GetWaitSpec().GetHold()
	// Such a step has no ABANDON yet, so each try of the held call would run it again.
	interrupted := slices.ContainsFunc(r.open, func(op *Operation) bool { return op.Type == Step && op.phase != idle && op.isCancelled() })
	report.UntilRetry, report.HasFailure = stepFailed || interrupted, slices.ContainsFunc(last, r.needsRetry)
	return true
}

// needsRetry reports whether an entry is the outcome of an interrupted step, or has an error. An expiry is no error.
func (r *Run) needsRetry(e *entry) bool {
	if e.GetKind() == kindAbandon {
		return typeOf(e.GetId()) == Step
	}
	return e.GetKind() == kindEnd && r.order.results[e.GetId()].GetError() != nil
}
