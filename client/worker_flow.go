package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Sleep continues the call after d, which is at most 365 days. It needs [ServeResumable]. The first run
// fixes when the sleep is due, so d may differ in a replay. A negative d is 0.
//
// When the handler only waits, the call releases its worker: Sleep ends the handler's context, and returns
// an error with CodeReleased. When the time is up, the handler runs again and Sleep returns nil.
func (call *Call) Sleep(ctx context.Context, d time.Duration) error {
	return call.SleepWithKey(ctx, "", d)
}

// SleepWithKey waits for d without a worker. Changed code and concurrent goroutines find their sleep by its key.
// [Call.Sleep] describes the release.
func (call *Call) SleepWithKey(ctx context.Context, key string, d time.Duration) (err error) {
	r, e := call.resumable(ctx, "Sleep")
	if e != nil && call.namedStep(ctx) != nil {
		e.Message += "; to continue later, use Call.Schedule"
	}
	if e := cmp.Or(e, checkTimer(key, d)); e != nil {
		return e
	}
	switch ms := ceilMS(d); {
	case r.ordered():
		_, err = r.do(ctx, &journal.Operation{Type: journal.Sleep, Name: key, DurationMS: ms})
	case ms > 0:
		spec := &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, Key: fmt.Sprintf("sleep:%d", ms), TimeoutMs: ms}
		if key != "" {
			spec.Key = "sleep:" + journal.Digest(key)
		}
		_, err = r.do(ctx, r.waitOperation("", spec))
	}
	return err
}

// waitOperation returns a wait that only the gateway ends.
func (r *resumption) waitOperation(text string, spec *aetherv1.WaitSpec) *journal.Operation {
	op := &journal.Operation{Type: journal.Wait, Name: spec.GetKey()}
	op.Perform = func(ctx context.Context) (*journal.Result, error) { return nil, r.WaitAtGateway(ctx, op, text, spec) }
	return op
}

func checkTimer(key string, d time.Duration) *Error {
	if d > journal.MaxWait {
		return refused(CodeInvalidArgument, "a call can wait for at most 365 days, not for %v", d)
	}
	return checkText("the key", key, maxTaskText)
}

// Timeout runs fn with a time limit that survives questions, sleeps and crashes, and returns the error
// of fn. It needs [ServeResumable]. The key is as for [Call.SleepWithKey], and may be empty.
//
// When the time is up, the context of fn ends. Its steps, reads, questions and sleeps then return an error
// that wraps [context.DeadlineExceeded], and so do the same ones in each replay.
func (call *Call) Timeout(ctx context.Context, key string, d time.Duration, fn func(ctx context.Context) error) (err error) {
	r, e := call.resumable(ctx, "Timeout")
	switch e := cmp.Or(e, checkTimer(key, d)); {
	case e != nil:
		return e
	case fn == nil:
		return refused(CodeInvalidArgument, "Timeout needs a function")
	case r.ordered():
		r.Limit(ctx, key, ceilMS(d), func(ctx context.Context) { err = fn(ctx) })
		return err
	}
	call.c.opts.failureLog().Warn("the call has no order, so its time limit lasts only for this run", "task", call.ID)
	ctx, cancel := context.WithTimeout(ctx, d)
	defer cancel()
	return fn(ctx)
}

// Released reports whether the handler's context has ended only because the call waits, or moves to another
// worker. A deferred function can tell that from a real end.
func (call *Call) Released() bool {
	t := call.turn
	return t.resumption != nil && (t.resumption.Released() || t.server.ctx.Err() != nil && !isClosed(t.handled))
}

// Branches are concurrent parts of a resumable handler, for [First] and [All]. Their names identify them in
// a replay. A branch must use the context that it gets, and return when that has ended.
type Branches[T any] map[string]func(ctx context.Context) (T, error)

// First runs branches concurrently, and returns the name and the results of the one that returns first.
// Each replay has the same winner. It needs [ServeResumable].
//
// First ends the contexts of the other branches, and waits for them. That withdraws their questions, but
// does not cancel their children.
func First[T any](ctx context.Context, call *Call, branches Branches[T]) (winner string, value T, err error) {
	g, e := newGroup(ctx, call, "First", branches)
	if e != nil {
		return "", value, e
	}
	defer g.cancel()
	if len(branches) == 0 {
		return "", value, refused(CodeInvalidArgument, "First needs a branch")
	}
	if !g.run.ordered() {
		call.c.opts.failureLog().Warn("the call has no order, so a replay may have another winner", "task", call.ID)
	}
	winner, err = g.run.First(g.names, g.runBranch, g.cancelOthers)
	won := g.members[winner]
	if err != nil || won == nil || g.run.ctx.Err() != nil {
		return "", value, g.run.interrupted(ctx)
	}
	return winner, won.value, won.err
}

// All runs branches concurrently, and returns their values by name. It needs [ServeResumable]. If a branch
// fails, All ends the contexts of the others, waits for them, and returns that error.
//
// Unlike goroutines that the handler starts itself, these branches need no keys, and the call can give up
// its slot while they wait for children.
func All[T any](ctx context.Context, call *Call, branches Branches[T]) (map[string]T, error) {
	g, e := newGroup(ctx, call, "All", branches)
	if e != nil {
		return nil, e
	}
	defer g.cancel()
	g.run.All(g.names, func(name string) error {
		err := g.runBranch(name)
		if err != nil {
			g.cancel()
		}
		return err
	})
	values := make(map[string]T, len(branches))
	var cancelled error
	for _, name := range g.names {
		m := g.members[name]
		if m.err != nil && !errors.Is(m.err, context.Canceled) {
			return nil, m.err
		}
		values[name], cancelled = m.value, cmp.Or(cancelled, m.err)
	}
	if cancelled != nil {
		return nil, cancelled
	}
	return values, nil
}

// group is the branches of one call of First or All.
type group[T any] struct {
	run     *resumption
	names   []string
	members map[string]*member[T]
	cancel  context.CancelFunc
}

type member[T any] struct {
	fn     func(context.Context) (T, error)
	ctx    context.Context
	cancel context.CancelFunc
	value  T
	err    error
}

func newGroup[T any](ctx context.Context, call *Call, function string, branches Branches[T]) (*group[T], *Error) {
	r, e := call.resumable(ctx, function)
	if e != nil {
		return nil, e
	}
	g := &group[T]{run: r, names: slices.Sorted(maps.Keys(branches)), members: map[string]*member[T]{}}
	for name, fn := range branches {
		if fn == nil {
			return nil, refused(CodeInvalidArgument, "the branch %q has no function", name)
		}
		g.members[name] = &member[T]{fn: fn}
	}
	ctx, g.cancel = context.WithCancel(ctx)
	for _, m := range g.members {
		m.ctx, m.cancel = context.WithCancel(ctx)
	}
	return g, nil
}

// runBranch holds the call or fails the attempt at a panic, like one in the handler's own goroutine.
func (g *group[T]) runBranch(name string) error {
	m, returned := g.members[name], false
	defer func() {
		if !returned {
			call := g.run.turn.call
			m.err = call.crashed(recover(), "a branch of a call handler")
			if g.run.turn.server.mayHold(m.err) {
				g.run.HoldError(m.err)
			}
			g.run.Fail(m.err)
		}
	}()
	m.value, m.err = m.fn(m.ctx)
	returned = true
	return m.err
}

func (g *group[T]) cancelOthers(winner string) {
	for name, m := range g.members {
		if name != winner {
			m.cancel()
		}
	}
}

// resumable returns the call's resumption, or why the handler cannot use a function here.
func (call *Call) resumable(ctx context.Context, function string) (*resumption, *Error) {
	switch t := call.turn; {
	case t.resumption != nil:
		return t.resumption, call.outsideStep(ctx, function)
	case t.server.resumable:
		return nil, refused(CodeInvalidArgument, "%s is not possible in this call, which a handler without ServeResumable began", function)
	}
	return nil, refused(CodeInvalidArgument, "%s needs the option ServeResumable", function)
}

// outsideStep rejects the use of a function inside a step, which a replay would skip.
func (call *Call) outsideStep(ctx context.Context, function string) *Error {
	if call.namedStep(ctx) != nil {
		return refused(CodeInvalidArgument, "%s is not possible inside a step", function)
	}
	return nil
}

// namedStep returns the step to which this Call or ctx belongs, or nil.
func (call *Call) namedStep(ctx context.Context) *stepOutput {
	if of := call.c.handlerCall(ctx); call.step == nil && of != nil && of.turn == call.turn {
		return of.step
	}
	return call.step
}

// currentStep returns the step in which the code runs, or nil. It finds the step even if its function uses the
// handler's own Call and context.
func (call *Call) currentStep(ctx context.Context) *stepOutput {
	step := call.namedStep(ctx)
	if r := call.turn.resumption; step == nil && r != nil {
		return tryOf(r.Scope())
	}
	return step
}

// writing returns the step to which a write belongs, or nil. The caller runs done after the write.
func (call *Call) writing() (step *stepOutput, done func()) {
	if call.step != nil || !call.turn.resumption.ordered() {
		return call.step, func() {}
	}
	scope, done := call.turn.resumption.Writing()
	return tryOf(scope), done
}
