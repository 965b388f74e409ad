package turn

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// completeWith makes an update that completes a task, and stores a result in the same transaction. If the result finds
// no room, the task completes with that cause instead.
func (s *Service) completeWith(ctx context.Context, id string, u writer.Update, result taskevent.Result) (*store.Task, *wireerr.Error) {
	u.Events = func(t *store.Task) ([]store.TaskEvent, error) { return s.o.Events.PrepareResult(ctx, t, result) }
	t, rejected := s.Request(ctx, id, u)
	if rejected != nil && (rejected.Code == wireerr.QuotaExceeded || rejected.Code == wireerr.OutputTooLarge) {
		result = taskevent.DroppedResult(rejected)
		return s.Request(ctx, id, u)
	}
	return t, rejected
}
