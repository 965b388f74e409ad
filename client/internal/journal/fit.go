package journal

import (
	"iter"
	"slices"
	"time"
)

// fit is what a strict run must still repeat before it starts, stores or shows anything.
type fit struct {
	required   []string // oldest first
	begun      map[string]*Operation
	lastBegin  *entry    // of the stored order
	progressAt time.Time // of the last begin of a stored operation
	restarts   []func()
	inserted   string // the first new operation before the last required one
}

func newFit(o *order) *fit {
	f := &fit{required: o.requiredIDs(), begun: map[string]*Operation{}, progressAt: time.Now()}
	for _, e := range o.entries {
		if e.GetKind() == kindBegin {
			f.lastBegin = e
		}
	}
	return f
}

// noteBegin does nothing if f is nil.
func (f *fit) noteBegin(op *Operation) {
	if f == nil {
		return
	}
	f.begun[op.ID] = op
	if !op.New {
		f.progressAt = op.beganAt
	}
	beforeLast := len(f.required) > 0 && f.begun[f.required[len(f.required)-1]] == nil
	if op.New && op.Type != Timeout && beforeLast && f.inserted == "" {
		f.inserted = describeOperation(op.ID, op.QuestionKey)
	}
}

// lastProgress is when the wait for the next entry has begun. A handler that gives up new operations in a loop
// must not put off its hold for ever.
func (r *Run) lastProgress() time.Time {
	if r.fit != nil && r.activeAt.Sub(r.fit.progressAt) > longMargin {
		return r.fit.progressAt.Add(longMargin)
	}
	return r.activeAt
}

// owed returns the entry that the handler has not repeated for a required operation, or nil.
func (r *Run) owed(id string) *entry {
	op := r.fit.begun[id]
	switch {
	case op == nil && r.order.begins[id] == nil: // a late write has stored only its result
		return &entry{Kind: kindBegin, Id: id}
	case op == nil:
		return r.order.begins[id]
	case op.phase == handed:
		return nil
	case r.replay != nil:
		if i, stored := r.replay.places[entryKey{id, true}]; stored {
			return r.order.entries[i]
		}
	}
	return op.loose
}

// missing yields the entries that the handler owes.
func (r *Run) missing() iter.Seq[*entry] {
	return func(yield func(*entry) bool) {
		for _, id := range r.fit.required {
			if e := r.owed(id); e != nil && !yield(e) {
				return
			}
		}
	}
}

// firstMissing returns nil if the run fits. It forgets what precedes that entry, so that a long journal takes linear time.
func (r *Run) firstMissing() *entry {
	for f := r.fit; len(f.required) > 0; f.required = f.required[1:] {
		if e := r.owed(f.required[0]); e != nil {
			return e
		}
	}
	return nil
}

// advanceUnfit gives a strict run that has left the order its stored outcomes, and nothing else. It reports
// whether it has done something.
func (r *Run) advanceUnfit() bool {
	if slices.ContainsFunc(r.open, func(op *Operation) bool { return op.phase == loading }) {
		return false
	}
	expected := r.firstMissing()
	if expected == nil {
		r.accept()
		return true
	}
	if r.waitForReaction() {
		return false
	}
	next, result := r.nextOutcome()
	if result != nil && next.loose == nil && r.hasMissedTimer() {
		next = nil // the timer may have come first
	}
	// A time limit must not overtake what a slow branch has finished within it.
	overtakes := next != nil && next.Type == Timeout && result != nil && r.order.looseIndex(next.ID) > 0
	overtakeAfter, holdAfter := r.patience(expected)
	switch {
	case next == nil && !slices.ContainsFunc(r.open, func(op *Operation) bool { return op.awaited }):
		return false // the handler may take its time
	case (next == nil || overtakes) && r.waitUntil(r.lastProgress().Add(holdAfter)):
		return false
	case next != nil:
		r.hand(next, result)
	case r.needsOnlyAQuestion() && !r.isOutdated():
		for e := range r.missing() {
			r.append(fact(forgivenID, e.GetId()))
		}
		r.accept()
	case overtakeAfter == 0 && r.mayRerun(r.fit.lastBegin):
		r.release(ReturnCall())
	default:
		r.holdUnfit(r.describeNeed(), nil)
	}
	return true
}

func (r *Run) hasMissedTimer() bool {
	return slices.ContainsFunc(r.open, func(op *Operation) bool {
		return op.Type.isTimer() && !op.New && r.resultOf(op) == nil && r.dueMS(op) <= r.nowMS()
	})
}

// needsOnlyAQuestion reports whether the run may ask although it has left out some operations.
func (r *Run) needsOnlyAQuestion() (asks bool) {
	for e := range r.missing() {
		if typeOf(e.GetId()).hasEffect() {
			return false
		}
	}
	for _, op := range r.open {
		switch {
		case r.resultOf(op) != nil:
		case op.Type == Ask:
			asks = true
		case op.New && op.Perform != nil:
			return false
		}
	}
	return asks
}

// accept lets a strict run store, show and start things.
func (r *Run) accept() {
	if r.isOutdated() {
		r.hold("the handler has repeated all operations", nil, nil)
		return
	}
	if slices.ContainsFunc(r.open, func(op *Operation) bool { return r.resultOf(op) == nil && r.hasStruckOut(op) }) {
		r.fail(varies("a question"))
		return
	}
	restarts := r.fit.restarts
	r.fit, r.publishing = nil, true
	r.warnOfCut()
	r.working.Go(func() {
		r.Host.Publish()
		for _, restart := range restarts {
			restart()
		}
		r.update(func() { r.publishing = false })
	})
}

// OnceFit makes a request at once, or else when the run fits, before any operation starts.
func (r *Run) OnceFit(request func()) {
	r.mu.Lock()
	unfit := r.fit != nil
	if unfit {
		r.fit.restarts = append(r.fit.restarts, request)
	}
	r.mu.Unlock()
	if !unfit {
		request()
	}
}

// endsEarly reports whether a handler that has returned still owes an entry. Its end cancels the open operations.
func (r *Run) endsEarly() bool {
	return r.fit != nil && slices.ContainsFunc(slices.Collect(r.missing()), func(e *entry) bool { return e.GetKind() != kindAbandon })
}

// Returned takes the handler's result before its context ends, so that its goroutines see a hold as a release.
// final means that the handler has chosen to end the call, which is no reason for a hold.
func (r *Run) Returned(result error, final bool) {
	r.update(func() {
		if r.fit == nil || r.held != nil || r.isOver() {
			return
		}
		if r.endsEarly() {
			if !final || r.isOutdated() {
				r.holdUnfit(describeResult(result), result)
			}
			return
		}
		r.endReplay(result)
		if r.held == nil {
			r.accept()
		}
	})
}
