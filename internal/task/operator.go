package task

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Find returns any task, for an operator.
func (s *Service) Find(ctx context.Context, id string) (*aetherv1.TaskInfo, *wireerr.Error) {
	if id == "" || len(id) > maxID {
		return nil, noTask()
	}
	t, ok, err := s.o.Store.Task(ctx, id)
	switch {
	case err != nil:
		return nil, s.storeError(err)
	case !ok:
		return nil, noTask()
	}
	return s.Info(&t), nil
}

// OperatorMove applies an event to any task, for an operator. If the task stays open, its
// creator must still be allowed to send to the worker.
func (s *Service) OperatorMove(ctx context.Context, id string, e Event, reason string) (*aetherv1.TaskInfo, *wireerr.Error) {
	if id == "" || len(id) > maxID {
		return nil, noTask()
	}
	reason = diagnostic.Clean(reason, diagnostic.MaxReason)
	t, err := s.change(ctx, id, func(t *store.Task) (err error) {
		if e == Retry {
			err = retry(t, reason, s.o.Now())
		} else {
			err = Move(t, e, reason, s.o.Now())
		}
		if staysOpen(t, err) {
			if denied := s.creatorMaySend(ctx, t); denied != nil {
				return denied
			}
		}
		return err
	})
	if err == errFinal {
		t, err = s.createSuccessor(ctx, id)
	}
	if err != nil {
		return nil, err
	}
	return s.Info(t), nil
}
