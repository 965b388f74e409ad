// Package taskevent writes the stored events of tasks and streams them to subscribers on any
// gateway. It decides neither permissions nor transitions; packages access and machine do.
//
// A task's events have consecutive sequence numbers (seq). [Service.Append] numbers a worker's
// output from a cached end of the history, and stores it in a group commit. Every transition
// also takes the next seq. The store therefore rejects the append of a worker whose turn has
// ended, without a read before each write.
//
// A subscription is a cursor into the stored events. One goroutine serves all subscriptions
// (serve.go): from memory if the next events have just arrived, and otherwise from the store. A follower
// (follow.go) is the base protocol's subscription, which gets the transitions. A gateway sends its
// writes (update.go) to the gateways that need them (watch.go). One poll covers lost notices.
//
// A live subscription also gets text before it is stored (live.go, livereader.go). A reader of events
// that the database has lost gets a reset (lost.go).
//
// Its goroutines are one for each request in flight, two group commits while writes wait, one that serves all
// subscriptions, and their poll.
package taskevent

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/batch"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
)

// Presence lists the other gateways and sends them notices.
type Presence interface {
	presence.Directory
	presence.Notices
}

// Reserve admits bytes of events, which bring a task's history to a total, against the workspace's
// storage quota. Unless it fails, the caller calls done when the store has answered.
type Reserve func(ctx context.Context, workspace string, bytes, total int64) (done func(), err error)

// Options configure a [Service]. Store, Presence, Logger and Now are required.
type Options struct {
	Store    store.Tasks
	Presence Presence
	// Reserve is nil if there is no quota.
	Reserve Reserve
	// HasRoom estimates whether the quota has room for bytes of events. It must not block.
	HasRoom func(workspace string, bytes int64) bool
	// OnReader gets the id of a task that has a new reader on any gateway. It must not block.
	OnReader func(id string)
	// OnRemote gets the transitions that other gateways store for the tasks of this one's workers, and
	// some others, unless a notice is lost. It must not block.
	OnRemote func(*Transition)
	// Supersede stores the events of [Service.Superseding]. If it returns a [*wireerr.Error] or is nil, a
	// reader of lost events gets ERR_OUT_OF_RANGE.
	Supersede func(ctx context.Context, id string, seq int64) error
	// OnMissing gets the id of a task that no longer exists, before its readers learn so.
	OnMissing func(ctx context.Context, id string) error
	// OnOutput gets the events that an append has stored. It may be nil, and does not block.
	OnOutput func(*store.Task, []store.TaskEvent)
	// ExplainQueues returns why some calls are queued, by id. It may omit any of them.
	ExplainQueues func(ctx context.Context, calls []*store.Task) map[string]QueueReason
	// RoomReason is not empty for a running call that waits for room. It must not block, and may be nil.
	RoomReason func(*store.Task) string
	Logger     *slog.Logger
	Now        func() time.Time
}

// Service writes and streams task events on one gateway. It is safe for concurrent use, and
// must be closed.
type Service struct {
	o      Options
	self   string // this gateway's instance id
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup
	stops  []func()

	tails      tails
	commits    batch.Queue[*pending]
	hub        hub
	followers  followers
	watchers   watchers
	restarting chan struct{} // a semaphore of maxRestarting
	repairs    chan struct{} // a semaphore of maxRepairs
}

const (
	// storeTimeout bounds a store call that no request owns.
	storeTimeout = 5 * time.Second
	// pollEvery is how often idle subscriptions read the store and all are
	// authorised again.
	pollEvery = 2 * time.Second
)

// New returns a service that runs until it is closed.
func New(o Options) *Service {
	if o.Reserve == nil {
		o.Reserve = func(context.Context, string, int64, int64) (func(), error) { return func() {}, nil }
	}
	if o.OnRemote == nil {
		o.OnRemote = func(*Transition) {}
	}
	if o.OnReader == nil {
		o.OnReader = func(string) {}
	}
	if o.HasRoom == nil {
		o.HasRoom = func(string, int64) bool { return true }
	}
	if o.Supersede == nil {
		o.Supersede = func(_ context.Context, _ string, seq int64) error { return lostEvent(seq) }
	}
	if o.OnMissing == nil {
		o.OnMissing = func(context.Context, string) error { return nil }
	}
	s := &Service{o: o, self: o.Presence.Self().ID, restarting: make(chan struct{}, maxRestarting), repairs: make(chan struct{}, maxRepairs)}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.commits.Flush = s.flush
	s.tails.init()
	s.hub.init()
	s.watchers.init()
	s.stops = []func(){
		o.Presence.Listen(kindUpdates, s.onUpdates),
		o.Presence.Listen(kindWatch, s.onWatch),
	}
	s.wg.Go(s.serve)
	s.wg.Go(func() { s.tick(s.poll) })
	s.wg.Go(func() { s.tick(s.renewWatches) }) // a slow store must not delay it
	return s
}

// Close stops the service and waits for its goroutines. All requests must have ended.
func (s *Service) Close() {
	for _, stop := range s.stops {
		stop()
	}
	s.cancel()
	s.commits.Wait()
	s.wg.Wait()
}

func (s *Service) tick(job func()) {
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-tick.C:
			job()
		}
	}
}

func (s *Service) warn(what string, err error) {
	if s.ctx.Err() == nil {
		s.o.Logger.Warn(what, "error", err)
	}
}
