package store

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestLockWaitsForItsHolderOrItsContext(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var l Lock
		if err := l.Acquire(t.Context()); err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		time.AfterFunc(time.Minute, l.Release)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := l.Acquire(ctx); !errors.Is(err, context.DeadlineExceeded) {
			t.Fatalf("an impatient waiter got %v", err)
		}
		if err := l.Acquire(t.Context()); err != nil || time.Since(began) != time.Minute {
			t.Fatalf("a patient waiter got %v after %v", err, time.Since(began))
		}
	})
}
