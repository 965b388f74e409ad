//go:build integration

package sim

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// aheadScene is a live reader on the first gateway, which has text that the second gateway cannot store.
type aheadScene struct {
	*world.World
	worker *world.Host
	answer *client.Answer
}

func serveAt(w *world.World, g *world.Gateway, name string, handler client.CallHandler, options ...client.ServeOption) *world.Host {
	h := w.Host(name)
	c := h.MustConnect(client.Options{Identity: client.Agent("w", "writer", name)}, g, w.Gateways[len(w.Gateways)-1])
	go func() { _ = c.Serve(h.Context(), handler, options...) }()
	time.Sleep(5 * time.Second)
	return h
}

// writeWords returns a handler that writes a word every two seconds.
func writeWords(words ...string) client.CallHandler {
	return func(ctx context.Context, c *client.Call) error {
		for _, word := range words {
			if _, err := c.WriteString(word); err != nil {
				return err
			}
			world.Sleep(ctx, 2*time.Second)
		}
		return ctx.Err()
	}
}

func TestLiveReaderAheadOfTheStore(t *testing.T) {
	cancel := func(s *aheadScene) { _ = s.answer.Cancel(context.Background()) }
	killGateway := func(s *aheadScene) { s.Gateways[0].Kill() }
	killWorkersGateway := func(s *aheadScene) { s.Gateways[1].Kill() }
	killWorker := func(s *aheadScene) { s.worker.Crash() }
	type faults []func(*aheadScene)
	for name, c := range map[string]struct {
		faults faults
		want   string // | is a reset
	}{
		"the call is cancelled":                      {faults{cancel}, "one two |one cancelled"},
		"the call is cancelled and its gateway dies": {faults{killGateway, cancel}, "one two |one cancelled"},
		"its gateway dies":                           {faults{killGateway}, "one two three completed"},
		"the worker's gateway dies":                  {faults{killWorkersGateway}, "one two three completed"},
		"the worker dies":                            {faults{killWorker}, "one two |again completed"},
		"the worker and both gateways die":           {faults{killWorker, killGateway, killWorkersGateway}, "one two |again completed"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				if got := readAhead(t, c.faults); got != c.want {
					t.Errorf("got %q, want %q", got, c.want)
				}
			})
		})
	}
}

// readAhead injects faults when a reader has the unstored word "two", and returns all that the reader gets.
func readAhead(t *testing.T, faults []func(*aheadScene)) (got string) {
	s := &aheadScene{World: world.New(t, world.Options{Gateways: 3})}
	ctx, cancel := context.WithTimeout(t.Context(), drainLimit)
	defer cancel()
	s.worker = serveAt(s.World, s.Gateways[1], "1", writeWords("one ", "two ", "three "))
	serveAt(s.World, s.Gateways[2], "2", writeWords("again "))
	user := s.Host("user").MustConnect(client.Options{Identity: client.User("ann", "1")}, s.Gateways[0], s.Gateways[2])
	var err error
	if s.answer, err = user.Call(ctx, "tb::w::writer", "", client.WithLiveOutput(), client.WithCallAttempts(2)); err != nil {
		t.Fatal(err)
	}
	time.AfterFunc(1900*time.Millisecond, func() { s.Gateways[1].FailStore(world.StoreRefuses) })
	for e := range s.answer.Events(ctx) {
		if got += e.Text; e.Kind == client.EventReset {
			got += "|"
		}
		if e.Text == "two " && e.Seq == 0 {
			for _, inject := range faults {
				inject(s)
			}
			s.Gateways[1].FailStore(world.StoreHealthy)
		}
	}
	return got + string(s.answer.Status())
}

// This is why a resumable handler claims its call too: its first step must not run after the cancellation.
func TestFrozenWorkerDoesNotStartACallThatHasEnded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := world.New(t, world.Options{Gateways: 2})
		var runs atomic.Int32
		worker := serveAt(w, w.Gateways[0], "1", func(context.Context, *client.Call) error {
			runs.Add(1)
			return nil
		}, client.ServeResumable())
		user := w.Host("user").MustConnect(client.Options{Identity: client.User("ann", "1")}, w.Gateways[1])
		worker.Stall(true)
		answer, err := user.Call(t.Context(), "ag::w::writer::1", "")
		if err == nil {
			w.Gateways[0].LoseNotices(true) // the worker gets the assignment, but not the end of its turn
			err = answer.Cancel(t.Context())
		}
		worker.Stall(false)
		if time.Sleep(time.Minute); err != nil || runs.Load() != 0 {
			t.Errorf("the handler ran %d times; error %v", runs.Load(), err)
		}
	})
}
