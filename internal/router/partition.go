package router

import (
	"bytes"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/limits/usage"
	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// publishLinger lets a live delivery reach its receiver before the writer wakes.
	publishLinger = 50 * time.Microsecond
	// barrierInterval is the period of the router's clock, and the delay before a lost barrier
	// record is written again.
	barrierInterval = time.Second
	// tailTimeout is how long the tail may lag behind the confirmations before it is reopened.
	tailTimeout = 5 * time.Second
	// lagTolerance is how long it may lag before the partition counts as unreadable.
	lagTolerance = 2 * time.Second
	// offlineShare is the size of the entry cache divided by that of the offline cache.
	offlineShare = 4
)

// none is the position before the first.
const none = history.None

// partition is one partition of the log on this gateway.
//
// Its lock orders the numbering of envelopes, live delivery, the tail's deliveries and joining
// sessions. It is never held over I/O. "The lock" in the comment of a method means this one.
type partition struct {
	r       *Router
	id      int
	writer  *streams.Writer[pending]
	tail    *streams.Tail
	reader  catchUpReader
	history *history.Log

	mu        sync.Mutex
	seq       uint64 // the last sequence number assigned
	tailSeq   uint64 // the last own sequence number that the tail has read
	storedSeq uint64 // the last own sequence number that the log has confirmed
	tailAt    int64  // the position that the tail has reached
	overtaken bool   // retention may have removed the entries before the tail's next one
	startAt   int64  // the position of this gateway's first barrier record
	cache     history.Cache
	offline   *history.Offline
	// liveAllowed reports that live delivery is possible (delivery rule M3). liveAfter is seq at
	// the moment when it became so.
	liveAllowed    bool
	liveAfter      uint64
	openingBarrier uint64 // its sequence number, since the tail last opened; 0: not written
	barrierSeq     uint64 // of the last barrier record, which was written at barrierAt
	barrierAt      time.Time
	ready          bool // the tail has read an opening barrier at least once
	// lookbacks counts the lookbacks that timed out.
	lookbacks         int
	lookbackSince     time.Time // since when the log has been available to the present lookback
	sawForeignBarrier bool
	foreignPlacement  string // the last mismatching fingerprint that was logged
	upSince           time.Time
	lagSince          time.Time // since when the tail has read none of the confirmed entries
	lagSeq            uint64    // tailSeq at that time
	lagAt             int64     // tailAt at the last tick
	lagMoved          time.Time // when that last changed

	// soundAt is the tail's position when live delivery was last allowed. unread are sequence numbers
	// of confirmed messages that the tail has yet to read, one per entry, oldest first. soundSeq is the
	// last one that was confirmed while live delivery was allowed.
	soundAt  int64
	unread   []uint64
	soundSeq uint64
	// rewinds are the positions that the partition was moved back to, one per loss of the log.
	rewinds   []int64
	landmarks landmarks

	// recent is nil unless sessions have recovered broadcasts lately. They cannot recover from a position
	// before intactFrom.
	recent     *recentBroadcasts
	intactFrom int64

	comparing atomic.Bool // checkForRewind is running
	crowded   atomic.Bool // the picker has left a dense crowd to the reader
	picks     pickQueue

	entryRead chan struct{} // closed at the next entry; nil without a waiter

	targets   map[string]*target
	allEvents *inbox   // reads the event addresses that have no target
	holding   []*inbox // inboxes whose live messages wait for the tail (delivery rule S2)
	ids       dedup.Table[waitingRetry]
	verdicts  *dedup.Verdicts // of ids; needs no lock
	// deliveredUnstored holds the ids of sends that were delivered live and then failed.
	deliveredUnstored fifo.Map[dedup.Key, struct{}]
	queues            sendQueues
	tailWait          tailWait
	tailUp            precondition // liveAllowed holds
	pools             poolStatuses
	addressLookups    addressLookups
	// suspects are the inboxes with a position beyond the tail (delivery rule C2).
	suspects []suspect
	watchers broadcast.Watchers
	inspect  inspect.Partition
	// unknown holds the sends that were answered with an unknown outcome, until they are stored.
	// The writer's bound on unconfirmed entries bounds it.
	unknown map[uint64]struct{}

	index    *backlog.Index
	contents backlog.Contents // of the tail's current entry

	keeper *keeper.Partition // may be nil
	usage  *usage.Partition  // nil: bytes are not counted

	scratch  []byte
	tailView envelope.View // owned by the tail's goroutine
	liveView envelope.View
}

// target is the receiver of an address on this gateway. Exactly one field is set.
type target struct {
	inbox   *inbox
	topic   *broadcast.Topic
	workers *poolReader
}

var eventPrefixBytes = []byte(address.EventPrefix)

// find returns the receiver of an address, or nil. The lock is held.
func (p *partition) find(address []byte) *target {
	if t, ok := p.targets[string(address)]; ok {
		return t
	}
	if p.allEvents != nil && bytes.HasPrefix(address, eventPrefixBytes) {
		return &p.allEvents.target
	}
	return nil
}

// findString is find for a string.
func (p *partition) findString(topic string) *target {
	if t, ok := p.targets[topic]; ok {
		return t
	}
	if p.allEvents != nil && strings.HasPrefix(topic, address.EventPrefix) {
		return &p.allEvents.target
	}
	return nil
}

// liveAt returns the inbox of an address if it can take a live delivery, or nil. The lock is held.
func (p *partition) liveAt(address string) *inbox {
	t := p.findString(address)
	if t == nil || t.inbox == nil || !p.liveAllowed || t.inbox.Fed() != delivery.FedByTail {
		return nil
	}
	return t.inbox
}

// deliverLive delivers an encoded message before it is stored, if the order allows it (delivery
// rules S2, S3). The lock is held.
func (p *partition) deliverLive(in *inbox, raw []byte, s *Sender) {
	liveAfter, eligible := s.liveEligible(p)
	if !eligible {
		return
	}
	liveAfter = max(liveAfter, in.liveAfter, p.liveAfter)
	if p.liveView.Parse(raw) != nil {
		return
	}
	if !in.Live(&p.liveView, raw, liveAfter, p.tailSeq) {
		in.Starve(p.tailAt)
		return
	}
	p.r.stats.Live.Add(1)
	if liveAfter > p.tailSeq && !in.holding {
		in.holding = true
		p.holding = append(p.holding, in)
	}
}

// locked calls f with the partition's lock held.
func (p *partition) locked(f func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	f()
}

func (r *Router) newPartition(id int, name string, slots history.Slots, o Options) *partition {
	p := &partition{r: r, id: id, tailAt: none, soundAt: none, targets: map[string]*target{}, unknown: map[uint64]struct{}{}}
	p.cache.Limit = o.CacheBytes
	p.offline = history.NewOffline(history.OfflineOptions{
		Limit: o.CacheBytes / offlineShare, MaxAge: o.Retention, MaxBytes: o.RetentionBytes, Elsewhere: r.heldElsewhere,
	})
	p.ids = dedup.NewTable[waitingRetry](o.MaxMessageIDs, o.Placement.Count())
	p.verdicts, p.deliveredUnstored = p.ids.Verdicts(), fifo.New[dedup.Key, struct{}](maxUnstored)
	p.reader.p = p
	p.history = history.New(r.ctx, p.withCopies(history.Options{
		Driver: o.Driver, Partition: id, Slots: slots, Spawn: r.spawn, Lock: &p.mu, Cache: &p.cache, TailAt: &p.tailAt,
		MaxAge: o.Retention, Now: r.now,
	}))
	p.openIndex()
	if r.quotas.usage != nil {
		p.usage = r.quotas.usage.Partition(id)
	}
	p.writer = streams.NewWriter(streams.WriterOptions[pending]{
		Driver: o.Driver, Partition: id, Name: name, Logger: r.log, Timeout: o.PublishTimeout,
		Linger: publishLinger, Lingers: func(i *pending) bool { return i.live },
		Settled: p.onOutcome, Follows: follows, FollowsKey: followsKey, Ordered: retriedInOrder, Voided: r.fencedSends,
	})
	return p
}

func (r *Router) partitionOf(name string) *partition { return r.parts[r.opts.Placement.Of(name)] }
