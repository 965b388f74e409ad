package conversation

import (
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// shorten returns the events of a large call for a handler's history. It omits the agent's activity, which no
// history shows, and replaces the output beyond maxOutput bytes with a mark. The questions and the replies stay.
func shorten(events store.EventSource, maxOutput int64) store.EventSource {
	return func(take func(*store.TaskEvent) bool) error {
		room := maxOutput
		return events(func(e *store.TaskEvent) bool {
			if e.Kind == store.EventReset {
				room = maxOutput
			}
			if e.Kind != store.EventText && e.Kind != store.EventData {
				return take(e)
			}
			if room < 0 || e.Kind == store.EventData && transcript.IsActivityType(e.MediaType) {
				return true
			}
			room -= e.Size()
			if room < 0 {
				e = &store.TaskEvent{TaskID: e.TaskID, Seq: e.Seq, Attempt: e.Attempt, At: e.At, Kind: store.EventText, Data: []byte(diagnostic.Mark)}
			}
			return take(e)
		})
	}
}
