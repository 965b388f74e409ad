package orchestrator

import (
	"cmp"
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/control"
	"github.com/aether-gateway/gateway/internal/task/create"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// TaskReader is the part of [store.Tasks] that this package reads.
type TaskReader interface {
	store.Demand
	QueuedPools(ctx context.Context, after store.Pool, limit int) ([]store.Pool, error)
	QueuedTargets(ctx context.Context, after string, limit int) ([]string, error)
	TargetsWithQueue(ctx context.Context, identities []string) ([]string, error)
	QueuedTasks(ctx context.Context, f store.TaskFilter, limit int) ([]store.Task, error)
	TaskByToken(ctx context.Context, hash string) (t store.Task, ok bool, err error)
	Tasks(ctx context.Context, f store.TaskFilter, after store.TaskPage, limit int) ([]store.Task, error)
	CountTasks(ctx context.Context, f store.TaskFilter, most int) (int, error)
}

// Presence reports the online identities and live gateways.
type Presence interface {
	presence.Notices
	Held(name string) (held, certain bool)
	Instances() (list []presence.Instance, certain bool)
}

// Backlog reports the pending messages of addresses.
type Backlog interface {
	// Unread returns the addresses that certainly have a backlog, and those for which that is
	// unknown. The others have none. After an error all are unknown.
	Unread(ctx context.Context, addresses []string) (unread, unknown map[string]bool, err error)
	// Waiting returns up to limit addresses that have the prefix and may have a backlog. They
	// are sorted, and follow after. Only if after is empty do they include those of the newest messages.
	Waiting(ctx context.Context, prefix, after string, limit int) ([]string, error)
	// ReadAt returns a number that changes when the consumers of an address settle or
	// fail messages; ok is false if they never have.
	ReadAt(ctx context.Context, identity string) (position uint64, ok bool, err error)
	// Losses returns the highest number of consumers in a row that a pending message of the identity has lost.
	Losses(ctx context.Context, identity string) (int, error)
}

// Options configure a [Service]. Store, Writer, Creation, Dispatcher, Controls, Registry, Presence,
// Backlog and Maintenance are required.
type Options struct {
	Store      TaskReader
	Writer     *writer.Service
	Creation   *create.Service
	Dispatcher *dispatch.Dispatcher
	Controls   *control.Controls
	Registry   *Registry
	Presence   Presence
	Backlog    Backlog
	// Launchers need Messages, Exists, which reports whether a workspace exists, and PublicURL, which
	// returns the URL of the HTTP port.
	Messages  Messages
	Exists    func(workspace string) bool
	PublicURL func() string
	// Maintenance runs the sweeps, and must be closed before the service.
	Maintenance *maintenance.Runner
	// StartDeadline is how long a worker may take to connect; default 60 s.
	StartDeadline time.Duration
	// MaxAttempts is the number of attempts of a launch; default 3.
	MaxAttempts int32
	Budgets     Budgets
	Logger      *slog.Logger
	Now         func() time.Time
}

// Service creates the launches of offline identities. It is safe for concurrent use, and must be
// closed.
type Service struct {
	o      Options
	stats  Stats
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup
	checks checkQueue
	sweeps sweeps

	permits      *permit.Pool // of the checks
	launchCounts launchCounts
	senders      senderCounts

	launchers launchers
	patterns  patterns
	stops     []func() // end the listeners
}

// Stats are the counters of a [Service].
type Stats struct {
	// Triggered counts the messages for launchable identities, Started the launches that were
	// created, and OverBudget those that a budget deferred.
	Triggered, Started, OverBudget atomic.Uint64
}

const (
	defaultDeadline = time.Minute
	defaultAttempts = 3
	// storeTimeout bounds one store operation.
	storeTimeout = 5 * time.Second
)

// New starts a service, and makes it the launcher of the tasks. Its first sweep finds the backlogs
// that arose before the start.
func New(o Options) *Service {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	o.StartDeadline = cmp.Or(o.StartDeadline, defaultDeadline)
	o.MaxAttempts = cmp.Or(o.MaxAttempts, defaultAttempts)
	s := &Service{o: o, permits: permit.NewPool(parallelism)}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.checks.init()
	s.patterns.init()
	s.launchers.by, s.launchers.seenAt, s.launchers.wokenAt = map[string]sighting{}, map[string]time.Time{}, map[string]time.Time{}
	s.stops = []func(){
		o.Presence.Listen(kindLauncher, s.onLauncher), o.Presence.Listen(kindWanted, s.onWanted), o.Presence.Listen(kindWake, s.onWake),
		o.Presence.Listen(kindWaiting, s.onWaiting), o.Presence.Listen(kindTaken, s.patterns.onTaken),
	}
	s.sweeps.wake = make(chan struct{}, 1)
	o.Registry.OnChange(s.Sweep)
	s.wg.Go(s.runChecks)
	s.wg.Go(s.sendWaiters)
	s.sweepIn(sweepRetry)
	o.Maintenance.Add(maintenance.Job{Name: "scan backlogs for launches", Every: time.Second, Wake: s.sweeps.wake, Run: s.sweepIfDue})
	o.Maintenance.Add(maintenance.Job{Name: "scan the work of patterns", Every: time.Second, Wake: s.patterns.scanWake, Run: s.scanPatterns})
	o.Dispatcher.SetLauncher(s)
	return s
}

// Stats returns the counters.
func (s *Service) Stats() *Stats { return &s.stats }

// Close stops the service. All sessions must have ended. It does nothing on a nil Service.
func (s *Service) Close() {
	if s == nil {
		return
	}
	s.o.Registry.OnChange(nil)
	for _, stop := range s.stops {
		stop()
	}
	s.cancel()
	s.wg.Wait()
}

func (s *Service) storeContext() (context.Context, context.CancelFunc) {
	return context.WithTimeout(s.ctx, storeTimeout)
}

func signal(wake chan struct{}) {
	select {
	case wake <- struct{}{}:
	default:
	}
}
