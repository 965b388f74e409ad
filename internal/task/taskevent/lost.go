package taskevent

import (
	"context"
	"errors"
	"slices"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A database that has lost commits gives the seqs of the lost events to new ones. A reader cannot follow
// that, because it only moves forward. So the gateway supersedes the lost events: it fills the history
// with empty text up to the highest seq that the reader has, and adds a reset and the valid output.
//
// A subscription notices the loss by reading the event at its cursor again, and comparing its time.

const (
	// maxFilled bounds the empty events that take the place of lost ones.
	maxFilled = 1 << 14
	// maxRepairs bounds the subscriptions that are repaired concurrently; further ones wait.
	maxRepairs = 2
)

// HoleError means that a turn has fewer stored events than its worker has written. It wraps the error
// for a worker whose call cannot continue.
type HoleError struct {
	// Turn is the worker's turn, and Seq the seq that its last event had, at least.
	Turn, Seq int64
	rejection *wireerr.Error
}

func (e *HoleError) Error() string { return e.rejection.Error() }

func (e *HoleError) Unwrap() error { return e.rejection }

// CheckWritten returns a [*HoleError] if a history with this last event lacks some of a turn's events.
func CheckWritten(last *store.TaskEvent, turn, written uint64) error {
	stored := writtenIn(last, turn)
	if written <= stored {
		return nil
	}
	return &HoleError{
		Turn: int64(turn), Seq: last.Seq + int64(min(written-stored, maxFilled)),
		rejection: wireerr.New(wireerr.InvalidArgument, "offset is %d, but the turn has %d events", written, stored),
	}
}

// Superseding returns the numbered events that supersede a call's lost events up to a seq, and the size of
// the output that they repeat. It returns none if a reset already follows that seq. The error is a
// [*wireerr.Error] if they exceed a limit.
func (s *Service) Superseding(ctx context.Context, t *store.Task, seq int64) (events []store.TaskEvent, repeated int64, err error) {
	reset, _, err := s.o.Store.LastTaskEvent(ctx, t.ID, store.EventReset)
	if err != nil || reset.Seq > seq {
		return nil, 0, err
	}
	j, err := s.Journal(ctx, t.ID)
	if err != nil {
		return nil, 0, err
	}
	missing := max(seq-j.Last.Seq, 0)
	if missing > maxFilled {
		return nil, 0, lostEvent(seq)
	}
	events = slices.Repeat([]store.TaskEvent{{Kind: store.EventText, At: s.o.Now()}}, int(missing))
	events = append(events, store.TaskEvent{Kind: store.EventReset, At: s.o.Now()})
	if err := fits(j.Last.Bytes + Size(events) - t.Replay.Repeated); err != nil {
		return nil, 0, err
	}
	events = append(events, j.Output...)
	last := &j.Last
	for i := range events {
		events[i].Follow(last)
		last = &events[i]
	}
	return events, Size(j.Output), s.checkQuota(ctx, t, &j.Last, Size(events))
}

// Invalidate makes all gateways forget the end of a task's history, and read it again. It does not block.
func (s *Service) Invalidate(id string) {
	s.publish(&update{ID: id, Stored: true, Invalid: true}, nil, "")
}

func lostEvent(seq int64) *wireerr.Error {
	return wireerr.New(wireerr.OutOfRange, "the database has lost event %d; read the task's events from the start", seq)
}

// deliverVerified is deliver for a page that should begin with the event at the cursor.
func (s *Service) deliverVerified(x *subscription, page store.TaskEventPage) {
	if len(page.Events) == 0 || !x.isAt(&page.Events[0]) {
		s.repair(x)
		return
	}
	x.moveTo(&page.Events[0])
	page.Events = page.Events[1:]
	x.crowded = page.More && len(page.Events) == 0
	s.deliver(x, page)
}

// isAt reports whether a stored event is the one at the cursor, as far as the subscription knows that.
func (x *subscription) isAt(e *store.TaskEvent) bool {
	known := &x.last
	return (known.At.IsZero() || known.At.UnixMilli() == e.At.UnixMilli()) && (known.Kind == "" || known.Kind == e.Kind)
}

// repair holds a subscription back until the lost event at its cursor is superseded. It does not block.
func (s *Service) repair(x *subscription) {
	h, seq := &s.hub, x.last.Seq
	x.last = store.TaskEvent{Seq: seq}
	h.mu.Lock()
	x.repairing = true
	h.mu.Unlock()
	s.wg.Go(func() {
		s.repairs <- struct{}{}
		failure := s.supersede(x.request.GetTaskId(), seq)
		<-s.repairs
		h.mu.Lock()
		defer h.mu.Unlock()
		x.repairing = false
		if failure != nil {
			x.failure = failure
		}
		h.wake(x)
	})
}

// supersede calls [Options.Supersede] until the store answers, and returns the error that ends the
// subscription, or nil.
func (s *Service) supersede(id string, seq int64) *wireerr.Error {
	for {
		ctx, cancel := context.WithTimeout(s.ctx, storeTimeout)
		err := s.o.Supersede(ctx, id, seq)
		cancel()
		_, rejected := errors.AsType[*wireerr.Error](err)
		switch {
		case err == nil:
			return nil
		case errors.Is(err, store.ErrNotFound):
			return wireerr.New(wireerr.NotFound, "there is no such task")
		case rejected:
			return lostEvent(seq)
		}
		s.warn("replacing lost task events failed; retrying", err)
		if !delay.Sleep(s.ctx, storeBackoff) {
			return nil
		}
	}
}
