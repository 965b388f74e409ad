package journal

import (
	"context"
	"errors"
	"slices"
)

// HoldError decides whether a handler's error holds its call, instead of failing it. A call that has waited, for
// example for an approval, is costly to lose to a bug, so it can wait for a deploy or an operator's retry. Call
// HoldError before [Run.Returned]. If it holds the call, it waits for the running steps, so that the end of the
// handler's context interrupts none.
func (r *Run) HoldError(result error) {
	var holds bool
	r.update(func() {
		if r.mayHoldError() {
			holds = r.holdError(result)
		}
	})
	if holds {
		<-r.ctx.Done()
	}
}

// mayHoldError reports whether an error can hold the call at this point, whatever the error is.
func (r *Run) mayHoldError() bool {
	// A call that has not waited is cheap to make again, and a further attempt may succeed without an operator.
	lastAttempt := r.Assignment.GetAttempt() >= r.Assignment.GetCall().GetMaxAttempts()
	worthKeeping := r.Strict() && r.hasWait && lastAttempt
	// An earlier hold or the end of the turn has already decided what becomes of the call.
	decided := r.held != nil || r.isOver()
	if !worthKeeping || decided {
		return false
	}
	// [Run.Returned] holds a call whose handler does not fit the journal, and reports what the handler has left out.
	misfit := r.endsEarly() || r.isOutdated()
	return !misfit
}

// NoteApproval records that the handler has read of an approved tool, which counts as a wait for [Run.HoldError].
func (r *Run) NoteApproval() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.hasWait = true
}

// Panicked records the panic of a step. If the handler does not recover, it ends with err, which [Run.HoldError]
// then traces to this step.
func (r *Run) Panicked(step *Operation, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.failures.panics = append(r.failures.panics, &failure{op: step, err: err})
}

// holdError holds the call if a deploy or a retry could mend the error, and reports whether it did. Neither mends
// an expired time limit, a step's final failure, or a result that cannot be stored.
func (r *Run) holdError(result error) bool {
	// A retry repeats only the failures at the journal's end, because the handler has acted on the earlier ones.
	last := tail(r.order.entries)
	settled := r.order.entries[:len(r.order.entries)-len(last)]
	var stepFailed, expired bool
	for _, f := range slices.Concat(r.failures.all, r.failures.panics) {
		if f.op.Type == Timeout && errors.Is(result, context.DeadlineExceeded) {
			expired = true
		}
		causedByStep := f.op.Type == Step && f.err != nil && errors.Is(result, f.err)
		if !causedByStep {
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
	// The journal does not show yet that the handler has cancelled a running step. Each worker that tried the held
	// call would run that step again, so the call must wait for an operator.
	interrupted := slices.ContainsFunc(r.open, func(op *Operation) bool { return op.Type == Step && op.phase != idle && op.isCancelled() })
	// New code would only replay a step's stored failure, so a deploy is not enough.
	report.UntilRetry = stepFailed || interrupted
	report.HasFailure = slices.ContainsFunc(last, r.needsNewAttempt)
	return true
}

// needsNewAttempt reports whether only a new attempt repeats an entry's operation: an interrupted step, or one
// with an error. An expiry is no error.
func (r *Run) needsNewAttempt(e *entry) bool {
	if e.GetKind() == kindAbandon {
		return typeOf(e.GetId()) == Step
	}
	return e.GetKind() == kindEnd && r.order.results[e.GetId()].GetError() != nil
}
