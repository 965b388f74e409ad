package backlog_test

import (
	"context"
	"fmt"
	"log/slog"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	alice = "ag::w::i::alice"
	bob   = "ag::w::i::bob"
	jobs  = "tb::w::i"
	// foreign is an address of another partition.
	foreign = "ag::w::i::foreign"
)

// world is one partition of a log, and a store.
type world struct {
	t     *testing.T
	log   *streamstest.Memory
	store *storetest.Memory
	seq   atomic.Uint64
}

func inVirtualTime(t *testing.T, test func(t *testing.T, w *world)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		test(t, &world{t: t, log: streamstest.NewMemory(1), store: storetest.NewMemory(time.Now)})
	})
}

// pass lets time go by, and waits until all goroutines have done what was due.
func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

// writeRaw appends an entry to the log, and returns its first position.
func (w *world) writeRaw(entry []byte) int64 {
	confirmed, driver := make(chan uint64, 1), w.log.Driver()
	defer driver.Close()
	p, err := driver.OpenProducer(context.Background(), 0, fmt.Sprint(w.seq.Add(1)), func(id uint64) { confirmed <- id })
	w.must(err)
	w.must(p.Send(1, entry))
	<-confirmed
	entries := w.log.Entries(0)
	return int64(streams.At(entries[len(entries)-1].Offset, 0))
}

// write appends one entry of envelopes, and returns the position of the first.
func (w *world) write(list ...envelope.Envelope) int64 {
	entry := streams.BeginEntry(nil)
	for _, e := range list {
		e.Workspace, e.Origin, e.Seq, e.TimestampMS = "w", 1, w.seq.Add(1), time.Now().UnixMilli()
		entry = streams.AppendEnvelope(entry, e.Append(nil))
	}
	return w.writeRaw(entry)
}

func (w *world) send(to string) int64 { return w.write(envelope.Envelope{Topic: to}) }

func (w *world) writeBarrier() int64 { return w.write(envelope.Envelope{Kind: envelope.Marker}) }

// endOf returns the last position of the entry that holds a position.
func endOf(position int64) int64 {
	return int64(streams.At(streams.Position(position).Offset()+1, 0)) - 1
}

// loseFrom cuts the log back, so that it ends before the entry that holds a position.
func (w *world) loseFrom(position int64) {
	w.log.Lose(0, slices.IndexFunc(w.log.Entries(0), func(e streams.Entry) bool { return e.Offset == streams.Position(position).Offset() }))
}

func (w *world) mark() store.IndexMark {
	w.t.Helper()
	mark, err := w.store.IndexMark(w.t.Context(), 0)
	w.must(err)
	return mark
}

// wantStored compares the positions that the store lists for an address.
func (w *world) wantStored(address string, want ...int64) {
	w.t.Helper()
	stored, err := w.store.Backlog(w.t.Context(), 0, address, backlog.None, 1000)
	w.must(err)
	var list []backlog.Message
	for _, s := range stored.Segments {
		list, err = backlog.AppendMessages(list, s.Data, s.Sizes, backlog.None, math.MaxInt64)
		w.must(err)
	}
	if got := positionsOf(list); !slices.Equal(got, want) {
		w.t.Errorf("the store lists %v for %s, want %v", got, address, want)
	}
}

func (w *world) commitIn(log store.LogRef, address string, position int64) {
	w.t.Helper()
	w.must(w.store.Commit(w.t.Context(), []store.Commit{{Identity: address, Address: address, Position: uint64(position), Epoch: 1, Log: log}}))
}

// consumed returns the position up to which an address is consumed.
func (w *world) consumed(address string) int64 {
	w.t.Helper()
	position, known, err := w.store.Position(w.t.Context(), address, address)
	w.must(err)
	return backlog.ConsumedUpTo(position, known, w.mark().Generation)
}

func positionsOf(list []backlog.Message) (positions []int64) {
	for _, m := range list {
		positions = append(positions, m.Position)
	}
	return positions
}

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
	g, driver := &gateway{w: w, duplicate: duplicates()}, w.log.Driver()
	w.t.Cleanup(func() { _ = driver.Close() })
	locked := func(f func()) {
		g.mu.Lock()
		defer g.mu.Unlock()
		f()
	}
	g.Index = backlog.New(backlog.Options{
		Driver: driver, Store: w.store, AllEvents: backlog.AllEventsKey(0), Duplicates: duplicates,
		Owns: func(key string) bool { return key != foreign },
		End: func(context.Context) (int64, error) {
			end := endOf(w.writeBarrier())
			g.read()
			return end, nil
		},
		LowerPool: func(p *store.PoolState, to int64) error {
			p.Floor = min(p.Floor, to)
			return nil
		},
		Rewound:    func(to int64) { locked(func() { g.rewound = append(g.rewound, to) }) },
		RolledBack: func() { locked(func() { g.rolledBack++ }) },
		Recovered:  func(list []string) { locked(func() { g.recovered = append(g.recovered, list...) }) },
		Segments:   &g.segments, Failures: &g.failures, Now: time.Now, Logger: slog.New(slog.NewTextHandler(w.t.Output(), nil)),
	})
	g.next = streams.Position(w.writeBarrier()).Offset()
	g.read()
	return g
}

// start returns a gateway that has verified the stored index.
func (w *world) start() *gateway {
	w.t.Helper()
	g := w.unverified()
	_, err := g.Verify(w.t.Context())
	w.must(err)
	return g
}

// run starts the gateway's indexer.
func (g *gateway) run() (stop func()) {
	ctx, cancel := context.WithCancel(g.w.t.Context())
	go g.Run(ctx)
	synctest.Wait()
	return cancel
}

// read passes the new entries of the log to the index.
func (g *gateway) read() {
	g.mu.Lock()
	defer g.mu.Unlock()
	var c backlog.Contents
	var v envelope.View
	for _, e := range g.w.log.Entries(0) {
		if e.Offset < g.next {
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
