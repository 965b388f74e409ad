package schedule

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	cron "github.com/netresearch/go-cron"

	"github.com/aether-gateway/gateway/internal/base/isotime"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The bounds of [Timing.Every], in seconds. The lower one is also the step of a cron expression.
const minEvery, maxEvery = 60, 365 * 24 * 3600

// cronParser reads the five fields of a crontab, and forms such as L for the last day of a month.
var cronParser = cron.MustNewParser(cron.Minute | cron.Hour | cron.Dom | cron.Month | cron.Dow | cron.DowOrDom | cron.StepWildcard | cron.Extended)

// Timing says when a schedule fires. One of Cron, Every and AtMS is set.
type Timing struct {
	// Cron is in Timezone. A stored expression may lack one, and is then in UTC.
	Cron     string `json:"cron,omitempty"`
	Timezone string `json:"timezone,omitempty"`
	// Every is in seconds.
	Every int64 `json:"every,omitempty"`
	AtMS  int64 `json:"at_ms,omitempty"`
}

var (
	macros = map[string]string{
		"@hourly": "0 * * * *", "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@weekly": "0 0 * * 0",
		"@monthly": "0 0 1 * *", "@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *",
	}
	fullNames = regexp.MustCompile(`(?i)(mon|tues|wednes|thurs|fri|satur|sun)day|january|february|march|april|june|july|august|(septem|octo|novem|decem)ber`)
	// cycles has the fields that repeat after a fixed number of values, by their position in an expression.
	cycles = map[int]struct{ first, all, step string }{0: {"0", "0-59", "/60"}, 1: {"0", "0-23", "/24"}, 3: {"1", "1-12", "/12"}}
)

// withoutWholeSteps replaces a step that spans its whole field, such as every 24 hours, with the only value that it
// matches. The parser rejects such a step. It also rejects a longer one, which a crontab cannot express.
func withoutWholeSteps(expression string) string {
	fields := strings.Fields(expression)
	for i, field := range fields {
		cycle, isCyclic := cycles[i]
		start, isWhole := strings.CutSuffix(field, cycle.step)
		switch {
		case !isCyclic || !isWhole || start == "":
			continue
		case start == "*" || start == cycle.all:
			fields[i] = cycle.first
		case !strings.ContainsAny(start, "*?,-/"):
			fields[i] = start
		}
		expression = strings.Join(fields, " ")
	}
	return expression
}

// checkZone rejects a new expression without a zone, because its author may mean her local time.
func (t Timing) checkZone() error {
	if t.Cron != "" && t.Timezone == "" {
		return wireerr.InvalidField("timezone", "cron has no offset from UTC; set the user's zone, such as Europe/Berlin, or UTC")
	}
	return nil
}

// ParseTiming converts a caller's spellings to the stored ones.
func ParseTiming(expression, at, timezone string, every int64) (Timing, error) {
	short := fullNames.ReplaceAllStringFunc(expression, func(name string) string { return name[:3] })
	t := Timing{Cron: cmp.Or(macros[strings.ToLower(expression)], withoutWholeSteps(short)), Every: every}
	zone, err := loadZone(timezone)
	if err != nil || zone == time.Local { // each gateway could have another local zone
		return t, wireerr.InvalidField("timezone", "%.64q is not a name such as Europe/Berlin", timezone)
	}
	if at == "" {
		if timezone != "" {
			t.Timezone = zone.String()
		}
		return t, nil
	}
	if timezone == "" {
		zone = nil
	}
	moment, err := isotime.Parse(at, zone)
	switch {
	case errors.Is(err, isotime.ErrNoOffset):
		return t, wireerr.InvalidField("at", "%v; add one, or set timezone", err)
	case err != nil:
		return t, wireerr.InvalidField("at", "%v", err)
	case moment.UTC().Year() > 9999:
		return t, wireerr.InvalidField("at", "%v", isotime.ErrInvalid)
	}
	t.AtMS = max(moment.UnixMilli(), 1)
	return t, nil
}

// String describes the timing to an operator.
func (t Timing) String() string {
	switch {
	case t.Cron != "":
		return t.Cron + " " + cmp.Or(t.Timezone, "UTC")
	case t.Every != 0:
		return fmt.Sprint("every ", time.Duration(t.Every)*time.Second)
	}
	return "at " + time.UnixMilli(t.AtMS).UTC().Format(time.RFC3339)
}

// field returns the name of the member that a caller has set.
func (t Timing) field() string {
	switch {
	case t.Cron != "":
		return "cron"
	case t.Every != 0:
		return "every"
	}
	return "at"
}

// first checks a timing, and returns its first time after now.
func (t Timing) first(now time.Time) (time.Time, error) {
	var err error
	switch {
	case t.Cron != "" && t.Every == 0 && t.AtMS == 0:
		_, err = t.parseCron()
	case t.Cron != "" || (t.Every == 0) == (t.AtMS == 0):
		err = wireerr.InvalidField("cron", "set exactly one of cron, every and at")
	case t.Timezone != "":
		err = wireerr.InvalidField("timezone", "every does not take it")
	case t.Every != 0 && (t.Every < minEvery || t.Every > maxEvery):
		err = wireerr.InvalidField("every", "it must be %d to %d seconds", minEvery, maxEvery)
	case t.AtMS != 0 && t.AtMS <= now.UnixMilli():
		err = wireerr.InvalidField("at", "it has passed; write a time after %s", now.UTC().Format(time.RFC3339))
	}
	if err != nil {
		return time.Time{}, err
	}
	next := t.next(now, now)
	if next.IsZero() {
		return next, wireerr.InvalidField("cron", "it matches no day")
	}
	return next, nil
}

func (t Timing) parseCron() (*cron.SpecSchedule, error) {
	zone, err := loadZone(t.Timezone)
	if err != nil {
		return nil, err
	}
	if len(strings.Fields(t.Cron)) != 5 || strings.ContainsAny(t.Cron, "=@") {
		return nil, wireerr.InvalidField("cron", "it must have five fields: minute, hour, day, month and weekday")
	}
	parsed, err := cronParser.Parse(t.Cron)
	spec, ok := parsed.(*cron.SpecSchedule)
	if err != nil || !ok {
		return nil, wireerr.InvalidField("cron", "%v", err)
	}
	spec.Location = zone
	return spec, nil
}

// next returns the first time after now, or the zero time. An interval counts from previous, which is not after now.
func (t Timing) next(previous, now time.Time) time.Time {
	switch {
	case t.Every != 0:
		every := time.Duration(t.Every) * time.Second
		return previous.Add(now.Sub(previous).Truncate(every) + every).UTC()
	case t.AtMS > now.UnixMilli():
		return time.UnixMilli(t.AtMS).UTC()
	}
	spec, err := t.parseCron()
	if err != nil {
		return time.Time{}
	}
	const allHours = 1<<24 - 1
	next := spec.Next(now)
	for !next.IsZero() && spec.Hour&allHours != allHours && repeatsWallClock(next.In(spec.Location)) {
		next = spec.Next(next)
	}
	return next.UTC()
}

// matches reports whether a time, which may be zero, is one of a cron expression.
func (t Timing) matches(at time.Time) bool {
	before := at.Add(-time.Second)
	return t.Cron != "" && !at.IsZero() && t.next(before, before).Equal(at)
}

// repeatsWallClock reports whether the clocks show a time for the second time, after they were set back.
func repeatsWallClock(t time.Time) bool {
	changed, _ := t.ZoneBounds()
	_, offsetBefore := changed.Add(-time.Second).Zone()
	_, offset := t.Zone()
	return t.Sub(changed) < time.Duration(offsetBefore-offset)*time.Second
}
