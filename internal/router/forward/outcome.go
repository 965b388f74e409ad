package forward

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/inspect"
)

// The states of an event without a call.
const (
	// Pending: the trigger has not passed it yet.
	Pending = "pending"
	// Skipped: no live definition matches it.
	Skipped = "skipped"
	// Expired: it can no longer become a call.
	Expired = "expired"
	// Missed: it matches, but the trigger has passed it.
	Missed = "missed"
)

// Outcome is what a trigger has made of an event.
type Outcome struct {
	// CallID names the call with the event's idempotency key, if there is one.
	CallID string
	// State and Reason apply if the event has neither a call nor a dead letter.
	State, Reason string
}

// Outcome derives an event's outcome from the calls, the position and the definitions, so that no event costs a write.
func (t *Trigger) Outcome(ctx context.Context, e *inspect.Found) (o Outcome, err error) {
	record, err := t.Record(ctx)
	if err != nil {
		return o, err
	}
	passed, err := t.passed(ctx, e.Topic) // first, so that each event up to there has its call
	if err != nil {
		return o, err
	}
	id, failed := t.findCall(ctx, e.Topic, t.idempotencyKey(e.Key))
	if failed != nil {
		return o, failed
	}
	o.CallID = id
	o.State, o.Reason = t.whyNoCall(record, e, passed)
	return o, nil
}

func (t *Trigger) whyNoCall(record *Record, e *inspect.Found, passed int64) (state, reason string) {
	topic, source, subject, sent := []byte(e.Topic), []byte(e.Source), []byte(e.Subject), time.UnixMilli(e.TimestampMS)
	matches := func(d *Definition) bool { return d.Mismatch(topic, source, subject) == "" }
	then := slices.IndexFunc(record.Definitions, func(d *Definition) bool { return d.At.UnixMilli() <= e.TimestampMS })
	switch whyNot := t.WhyNot(topic, source, subject); {
	case whyNot != "" && !slices.ContainsFunc(record.Live(), matches):
		if e.UnreadableType && t.Mismatch(topic, source, subject) == "filter" {
			whyNot += "; the hook has found no type, and the body is not valid JSON"
		}
		return Skipped, whyNot
	case e.Obsolete:
		return Expired, "its workspace was deleted"
	case e.ExpiresAtMS != 0 && time.Now().UnixMilli() > e.ExpiresAtMS:
		return Expired, "its time to live has ended"
	case int64(e.Position) > passed:
		return Pending, "the trigger has not made its call yet; `gateway triggers list` shows why it waits"
	case sent.Before(record.BeganAt):
		return Missed, fmt.Sprintf("the trigger began later, at %s; if it had another name before, set renamed_from, or a replay runs the event twice", record.BeganAt.UTC().Format(time.RFC3339))
	case then >= 0 && !matches(record.Definitions[then]):
		return Missed, "by the trigger's definition at that time, " + record.Definitions[then].WhyNot(topic, source, subject)
	}
	return Missed, "the trigger had another definition when it read the event, or the call or dead letter was deleted"
}

// passed returns the trigger's stored position in the partition of an address.
func (t *Trigger) passed(ctx context.Context, topic string) (int64, error) {
	position, _, err := t.o.Positions.Position(ctx, t.identity, backlog.RouteKey(t.o.Placement.Of(topic), t.ID()))
	return int64(position), err
}
