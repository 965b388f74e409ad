package orchestrator

import (
	"context"
	"fmt"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Find implements [auth.TaskTokens].
func (s *Service) Find(ctx context.Context, hash string) (auth.TaskRun, auth.Claims, error) {
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	var err error
	t, ok := s.o.Dispatcher.NewLaunchWithToken(hash)
	if !ok {
		t, ok, err = s.o.Store.TaskByToken(ctx, hash)
	}
	switch {
	case err != nil:
		return auth.TaskRun{}, auth.Claims{}, fmt.Errorf("%w: %w", auth.ErrKeysUnavailable, err)
	case !ok || t.State.Over() || t.TokenHash != hash:
		return auth.TaskRun{}, auth.Claims{}, auth.ErrTaskToken
	}
	identity := machine.LaunchedIdentity(&t)
	a, err := address.Parse(identity)
	if err != nil {
		return auth.TaskRun{}, auth.Claims{}, auth.ErrTaskToken
	}
	run := auth.TaskRun{Task: t.ID, Attempt: t.Attempt, Hosted: machine.IsHosted(&t)}
	claims := auth.Claims{
		Subject: identity, Workspaces: []string{a.Workspace()}, Impl: a.Implementation(), Spec: a.Specifier(), IssuedAt: t.ChangedAt,
	}
	switch a.Prefix() {
	case address.PrefixAgent:
		claims.Kind = auth.KindAgent
	case address.PrefixUniqueTask:
		claims.Kind = auth.KindTask
	case address.PrefixTask:
		claims.Kind, claims.Spec, run.Specifier = auth.KindTask, "", a.Specifier()
	default:
		return auth.TaskRun{}, auth.Claims{}, auth.ErrTaskToken
	}
	return run, claims, nil
}
