package turn

import (
	"context"

	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// endHold precedes each write of a worker that has a record or output. A strict handler writes nothing until it fits the journal.
// It also ends the status of a call that polls.
func (s *Service) endHold(ctx context.Context, c *access.Caller, r writer.TurnRequest) error {
	if t := s.o.Dispatcher.Assigned(r.GetTaskId()); t == nil || !t.Held() && !t.Polls() {
		return nil
	}
	_, err := s.o.Writer.Change(ctx, r.GetTaskId(), machine.Fits{By: s.o.Access.Actor(c), Turn: r.GetTurn()})
	return err
}
