package backlog_test

import (
	"context"
	"log/slog"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// gateway is an index with a tail that reads only on request.
type gateway struct {
	*backlog.Index
	w                  *world
	segments, failures atomic.Uint64

	mu         sync.Mutex
	next       uint64 // the tail's next offset
	duplicate  func(*envelope.View, int64) bool
	rewound    []int64
	rolledBack int
	recovered  []string
	logged     []slog.Level
	onRewound  func()
}

// faultyDriver applies the faults of a world to a driver.
type faultyDriver struct {
	streams.Driver
	w *world
}

func (d faultyDriver) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	if err := d.w.onLog("OpenConsumer"); err != nil {
		return nil, err
	}
	if d.w.silent {
		handle = func(streams.Entry) {}
	}
	return d.Driver.OpenConsumer(ctx, partition, from, handle)
}

func (d faultyDriver) Pick(ctx context.Context, partition int, offset uint64, visit streams.Picker) error {
	if err := d.w.onLog("Pick"); err != nil {
		return err
	}
	return d.Driver.Pick(ctx, partition, offset, visit)
}

func (d faultyDriver) First(ctx context.Context, partition int) (streams.Entry, error) {
	if err := d.w.onLog("First"); err != nil {
		return streams.Entry{Offset: 1 << 20}, err // a caller must not use this result
	}
	return d.Driver.First(ctx, partition)
}

// scriptedStore applies [world].idParts to a store, and detects a caller that never stops reading.
type scriptedStore struct {
	store.Backlogs
	w *world
}

// countRead panics in an endless loop, which would never let the virtual time pass.
func (s scriptedStore) countRead() {
	if s.w.reads.Add(1) > 2000 {
		panic("the index reads the store in an endless loop")
	}
}

func (s scriptedStore) IndexMark(ctx context.Context, partition int) (store.IndexMark, error) {
	s.countRead()
	return s.Backlogs.IndexMark(ctx, partition)
}

func (s scriptedStore) Backlog(ctx context.Context, partition int, address string, after int64, limit int) (store.Backlog, error) {
	s.countRead()
	return s.Backlogs.Backlog(ctx, partition, address, after, limit)
}

func (s scriptedStore) FindID(ctx context.Context, partition int, hash []byte, since time.Time) ([]store.IDRange, error) {
	if s.w.idParts != nil {
		return s.w.idParts, nil
	}
	return s.Backlogs.FindID(ctx, partition, hash, since)
}

// logger returns a logger that writes to the test's output, and records the level of each line.
func (g *gateway) logger() *slog.Logger {
	record := func(_ []string, a slog.Attr) slog.Attr {
		if level, ok := a.Value.Any().(slog.Level); ok {
			g.mu.Lock()
			defer g.mu.Unlock()
			g.logged = append(g.logged, level)
		}
		return a
	}
	return slog.New(slog.NewTextHandler(g.w.t.Output(), &slog.HandlerOptions{ReplaceAttr: record}))
}

func (g *gateway) wantLogged(levels ...slog.Level) {
	g.w.t.Helper()
	g.mu.Lock()
	defer g.mu.Unlock()
	g.w.want("the levels of the logged lines", g.logged, levels)
}

// wantRewound compares the positions after which the index has voided those of the gateway's sessions.
func (g *gateway) wantRewound(positions ...int64) {
	g.w.t.Helper()
	g.w.want("the reported rewinds", g.rewound, positions)
}

// duplicates recognises a duplicate by its message id.
func duplicates() func(*envelope.View, int64) bool {
	seen := map[string]bool{}
	return func(v *envelope.View, _ int64) bool {
		again := seen[string(v.MessageID)]
		seen[string(v.MessageID)] = len(v.MessageID) > 0
		return again
	}
}

// unverified returns a gateway whose tail begins at the end of the log.
func (w *world) unverified() *gateway {
	g, driver := &gateway{w: w, duplicate: duplicates(), onRewound: func() {}}, w.log.Driver()
	w.t.Cleanup(func() { _ = driver.Close() })
	locked := func(f func()) {
		g.mu.Lock()
		defer g.mu.Unlock()
		f()
	}
	g.Index = backlog.New(backlog.Options{
		Driver: faultyDriver{driver, w}, Store: scriptedStore{w.store, w}, AllEvents: backlog.AllEventsKey(0), Duplicates: duplicates,
		Owns: func(key string) bool { return key != foreign },
		End: func(context.Context) (int64, error) {
			if err := w.onLog("End"); err != nil {
				return 0, err
			}
			end := endOf(w.writeBarrier())
			g.read()
			return end, nil
		},
		LowerPool: func(p *store.PoolState, to int64) error {
			p.Floor = min(p.Floor, to)
			return nil
		},
		Rewound: func(to int64) {
			locked(func() { g.rewound = append(g.rewound, to) })
			g.onRewound()
		},
		RolledBack: func() { locked(func() { g.rolledBack++ }) },
		Recovered:  func(list []string) { locked(func() { g.recovered = append(g.recovered, list...) }) },
		Segments:   &g.segments, Failures: &g.failures, Now: time.Now, Logger: g.logger(),
	})
	g.next = streams.Position(w.writeBarrier()).Offset()
	g.read()
	return g
}

// start returns a gateway that has verified the stored index.
func (w *world) start() *gateway {
	w.t.Helper()
	g := w.unverified()
	w.must(g.verify())
	return g
}

func (g *gateway) verify() error {
	_, err := g.Verify(g.w.t.Context())
	return err
}

// reset makes the gateway begin a new generation that keeps the positions up to valid. The log need not have changed.
func (g *gateway) reset(valid int64) {
	g.w.t.Helper()
	g.Rewind(valid, false)
	g.w.must(g.verify())
}

// run starts the gateway's indexer.
func (g *gateway) run() (stop func()) {
	ctx, cancel := context.WithCancel(g.w.t.Context())
	go g.Run(ctx)
	synctest.Wait()
	return cancel
}

// read passes the new entries of the log to the index.
func (g *gateway) read() { g.readUpTo(math.MaxInt64) }

// readUpTo stops after the entry that holds a position.
func (g *gateway) readUpTo(last int64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	var c backlog.Contents
	var v envelope.View
	for _, e := range g.w.log.Entries(0) {
		if e.Offset < g.next || e.Offset > streams.Position(last).Offset() {
			continue
		}
		it := streams.Open(e.Data)
		for it.Next() && v.Parse(it.Bytes()) == nil {
			position := int64(streams.At(e.Offset, it.Index()))
			c.Add(&v, position, g.duplicate(&v, position))
		}
		c.Damaged, g.next = it.Damaged(), e.Offset+1
		g.Append(e, &c)
	}
}

// rewind moves the tail back, as the router does when it finds that the log has changed.
func (g *gateway) rewind(to int64) {
	g.Rewind(to, true)
	g.mu.Lock()
	g.next = streams.Position(to + 1).Offset()
	g.mu.Unlock()
	g.read()
}

// flush stores the index of the whole log.
func (g *gateway) flush() {
	g.w.t.Helper()
	g.read()
	g.w.must(g.Flush(g.w.t.Context()))
}

// flushUpTo stores the index up to the entry that holds a position.
func (g *gateway) flushUpTo(last int64) {
	g.w.t.Helper()
	g.readUpTo(last)
	g.w.must(g.Flush(g.w.t.Context()))
}

func (g *gateway) ref() store.LogRef {
	g.w.t.Helper()
	log, err := g.AwaitLog(g.w.t.Context())
	g.w.must(err)
	return log
}

// consume commits a position that the tail has read.
func (g *gateway) consume(address string, position int64) {
	g.w.t.Helper()
	g.read()
	g.w.commitIn(g.ref(), address, position)
}

func (g *gateway) page(address string, after int64) backlog.Page {
	g.w.t.Helper()
	page, err := g.Lookup(g.w.t.Context(), address, after)
	if g.w.must(err); page.More && page.UpTo <= after {
		g.w.t.Fatalf("the page after %d makes no progress: %+v", after, page)
	}
	return page
}

// wantListed compares the unconsumed positions that the pages of an address list. No page may leave
// a part to the log.
func (g *gateway) wantListed(address string, want ...int64) {
	g.w.t.Helper()
	var got []int64
	for page := (backlog.Page{UpTo: g.w.consumed(address), More: true}); page.More; {
		if page = g.page(address, page.UpTo); len(page.Unindexed) > 0 {
			g.w.t.Errorf("%v is not indexed", page.Unindexed)
		}
		got = append(got, positionsOf(page.Messages)...)
	}
	if !slices.Equal(got, want) {
		g.w.t.Errorf("the index lists %v for %.40s, want %v", got, address, want)
	}
}

func keepAll(backlog.Message) bool { return false }

// wantRead checks that a consumer which follows the plans of its pages reads these positions.
func (g *gateway) wantRead(address string, positions ...int64) {
	g.w.t.Helper()
	for _, position := range positions {
		page := g.page(address, g.w.consumed(address))
		for page.More && page.UpTo < position {
			page = g.page(address, page.UpTo)
		}
		if to, read := page.Plan(keepAll).Skip(position - 1); !read || to != position-1 {
			g.w.t.Errorf("the plan for %.40s skips %d: %+v", address, position, page)
		}
	}
}
