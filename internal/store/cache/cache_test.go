package cache_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/cache"
	"github.com/aether-gateway/gateway/internal/store/feed"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// A cache is refreshed at the start and after each change of its subjects, but not for other
// subjects.
func TestCacheFollowsItsSubjects(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var hub feed.Hub
		var refreshed atomic.Int64
		c := cache.Start(cache.Options{Name: "rules", Feed: &hub, Subjects: []store.Subject{store.SubjectRules}, Refresh: func(context.Context) error {
			refreshed.Add(1)
			return nil
		}})
		defer c.Close()
		<-c.Known()
		synctest.Wait()
		begun := refreshed.Load()
		hub.Changed(store.SubjectKeys)
		synctest.Wait()
		if refreshed.Load() != begun {
			t.Error("refreshed for another subject")
		}
		for i := range 3 {
			hub.Changed(store.SubjectRules)
			synctest.Wait()
			if refreshed.Load() != begun+int64(i)+1 {
				t.Fatalf("%d refreshes after %d changes", refreshed.Load()-begun, i+1)
			}
		}
		hub.Missed()
		synctest.Wait()
		if refreshed.Load() != begun+4 {
			t.Error("not refreshed after Missed")
		}
	})
}

// A cache is not known until a refresh succeeds, and it retries a failed one.
func TestCacheRetriesAFailedRefresh(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var hub feed.Hub
		var down atomic.Bool
		down.Store(true)
		c := cache.Start(cache.Options{Feed: &hub, Refresh: func(context.Context) error {
			if down.Load() {
				return errors.New("the store is down")
			}
			return nil
		}})
		defer c.Close()
		<-time.After(10 * time.Second)
		select {
		case <-c.Known():
			t.Fatal("known before the first successful refresh")
		default:
		}
		down.Store(false)
		<-time.After(2 * time.Second)
		select {
		case <-c.Known():
		default:
			t.Fatal("not known 2 s after the store has recovered")
		}
	})
}

// A refresh that hangs times out, and a cache without a feed polls.
func TestCacheWithoutAFeedPolls(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		calls := 0
		c := cache.Start(cache.Options{Refresh: func(ctx context.Context) error {
			if calls++; calls == 1 {
				<-ctx.Done()
				return ctx.Err()
			}
			return nil
		}})
		<-c.Known()
		<-time.After(10 * time.Second)
		c.Close()
		if calls < 10 {
			t.Errorf("refreshed %d times", calls)
		}
		synctest.Wait()
	})
}
