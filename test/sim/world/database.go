package world

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/feed"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"github.com/aether-gateway/gateway/internal/store/tables"
)

// StoreFault is the state of a gateway's connection to the database.
type StoreFault int32

// The faults of the store.
const (
	// StoreHealthy ends a fault.
	StoreHealthy StoreFault = iota
	// StoreRefuses fails each call before it has an effect.
	StoreRefuses
	// StoreLosesReplies commits each write, and then fails the call. Reads succeed.
	StoreLosesReplies
	// StoreHangs lets each call wait until the fault ends or the call times out.
	StoreHangs
)

// The times of the PostgreSQL engine: its limit for one call, and how often its change feed reports
// a possible change while the database is unreachable, and while it is reachable.
const (
	storeTimeout   = 5 * time.Second
	feedPollBroken = time.Second
	feedPoll       = 15 * time.Second
)

var errStore = errors.New("simulated database failure")

// Database is the store that the gateways share. It is safe for concurrent use.
type Database struct {
	tb  testing.TB
	dir string

	mu      sync.Mutex
	current *sqlite.Store
	path    string
	files   []*sqlitefile.File // all stay open: a call may still use the one before a restore
	copies  int
	links   map[*storeLink]struct{}
	calls   map[string]int // by description
}

func newDatabase(tb testing.TB) *Database {
	tb.Helper()
	// A directory in memory saves the disk's sync for each commit.
	dir, err := os.MkdirTemp("/dev/shm", "aether-sim-") //nolint:usetesting // TempDir has no choice of directory
	if err != nil {
		dir = tb.TempDir()
	}
	d := &Database{tb: tb, dir: dir, links: map[*storeLink]struct{}{}, calls: map[string]int{}}
	d.open(filepath.Join(dir, "first.db"))
	return d
}

func (d *Database) open(path string) {
	file := sqlitetest.Open(d.tb, path)
	opened, err := sqlite.Open(context.Background(), file, sqlite.Options{})
	check(d.tb, err)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.current, d.path, d.files = opened, path, append(d.files, file)
}

func (d *Database) close() {
	for _, file := range d.files {
		_ = file.Close()
	}
	_ = os.RemoveAll(d.dir)
}

// Store returns the current database, without faults or latency. It is for reading: the gateways
// get no notice of its writes.
func (d *Database) Store() store.Store { return d.engine() }

// TakeCalls returns how often the gateways have made each call since the last TakeCalls, by its description.
func (d *Database) TakeCalls() map[string]int {
	d.mu.Lock()
	defer d.mu.Unlock()
	calls := d.calls
	d.calls = map[string]int{}
	return calls
}

func (d *Database) countCall(what string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.calls[what]++
}

func (d *Database) engine() *sqlite.Store {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.current
}

// Backup copies the database. restore puts the copy in its place, which loses all later commits. It
// may be called once.
func (d *Database) Backup() (restore func()) {
	d.mu.Lock()
	d.copies++
	from, to := d.path, filepath.Join(d.dir, fmt.Sprintf("backup-%d.db", d.copies))
	d.mu.Unlock()
	check(d.tb, sqlitefile.Snapshot(context.Background(), from, to))
	return func() {
		d.open(to)
		d.eachLink(func(l *storeLink) { l.hub.Missed() })
	}
}

func (d *Database) eachLink(f func(*storeLink)) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for l := range d.links {
		f(l)
	}
}

// storeLink is the connection of one gateway process to the database.
type storeLink struct {
	*tables.Tables
	d       *Database
	hub     feed.Hub
	latency *atomic.Int64
	fault   atomic.Int32
	// hang holds back requests. stall also holds back replies.
	hang  gate
	stall *gate
	// ctx ends with the process.
	ctx    context.Context
	cancel context.CancelFunc
}

var _ store.Store = (*storeLink)(nil)

func (d *Database) connect(stall *gate, latency *atomic.Int64) *storeLink {
	l := &storeLink{d: d, stall: stall, latency: latency}
	l.ctx, l.cancel = context.WithCancel(context.Background())
	l.Tables = tables.New(l, tables.Options{Now: time.Now})
	d.mu.Lock()
	defer d.mu.Unlock()
	d.links[l] = struct{}{}
	go l.poll()
	return l
}

func (l *storeLink) set(f StoreFault) {
	l.fault.Store(int32(f))
	l.hang.shut(f == StoreHangs)
}

func (l *storeLink) listening() bool {
	f := StoreFault(l.fault.Load())
	return f != StoreRefuses && f != StoreHangs && l.stall.held() == nil
}

// poll reports possible changes as the PostgreSQL engine's listener does.
func (l *storeLink) poll() {
	last, listened := time.Now(), true
	for Sleep(l.ctx, feedPollBroken) {
		listening := l.listening()
		if !listening || !listened || time.Since(last) >= feedPoll {
			last = time.Now()
			l.hub.Missed()
		}
		listened = listening
	}
}

// call runs one request with the link's latency and faults.
func (l *storeLink) call(ctx context.Context, what string, writes bool, run func(context.Context, tables.DB) error) error {
	err := l.ctx.Err()
	if latency := time.Duration(l.latency.Load()); err == nil && (latency > 0 || !l.listening()) {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, storeTimeout)
		defer cancel()
		defer context.AfterFunc(l.ctx, cancel)()
		if !Sleep(ctx, latency) || !l.hang.pass(ctx.Done()) || !l.stall.pass(ctx.Done()) {
			err = ctx.Err()
		}
	}
	fault := StoreFault(l.fault.Load())
	switch {
	case err != nil:
		return fmt.Errorf("%s: %w", what, err)
	case fault == StoreRefuses || l.ctx.Err() != nil:
		return fmt.Errorf("%s: %w", what, errStore)
	}
	l.d.countCall(what)
	if err := run(ctx, l.d.engine().DB()); err != nil {
		return err
	}
	if latency := time.Duration(l.latency.Load()); latency > 0 && !Sleep(ctx, latency) || !l.stall.pass(ctx.Done()) {
		return fmt.Errorf("%s: %w", what, ctx.Err())
	}
	if writes && fault == StoreLosesReplies {
		return fmt.Errorf("%s: the reply was lost: %w", what, errStore)
	}
	return nil
}

// Read implements [tables.DB].
func (l *storeLink) Read(ctx context.Context, what string, fn func(tables.Reader) error) error {
	return l.call(ctx, what, false, func(ctx context.Context, db tables.DB) error { return db.Read(ctx, what, fn) })
}

// Write implements [tables.DB].
func (l *storeLink) Write(ctx context.Context, what string, fn func(tables.Writer) error) error {
	return l.Transact(ctx, what, fn)
}

// Transact implements [tables.DB].
func (l *storeLink) Transact(ctx context.Context, what string, fn func(tables.Writer) error) error {
	return l.call(ctx, what, true, func(ctx context.Context, db tables.DB) error {
		var w notifier
		err := db.Transact(ctx, what, func(inner tables.Writer) error {
			w = notifier{Writer: inner}
			return fn(&w)
		})
		if err == nil && len(w.subjects) > 0 {
			l.d.eachLink(func(other *storeLink) {
				if other.listening() {
					other.hub.Changed(w.subjects...)
				}
			})
		}
		return err
	})
}

// notifier collects the subjects that a transaction changes.
type notifier struct {
	tables.Writer
	subjects []store.Subject
}

// Changed implements [tables.Writer].
func (n *notifier) Changed(subject store.Subject) error {
	n.subjects = append(n.subjects, subject)
	return nil
}

// Follow implements [store.Feed].
func (l *storeLink) Follow(subjects ...store.Subject) (changed <-chan struct{}, stop func()) {
	return l.hub.Follow(subjects...)
}

// History implements [store.Store]. Each restore opens another file.
func (l *storeLink) History() string { return l.d.engine().History() }

// Ping implements [store.Store].
func (l *storeLink) Ping(ctx context.Context) error {
	return l.Read(ctx, "ping", func(tables.Reader) error { return nil })
}

// Close implements [store.Store]. All later calls fail.
func (l *storeLink) Close() error {
	l.cancel()
	l.d.mu.Lock()
	defer l.d.mu.Unlock()
	delete(l.d.links, l)
	return nil
}
