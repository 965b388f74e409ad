package operator

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxFailures bounds the failures of a call that an operator gets.
const maxFailures = 20

// Failures returns the last failures of any call, newest first, for an operator.
func (s *Service) Failures(ctx context.Context, id string) ([]store.CallFailure, *wireerr.Error) {
	if _, rejected := s.Find(ctx, id); rejected != nil {
		return nil, rejected
	}
	failures, err := s.o.Store.CallFailures(ctx, id, maxFailures)
	if err != nil {
		return nil, s.o.Errors.Rejection(err)
	}
	quoting := make([]store.Task, len(failures))
	for i := range failures {
		quoting[i].Reason = failures[i].Cause
	}
	err = s.o.Queries.RevealCauses(ctx, quoting)
	for i := range failures {
		failures[i].Cause = quoting[i].Reason
	}
	return failures, s.o.Errors.Rejection(err)
}
