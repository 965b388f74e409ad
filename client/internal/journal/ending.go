package journal

import (
	"errors"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// maxRepeats is how often a step's RETRY_AFTER makes the call sleep, before it costs an attempt.
const maxRepeats = 10

// failure is an operation that has failed in this run.
type failure struct {
	op  *Operation
	err error // what the handler got; nil before [Run.Raised]
	// newest is the serial of the last branch at that time. A later one may exist because of the failure.
	newest int
	// handled: a branch that may know of it has begun something else.
	handled bool
}

type failures struct {
	all    []*failure
	panics []*failure // of steps; the handler may not get their outcome
	fatal  error      // of the attempt, whatever the handler does
}

// commit notes the begin of an operation that may be a fallback.
func (fs *failures) commit(b *branch) {
	for _, f := range fs.all {
		f.handled = f.handled || b.serial > f.newest || f.op.branch.descendsFrom(b)
	}
}

// Raised notes the error that the handler gets for a failed operation, in case the handler returns it.
func (r *Run) Raised(op *Operation, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, f := range r.failures.all {
		if f.op == op {
			f.err = err
		}
	}
}

// Fail fails the attempt, whatever the handler does. It holds a strict call instead, if the run does not fit yet
// or the error is [Diverged].
func (r *Run) Fail(err error) { r.update(func() { r.fail(err) }) }

func (r *Run) fail(err error) {
	switch _, diverged := errors.AsType[Diverged](err); {
	case r.isOver():
	case diverged && r.Strict():
		r.hold(err.Error(), nil, nil)
	case r.fit != nil:
		r.hold("the replay fails: "+err.Error(), nil, err)
	default:
		r.failures.fatal = err
		r.Host.Interrupt(err)
	}
}

// Ending is how a turn ends. With the zero value, the handler's result stands.
type Ending struct {
	// Repair is the last output.
	Repair []Piece
	// Release or Failure replaces the handler's result. A hold is a release, and may have its cause as Failure.
	Release *aetherv1.TaskOperation
	Failure error
	// Final reports that a further attempt would fail alike.
	Final bool
	// Replayed reports that the handler has returned the failure of a step in an earlier attempt.
	Replayed bool
}

// Close ends a run whose handler has returned a result, and whose context has ended. It waits for the steps
// that still run. interrupted means that the result does not count.
func (r *Run) Close(result error, interrupted bool) Ending {
	r.advance() // no operation starts after this
	r.working.Wait()
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.alarm != nil {
		r.alarm.Stop()
	}
	if interrupted && r.waits.release == nil {
		r.waits.release = ReturnCall()
	}
	return r.conclude(result)
}

// StoreRest follows Close, and stores what a later run or an operator needs. It reports whether the turn's
// last operation was applied in the same write.
func (r *Run) StoreRest(end *aetherv1.TaskOperation) (applied bool, err error) {
	completes := end.GetOp() == aetherv1.TaskOperation_OP_TYPE_COMPLETE
	if completes && r.cut == nil && !r.log.owesEvents() {
		return false, nil
	}
	if !completes && !end.GetFinal() {
		r.log.remember(r.Cache) // the next turn may begin before the gateway's response
	}
	if r.fit == nil && end.GetWaitSpec().GetHold().GetHasFailure() {
		return false, r.log.flush() // otherwise each try would run an interrupted step
	}
	if r.fit != nil || r.held != nil {
		return false, nil
	}
	applied = r.log.endWith(end)
	if applied {
		return true, nil
	}
	return false, r.log.flush()
}

func (r *Run) conclude(result error) (end Ending) {
	if fatal := r.failures.fatal; fatal != nil {
		_, diverged := errors.AsType[Diverged](fatal)
		return Ending{Failure: fatal, Final: diverged}
	}
	switch {
	case r.held != nil:
		return Ending{Release: r.held.wait, Failure: r.held.cause}
	case r.fit != nil:
		return Ending{Release: r.waits.release}
	case r.waits.release == nil:
		r.endReplay(result)
	}
	end.Release = r.waits.release
	moves := end.Release.GetOp() == aetherv1.TaskOperation_OP_TYPE_REJECT
	if moves || r.replay != nil && r.outcomes == 0 {
		return end
	}
	var complete bool
	end.Repair, complete = r.Transcript.finish()
	switch {
	case !complete:
		end.Release = ReturnCall()
	case end.Release != nil:
		r.recordUnwanted()
		r.show()
	case result != nil:
		end.Release, end.Final = r.prepareRetry(result)
		end.Replayed = slices.ContainsFunc(r.failures.all, func(f *failure) bool {
			return f.op.Type == Step && r.order.inherited[f.op.ID] != nil && errors.Is(result, f.err)
		})
	}
	return end
}

// endReplay follows the handler's result.
func (r *Run) endReplay(result error) {
	switch {
	case r.replay == nil:
	case r.expected() == nil:
		r.goLive()
	case result == nil: // an error amid a replay must not cost the order
		r.diverge("returns early")
	}
}

// prepareRetry looks at the failures of operations that have left the handler. If they all ask for a later
// try, it returns the sleep before that.
func (r *Run) prepareRetry(result error) (sleep *aetherv1.TaskOperation, final bool) {
	var first string
	var delayMS int64
	repeats := true
	for _, f := range r.failures.all {
		if f.err == nil || !errors.Is(result, f.err) {
			continue
		}
		stored := f.op.result.GetError()
		final = final || stored.GetCode() == CodeUnstorable
		repeatable := !r.Strict() && r.replay == nil && r.reopen(f)
		repeats = repeats && repeatable && stored.GetCode() == CodeRetryAfter
		delayMS = max(delayMS, stored.GetRetryAfterMs())
		if first == "" {
			first = f.op.ID
		}
	}
	if first == "" || !repeats || r.order.repeats[first] >= maxRepeats {
		return nil, final
	}
	r.append(&entry{Kind: kindRetry, Id: first, AtMs: r.nowMS()})
	return hibernation("timer", delayMS), false
}

// reopen keeps a failure from being final if only independent branches have gone on after it. It reports
// whether a retry voids the failure.
func (r *Run) reopen(f *failure) bool {
	entries := r.order.entries
	end := slices.IndexFunc(entries, func(e *entry) bool { return e.GetKind() == kindEnd && e.GetId() == f.op.ID })
	tailStart := len(entries) - len(tail(entries))
	if end < 0 || end >= tailStart {
		return end >= 0
	}
	gaveUp := slices.ContainsFunc(entries[end:tailStart], func(e *entry) bool { return e.GetKind() == kindAbandon && r.order.isFailure(e) })
	if f.handled || gaveUp {
		return false
	}
	r.append(&entry{Kind: kindReopen, Id: f.op.ID})
	return true
}
