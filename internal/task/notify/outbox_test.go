package notify

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestEndIsSettledOnceAllItsMessagesAreStoredOrDropped(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		second  *wireerr.Error
		settled int
	}{
		"stored":  {nil, 1},
		"denied":  {wireerr.New(wireerr.PermissionDenied, "a rule"), 1},
		"delayed": {wireerr.New(wireerr.Unavailable, "an outage"), 0},
	} {
		var pending []func(*wireerr.Error)
		s := &Service{o: Options{
			Errors:     taskwire.NewErrors(t.Context(), slog.New(slog.DiscardHandler), nil),
			MaxPayload: func() int { return 1 << 20 },
			Emit: func(_ address.Address, _ *envelope.Envelope, done func(*wireerr.Error)) {
				pending = append(pending, done)
			},
		}}
		s.AnnounceEnd(&store.Task{ID: "task", Workspace: "w", Creator: "ag::w::boss::1", State: store.TaskCompleted, Spec: store.Spec{Notify: true, Done: &store.CompletionEvent{}}}, taskevent.Result{})
		if len(pending) != 2 {
			t.Fatalf("%d messages, want one for the creator and one event", len(pending))
		}
		pending[0](nil)
		if len(s.settled.take()) != 0 {
			t.Errorf("%s: the end is settled while a message is unconfirmed", name)
		}
		pending[1](c.second)
		if got := len(s.settled.take()); got != c.settled {
			t.Errorf("%s: %d settled ends, want %d", name, got, c.settled)
		}
	}
}

func TestEndWithoutMessagesCostsNoWrite(t *testing.T) {
	t.Parallel()
	s := &Service{o: Options{Emit: func(address.Address, *envelope.Envelope, func(*wireerr.Error)) { t.Error("a message is sent") }}}
	s.AnnounceEnd(&store.Task{ID: "task", State: store.TaskCompleted}, taskevent.Result{})
	if len(s.settled.take()) != 0 {
		t.Error("the next tick would delete an end that was never stored")
	}
}

type otherMethods = store.Tasks

// storedEnds holds the ends that a sweep would repeat.
type storedEnds struct {
	otherMethods
	ends []store.TaskEnd
	down bool
}

func (s *storedEnds) DeleteTaskEnds(_ context.Context, ends []store.TaskEnd) error {
	if s.down {
		return errors.New("the store is down")
	}
	s.ends = slices.DeleteFunc(s.ends, func(end store.TaskEnd) bool {
		return slices.ContainsFunc(ends, func(e store.TaskEnd) bool { return e.TaskID == end.TaskID && e.Attempt == end.Attempt })
	})
	return nil
}

func TestSettledEndIsDeletedAfterAnOutageOfTheStore(t *testing.T) {
	t.Parallel()
	ended := &store.Task{ID: "task", Workspace: "w", Creator: "ag::w::boss::1", State: store.TaskCompleted, Attempt: 1, Spec: store.Spec{Notify: true}}
	stored := &storedEnds{ends: []store.TaskEnd{ended.End()}, down: true}
	s := &Service{o: Options{
		Store:      stored,
		Errors:     taskwire.NewErrors(t.Context(), slog.New(slog.DiscardHandler), nil),
		MaxPayload: func() int { return 1 << 20 },
		Emit:       func(_ address.Address, _ *envelope.Envelope, done func(*wireerr.Error)) { done(nil) },
	}}
	s.AnnounceEnd(ended, taskevent.Result{})
	s.DeleteSettledEnds(t.Context())
	stored.down = false
	s.DeleteSettledEnds(t.Context())
	if len(stored.ends) != 0 {
		t.Error("a sweep would repeat a message that the log has confirmed")
	}
}
