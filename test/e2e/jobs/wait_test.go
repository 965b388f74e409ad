//go:build integration

package jobs

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// timeout ends a wait for an event that must happen. It is generous, because
// all tests share the machine.
const timeout = 90 * time.Second

func must(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}

// bounded returns a context that ends after the timeout or with the test.
func bounded(tb testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	tb.Cleanup(cancel)
	return ctx
}

var waits = testwait.Patience{Limit: timeout}

// await returns the next value of a channel. It fails the test after the timeout.
func await[T any](tb testing.TB, what string, c <-chan T) T {
	tb.Helper()
	select {
	case v := <-c:
		return v
	case <-time.After(timeout):
		tb.Fatalf("timed out waiting for %s", what)
		panic("unreachable")
	}
}

// sized returns full with AETHER_TEST_LONG=1, and otherwise reduced.
func sized[T any](reduced, full T) T {
	if testtier.Long() {
		return full
	}
	return reduced
}
