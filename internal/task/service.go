package task

import (
	"context"
	"errors"
	"log/slog"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/base/batch"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Router is the part of the message path that tasks use.
type Router interface {
	// Decide checks whether a principal may send to an address.
	Decide(p *acl.Principal, to address.Address) acl.Decision
	// Notify publishes a progress update of the gateway itself. It does not block. stored,
	// which may be nil, is called if and when the log confirms the update.
	Notify(u *aetherv1.ProgressUpdate, stored func()) error
	MaxPayload() int
}

// Peers makes RPCs to other gateways.
type Peers interface {
	Handle(kind string, f rpc.Handler)
	Call(ctx context.Context, to, kind string, request []byte) ([]byte, error)
	CallAll(ctx context.Context, kind string, request []byte) (responses []rpc.Response, certain bool)
}

// Presence locates identities and carries notices between gateways.
type Presence interface {
	presence.Directory
	presence.Notices
}

// Launcher launches offline identities. From the queue on, it drives the tasks that have Launch
// set, through [Service.Change]. Its methods without a context must not block.
type Launcher interface {
	// Launchable reports whether an implementation is registered for a workspace.
	Launchable(workspace, implementation string) bool
	// CheckOverrides rejects launch parameters that are not overridable.
	CheckOverrides(workspace, implementation string, overrides map[string]string) error
	// Launch reports that a task with Launch set is queued.
	Launch(t store.Task)
	// LaunchFor creates a separate launch for the target of a queued task, unless a launch is
	// active or a budget or the cooldown forbids it.
	LaunchFor(ctx context.Context, t store.Task) error
	// Due reports that the deadline of a task with Launch set has passed. Lost reports that its
	// holder's session or gateway has ended. Both must be idempotent.
	Due(ctx context.Context, t store.Task)
	Lost(ctx context.Context, t store.Task)
}

// Grants manages the authority of tasks that run on behalf of another principal.
type Grants interface {
	// ForTask checks the grant that a request names, and derives the task's grant from it.
	ForTask(ctx context.Context, c *Caller, a *aetherv1.AuthorizationContext, t *store.Task, to address.Address) (store.TaskGrant, *wireerr.Error)
	// CheckTask checks that the grant of a task is still valid, and that its subject may
	// send to an address, which may be zero.
	CheckTask(ctx context.Context, grantID, workspace string, to address.Address) *wireerr.Error
	// AssignTask transfers a task's grant to its new worker. EndTask revokes the grant. Both
	// must be idempotent.
	AssignTask(ctx context.Context, task, identity string) error
	EndTask(ctx context.Context, task string) error
}

// Options configure a [Service]. Store, Router, Peers and Presence are required.
type Options struct {
	Store    store.Tasks
	Router   Router
	Rules    acl.Rules // nil: no access rules
	Peers    Peers
	Presence Presence
	// Exists reports whether a workspace exists; nil: every workspace exists.
	Exists func(workspace string) bool
	// Creator returns the principal in whose name an operator retries a task, or why it may no
	// longer act in the workspace; nil: an operator's retry is not checked.
	Creator func(identity, workspace string) (*acl.Principal, *wireerr.Error)
	// Accepting reports whether the gateway can accept connections; nil: always.
	// Deadlines do not expire while it cannot. It does not block.
	Accepting func() bool
	// Reserve is [taskevent.Options.Reserve].
	Reserve taskevent.Reserve
	// Launcher launches offline identities; nil: no on-demand launch.
	Launcher Launcher
	// Grants checks authority; nil: requests that name a grant are rejected.
	Grants Grants
	// Emit sends an event to a workspace's workflow engine, in the name of source. It does not
	// block. nil: tasks cannot ask for a completion event.
	Emit func(to address.Address, source string, payload []byte)
	// NewToken generates a task token and its hash; nil: task tokens are not supported.
	NewToken func() (token, hash string)
	Audit    *audit.Recorder // nil records nothing
	Logger   *slog.Logger
	Now      func() time.Time

	// Grace is how long a worker may take to reconnect; default 30 s.
	Grace time.Duration
	// StartDeadline is how long the worker of a task token may take to connect; default 60 s.
	StartDeadline time.Duration
	// Retention is how long an ended task is kept, and how long a queued task waits for a
	// worker before it fails; default 7 days.
	Retention time.Duration
	// MaxOpen limits the tasks of a workspace that have not ended; default 100,000.
	MaxOpen int
	// Sweep is the time between two ticks of the background work; default 1 s.
	Sweep time.Duration
	// ClaimWait is how long a new call waits for the claim of a prompt worker, so that
	// one write stores both; default 20 ms.
	ClaimWait time.Duration
}

func (o Options) withDefaults() Options {
	setDefault(&o.Now, time.Now, o.Now == nil)
	setDefault(&o.Logger, slog.New(slog.DiscardHandler), o.Logger == nil)
	setDefault(&o.Exists, func(string) bool { return true }, o.Exists == nil)
	setDefault(&o.Accepting, func() bool { return true }, o.Accepting == nil)
	setDefault(&o.Grace, 30*time.Second, o.Grace <= 0)
	setDefault(&o.StartDeadline, time.Minute, o.StartDeadline <= 0)
	setDefault(&o.Retention, 7*24*time.Hour, o.Retention <= 0)
	setDefault(&o.MaxOpen, 100_000, o.MaxOpen <= 0)
	setDefault(&o.Sweep, time.Second, o.Sweep <= 0)
	setDefault(&o.ClaimWait, 20*time.Millisecond, o.ClaimWait <= 0)
	return o
}

func setDefault[T any](field *T, value T, unset bool) {
	if unset {
		*field = value
	}
}

// Service manages tasks on one gateway. It is safe for concurrent use, and must be closed.
type Service struct {
	o      Options
	stats  Stats
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup
	stops  []func()
	parts  atomic.Pointer[parts]

	events     *taskevent.Service
	creates    batch.Queue[*store.TaskWrite]
	updates    batch.Queue[*store.TaskWrite]
	ended      ended
	workers    workers
	chores     chores
	heartbeats heartbeats
	reports    reports
	notified   notifiedRevs
	open       openTasks
	uptime     uptime
	unknown    map[store.TaskHold]bool // the last reconcile's holds without a session; only tick uses it
}

// New returns a service that runs until it is closed.
func New(o Options) *Service {
	s := &Service{o: o.withDefaults()}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.parts.Store(&parts{s.o.Launcher, s.o.Grants})
	s.uptime.since = s.o.Now()
	s.creates.Flush, s.creates.Gather = s.flushSaves, gatherSaves
	s.updates.Flush, s.updates.Gather = s.flushSaves, gatherSaves
	s.workers.init()
	s.events = taskevent.New(taskevent.Options{Store: o.Store, Presence: o.Presence, Reserve: o.Reserve, OnRemote: s.workers.observeRemote, Logger: s.o.Logger, Now: s.o.Now})
	s.chores.init(s)
	s.o.Peers.Handle(kindCandidate, s.handleCandidate)
	s.o.Peers.Handle(kindAssign, s.handleAssign)
	s.o.Peers.Handle(kindRecall, s.handleRecall)
	s.stops = append(s.stops, s.o.Presence.Listen(kindReported, s.onReportNotice))
	s.wg.Go(s.tick)
	return s
}

// parts are the dependencies that [Service.Use] can set after New.
type parts struct {
	launcher Launcher
	grants   Grants
}

// Use sets the launcher and the grants, which need the service for their own construction. A
// nil argument keeps the current value. Both are replaced atomically.
func (s *Service) Use(launcher Launcher, grants Grants) {
	for {
		old := s.parts.Load()
		next := *old
		setDefault(&next.launcher, launcher, launcher != nil)
		setDefault(&next.grants, grants, grants != nil)
		if s.parts.CompareAndSwap(old, &next) {
			return
		}
	}
}

// launcher and grants return nil if the dependency is not set.
func (s *Service) launcher() Launcher { return s.parts.Load().launcher }
func (s *Service) grants() Grants     { return s.parts.Load().grants }

// Close stops the service and waits for its goroutines. All sessions must have ended.
func (s *Service) Close() {
	for _, stop := range s.stops {
		stop()
	}
	s.cancel()
	s.chores.close()
	s.events.Close()
	s.wg.Wait()
	s.creates.Wait()
	s.updates.Wait()
	ctx, cancel := context.WithTimeout(context.Background(), storeTimeout)
	defer cancel()
	s.writeHeartbeats(ctx)
	s.writeNotified(ctx)
}

// storeTimeout bounds the store operations of background work.
const storeTimeout = 5 * time.Second

// maxRaces is the number of revision conflicts after which a change fails with errBusy.
const maxRaces = 12

// Change updates a task with optimistic concurrency. decide modifies a copy of the task,
// usually through [Move]. After a revision conflict it is called again with the current task.
// If decide fails, nothing is stored and Change returns its error, or nil for [ErrUnchanged]. A
// missing task is [store.ErrNotFound].
//
// After the write, Change notifies the creator and the subscribers, wakes the task's dependents
// if it has ended, and dispatches it if it is queued.
func (s *Service) Change(ctx context.Context, id string, decide func(t *store.Task) error) (store.Task, error) {
	return s.changeWith(ctx, id, s.workers.row(id), decide, nil)
}

// changeWith is Change, with events that are stored in the same transaction.
// events, which may be nil, gets the task as it was before decide. cached, which may
// be nil, is a recent revision and saves a read.
func (s *Service) changeWith(ctx context.Context, id string, cached *store.Task, decide func(*store.Task) error, events func(*store.Task) ([]store.TaskEvent, error)) (store.Task, error) {
	// The revision guards a change of the cached row. Only a rejection needs the current one.
	for range maxRaces {
		before, current := cached, cached == nil
		if cached = nil; current {
			t, ok, err := s.o.Store.Task(ctx, id)
			if err != nil {
				return store.Task{}, err
			}
			if !ok {
				return store.Task{}, store.ErrNotFound
			}
			before = &t
		}
		after := *before
		var rows []store.TaskEvent
		err := decide(&after)
		if err == nil && events != nil {
			rows, err = events(before)
		}
		switch {
		case err != nil && !current:
			continue
		case errors.Is(err, ErrUnchanged):
			return *before, nil
		case err != nil:
			return *before, err
		}
		s.timeouts().ensureDeadline(&after, s.o.Now())
		write := s.update
		if after.IsCall() && after.Attempt != before.Attempt {
			write = s.restart
		}
		w, err := write(ctx, before, after, rows)
		if err != nil {
			return *before, err
		}
		if w.Done {
			if len(rows) > 0 && before.State == w.Task.State {
				s.events.Announce(id)
			}
			s.afterChange(before, w)
			return w.Task, nil
		}
		s.stats.Races.Add(1)
	}
	return store.Task{}, errBusy
}

// update stores a change. A launch that released its identity while it waited takes it again
// when it is queued, unless another launch has replaced it.
func (s *Service) update(ctx context.Context, before *store.Task, after store.Task, events []store.TaskEvent) (*store.TaskWrite, error) {
	relaunch := after.Mode == store.TaskStart && after.State == store.TaskQueued && after.Launch == ""
	if relaunch {
		after.Launch = after.Target
	}
	after.NotifiedRev = s.notifiedRev(before, &after)
	if len(events) > 0 {
		stored, done, err := s.o.Store.UpdateTaskWithEvents(ctx, after, events)
		return &store.TaskWrite{Task: stored, Done: done}, err
	}
	w, err := s.save(ctx, after, false)
	if !relaunch || !errors.Is(err, store.ErrActive) {
		return w, err
	}
	if err := Move(&after, Cancel, "another launch of the identity is active", s.o.Now()); err != nil {
		return nil, err
	}
	return s.update(ctx, before, after, nil)
}

// notifiedRev returns [store.Task.NotifiedRev] for a change. A change that needs no notice
// counts as notified, unless an earlier notice is still pending.
func (s *Service) notifiedRev(before, after *store.Task) int64 {
	if !needsNotice(before, after) && s.isNotified(before) {
		return before.Rev + 1
	}
	return before.NotifiedRev
}

var errBusy = errors.New("task: too many concurrent updates")

// initialise gives a new task its id, times and defaults.
func (s *Service) initialise(t *store.Task) error {
	if t.ID == "" {
		id, err := uuid.NewV7()
		if err != nil {
			return err
		}
		t.ID = id.String()
	}
	now := s.o.Now()
	if t.CreatedAt.IsZero() {
		t.CreatedAt = now
	}
	t.ChangedAt = now
	if t.State == "" {
		t.State = store.TaskQueued
	}
	if t.RootID == "" {
		t.RootID = t.ID
	}
	t.MaxAttempts, t.Attempt = max(t.MaxAttempts, 1), max(t.Attempt, 1)
	t.NotifiedRev = 1 // the response notifies the creator of the first revision
	return nil
}

// Create stores a task, and fills in its id, times and defaults. If its idempotency key is
// known or its identity has an active launch, Create returns the existing task and false.
func (s *Service) Create(ctx context.Context, t store.Task) (store.Task, bool, error) {
	if err := s.initialise(&t); err != nil {
		return store.Task{}, false, err
	}
	w, err := s.save(ctx, t, true)
	if err == nil && w.Done {
		s.stats.Created.Add(1)
		s.open.add(t.Workspace)
		s.workers.observe(&w.Task)
		s.events.Publish(nil, w)
	}
	return w.Task, w.Done, err
}

// afterChange runs the side effects of a stored change. It blocks only for the transfer of a
// grant.
func (s *Service) afterChange(before *store.Task, w *store.TaskWrite) {
	after := &w.Task
	s.stats.count(before, after)
	s.workers.observe(after)
	s.transferGrant(before, after)
	if needsNotice(before, after) {
		s.notifyCreator(before, after)
	}
	s.notifyWorker(before, after)
	s.events.Publish(before, w)
	if before.State == after.State && before.Attempt == after.Attempt {
		return
	}
	switch {
	case after.State.Over():
		s.recordEnd(before, after)
		s.emitCompletion(after)
		if after.State == store.TaskFailed && before.Launch != "" && (after.Mode == store.TaskStart || before.State != store.TaskRunning) {
			s.o.Logger.Warn("launch failed", "task", after.ID, "identity", before.Launch, "attempts", after.Attempt, "reason", after.Reason)
		}
		s.open.drop(after.Workspace)
		s.noteEnded(after.ID)
		if after.Mode == store.TaskStart && after.State == store.TaskFailed {
			s.chores.add(chore{kind: choreFailQueued, id: after.Target, why: after.Reason})
		}
		if after.Launch != "" { // other tasks of the identity may have waited for this launch
			s.chores.addQueues(chore{kind: choreTarget, id: after.Target})
		}
	case after.State == store.TaskQueued && after.DueAt.IsZero():
		s.dispatch(after)
	}
}

// dispatch schedules the launch or assignment of a queued task.
func (s *Service) dispatch(t *store.Task) {
	switch {
	case t.Launch != "":
		if s.launcher() != nil {
			s.launcher().Launch(*t)
		}
	case t.Mode == store.TaskPool:
		s.chores.add(chore{kind: chorePool, pool: store.Pool{Workspace: t.Workspace, Implementation: t.Implementation}, calls: t.IsCall()})
	case t.Mode == store.TaskTargeted:
		s.chores.add(chore{kind: choreTarget, id: t.Target, calls: t.IsCall()})
	case t.Mode == store.TaskSelf:
		s.chores.add(chore{kind: choreSelf, id: t.ID})
	}
}

// assignToCreator returns a requeued self-assigned task to its creator.
func (s *Service) assignToCreator(ctx context.Context, id string) {
	t, err := s.Change(ctx, id, func(t *store.Task) error {
		if t.Mode != store.TaskSelf || t.State != store.TaskQueued || !t.DueAt.IsZero() {
			return ErrUnchanged
		}
		if err := Move(t, Assign, t.Reason, s.o.Now()); err != nil {
			return err
		}
		t.AssignedTo = t.Creator
		return nil
	})
	s.logFailure("returning a task to its creator failed", err)
	if err == nil && t.State == store.TaskAssigned {
		s.recall(ctx, &t)
	}
}

// logFailure logs an error of background work that a sweep will repeat. It ignores nil, lost
// races and errors during shutdown.
func (s *Service) logFailure(what string, err error) {
	if err == nil || lostRace(err) {
		return
	}
	if s.ctx.Err() == nil {
		s.o.Logger.Warn(what, "error", err)
	}
}

// lostRace reports whether a change failed because another one came first.
func lostRace(err error) bool {
	return errors.Is(err, ErrInvalidTransition) || errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrActive)
}

// fail ends a failed attempt; see [FailOrRetry].
func (s *Service) fail(t *store.Task, why string) error {
	return FailOrRetry(t, why, s.o.Now(), rand.Float64())
}

// recordEnd records a task's end in the audit log.
func (s *Service) recordEnd(before, after *store.Task) {
	if after.IsCall() && after.State == store.TaskCompleted {
		return // see recordStart
	}
	s.o.Audit.Record(audit.Event{
		Kind: audit.Task, Actor: cmpOr(before.AssignedTo, after.Creator), Action: "task " + string(after.State), Target: after.ID,
		Outcome: audit.OK, Detail: after.Reason,
	})
}

func cmpOr(a, b string) string {
	if a != "" {
		return a
	}
	return b
}
