package journal

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// MaxWait is the longest sleep or time limit.
	MaxWait = 365 * 24 * time.Hour
	// questionPatience is how long other branches may start new work while a question waits to be shown.
	questionPatience = 5 * time.Second
	// questionPauseMS is how long a call then waits at the question, before those branches go on.
	questionPauseMS = 1000
	// startTime precedes a release, so that a goroutine that the handler has just started can begin its operation.
	startTime  = 2 * time.Millisecond
	maxStrikes = 3
)

// waits decides when a call releases its worker.
type waits struct {
	draining bool // the client closes
	yielding bool // the gateway asks for the slot
	deadlock bool // and needs it
	warned   bool
	// overslept: the handler has not acted on a sleep of an earlier run that is due, and that may win a race.
	overslept bool

	release *aetherv1.TaskOperation // the turn's last operation, once the call is released
	waiter  *Operation              // the question, sleep or receive for which it was released, or nil
}

// ReturnCall returns the operation that lets another run continue a call at once.
func ReturnCall() *aetherv1.TaskOperation {
	return &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_REJECT}
}

func waitFor(text string, spec *aetherv1.WaitSpec) *aetherv1.TaskOperation {
	return &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, Reason: text, WaitSpec: spec}
}

func hibernation(key string, delayMS int64) *aetherv1.TaskOperation {
	return waitFor("", &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, Key: key, TimeoutMs: max(delayMS, 1), Ordered: true})
}

// WaitAtGateway asks for a release, inside Perform. It blocks until that has happened, or ctx has ended.
// A later run gets the result.
func (r *Run) WaitAtGateway(ctx context.Context, op *Operation, text string, spec *aetherv1.WaitSpec) error {
	r.update(func() { op.wait, op.waitSince, op.Behind = waitFor(text, spec), time.Now(), false })
	<-ctx.Done()
	return ErrInterrupted
}

// Drain returns the call to its queue as soon as no step runs.
func (r *Run) Drain() { r.update(func() { r.waits.draining = true }) }

// YieldSlot releases the worker when no step runs, if the handler then still reads a child. Except in a
// deadlock, it declines if a replay could change the result. The gateway asks again.
func (r *Run) YieldSlot(deadlock bool) {
	r.update(func() {
		w := &r.waits
		w.deadlock = deadlock || w.yielding && w.deadlock
		w.yielding = len(r.children()) > 0
	})
}

// Released reports whether the turn ends only to wait, or to move to another worker.
func (r *Run) Released() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.waits.release != nil
}

func (r *Run) release(op *aetherv1.TaskOperation) {
	r.waits.release = op
	r.Host.Interrupt(nil)
}

func (r *Run) admitsWork() bool {
	next := r.nextWait()
	return !r.waits.draining && (next == nil || r.ordered && time.Since(next.waitSince) < questionPatience)
}

// nextWait returns the question that is showing, or else the oldest. The gateway takes one at a time.
func (r *Run) nextWait() (next *Operation) {
	for _, op := range r.open {
		if op.wait != nil && !op.isCancelled() && (next == nil || op.ID == r.order.showing.GetId()) {
			next = op
		}
	}
	return next
}

func (r *Run) dueMS(timer *Operation) int64 {
	begin := r.order.begins[timer.ID]
	return cmp.Or(timer.postponedToMS, begin.GetAtMs()+begin.GetDurationMs())
}

func (r *Run) firstTimer() (first *Operation) {
	for _, op := range r.open {
		if (op.Type.isTimer() || op.isPostponed()) && r.resultOf(op) == nil && (first == nil || r.dueMS(op) < r.dueMS(first)) {
			first = op
		}
	}
	return first
}

// fireTimer ends the first timer if it is due, and otherwise sets the alarm for it.
func (r *Run) fireTimer() {
	timer := r.firstTimer()
	if timer == nil || timer.needsReceive {
		return
	}
	due := r.dueMS(timer)
	if timer.isPostponed() { // it may have become due since resumeSteps
		r.setAlarm(time.Now().Add(milliseconds(due - r.nowMS())))
		return
	}
	waiting := r.waitUntil(time.Now().Add(milliseconds(due - r.nowMS())))
	// Even a short sleep releases the worker, so that it behaves like a long one.
	releases := timer.New && timer.Type == Sleep && timer.DurationMS > 0 && r.onlySleeps() && (r.branches.running == 0 || r.branches.hasStrays)
	if !waiting && !releases {
		timer.result = &Result{AtMs: due, Failed: timer.Type == Timeout}
		r.rereadCallbacks()
	}
}

func (r *Run) onlySleeps() (sleeps bool) {
	for _, op := range r.open {
		isSleep := op.Type == Sleep || op.receiving != nil || op.isPostponed() && op.sleeps
		if op.Perform != nil && !isSleep {
			return false
		}
		sleeps = sleeps || isSleep
	}
	return sleeps
}

// children returns the children that the handler reads, except those that ask.
func (r *Run) children() (ids []string) {
	for _, op := range r.open {
		if op.Child != nil && op.wait == nil {
			ids = append(ids, op.Child())
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

func (r *Run) hasOwnDeadline(op *Operation) bool {
	deadline, hasDeadline := op.ctx.Deadline()
	inherited, _ := r.ctx.Deadline()
	return hasDeadline && !deadline.Equal(inherited)
}

// isBusy reports whether an operation will make progress without a release.
func (op *Operation) isBusy() bool {
	isAboutToWait := (op.Type == Ask || op.Type == Wait) && op.wait == nil
	return op.phase == loading || op.phase == performing && (op.keepsWorker() || op.Behind || isAboutToWait || op.isCancelled())
}

// considerRelease ends the run if the handler can only wait.
func (r *Run) considerRelease() {
	if slices.ContainsFunc(r.open, (*Operation).isBusy) {
		return
	}
	stalled := r.checkStalled()
	if stalled {
		return
	}
	question := r.nextWait()
	if question == nil && !r.onlySleeps() {
		r.reviewYielding()
		if !r.waits.yielding {
			return
		}
	}
	waiting := r.waitUntil(r.quietAt(question)) || !r.admitsWork() && r.waitForReaction()
	if waiting {
		return
	}
	if question != nil && r.hasStruckOut(question) {
		r.fail(varies(fmt.Sprintf("the question %.256q", question.wait.GetReason())))
		return
	}
	wait := r.propose(question)
	callbacks, receive := r.awaitedCallbacks()
	wait.WaitSpec.Callbacks = callbacks
	if question == nil && receive != nil && r.onlySleeps() {
		r.waits.waiter = receive
	}
	r.release(wait)
}

// hasStruckOut reports whether an operation is a question that would probably lose its reply once more.
func (r *Run) hasStruckOut(op *Operation) bool {
	if op.Type != Ask || op.ID == r.order.showing.GetId() || r.order.strikes < maxStrikes {
		return false
	}
	return !r.Strict() || !r.order.isDistinct(op.ID)
}

func varies(question string) Diverged {
	return Diverged("the handler differs in each run before " + question + "; move what varies into a step, or give the question a key")
}

// quietAt returns when the branches have had time to begin their next operations.
func (r *Run) quietAt(question *Operation) time.Time {
	pause := startTime
	switch bs := &r.branches; {
	case !r.ordered:
		pause = 0
	case bs.hasStrays:
		pause = branchReaction
	case bs.running > 0 && question == nil:
		pause = margin
	case bs.running > 0: // it may wait for a lock that the asking branch holds
		pause = shortMargin
	}
	quiet := r.activeAt.Add(pause)
	if question != nil && quiet.Sub(question.waitSince) > questionPatience {
		return question.waitSince.Add(questionPatience)
	}
	return quiet
}

// reviewYielding declines the gateway's request for the slot, unless the handler waits for children, and
// a replay is sure to repeat it. A replay would restart a deadline, and the SDK sees neither the timers nor
// the channels of strays.
func (r *Run) reviewYielding() {
	w, bs := &r.waits, &r.branches
	w.yielding = w.yielding && len(r.children()) > 0
	if !w.yielding || w.deadlock || r.ordered && !bs.hasStrays && !slices.ContainsFunc(r.open, r.hasOwnDeadline) {
		return
	}
	w.yielding = false
	if !w.warned && r.ordered {
		w.warned = true
		const advice = "a call keeps its slot while others wait, because it has goroutines or deadlines of its own; All, First and Call.Timeout let it leave"
		r.Logger.Warn(advice, "task", r.Assignment.GetTaskId())
	}
}

// interruptsWork reports whether a release for an overdue question stops a branch that could go on.
func (r *Run) interruptsWork() bool {
	mayWork := r.branches.running > 0 || r.branches.hasStrays || slices.ContainsFunc(r.open, r.awaitsStart)
	return r.ordered && !r.admitsWork() && mayWork
}

// propose returns the wait that ends at the first reply, timer or child. question may be nil.
func (r *Run) propose(question *Operation) *aetherv1.TaskOperation {
	timer, children := r.firstTimer(), r.children()
	var delayMS int64
	if timer != nil {
		delayMS = min(max(r.dueMS(timer)-r.nowMS(), 1), MaxWait.Milliseconds())
	}
	if question == nil && len(children) == 0 {
		if timer == nil {
			return hibernation("callback", MaxWait.Milliseconds())
		}
		r.waits.waiter = timer
		// With this key, a worker without the order knows that the sleep is over.
		return hibernation(fmt.Sprintf("%s:%d", timer.Type, max(timer.begin.GetDurationMs(), 1)), delayMS)
	}
	op := waitFor("", &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_DEPENDENCY})
	if question != nil {
		op, r.waits.waiter = question.wait, question
	}
	spec := op.GetWaitSpec()
	spec.Ordered, spec.WakeAfterMs = r.ordered, delayMS
	// The parents above a call cannot pass a reply down to it while it is awake.
	mayWake := question != nil && question.Type == Ask && r.Assignment.GetCall().GetParentId() == ""
	if mayWake && r.interruptsWork() {
		spec.WakeAfterMs = min(cmp.Or(delayMS, questionPauseMS), questionPauseMS)
	}
	if question == nil || mayWake {
		spec.DependsOn, spec.WakeOnAny = children, len(children) > 0
	}
	return op
}

// show records the output after which the user sees the question of the release, if it has one.
func (r *Run) show() {
	question := r.waits.waiter
	if question == nil || question.Type != Ask {
		return
	}
	if r.order.showing.GetId() != question.ID {
		label := fmt.Sprintf("%d.%d.%d", r.Assignment.GetTurn(), len(r.order.entries), r.nowMS())
		r.record(&entry{Kind: kindShow, Id: question.ID, Label: label, Output: r.Transcript.mark(), AtMs: r.nowMS()})
	}
	r.waits.release.WaitSpec.Showing = r.order.showing.GetLabel()
}

// Rejected stores the gateway's rejection of a question or a sleep, so that the next run can handle it. It
// reports whether it has.
func (r *Run) Rejected(op *aetherv1.TaskOperation, failure *Result) bool {
	r.mu.Lock()
	waiter := r.waits.waiter
	storable := op == r.waits.release && waiter != nil && (waiter.Type == Ask || waiter.Type == Sleep || waiter.receiving != nil)
	if storable {
		r.append(&entry{Kind: kindResult, Id: waiter.ID, Result: failure})
	}
	r.mu.Unlock()
	return storable && r.log.flush() == nil
}
