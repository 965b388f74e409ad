// Package isotime parses the usual forms of a moment in ISO 8601. Every time that a user gives the gateway
// as text passes through it.
package isotime

import (
	"errors"
	"slices"
	"strings"
	"time"
)

// The errors of [Parse]. Their texts follow the name of a field or a flag.
var (
	ErrInvalid = errors.New("it must be a date or a time in ISO 8601, such as 2030-01-31T09:00:00Z, " +
		"2030-01-31, 2030-01-31T09:00, 2030-01-31 09:00:00+0100 or 20300131T090000Z")
	ErrNoOffset = errors.New("it has no offset from UTC, such as Z or +01:00")
)

// The layouts of [time.Parse], which also accepts a fraction after the seconds.
var (
	dates = []string{"2006-01-02", "20060102"}
	times = []string{
		"2006-01-02T15:04:05", "2006-01-02T15:04", "2006-01-02T15",
		"2006-01-02 15:04:05", "2006-01-02 15:04", "2006-01-02 15",
		"20060102T150405", "20060102T1504", "20060102T15",
	}
	offsets = []string{"Z07:00", "Z0700", "Z07", " Z07:00", " Z0700", " Z07"}
)

// Parse returns, in UTC, the moment that a text names: a calendar date, then optionally a time of day and
// an offset. A date alone means the start of its day.
//
// A text without an offset is a time in zone. If the clocks skip or repeat that time, it has the offset from before
// the change. If zone is nil, such a text is [ErrNoOffset].
func Parse(text string, zone *time.Location) (time.Time, error) {
	text = strings.ToUpper(text) // RFC 3339 allows t and z
	for _, layout := range times {
		for _, offset := range offsets {
			if moment, err := time.Parse(layout+offset, text); err == nil {
				return moment.UTC(), nil
			}
		}
	}
	for _, layout := range slices.Concat(times, dates) {
		wall, err := time.Parse(layout, text)
		if err != nil {
			continue
		}
		if zone == nil {
			return time.Time{}, ErrNoOffset
		}
		return momentOf(wall, zone), nil
	}
	return time.Time{}, ErrInvalid
}

// momentOf returns when the clocks of a zone show a time, which is given as if it were in UTC. At a change of the
// clocks, the choice of [time.Date] depends on whether the zone is east or west of Greenwich.
func momentOf(wall time.Time, zone *time.Location) time.Time {
	withOffsetAt := func(t time.Time) time.Time {
		_, offset := t.In(zone).Zone()
		return wall.Add(-time.Duration(offset) * time.Second)
	}
	showsWall := func(t time.Time) bool { return withOffsetAt(t).Equal(t) }
	early, late := withOffsetAt(wall.AddDate(0, 0, -1)), withOffsetAt(wall.AddDate(0, 0, 1))
	if showsWall(late) && !showsWall(early) {
		return late
	}
	return early
}

// IsDate reports whether a text is a date without a time of day.
func IsDate(text string) bool {
	return slices.ContainsFunc(dates, func(layout string) bool {
		_, err := time.Parse(layout, text)
		return err == nil
	})
}
