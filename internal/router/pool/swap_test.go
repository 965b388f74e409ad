package pool_test

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

// swapStore counts the two kinds of round.
type swapStore struct {
	*storetest.Memory
	swaps, transactions atomic.Int32
	faults              chan func(swap func()) error // each replaces one swap, which then reports false
}

func (s *swapStore) SwapPool(ctx context.Context, from, to *store.PoolState, log store.LogRef) (bool, error) {
	s.swaps.Add(1)
	select {
	case fault := <-s.faults:
		return false, fault(func() { s.Memory.SwapPool(ctx, from, to, log) })
	default:
		return s.Memory.SwapPool(ctx, from, to, log)
	}
}

func (s *swapStore) ChangePool(ctx context.Context, address string, initial *store.PoolState, change func(*store.PoolState, store.PoolRetries) error) error {
	s.transactions.Add(1)
	return s.Memory.ChangePool(ctx, address, initial, change)
}

func (s *swapStore) wants(t *testing.T, swaps, transactions int32) {
	t.Helper()
	if a, b := s.swaps.Swap(0), s.transactions.Swap(0); a != swaps || b != transactions {
		t.Errorf("%d swaps and %d transactions, want %d and %d", a, b, swaps, transactions)
	}
}

func (w *world) swappingWorker() (*worker, *swapStore) {
	s := &swapStore{Memory: w.store, faults: make(chan func(func()) error, 1)}
	k := w.start(func(o *pool.Options) { o.Store = s }).join("one")
	w.pass(moment)
	s.swaps.Store(0)
	s.transactions.Store(0)
	return k, s
}

func TestQuietPoolNeedsNoTransaction(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		k, s := w.swappingWorker()
		for _, text := range numbered(10) {
			w.send(text)
			k.gets(0, text)
			k.ack(text)
			w.pass(moment)
		}
		s.wants(t, 20, 0)
		w.pass(5 * time.Second)
		s.wants(t, 1, 0) // the poll
		w.wantOpen(0, 0)
	})
}

func TestSwapKeepsAnUnannouncedChange(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		k, s := w.swappingWorker()
		w.must(w.store.ChangePool(t.Context(), address, nil, func(state *store.PoolState, _ store.PoolRetries) error {
			state.GraceUntilMS = 7
			return nil
		}))
		w.send("a")
		k.gets(0, "a")
		k.ack("a")
		w.pass(time.Second)
		s.wants(t, 1, 2) // the ack falls into the cooldown
		w.send("b")
		k.gets(0, "b")
		s.wants(t, 1, 0)
		if w.state().GraceUntilMS != 7 {
			t.Error("the change is lost")
		}
	})
}

// Delivery rule T2.
func TestSwapWithUnknownOutcomeLosesAndRepeatsNothing(t *testing.T) {
	for name, fault := range map[string]func(swap func()) error{
		"lost request":           func(func()) error { return storetest.ErrFault },
		"lost reply":             func(swap func()) error { swap(); return storetest.ErrFault },
		"repeated by the driver": func(swap func()) error { swap(); return nil },
		"after the next round":   func(swap func()) error { time.AfterFunc(time.Second, swap); return storetest.ErrFault },
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				k, s := w.swappingWorker()
				s.faults <- fault
				w.send("a")
				w.pass(2 * time.Second)
				if got := k.arrived(); len(got) != 1 || strings.TrimSuffix(got[0], "*") != "a" {
					t.Fatalf("the worker got %q", got)
				}
				w.wantOpen(1, 0)
				s.faults <- fault
				k.ack("a")
				k.gets(time.Minute)
				w.wantOpen(0, 0)
			})
		})
	}
}
