package taskevent

import (
	"context"
	"errors"
	"strconv"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/machine"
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
	// Selection, if set, replaces the content of that input.
	Selection *machine.Selection
	// Standing and Interjected are those of [store.EventDetail].
	Standing, Interjected bool
	// Transition is the size of what an operation without events stores, in bytes.
	Transition int
	// Commit, if set, stores the events of an append together with something else.
	Commit CommitFunc
}

// CommitFunc stores numbered events. If it reports false, the append numbers them anew and calls it again.
type CommitFunc func(events []store.TaskEvent) (stored bool, err error)

const (
	// maxRaces bounds how often an append is renumbered because another write took its seq.
	maxRaces = 12
	// maxLoading bounds the appends that read the store concurrently.
	maxLoading = 2
)

var errRaces = errors.New("taskevent: too many concurrent writes")

// Append stores a worker's output and returns the task's last seq. owns returns
// an error unless the session owns w's turn. Append reads the task only
// if its head is not cached or is stale, so a steady writer costs no read.
//
// The error is one of owns, a [*wireerr.Error], [store.ErrNotFound], or a failure
// of the store that leaves the outcome open.
func (s *Service) Append(ctx context.Context, id, session string, w Write, owns func(*store.Task) error) (int64, error) {
	t, unlock, err := s.tails.lock(ctx, id)
	if err != nil {
		return 0, err
	}
	defer unlock()
	shown := t.unstored.Load()
	for range maxRaces {
		h := t.head.Load()
		cached := h.ownedBy(session, w.Turn) && owns(h.task) == nil
		if !cached {
			if h, err = s.load(ctx, id, session, owns); err != nil {
				return 0, err
			}
			t.head.Store(h)
		}
		events, err := s.number(ctx, h.task, &h.last, w)
		if len(events) == 0 && !cached { // only a write proves that the cache is current
			return h.last.Seq, err
		}
		if len(events) > 0 {
			stored, err := s.commit(ctx, h, events, w.Commit)
			if err != nil {
				t.head.CompareAndSwap(h, nil)
				return 0, err
			}
			if last := events[len(events)-1]; stored {
				t.head.CompareAndSwap(h, newHead(session, h.task, last))
				t.unstored.Add(-shown)
				return last.Seq, nil
			}
		}
		t.head.CompareAndSwap(h, nil)
	}
	return 0, errRaces
}

// load reads a head. It reads the task after the event, so a transition that the
// task does not show takes the seq after that event.
func (s *Service) load(ctx context.Context, id, session string, owns func(*store.Task) error) (*head, error) {
	select {
	case s.tails.loading <- struct{}{}:
		defer func() { <-s.tails.loading }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	last, err := s.Last(ctx, id)
	if err != nil {
		return nil, err
	}
	task, found, err := s.o.Store.Task(ctx, id)
	if err != nil {
		return nil, err
	}
	if !found {
		return nil, store.ErrNotFound
	}
	return newHead(session, &task, last), owns(&task)
}

// Last returns a task's last event, or [store.ErrNotFound].
func (s *Service) Last(ctx context.Context, id string) (store.TaskEvent, error) {
	e, found, err := s.o.Store.LastTaskEvent(ctx, id, "")
	if err == nil && !found || errors.Is(err, store.ErrText) {
		err = store.ErrNotFound
	}
	return e, err
}

// Prepare returns the rows of w for [store.TaskWrite.Output], without those that
// are already stored. It fails if the task's history is full, even if w has no events. Without
// events it also fails if the storage quota has no room. The errors are those of
// [Service.Append].
func (s *Service) Prepare(ctx context.Context, t *store.Task, w Write) ([]store.TaskEvent, error) {
	if w.Turn != 0 {
		if h := s.tails.drop(t.ID); h.ownedBy(t.HolderSession, w.Turn) { // if it is stale, the next try reads
			if rows, _ := s.number(ctx, t, &h.last, w); len(rows) > 0 {
				return rows, nil
			}
		}
	}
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
		if err := CheckWritten(last, w.Turn, w.Offset); err != nil {
			return nil, err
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
		next.Detail = store.EventDetail{By: w.By, Operation: w.Operation, Standing: w.Standing, Interjected: w.Interjected, Unread: w.Interjected && e.GetUnread()}
		if w.Turn != 0 {
			next.Detail = store.EventDetail{Step: e.GetStep(), Child: e.GetChildId(), ChildSeq: int64(e.GetChildSeq())}
		}
		// A handler must find the choice in the reply's text, however the media type was spelled.
		if chosen := w.Selection; chosen != nil && (chosen.Choice != string(next.Data) || !strings.HasPrefix(next.MediaType, "text/")) {
			next.MediaType, next.Data = "", []byte(chosen.Choice)
			next.Detail.Note, next.Detail.Decision = chosen.Note, chosen.Decision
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
	if err := s.markReplayed(ctx, t, rows); err != nil {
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
