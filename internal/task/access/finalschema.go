package access

import (
	"context"
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A gateway of release 0.4.0 rejects every record of a call with more than [store.MaxCallSteps] steps, and wakes no
// call for a message. So both wait until the schema is finalised at this version.
const longCallsSchema = 42

// CheckFinal reads whether the schema is finalised, until it is. A worker learns the result from its assignment.
func (s *Service) CheckFinal(ctx context.Context, feature string) error {
	if s.o.RequireFinal == nil {
		return nil
	}
	return s.final.Require(ctx, s.o.RequireFinal, longCallsSchema, feature)
}

// WatchFinal is the periodic job that notices when an operator finalises the schema. It is no error if that has not
// happened yet.
func (s *Service) WatchFinal(ctx context.Context) error {
	err := s.CheckFinal(ctx, "tasks.max_steps")
	if _, notYet := errors.AsType[*store.NotFinalError](err); notYet {
		return nil
	}
	return err
}

// AllowsLongCalls reports whether calls may wait for messages, and have more steps than release 0.4.0 accepts.
func (s *Service) AllowsLongCalls() bool { return s.final.Has(longCallsSchema) }

// MaxSteps returns the most steps that a call may have now.
func (s *Service) MaxSteps() int {
	if s.AllowsLongCalls() {
		return s.o.MaxSteps
	}
	return min(s.o.MaxSteps, store.MaxCallSteps)
}

// RequireEvents rejects a feature that older gateways lack, such as a trigger, until the schema is finalised. It
// reads the store until then, and does not block afterwards.
func (s *Service) RequireEvents(ctx context.Context, feature string) *wireerr.Error {
	return s.RequireSchema(ctx, store.EventsAndPermissionsSchema, feature)
}

// RequireSchema is [Service.RequireEvents] for any version of the schema.
func (s *Service) RequireSchema(ctx context.Context, version int64, feature string) *wireerr.Error {
	if s.final.Has(version) || s.o.RequireFinal == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, writer.StoreTimeout)
	defer cancel()
	return s.o.Errors.Rejection(s.final.Require(ctx, s.o.RequireFinal, version, feature))
}

// CheckWhenBusy rejects an exclusive call or handler until the schema is finalised, because an older gateway would
// run other calls beside it.
func (s *Service) CheckWhenBusy(ctx context.Context, w aetherv1.WhenBusy) *wireerr.Error {
	if w != aetherv1.WhenBusy_WHEN_BUSY_EXCLUSIVE {
		return nil
	}
	return s.RequireEvents(ctx, `when_busy "exclusive"`)
}
