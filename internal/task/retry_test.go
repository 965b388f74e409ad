package task

import (
	"math"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestWorkerNamesTheDelayOfARetry(t *testing.T) {
	t.Parallel()
	s, _ := newService(t)
	x := join(s, "s1", "process")
	x.serve(t, 1)
	fail := func(attempts int32, delayMS int64) string {
		id := queueCall(t, s, attempts)
		s.chores.Wait()
		wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: id}), "")
		wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, TaskId: id, RetryAfterMs: delayMS}), "")
		return id
	}
	for ms, want := range map[int64]time.Duration{10_000: 10 * time.Second, 5: 5 * time.Millisecond, math.MaxInt64: time.Hour, 0: time.Second, -1: time.Second} {
		if got := wantState(t, s, fail(2, ms), store.TaskQueued, 2); got.DueAt.Sub(got.ChangedAt) != want {
			t.Errorf("retry_after_ms %d delays by %v, want %v", ms, got.DueAt.Sub(got.ChangedAt), want)
		}
	}
	if last := wantState(t, s, fail(1, 10_000), store.TaskFailed, 1); !last.DueAt.IsZero() {
		t.Error("the last attempt scheduled another")
	}
}
