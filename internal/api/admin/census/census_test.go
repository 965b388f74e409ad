package census

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/router/inspect"
)

func TestCountsAreReused(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c := New(Options{})
		counts, takes, failure := 0, time.Duration(0), error(nil)
		r := &reused[int]{owner: c, count: func(context.Context) (int, error) {
			time.Sleep(takes)
			counts++
			return counts, failure
		}}
		want := func(when string, count int, waits time.Duration) {
			t.Helper()
			began := time.Now()
			if got, _, err := r.get(t.Context()); got != count || !errors.Is(err, failure) || time.Since(began) != waits {
				t.Errorf("%s: count %d after %v, %v; want %d after %v", when, got, time.Since(began), err, count, waits)
			}
		}
		want("at first", 1, 0)
		want("at once", 1, 0)
		time.Sleep(minReuse)
		want("later", 2, 0)

		takes = 3 * time.Second
		time.Sleep(minReuse)
		want("during a slow count", 2, patience)
		time.Sleep(takes + 8*takes)
		want("after a slow count", 3, 0)
		time.Sleep(time.Hour)
		want("when the last count is too old", 4, takes)

		takes, failure = 0, errors.New("unavailable")
		time.Sleep(time.Minute)
		want("after a failure", 5, 0)
		failure = nil
		time.Sleep(minReuse)
		want("after the recovery", 6, 0)

		c.Close()
		time.Sleep(minReuse)
		if _, _, err := r.get(t.Context()); !errors.Is(err, errClosed) {
			t.Errorf("after Close: %v", err)
		}
	})
}

func TestFullRankingKeepsTheLargestAndTheOldest(t *testing.T) {
	t.Parallel()
	r := &Ranking{limit: 16}
	for i := range 101 {
		n := (i*37)%101 + 1 // 1 to 101, shuffled; the smallest backlog is the oldest
		r.add(inspect.Surveyed{Backlog: inspect.Backlog{Address: fmt.Sprint(n), Count: uint64(n), Oldest: time.UnixMilli(int64(n))}})
	}
	r.sort()
	if want := (Total{Items: 101 * 102 / 2, Queues: 101, OldestMS: 1}); r.Total != want || !r.Incomplete || len(r.BySize) > r.limit {
		t.Errorf("total %+v, %d rows, incomplete %v", r.Total, len(r.BySize), r.Incomplete)
	}
	for i := range int64(4) {
		if large, old := r.BySize[i].Messages, r.ByAge[i].OldestMS; large != 101-i || old != 1+i {
			t.Errorf("row %d: size %d, time %d", i, large, old)
		}
	}
}
