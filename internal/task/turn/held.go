package turn

import (
	"context"

	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// endHold marks a held or polling call as running normally again. It precedes each write with a record or output: a
// strict handler writes nothing until it has repeated the whole journal, so a write proves that its code fits.
func (s *Service) endHold(ctx context.Context, c *access.Caller, r writer.TurnRequest) error {
	if t := s.o.Dispatcher.Assigned(r.GetTaskId()); t == nil || !t.Held() && !t.Polls() {
		return nil
	}
	_, err := s.o.Writer.Change(ctx, r.GetTaskId(), machine.Fits{By: s.o.Access.Actor(c), Turn: r.GetTurn()})
	return err
}
