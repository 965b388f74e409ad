package router

import (
	"context"
	"errors"
	"math"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/filter"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Reads describes what a session subscribes to.
type Reads struct {
	// Exclusive addresses belong to this session alone. Each has a committed position.
	Exclusive []string
	// Shared addresses deliver the messages that arrive from now on.
	Shared []string
	// Recover keeps bookmarks for the shared addresses. With Received, which may be nil, those first deliver
	// the messages that an earlier session has missed.
	Recover  bool
	Received *Received
	// Workers is the pool in which the session is a worker. It may be empty.
	Workers string
	// Prefetch is the worker's first prefetch; nil means none. Durable makes its pool
	// durable. DurableOnceTaking does so when the worker first asks for a job, unless the pool's
	// declaration or the address quota forbids it.
	Prefetch          *pool.Prefetch
	Durable           bool
	DurableOnceTaking bool
	// Instance identifies the client process if it negotiated the jobs extension.
	// Resumed reports that the session continues an earlier one.
	Instance string
	Resumed  bool
	// DeadLetters asks for a notice of each of its messages that is dead-lettered.
	DeadLetters bool
	// Events are the workspaces whose event addresses the session reads.
	Events acl.WorkspaceSet
	// Metrics limits the metrics that the session gets to those of some workspaces, unless it is empty.
	Metrics acl.WorkspaceSet
	// Identity is the session's identity. It recognises the session's own broadcasts.
	Identity string
	// Workspace is the session's workspace. Its quota counts the session's rows, and only its
	// progress updates reach the session. For a session without one, Covers reports whether the updates
	// of a workspace may name it as their recipient. Covers may be nil, and must not block.
	Workspace string
	Covers    func(workspace string) bool
	// Echo asks for the session's own broadcasts.
	Echo bool
	// Filters are the first filters; [Subscription.Filter] changes them.
	Filters *filter.Set
	// Observer is the session's principal. It decides which pools the session may watch, and whose progress a user gets.
	Observer acl.Principal
	// Lease fences the session's commits.
	Lease presence.Lease
	// Watermark comes from the predecessor whose lease the session took over. Exact reports that
	// the predecessor had stopped when it was saved (delivery rule L4).
	Watermark []byte
	Exact     bool
}

// Subscription is the receiving half of a session.
type Subscription struct {
	r             *Router
	box           *delivery.Mailbox
	reads         Reads
	inherited     watermark // from the predecessor
	history       string    // of the store, when the session began
	inboxes       []*inbox
	listens       []listening
	worker        *pool.Worker         // nil outside a pool
	jobs          *delivery.Inbox      // of worker
	watchers      []*broadcast.Watcher // by partition; nil if it watches no pools
	recipient     *broadcast.Recipient
	retryQueue    *delay.Queue // delivers and dead-letters the retries of the inboxes
	saveQueue     *delay.Queue // stores them
	deadLettering atomic.Int32 // retries that are being dead-lettered
}

// Subscribe subscribes a session to all its addresses, or to none. Deliveries go to box. After a
// success, the caller must call [Subscription.Leave].
func (r *Router) Subscribe(ctx context.Context, box *delivery.Mailbox, reads Reads) (*Subscription, error) {
	s := &Subscription{r: r, box: box, reads: reads, history: r.store.History(), retryQueue: delay.NewQueue(r.spawn), saveQueue: delay.NewQueue(r.spawn)}
	s.inherit()
	_ = r.commitLate(ctx, reads.Identity) // a failure causes redeliveries, and no loss
	for _, address := range reads.Exclusive {
		if err := s.open(ctx, address); err != nil {
			return nil, err
		}
	}
	if err := s.openEvents(ctx); err != nil {
		return nil, err
	}
	for _, in := range s.inboxes {
		if err := in.p.attach(in); err != nil {
			s.detach()
			return nil, err
		}
	}
	if err := s.prepare(ctx); err != nil {
		s.retryQueue.Close()
		s.saveQueue.Close()
		s.detach()
		return nil, err
	}
	s.joinShared(ctx)
	r.subs.add(s)
	for _, in := range s.inboxes {
		in.p.mu.Lock()
		in.p.startReading(in)
		in.p.mu.Unlock()
	}
	if r.presence != nil && fenced(reads.Lease) {
		r.presence.Activate(ctx, reads.Lease)
	}
	return s, nil
}

// prepare does the steps of a subscription that need the store.
func (s *Subscription) prepare(ctx context.Context) error {
	for _, in := range s.inboxes {
		if err := s.locate(ctx, in); err != nil {
			return err
		}
		in.resumeRetries()
	}
	if s.reads.Workers == "" {
		return nil
	}
	return s.joinPool(ctx)
}

// open adds the inbox of one exclusive address, at its committed position.
func (s *Subscription) open(ctx context.Context, address string) error {
	p := s.r.partitionOf(address)
	o, err := s.begin(ctx, address, p)
	if err != nil {
		return err
	}
	s.add(p, address, address, o)
	return nil
}

func (s *Subscription) add(p *partition, topic, key string, o startPoint) *inbox {
	in := &inbox{Inbox: s.box.NewInbox(key, key, o.position, backlog.ConsumedUpTo(o.position, o.known, o.log.Generation) != none), p: p, sub: s, topic: topic, hash: history.Hash(topic), start: o, savedDelivered: none}
	in.Owner = in
	in.feed.Store(newFeed(in))
	in.intact.Store(math.MaxInt64)
	in.Now, in.Expired = s.r.nowMS, p.expired
	in.Void = in.noteWithheld(s.r.workspaces.Obsolete(topic))
	in.Ballot = p.ballot
	in.Withholds, in.Postpone = s.r.withholds, in.postpone
	in.Done, in.Paused, in.fetcher = in.retryDone, in.isFull, p.history.NewFetcher()
	in.Narrow(p.excluded(s.reads.Filters.Of(topic)))
	earlier := s.r.redeliveries.get(key)
	in.Repeats, in.RepeatsSeq = earlier.position, earlier.seq
	in.target = target{inbox: in}
	s.inboxes = append(s.inboxes, in)
	return in
}

// ErrTaken reports that another session of this gateway still reads an exclusive address. That
// session has lost its lease and is about to end.
var ErrTaken = errors.New("router: the address is read by another session")

// attach makes the inbox known to senders and to the tail.
func (p *partition) attach(in *inbox) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case in.topic == address.AllEvents && p.allEvents == nil:
		p.allEvents = in
	case in.topic != address.AllEvents && p.targets[in.topic] == nil:
		p.targets[in.topic] = &in.target
	default:
		return ErrTaken
	}
	if in.At() > p.tailAt {
		p.addSuspect(in)
	}
	return nil
}

func (p *partition) detach(in *inbox) {
	p.mu.Lock()
	// A periodic commit may still hold the subscription.
	in.Detach(p.tailAt)
	if p.allEvents == in {
		p.allEvents = nil
	}
	if t := p.targets[in.topic]; t != nil && t.inbox == in {
		delete(p.targets, in.topic)
		p.offline.Drop(in.topic) // it lacks the messages that arrived during the session
	}
	p.forgetSuspect(in)
	for i, other := range p.holding {
		if other == in {
			p.holding = append(p.holding[:i], p.holding[i+1:]...)
			break
		}
	}
	p.mu.Unlock()
	p.picks.remove(in.feed.Load())
	p.reader.remove(in.feed.Load())
}

func (s *Subscription) detach() {
	for _, in := range s.inboxes {
		in.p.detach(in)
	}
}
