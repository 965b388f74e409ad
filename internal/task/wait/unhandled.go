package wait

import (
	"context"
	"fmt"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// UnhandledEvents returns a warning if a call has ended without completing after it has read further events, or else
// "". The calls of those events are completed, so they do not show the loss.
func (s *Service) UnhandledEvents(ctx context.Context, call *store.Task) string {
	if !machine.MayLeaveEvents(call) {
		return ""
	}
	lengths, err := s.o.Store.CountCallInputs(ctx, call.ID)
	events := fmt.Sprintf("%d events unhandled, its own and %d that it had read", lengths[store.MessageList]+1, lengths[store.MessageList])
	if err != nil {
		events = "its own event unhandled, and all that it had read"
	} else if lengths[store.MessageList] == 0 {
		return ""
	}
	return fmt.Sprintf("the %s call leaves %s; `gateway tasks retry %s` handles them", call.State, events, call.ID)
}
