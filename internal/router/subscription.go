package router

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/backlog"
	"github.com/aether-gateway/gateway/internal/delay"
	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/pool"
	"github.com/aether-gateway/gateway/internal/presence"
	"github.com/aether-gateway/gateway/internal/retry"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/filter"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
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
	if reads.DeadLetters {
		r.noticeReaders.add(s)
	}
	r.register(s)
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

// openEvents adds the workflow engine's inboxes. Positions belong to the
// event addresses. An engine for all workspaces reads each partition as a
// whole and keeps one position in it; both kinds heed each other's.
func (s *Subscription) openEvents(ctx context.Context) error {
	set := s.reads.Events
	if set.IsEmpty() {
		return nil
	}
	for _, p := range s.r.parts { // first: verifying may lower the positions
		if _, err := p.index.Verify(ctx); err != nil {
			return fmt.Errorf("backlog index of event addresses: %w", err)
		}
	}
	rows, err := s.r.positions.PositionsUnder(ctx, address.EventPrefix)
	if err != nil {
		return fmt.Errorf("positions of event addresses: %w", err)
	}
	at := map[string]uint64{}
	for _, row := range rows {
		at[row.Address] = row.Position
	}
	if !set.IsAll() {
		for _, ws := range set.Names() {
			if err := s.openEvent(ctx, address.EventPrefix+ws, at); err != nil {
				return err
			}
		}
		return nil
	}
	for _, p := range s.r.parts {
		if err := s.openAnyEvent(ctx, p, at); err != nil {
			return err
		}
	}
	return nil
}

// openEvent adds the inbox of one event address. It continues after the other kind of
// engine if that has come further.
func (s *Subscription) openEvent(ctx context.Context, topic string, at map[string]uint64) error {
	p := s.r.partitionOf(topic)
	o, err := s.begin(ctx, topic, p)
	if err != nil {
		return err
	}
	if all, ok := at[backlog.AllEventsKey(p.id)]; ok && (!o.known || all > o.position) {
		o.position, o.known = all, true
	}
	s.add(p, topic, topic, o)
	return nil
}

// openAnyEvent adds the inbox of all event addresses of a partition. It skips what
// the other kind of engine has consumed.
func (s *Subscription) openAnyEvent(ctx context.Context, p *partition, at map[string]uint64) error {
	key := backlog.AllEventsKey(p.id)
	o, err := s.begin(ctx, key, p)
	if err != nil {
		return err
	}
	in := s.add(p, address.AllEvents, key, o)
	in.Skip = func(topic []byte, position uint64) bool {
		done, ok := at[string(topic)]
		return int64(position) <= backlog.ConsumedUpTo(done, ok, o.generation)
	}
	return nil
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

// leaveTimeout is how long a session that ends waits for the tail to show
// what it was given live (delivery rule S7); hurriedTimeout if another waits
// for its place.
const (
	leaveTimeout   = time.Second
	hurriedTimeout = 200 * time.Millisecond
)

// Leaving is how a session leaves.
type Leaving struct {
	// End says whether the client closed its stream, was lost, or may reconnect.
	End retry.End
	// Settle is called when the mailbox takes nothing more and before positions
	// are read; it may be nil.
	Settle func()
	// Hurry says that another waits for its place.
	Hurry bool
	// Left, if set, is told what the session was done with, before that is
	// committed. It is not told of one that has lost its lease: that is nobody's
	// business any more.
	Left func(watermark []byte)
}

// Leave ends the subscription: nothing more is delivered, what is done is
// committed, unless the lease is lost. The lease may be freed afterwards.
func (s *Subscription) Leave(ctx context.Context, how Leaving) {
	s.r.unregister(s)
	s.r.noticeReaders.remove(s)
	s.leaveShared()
	for _, in := range s.inboxes {
		in.Stop()
	}
	s.SetPrefetch(pool.Prefetch{})
	if !s.reads.Lease.Lost() {
		s.awaitTail(ctx, how.Hurry)
	}
	s.box.Close()
	s.again.Close()
	s.saves.Close()
	if how.Settle != nil {
		how.Settle()
	}
	if s.worker != nil {
		if recorded := s.worker.Leave(how.End); !how.Hurry {
			defer func() {
				select {
				case <-recorded:
				case <-ctx.Done():
				}
			}()
		}
	}
	for _, in := range s.inboxes {
		if err := in.leaveRetries(ctx, how); err != nil {
			s.r.log.Warn("storing the retries of an ended session failed; its messages will be redelivered", "address", in.Address, "error", err)
		}
	}
	again := make([]handed, len(s.inboxes))
	for i, in := range s.inboxes {
		// Until the commit all may come again. What does so after it is asked for
		// before it: the watermark may rise in between.
		s.r.repeats.set(in.Address, in.handed(none))
		again[i] = in.handed(in.watermark())
	}
	s.r.lowerPositions(ctx, s)
	finals, apart, err := s.finals(ctx)
	if how.Left != nil && !s.reads.Lease.Lost() {
		how.Left(s.done().encode())
	}
	s.detach()
	if len(finals)+apart == 0 {
		return
	}
	if len(finals) > 0 {
		err = errors.Join(err, s.r.positions.Commit(ctx, finals))
	}
	if err != nil {
		s.r.stats.CommitFailures.Add(1)
		s.r.log.Warn("committing the positions of an ended session failed; its last messages will be redelivered", "error", err)
		return
	}
	if s.reads.Lease.Lost() {
		return // nothing was committed, or not for certain
	}
	for i, in := range s.inboxes {
		s.r.repeats.set(in.Address, again[i])
	}
	s.r.stats.Commits.Add(uint64(len(finals) + apart))
}

// awaitTail waits until the log has shown every live delivery, so that those
// that are done have a position that can be committed, and until the dead-letter
// log has what was refused for the last time. Who fell back while they
// were on their way reads on to find them; it takes nothing else any more.
func (s *Subscription) awaitTail(ctx context.Context, hurry bool) {
	limit := leaveTimeout
	if hurry {
		limit = hurriedTimeout
	}
	deadline := time.NewTimer(limit)
	defer deadline.Stop()
	again := time.NewTicker(leaveTimeout / 50) // a reader may let go of it
	defer again.Stop()
	for _, in := range s.inboxes {
		for {
			if in.Behind() {
				in.p.feed(in)
			}
			shown := in.p.nextEntry()
			if !in.p.expecting(in) && s.dying.Load() == 0 {
				break
			}
			if s.reads.Lease.Lost() {
				return
			}
			select {
			case <-shown:
			case <-again.C:
			case <-deadline.C:
				return
			case <-ctx.Done():
				return
			}
		}
	}
}

func (p *partition) expecting(in *inbox) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return in.Expecting(p.seen)
}

// commits returns the positions worth committing: those that moved by a
// delivery of their own.
// None of a lost lease (delivery rule L2).
func (s *Subscription) commits() []store.Commit {
	if s.reads.Lease.Lost() {
		return nil
	}
	var list []store.Commit
	for _, in := range s.inboxes {
		generation, ok := in.generation()
		if !ok || !in.Due() {
			continue
		}
		position := in.watermark()
		switch {
		case position == none:
		case in.retries.PassedBy(position):
			in.commitPastRetries()
		case in.Committing(position):
			list = append(list, in.commitOf(position, generation))
		}
	}
	return list
}

// handed says up to where messages come again, if what is done up to the
// watermark does not.
func (in *inbox) handed(watermark int64) handed {
	in.p.mu.Lock()
	seen := in.p.seen
	in.p.mu.Unlock()
	return handed{in.Handed(watermark), in.HandedLive(seen)}
}

func (in *inbox) watermark() int64 {
	in.p.mu.Lock()
	at := in.p.tailAt
	in.p.mu.Unlock()
	return in.Watermark(at)
}
