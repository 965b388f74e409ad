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
	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/audit"
	"github.com/aether-gateway/gateway/internal/batch"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/taskevent"
	"github.com/aether-gateway/gateway/internal/wireerr"
)

// Router is what tasks need of the message path.
type Router interface {
	// Decide says whether a principal may send to an address.
	Decide(p *acl.Principal, to address.Address) acl.Decision
	// Notify publishes progress that the gateway itself makes. stored, if it is not
	// nil, is called when the log has it, which it may never; it does not block.
	Notify(u *aetherv1.ProgressUpdate, stored func()) error
	MaxPayload() int
}

// Peers asks other gateways.
type Peers interface {
	Handle(kind string, f rpc.Handler)
	Call(ctx context.Context, to, kind string, question []byte) ([]byte, error)
	CallAll(ctx context.Context, kind string, question []byte) (answers []rpc.Response, certain bool)
}

// Presence says who is connected where, and tells other gateways.
type Presence interface {
	presence.Directory
	presence.Notices
}

// Starter starts identities that are not connected. Its methods without a context
// do not block.
// Tasks with Launch set are its own: from queued on it moves them, by
// [Service.Change].
type Starter interface {
	// Launchable reports whether there is a way to start workers of an
	// implementation in a workspace.
	Launchable(workspace, implementation string) bool
	// CheckOverrides refuses launch parameters that nobody may set.
	CheckOverrides(workspace, implementation string, overrides map[string]string) error
	// Launch says that a task is queued that is to start its identity.
	Launch(t store.Task)
	// LaunchFor launches the target of a queued task with a task of its own,
	// unless a launch is active or a budget or the cooldown forbids it.
	LaunchFor(ctx context.Context, t store.Task) error
	// Due says that a task with Launch set is due; Lost that its holder's session
	// or gateway has ended. Both may be repeated.
	Due(ctx context.Context, t store.Task)
	Lost(ctx context.Context, t store.Task)
}

// Grants says on whose behalf somebody creates a task.
type Grants interface {
	// ForTask checks the authority that a request names, and derives that of
	// the task.
	ForTask(ctx context.Context, c *Caller, a *aetherv1.AuthorizationContext, t *store.Task, to address.Address) (store.TaskGrant, *wireerr.Error)
	// CheckTask checks that the grant of a task is still valid, and that its subject may
	// send to an address, which may be zero.
	CheckTask(ctx context.Context, grantID, workspace string, to address.Address) *wireerr.Error
	// AssignTask gives the grant of a task to who works on it from now on;
	// EndTask takes it back. Both may be repeated.
	AssignTask(ctx context.Context, task, identity string) error
	EndTask(ctx context.Context, task string) error
}

// Options configure a [Service]. Store, Router, Peers and Presence are required.
type Options struct {
	Store    store.Tasks
	Router   Router
	Rules    acl.Rules // nil: there are none
	Peers    Peers
	Presence Presence
	// Exists reports whether a workspace exists; nil: all do.
	Exists func(workspace string) bool
	// Creator returns the principal in whose name an operator retries a task, or why it may no
	// longer act in the workspace; nil: an operator's retry is not checked.
	Creator func(identity, workspace string) (*acl.Principal, *wireerr.Error)
	// Accepting reports whether the gateway can accept connections; nil: always.
	// Deadlines do not expire while it cannot. It does not block.
	Accepting func() bool
	// Reserve is [taskevent.Options.Reserve].
	Reserve taskevent.Reserve
	// Starter starts who is not connected; nil: nobody is started.
	Starter Starter
	// Grants checks authority; nil: nobody acts for another.
	Grants Grants
	// Emit sends an event to a workspace's workflow engine, in the name of source. It does not
	// block. nil: tasks cannot ask for a completion event.
	Emit func(to address.Address, source string, payload []byte)
	// NewToken draws a task token and its hash; nil: there are none.
	NewToken func() (token, hash string)
	Audit    *audit.Recorder // nil records nothing
	Logger   *slog.Logger
	Now      func() time.Time

	// Grace is how long a worker whose session has ended may take to come back;
	// default 30 s.
	Grace time.Duration
	// StartDeadline is how long the worker of a token may take to connect;
	// default 60 s.
	StartDeadline time.Duration
	// Retention is how long tasks that have ended are kept, and how long one
	// waits for a worker before it fails; default 7 days.
	Retention time.Duration
	// MaxOpen is how many tasks of a workspace there may be that have not ended;
	// default 100,000.
	MaxOpen int
	// Sweep is how often one gateway looks for what is due; default 1 s.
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

// Service is the tasks of a gateway. All methods are safe for concurrent use. It
// must be closed.
type Service struct {
	o      Options
	stats  Stats
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup
	stops  []func()
	parts  atomic.Pointer[parts]

	events  *taskevent.Log
	creates batch.Queue[*store.TaskWrite]
	updates batch.Queue[*store.TaskWrite]
	ended   ended
	workers workers
	chores  chores
	beats   beats
	reports reports
	told    told
	open    openTasks
	subs    subscriptions
	uptime  uptime
	unknown map[store.TaskHold]bool // of the last reconcile; only the tick uses it
}

// New returns a service that runs until it is closed.
func New(o Options) *Service {
	s := &Service{o: o.withDefaults()}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.parts.Store(&parts{s.o.Starter, s.o.Grants})
	s.uptime.since = s.o.Now()
	s.events = taskevent.New(taskevent.Options{Store: o.Store, Presence: o.Presence, Reserve: o.Reserve, Logger: s.o.Logger, Now: s.o.Now})
	s.creates.Flush, s.creates.Gather = s.flushSaves, gatherSaves
	s.updates.Flush, s.updates.Gather = s.flushSaves, gatherSaves
	s.workers.init()
	s.chores.init(s)
	s.subs.init()
	s.o.Peers.Handle(kindWilling, s.answerWilling)
	s.o.Peers.Handle(kindHand, s.answerHand)
	s.o.Peers.Handle(kindRecall, s.answerRecall)
	s.stops = append(s.stops, s.o.Presence.Listen(kindChanged, s.heard), s.o.Presence.Listen(kindReported, s.heardReport))
	s.wg.Go(s.tick)
	return s
}

// parts are what may come after the service itself.
type parts struct {
	starter Starter
	grants  Grants
}

// Use sets who starts identities and who checks authority, where they need the
// service themselves; nil leaves what is there. What is under way meanwhile sees
// both or neither.
func (s *Service) Use(starter Starter, grants Grants) {
	for {
		old := s.parts.Load()
		next := *old
		setDefault(&next.starter, starter, starter != nil)
		setDefault(&next.grants, grants, grants != nil)
		if s.parts.CompareAndSwap(old, &next) {
			return
		}
	}
}

// starter is nil if nobody is started, grants if nobody acts for another.
func (s *Service) starter() Starter { return s.parts.Load().starter }
func (s *Service) grants() Grants   { return s.parts.Load().grants }

// Close stops the service, and waits for what it does. Sessions have ended.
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
	s.writeBeats(ctx)
	s.writeTold(ctx)
}

// storeTimeout bounds what is done outside of a request.
const storeTimeout = 5 * time.Second

// maxRaces is how often a change is decided anew because another one was first.
const maxRaces = 12

// Change moves a task: decide changes what it is given, as [Move] does, and is
// called again with what is there then if another change was first. Its error is
// returned as it is, and nothing changes; [ErrUnchanged] is no error. When the
// change is stored, its creator is told, subscribers are, and what waits for the
// task goes on. [store.ErrNotFound]: there is no such task.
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
		s.timeouts().secure(&after, s.o.Now())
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
			s.changed(before, w)
			return w.Task, nil
		}
		s.stats.Races.Add(1)
	}
	return store.Task{}, errBusy
}

// update stores a change. A launch that gave up its identity while it waited
// takes it again when it is queued, unless another launch has replaced it.
func (s *Service) update(ctx context.Context, before *store.Task, after store.Task, events []store.TaskEvent) (*store.TaskWrite, error) {
	relaunch := after.Mode == store.TaskStart && after.State == store.TaskQueued && after.Launch == ""
	if relaunch {
		after.Launch = after.Target
	}
	after.Told = s.toldOf(before, &after)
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

// toldOf returns [store.Task.Told] for a change.
func (s *Service) toldOf(before, after *store.Task) int64 {
	if !worthTelling(before, after) && s.knows(before) {
		return before.Rev + 1
	}
	return before.Told
}

// errBusy is the end of a change that always came second.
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
	t.Told = 1 // a creator knows of the creation
	return nil
}

// Create stores a task, with its id and times; of an idempotent one, or a launch
// that is active, the one that is there is returned.
func (s *Service) Create(ctx context.Context, t store.Task) (store.Task, bool, error) {
	if err := s.initialise(&t); err != nil {
		return store.Task{}, false, err
	}
	w, err := s.save(ctx, t, true)
	if err == nil && w.Done {
		s.stats.Created.Add(1)
		s.open.add(t.Workspace)
		s.workers.observe(&w.Task)
		s.publish(nil, w)
	}
	return w.Task, w.Done, err
}

// changed does what follows a stored change. It does not block.
func (s *Service) changed(before *store.Task, w *store.TaskWrite) {
	after := &w.Task
	s.stats.count(before, after)
	s.workers.observe(after)
	s.passGrant(before, after)
	if worthTelling(before, after) {
		s.tell(before, after)
	}
	s.tellWorker(before, after)
	s.publish(before, w)
	if before.State == after.State && before.Attempt == after.Attempt {
		return
	}
	switch {
	case after.State.Over():
		s.recordEnd(before, after)
		s.emitDone(after)
		if after.State == store.TaskFailed && before.Launch != "" && (after.Mode == store.TaskStart || before.State != store.TaskRunning) {
			s.o.Logger.Warn("launch failed", "task", after.ID, "identity", before.Launch, "attempts", after.Attempt, "reason", after.Reason)
		}
		s.open.drop(after.Workspace)
		s.noteEnded(after.ID)
		if after.Mode == store.TaskStart && after.State == store.TaskFailed {
			s.chores.add(chore{kind: choreStranded, id: after.Target, why: after.Reason})
		}
		if after.Launch != "" { // others of the identity may have waited for it
			s.chores.addQueues(chore{kind: choreTarget, id: after.Target})
		}
	case after.State == store.TaskQueued && after.DueAt.IsZero():
		s.queue(after)
	}
}

// queue sees to it that a task that waits for a worker is handed out.
func (s *Service) queue(t *store.Task) {
	switch {
	case t.Launch != "":
		if s.starter() != nil {
			s.starter().Launch(*t)
		}
	case t.Mode == store.TaskPool:
		s.chores.add(chore{kind: chorePool, pool: store.Pool{Workspace: t.Workspace, Implementation: t.Implementation}, calls: t.IsCall()})
	case t.Mode == store.TaskTargeted:
		s.chores.add(chore{kind: choreTarget, id: t.Target, calls: t.IsCall()})
	case t.Mode == store.TaskSelf:
		s.chores.add(chore{kind: choreSelf, id: t.ID})
	}
}

// takeSelf gives a task back to its creator, whose work it is.
func (s *Service) takeSelf(ctx context.Context, id string) {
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
	s.troubled("returning a task to its creator failed", err)
	if err == nil && t.State == store.TaskAssigned {
		s.recall(ctx, &t)
	}
}

// troubled logs what could not be done and is tried again by a sweep.
func (s *Service) troubled(what string, err error) {
	if err == nil || overtaken(err) {
		return
	}
	if s.ctx.Err() == nil {
		s.o.Logger.Warn(what, "error", err)
	}
}

// overtaken reports whether a change failed because another one came first.
func overtaken(err error) bool {
	return errors.Is(err, ErrImpossible) || errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrActive)
}

// fail ends an attempt, see [FailOrRetry].
func (s *Service) fail(t *store.Task, why string) error {
	return FailOrRetry(t, why, s.o.Now(), rand.Float64())
}

// recordEnd records in the audit how a task ended.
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
