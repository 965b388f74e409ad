package forward

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// maxQueued and maxQueuedBytes bound a reader's queue, plus one entry. A full queue stops the tail.
	maxQueued      = 1024
	maxQueuedBytes = 4 << 20
	// maxBatch bounds the messages that a reader has in flight.
	maxBatch = 512
)

var errRewritten = errors.New("forward: the log has changed since routes last read it")

// reader forwards the messages of one partition to one workspace, so that a full workspace delays no other.
type reader struct {
	f         *Forwarder
	partition int
	lease     presence.Lease
	routes    []int         // indexes of the routes from the partition to the workspace
	after     map[int]int64 // by route: the position at which it resumed
	opened    store.LogRef  // the router's, before these positions were read

	skipped     map[int][]span // by route
	skippedUpTo int64          // the highest end among them

	lister   lister
	tailView envelope.View // owned by the tail

	// window bounds the uncommitted messages when a batch begins.
	batchSize, window int

	// Each of these signals has capacity 1.
	queued      chan struct{}
	dequeued    chan struct{}
	windowMoved chan struct{}
	commitDue   chan<- struct{}

	// Only the goroutine of run uses these.
	republishers map[string]*router.Republisher // by principal
	nextID       uint64

	batch atomic.Pointer[batch] // in flight
	// stalled makes the next commit include the positions that have not moved. The store deletes those after the
	// log's retention, and a route without a position would restart at the end of the log.
	stalled atomic.Bool

	mu              sync.Mutex
	queue           []match
	bytes           int
	batchMS         int64         // when the first message in flight was sent, or 0
	last            store.Witness // the last entry that its tail has queued
	done, committed progress
	spans           map[int][]ownSpan // by route, oldest first
	spanCount       map[int]int       // by route; includes those of earlier leases
}

// match is a message that a route takes.
type match struct {
	route    int
	view     envelope.View
	position int64
}

// progress is a position up to which every message is forwarded, and their number.
type progress struct {
	position int64
	count    uint64
	// byRoute has the position of each route's last finished copy. It is never changed, only replaced.
	byRoute map[int]int64
}

// of returns the position up to which a route has forwarded every message.
func (p progress) of(route int) int64 {
	if finished, ok := p.byRoute[route]; ok {
		return max(p.position, finished)
	}
	return p.position
}

func (f *Forwarder) newReader(partition int, lease presence.Lease) *reader {
	return &reader{
		f: f, partition: partition, lease: lease, last: store.Witness{Reader: backlog.NewReader()}, after: map[int]int64{}, republishers: map[string]*router.Republisher{},
		skipped: map[int][]span{}, spans: map[int][]ownSpan{}, spanCount: map[int]int{}, lister: lister{definitions: map[int]string{}},
		queued: make(chan struct{}, 1), dequeued: make(chan struct{}, 1), windowMoved: make(chan struct{}, 1),
	}
}

// newReaders returns a reader for each workspace to which routes lead from a partition.
func (f *Forwarder) newReaders(partition int, lease presence.Lease) (readers []*reader) {
	byTarget := map[string]*reader{}
	for i := range f.o.Routes {
		if !f.selector.reads(i, partition) {
			continue
		}
		target := f.o.Routes[i].To.Workspace()
		if byTarget[target] == nil {
			byTarget[target] = f.newReader(partition, lease)
			readers = append(readers, byTarget[target])
		}
		byTarget[target].routes = append(byTarget[target].routes, i)
	}
	return readers
}

// keys returns the names under which the store keeps a route's position. The highest position counts.
// The route's name survives a change of its definition, and its fingerprint survives a change of its name.
func (r *reader) keys(route int) []string {
	declared := &r.f.o.Routes[route]
	keys := []string{backlog.RouteKey(r.partition, declared.Name)}
	if r.f.identity == identity { // a trigger declares its earlier name
		keys = append(keys, backlog.RouteKey(r.partition, declared.Fingerprint()))
	}
	return keys
}

// appendCommits adds the commits of a route's position to a list. Equal routes share a key, which the list gets once.
func (r *reader) appendCommits(list []store.Commit, route int, position int64, log store.LogRef) []store.Commit {
	add := func(key string, position int64) {
		if !slices.ContainsFunc(list, func(c store.Commit) bool { return c.Address == key }) {
			list = append(list, store.Commit{Identity: r.f.identity, Address: key, Position: uint64(position), Epoch: r.lease.Epoch, Log: log})
		}
	}
	for _, key := range r.keys(route) {
		add(key, position)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.spans[route] = slices.DeleteFunc(r.spans[route], func(s ownSpan) bool { return s.upTo <= r.committed.position })
	for _, s := range r.spans[route] {
		add(s.key, min(position, s.upTo))
	}
	return list
}

func (r *reader) openTail(ctx context.Context, fail context.CancelCauseFunc) *streams.Tail {
	start := streams.First()
	if r.done.position >= 0 {
		start = streams.From(streams.Position(r.done.position).Offset())
	}
	reached := r.done.position
	return streams.NewTail(streams.TailOptions{
		Driver: r.f.o.Driver, Partition: r.partition, Start: start, Logger: r.f.o.Logger,
		Handle: func(e streams.Entry) {
			if reached >= 0 && e.Offset > streams.Position(reached+1).Offset() {
				r.bridge(ctx, reached, e.Offset)
			}
			reached = history.EndOf(e.Offset)
			r.enqueue(ctx, e)
		},
		Rewritten: func(uint64) { fail(errRewritten) },
	})
}

// enqueue queues the matches of an entry.
func (r *reader) enqueue(ctx context.Context, e streams.Entry) {
	var found []match
	for it := streams.Open(e.Data); it.Next(); {
		found = r.appendMatches(found, it.Bytes(), int64(streams.At(e.Offset, it.Index())))
	}
	r.push(ctx, found, history.EndOf(e.Offset), e.Checksum())
}

// appendMatches adds a match for each route that takes an envelope.
func (r *reader) appendMatches(found []match, raw []byte, position int64) []match {
	v := &r.tailView
	if len(raw) == 0 || v.Parse(raw) != nil || v.Kind != envelope.Message {
		return found
	}
	var kept envelope.View
	for _, route := range r.routes {
		if position <= r.after[route] || !r.f.selector.takes(route, v) || r.alreadySent(route, position, v) {
			continue
		}
		if kept.Raw() == nil {
			kept = v.Clone()
		}
		found = append(found, match{route, kept, position})
	}
	return found
}

// sizeOf returns the memory of some matches. Those of one message share it.
func sizeOf(list []match) (size int) {
	for i := range list {
		if i == 0 || list[i].position != list[i-1].position {
			size += len(list[i].view.Raw())
		}
	}
	return size
}

// push queues all matches up to a position. It blocks while the queue is full. checksum is that of the entry
// which ends there, or 0 for a copy.
func (r *reader) push(ctx context.Context, found []match, upTo, checksum int64) {
	for len(found) > 0 && r.full() && ctx.Err() == nil {
		select {
		case <-r.dequeued:
		case <-ctx.Done():
		}
	}
	if ctx.Err() != nil {
		return // and so does every later call: last must not pass a dropped entry
	}
	r.mu.Lock()
	r.queue = append(r.queue, found...)
	r.bytes += sizeOf(found)
	r.last.Position, r.last.Checksum = upTo, checksum
	r.mu.Unlock()
	notify(r.queued)
}

func (r *reader) full() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.queue) >= maxQueued || r.bytes >= maxQueuedBytes
}

func notify(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// dequeue takes the next batch. Once that is forwarded, so is every message up to the position upTo.
func (r *reader) dequeue() (list []match, upTo int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := min(len(r.queue), r.batchSize)
	list, upTo = r.queue[:n:n], r.last.Position
	r.bytes -= sizeOf(list)
	r.queue, r.batchMS = r.queue[n:], 0
	if n > 0 {
		r.batchMS = list[0].view.TimestampMS
	}
	if len(r.queue) > 0 {
		upTo = r.queue[0].position - 1
	} else {
		r.queue, r.bytes = nil, 0
	}
	notify(r.dequeued)
	return list, upTo
}

// run passes each batch to deliver, until that reports false or ctx ends.
func (r *reader) run(ctx context.Context, deliver func(context.Context, []match) bool) {
	for {
		list, upTo := r.dequeue()
		if len(list) > 0 && (!r.awaitWindow(ctx) || !deliver(ctx, list)) {
			return
		}
		r.mu.Lock()
		r.done = progress{max(r.done.position, upTo), r.done.count + uint64(len(list)), r.done.byRoute}
		r.mu.Unlock()
		if len(list) > 0 {
			continue
		}
		select {
		case <-r.queued:
		case <-ctx.Done():
			return
		}
	}
}

// awaitWindow waits until the window has room for a batch. It reports false if ctx ends.
func (r *reader) awaitWindow(ctx context.Context) bool {
	for ctx.Err() == nil {
		if done, committed := r.progress(); done.count-committed.count <= uint64(r.window) {
			return true
		}
		notify(r.commitDue)
		select {
		case <-r.windowMoved:
		case <-ctx.Done():
		}
	}
	return false
}

func (r *reader) progress() (done, committed progress) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.done, r.committed
}

// log returns the log of the reader's progress so far (delivery rule C11). The reader has a tail of its
// own, and so a witness of its own. It fails with errRewritten once the router has found a loss.
func (r *reader) log(ctx context.Context) (store.LogRef, error) {
	log, err := r.f.o.Router.Log(ctx, r.partition)
	if err == nil && log.Reader != r.opened.Reader {
		err = errRewritten
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.last.Base = min(log.Base, r.committed.position)
	log.Witness = r.last
	return log, err
}

func (r *reader) setCommitted(p progress) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.committed = progress{max(r.committed.position, p.position), max(r.committed.count, p.count), p.byRoute}
	notify(r.windowMoved)
}

// lag returns the age of the oldest message that the reader has not finished, or 0.
func (r *reader) lag() time.Duration {
	r.mu.Lock()
	defer r.mu.Unlock()
	oldestMS := r.batchMS
	if oldestMS == 0 && len(r.queue) > 0 {
		oldestMS = r.queue[0].view.TimestampMS
	}
	if oldestMS == 0 {
		return 0
	}
	return max(time.Since(time.UnixMilli(oldestMS)), time.Millisecond)
}
