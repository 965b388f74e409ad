package task

import (
	"context"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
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
	return failures, s.rejection(err)
}

// revealCauses replaces the hidden reasons of some calls with their causes, for an operator. The calls must
// not be written afterwards.
func (s *Service) revealCauses(ctx context.Context, calls []store.Task) error {
	var hidden []string
	for i := range calls {
		if strings.HasPrefix(calls[i].Reason, machine.HiddenReason(calls[i].ID)) {
			hidden = append(hidden, calls[i].ID)
		}
	}
	causes, err := s.o.Store.LastCauses(ctx, hidden)
	for i := range calls {
		if t := &calls[i]; causes[t.ID] != "" {
			t.Reason = causes[t.ID] + strings.TrimPrefix(t.Reason, machine.HiddenReason(t.ID))
		}
	}
	return err
}
