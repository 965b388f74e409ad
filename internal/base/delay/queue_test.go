package delay

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

func TestQueueRunsTasksWhenDueUntilClosed(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var running sync.WaitGroup
		q := NewQueue(func(f func(context.Context)) bool {
			running.Go(func() { f(t.Context()) })
			return true
		})
		began := time.Now()
		var got []string
		add := func(name string, after, again time.Duration) {
			q.Add(after, func() time.Duration {
				got = append(got, fmt.Sprint(name, " ", time.Since(began)))
				return again
			})
		}
		add("late", 3*time.Second, 0)
		add("periodic", time.Second, 3*time.Second)
		time.Sleep(5 * time.Second)
		q.Close()
		add("after close", 0, 0)
		running.Wait()
		if want := []string{"periodic 1s", "late 3s", "periodic 4s"}; !slices.Equal(got, want) || q.Len() != 0 {
			t.Errorf("got %q with %d tasks left, want %q", got, q.Len(), want)
		}
	})
}
