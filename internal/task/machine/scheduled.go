package machine

import (
	"maps"
	"regexp"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// ScheduleKey returns the idempotency key of a schedule's call for an occasion. It is stored, so it must not change.
func ScheduleKey(scheduleID, occasion string) string {
	return "schedule:" + scheduleID + ":" + occasion
}

var anyScheduleKey = regexp.MustCompile("^" + ScheduleKey("[0-9a-f-]{36}", ""))

// Scheduled reports whether a schedule has made a call.
func Scheduled(t *store.Task) bool { return anyScheduleKey.MatchString(t.IdempotencyKey) }

// WithoutScheduleMarks returns a copy of metadata without the keys that only a schedule sets. A caller gets no error
// for them, because a handler may pass all its metadata on, and would then fail only when a schedule calls it.
func WithoutScheduleMarks(metadata map[string]string) map[string]string {
	metadata = maps.Clone(metadata)
	maps.DeleteFunc(metadata, func(key, _ string) bool { return strings.HasPrefix(key+".", "aether.schedule.") })
	return metadata
}

// SetByKey is the metadata key that marks the calls of a schedule that an agent has set. Its value identifies the
// agent's request. The mark is in the schedule's stored request.
const SetByKey = "aether.schedule.set_by"

// SetByAgent reports whether a schedule that an agent has set has made a call.
func SetByAgent(t *store.Task) bool { return Scheduled(t) && t.Spec.Metadata[SetByKey] != "" }

// IsPersonsChat reports whether a user or an end user has made a call in a conversation, and no handler has. Only the
// handler of such a call can use schedules.
func IsPersonsChat(t *store.Task) bool { return t.Link == "" && t.ContextID != "" && isPerson(t.Owner) }
