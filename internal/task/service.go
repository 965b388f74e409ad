package task

import (
	"context"
	"log/slog"
	"math/rand/v2"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/calltrace"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/chore"
	"github.com/aether-gateway/gateway/internal/task/control"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/create"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/input"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/notify"
	"github.com/aether-gateway/gateway/internal/task/operator"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/task/roomwait"
	"github.com/aether-gateway/gateway/internal/task/search"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/tasksettings"
	"github.com/aether-gateway/gateway/internal/task/taskstats"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/turn"
	"github.com/aether-gateway/gateway/internal/task/wait"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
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

// Grants manages the authority of tasks that run on behalf of another principal.
type Grants interface {
	create.Grants
	// CheckTask checks that the grant of a task is still valid, and that its subject may
	// send to an address, which may be zero.
	CheckTask(ctx context.Context, grantID, workspace string, to address.Address) *wireerr.Error
	// AssignTask transfers a task's grant to its new worker. It must be idempotent.
	AssignTask(ctx context.Context, task, identity string) error
}

// Options configure a [Service]. Store, Router, Peers and Presence are required.
type Options struct {
	Store    store.Tasks
	Router   Router
	Rules    acl.Rules // nil: no access rules
	Peers    dispatch.Peers
	Presence dispatch.Presence
	// Feed reports the changes that other gateways make to pauses, limits and budgets.
	Feed store.Feed
	// Tracer exports the spans of calls, tasks and launches; nil: none.
	Tracer *tracing.Tracer
	// PendingTrace returns the traceparent of an address's oldest pending message, or "". It may be nil.
	PendingTrace func(ctx context.Context, a address.Address) string
	tasksettings.Settings
	// Search keeps the full-text index of calls.
	Search bool
	// Shares bounds the background work that uses the store at once.
	Shares store.Shares
	// Exists reports whether a workspace exists; nil: every workspace exists.
	Exists func(workspace string) bool
	// Creator returns the principal in whose name an operator retries a task, or why it may no
	// longer act in the workspace; nil: an operator's retry is not checked.
	Creator func(identity, workspace string) (*acl.Principal, *wireerr.Error)
	// WorkspacesOf is [machine.Machine.WorkspacesOf].
	WorkspacesOf func(user string) []string
	// Removed lists the users whose open calls and tasks are cancelled; nil: none. It does not block.
	Removed func() []workspace.Removal
	// Accepting reports whether the gateway can accept connections; nil: always.
	// Deadlines do not expire while it cannot. It does not block.
	Accepting func() bool
	// Reserve charges new events to their workspace's storage quota.
	Reserve taskevent.Reserve
	// HasRoom reports whether that quota allows some more bytes.
	HasRoom func(workspace string, bytes int64) bool
	// Files keeps the files of calls; nil: requests with files are rejected.
	Files *file.Service
	// CallbackBase begins the URLs of callbacks; empty: handlers cannot have any.
	CallbackBase string
	// Maintenance runs the periodic jobs, and must be closed before the service; nil: none run.
	Maintenance *maintenance.Runner
	// Grants checks authority; nil: requests that name a grant are rejected.
	Grants Grants
	// Emit publishes the messages about the end of a task; nil: tasks cannot ask for them.
	Emit notify.Emit
	// ErasedSince reports whether a user, or the state of an agent, was erased at or after a time; nil: none was.
	ErasedSince func(name string, t time.Time) bool
	// NewToken generates a task token and its hash; nil: task tokens and launches are not supported.
	NewToken func() (token, hash string)
	Audit    *audit.Recorder // nil records nothing
	Logger   *slog.Logger
	Now      func() time.Time

	// Grace is how long a worker may take to reconnect; default 30 s.
	Grace time.Duration
	// StartDeadline is how long a launched worker may take to connect; default 60 s.
	StartDeadline time.Duration
	// Retention is how long a queued task waits for a worker; default 7 days.
	Retention time.Duration
	// Keep says how long ended tasks are kept; default Retention, and up to 90 days in a conversation.
	Keep store.RetentionSource
	// OnServe gets the when_busy that a worker declares. It must not block.
	OnServe func(worker *access.Caller, whenBusy aetherv1.WhenBusy)
	// ClaimWait is how long a new call waits for the claim of a prompt worker, so that
	// one write stores both; default 20 ms.
	ClaimWait time.Duration
}

func (o Options) withDefaults() Options {
	setDefault(&o.Now, time.Now, o.Now == nil)
	setDefault(&o.Logger, slog.New(slog.DiscardHandler), o.Logger == nil)
	setDefault(&o.Exists, func(string) bool { return true }, o.Exists == nil)
	setDefault(&o.Removed, func() []workspace.Removal { return nil }, o.Removed == nil)
	setDefault(&o.Accepting, func() bool { return true }, o.Accepting == nil)
	setDefault(&o.OnServe, func(*access.Caller, aetherv1.WhenBusy) {}, o.OnServe == nil)
	setDefault(&o.Grace, 30*time.Second, o.Grace <= 0)
	setDefault(&o.StartDeadline, time.Minute, o.StartDeadline <= 0)
	setDefault(&o.Retention, 7*24*time.Hour, o.Retention <= 0)
	setDefault(&o.Keep, store.Retention{Tasks: o.Retention, Conversations: o.Retention, MaxAge: 90 * 24 * time.Hour}.Fixed, o.Keep == nil)
	setDefault(&o.MaxOpen, 100_000, o.MaxOpen <= 0)
	setDefault(&o.MaxTreeDepth, 16, o.MaxTreeDepth <= 0)
	setDefault(&o.MaxTreeCalls, 1000, o.MaxTreeCalls <= 0)
	setDefault(&o.MaxSteps, 10_000, o.MaxSteps <= 0)
	setDefault(&o.ClaimWait, 20*time.Millisecond, o.ClaimWait <= 0)
	return o
}

func setDefault[T any](field *T, value T, unset bool) {
	if unset {
		*field = value
	}
}

// Service owns the parts that serve tasks on one gateway. A caller uses the part that it needs. All are safe for
// concurrent use. The service must be closed, which closes its parts.
type Service struct {
	Notices  *notify.Service
	Writer   *writer.Service
	Access   *access.Service
	Cascades *cascade.Service
	Waits    *wait.Service
	Creation *create.Service
	Queries  *query.Service
	Turns    *turn.Service
	Operator *operator.Service

	RoomWaits *roomwait.Waits

	o      Options
	stats  taskstats.Stats
	ctx    context.Context
	cancel context.CancelFunc

	machine  machine.Machine
	errors   *taskwire.Errors
	warnings loglimit.Limiter // by workspace

	events     *taskevent.Service
	ended      ended
	dispatcher *dispatch.Dispatcher
	controls   *control.Controls
	traces     *calltrace.Recorder
	chores     *chore.Queue

	conversations *conversation.Service
	index         *search.Index // nil if search is off
	journals      *journal.Service
	inputs        input.Lists

	// Each of these queues its method as background work, and does not block.
	findAwaitedLater    func()
	followEndLater      func(id string)
	reviewChildrenLater func(id string)
	logUnreadLater      func(id string)
	logUnhandledLater   func(id string)
	syncGrantLater      func(id string)
}

// New returns a service that runs until it is closed.
func New(o Options) *Service {
	s := &Service{o: o.withDefaults()}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.errors = taskwire.NewErrors(s.ctx, s.o.Logger, o.Audit)
	s.machine = machine.Machine{
		Grace: s.o.Grace, StartDeadline: s.o.StartDeadline, Retention: s.o.Retention,
		Rules: o.Rules, Decide: o.Router.Decide, Creator: o.Creator, WorkspacesOf: o.WorkspacesOf, Random: rand.Float64, HideErrors: o.HideErrors,
	}
	s.chores = chore.NewQueue(s.ctx, chore.Options{Concurrency: o.Shares.Chores(), Timeout: writer.StoreTimeout, OnDrop: func() { s.stats.Dropped.Add(1) }})
	s.findAwaitedLater = chore.DefineSingle(s.chores, s.findAwaited)
	s.followEndLater = chore.Define(s.chores, s.followEnd)
	s.reviewChildrenLater = chore.Define(s.chores, s.reviewChildren)
	s.logUnreadLater = chore.Define(s.chores, s.logUnread)
	s.logUnhandledLater = chore.Define(s.chores, s.logUnhandled)
	s.syncGrantLater = chore.Define(s.chores, s.syncGrant)
	s.inputs.Store = o.Store
	s.traces = calltrace.New(o.Tracer, o.Store, s.chores)
	s.controls = control.New(control.Options{Store: o.Store, Feed: o.Feed, Peers: o.Peers, Logger: s.o.Logger, Now: s.o.Now})
	s.RoomWaits = roomwait.New(o.Presence, s.o.Logger, s.o.Now)
	s.dispatcher = dispatch.New(s.ctx, dispatchedTasks{s}, dispatch.Options{
		Store: o.Store, Machine: &s.machine, Peers: o.Peers, Presence: o.Presence, Chores: s.chores, Launches: &s.stats.Launches,
		Accepting: s.o.Accepting, NewToken: o.NewToken, Logger: s.o.Logger, LogFailure: s.errors.LogFailure, Now: s.o.Now,
		ClaimWait: s.o.ClaimWait, MaxAssigned: create.MostOpen(s.o.MaxOpen), Controls: s.controls, RoomWaits: s.RoomWaits,
		Settings: s.o.Settings,
	})
	// The parts do not exist yet, so their callbacks are closures. None runs before a worker or a reader has joined.
	s.events = taskevent.New(taskevent.Options{
		Store: o.Store, Presence: o.Presence, Reserve: o.Reserve, HasRoom: o.HasRoom, Logger: s.o.Logger, Now: s.o.Now,
		OnRemote: s.dispatcher.ObserveRemote, OnReader: s.dispatcher.ReaderJoined, RoomReason: s.RoomWaits.Reason,
		OnOutput:  s.stats.Agents.CountTokens,
		Supersede: func(ctx context.Context, id string, seq int64) error { return s.Writer.Supersede(ctx, id, seq) },
		OnMissing: func(ctx context.Context, id string) error { return s.Writer.NoteMissing(ctx, id) },
		ExplainQueues: func(ctx context.Context, calls []*store.Task) map[string]taskevent.QueueReason {
			return s.Queries.ExplainQueues(ctx, calls)
		},
	})
	s.conversations = conversation.New(conversationTasks{s}, conversation.Options{
		Store: o.Store, Machine: &s.machine, Events: s.events, Inputs: s.inputs, Chores: s.chores, Audit: o.Audit, LogFailure: s.errors.LogFailure, Now: s.o.Now,
	})
	if o.Search {
		s.index = search.New(o.Store, s.conversations.EachEntry)
	}
	s.journals = journal.New(s.ctx, journal.Options{
		Store: o.Store, Events: s.events, MaxPayload: o.Router.MaxPayload, Logger: s.o.Logger, OnStep: s.traces.Step,
		MaxSteps: s.o.MaxSteps,
		Joined: func(ctx context.Context, reader *store.Task, record *aetherv1.JournalRecord) (*store.Joined, error) {
			return s.Waits.JoinedBy(ctx, reader, record)
		},
	})
	s.newParts()
	s.dispatcher.Open(s.events)
	if o.Maintenance != nil {
		o.Maintenance.Add(s.jobs()...)
	}
	return s
}

// Close stops the service and waits for its goroutines. All sessions must have ended.
func (s *Service) Close() {
	s.Notices.Close()
	s.RoomWaits.Close()
	s.cancel()
	s.dispatcher.Close()
	s.chores.Close()
	s.Cascades.Close()
	s.events.Close()
	s.journals.Close()
	s.Writer.Close()
	ctx, cancel := context.WithTimeout(context.Background(), writer.StoreTimeout)
	defer cancel()
	s.Turns.WriteHeartbeats(ctx)
	s.Notices.WriteNotified(ctx)
	s.Notices.DeleteSettledEnds(ctx)
}

// Search returns the search index, which is nil if search is off.
func (s *Service) Search() *search.Index { return s.index }

// Controls returns the pauses and limits of agents.
func (s *Service) Controls() *control.Controls { return s.controls }

// Stats returns the counters.
func (s *Service) Stats() *taskstats.Stats { return &s.stats }

// Dispatcher returns the part of the service that knows this gateway's workers and launches.
func (s *Service) Dispatcher() *dispatch.Dispatcher { return s.dispatcher }
