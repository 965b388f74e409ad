package permit

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

func TestRequestThatResumesGoesBeforeNewOnes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pool, order := NewPool(1), make(chan string, 2)
		var begun, holder, fresh Request
		begun.Acquire(t.Context(), pool)
		resume := Yield(begun.Context(t.Context()))
		holder.Acquire(t.Context(), pool)
		go func() {
			fresh.Acquire(t.Context(), pool)
			order <- "new"
			fresh.Release()
		}()
		synctest.Wait()
		go func() {
			resume()
			order <- "resumed"
			begun.Release()
		}()
		synctest.Wait()
		holder.Release()
		if first, second := <-order, <-order; first != "resumed" {
			t.Errorf("the order is %s, %s", first, second)
		}
	})
}

func TestRequestThatGivesUpLosesNoPermit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pool := NewPool(1)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		var holder, late, next Request
		holder.Acquire(ctx, pool)
		if late.Acquire(ctx, pool) {
			t.Fatal("two requests hold one permit")
		}
		late.Release()
		holder.Release()
		if !next.Acquire(ctx, pool) || late.Acquire(ctx, pool) {
			t.Error("the pool no longer has exactly one permit")
		}
	})
}
