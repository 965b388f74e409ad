package schedule

import (
	"strings"
	"testing"
	"time"
)

func TestTimes(t *testing.T) {
	t.Parallel()
	berlin := func(expression string) Timing { return Timing{Cron: expression, Timezone: "Europe/Berlin"} }
	const layout = "2006-01-02T15:04"
	// In 2027, Berlin changes its clocks at 01:00 UTC on 28 March and on 31 October. All times here are in UTC.
	for name, c := range map[string]struct {
		timing    Timing
		now, want string
	}{
		"the missing hour of spring":  {berlin("30 2 * * *"), "2027-03-27T00:00", "2027-03-27T01:30 2027-03-28T01:30 2027-03-29T00:30"},
		"the repeated hour of autumn": {berlin("30 2 * * *"), "2027-10-30T00:00", "2027-10-30T00:30 2027-10-31T00:30 2027-11-01T01:30"},
		"each hour in spring":         {berlin("30 * * * *"), "2027-03-28T00:00", "2027-03-28T00:30 2027-03-28T01:30 2027-03-28T02:30"},
		"each hour in autumn":         {berlin("30 * * * *"), "2027-10-31T00:00", "2027-10-31T00:30 2027-10-31T01:30 2027-10-31T02:30"},
		"a day or a weekday":          {Timing{Cron: "0 9 13 * FRI"}, "2027-01-02T00:00", "2027-01-08T09:00 2027-01-13T09:00 2027-01-15T09:00"},
		"Vancouver keeps summer time": {Timing{Cron: "0 9 * * *", Timezone: "America/Vancouver"}, "2027-01-01T00:00", "2027-01-01T16:00 2027-01-02T16:00 2027-01-03T16:00"},
		"a leap day":                  {Timing{Cron: "0 0 29 2 *"}, "2027-01-01T00:00", "2028-02-29T00:00 2032-02-29T00:00 2036-02-29T00:00"},
		"the last day":                {Timing{Cron: "0 0 L * *"}, "2027-01-01T00:00", "2027-01-31T00:00 2027-02-28T00:00 2027-03-31T00:00"},
		"the third Friday":            {Timing{Cron: "0 0 * * FRI#3"}, "2027-01-01T00:00", "2027-01-15T00:00 2027-02-19T00:00 2027-03-19T00:00"},
		"an interval":                 {Timing{Every: 120}, "2027-01-01T00:01", "2027-01-01T00:03 2027-01-01T00:05 2027-01-01T00:07"},
		"one time":                    {Timing{AtMS: 60_000}, "1970-01-01T00:00", "1970-01-01T00:01"},
	} {
		now, _ := time.Parse(layout, c.now)
		first, err := c.timing.first(now)
		var got []string
		for _, at := range (&Schedule{Timing: c.timing, Next: first}).Upcoming(3) {
			got = append(got, at.Format(layout))
		}
		if err != nil || strings.Join(got, " ") != c.want {
			t.Errorf("%s: got %v, %v; want %s", name, got, err, c.want)
		}
	}
}

// Release 1.0.0 cannot parse such a step, so the stored expression must not have it.
func TestAStepThatSpansItsFieldMatchesOnce(t *testing.T) {
	t.Parallel()
	const rejected = ""
	for expression, want := range map[string]string{
		"0 */24 * * *": "0 0 * * *", "0 0-23/24 * * *": "0 0 * * *", "30 9/24 * * *": "30 9 * * *", "*/60 */24 1 */12 *": "0 0 1 1 *",
		"*/24 */12 */12 * *": "*/24 */12 */12 * *", "0  9 * * *": "0  9 * * *",
		"0 */48 * * *": rejected, "*/90 * * * *": rejected, "0 24/24 * * *": rejected, "0 0-99/24 * * *": rejected, "0 /24 * * *": rejected,
	} {
		timing, err := ParseTiming(expression, "", "", 0)
		if err == nil {
			_, err = timing.first(time.Now())
		}
		if (err != nil) != (want == rejected) || err == nil && timing.Cron != want {
			t.Errorf("%q is stored as %q (%v), want %q", expression, timing.Cron, err, want)
		}
	}
}
