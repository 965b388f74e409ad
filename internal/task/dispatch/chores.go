package dispatch

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/chore"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// later has the dispatcher's background work. Each function queues a call of the method with its name,
// and does not block, so it may be called under the workers' lock.
type later struct {
	servePool         func(poolQueue)
	serveTarget       func(targetQueue)
	serveRestricted   func(restrictedPool)
	serveWorkspaces   func(store.Pool)
	releaseWorkspaces func(store.Pool)
	offerHeld         func(store.Pool)
	holdUnserved      func(demand)
	announcePins      func()
	announceHosts     func()
	serveLaunches     func()
	failQueued        func(failedLaunch)
	assignToCreator   func(id string)
	findSlot          func(id string)
	lendAgain         func(ownedTurn)
	requeue           func(ownedTurn)
	checkTurn         func(ownedTurn)
	acquit            func(store.CallQueue)
	checkTrial        func(trial)
	doubt             func(machine.Holder)
	endSleep          func(sleeper)
	signal            func(chan struct{}) // closes the channel
	adoptNew          func()
	release           func(endedAssignment)
	storeDefault      func(*Worker)
}

// poolQueue is one of a pool's two queues: that of its calls, or that of its other tasks.
type poolQueue struct {
	pool  store.Pool
	calls bool
}

// targetQueue is the same for an identity.
type targetQueue struct {
	identity string
	calls    bool
}

// failedLaunch is an identity or a pool that could not be launched.
type failedLaunch struct{ identity, why string }

// ownedTurn is a worker's turn of a task.
type ownedTurn struct {
	worker *Worker
	id     string
	turn   int64
}

// endedAssignment is a task whose holder's session has ended.
type endedAssignment struct {
	id  string
	end sessionEnd
}

func (d *Dispatcher) defineChores() {
	q := d.o.Chores
	d.later = later{
		servePool:         chore.Define(q, func(ctx context.Context, x poolQueue) { d.servePool(ctx, x.pool, x.calls) }),
		serveTarget:       chore.Define(q, func(ctx context.Context, x targetQueue) { d.serveTarget(ctx, x.identity, x.calls) }),
		serveRestricted:   chore.Define(q, d.serveRestricted),
		serveWorkspaces:   chore.Define(q, d.serveWorkspaces),
		releaseWorkspaces: chore.Define(q, d.releaseWorkspaces),
		serveLaunches:     chore.DefineSingle(q, d.serveLaunches),
		failQueued:        chore.Define(q, func(ctx context.Context, x failedLaunch) { d.failQueued(ctx, x.identity, x.why) }),
		assignToCreator:   chore.Define(q, d.assignToCreator),
		findSlot: chore.Define(q, func(ctx context.Context, id string) {
			d.o.LogFailure("finding a slot for a call failed", d.findSlot(ctx, id))
		}),
		offerHeld: chore.Define(q, func(ctx context.Context, pool store.Pool) {
			d.o.LogFailure("reading the held calls of a pool failed", d.offerHeld(ctx, pool))
		}),
		holdUnserved: chore.Define(q, func(ctx context.Context, need demand) {
			d.o.LogFailure("holding the calls of a version failed", d.holdUnserved(ctx, need))
		}),
		announcePins:  chore.DefineSingle(q, func(context.Context) { d.announcePins() }),
		announceHosts: chore.DefineSingle(q, func(context.Context) { d.announceHosts() }),
		lendAgain:     chore.Define(q, func(ctx context.Context, x ownedTurn) { d.lendAgain(ctx, x.worker, x.id) }),
		checkTurn:     chore.Define(q, func(ctx context.Context, x ownedTurn) { d.checkTurn(ctx, x.worker, x.id, x.turn) }),
		requeue:       chore.Define(q, func(ctx context.Context, x ownedTurn) { d.requeue(ctx, x.worker, x.id) }),
		acquit:        chore.Define(q, d.acquit),
		checkTrial:    chore.Define(q, d.checkTrial),
		doubt:         chore.Define(q, d.doubt),
		endSleep:      chore.Define(q, d.endSleep),
		signal:        chore.Define(q, func(_ context.Context, reached chan struct{}) { close(reached) }),
		adoptNew:      chore.DefineSingle(q, d.adoptNew),
		release:       chore.Define(q, func(ctx context.Context, x endedAssignment) { d.release(ctx, x.id, x.end) }),
		storeDefault:  chore.Define(q, func(ctx context.Context, w *Worker) { w.StoreDefault(ctx) }),
	}
}

// serveBothQueues serves the calls and the other tasks of an identity.
func (l *later) serveBothQueues(identity string) {
	l.serveTarget(targetQueue{identity: identity})
	l.serveTarget(targetQueue{identity: identity, calls: true})
}
