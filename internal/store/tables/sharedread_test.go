//go:build integration

package tables

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
)

func TestWaitingReadersShareOneFreshStatement(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var version, statements atomic.Int64
		respond := make(chan struct{})
		s := sharedRead[int, int64]{run: func(ctx context.Context, keys []int) (map[int]int64, error) {
			statements.Add(1)
			found := map[int]int64{}
			for _, key := range keys {
				found[key] = version.Load()
			}
			<-respond
			return found, ctx.Err()
		}}
		var readers sync.WaitGroup
		read := func(ctx context.Context, key int) {
			readers.Go(func() {
				want := version.Load()
				got, ok, err := s.get(ctx, key)
				if !errors.Is(err, ctx.Err()) || err == nil && (!ok || got != want) {
					t.Errorf("the key %d has version %d, %v, %v; want %d, %v", key, got, ok, err, want, ctx.Err())
				}
			})
			synctest.Wait()
		}
		leaving, leave := context.WithCancel(t.Context())
		for range maxSharedRuns {
			read(leaving, 0)
		}
		version.Add(1)
		read(leaving, 0)
		for i := range 50 {
			read(t.Context(), i%10)
		}
		leave()
		synctest.Wait()
		close(respond)
		readers.Wait()
		synctest.Wait()
		if n := statements.Load(); n != maxSharedRuns+1 || s.running != 0 {
			t.Errorf("%d statements, of which %d still run; want %d and 0", n, s.running, maxSharedRuns+1)
		}
	})
}
