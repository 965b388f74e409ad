package schedule

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestUsedUpBudgetDoesNotPauseASchedule(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 1, 1, 9, 0, 0, 0, time.UTC)
	for timing, next := range map[Timing]time.Time{{Cron: "0 9 * * *"}: now.Add(24 * time.Hour), {AtMS: now.UnixMilli()}: now} {
		x := &Schedule{}
		x.Timing, x.Next = timing, now
		x.record("", wireerr.New(wireerr.BudgetExceeded, "used up"), now)
		if x.Paused != "" || x.Skipped == nil || !x.Next.Equal(next) {
			t.Errorf("%+v", x)
		}
	}
}
