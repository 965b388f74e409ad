package batch

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestWritesDuringAFlushFormTheNextGroups(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var groups []string
		proceed := make(chan struct{})
		q := &Queue[string]{Flush: func(items []string) {
			groups = append(groups, strings.Join(items, " "))
			<-proceed
		}}
		ended, cancel := context.WithCancel(t.Context())
		for _, item := range []string{"a1", "a2", "ended", "b", "a3", "large", "c"} {
			ctx, size, want := t.Context(), 1, error(nil)
			switch item {
			case "ended":
				ctx, want = ended, context.Canceled
			case "large":
				size = maxBytes
			}
			go func() {
				if err := q.Do(ctx, item[:1], size, item); !errors.Is(err, want) {
					t.Errorf("%s: %v, want %v", item, err, want)
				}
			}()
			synctest.Wait()
		}
		cancel()
		close(proceed)
		synctest.Wait()
		if want := []string{"a1", "a2 b large", "a3 c"}; !slices.Equal(groups, want) {
			t.Errorf("the groups are %q, want %q", groups, want)
		}
	})
}

func TestGroupsGatherOnlyAfterABurst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var groups []string
		start := time.Now()
		q := &Queue[string]{Gather: 3, Flush: func(items []string) {
			groups = append(groups, fmt.Sprint(time.Since(start), items))
			time.Sleep(4 * time.Millisecond)
		}}
		for item, at := range map[string]time.Duration{
			"a": 0, "b": 1000, "c": 2000, "d": 3000, "e": 3500, // a burst
			"f": 9000, "g": 10000, "h": 11000, // full before the patience ends
			"i": 16000,  // not full
			"j": 100000, // after a pause
		} {
			go func() {
				time.Sleep(at * time.Microsecond)
				if err := q.Do(t.Context(), item, 1, item); err != nil {
					t.Error(err)
				}
			}()
		}
		time.Sleep(time.Second)
		q.Wait()
		if want := []string{"0s [a]", "4ms [b c d e]", "11ms [f g h]", "20ms [i]", "100ms [j]"}; !slices.Equal(groups, want) {
			t.Errorf("the groups are %q, want %q", groups, want)
		}
	})
}

// Nothing orders the two goroutines, so the race detector reports a Wait that is not safe beside an Add.
func TestWaitBesideAnAdd(t *testing.T) {
	t.Parallel()
	for range 20 {
		q := Queue[int]{Flush: func([]int) { time.Sleep(5 * time.Millisecond) }}
		done := make(chan error)
		go func() { done <- q.Do(t.Context(), "key", 1, 1) }()
		time.Sleep(time.Millisecond)
		q.Wait()
		if err := <-done; err != nil {
			t.Fatal(err)
		}
	}
}
