package turn

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/access"
)

// Show passes a session's text to live readers before it is stored. It does not block.
func (s *Service) Show(session string, r *aetherv1.LiveOutput) {
	s.o.Events.Show(session, r.GetPieces(), s.o.MaxPayload())
}

// Audience returns the kinds of readers of a call whose turn the caller owns. The caller gets a ReaderJoined
// at the next new reader.
func (s *Service) Audience(c *access.Caller, id string) aetherv1.Audience {
	if c.Worker == nil || !c.Worker.WatchAudience(id) {
		return aetherv1.Audience_AUDIENCE_UNSPECIFIED
	}
	return s.o.Events.Audience(id)
}
