package client

import (
	"context"
	"maps"
	"slices"
	"sync"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// replay is one run of a resumable handler. It holds the journal of the earlier runs, and decides
// when the call releases its worker: as soon as there is a reason and no step runs. No step starts
// while there is a reason. It is safe for concurrent use.
type replay struct {
	out        *output
	hasJournal bool

	mu      sync.Mutex
	changed chan struct{} // closed and replaced at each change

	// The journal. The gateway bounds its size.
	steps   map[string]*aetherv1.CallStep
	ended   map[string][]*aetherv1.EndedWait // by key, oldest first; without those that this run has had
	relayed map[string]uint64

	named   map[string]bool // the steps of this run
	fresh   int             // how many of them the journal does not have
	running int
	reading map[*childRead]string // the child's id

	// The reasons for a release.
	waits    []*aetherv1.TaskOperation // questions and sleeps, oldest first
	stopping bool                      // the client closes
	yielding bool                      // the gateway needs the slot while the handler reads children

	ctx     context.Context // the handler's; nil until it begins
	cancel  context.CancelCauseFunc
	release *aetherv1.TaskOperation // the turn's last operation, once the call is released
}

// childRead is one wait of the handler for a child.
type childRead struct {
	timed bool // the handler has given it a deadline
}

func newReplay(out *output, hasJournal bool) *replay {
	return &replay{
		out: out, hasJournal: hasJournal, changed: make(chan struct{}),
		steps: map[string]*aetherv1.CallStep{}, ended: map[string][]*aetherv1.EndedWait{}, relayed: map[string]uint64{},
		named: map[string]bool{}, reading: map[*childRead]string{},
	}
}

// resume runs a resumable handler, and returns the turn's last operation. released reports that
// this is not the handler's own result.
func (t *callTurn) resume(ctx context.Context, s *callServer) (op *aetherv1.TaskOperation, released bool) {
	r := t.replay
	if err := r.load(ctx); err != nil {
		op = s.outcomeOf(err)
	} else if ctx := r.begin(ctx); ctx.Err() == nil {
		op = t.handle(ctx, s)
	}
	interrupted := op == nil || s.ctx.Err() != nil
	if release := r.finish(); release != nil {
		return release, true
	}
	if interrupted {
		return returnCall(), true
	}
	return op, false
}

// returnCall is the operation that lets another worker continue a call.
func returnCall() *aetherv1.TaskOperation {
	return &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_REJECT}
}

// load reads the journal. It precedes the handler, and needs no lock.
func (r *replay) load(ctx context.Context) error {
	var written []*aetherv1.WrittenOutput
	for page, more := "", r.hasJournal; more; more = page != "" {
		frame, err := r.out.c.appRequest(ctx, true, func(id string) *aetherv1.UpstreamMessage {
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ReadJournal{ReadJournal: &aetherv1.ReadJournal{
				RequestId: id, TaskId: r.out.task, Turn: r.out.turn, PageToken: page,
			}}}
		})
		if err != nil {
			return err
		}
		journal := frame.GetJournal()
		for _, step := range journal.GetSteps() {
			r.steps[step.GetName()] = step
		}
		for _, wait := range journal.GetWaits() {
			r.ended[wait.GetKey()] = append(r.ended[wait.GetKey()], wait)
		}
		maps.Copy(r.relayed, journal.GetRelayed())
		written, page = append(written, journal.GetWritten()...), journal.GetNextPageToken()
	}
	r.out.skip(written)
	return nil
}

// begin returns the handler's context. It has ended if the client is closing.
func (r *replay) begin(ctx context.Context) context.Context {
	r.update(func() { r.ctx, r.cancel = context.WithCancelCause(ctx) })
	return r.ctx
}

// finish cancels the steps that the handler has left running, and waits for them. It returns the
// operation of the release, or nil.
func (r *replay) finish() *aetherv1.TaskOperation {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.cancel != nil {
		r.cancel(refused(CodeTurnEnded, "the handler has returned"))
	}
	for r.running > 0 {
		r.await(nil, nil)
	}
	return r.release
}

// update applies a change under the lock.
func (r *replay) update(change func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	change()
	r.settle()
}

// settle releases the call if that is due, and wakes the waiters. The lock is held.
func (r *replay) settle() {
	if op := r.reason(); op != nil && r.running == 0 && r.ctx != nil && r.ctx.Err() == nil {
		released := &Error{Code: CodeReleased, Message: "the call has released its worker, and continues in a later run of the handler", cause: context.Canceled}
		r.release = op
		_ = r.out.close(released) // first, so that nothing that the handler writes about it is stored
		r.cancel(released)
	}
	close(r.changed)
	r.changed = make(chan struct{})
}

// reason returns the operation with which the call should release its worker, or nil. The lock is held.
func (r *replay) reason() *aetherv1.TaskOperation {
	switch {
	case len(r.waits) > 0:
		return r.waits[0]
	case r.stopping:
		return returnCall()
	case r.yielding:
		children := slices.Compact(slices.Sorted(maps.Values(r.reading)))
		return waitFor("", &aetherv1.WaitSpec{
			Reason: aetherv1.WaitReason_WAIT_REASON_DEPENDENCY, DependsOn: children, WakeOnAny: true,
		})
	}
	return nil
}

func waitFor(question string, spec *aetherv1.WaitSpec) *aetherv1.TaskOperation {
	return &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, Reason: question, WaitSpec: spec}
}

// await gives up the lock until the next change, or until one of the channels is closed.
func (r *replay) await(a, b <-chan struct{}) {
	changed := r.changed
	r.mu.Unlock()
	defer r.mu.Lock()
	select {
	case <-changed:
	case <-a:
	case <-b:
	}
}

// interrupted returns why the handler or ctx has ended, or nil.
func (r *replay) interrupted(ctx context.Context) error {
	switch {
	case r.ctx.Err() != nil:
		return writeError(context.Cause(r.ctx))
	case ctx.Err() != nil:
		return gaveUp("the context has ended", ctx.Err())
	}
	return nil
}

// stop releases the call when no step runs.
func (r *replay) stop() { r.update(func() { r.stopping = true }) }

// yieldSlot releases the call when no step runs, if the handler then still reads a child. A release would
// lose the deadline of a read, so a handler with one leaves only in a deadlock. The gateway asks again.
func (r *replay) yieldSlot(deadlock bool) {
	r.update(func() {
		timed := false
		for read := range r.reading {
			timed = timed || read.timed
		}
		r.yielding = len(r.reading) > 0 && (r.yielding || deadlock || !timed)
	})
}

// read records that the handler waits for a child, until it calls done.
func (r *replay) read(ctx context.Context, child string) (done func()) {
	deadline, hasDeadline := ctx.Deadline()
	inherited, _ := r.ctx.Deadline()
	read := &childRead{timed: hasDeadline && !deadline.Equal(inherited)}
	r.update(func() {
		r.reading[read] = child
		r.yielding = r.yielding && !read.timed
	})
	return func() {
		r.update(func() {
			delete(r.reading, read)
			r.yielding = r.yielding && len(r.reading) > 0
		})
	}
}

// wait returns the journal's next wait with the key of op. If there is none, it releases the call
// with op and returns an error. If ctx ends before the running steps, it withdraws op.
func (r *replay) wait(ctx context.Context, op *aetherv1.TaskOperation) (*aetherv1.EndedWait, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := r.interrupted(ctx); err != nil {
		return nil, err
	}
	if key := op.GetWaitSpec().GetKey(); key != "" && len(r.ended[key]) > 0 {
		ended := r.ended[key][0]
		r.ended[key] = r.ended[key][1:]
		return ended, nil
	}
	r.waits = append(r.waits, op)
	for r.settle(); r.interrupted(ctx) == nil; {
		r.await(r.ctx.Done(), ctx.Done())
	}
	r.waits = slices.DeleteFunc(r.waits, func(other *aetherv1.TaskOperation) bool { return other == op })
	r.settle()
	return nil, r.interrupted(ctx)
}

// beginStep returns the stored result of a step. If there is neither that nor an error, the step
// runs until endStep.
func (r *replay) beginStep(ctx context.Context, name string) (*aetherv1.CallStep, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	stored := r.steps[name]
	for stored == nil && r.reason() != nil && r.interrupted(ctx) == nil {
		r.await(r.ctx.Done(), ctx.Done())
	}
	switch err := r.interrupted(ctx); {
	case err != nil:
		return nil, err
	case r.named[name]:
		return nil, refused(CodeInvalidArgument, "the call already has a step %q; in a loop, put an index into the name", name)
	case stored == nil && len(r.steps)+r.fresh >= maxSteps: // the gateway would reject it only after its side effect
		return nil, refused(CodeCallLimit, "a call can have %d steps", maxSteps)
	}
	if r.named[name] = true; stored == nil {
		r.fresh++
		r.running++
	}
	return stored, nil
}

func (r *replay) endStep() { r.update(func() { r.running-- }) }
