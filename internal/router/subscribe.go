package router

import (
	"context"
	"errors"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/backlog"
	"github.com/aether-gateway/gateway/internal/delay"
	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/pool"
	"github.com/aether-gateway/gateway/internal/presence"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/filter"
	"github.com/aether-gateway/gateway/internal/router/history"
)

// GapReason says why messages may be missing.
type GapReason uint8

// The reasons, as in aether.v1.HistoryGap.
const (
	GapRetention GapReason = 1
	GapLagged    GapReason = 2
	GapRecreated GapReason = 3
	GapDamaged   GapReason = 4
)

// Gap is a hole in what a session gets of an address.
type Gap struct {
	Topic        string
	Reason       GapReason
	FirstMissing uint64
	HasFirst     bool
}

// Reads is what a session is subscribed to.
type Reads struct {
	// Exclusive addresses belong to this session alone; each has a position
	// that is kept under its own name.
	Exclusive []string
	// Shared addresses reach it from now on.
	Shared []string
	// Workers is the address whose messages it competes for; may be empty.
	Workers string
	// Prefetch is the worker's first prefetch; nil means none. Durable makes its pool
	// durable.
	Prefetch *pool.Prefetch
	Durable  bool
	// Instance identifies the client process if it negotiated the jobs extension.
	// Resumed reports that the session continues an earlier one.
	Instance string
	Resumed  bool
	// DeadLetters asks for a notice of each of its messages that is dead-lettered.
	DeadLetters bool
	// Events are the workspaces whose event addresses it reads.
	Events acl.WorkspaceSet
	// Identity is the session's identity string; its own broadcasts are
	// recognised by it.
	Identity string
	// Workspace is whose quota counts what is kept of the session, and where the
	// session is: progress of other workspaces is not for it. Anywhere says that
	// it is in none, and may get what is addressed to it from all.
	Workspace string
	Anywhere  bool
	// Echo asks for its own broadcasts.
	Echo bool
	// Filters are what it takes of all that; [Subscription.Filter] changes them.
	Filters *filter.Set
	// Observer is who observes, if the filters ask for that.
	Observer acl.Principal
	// Lease is what it acts under: what is lost commits nothing more.
	Lease presence.Lease
	// Watermark is what its predecessor left, if it took the lease over; Exact
	// says that the predecessor had stopped before that (delivery rule L4).
	Watermark []byte
	Exact     bool
	// Gap is told what is missing. It must not block.
	Gap func(Gap)
}

// Subscription is the receiving half of a session.
type Subscription struct {
	r         *Router
	box       *delivery.Mailbox
	reads     Reads
	left      watermark // by the predecessor
	inboxes   []*inbox
	listens   []listening
	worker    *pool.Worker         // nil: it is in no pool
	jobs      *delivery.Inbox      // of worker
	watchers  []*broadcast.Watcher // by partition; nil if it watches no pools
	recipient *broadcast.Recipient
	again     *delay.Queue // delivers and dead-letters the retries of the inboxes
	saves     *delay.Queue // stores them
	dying     atomic.Int32 // retries on their way to the dead-letter log
}

// Subscribe makes all subscriptions or none. Deliveries go to box from now
// on. The caller must call [Subscription.Leave].
func (r *Router) Subscribe(ctx context.Context, box *delivery.Mailbox, reads Reads) (*Subscription, error) {
	s := &Subscription{r: r, box: box, reads: reads, again: delay.NewQueue(r.spawn), saves: delay.NewQueue(r.spawn)}
	s.inherit()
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
		s.again.Close()
		s.saves.Close()
		s.detach()
		return nil, err
	}
	s.joinShared()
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

func (s *Subscription) add(p *partition, topic, key string, o origin) *inbox {
	in := &inbox{Inbox: s.box.NewInbox(key, key, o.position, backlog.ConsumedUpTo(o.position, o.known, o.generation) != none), p: p, sub: s, topic: topic, hash: history.Hash(topic), origin: o, marked: none}
	in.Owner, in.key = in, key
	in.Now, in.Expired = s.r.nowMS, p.expired
	in.Void = s.r.workspaces.Obsolete(topic)
	in.Ballot = p.ballot
	in.Done, in.Paused, in.fetcher = in.retryDone, in.retries.Full, p.history.NewFetcher()
	in.Narrow(p.excluded(s.reads.Filters.Of(topic)))
	earlier := s.r.repeats.get(key)
	in.Repeats, in.RepeatsSeq = earlier.position, earlier.seq
	in.target = target{inbox: in}
	s.inboxes = append(s.inboxes, in)
	return in
}

// ErrTaken is returned by [Router.Subscribe] while another session of this
// gateway reads an exclusive address: one that has lost its lease and is about
// to end.
var ErrTaken = errors.New("router: the address is read by another session")

// attach makes the inbox known to senders and to the tail.
func (p *partition) attach(in *inbox) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case in.topic == address.AllEvents && p.wild == nil:
		p.wild = in
	case in.topic != address.AllEvents && p.targets[in.topic] == nil:
		p.targets[in.topic] = &in.target
	default:
		return ErrTaken
	}
	if in.At() > p.tailAt {
		p.suspectEnd(in)
	}
	return nil
}

func (p *partition) detach(in *inbox) {
	p.mu.Lock()
	// A periodic commit may still hold the subscription.
	in.Detach(p.tailAt)
	if p.wild == in {
		p.wild = nil
	}
	if t := p.targets[in.topic]; t != nil && t.inbox == in {
		delete(p.targets, in.topic)
	}
	p.forgetSuspect(in)
	for i, other := range p.holding {
		if other == in {
			p.holding = append(p.holding[:i], p.holding[i+1:]...)
			break
		}
	}
	p.mu.Unlock()
	p.reader.remove(in)
}

func (s *Subscription) detach() {
	for _, in := range s.inboxes {
		in.p.detach(in)
	}
}

func (s *Subscription) gap(g Gap) {
	if s.reads.Gap != nil {
		s.reads.Gap(g)
	}
}
