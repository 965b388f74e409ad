package cache_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/store/cache"
)

func TestLookupsDuringARefreshShareTheNext(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var refreshes atomic.Int32
		lookups := cache.NewLookups(0, func(context.Context) error {
			refreshes.Add(1)
			time.Sleep(time.Second)
			return nil
		})
		defer lookups.Close()
		var callers sync.WaitGroup
		for range 50 {
			callers.Go(func() {
				if err := lookups.Lookup(t.Context()); err != nil {
					t.Error(err)
				}
			})
			time.Sleep(time.Millisecond)
		}
		callers.Wait()
		if n := refreshes.Load(); n != 2 {
			t.Errorf("%d refreshes, want 2", n)
		}
	})
}
