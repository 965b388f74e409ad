package orchestrator

import (
	"cmp"
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
)

// TaskReader is the part of [store.Tasks] that this package reads.
type TaskReader interface {
	Task(ctx context.Context, id string) (t store.Task, ok bool, err error)
	TaskPayload(ctx context.Context, id string) ([]byte, error)
	TaskByToken(ctx context.Context, hash string) (t store.Task, ok bool, err error)
	Tasks(ctx context.Context, f store.TaskFilter, after store.TaskPage, limit int) ([]store.Task, error)
	QueuedTasks(ctx context.Context, f store.TaskFilter, limit int) ([]store.Task, error)
	CountTasks(ctx context.Context, f store.TaskFilter, most int) (int, error)
}

// Tasks creates and changes tasks, with all their side effects. [task.Service] implements it.
type Tasks interface {
	Create(ctx context.Context, t store.Task) (stored store.Task, created bool, err error)
	Change(ctx context.Context, id string, decide func(t *store.Task) error) (store.Task, error)
}

// Presence reports the online identities and live gateways, and carries notices between
// gateways.
type Presence interface {
	Held(name string) (held, certain bool)
	Self() presence.Instance
	Instances() (list []presence.Instance, certain bool)
	Send(to, kind string, payload []byte) error
	Listen(kind string, f func(presence.Notice)) (stop func())
}

// Backlog reports the pending messages of addresses.
type Backlog interface {
	// Unread returns the addresses that certainly have a backlog, and those for which that is
	// unknown. The others have none. After an error all are unknown.
	Unread(ctx context.Context, addresses []string) (unread, unknown map[string]bool, err error)
	// Waiting returns up to limit addresses that have the prefix and may have a backlog. They
	// are sorted, and follow after.
	Waiting(ctx context.Context, prefix, after string, limit int) ([]string, error)
	// ReadAt returns a number that changes when the consumers of an address settle or
	// fail messages; ok is false if they never have.
	ReadAt(ctx context.Context, identity string) (position uint64, ok bool, err error)
}

// Budgets limit the launches per minute. 0 means no limit.
type Budgets struct {
	// Sender applies to the launches that one identity causes, Workspace to those in one
	// workspace, and Implementation to those of one implementation in one workspace.
	Sender, Workspace, Implementation int
}

// Options configure a [Service]. Store, Tasks, Registry, Presence and Backlog are required.
type Options struct {
	Store    TaskReader
	Tasks    Tasks
	Registry *Registry
	Presence Presence
	Backlog  Backlog
	// Interrupted is [task.Service.Interrupted]. The default always returns false.
	Interrupted func(after time.Time) bool
	// StartDeadline is how long a worker may take to connect; default 60 s. GraceWindow is how
	// long it may take to reconnect; default 30 s.
	StartDeadline, GraceWindow time.Duration
	// MaxAttempts is the number of attempts of a launch; default 3.
	MaxAttempts int32
	Budgets     Budgets
	Logger      *slog.Logger
	Now         func() time.Time
}

// Service launches offline identities through the orchestrators on one gateway. It is safe for
// concurrent use, and must be closed.
type Service struct {
	o     Options
	stats Stats
	stops []func()

	ctx     context.Context
	cancel  context.CancelFunc
	wg      sync.WaitGroup
	closeMu sync.RWMutex // guards closed, so that spawn adds no goroutine while Close waits
	closed  bool

	checks        checkQueue
	sweeps        sweeps
	orchestrators orchestrators
	workers       workers
	orphans       orphans
}

// Stats are the counters of a [Service].
type Stats struct {
	// Triggered counts the messages for launchable identities, Started the launches that were
	// created, and OverBudget those that a budget deferred.
	Triggered, Started, OverBudget atomic.Uint64
	// Assigned counts the assignments to local orchestrators, and Arrived the workers that
	// connected. Retried and Failed count the launches that were requeued or failed when due.
	Assigned, Arrived, Retried, Failed atomic.Uint64
}

const (
	defaultDeadline = time.Minute
	defaultGrace    = 30 * time.Second
	defaultAttempts = 3
	// callTimeout bounds one store operation.
	callTimeout = 5 * time.Second
)

// New starts a service. Its first sweep finds the backlogs that arose earlier.
func New(o Options) *Service {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Interrupted == nil {
		o.Interrupted = func(time.Time) bool { return false }
	}
	o.StartDeadline = cmp.Or(o.StartDeadline, defaultDeadline)
	o.GraceWindow = cmp.Or(o.GraceWindow, defaultGrace)
	o.MaxAttempts = cmp.Or(o.MaxAttempts, defaultAttempts)
	s := &Service{o: o}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.checks.init()
	s.sweeps.wake = make(chan struct{}, 1)
	s.orchestrators.wake = make(chan struct{}, 1)
	s.workers.wake = make(chan struct{}, 1)
	s.stops = []func(){o.Presence.Listen(kindQueued, func(presence.Notice) { s.orchestrators.signal() })}
	o.Registry.OnChange(func() { s.Sweep() })
	s.wg.Go(s.runChecks)
	s.wg.Go(s.runSweeps)
	s.wg.Go(s.runAssignments)
	s.wg.Go(s.runOrphans)
	s.wg.Go(s.runWorkers)
	s.wg.Go(s.runUnclaimed)
	return s
}

// Stats returns the counters.
func (s *Service) Stats() *Stats { return &s.stats }

// Close stops the service. All sessions must have ended. It does nothing on a nil Service.
func (s *Service) Close() {
	if s == nil {
		return
	}
	for _, stop := range s.stops {
		stop()
	}
	s.o.Registry.OnChange(nil)
	s.storeEnds()
	s.closeMu.Lock()
	s.closed = true
	s.closeMu.Unlock()
	s.cancel()
	s.wg.Wait()
}

// spawn runs f in a goroutine that Close waits for. It does nothing after Close.
func (s *Service) spawn(f func()) {
	s.closeMu.RLock()
	defer s.closeMu.RUnlock()
	if !s.closed {
		s.wg.Go(f)
	}
}

// every calls f at each interval and at each signal on wake, until the service closes.
func (s *Service) every(interval time.Duration, wake <-chan struct{}, f func()) {
	tick := time.NewTicker(interval)
	defer tick.Stop()
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-tick.C:
		case <-wake:
		}
		f()
	}
}

func (s *Service) storeContext() (context.Context, context.CancelFunc) {
	return context.WithTimeout(s.ctx, callTimeout)
}

// elected reports whether this gateway has the lowest id, and so runs the cluster-wide jobs. It
// is false while presence is uncertain. Two gateways may briefly both be elected, which is safe
// because the store guards every change.
func (s *Service) elected() bool {
	list, certain := s.o.Presence.Instances()
	if !certain {
		return false
	}
	self := s.o.Presence.Self().ID
	for _, i := range list {
		if i.ID < self {
			return false
		}
	}
	return true
}

func signal(wake chan struct{}) {
	select {
	case wake <- struct{}{}:
	default:
	}
}
