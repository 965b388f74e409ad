package chore

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

func TestEqualChoresMergeAndNeverOverlap(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		q := NewQueue(t.Context(), Options{Concurrency: 3, Timeout: time.Second})
		began := time.Now()
		var starts [2][]time.Duration
		add := Define(q, func(ctx context.Context, n int) {
			starts[n] = append(starts[n], time.Since(began))
			<-ctx.Done()
		})
		add(0)
		synctest.Wait()
		add(0)
		add(0)
		add(1)
		q.Wait()
		if !slices.Equal(starts[0], []time.Duration{0, time.Second}) || !slices.Equal(starts[1], []time.Duration{0}) {
			t.Errorf("the chores started at %v", starts)
		}
	})
}

func TestFullOrClosedQueueDropsChores(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var dropped, ran int
		q := NewQueue(t.Context(), Options{Concurrency: 1, Timeout: time.Second, OnDrop: func() { dropped++ }})
		add := Define(q, func(ctx context.Context, _ int) {
			ran++
			<-ctx.Done()
		})
		add(-1)
		synctest.Wait()
		for n := range MaxQueued + 2 {
			add(n)
		}
		q.Close()
		if dropped != 2 || ran != 1 {
			t.Errorf("%d chores were dropped, and %d ran", dropped, ran)
		}
	})
}
