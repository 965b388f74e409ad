package task

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Find returns any task, for an operator.
func (s *Service) Find(ctx context.Context, id string) (*aetherv1.TaskInfo, *wireerr.Error) {
	if id == "" || len(id) > maxID {
		return nil, machine.NoTask()
	}
	t, err := s.read(ctx, id)
	if err != nil {
		return nil, s.rejection(err)
	}
	return s.Info(&t), nil
}

// Command applies an operator's command to any task.
func (s *Service) Command(ctx context.Context, id string, command machine.Command) (*aetherv1.TaskInfo, *wireerr.Error) {
	if id == "" || len(id) > maxID {
		return nil, machine.NoTask()
	}
	t, err := s.request(ctx, id, update{input: always(command)})
	if err != nil {
		return nil, err
	}
	return s.Info(t), nil
}
