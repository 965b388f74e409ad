package task

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/store"
)

// A gateway of release 0.4.0 rejects every record of a call with more than [store.MaxCallSteps] steps, and wakes no
// call for a message. So both wait until the schema is finalised at this version.
const longCallsSchema = 42

// checkFinal reads whether the schema is finalised, until it is. A worker learns the result from its assignment.
func (s *Service) checkFinal(ctx context.Context, feature string) error {
	if s.o.RequireFinal == nil {
		return nil
	}
	return s.final.Require(ctx, s.o.RequireFinal, longCallsSchema, feature)
}

// watchFinal is checkFinal as a periodic job.
func (s *Service) watchFinal(ctx context.Context) error {
	err := s.checkFinal(ctx, "tasks.max_steps")
	if _, notYet := errors.AsType[*store.NotFinalError](err); notYet {
		return nil
	}
	return err
}

// allowsLongCalls reports whether calls may wait for messages, and have more steps than release 0.4.0 accepts.
func (s *Service) allowsLongCalls() bool { return s.final.Has(longCallsSchema) }

// maxSteps returns the most steps that a call may have now.
func (s *Service) maxSteps() int {
	if s.allowsLongCalls() {
		return s.o.MaxSteps
	}
	return min(s.o.MaxSteps, store.MaxCallSteps)
}
