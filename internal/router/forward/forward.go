// Package forward runs the declared routes: it republishes the messages that match a route's
// source to the route's target.
//
// The gateway that holds the forwarding lease forwards for all. It reads the log from the routes'
// committed positions, and commits its progress under the lease's epoch. After a crash, the next
// holder forwards the uncommitted messages again. They get the same message ids, so each is stored
// once (delivery rule P6).
//
// A [Trigger] is a forwarder with one route, which makes calls in place of messages. Their idempotency
// keys do what the message ids do for a route.
package forward

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// identity is that of the routes' forwarder.
	identity = "forwarder"
	// window bounds the forwarded messages that are not committed, so that deduplication still
	// knows them all after a crash.
	window = 3 * dedup.PerPair / 4

	acquireInterval = time.Second
	commitInterval  = time.Second
	storeTimeout    = 5 * time.Second
)

var errLeaseLost = errors.New("forward: the forwarding lease was lost")

// Leases is the part of presence that the forwarder uses.
type Leases interface {
	Acquire(ctx context.Context, sessionID string, names ...string) (presence.Lease, error)
	Release(ctx context.Context, lease presence.Lease) error
}

// Options configure a [Forwarder]. Only Logger is optional.
type Options struct {
	// Routes have passed [topology.CheckRoutes].
	Routes    []topology.Route
	Router    *router.Router
	Driver    streams.Driver
	Placement streams.Placement
	Positions store.Positions
	Leases    Leases
	Logger    *slog.Logger
	// Only triggers need Triggers, which are all those of this gateway, Records and Gateways.
	Triggers []topology.Trigger
	Records  store.TriggerRecords
	Gateways presence.Directory
}

// selector says which partitions and messages a route reads, by its index.
type selector interface {
	reads(route, partition int) bool
	takes(route int, v *envelope.View) bool
	// filter returns a form of takes that has no side effects, and a text that changes whenever its results do.
	filter(route int) (definition string, takes func(*envelope.View) bool)
}

func (o *Options) reads(route, partition int) bool {
	name, single := o.Routes[route].From.Address()
	return !single || o.Placement.Of(name) == partition
}

func (o *Options) takes(route int, v *envelope.View) bool {
	return o.Routes[route].Takes(v.Topic, v.Subject)
}

func (o *Options) filter(route int) (string, func(*envelope.View) bool) {
	return o.Routes[route].Fingerprint(), func(v *envelope.View) bool { return o.takes(route, v) }
}

// Stats are a forwarder's counters.
type Stats struct {
	// Forwarded counts stored messages, and Rejected those that failed permanently.
	Forwarded, Rejected atomic.Uint64
	CommitFailures      atomic.Uint64
}

// Forwarder competes for the forwarding lease, and forwards while it holds it.
type Forwarder struct {
	o Options
	// identity names its lease, and owns its positions.
	identity string
	// consume runs a reader until the context ends or the lease is lost.
	consume  func(context.Context, *reader)
	selector selector

	principals []acl.Principal // by route
	stats      Stats
	rejections rejectionLog
	waits      roomWaits
	cancel     context.CancelFunc
	done       chan struct{}
}

// Start starts a forwarder once the router is ready. Without routes it does nothing. It must be
// stopped before the router closes.
func Start(o Options) *Forwarder {
	f := newForwarder(o, identity)
	f.rejections = rejectionLog{log: f.o.Logger, message: "messages are not forwarded"}
	f.consume = func(ctx context.Context, r *reader) { r.run(ctx, r.forward) }
	f.start(f.run)
	return f
}

func newForwarder(o Options, identity string) *Forwarder {
	o.Logger = cmp.Or(o.Logger, slog.New(slog.DiscardHandler))
	f := &Forwarder{o: o, identity: identity, done: make(chan struct{})}
	f.selector = &f.o
	for i := range o.Routes {
		f.principals = append(f.principals, o.Routes[i].Sender())
	}
	return f
}

// start calls run in the background once the router is ready.
func (f *Forwarder) start(run func(context.Context)) {
	ctx, cancel := context.WithCancel(context.Background())
	f.cancel = cancel
	go func() {
		defer close(f.done)
		select {
		case <-f.o.Router.Ready():
			run(ctx)
		case <-ctx.Done():
		}
	}()
}

// Stop commits the routes' positions and releases the lease. It waits as long as ctx allows.
func (f *Forwarder) Stop(ctx context.Context) {
	f.cancel()
	select {
	case <-f.done:
	case <-ctx.Done():
	}
}

// Stats returns the counters.
func (f *Forwarder) Stats() *Stats { return &f.stats }

func (f *Forwarder) run(ctx context.Context) {
	for len(f.o.Routes) > 0 {
		lease, err := f.acquire(ctx)
		if err == nil {
			err = f.hold(ctx, lease)
		}
		if err != nil && ctx.Err() == nil && !errors.Is(err, presence.ErrHeld) {
			f.o.Logger.Warn("forwarding interrupted; resuming from the last position", "error", err)
		}
		if !delay.Sleep(ctx, acquireInterval) {
			return
		}
	}
}

func (f *Forwarder) acquire(ctx context.Context) (presence.Lease, error) {
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	return f.o.Leases.Acquire(ctx, uuid.NewString(), f.identity)
}

func (f *Forwarder) release(lease presence.Lease) {
	ctx, cancel := context.WithTimeout(context.Background(), storeTimeout)
	defer cancel()
	if err := f.o.Leases.Release(ctx, lease); err != nil {
		f.o.Logger.Warn("releasing the forwarding lease failed", "error", err)
	}
}

// hold forwards until the lease is lost, ctx ends or a reader fails.
func (f *Forwarder) hold(ctx context.Context, lease presence.Lease) error {
	defer f.release(lease)
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	readers, err := f.openReaders(ctx, lease)
	if err != nil {
		return err
	}
	partitions := map[int]bool{}
	for _, r := range readers {
		partitions[r.partition] = true
	}
	f.o.Logger.Info("forwarding started on this gateway", "routes", len(f.o.Routes), "partitions", len(partitions))
	commitDue := make(chan struct{}, 1)
	var running sync.WaitGroup
	for _, r := range readers {
		share := window / len(partitions) // the readers of one partition have no target in common
		r.batchSize = min(max(share/2, 1), maxBatch)
		r.window, r.commitDue = max(share-r.batchSize, 0), commitDue
		tail := r.openTail(ctx, cancel)
		running.Go(func() { r.listBacklogs(ctx) })
		running.Go(func() {
			defer tail.Close()
			f.consume(ctx, r)
		})
	}
	cancel(f.commitWhileHeld(ctx, lease, readers, commitDue))
	running.Wait()
	if !lease.Lost() {
		_ = f.commit(context.WithoutCancel(ctx), readers)
	}
	if err := context.Cause(ctx); !errors.Is(err, context.Canceled) {
		return err
	}
	return nil
}

// commitWhileHeld commits periodically, and whenever a reader's window is full or it must wait. It fails if the
// log has changed.
func (f *Forwarder) commitWhileHeld(ctx context.Context, lease presence.Lease, readers []*reader, due <-chan struct{}) error {
	tick := time.NewTicker(commitInterval)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		case <-due:
		}
		if lease.Lost() {
			f.o.Logger.Warn("forwarding stopped on this gateway", "error", errLeaseLost)
			return nil
		}
		if f.lacksReader(readers) {
			return nil
		}
		switch err := f.commit(ctx, readers); {
		case errors.Is(err, errRewritten):
			return err
		case err != nil && ctx.Err() == nil:
			f.o.Logger.Warn("committing route positions failed; retrying", "error", err)
		}
	}
}

// lacksReader reports whether a trigger has got a definition whose address is in another partition.
func (f *Forwarder) lacksReader(readers []*reader) bool {
	for partition := range f.o.Placement.Count() {
		if f.selector.reads(0, partition) && !slices.ContainsFunc(readers, func(r *reader) bool { return r.partition == partition }) {
			return true
		}
	}
	return false
}

// commit stores the routes' positions. After a failure, the next commit includes them.
func (f *Forwarder) commit(ctx context.Context, readers []*reader) (err error) {
	defer func() {
		if err != nil {
			f.stats.CommitFailures.Add(1)
		}
	}()
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	var list []store.Commit
	done := make([]progress, len(readers))
	for i, r := range readers {
		var committed progress
		done[i], committed = r.progress()
		log, err := r.log(ctx)
		if err != nil {
			return err
		}
		var moved []store.Commit
		stalled := r.stalled.Swap(false)
		for _, route := range r.routes {
			if position := done[i].of(route); stalled || position > committed.of(route) && position >= r.after[route] {
				moved = r.appendCommits(moved, route, max(position, r.after[route]), log)
			}
		}
		list = append(list, moved...)
	}
	if len(list) == 0 {
		return nil
	}
	if err := f.o.Positions.Commit(ctx, list); err != nil {
		return err
	}
	for i, r := range readers {
		r.setCommitted(done[i])
	}
	return nil
}

// openReaders returns the readers of each partition that holds a route's source. A route without a
// valid position begins at the end of the log.
func (f *Forwarder) openReaders(ctx context.Context, lease presence.Lease) ([]*reader, error) {
	var readers []*reader
	for partition := range f.o.Placement.Count() {
		for _, r := range f.newReaders(partition, lease) {
			var err error
			r.opened, err = f.o.Router.Log(ctx, partition)
			if err != nil { // first: it may lower the positions
				return nil, err
			}
			readers = append(readers, r)
		}
	}
	reading, cancel := context.WithTimeout(ctx, storeTimeout)
	rows, err := f.o.Positions.PositionsOf(reading, f.identity)
	cancel()
	if err != nil {
		return nil, err
	}
	stored := map[string]int64{}
	for _, row := range rows {
		stored[row.Address] = int64(row.Position)
	}
	var initial []store.Commit
	for _, r := range readers {
		commits, err := r.resume(ctx, stored)
		if err != nil {
			return nil, err
		}
		initial = append(initial, commits...)
	}
	// All readers of a partition empty the same spans.
	slices.SortStableFunc(initial, func(a, b store.Commit) int { return cmp.Compare(a.Address, b.Address) })
	initial = slices.CompactFunc(initial, func(a, b store.Commit) bool { return a.Address == b.Address })
	if len(initial) > 0 {
		writing, cancel := context.WithTimeout(ctx, storeTimeout)
		defer cancel()
		if err := errors.Join(f.o.Positions.RewindPositions(writing, initial), f.o.Positions.Commit(writing, initial)); err != nil {
			return nil, err
		}
	}
	return readers, nil
}

// resume sets a reader to the stored positions of its routes. It returns the commits for the routes
// that have no valid one.
func (r *reader) resume(ctx context.Context, stored map[string]int64) (initial []store.Commit, err error) {
	o := &r.f.o
	end, err := o.Router.Barrier(ctx, r.partition)
	if err != nil {
		return nil, err
	}
	log, err := o.Router.Log(ctx, r.partition)
	if err != nil || log.Reader != r.opened.Reader {
		return nil, cmp.Or(err, errRewritten)
	}
	start := end
	for _, route := range r.routes {
		position, ok := int64(0), false
		for _, key := range r.keys(route) {
			if at, found := stored[key]; found {
				position, ok = max(position, at), true
			}
		}
		if !ok || position > end {
			if ok {
				o.Logger.Error("a route's position is beyond the end of the log; resuming at the end", "route", o.Routes[route].Name, "partition", r.partition)
			}
			position = end
			initial = r.appendCommits(initial, route, end, log)
		}
		r.after[route] = position
		start = min(start, position)
	}
	r.done.position, r.committed.position = start, start
	if r.f.identity == identity { // a trigger has no spans
		initial = append(initial, r.resumeSpans(stored, end, log)...)
	}
	return initial, nil
}
