package router

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
)

// Only a listing that needs the current end writes a barrier record.
func TestListingDeadLettersWritesFewBarriers(t *testing.T) {
	t.Parallel()
	w := withDeadLetters(t)
	ctx, cancel := context.WithTimeout(context.Background(), hangGuard)
	defer cancel()
	look := func(stale time.Duration) {
		t.Helper()
		if _, _, err := w.r.dead.List(ctx, 0, 10, deadletter.Filter{Stale: stale}); err != nil {
			t.Fatal(err)
		}
	}
	records := func() int { return len(w.log.Entries(1)) }
	look(time.Hour)
	first := records()
	for range 20 {
		look(time.Hour)
	}
	if n := records(); n != first || first == 0 {
		t.Errorf("20 listings wrote %d barrier records, the first listing %d", n-first, first)
	}
	look(0)
	if n := records(); n <= first {
		t.Error("a listing that needs the end of the log wrote no barrier record")
	}
}

// Listings take turns, and a barrier record for each would make the last one wait for all of them.
func TestWaitingListingsShareABarrier(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := withDeadLetters(t)
		w.log.Stall(true)
		var listings sync.WaitGroup
		for range 20 {
			listings.Go(func() {
				if _, _, err := w.r.dead.List(t.Context(), 0, 10, deadletter.Filter{}); err != nil {
					t.Error(err)
				}
			})
		}
		time.Sleep(time.Millisecond)
		w.log.Stall(false)
		listings.Wait()
		// The first barrier may precede the other calls, so they need a second.
		if n := len(w.log.Entries(1)); n != 2 {
			t.Errorf("20 listings wrote %d records, want 2", n)
		}
	})
}
