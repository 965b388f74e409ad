package journal

import (
	"bytes"
	"runtime"
	"time"
)

const (
	// rootCause and strayCause are the causes of the handler's own goroutine, and of those that it has started itself.
	rootCause, strayCause = 1, 2

	// branchReaction bounds the wait for a branch that has got an outcome to block in the SDK again.
	branchReaction = 50 * time.Millisecond
	// strayReaction replaces it among strays, which usually end or block where the SDK cannot see it.
	strayReaction = 500 * time.Microsecond
	// maxStrayWait bounds the time that a replay allows a stray for work beside other branches.
	maxStrayWait = 30 * time.Second
)

// branch is a goroutine of the handler. The run knows the start and the end of the handler's own goroutine,
// and of those of a group. Any other is a stray.
type branch struct {
	parent *branch
	cause  uint32 // identifies it across runs, unless it is strayCause
	stray  bool
	serial int       // counts the branches of the run
	since  time.Time // of its last outcome
	pauses int
	paused chan struct{} // closed at its first pause; may be nil
	scope  any           // only its own goroutine uses it
}

// fits returns the test for the stored begins that may be this branch's operation.
func (b *branch) fits(op *Operation) func(*entry) bool {
	switch {
	case op.Type.countsInSequence():
		return nil
	case b.cause == rootCause: // the causes of other SDKs fit too
		return func(e *entry) bool { return e.GetCause() != strayCause }
	case b.cause == strayCause:
		return func(e *entry) bool { return e.GetCause() == strayCause && e.GetDurationMs() == op.DurationMS }
	}
	return func(e *entry) bool { return e.GetCause() == b.cause }
}

func (b *branch) descendsFrom(ancestor *branch) bool {
	return b != nil && (b == ancestor || b.parent.descendsFrom(ancestor))
}

// branches are the goroutines of a run.
type branches struct {
	root      *branch
	byID      map[string]*branch
	count     int
	running   int // those that are not blocked in the SDK, without strays
	starting  int // those whose group still starts others
	hasStrays bool
	// reacting has got the last outcome, and has not blocked since. wokeAt is zero until it runs.
	reacting *branch
	wokeAt   time.Time
}

// goroutineID identifies the calling goroutine. A context cannot do that, because goroutines share it, and
// because a write has none.
func goroutineID() string {
	header := make([]byte, 32) // "goroutine 12 [running]:"
	header = header[:runtime.Stack(header, false)]
	id, _, _ := bytes.Cut(bytes.TrimPrefix(header, []byte("goroutine ")), []byte(" "))
	return string(id)
}

func (bs *branches) add(b *branch) *branch {
	bs.count++
	b.serial = bs.count
	if b.stray {
		bs.hasStrays = true
	} else {
		bs.running++
	}
	return b
}

func (bs *branches) pause(b *branch) {
	b.pauses++
	if b.pauses == 1 && !b.stray {
		bs.running--
	}
	if b.paused != nil {
		close(b.paused)
		b.paused = nil
	}
	if bs.reacting == b {
		bs.reacting = nil
	}
}

func (bs *branches) resume(b *branch) {
	b.pauses--
	if b.pauses == 0 && !b.stray {
		bs.running++
	}
	bs.reacting, bs.wokeAt = b, time.Time{}
}

func (bs *branches) woke(b *branch) {
	if bs.reacting == b {
		bs.wokeAt = time.Now()
	}
}

// Enter marks the calling goroutine as the handler's.
func (r *Run) Enter() {
	id := goroutineID()
	r.update(func() {
		root := r.branches.add(&branch{cause: rootCause, since: time.Now()})
		r.branches.root, r.branches.byID = root, map[string]*branch{id: root}
	})
}

// currentBranch takes the lock.
func (r *Run) currentBranch() *branch {
	id := goroutineID()
	r.mu.Lock()
	defer r.mu.Unlock()
	bs := &r.branches
	if bs.byID[id] == nil {
		bs.byID[id] = bs.add(&branch{parent: bs.root, cause: strayCause, stray: true, since: r.started})
	}
	return bs.byID[id]
}

// Scope returns that of the operation that the calling goroutine performs, or nil.
func (r *Run) Scope() any {
	id := goroutineID()
	r.mu.Lock()
	defer r.mu.Unlock()
	if b := r.branches.byID[id]; b != nil {
		return b.scope
	}
	return nil
}

// Writing precedes a write through the handler's own call, and returns what [Run.Scope] would. The caller
// runs done after the write.
func (r *Run) Writing() (scope any, done func()) {
	b := r.currentBranch()
	if b.scope != nil {
		return b.scope, func() {}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if b != r.branches.root {
		r.Transcript.locked(func() { r.Transcript.concurrent = true })
	}
	if b.cause == strayCause {
		r.write.Cause = strayCause
	}
	r.write.WaitMs = max(r.write.GetWaitMs(), r.waitOf(b))
	if r.replay == nil {
		return nil, func() {}
	}
	return nil, r.advance
}

// waitOf returns how long a replay must allow a branch for the entry that it makes now.
func (r *Run) waitOf(b *branch) int64 {
	wait := time.Since(b.since)
	if b.stray { // it has usually waited for its start, or for a semaphore
		wait = max(min(wait, maxStrayWait), time.Since(r.handedAt))
	}
	return wait.Milliseconds()
}

// waitForReaction reports whether the next outcome must wait, so that the handler acts on one at a time.
func (r *Run) waitForReaction() (waiting bool) {
	bs := &r.branches
	switch {
	case r.ordered && bs.starting > 0:
		return true
	case !r.ordered || bs.reacting == nil:
		return false
	case bs.wokeAt.IsZero():
		return r.waitUntil(r.handedAt.Add(shortMargin))
	case bs.hasStrays:
		return r.waitUntil(bs.wokeAt.Add(strayReaction))
	}
	return r.waitUntil(bs.wokeAt.Add(branchReaction))
}
