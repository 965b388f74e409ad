package turn

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// OpenCallback returns the URL of a callback of a call whose turn the caller owns.
func (s *Service) OpenCallback(ctx context.Context, c *access.Caller, r *aetherv1.OpenCallback) (*aetherv1.CallbackAddress, *wireerr.Error) {
	if invalid := machine.CheckCallbackName(r.GetName()); invalid != nil {
		return nil, invalid
	}
	t, err := ownedTurn{s, c, r}.current(ctx)
	if err != nil {
		return nil, s.o.Errors.Rejection(err)
	}
	return s.o.Waits.CallbackAddress(ctx, t, r)
}

// ReadInput returns the next body of a callback, or the next messages, of a call whose turn the caller owns.
func (s *Service) ReadInput(ctx context.Context, c *access.Caller, r *aetherv1.ReadInput) (*aetherv1.InputPage, *wireerr.Error) {
	t, err := ownedTurn{s, c, r}.current(ctx)
	if err != nil {
		return nil, s.o.Errors.Rejection(err)
	}
	read := s.o.Inputs.Read
	if r.GetCallback() == "" && machine.Joins(t) {
		read = s.o.Waits.ReadEvents
	}
	page, err := read(ctx, t, r)
	return page, s.o.Errors.Rejection(err)
}
