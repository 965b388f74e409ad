//go:build integration

package cli

import (
	"errors"
	"strings"
	"testing"
	"time"
)

func TestEveryFlagTakesEveryFormOfATime(t *testing.T) {
	t.Parallel()
	want := time.Date(2020, time.January, 31, 8, 0, 0, 0, time.UTC).UnixMilli()
	for _, text := range []string{"2020-01-31T08:00:00Z", "2020-01-31T09:00:00+0100", "2020-01-31 09:00+01", "20200131T08Z"} {
		since, sinceErr := sinceFlag(text)
		until, untilErr := timeFlag("--until", &text)
		day, dayErr := dayFlag("--since", text)
		if err := errors.Join(sinceErr, untilErr, dayErr); err != nil || since != want || until != want || day != want {
			t.Errorf("%s gives %d, %d and %d (%v), want %d", text, since, until, day, err, want)
		}
	}
	if day, err := dayFlag("--since", "2020-01-31"); err != nil || day != want-8*time.Hour.Milliseconds() {
		t.Errorf("a date gives %d (%v), want the start of its UTC day", day, err)
	}
	for text, reason := range map[string]string{"2020-01-31T09:00": "no offset", "2999-01-31T09:00Z": "future", "2020-01-31 09.30Z": "neither", "-1h": "neither", "0s": "neither"} {
		if _, err := sinceFlag(text); err == nil || !strings.Contains(err.Error(), reason) {
			t.Errorf("%s: the error is %v, want %q", text, err, reason)
		}
	}
}

func TestADateSelectsItsWholeDay(t *testing.T) {
	t.Parallel()
	date, start := "2020-01-31", time.Date(2020, time.January, 31, 0, 0, 0, 0, time.UTC)
	if since, err := sinceFlag(date); err != nil || since != start.UnixMilli() {
		t.Errorf("--since is %d: %v", since, err)
	}
	r, err := (&callsRetryCmd{Since: &date, Until: &date}).request()
	if err != nil || r.GetFailedSinceMs() != start.UnixMilli() || r.GetFailedUntilMs() != start.AddDate(0, 0, 1).UnixMilli()-1 {
		t.Errorf("calls retry asks for %v: %v", r, err)
	}
}
