package task

import aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"

// Show passes a session's text to live readers before it is stored. It does not block.
func (s *Service) Show(session string, r *aetherv1.LiveOutput) {
	s.events.Show(session, r.GetPieces(), s.o.Router.MaxPayload())
}

// Audience returns the kinds of readers of a call that the caller holds. The caller gets a ReaderJoined
// at the next new reader.
func (s *Service) Audience(c *Caller, id string) aetherv1.Audience {
	ws := &s.workers
	ws.mu.Lock()
	held := c.Worker != nil && ws.holders[id] == c.Worker
	if held {
		c.Worker.slots[id].knowsAudience = true
	}
	ws.mu.Unlock()
	if !held {
		return aetherv1.Audience_AUDIENCE_UNSPECIFIED
	}
	return s.events.Audience(id)
}

// readerJoined notifies a call's worker that its audience is outdated.
func (ws *workers) readerJoined(id string) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if w := ws.holders[id]; w != nil && w.slots[id].knowsAudience && w.Notify != nil {
		w.slots[id].knowsAudience = false
		w.Notify(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ReaderJoined{ReaderJoined: &aetherv1.ReaderJoined{TaskId: id}}})
	}
}
