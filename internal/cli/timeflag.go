package cli

import (
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/base/isotime"
	"github.com/aether-gateway/gateway/internal/config"
)

// momentFlag converts a time, or a duration before now, to Unix milliseconds above 0. A time without an offset
// is in zone, or an error if that is nil. A date alone is the start of its day in UTC, in which the commands print times.
func momentFlag(name, text string, zone *time.Location) (int64, error) {
	if isotime.IsDate(text) {
		zone = time.UTC
	}
	at, err := isotime.Parse(text, zone)
	if err == nil {
		return max(at.UnixMilli(), 1), nil
	}
	if !errors.Is(err, isotime.ErrInvalid) {
		return 0, usagef("%s: %q: %v", name, text, err)
	}
	d, err := config.ParseDuration(text)
	if err != nil || d <= 0 {
		return 0, usagef("%s: %q is neither a positive duration such as 90m nor a time such as 2026-01-31T14:00:00Z", name, text)
	}
	return time.Now().Add(-d).UnixMilli(), nil
}

// sinceFlag converts a --since that must be in the past; 0 for "".
func sinceFlag(text string) (int64, error) {
	if text == "" {
		return 0, nil
	}
	ms, err := momentFlag("--since", text, nil)
	if ms > time.Now().UnixMilli() {
		return 0, usagef("--since: %q is in the future", text)
	}
	return ms, err
}

// untilFlag converts an optional --until; 0 for nil. A date includes its whole day, as it does for `usage`.
func untilFlag(text *string) (int64, error) {
	ms, err := timeFlag("--until", text)
	if err == nil && text != nil && isotime.IsDate(*text) {
		ms += (24*time.Hour - time.Millisecond).Milliseconds()
	}
	return ms, err
}

// timeFlag converts an optional flag; 0 for nil.
func timeFlag(name string, text *string) (int64, error) {
	if text == nil {
		return 0, nil
	}
	return momentFlag(name, *text, nil)
}

// dayFlag converts a flag that names a UTC day; 0 for "".
func dayFlag(name, text string) (int64, error) {
	if text == "" {
		return 0, nil
	}
	return momentFlag(name, text, time.UTC)
}
