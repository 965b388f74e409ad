package dispatch

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/chore"
	"github.com/aether-gateway/gateway/internal/task/control"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/roomwait"
	"github.com/aether-gateway/gateway/internal/task/tasksettings"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// storeTimeout bounds the store operations of background work.
const storeTimeout = 5 * time.Second

// Tasks reads and writes single tasks. Each write calls [Dispatcher.Observe] before it returns.
type Tasks interface {
	// Read returns a task, or [store.ErrNotFound].
	Read(ctx context.Context, id string) (store.Task, error)
	// Create stores a new task. If its idempotency key is known, it returns the earlier task and false.
	Create(ctx context.Context, t store.Task) (stored store.Task, created bool, err error)
	// Change applies an input to a stored task. An input without an effect succeeds.
	Change(ctx context.Context, id string, in machine.Input) (store.Task, error)
	// ChangeUnstored applies an input to a task that is not stored yet, and modifies that task.
	ChangeUnstored(t *store.Task, in machine.Input) error
	// Update applies an input that depends on the task's current revision. cached is a recent
	// revision that saves a read, or nil.
	Update(ctx context.Context, id string, cached *store.Task, input func(*store.Task) machine.Input) (store.Task, error)
	// Version returns the [store.Replay.Version] that a call should have, by its journal.
	Version(ctx context.Context, t *store.Task) (int32, error)
	// EraseTree deletes a call with its children.
	EraseTree(ctx context.Context, id string) error
	// BufferedBeat returns the time of a task's heartbeat that this gateway has not stored yet, or zero.
	BufferedBeat(id string) time.Time
	// Assignment returns a task as its worker gets it.
	Assignment(ctx context.Context, t *store.Task) (*aetherv1.TaskAssignment, error)
}

// Readers knows which sessions read which calls. Its methods do not block, and may be called under the
// workers' lock.
type Readers interface {
	// Awaited returns the children that a session is reading, by parent. Awaits asks for one child.
	Awaited(session string) map[string][]string
	Awaits(session, child string) bool
	// NewID returns the id for a new task. Expect announces that a session is about to read that task.
	NewID() (string, error)
	Expect(session, id string)
}

// Peers makes RPCs to other gateways.
type Peers interface {
	Handle(kind string, f rpc.Handler)
	HandleFrequent(kind string, f rpc.Handler)
	Call(ctx context.Context, to, kind string, request []byte) ([]byte, error)
	CallAll(ctx context.Context, kind string, request []byte) (responses []rpc.Response, certain bool)
}

// Presence locates identities and carries notices between gateways.
type Presence interface {
	presence.Directory
	presence.Notices
}

// LaunchStats counts the assignments to local orchestrators, the workers that connected, and the attempts
// and launches that failed.
type LaunchStats struct{ Assigned, Arrived, Retried, Failed atomic.Uint64 }

// Options configure a [Dispatcher]. All but NewToken are required.
type Options struct {
	// Store answers the queries for queues and holders. Tasks are written only through [Tasks].
	Store    store.Tasks
	Machine  *machine.Machine
	Peers    Peers
	Presence Presence
	Chores   *chore.Queue
	Controls *control.Controls
	Launches *LaunchStats
	// RoomWaits has the reasons of running calls.
	RoomWaits *roomwait.Waits
	// Accepting reports whether the gateway can accept connections. It does not block.
	Accepting func() bool
	// NewToken generates a task token and its hash. Launches need it.
	NewToken func() (token, hash string)
	Logger   *slog.Logger
	// LogFailure logs an error of background work. It ignores nil.
	LogFailure func(what string, err error)
	Now        func() time.Time
	// ClaimWait is how long a new call waits for the claim of a prompt worker, so that one write stores both.
	ClaimWait time.Duration
	// MaxAssigned bounds the tasks that can be assigned to one identity.
	MaxAssigned int
	tasksettings.Settings
}

// Dispatcher gives tasks to the workers of one gateway. It is safe for concurrent use.
type Dispatcher struct {
	ctx     context.Context
	o       Options
	tasks   Tasks
	readers Readers
	stops   []func()

	workers  workers
	routes   routes
	later    later
	uptime   uptime
	timers   timers
	reading  chan struct{}                 // a semaphore of maxConcurrentReads
	unknown  map[store.TaskAssignment]bool // the last reconcile's assignments without a session; only reconcile uses it
	blocking map[string][]string           // of the last round of releaseIdleParents; only that uses it
	absences absences
	hosts    peerHosts

	currentLauncher atomic.Pointer[Launcher]
	// launchQueued is set from when this gateway queues a launch until it serves that queue.
	launchQueued atomic.Bool
}

// New returns a dispatcher without workers, whose background work ends with ctx. It can observe changes at
// once. Any other use must follow [Dispatcher.Open].
func New(ctx context.Context, tasks Tasks, o Options) *Dispatcher {
	d := &Dispatcher{ctx: ctx, o: o, tasks: tasks, reading: make(chan struct{}, maxConcurrentReads)}
	d.SetLauncher(noLauncher{})
	d.uptime.since = o.Now()
	d.workers.init()
	d.routes.init()
	d.timers.init()
	d.defineChores()
	return d
}

// Open begins to answer the other gateways. The readers are not in [Options], because they report to the
// dispatcher from their own start.
func (d *Dispatcher) Open(readers Readers) {
	d.readers = readers
	d.o.Controls.Open(d.controlsChanged)
	d.o.Peers.HandleFrequent(kindCandidate, d.handleCandidate)
	d.o.Peers.HandleFrequent(kindCreate, d.handleCreate)
	d.o.Peers.HandleFrequent(kindAssign, d.handleAssign)
	d.o.Peers.HandleFrequent(kindAssignGroup, d.handleAssignGroup)
	d.o.Peers.Handle(kindRecall, d.handleRecall)
	d.o.Peers.Handle(kindRefresh, d.handleRefresh)
	d.o.Peers.Handle(kindProcess, d.handleProcess)
	d.o.Peers.Handle(kindLend, d.handleLend)
	d.o.Peers.Handle(kindOccupancy, d.handleOccupancy)
	d.o.Peers.Handle(kindLingers, d.handleLingers)
	d.o.Peers.Handle(kindHeard, d.handleHeard)
	d.o.Peers.Handle(kindDoubt, d.handleDoubt)
	d.o.Peers.Handle(kindAwaited, d.handleAwaited)
	d.o.Peers.Handle(kindRelease, d.handleRelease)
	d.o.Peers.Handle(kindActivity, d.handleActivity)
	d.o.Peers.Handle(kindExited, d.handleExited)
	d.stops = []func(){
		d.o.Presence.Listen(kindFirstWorker, d.routes.onFirstWorker),
		d.o.Presence.Listen(kindWanted, d.onWanted),
		d.o.Presence.Listen(kindRoom, d.onRoom),
		d.o.Presence.Listen(kindPin, d.routes.onPin),
		d.o.Presence.Listen(kindHosts, d.onHosts),
		d.o.Presence.Listen(kindLaunchQueued, func(presence.Notice) { d.later.serveLaunches() }),
	}
}

// Close stops listening to the other gateways. The owner of the chores waits for those.
func (d *Dispatcher) Close() {
	d.timers.stop()
	d.o.Controls.Close()
	for _, stop := range d.stops {
		stop()
	}
}

func addressOf(text string) (address.Address, bool) {
	a, err := address.Parse(text)
	return a, err == nil
}
