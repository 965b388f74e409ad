package journal

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// advanceLive does the next thing in a run that has caught up. It reports whether it has handed out an outcome,
// or has held the call.
func (r *Run) advanceLive() bool {
	r.resumeSteps()
	r.fireTimer()
	missed := slices.ContainsFunc(r.open, func(op *Operation) bool { return op.Type == Sleep && !op.New && op.result != nil })
	r.waits.overslept = r.waits.overslept || missed && len(r.open) > 1
	r.preferBodies()
	next, result := r.nextOutcome()
	if next != nil && !r.waitForReaction() {
		r.hand(next, result)
		return true
	}
	if r.waits.overslept && next == nil && !missed {
		r.waits.overslept = r.waitForReaction()
	}
	r.startOperations()
	if next == nil && !r.holdsWork() {
		r.considerRelease()
	}
	return r.held != nil
}

// holdsWork reports whether new work must wait for a sleep that may race it. Such a sleep is due, or belongs
// to a branch that is still starting, and a crash must not lose its begin.
func (r *Run) holdsWork() bool { return r.waits.overslept || r.ordered && r.branches.starting > 0 }

func (r *Run) findLoose(op *Operation) {
	op.loose, op.looseRank = nil, r.order.looseIndex(op.ID)
	if op.looseRank >= 0 {
		op.loose = r.order.loose[op.looseRank]
	}
}

func (r *Run) resultOf(op *Operation) *Result { return cmp.Or(r.order.results[op.ID], op.result) }

// nextOutcome selects an abandon, or else a loose outcome, or else the oldest result.
func (r *Run) nextOutcome() (*Operation, *Result) {
	var loose, oldest *Operation
	inserting, behind := false, false
	for _, op := range r.open {
		inserting = inserting || op.New && op.Type == Step && !op.isPostponed() && (op.phase != idle || r.admitsWork())
		switch result := r.resultOf(op); {
		case op.phase == loading:
			behind = r.ordered
		case op.phase == performing:
			behind = behind || op.Behind
		case op.loose.GetKind() == kindEnd:
			if loose == nil || op.looseRank < loose.looseRank {
				loose = op
			}
		case r.isAbandoned(op):
			return op, nil
		case op.loose != nil:
		case result == nil:
			behind = behind || op.Behind
		case oldest == nil || result.GetAtMs() < r.resultOf(oldest).GetAtMs():
			oldest = op
		}
	}
	if r.fit != nil { // nothing starts, so nothing is worth waiting for
		inserting, behind = false, false
	}
	switch {
	case behind:
	case loose != nil && !inserting:
		return loose, r.resultOf(loose)
	case oldest != nil:
		return oldest, r.resultOf(oldest)
	}
	return nil, nil
}

// isAbandoned reports whether the handler no longer waits for an operation. It still learns of a side effect.
func (r *Run) isAbandoned(op *Operation) bool {
	if r.resultOf(op) == nil {
		return op.phase == performed || op.isCancelled()
	}
	return op.isCancelled() && (op.loose != nil || !op.Type.hasEffect())
}

func (r *Run) startOperations() {
	// A time limit that has passed may cancel the work, as soon as the handler learns of it.
	expired := slices.ContainsFunc(r.open, func(op *Operation) bool {
		return op.Type == Timeout && op.loose == nil && r.dueMS(op) <= r.nowMS()
	})
	held, admits := expired || r.holdsWork(), r.admitsWork()
	stepRuns := slices.ContainsFunc(r.open, func(op *Operation) bool { return op.Type == Step && op.phase == performing })
	for _, op := range r.open {
		if !r.awaitsStart(op) {
			continue
		}
		if op.keepsWorker() {
			// A release waits for the running steps, and those may need a lock that a branch holds around the state.
			unblocks := stepRuns && (op.Type == Get || op.Type == Put)
			if held || !admits && !unblocks {
				continue
			}
			r.working.Add(1)
		}
		op.phase = performing
		op.start <- r.ordered && op.Type.hasEffect() && !r.isImplied(op)
	}
}

func (r *Run) awaitsStart(op *Operation) bool {
	return op.phase == idle && !op.isPostponed() && op.Perform != nil && op.loose == nil && !op.isCancelled() && r.resultOf(op) == nil
}

// isImplied reports whether any later run begins an operation too, even without the unstored entries.
// A lone operation after a stored success is implied, so a sequential step costs one write.
func (r *Run) isImplied(op *Operation) bool {
	if r.Strict() && op.Type != Step { // other code might not begin it, and nothing would store it soon
		return false
	}
	entries := r.order.entries
	last := len(entries) - 1
	if len(r.open) > 1 || entries[last] != op.begin || op.branch != r.branches.root {
		return false
	}
	makesFinal := slices.ContainsFunc(tail(entries[:last]), r.order.isFailure)
	return !makesFinal && r.log.lacksOnly(op.begin)
}

func (r *Run) isWorking() bool {
	return slices.ContainsFunc(r.open, func(op *Operation) bool { return op.phase == performing && op.keepsWorker() && !op.resting })
}

// checkStalled reports whether the handler waits for what an earlier run gave up. That run may have acted
// on it, so the call fails unless the handler gives it up in time too. In a strict run that fits, the operation
// was forgiven, and starts then.
func (r *Run) checkStalled() bool {
	i := slices.IndexFunc(r.open, func(op *Operation) bool { return op.loose.GetKind() == kindAbandon })
	if i < 0 {
		return false
	}
	op := r.open[i]
	waiting := r.waitUntil(r.activeAt.Add(milliseconds(op.loose.GetWaitMs()) + margin))
	switch {
	case waiting:
	case r.Strict():
		r.append(fact(forgivenID, op.ID))
		r.findLoose(op)
		r.setAlarm(time.Now())
	default:
		r.fail(Diverged(fmt.Sprintf("an earlier run gave up %q, but the handler now waits for it", op.ID)))
	}
	return true
}
