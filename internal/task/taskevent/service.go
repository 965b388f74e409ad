// Package taskevent writes the stored events of tasks and streams them to subscribers on any
// gateway. It decides neither permissions nor transitions; package task does.
//
// A task's events have consecutive sequence numbers (seq). [Service.Append] numbers a worker's
// output from a cached end of the history, and stores it in a group commit. Every transition
// also takes the next seq. The store therefore rejects the append of a worker whose turn has
// ended, without a read before each write.
//
// A subscription is a cursor into the stored events. One goroutine serves all subscriptions
// (serve.go): from memory if this gateway has just stored the next events, and otherwise from
// the store. Notices between gateways only wake subscribers. A follower (follow.go) is the base
// protocol's subscription, which gets the notices of transitions. One poll covers lost notices for both.
package taskevent

import (
	"context"
	"log/slog"
	"strings"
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

// Options configure a [Service]. All but Reserve and OnRemote are required.
type Options struct {
	Store    store.Tasks
	Presence Presence
	// Reserve is nil if there is no quota.
	Reserve Reserve
	// OnRemote gets the transitions that other gateways store, unless a notice is lost. It must not block.
	OnRemote func(*Transition)
	Logger   *slog.Logger
	Now      func() time.Time
}

// Service writes and streams task events on one gateway. It is safe for concurrent use, and
// must be closed.
type Service struct {
	o      Options
	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup
	stops  []func()

	tails      tails
	commits    batch.Queue[*pending]
	hub        hub
	followers  followers
	restarting chan struct{} // a semaphore of maxRestarting
}

const (
	// kindAppended is the notice of new events. Its payload is task ids, separated
	// by spaces.
	kindAppended = "task.appended"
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
	s := &Service{o: o, restarting: make(chan struct{}, maxRestarting)}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	s.commits.Flush = s.flush
	s.tails.init()
	s.hub.init()
	s.stops = []func(){
		o.Presence.Listen(kindAppended, func(n presence.Notice) { s.wake(strings.Fields(string(n.Payload))...) }),
		o.Presence.Listen(kindChanged, s.onTransition),
	}
	s.wg.Go(s.serve)
	s.wg.Go(s.tick)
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

func (s *Service) tick() {
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-tick.C:
			s.tails.evict()
			s.poll()
		}
	}
}

// Announce wakes a task's subscribers on all gateways. It does not block.
func (s *Service) Announce(id string) {
	s.wake(id)
	s.notify([]string{id})
}

// notify wakes subscribers on the other gateways. The poll replaces a lost notice.
func (s *Service) notify(ids []string) {
	if len(ids) > 0 && !s.alone() {
		_ = s.o.Presence.Send("", kindAppended, []byte(strings.Join(ids, " ")))
	}
}

// alone reports whether this gateway is certainly the only one.
func (s *Service) alone() bool {
	list, certain := s.o.Presence.Instances()
	return certain && len(list) < 2
}

func (s *Service) warn(what string, err error) {
	if s.ctx.Err() == nil {
		s.o.Logger.Warn(what, "error", err)
	}
}
