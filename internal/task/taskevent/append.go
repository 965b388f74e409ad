package taskevent

import (
	"context"
	"errors"
	"strconv"
	"sync"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Write is a request to add events to a task. Its events have passed [CheckOutput]
// or [CheckInput].
type Write struct {
	// Turn is the worker's turn, and Offset the number of its earlier events in that
	// turn. Both are 0 for a caller's input.
	Turn, Offset uint64
	Events       []*aetherv1.StoredEvent
	// By and Operation describe a caller's input; see [store.EventDetail].
	By, Operation string
	// Transition is the size of what an operation without events stores, in bytes.
	Transition int
}

const (
	// maxRaces bounds how often an append is renumbered because another write took its seq.
	maxRaces = 12
	// maxLoading bounds the appends that read the store concurrently.
	maxLoading = 2
)

var errRaces = errors.New("taskevent: too many concurrent writes")

// tail caches the end of a task's history for one session. A stale tail does no
// harm: every transition takes the next seq, so the store rejects the append.
type tail struct {
	lock chan struct{} // held during an append, and guards session, task and last

	session string // empty: nothing is cached
	task    store.Task
	last    store.TaskEvent

	users int  // guarded by tails.mu
	used  bool // since the last eviction; guarded by tails.mu
}

// tails holds the tails of recent appends. The request rate limits bound their number.
type tails struct {
	mu      sync.Mutex
	by      map[string]*tail
	loading chan struct{}
}

func (ts *tails) init() { ts.by, ts.loading = map[string]*tail{}, make(chan struct{}, maxLoading) }

func (ts *tails) acquire(id string) *tail {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	t := ts.by[id]
	if t == nil {
		t = &tail{lock: make(chan struct{}, 1)}
		ts.by[id] = t
	}
	t.users++
	t.used = true
	return t
}

func (ts *tails) release(t *tail) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	t.users--
}

// lock waits until no other goroutine writes to a task through its tail.
func (ts *tails) lock(ctx context.Context, id string) (t *tail, unlock func(), err error) {
	t = ts.acquire(id)
	select {
	case t.lock <- struct{}{}:
		return t, func() {
			<-t.lock
			ts.release(t)
		}, nil
	case <-ctx.Done():
		ts.release(t)
		return nil, nil, ctx.Err()
	}
}

// Lock holds back this gateway's appends to a task until unlock is called.
func (s *Service) Lock(ctx context.Context, id string) (unlock func(), err error) {
	_, unlock, err = s.tails.lock(ctx, id)
	return unlock, err
}

// evict drops the tails that no append has used since the last call.
func (ts *tails) evict() {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	for id, t := range ts.by {
		if t.users == 0 && !t.used {
			delete(ts.by, id)
		}
		t.used = false
	}
}

// Append stores a worker's output and returns the task's last seq. holds returns
// an error unless the session holds the task in w's turn. Append calls it for the
// first write and after each transition, so a steady writer costs no read.
//
// The error is one of holds, a [*wireerr.Error], [store.ErrNotFound], or a failure
// of the store that leaves the outcome open.
func (s *Service) Append(ctx context.Context, id, session string, w Write, holds func(*store.Task) error) (int64, error) {
	t, unlock, err := s.tails.lock(ctx, id)
	if err != nil {
		return 0, err
	}
	defer unlock()
	for range maxRaces {
		cached := t.session == session && uint64(t.task.Turn) == w.Turn
		if !cached {
			if err := s.load(ctx, t, id, holds); err != nil {
				return 0, err
			}
		}
		t.session = ""
		events, err := s.number(ctx, &t.task, &t.last, w)
		switch {
		case cached && len(events) == 0:
			continue // only a write proves that the cache is current
		case err != nil:
			return 0, err
		case len(events) > 0:
			total := events[len(events)-1].Bytes
			done, err := s.o.Reserve(ctx, t.task.Workspace, total-t.last.Bytes, total)
			if err != nil {
				return 0, err
			}
			stored, err := s.commit(ctx, events)
			done()
			if err != nil {
				return 0, err
			}
			if !stored {
				continue
			}
			t.last = events[len(events)-1]
		}
		t.session, t.last.Data = session, nil
		return t.last.Seq, nil
	}
	return 0, errRaces
}

// load fills a tail. It reads the task after the event, so a transition that the
// task does not show takes the seq after that event.
func (s *Service) load(ctx context.Context, t *tail, id string, holds func(*store.Task) error) (err error) {
	select {
	case s.tails.loading <- struct{}{}:
		defer func() { <-s.tails.loading }()
	case <-ctx.Done():
		return ctx.Err()
	}
	t.session = ""
	t.last, err = s.Last(ctx, id)
	if err != nil {
		return err
	}
	var found bool
	t.task, found, err = s.o.Store.Task(ctx, id)
	if err != nil {
		return err
	}
	if !found {
		return store.ErrNotFound
	}
	return holds(&t.task)
}

// Last returns a task's last event, or [store.ErrNotFound].
func (s *Service) Last(ctx context.Context, id string) (store.TaskEvent, error) {
	e, found, err := s.o.Store.LastTaskEvent(ctx, id, "")
	if err == nil && !found || errors.Is(err, store.ErrText) {
		err = store.ErrNotFound
	}
	return e, err
}

// Prepare returns the rows of w for [store.TaskEvents.UpdateTaskWithEvents], without those that
// are already stored. It fails if the task's history is full, even if w has no events. Without
// events it also fails if the storage quota has no room. The errors are those of
// [Service.Append].
func (s *Service) Prepare(ctx context.Context, t *store.Task, w Write) ([]store.TaskEvent, error) {
	last, err := s.Last(ctx, t.ID)
	if err != nil {
		return nil, err
	}
	if len(w.Events) > 0 {
		return s.number(ctx, t, &last, w)
	}
	if err := fits(last.Bytes - t.Replay.Repeated); err != nil {
		return nil, err
	}
	return nil, s.checkQuota(ctx, t, &last, int64(store.TaskEventOverhead+w.Transition))
}

// Copy returns another task's event as the next one of t. It returns nil if a limit leaves no room.
func (s *Service) Copy(ctx context.Context, t *store.Task, e store.TaskEvent) ([]store.TaskEvent, error) {
	last, err := s.Last(ctx, t.ID)
	if err != nil {
		return nil, err
	}
	e.Follow(&last)
	if err = fits(e.Bytes - t.Replay.Repeated); err == nil {
		err = s.checkQuota(ctx, t, &last, e.Size())
	}
	if _, full := errors.AsType[*wireerr.Error](err); full {
		return nil, nil
	}
	return []store.TaskEvent{e}, err
}

// checkQuota fails if the storage quota has no room for bytes after a task's last event.
func (s *Service) checkQuota(ctx context.Context, t *store.Task, last *store.TaskEvent, bytes int64) error {
	done, err := s.o.Reserve(ctx, t.Workspace, bytes, last.Bytes+bytes)
	if err == nil {
		done()
	}
	return err
}

// number builds the rows that follow last, and applies the size limit. It skips the events that
// an earlier request of the turn has stored, so a retry is idempotent.
func (s *Service) number(ctx context.Context, t *store.Task, last *store.TaskEvent, w Write) ([]store.TaskEvent, error) {
	next, events := *last, w.Events
	if w.Turn != 0 {
		if uint64(next.Turn) != w.Turn {
			next.Turn, next.Written = int64(w.Turn), 0
		}
		if w.Offset > uint64(next.Written) {
			return nil, wireerr.New(wireerr.InvalidArgument, "offset is %d, but the turn has %d events", w.Offset, next.Written)
		}
		events = events[min(uint64(next.Written)-w.Offset, uint64(len(events))):]
	}
	if len(events) == 0 {
		return nil, nil
	}
	next.Attempt, next.At = t.Attempt, s.o.Now()
	rows := make([]store.TaskEvent, len(events))
	for i, e := range events {
		next.Kind, next.Name, next.MediaType, next.Data = writableKinds[e.GetKind()], e.GetName(), e.GetMediaType(), e.GetData()
		next.Detail = store.EventDetail{By: w.By, Operation: w.Operation}
		if w.Turn != 0 {
			next.Detail = store.EventDetail{Step: e.GetStep(), Child: e.GetChildId(), ChildSeq: int64(e.GetChildSeq())}
		}
		next.Detail.Files = file.Encode(e.GetFiles())
		next.Seq++
		next.Bytes += next.Size()
		if w.Turn != 0 {
			next.Written++
		}
		rows[i] = next
	}
	if err := fits(next.Bytes - t.Replay.Repeated); err != nil {
		return nil, err
	}
	if err := s.placeRelayed(ctx, t, events, rows); err != nil {
		return nil, err
	}
	return rows, nil
}

func fits(bytes int64) error {
	if bytes <= MaxBytes {
		return nil
	}
	return wireerr.New(wireerr.OutputTooLarge, "the task's events would have %d bytes; the limit is %d", bytes, MaxBytes).
		With("size", strconv.FormatInt(bytes, 10)).With("limit", strconv.Itoa(MaxBytes))
}
