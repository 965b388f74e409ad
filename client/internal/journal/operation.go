package journal

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

// How long a step that has started at once runs before its BEGIN is stored. Without strict, only an operator
// who looks for a hanging step needs that entry.
const (
	unstoredStrictBegin = 10 * time.Millisecond
	unstoredBegin       = 30 * time.Second
)

// ErrInterrupted means that an operation has no result, because its context or the run has ended.
var ErrInterrupted = errors.New("the operation was interrupted")

// Operation is something that a handler begins and waits for. Its functions run in the handler's goroutine.
type Operation struct {
	Type Type
	Name string
	// Key replaces the name of a child.
	Key string
	// Label and QuestionKey are those of a question, and DurationMS that of a timer.
	Label, QuestionKey string
	DurationMS         int64
	// Child returns the call that a read waits for. It runs under the lock.
	Child func() string
	// Behind marks a read of what its child did before this run, until [Run.CaughtUp]. Newer results wait for it.
	Behind bool
	// Scope is what [Run.Scope] returns inside Perform.
	Scope any

	// Load does the I/O that a stored result needs, and may be nil. An error fails the attempt.
	Load func(*Result) error
	// Perform does the work if the journal has no result. It returns an error only if it was interrupted.
	Perform func(ctx context.Context) (*Result, error)

	// The run sets these before it calls a function. Number counts the operations with an equal Name.
	ID     string
	Number int
	// New reports that no earlier run has begun it. Stale marks a child of an earlier attempt.
	New, Stale bool

	ctx     context.Context
	branch  *branch
	begin   *entry
	beganAt time.Time
	phase   phase
	start   chan bool // whether the entries must be stored first
	done    chan struct{}
	result  *Result // nil in the end if it was abandoned
	onEnd   func()  // runs under the lock
	resting bool    // it waits between two tries
	awaited bool    // its branch is blocked in it

	postponedToMS int64 // when a step goes on after [Run.Postpone]
	sleeps        bool  // it needs no worker until then

	loose     *entry // its outcome before a cut
	looseRank int

	wait      *aetherv1.TaskOperation // with which it wants to end the turn
	waitSince time.Time

	receiving    *receiving // of a receive, or of a wait for messages
	needsReceive bool       // it is a time limit that does not fire until its branch has begun a receive
}

type phase int

const (
	idle phase = iota
	loading
	performing
	performed
	handed
)

func (op *Operation) isCancelled() bool { return op.ctx.Err() != nil }

func (op *Operation) keepsWorker() bool { return op.Type.keepsWorker() && op.receiving == nil }

// Do begins an operation, and waits for its outcome. If an earlier run got a result, so does this one,
// even if ctx has ended. The error is that of Perform, or else [ErrInterrupted].
func (r *Run) Do(ctx context.Context, op *Operation) (*Result, error) {
	b := r.currentBranch()
	if op.Type == Sleep {
		r.yieldTimer(b, op)
	}
	var stored *Result
	r.update(func() {
		stored = r.begin(ctx, b, op)
		r.block(op)
	})
	if stored != nil {
		err := op.Load(stored)
		r.update(func() {
			op.phase, r.activeAt = idle, time.Now()
			if err != nil {
				r.fail(err)
			}
		})
	}
	return r.await(op)
}

// yieldTimer gives other goroutines time to take their stored timers, before op takes one that does not fit it.
func (r *Run) yieldTimer(b *branch, op *Operation) {
	r.mu.Lock()
	_, foreign := r.numbers.find(op.Type.prefix(op.Name), b.fits(op))
	r.mu.Unlock()
	if foreign && op.Name == "" {
		delay.Sleep(r.ctx, shortMargin/2)
	}
}

// begin opens an operation. It returns the stored result if that must be loaded.
func (r *Run) begin(ctx context.Context, b *branch, op *Operation) (stored *Result) {
	op.ctx, op.branch, op.beganAt = ctx, b, time.Now()
	op.start, op.done = make(chan bool, 1), make(chan struct{})
	if r.isOver() || !r.ordered && op.isCancelled() {
		r.finish(op)
		return nil
	}
	if r.held != nil { // the order ends at a hold, and the operation waits for the release
		return nil
	}
	op.ID, op.Number = r.numbers.take(op.Type.prefix(op.Name), b.fits(op))
	if op.Key != "" {
		op.ID, _ = r.numbers.take(op.Type.prefix("key "+op.Key), b.fits(op))
	}
	op.New, op.Stale = r.order.begins[op.ID] == nil, r.order.stale[op.ID]
	op.begin = &entry{Kind: kindBegin, Id: op.ID, Cause: b.cause, WaitMs: r.waitOf(b), Label: op.Label, Key: op.QuestionKey, DurationMs: op.DurationMS}
	op.begin.Build, op.begin.Turn = build(), r.Assignment.GetTurn()
	r.activeAt = op.beganAt
	r.fit.noteBegin(op)
	r.hasWait = r.hasWait || op.Type == Ask || op.Type == Sleep || op.receiving != nil
	switch {
	case op.Type.isTimer():
		op.begin.AtMs = r.nowMS()
	case op.Type == Receive:
		r.noteReceive(b)
	case op.Type == Ask:
		op.begin.Position, op.begin.Output = r.position, r.Transcript.mark()
		r.checkPlace(op)
	}
	if op.New && op.isCancelled() {
		r.unwanted = append(r.unwanted, op.begin, r.abandonOf(op))
		r.countOutcome(op)
		r.finish(op)
		return nil
	}
	if op.Type.commits() {
		r.recordUnwanted()
		r.failures.commit(b)
	}
	r.record(op.begin)
	r.open = append(r.open, op)
	r.findLoose(op)
	if op.Load == nil || r.order.results[op.ID] == nil {
		return nil
	}
	op.phase = loading
	return r.order.results[op.ID]
}

// await performs an operation if the run asks for that, and returns its outcome. The lock is not held.
func (r *Run) await(op *Operation) (result *Result, err error) {
	for cancelled := op.ctx.Done(); ; {
		select {
		case storeFirst := <-op.start:
			err = r.perform(op, storeFirst)
			continue
		case <-cancelled:
			cancelled = nil
			r.advance()
			continue
		case <-op.done:
		case <-r.ctx.Done():
		}
		r.update(func() {
			if op.phase == performing && op.keepsWorker() { // the run ended just before its start
				r.working.Done()
			}
			if op.phase == handed {
				result = op.result
			}
			r.branches.woke(op.branch)
		})
		if result == nil {
			return nil, cmp.Or(err, ErrInterrupted)
		}
		return result, nil
	}
}

// perform runs without the lock.
func (r *Run) perform(op *Operation, storeFirst bool) (err error) {
	ctx, cancel := context.WithCancelCause(op.ctx)
	defer cancel(nil)
	defer context.AfterFunc(r.ctx, func() { cancel(context.Cause(r.ctx)) })()
	var result *Result
	outer := op.branch.scope
	op.branch.scope = op.Scope
	defer r.update(func() { // Perform may panic
		op.branch.scope = outer
		op.phase, op.result, op.wait = performed, cmp.Or(result, r.order.results[op.ID]), nil
		if op.postponedToMS > 0 {
			op.phase = idle
		}
		if result != nil && result.GetAtMs() == 0 {
			result.AtMs = r.nowMS()
		}
		if op.keepsWorker() {
			r.working.Done()
		}
	})
	if storeFirst {
		stored := make(chan error, 1)
		go func() { stored <- r.flush() }()
		select {
		case err = <-stored:
		case <-ctx.Done():
		}
	}
	if err != nil || ctx.Err() != nil || r.ctx.Err() != nil {
		return ErrInterrupted
	}
	if op.Type == Step && !storeFirst {
		wait := unstoredBegin
		if r.Strict() {
			wait = unstoredStrictBegin
		}
		storing := time.AfterFunc(wait, func() { _ = r.flush() }) // a failure ends the run
		defer storing.Stop()
	}
	result, err = op.Perform(ctx)
	return err
}

// Backoff waits between two tries of a step, which does not delay a client that closes. It reports whether
// the next try may start.
func (r *Run) Backoff(ctx context.Context, op *Operation, d time.Duration) bool {
	r.update(func() { op.resting = true })
	slept := delay.Sleep(ctx, d)
	r.update(func() { op.resting = false })
	return slept && r.ctx.Err() == nil
}

// CaughtUp notes that a read waits for what its child has not done yet.
func (r *Run) CaughtUp(op *Operation) { r.update(func() { op.Behind = false }) }

// hand gives the handler an outcome. A nil result abandons the operation.
func (r *Run) hand(op *Operation, result *Result) {
	switch {
	case result == nil:
		r.record(r.abandonOf(op))
		if op.Type == Receive && op.result != nil { // the gateway takes the body for read, and does not warn
			r.Logger.Warn("a wait for a callback has ended although a body has come; only another wait gets it", "task", r.Assignment.GetTaskId(), "callback", op.receiving.callback)
		}
	case r.order.results[op.ID] == nil:
		r.record(&entry{Kind: kindEnd, Id: op.ID, Result: result})
	default:
		r.record(&entry{Kind: kindEnd, Id: op.ID})
	}
	op.result = result
	r.open = slices.DeleteFunc(r.open, func(other *Operation) bool { return other == op })
	if result.GetFailed() {
		r.failures.all = append(r.failures.all, &failure{op: op, newest: r.branches.count})
	}
	if result != nil && op.onEnd != nil {
		op.onEnd()
	}
	r.countOutcome(op)
	r.finish(op)
}

func (r *Run) countOutcome(op *Operation) {
	r.outcomes++
	if op.Type != Timeout || op.result != nil { // other SDKs go on before they record that a limit was met
		r.position = r.outcomes
	}
	now := time.Now()
	r.handedAt, r.activeAt, op.branch.since = now, now, now
}

func (r *Run) finish(op *Operation) {
	op.phase = handed
	if op.awaited {
		r.branches.resume(op.branch)
	}
	close(op.done)
}

// block notes that a branch waits for an operation.
func (r *Run) block(op *Operation) {
	if op.phase != handed {
		op.awaited = true
		r.branches.pause(op.branch)
	}
}

func (r *Run) abandonOf(op *Operation) *entry {
	e := &entry{Kind: kindAbandon, Id: op.ID, WaitMs: time.Since(r.started).Milliseconds()}
	if op.Type == Timeout {
		e.Cause, e.WaitMs = op.branch.cause, r.waitOf(op.branch)
	}
	return e
}
