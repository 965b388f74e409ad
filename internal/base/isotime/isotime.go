// Package isotime parses the forms of ISO 8601 that name one moment. Every time that a user gives the gateway
// as text passes through it. It does not parse durations or intervals.
package isotime

import (
	"errors"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// The errors of [Parse]. Their texts follow the name of a field or a flag.
var (
	ErrInvalid   = errors.New("it must be a time in ISO 8601, such as 2030-01-31T09:00:00Z")
	ErrNoOffset  = errors.New("it has no offset from UTC, such as Z or +01:00")
	ErrAmbiguous = errors.New("a fraction after the hour is ambiguous, because 09.30 means 09:18 in ISO 8601; write the minutes after a colon, as in 09:30")
)

var (
	// parts has the date, the time of day, the fraction of its last unit, and the offset. The name of a zone
	// may follow an offset, as in RFC 9557, and adds nothing to it.
	parts = regexp.MustCompile(`^(\+?[\dW-]+)(?:[T ]([\d:]+)(?:[.,](\d+))? ?(?:(Z|[+-][\d:]+)(?:\[[\w/+:-]+\])?)?)?$`)

	calendarDate = regexp.MustCompile(`^(\d{4}|\+\d{6})(?:-(\d\d)-(\d\d)|(\d\d)(\d\d))$`)
	ordinalDate  = regexp.MustCompile(`^(\d{4}|\+\d{6})-?(\d{3})$`)
	weekDate     = regexp.MustCompile(`^(\d{4}|\+\d{6})-?W(\d\d)-?([1-7])$`)
	// clock also takes an hour of one digit before a colon, as [time.Parse] does.
	clock = regexp.MustCompile(`^(?:(\d\d?):(\d\d)(?::(\d\d))?|(\d\d)(\d\d)?(\d\d)?)$`)
)

// Parse returns, in UTC, the moment that a text names: a calendar, ordinal or week date, then optionally a time of day and
// an offset, each in the basic or the extended format. A date alone means the start of its day.
//
// A text without an offset is a time in zone, as for [time.Date]. If zone is nil, such a text is [ErrNoOffset].
func Parse(text string, zone *time.Location) (time.Time, error) {
	const minusSign = "\u2212"
	m := parts.FindStringSubmatch(strings.ReplaceAll(strings.ToUpper(text), minusSign, "-"))
	if m == nil {
		return time.Time{}, ErrInvalid
	}
	day, dayOK := parseDate(m[1])
	sinceMidnight, timeOK := parseTimeOfDay(m[2], m[3])
	zone, offsetOK := parseOffset(m[4], zone)
	switch {
	case !dayOK || !timeOK || !offsetOK:
		return time.Time{}, ErrInvalid
	case looksLikeMinutes(m[2], m[3]):
		return time.Time{}, ErrAmbiguous
	case zone == nil:
		return time.Time{}, ErrNoOffset
	}
	wall := day.Add(sinceMidnight)
	return time.Date(wall.Year(), wall.Month(), wall.Day(), wall.Hour(), wall.Minute(), wall.Second(), wall.Nanosecond(), zone).UTC(), nil
}

// IsDate reports whether a text is a date without a time of day.
func IsDate(text string) bool {
	_, ok := parseDate(strings.ToUpper(text))
	return ok
}

// looksLikeMinutes reports whether the fraction of an hour could also be minutes, which many countries write after
// a point. Both readings of 09.00 agree.
func looksLikeMinutes(timeOfDay, fraction string) bool {
	return len(timeOfDay) == 2 && len(fraction) == 2 && fraction > "00" && fraction < "60"
}

// parseDate returns the start of a day in UTC.
func parseDate(text string) (day time.Time, ok bool) {
	if n := numbers(calendarDate, text); n != nil {
		day = time.Date(n[0], time.Month(n[1]), n[2], 0, 0, 0, 0, time.UTC)
		return day, int(day.Month()) == n[1] && day.Day() == n[2]
	}
	if n := numbers(ordinalDate, text); n != nil {
		day = time.Date(n[0], time.January, n[1], 0, 0, 0, 0, time.UTC)
		return day, day.Year() == n[0]
	}
	if n := numbers(weekDate, text); n != nil {
		inFirstWeek := time.Date(n[0], time.January, 4, 0, 0, 0, 0, time.UTC)
		sinceMonday := (int(inFirstWeek.Weekday()) + 6) % 7
		day = inFirstWeek.AddDate(0, 0, 7*(n[1]-1)+n[2]-1-sinceMonday)
		_, week := day.ISOWeek()
		return day, week == n[1]
	}
	return day, false
}

// parseTimeOfDay takes 24:00 as the end of the day, and a leap second as the second after it.
func parseTimeOfDay(text, fraction string) (sinceMidnight time.Duration, ok bool) {
	if text == "" {
		return 0, true
	}
	n := numbers(clock, text)
	if n == nil || len(n) > 1 && n[1] > 59 || len(n) > 2 && n[2] > 60 {
		return 0, false
	}
	whole, lastUnit := sum(n)
	billionths, _ := strconv.Atoi((fraction + "000000000")[:9]) // it has only digits
	sinceMidnight = whole + time.Duration(billionths)*(lastUnit/time.Second)
	return sinceMidnight, n[0] < 24 || sinceMidnight == 24*time.Hour
}

// parseOffset returns the zone of an offset, or without one the given zone. Its bounds are those of [time.Parse].
func parseOffset(text string, zone *time.Location) (_ *time.Location, ok bool) {
	switch text {
	case "":
		return zone, true
	case "Z":
		return time.UTC, true
	}
	n := numbers(clock, text[1:])
	if n == nil || n[0] > 24 || len(n) > 1 && n[1] > 60 || len(n) > 2 && n[2] > 59 {
		return nil, false
	}
	offset, _ := sum(n)
	if text[0] == '-' {
		offset = -offset
	}
	return time.FixedZone("", int(offset/time.Second)), true
}

// sum adds hours, minutes and seconds, of which the last ones may be missing.
func sum(clock []int) (total, lastUnit time.Duration) {
	for i, n := range clock {
		lastUnit = [...]time.Duration{time.Hour, time.Minute, time.Second}[i]
		total += time.Duration(n) * lastUnit
	}
	return total, lastUnit
}

// numbers returns the values of the groups that have matched, or nil if the pattern does not match.
func numbers(pattern *regexp.Regexp, text string) (values []int) {
	for i, group := range pattern.FindStringSubmatch(text) {
		if n, err := strconv.Atoi(group); i > 0 && err == nil {
			values = append(values, n)
		}
	}
	return values
}
