package schedule

import (
	"testing"
	"time"
)

func TestDueTimeStaysIfTheNewTimingHasIt(t *testing.T) {
	t.Parallel()
	due := time.Date(2026, 1, 5, 9, 0, 0, 0, time.UTC) // a Monday
	now := due.Add(3 * time.Second)
	for _, c := range []struct {
		timing Timing
		paused string
		want   time.Time
	}{
		{Timing{Cron: "0  9 * * mon", Timezone: "UTC"}, "", due},
		{Timing{Cron: "0 9 * * MON", Timezone: "UTC"}, "", due},
		{Timing{Cron: "0 9 * * MON-FRI", Timezone: "UTC"}, "", due},
		{Timing{Cron: "0 9 * * MON-FRI", Timezone: "UTC"}, "by its owner", due.Add(24 * time.Hour)},
		{Timing{Cron: "0 10 * * MON", Timezone: "UTC"}, "", due.Add(time.Hour)},
		{Timing{Cron: "0 9 * * MON"}, "", due}, // as it is stored
		{Timing{Every: 60}, "", now.Add(time.Minute)},
	} {
		x := &Schedule{Timing: Timing{Cron: "0 9 * * MON"}, Next: due, Paused: c.paused}
		x.ID = "stored"
		const isPerson = false
		err := x.setTimes(Definition{Timing: c.timing}, isPerson, now)
		if err != nil || !x.Next.Equal(c.want) {
			t.Errorf("%+v: the next time is %s: %v", c, x.Next, err)
		}
	}
}
