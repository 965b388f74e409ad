package machine

import (
	"regexp"

	"github.com/aether-gateway/gateway/internal/store"
)

// ScheduleKey returns the idempotency key of a schedule's call for an occasion. It is stored, so it must not change.
func ScheduleKey(scheduleID, occasion string) string {
	return "schedule:" + scheduleID + ":" + occasion
}

var anyScheduleKey = regexp.MustCompile("^" + ScheduleKey("[0-9a-f-]{36}", ""))

// Scheduled reports whether a schedule has made a call.
func Scheduled(t *store.Task) bool { return anyScheduleKey.MatchString(t.IdempotencyKey) }
