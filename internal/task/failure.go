package task

import (
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/base/diagnostic"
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
	if err != nil {
		return nil, s.rejection(err)
	}
	quoting := make([]store.Task, len(failures))
	for i := range failures {
		quoting[i].Reason = failures[i].Cause
	}
	err = s.revealCauses(ctx, quoting)
	for i := range failures {
		failures[i].Cause = quoting[i].Reason
	}
	return failures, s.rejection(err)
}

// hiddenReason matches a [machine.HiddenReason], with its id as the group.
var hiddenReason = regexp.MustCompile(machine.HiddenReason(`([0-9a-f-]{36})`))

// revealCauses replaces the hidden reasons of some calls with their causes, for an operator. A cause may in turn
// quote the hidden reason of a child. The calls must not be written afterwards.
func (s *Service) revealCauses(ctx context.Context, calls []store.Task) error {
	for range s.o.MaxDepth + 1 {
		quoting := map[string][]*store.Task{}
		for i := range calls {
			if match := hiddenReason.FindStringSubmatch(calls[i].Reason); match != nil {
				quoting[match[1]] = append(quoting[match[1]], &calls[i])
			}
		}
		causes, err := s.o.Store.LastCauses(ctx, slices.Collect(maps.Keys(quoting)))
		if err != nil || len(causes) == 0 {
			return err
		}
		for id, cause := range causes {
			for _, t := range quoting[id] {
				t.Reason = diagnostic.Clean(strings.Replace(t.Reason, machine.HiddenReason(id), cause, 1), diagnostic.MaxReason)
			}
		}
	}
	return nil
}
