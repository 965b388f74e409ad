package keeper_test

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/limits/usage"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// The default settings of a test's gateway.
const (
	stream = 4 << 20
	quota  = 160_000
	maxAge = 5 * time.Minute
)

// The beginnings of the names of the keeper's jobs.
const (
	countJob    = "count"
	sweepJob    = "delete"
	announceJob = "announce"
	copyJob     = "copy"
	listJob     = "list"
)

// gateway is a keeper with the parts of the router that it depends on. Its jobs run only when the test runs them, apart
// from the one that lists replays, which the others wait for.
type gateway struct {
	*keeper.Keeper
	// firstPartition is the keeper of partition 0.
	*firstPartition
	w       *world
	options keeper.Options
	tails   []*tail
	runner  *maintenance.Runner
	elected atomic.Bool
	beside  atomic.Int64
	pages   [][]store.Copy

	mu       sync.Mutex
	lines    []string // of its log
	failures []error  // of the jobs that have run in the background
}

type firstPartition = keeper.Partition

type option func(*keeper.Options)

func withQuota(bytes int64) option        { return func(o *keeper.Options) { o.Quota = bytes } }
func withStream(bytes int64) option       { return func(o *keeper.Options) { o.MaxBytes = bytes } }
func withSegments(bytes int64) option     { return func(o *keeper.Options) { o.SegmentBytes = bytes } }
func withMaxAge(age time.Duration) option { return func(o *keeper.Options) { o.MaxAge = age } }

func withForwarders(list ...store.Forwarder) option {
	return func(o *keeper.Options) { o.Forwarders = list }
}

// open returns a gateway that has run no job yet, and has not verified its index.
func (w *world) open(options ...option) *gateway {
	g := &gateway{w: w, runner: maintenance.New(nil, nil)}
	w.t.Cleanup(g.runner.Close)
	g.elected.Store(true)
	g.options = keeper.Options{
		Settings: keeper.Settings{Store: keeperStore{w.store, &g.pages}}, MaxAge: maxAge, MaxBytes: stream, Quota: quota,
		Usage: usage.New(usage.Options{Partitions: 2}), Workspaces: w,
		Beside:  func(string) int64 { return g.beside.Load() },
		Online:  func(address string) bool { return w.online[address] },
		Elected: g.elected.Load, Now: time.Now, Logger: slog.New(slog.NewTextHandler(g, nil)),
	}
	for _, change := range options {
		change(&g.options)
	}
	g.Keeper = keeper.New(g.options)
	for partition := range 2 {
		g.tails = append(g.tails, g.openTail(partition))
	}
	g.firstPartition = g.Partition(0)
	w.gateways = append(w.gateways, g)
	for partition := range 2 {
		w.writeBarrier(partition)
	}
	return g
}

// start returns a gateway that has run each job once, as after a normal start.
func (w *world) start(options ...option) *gateway {
	w.t.Helper()
	g := w.open(options...)
	w.flush()
	g.background(listJob)
	g.do(announceJob, copyJob, countJob)
	return g
}

// run runs the jobs whose names have a prefix.
func (g *gateway) run(prefix string) (err error) { return g.runIn(g.w.t.Context(), prefix) }

func (g *gateway) runIn(ctx context.Context, prefix string) (err error) {
	for _, job := range g.Jobs() {
		if strings.HasPrefix(job.Name, prefix) {
			err = errors.Join(err, job.Run(ctx))
		}
	}
	return err
}

// do runs jobs that must succeed.
func (g *gateway) do(prefixes ...string) {
	g.w.t.Helper()
	for _, prefix := range prefixes {
		g.w.must(g.run(prefix))
	}
}

// background starts the jobs whose names have a prefix, on their own schedules.
func (g *gateway) background(prefix string) {
	for _, job := range g.Jobs() {
		if run := job.Run; strings.HasPrefix(job.Name, prefix) {
			job.Run = func(ctx context.Context) error {
				err := run(ctx)
				g.mu.Lock()
				defer g.mu.Unlock()
				if err != nil {
					g.failures = append(g.failures, err)
				}
				return err
			}
			g.runner.Add(job)
		}
	}
	synctest.Wait()
}

// failed returns the errors of the jobs that have run in the background.
func (g *gateway) failed() []error {
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.Clone(g.failures)
}

// copyAll makes all messages due, and runs a round.
func (g *gateway) copyAll() {
	g.w.t.Helper()
	g.w.grow(g.options.MaxBytes / 2)
	g.do(copyJob)
}

// recount returns the figure of the workspace w after a new count.
func (g *gateway) recount() int64 {
	g.w.t.Helper()
	g.w.must(g.tryRecount())
	return g.Bytes("w")
}

func (g *gateway) tryRecount() error {
	var report sync.WaitGroup
	report.Go(func() { g.Refresh(g.w.t.Context()) })
	synctest.Wait()
	defer report.Wait()
	return g.run(countJob)
}

// findFirst lets the gateway learn what retention has removed, as the router does once a minute.
func (g *gateway) findFirst() int64 {
	g.w.t.Helper()
	first, err := g.Log.FindFirst(g.w.t.Context())
	g.w.must(err)
	return first
}

// recordLosses lets the gateway learn what retention has removed, and record it.
func (g *gateway) recordLosses() {
	g.w.t.Helper()
	g.findFirst()
	g.w.must(g.RecordLosses(g.w.t.Context()))
}

// list lets a forwarder list all messages to an address.
func (g *gateway) list(f store.Forwarder, to string) {
	g.w.t.Helper()
	g.w.must(g.List(g.w.t.Context(), f.Key, store.Range{Last: g.Log.Tail()}, sentTo(to)))
}

func sentTo(address string) func(*envelope.View) bool {
	return func(v *envelope.View) bool { return string(v.Topic) == address }
}

// Write receives a line of the gateway's log.
func (g *gateway) Write(line []byte) (int, error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.lines = append(g.lines, string(line))
	return len(line), nil
}

// wantLogged compares the number of lines in the gateway's log that have some text.
func (g *gateway) wantLogged(text string, want int) {
	g.w.t.Helper()
	g.mu.Lock()
	defer g.mu.Unlock()
	if all := strings.Join(g.lines, ""); strings.Count(all, text) != want {
		g.w.t.Errorf("want %d lines with %q in the log:\n%s", want, text, all)
	}
}

// tail passes the entries of one partition to the gateway's parts, as the router's tail does.
type tail struct {
	keeper *keeper.Partition
	index  *backlog.Index
	log    *history.Log
	usage  *usage.Partition
	// paused stops the reading.
	paused    bool
	next      uint64 // the next offset
	duplicate func(*envelope.View, int64) bool

	mu    sync.Mutex
	cache history.Cache // has only the newest entry
	at    int64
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

func (g *gateway) openTail(partition int) *tail {
	w, driver := g.w, g.w.log.Driver()
	t := &tail{usage: g.options.Usage.Partition(partition), duplicate: duplicates(), at: backlog.None}
	owns := func(key string) bool { return partitionOf(key) == partition }
	t.index = backlog.New(backlog.Options{
		Driver: driver, Partition: partition, Store: w.store, AllEvents: backlog.AllEventsKey(partition), Owns: owns, Duplicates: duplicates,
		End:       func(context.Context) (int64, error) { return w.writeBarrier(partition), nil },
		LowerPool: func(*store.PoolState, int64) error { return nil }, Rewound: func(int64) {}, RolledBack: func() {}, Recovered: func([]string) {},
		Segments: new(atomic.Uint64), Failures: new(atomic.Uint64), Now: time.Now, Logger: slog.New(slog.DiscardHandler),
	})
	var readers sync.WaitGroup
	w.t.Cleanup(func() {
		g.runner.Close()
		readers.Wait()
		_ = driver.Close()
	})
	t.log = history.New(w.t.Context(), history.Options{
		Driver: faultyLog{driver, w}, Partition: partition, Slots: history.NewSlots(), Lock: &t.mu, Cache: &t.cache, TailAt: &t.at,
		Copies: func(ctx context.Context, after, below int64) ([]store.Copy, error) {
			return w.store.ReadCopies(ctx, store.CopyRange{Partition: partition, After: after, Below: below})
		},
		Spawn: func(f func(context.Context)) bool {
			readers.Go(func() { f(w.t.Context()) })
			return true
		},
	})
	t.keeper = g.Add(keeper.PartitionOptions{Log: t.log, Index: t.index, Owns: owns, Duplicates: duplicates})
	return t
}

func (t *tail) read(entries []streams.Entry) {
	var contents backlog.Contents
	var v envelope.View
	for _, e := range entries {
		if e.Offset < t.next || t.paused {
			continue
		}
		for it := streams.Open(e.Data); it.Next() && v.Parse(it.Bytes()) == nil; {
			position := int64(streams.At(e.Offset, it.Index()))
			contents.Add(&v, position, t.duplicate(&v, position))
			if v.Kind == envelope.Message {
				t.usage.Add(v.Workspace, v.TimestampMS, position, len(v.Raw()), false)
			}
		}
		t.mu.Lock()
		t.cache.Add(e)
		t.at, t.next = history.EndOf(e.Offset), e.Offset+1
		t.mu.Unlock()
		t.index.Append(e, &contents)
		t.keeper.Grew(len(e.Data))
	}
}

// rewind moves the tail back, as the router does when it finds that the log has changed.
func (t *tail) rewind(to int64) {
	t.index.Rewind(to, true)
	t.log.Rewind()
	t.usage.Rewind(to)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.cache.Truncate(0)
	t.at, t.next = to, streams.Position(to+1).Offset()
}
