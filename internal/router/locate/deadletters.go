package locate

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// deadLetterTimeout bounds the search.
const deadLetterTimeout = time.Second

// DeadLetters is the part of [deadletter.Queue] that a finder uses.
type DeadLetters interface {
	Find(ctx context.Context, messageID string) ([]deadletter.Record, error)
}

// mayBeDeadLettered reports whether a message would have this status after the gateways had forgotten its dead letter.
func mayBeDeadLettered(s Status) bool {
	looksDone := s.State == inspect.StateAcked || s.State == inspect.StateStored && address.IsPool(s.Topic)
	return looksDone && s.Disposition == inspect.NoDisposition
}

// withDeadLetters corrects the statuses of an id from the dead-letter queue, which outlasts the cache of the log and
// a restart. A sender that was offline has no other way to learn that its message has failed.
func (f *Finder) withDeadLetters(ctx context.Context, id string, list []Status, wanted func(source, topic string) bool) []Status {
	if f.dead == nil || len(list) > 0 && !slices.ContainsFunc(list, mayBeDeadLettered) {
		return list
	}
	ctx, cancel := context.WithTimeout(ctx, deadLetterTimeout)
	defer cancel()
	letters, err := f.dead.Find(ctx, id)
	for i := range list {
		if err != nil && mayBeDeadLettered(list[i]) {
			list[i].addReason("it may have been dead-lettered; the dead letters are temporarily unavailable")
		}
	}
	for _, letter := range letters {
		m := letter.Message
		if wanted != nil && !wanted(m.GetSource(), m.GetTopic()) {
			continue
		}
		found := inspect.Found{MessageID: id, Source: m.GetSource(), Topic: m.GetTopic(), Position: letter.Original, TimestampMS: m.GetTimestampMs()}
		list = slices.DeleteFunc(list, func(s Status) bool { return s.Topic == found.Topic && s.Position == found.Position })
		list = append(list, Status{Found: found, State: inspect.StateRefused, Disposition: inspect.DeadLettered, Reason: ReasonDeadLettered})
	}
	return list
}
