package taskevent

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// cluster is two gateways on one store.
type cluster struct {
	t           *testing.T
	db          *watchedStore
	here, there *Service
	loseNotices atomic.Bool
	quota       atomic.Int64 // the most bytes that one write may add; 0 means no limit
	remote      list         // the transitions that either gateway got from the other
}

// run calls test in virtual time, with a running call "a" whose history is "queued" and "running".
func run(t *testing.T, test func(t *testing.T, c *cluster)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "aether.db"))
		defer file.Close()
		db, err := sqlite.Open(t.Context(), file, sqlite.Options{})
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		c := &cluster{t: t, db: &watchedStore{taskStore: db}}
		a, b := &link{c: c, id: "here"}, &link{c: c, id: "there"}
		a.peer, b.peer = b, a
		c.here, c.there = c.gateway(a), c.gateway(b)
		defer c.here.Close()
		defer c.there.Close()
		c.create(store.Task{ID: "a", Owner: "us::u::", State: store.TaskRunning, Turn: 1})
		test(t, c)
	})
}

func (c *cluster) gateway(l *link) *Service {
	return New(Options{
		Store: c.db, Presence: l, Logger: slog.New(slog.DiscardHandler), Now: time.Now,
		OnRemote: func(x *Transition) { c.remote.add(x.ID + " " + string(x.To)) },
		HasRoom:  func(_ string, bytes int64) bool { return c.quota.Load() == 0 || bytes <= c.quota.Load() },
		Reserve: func(_ context.Context, _ string, bytes, _ int64) (func(), error) {
			if limit := c.quota.Load(); limit > 0 && bytes > limit {
				return nil, wireerr.New(wireerr.QuotaExceeded, "the workspace is full")
			}
			return func() {}, nil
		},
	})
}

// link carries a gateway's notices to its peer.
type link struct {
	presence.Directory // only Self and Instances are used
	id                 string
	c                  *cluster
	peer               *link
	listeners          sync.Map // by kind
}

func (l *link) Instances() ([]presence.Instance, bool) {
	return []presence.Instance{l.Self(), l.peer.Self()}, true
}

func (l *link) Self() presence.Instance { return presence.Instance{ID: l.id} }

func (l *link) Listen(kind string, f func(presence.Notice)) func() {
	l.listeners.Store(kind, f)
	return func() { l.listeners.Delete(kind) }
}

func (l *link) Send(_, kind string, payload []byte) error {
	if f, ok := l.peer.listeners.Load(kind); ok && !l.c.loseNotices.Load() {
		f.(func(presence.Notice))(presence.Notice{From: l.id, Payload: payload})
	}
	return nil
}

type taskStore = store.Tasks

// watchedStore counts the reads of events, and can make them fail.
type watchedStore struct {
	taskStore
	reads, eventsRead atomic.Int64
	down              atomic.Bool
}

var errDown = errors.New("the database is down")

func (w *watchedStore) ReadTaskEvents(ctx context.Context, cursors []store.TaskCursor, limit, maxBytes int) ([]store.TaskEventPage, error) {
	w.reads.Add(1)
	if w.down.Load() {
		return nil, errDown
	}
	pages, err := w.taskStore.ReadTaskEvents(ctx, cursors, limit, maxBytes)
	for _, page := range pages {
		w.eventsRead.Add(int64(len(page.Events)))
	}
	return pages, err
}

func (w *watchedStore) LastTaskEvent(ctx context.Context, id string, kind store.TaskEventKind) (store.TaskEvent, bool, error) {
	w.reads.Add(1)
	return w.taskStore.LastTaskEvent(ctx, id, kind)
}

func (c *cluster) task(id string) store.Task {
	c.t.Helper()
	t, ok, err := c.db.Task(c.t.Context(), id)
	if !ok || err != nil {
		c.t.Fatal(id, ok, err)
	}
	return t
}

// save stores a write, and publishes it on the gateway here.
func (c *cluster) save(before *store.Task, t store.Task) {
	c.t.Helper()
	t.ChangedAt = time.Now()
	w := &store.TaskWrite{Task: t, Create: before == nil}
	if err := c.db.SaveTasks(c.t.Context(), []*store.TaskWrite{w}); err != nil || !w.Done {
		c.t.Fatal(w.Done, w.Err, err)
	}
	c.here.Publish(before, w)
	synctest.Wait()
}

func (c *cluster) create(t store.Task) {
	c.t.Helper()
	t.Workspace, t.Mode, t.MaxAttempts, t.State = "w", store.TaskPool, 9, cmp.Or(t.State, store.TaskQueued)
	c.save(nil, t)
}

// move stores a transition. A running task begins a turn.
func (c *cluster) move(id string, to store.TaskState, reason string) {
	c.t.Helper()
	before := c.task(id)
	t := before
	t.State, t.Reason = to, reason
	if to == store.TaskRunning {
		t.Turn++
	}
	c.save(&before, t)
}

func texts(list ...string) (events []*aetherv1.StoredEvent) {
	for _, text := range list {
		events = append(events, &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte(text)})
	}
	return events
}

// tryAppend appends to "a" as the worker of a turn.
func (c *cluster) tryAppend(turn, offset uint64, list ...string) error {
	_, err := c.here.Append(c.t.Context(), "a", "worker", Write{Turn: turn, Offset: offset, Events: texts(list...)}, func(t *store.Task) error {
		if t.State != store.TaskRunning || uint64(t.Turn) != turn {
			return wireerr.New(wireerr.TurnEnded, "the turn has ended")
		}
		return nil
	})
	synctest.Wait()
	return err
}

// write appends to the current turn of "a".
func (c *cluster) write(offset uint64, list ...string) {
	c.t.Helper()
	wantCode(c.t, c.tryAppend(uint64(c.task("a").Turn), offset, list...), "")
}

// input stores a caller's input for "a".
func (c *cluster) input(text string) {
	c.t.Helper()
	t, e := c.task("a"), texts(text)
	e[0].Kind = aetherv1.StoredEvent_KIND_INPUT
	rows, err := c.here.Prepare(c.t.Context(), &t, Write{Events: e})
	if err != nil {
		c.t.Fatal(err)
	}
	if _, done, err := storetest.UpdateTask(c.t.Context(), c.db, t, rows...); !done || err != nil {
		c.t.Fatal(done, err)
	}
	c.here.Announce("a")
}

// wantCode checks the code of an error; "" wants none.
func wantCode(t *testing.T, err error, code wireerr.Code) {
	t.Helper()
	e, typed := errors.AsType[*wireerr.Error](err)
	if err != nil && !typed {
		t.Errorf("got %v, want %q", err, code)
	} else if e == nil && code != "" || e != nil && e.Code != code {
		t.Errorf("got %v, want %q", e, code)
	}
}

// list collects lines from any goroutine.
type list struct {
	mu    sync.Mutex
	lines []string
}

func (l *list) add(line string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.lines = append(l.lines, line)
}

// want checks the lines since the last call, once all goroutines are idle.
func (l *list) want(t *testing.T, want ...string) {
	t.Helper()
	synctest.Wait()
	l.mu.Lock()
	defer l.mu.Unlock()
	if !slices.Equal(l.lines, want) {
		t.Errorf("got %q, want %q", l.lines, want)
	}
	l.lines = nil
}

func statusName(s aetherv1.TaskStatus) string { return strings.TrimPrefix(s.String(), "TASK_STATUS_") }

// describe returns an event's data, or else its status or its kind.
func describe(e *aetherv1.StoredEvent) string {
	switch {
	case len(e.GetData()) > 100:
		return fmt.Sprint(len(e.GetData()), " bytes")
	case e.GetKind() == aetherv1.StoredEvent_KIND_RESET:
		return "RESET"
	}
	return cmp.Or(string(e.GetData()), statusName(e.GetStatus()))
}
