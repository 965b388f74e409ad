package create

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// StartReplica stores the launch of a replica that the caller starts itself. The caller must be allowed to.
// The token is empty if the identity has another launch. correlationID may be empty.
func (s *Service) StartReplica(ctx context.Context, c *access.Caller, a address.Address, spec store.Spec, correlationID string) (t store.Task, token string, err error) {
	t = store.Task{
		Type: machine.TypeReplica, Mode: store.TaskStart, Workspace: a.Workspace(), Implementation: a.Implementation(),
		Creator: c.Identity, Target: a.String(), Launch: a.String(), Spec: spec, CorrelationID: correlationID,
	}
	if err := s.initialise(&t); err != nil {
		return t, "", err
	}
	if machine.LaunchedIdentity(&t) == "" {
		return t, "", wireerr.New(wireerr.InvalidArgument, "the address of a worker of %s would be too long", a)
	}
	token, hash := s.o.NewToken()
	if err := s.o.Writer.ChangeUnstored(&t, machine.StartReplica{Launcher: s.o.Access.Actor(c).Holder, TokenHash: hash}); err != nil {
		return t, "", err
	}
	t, created, err := s.Create(ctx, t)
	if err != nil || !created {
		return t, "", err
	}
	s.recordStart(ctx, c, &t, a, nil)
	return t, token, nil
}
