package router

import (
	"bytes"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/backlog"
	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/fifo"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/usage"
)

const (
	// publishLinger lets a live delivery reach its receiver before the writer wakes.
	publishLinger = 50 * time.Microsecond
	// markInterval is the period of the router's clock, and the delay before a barrier record is
	// written again.
	markInterval = time.Second
	// tailTimeout is how long the tail may lag behind the confirmations before it is reopened.
	tailTimeout = 5 * time.Second
	// lagTolerance is how long it may lag before the partition counts as unreadable.
	lagTolerance = 2 * time.Second
)

// none is the position before the first.
const none = history.None

// partition is one partition of the log as this gateway sees it.
//
// Its lock orders everything: the numbering of envelopes, live delivery, what
// the tail shows, and sessions that join. It is never held over I/O.
type partition struct {
	r       *Router
	id      int
	writer  *streams.Writer[pending]
	tail    *streams.Tail
	reader  reader
	history *history.Log

	mu      sync.Mutex
	seq     uint64 // the last origin_seq given
	seen    uint64 // the last own origin_seq that the tail has shown
	stored  uint64 // the last own origin_seq that is confirmed
	tailAt  int64  // what the tail has handed on
	startAt int64  // where this gateway began to write to the log
	recent  history.Cache
	// handover says that live delivery is possible (delivery rule M3); fence
	// is the last origin_seq given when it became so.
	handover bool
	fence    uint64
	marker   uint64 // the first marker of this opening of the tail; 0: not written
	markedAt time.Time
	ready    bool // a marker has come back once
	// lookbacks is how often the start was given a shorter way.
	lookbacks int
	marked    bool   // another process's marker has been shown
	strange   string // the last fingerprint that was complained of
	upSince   time.Time
	lagSince  time.Time // since when the tail shows nothing, although more is confirmed
	lagSeen   uint64    // what it had shown then
	lagAt     int64     // what it had handed on when the clock looked last
	lagMoved  time.Time // when that moved last

	lookingBack atomic.Bool // somebody compares the log with what was read

	shown chan struct{} // closed at the next entry; nil if nobody waits for it

	targets  map[string]*target
	wild     *inbox   // reads every event address without a target of its own
	holding  []*inbox // have messages that wait for a fence
	ids      dedup.Table[waitingRetry]
	verdicts *dedup.Verdicts // of ids; needs no lock
	// deliveredUnstored holds the ids of sends that were delivered live and then failed.
	deliveredUnstored fifo.Map[dedup.Key, struct{}]
	lines             lines
	// returning is what senders wait for that are new here (M2).
	returning returning
	pools     poolStatuses
	// suspects have positions beyond what the tail has shown (delivery rule C2);
	// at most the inboxes of this partition.
	suspects []suspect
	watchers broadcast.Watchers
	inspect  inspect.Partition
	// unknown holds what the sender was told may or may not be stored, until
	// it is stored; as many as the writer keeps unconfirmed.
	unknown map[uint64]struct{}

	index    *backlog.Index
	contents backlog.Contents // of the entry that the tail shows

	usage *usage.Partition // nil: bytes are not limited

	scratch []byte
	view    envelope.View // of the tail; the tail's goroutine only
	live    envelope.View // of senders, under mu
}

// target is who an address reaches on this gateway. One of the fields is set.
type target struct {
	inbox   *inbox
	topic   *broadcast.Topic
	workers *poolReader
}

var eventPrefixBytes = []byte(address.EventPrefix)

// find returns who reads an address here.
func (p *partition) find(address []byte) *target {
	if t, ok := p.targets[string(address)]; ok {
		return t
	}
	if p.wild != nil && bytes.HasPrefix(address, eventPrefixBytes) {
		return &p.wild.target
	}
	return nil
}

// findString is find for a string.
func (p *partition) findString(topic string) *target {
	if t, ok := p.targets[topic]; ok {
		return t
	}
	if p.wild != nil && strings.HasPrefix(topic, address.EventPrefix) {
		return &p.wild.target
	}
	return nil
}

// liveAt returns who reads an address here and is fed by the tail, nil if nobody
// is: whom a message may be handed to at once. The lock is held.
func (p *partition) liveAt(address string) *inbox {
	t := p.findString(address)
	if t == nil || t.inbox == nil || !p.handover || t.inbox.Fed() != delivery.FedByTail {
		return nil
	}
	return t.inbox
}

// handLive gives a message that is about to be stored to who is live at its
// address, if order allows it (delivery rules S2, S3). raw is
// its encoded form. The lock is held.
func (p *partition) handLive(in *inbox, raw []byte, s *Sender) {
	fence, eligible := s.eligible(p)
	if !eligible {
		return
	}
	fence = max(fence, in.fence, p.fence)
	if p.live.Parse(raw) != nil {
		return
	}
	if !in.Live(&p.live, raw, fence, p.seen) {
		in.Starve(p.tailAt)
		return
	}
	p.r.stats.Live.Add(1)
	if fence > p.seen && !in.holding {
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
	p := &partition{r: r, id: id, tailAt: none, targets: map[string]*target{}, unknown: map[uint64]struct{}{}}
	p.recent.Limit = o.RingBytes
	p.ids = dedup.NewTable[waitingRetry](o.Placement.Count())
	p.verdicts, p.deliveredUnstored = p.ids.Verdicts(), fifo.New[dedup.Key, struct{}](maxUnstored)
	p.reader.p = p
	p.history = history.New(r.ctx, history.Options{Driver: o.Driver, Partition: id, Slots: slots, Lock: &p.mu, Cache: &p.recent, TailAt: &p.tailAt})
	p.openIndex()
	if r.quotas.usage != nil {
		p.usage = r.quotas.usage.Partition(id)
	}
	p.writer = streams.NewWriter(streams.WriterOptions[pending]{
		Driver: o.Driver, Partition: id, Name: name, Logger: r.log, Timeout: o.PublishTimeout,
		Linger: publishLinger, Lingers: func(i *pending) bool { return i.live },
		Settled: p.settled, Follows: follows, FollowsKey: followsKey, Voided: r.voided,
	})
	return p
}

func (r *Router) partitionOf(name string) *partition { return r.parts[r.opts.Placement.Of(name)] }
