package journal

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// margin is how much later than an earlier run a handler may make an entry.
	margin = 2 * time.Second
	// longMargin replaces it if a divergence would cost a reply.
	longMargin = time.Minute
	// shortMargin is the time for a goroutine that is not blocked to reach the SDK.
	shortMargin = 250 * time.Millisecond
)

// replay is the position of a run that has not caught up.
type replay struct {
	position int
	// made are this run's begins and outcomes, in its own order. ahead has those that the position has not passed.
	made  []*entry
	ahead map[entryKey]bool
	// places are the positions of the stored begins and outcomes.
	places map[entryKey]int
	// overtaken is the position after the last outcome that the handler got before its turn.
	overtaken int
	// doubtful is the position of the first question whose reply may have gone to another goroutine, or -1.
	doubtful int
}

type entryKey struct {
	id      string
	outcome bool
}

func keyOf(e *entry) entryKey { return entryKey{e.GetId(), isOutcome(e)} }

func newReplay(o *order) *replay {
	p := &replay{ahead: map[entryKey]bool{}, places: map[entryKey]int{}, doubtful: -1}
	for i, e := range o.entries {
		if e.GetKind() == kindBegin || isOutcome(e) {
			p.places[keyOf(e)] = i
		}
	}
	return p
}

func (p *replay) note(e *entry) {
	p.made = append(p.made, e)
	p.ahead[keyOf(e)] = true
}

// expected passes what the handler has repeated, and returns the next entry, or nil.
func (r *Run) expected() *entry {
	for p := r.replay; p.position < len(r.order.entries); p.position++ {
		e := r.order.entries[p.position]
		var repeated bool
		switch e.GetKind() {
		case kindWrite:
			repeated = r.Transcript.written() >= e.GetOutput().GetSize()
		case kindShow:
			repeated = r.Transcript.hasPassed(e.GetOutput()) && !slices.ContainsFunc(r.open, func(op *Operation) bool {
				return op.ID == e.GetId() && op.begin.GetOutput().GetSize() > e.GetOutput().GetSize()
			})
		default:
			repeated = p.ahead[keyOf(e)]
			delete(p.ahead, keyOf(e))
		}
		if !repeated {
			return e
		}
	}
	return nil
}

// advanceReplay does the next thing in a replay, and reports whether there was one.
func (r *Run) advanceReplay() bool {
	expected := r.expected()
	switch {
	case expected == nil:
		r.goLive()
		return true
	case expected.GetKind() == kindShow:
		r.diverge("writes other output before a question")
		return true
	}
	next, place := r.nextStored()
	if next != nil && place == r.replay.position {
		return r.handStored(next, place)
	}
	isLoading := slices.ContainsFunc(r.open, func(op *Operation) bool { return op.phase == loading })
	if isLoading || !slices.ContainsFunc(r.open, func(op *Operation) bool { return op.awaited }) {
		return false // the handler may take its time
	}
	overtakeAfter, divergeAfter := r.patience(expected)
	if next != nil && r.mayOvertake(next, place) {
		waiting := r.waitUntil(r.lastProgress().Add(overtakeAfter))
		return !waiting && r.handStored(next, place)
	}
	if overtakeAfter == 0 && r.rerunForOrder(r.open[len(r.open)-1]) {
		return true
	}
	if divergeAfter >= margin && r.isReplyAtStake() {
		divergeAfter += longMargin - margin
	}
	waiting := r.waitUntil(r.lastProgress().Add(divergeAfter))
	if !waiting {
		r.diverge("does not repeat " + describe(expected))
	}
	return !waiting
}

// nextStored returns the open operation whose stored outcome is the first that the handler can get.
func (r *Run) nextStored() (next *Operation, place int) {
	for _, op := range r.open {
		i, stored := r.replay.places[entryKey{op.ID, true}]
		if op.isCancelled() && op.phase == idle && r.needsNoTurn(op) {
			return op, r.replay.position
		}
		if !stored || op.phase == loading || next != nil && i > place {
			continue
		}
		if r.order.entries[i].GetKind() == kindEnd || op.isCancelled() {
			next, place = op, i
		}
	}
	return next, place
}

// needsNoTurn reports whether a cancelled operation is abandoned at once, because its entries may have been
// recorded late or never. That holds for one that was unwanted, and for a time limit that another SDK has met.
func (r *Run) needsNoTurn(op *Operation) bool {
	i, stored := r.replay.places[entryKey{op.ID, true}]
	if !stored {
		return op.New || op.Type == Timeout && op.loose == nil
	}
	wasUnwanted := i == r.replay.places[keyOf(op.begin)]+1
	return r.order.entries[i].GetKind() == kindAbandon && (wasUnwanted || op.Type == Timeout)
}

// mayOvertake reports whether an outcome can go out before its turn. A loop over a map and a pool of
// goroutines begin the same operations in another order in each run, which is no divergence. But the
// handler gets a reply only after all that preceded its question, and after nothing that followed it.
func (r *Run) mayOvertake(op *Operation, place int) bool {
	if place < r.replay.position || op.Type == Ask && r.order.entries[place].GetKind() == kindEnd {
		return false
	}
	return !slices.ContainsFunc(r.order.entries[r.replay.position:place], func(e *entry) bool { return e.GetKind() == kindShow })
}

// patience returns how long the run waits for an entry before a later outcome overtakes it, and before it diverges.
func (r *Run) patience(expected *entry) (overtake, diverge time.Duration) {
	wait := milliseconds(expected.GetWaitMs())
	switch {
	case expected.GetCause() == strayCause && r.replay != nil && r.replay.overtaken > r.replay.position:
		return strayReaction, wait + margin
	case expected.GetCause() == strayCause:
		return shortMargin, wait + margin
	case r.branches.running == 0 && !r.branches.hasStrays && !slices.ContainsFunc(r.open, r.awaitsCancellation):
		if r.fit != nil && r.mayRerun(r.fit.lastBegin) {
			return 0, 0 // the margin would delay each of the reruns
		}
		return 0, shortMargin // no branch can make the entry
	}
	return wait + margin, wait + margin
}

// isReplyAtStake reports whether a run that may only be slow would lose a reply by diverging.
func (r *Run) isReplyAtStake() bool {
	return !slices.ContainsFunc(r.open, func(op *Operation) bool { return op.New }) && r.wouldLoseReply()
}

// awaitsCancellation reports whether the handler's own timer may end an operation, as in an earlier run.
func (r *Run) awaitsCancellation(op *Operation) bool {
	if r.replay == nil {
		return op.loose.GetKind() == kindAbandon || r.hasOwnDeadline(op)
	}
	i, stored := r.replay.places[entryKey{op.ID, true}]
	if !stored || r.order.entries[i].GetKind() != kindAbandon || op.Type == Timeout || op.isCancelled() {
		return false
	}
	return i == r.replay.position || r.hasOwnDeadline(op)
}

func (r *Run) handStored(op *Operation, place int) bool {
	waiting := r.waitForReaction()
	if waiting {
		return false
	}
	var result *Result
	if e := r.order.entries[place]; e.GetKind() == kindEnd && e.GetId() == op.ID {
		result = cmp.Or(r.order.results[op.ID], &Result{})
	}
	if place > r.replay.position && result != nil {
		r.replay.overtaken = max(r.replay.overtaken, place+1)
		if op.branch == r.branches.root {
			r.Transcript.locked(func() { r.Transcript.diverged = true })
		}
	}
	r.hand(op, result)
	return true
}

// checkPlace diverges if a question that the handler begins might get the reply to another one.
func (r *Run) checkPlace(question *Operation) {
	stored, begin := r.order.begins[question.ID], question.begin
	if r.replay == nil || stored == nil || r.order.isDistinct(question.ID) {
		return
	}
	// Nothing tells goroutines that ask the same apart.
	contested := begin.GetCause() == strayCause && r.hasRival(question.ID)
	identified := stored.GetCause() == begin.GetCause() && !contested
	isAlone := question.branch == r.branches.root && stored.GetOutput().GetPieces() == 0 && begin.GetOutput().GetPieces() == 0
	samePoint := stored.GetCause() == begin.GetCause() && stored.GetPosition() == begin.GetPosition()
	// If the question was asked again, only its SHOW has the output that the user has seen.
	same := sameOutput(stored.GetOutput(), begin.GetOutput()) || r.Strict() && samePoint && r.order.askedAgain[question.ID]
	place, inOrder := r.replay.places[keyOf(begin)]
	switch {
	case isAlone && !same, !identified && (!same || stored.GetPosition() != begin.GetPosition()):
		r.expected() // it passes what the handler has repeated
		if !isAlone || !r.rerunForOrder(question) {
			r.diverge("asks a question at another point")
		}
	case contested && inOrder && r.replay.doubtful < 0:
		r.replay.doubtful = place
	}
}

// hasRival reports whether the call has an equal question that lacks the same reply.
func (r *Run) hasRival(question string) bool {
	reply := func(id string) []byte {
		var event aetherv1.StoredEvent
		_ = proto.Unmarshal(r.order.results[id].GetData(), &event) // without a reply it stays empty
		return event.GetData()
	}
	for id := range r.order.begins {
		if prefixOf(id) == prefixOf(question) && !bytes.Equal(reply(id), reply(question)) {
			return true
		}
	}
	return false
}

func (r *Run) goLive() {
	p := r.replay
	r.replay = nil
	// These entries may precede output that the handler has written since, so they get no WRITE.
	r.marked = r.Transcript.written()
	for _, e := range p.made {
		if p.ahead[keyOf(e)] {
			r.record(e)
		}
	}
	r.marked = 0
	for _, e := range r.order.entries {
		if e.GetKind() == kindWrite {
			r.marked = max(r.marked, e.GetOutput().GetSize())
		}
	}
	for _, op := range r.open {
		r.findLoose(op)
	}
}

func (r *Run) diverge(how string) {
	p, expected := r.replay, r.expected()
	cut := &entry{Kind: kindCut, Id: expected.GetId(), Position: uint32(p.position), AtMs: r.nowMS(), Label: how}
	r.cut = cut
	r.warnOfCut()
	if p.doubtful >= 0 && p.doubtful < p.position { // a swapped reply may be the reason, so a new run asks again
		if r.Strict() {
			r.fail(Diverged("the handler " + how + ", and its goroutines may have swapped their replies; give equal questions keys"))
			return
		}
		cut.Position = uint32(p.doubtful)
		r.append(cut)
		r.release(ReturnCall())
		return
	}
	r.append(cut)
	r.Transcript.locked(func() { r.Transcript.diverged = true })
	r.goLive()
}

// warnOfCut logs a divergence that will be stored.
func (r *Run) warnOfCut() {
	if r.cut != nil && r.fit == nil {
		r.Logger.Warn("a handler differs from the journal of its call", "task", r.Assignment.GetTaskId(), "how", r.cut.GetLabel())
	}
}

func describe(e *entry) string {
	switch e.GetKind() {
	case kindAbandon:
		return fmt.Sprintf("the cancellation of %q", e.GetId())
	case kindWrite:
		return "its output"
	}
	return fmt.Sprintf("%q", e.GetId())
}
