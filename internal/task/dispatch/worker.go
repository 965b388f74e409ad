package dispatch

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// DefaultMaxTasks and MaxTasks are the default and the upper bound of
	// [Worker.MaxTasks] for a client that negotiated the tasks extension.
	DefaultMaxTasks, MaxTasks = 16, 1024
	// Any other client gets pool tasks while it has fewer than maxPooled tasks, and targeted
	// ones while it has fewer than maxTargeted.
	maxPooled   = 16
	maxTargeted = 128
)

// Worker is a session that can be assigned tasks. Its exported fields do not change
// after [Dispatcher.Admit] or [Dispatcher.Join].
type Worker struct {
	Identity, Session string
	Principal         acl.Principal
	// Home separates workflow engines of one identity; see [address.LeaseName].
	Home string
	// Implementation names the worker's pool. It is empty if the worker is in none.
	Implementation string
	// Instance identifies the client process across its sessions. It is empty,
	// and MaxTasks is 0, unless the client negotiated the tasks extension.
	Instance string
	// MaxTasks is the number of tasks that the worker takes at once.
	MaxTasks int
	// WantsRunning reports that the client has asked for [aetherv1.RunningTasks]. It needs Notify.
	WantsRunning bool
	// Files reports that the client can fetch files.
	Files bool
	// OnlyTools marks the connector of an MCP server. Of its pool's calls, it gets only the requests for tools.
	OnlyTools bool
	// Deliver queues a frame for the session. It returns false if the session's queue is full
	// or the session is ending. It must not block. It is nil if the session takes no
	// assignments.
	Deliver func(*aetherv1.DownstreamMessage) bool
	// Notify queues a small frame for the session. It must not block, and may be nil.
	Notify func(*aetherv1.DownstreamMessage)
	// Profiles are those that an orchestrator can launch; [AnyProfile] matches all. Covers reports
	// whether its credential covers a workspace. Other workers have neither.
	Profiles []string
	Covers   func(workspace string) bool
	// Coverage is zero unless the worker is an orchestrator.
	Coverage Coverage
	// Token is set if the session's credential is a task token. Revoke ends such a session, and
	// must not block.
	Token  Token
	Revoke func(reason string)
	// Traffic returns the session's messages and HTTP calls. It is called after [Dispatcher.Join], and may be nil.
	Traffic func() Activity

	d              *Dispatcher
	callAttempts   atomic.Int32 // ServeCalls.max_attempts
	resumable      atomic.Bool  // ServeCalls.resumable
	journal        atomic.Bool  // ServeCalls.journal
	keepsState     atomic.Bool  // ServeCalls.keep_state
	versions       atomic.Pointer[machine.Versions]
	tokenLineage   atomic.Pointer[Lineage] // nil until [Dispatcher.LineageOfToken] has read it
	whenBusy       callDefault
	claimsPromptly atomic.Bool // its last claim of a call arrived within ClaimWait
	mute           atomic.Bool // its program has sent nothing since its last report timeout
	retrying       atomic.Bool // DeliveryAck.retrying
	draining       atomic.Bool // it has sent DrainTasks
	returnsTasks   atomic.Bool // DrainTasks.return_unclaimed
	// round is a lock; see [Worker.beginRound].
	round chan struct{}
	// workers.mu guards the remaining fields.
	slots            map[string]*slot // by task id; bounded by the open tasks of workspaces
	lanes            [laneCount]capacity
	taken            uint64 // counts the slots that it has had
	adopted          bool   // slots include the tasks of the identity's earlier sessions
	backlog          bool   // calls to its identity may be queued, and a new one must not overtake them
	taskBacklog      taskBacklog
	launchBacklog    taskBacklog // of an orchestrator; see hoststart.go
	turns            workspaceTurns
	declinedSuspect  bool // a suspect may be queued because the worker runs another
	retired          bool // its token is no longer valid, so it gets no further work
	left             bool
	host             *hostRoom // nil unless it has reported as a host
	trials           trials
	handler          handler
	generation       uint64    // holds.generation when it began to serve its handler
	deliveryFailedAt time.Time // when a delivery last failed
	responsiveness
}

// taskBacklog tracks the queue of the tasks for a worker's identity, without its calls.
type taskBacklog struct {
	// passed counts the tasks that the worker has left in that queue. served is its value before the last read that
	// emptied the queue.
	passed, served uint64
}

// hasBacklog reports whether a new call or task for the worker's identity could overtake a queued one. The caller
// holds workers.mu.
func (w *Worker) hasBacklog(calls bool) bool {
	if calls {
		return w.backlog
	}
	return w.taskBacklog.passed != w.taskBacklog.served
}

// endTaskBacklog records that a worker has got all tasks that were queued when [workers.selectionFor] returned passed.
func (ws *workers) endTaskBacklog(w *Worker, passed uint64) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w.taskBacklog.served = max(w.taskBacklog.served, passed)
}

// lane is a kind of work. Each has its own queues, and its own capacity in a worker.
type lane uint8

const (
	laneTasks    lane = iota // its limit is MaxTasks
	laneCalls                // its limit is ServeCalls.concurrency
	laneLaunches             // its limit is maxLaunches
	laneCount
)

func laneOf(call bool) lane {
	if call {
		return laneCalls
	}
	return laneTasks
}

// capacity is the limit of one lane in a worker, and the number of slots that count against it.
type capacity struct {
	used, limit int
	lingering   int  // handlers that still run after their turns; the worker has subtracted them from limit
	declined    bool // the worker was too full for a task, so the next free slot serves its queues
	poolBacklog bool // tasks of the worker's pool may be queued, and a new one must not overtake them
}

func (w *Worker) holder() machine.Holder {
	return machine.Holder{Identity: w.Identity, Session: w.Session, Gateway: w.d.o.Presence.Self().ID, Instance: w.Instance}
}

// slot is a task that is assigned to a worker, or is about to be. The store is the
// authority; [Dispatcher.reconcile] repairs slots that differ from it.
type slot struct {
	id, workspace string
	rev           int64       // the last revision seen; 0: reserved, not yet stored
	stamp         uint64      // workers.clock when rev was set
	row           *store.Task // of a call or an assigned task: the last revision seen, without payload; read-only
	launchRow     *store.Task // like row, for a launch that carries no work
	unstored      *unstored   // of a call that is delivered but not yet stored
	sent          time.Time   // when the worker got the call's assignment
	sentTurn      int64       // the turn of that assignment
	claimBy       time.Time   // if the worker owes a claim to its pool: when the task returns to the queue
	watchedUntil  time.Time   // of a stored suspect: see [taskPatience]
	steps         []string    // of a call: some names of its stored steps
	quiet         quiet
	loan
	lane          lane
	unanswered    bool // claimBy is set, and the worker has not answered the assignment
	suspect       bool // see suspect.go
	endingTurn    bool // the worker is ending its turn, so the response replaces TurnEnded
	knowsAudience bool // see [Worker.WatchAudience]
	counts        bool // the slot counts against the limit of its lane
	own           bool // the worker has created the task for itself, so the slot does not count
	running       bool // the last state seen is running
	busy          bool // a goroutine is assigning or adopting the task
	announced     bool // the session got the assignment, or needs none
	wasAnnounced  bool // like announced, but a restore of the database does not reset it
}

// workers indexes this gateway's workers. A goroutine that holds mu may take only the locks of the
// chores, the rotation, the subscriptions and a session's mailbox.
type workers struct {
	mu         sync.Mutex
	byIdentity map[string]*Worker              // by identity, until Leave
	sessions   map[string]*Worker              // by session, until their tasks are released
	pools      map[string]map[*Worker]struct{} // by implementation
	holders    map[string]*Worker              // by task id, for stored slots
	asked      map[*Worker]struct{}            // those that may owe the answer to an assignment
	toAdopt    []*Worker                       // waiting for adoptNew; at most one for each session
	// orchestrators are the workers with profiles, until Leave. tokens are those whose token was
	// valid at the last check.
	orchestrators []*Worker
	tokens        map[*Worker]struct{}
	// failedReleases has the sessions that closed cleanly and whose release failed in the store, by
	// session id. [Dispatcher.reconcile] repeats their release.
	failedReleases fifo.Map[string, sessionEnd]
	clock          uint64 // counts confirmations of slots; see compare
	rotation       rotation
	busyThreads    busyThreads
	holds          holds
}

func (ws *workers) init() {
	ws.byIdentity, ws.sessions, ws.holders = map[string]*Worker{}, map[string]*Worker{}, map[string]*Worker{}
	ws.pools, ws.tokens = map[string]map[*Worker]struct{}{}, map[*Worker]struct{}{}
	ws.failedReleases = fifo.New[string, sessionEnd](maxFailedReleases)
	ws.asked = map[*Worker]struct{}{}
	ws.busyThreads.calls = fifo.New[store.Thread, string](maxBusyThreads)
	ws.holds = holds{workers: map[*Worker]struct{}{}, cursors: map[store.Pool]heldCursor{}, counts: map[store.Pool]int{}}
	ws.rotation.init()
}

// register lets a worker take tasks.
func (d *Dispatcher) register(w *Worker) {
	w.d, w.slots, w.whenBusy.storing, w.round = d, map[string]*slot{}, make(chan struct{}, 1), make(chan struct{}, 1)
	w.lanes[laneTasks].limit, w.lanes[laneLaunches].limit = w.MaxTasks, maxLaunches
	w.lanes[laneTasks].poolBacklog, w.launchBacklog.passed = true, 1
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	d.workers.sessions[w.Session] = w
}

// Join begins the assignment of tasks to a worker. Its session must be ready to take frames.
func (d *Dispatcher) Join(w *Worker) {
	if w.d == nil {
		d.register(w)
	}
	d.workers.mu.Lock()
	d.workers.byIdentity[address.LeaseName(w.Identity, w.Home)] = w
	if len(w.Profiles) > 0 {
		d.workers.orchestrators = append(d.workers.orchestrators, w)
		d.later.serveLaunches()
	}
	first := w.Implementation != "" && !d.workers.hasSibling(w)
	if w.Implementation != "" {
		pool := d.workers.pools[w.Implementation]
		if pool == nil {
			pool = map[*Worker]struct{}{}
			d.workers.pools[w.Implementation] = pool
		}
		pool[w] = struct{}{}
	}
	d.workers.toAdopt = append(d.workers.toAdopt, w)
	d.workers.mu.Unlock()
	if first {
		d.announceFirstWorker(w)
	}
	d.later.adoptNew()
}

// hasSibling reports whether a local worker is in every pool of w. The caller holds ws.mu.
func (ws *workers) hasSibling(w *Worker) bool {
	if w.Principal.Kind == acl.Service { // it can cover several workspaces
		return false
	}
	for other := range ws.pools[w.Implementation] {
		if acl.CoversWorkspace(&other.Principal, w.Principal.Workspace) {
			return true
		}
	}
	return false
}

// Calls returns the number of calls that are assigned to the worker. A nil worker has none.
func (w *Worker) Calls() (n int) {
	if w == nil || w.d == nil {
		return 0
	}
	w.d.workers.mu.Lock()
	defer w.d.workers.mu.Unlock()
	for _, x := range w.slots {
		if x.lane == laneCalls {
			n++
		}
	}
	return n
}

// Leave stops the assignment of tasks to the worker. It does not block.
// [Worker.Release] must follow.
func (w *Worker) Leave() {
	if w == nil || w.d == nil {
		return
	}
	ws := &w.d.workers
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w.left = true
	if name := address.LeaseName(w.Identity, w.Home); ws.byIdentity[name] == w {
		delete(ws.byIdentity, name)
	}
	if i := slices.Index(ws.orchestrators, w); i >= 0 {
		ws.orchestrators = slices.Delete(ws.orchestrators, i, i+1)
		w.d.later.announceHosts()
	}
	if pool := ws.pools[w.Implementation]; pool != nil {
		delete(pool, w)
		if len(pool) == 0 {
			delete(ws.pools, w.Implementation)
		}
	}
}

// find returns the local worker of an identity, or nil.
func (ws *workers) find(identity string) *Worker {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return ws.byIdentity[identity]
}

// rankPerTask exceeds the difference between the ranks of two workers with equal load.
const rankPerTask = 4

// rank orders the workers of a pool by load. At equal load a non-unique task comes first,
// because it exists only to take pool work. The caller holds workers.mu.
func (w *Worker) rank(calls bool) int {
	c := &w.lanes[laneOf(calls)]
	rank := (c.used + c.lingering) * rankPerTask
	switch w.Principal.Kind {
	case acl.Task:
	case acl.Service:
		rank++
	case acl.UniqueTask:
		rank += 2
	default:
		rank += 3
	}
	return rank
}

// room returns how many further tasks of a mode the worker takes. The caller holds workers.mu.
func (w *Worker) room(mode store.TaskMode, l lane) int {
	c := &w.lanes[l]
	switch {
	case w.retired, w.paused(), w.silent && mode == store.TaskPool, l == laneTasks && w.draining.Load():
		return 0
	case l == laneLaunches && w.host != nil:
		return min(c.limit-c.used, w.host.Free+w.host.Idle-w.host.given)
	case l != laneTasks || c.limit > 0:
		return c.limit - c.used
	case mode == store.TaskPool:
		return maxPooled - c.used
	}
	return maxTargeted - c.used
}

// declines reports whether the worker has no room for a task that may be queued. It records
// that, so that the next free slot serves the queues. The caller holds workers.mu.
func (w *Worker) declines(mode store.TaskMode, l lane) bool {
	if w.room(mode, l) > 0 {
		return false
	}
	w.lanes[l].declined = true
	w.backlog = w.backlog || l == laneCalls && mode == store.TaskTargeted
	if l == laneTasks && mode == store.TaskTargeted {
		w.taskBacklog.passed++
	}
	if l == laneLaunches {
		w.launchBacklog.passed++
	}
	w.lanes[l].poolBacklog = w.lanes[l].poolBacklog || mode == store.TaskPool
	return true
}

// deliveryPause is how long a worker gets no assignment after a failed delivery. Otherwise the
// requeued task would return to it at once, in a loop of writes.
const deliveryPause = time.Second

// paused reports whether a delivery has just failed. The caller holds workers.mu.
func (w *Worker) paused() bool {
	return !w.deliveryFailedAt.IsZero() && time.Since(w.deliveryFailedAt) < deliveryPause
}

func (ws *workers) pause(w *Worker) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w.deliveryFailedAt = time.Now()
}

// adopted reports whether a worker's slots include the tasks of its identity's earlier sessions.
func (ws *workers) adopted(w *Worker) bool {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return w.adopted
}

// selectionFor returns what to read from the queue of a worker's identity. Its Wanted is 0 if the worker is
// full, and otherwise includes the tasks that are being assigned. passed is for [workers.endTaskBacklog].
func (ws *workers) selectionFor(w *Worker, calls bool) (q store.CallSelection, passed uint64) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	q.Target = w.Identity
	if w.declines(store.TaskTargeted, laneOf(calls)) {
		return q, 0
	}
	n := w.room(store.TaskTargeted, laneOf(calls))
	for _, x := range w.slots {
		if x.rev == 0 && x.lane == laneOf(calls) {
			n++
		}
	}
	q.Wanted, q.Plain, q.NoSuspects = min(n, assignPage), !w.fits(needs{Resumable: true}), w.declinesSuspect(laneOf(calls))
	q.NoJournals = !q.Plain && !w.fits(anyJournal)
	return q, w.taskBacklog.passed
}
