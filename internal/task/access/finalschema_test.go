package access_test

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/tasksettings"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const configuredSteps = 5 * store.MaxCallSteps

// withSchema returns a service that asks check whether the schema is final. check may be nil.
func withSchema(t *testing.T, check func(context.Context, int64, string) error) *access.Service {
	return access.New(access.Options{
		Errors: taskwire.NewErrors(t.Context(), slog.New(slog.DiscardHandler), nil), RequireFinal: check,
		Settings: tasksettings.Settings{MaxSteps: configuredSteps},
	})
}

func TestLongCallsWaitUntilTheWatchHasSeenAFinalSchema(t *testing.T) {
	var answer error
	s := withSchema(t, func(context.Context, int64, string) error { return answer })
	for _, c := range []struct {
		name            string
		answer, wantErr error
		steps           int
	}{
		{"not final", &store.NotFinalError{}, nil, store.MaxCallSteps},
		{"a failure", errDown, errDown, store.MaxCallSteps},
		{"final", nil, nil, configuredSteps},
		{"a later failure", errDown, nil, configuredSteps},
	} {
		answer = c.answer
		err := s.WatchFinal(t.Context())
		if !errors.Is(err, c.wantErr) || s.MaxSteps() != c.steps || s.AllowsLongCalls() != (c.steps == configuredSteps) {
			t.Errorf("%s: the watch returns %v, and a call may have %d steps", c.name, err, s.MaxSteps())
		}
	}
}

func TestFeatureIsRejectedUntilItsSchemaIsFinal(t *testing.T) {
	final := int64(store.EventsAndPermissionsSchema - 1)
	s := withSchema(t, func(_ context.Context, version int64, feature string) error {
		if version > final {
			return &store.NotFinalError{Feature: feature}
		}
		return nil
	})
	want := func(what string, err *wireerr.Error, want wireerr.Code) {
		t.Helper()
		if codeOf(err) != want {
			t.Errorf("%s at version %d: got %v, want %q", what, final, err, want)
		}
	}
	ctx := t.Context()
	want("an ordinary call", s.CheckWhenBusy(ctx, aetherv1.WhenBusy_WHEN_BUSY_UNSPECIFIED), "")
	want("an exclusive call", s.CheckWhenBusy(ctx, aetherv1.WhenBusy_WHEN_BUSY_EXCLUSIVE), wireerr.NotImplemented)
	final++
	want("an exclusive call", s.CheckWhenBusy(ctx, aetherv1.WhenBusy_WHEN_BUSY_EXCLUSIVE), "")
	want("a later feature", s.RequireSchema(ctx, final+1, "a viewer"), wireerr.NotImplemented)
}

func TestCheckOfTheSchemaTimesOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := withSchema(t, func(ctx context.Context, _ int64, _ string) error {
			<-ctx.Done()
			return ctx.Err()
		})
		if err := s.RequireEvents(t.Context(), "a trigger"); codeOf(err) != wireerr.Unavailable {
			t.Errorf("got %v", err)
		}
	})
}

func TestServiceWithoutACheckRejectsNoFeatureAndKeepsTheOldLimit(t *testing.T) {
	s := withSchema(t, nil)
	watched, required := s.WatchFinal(t.Context()), s.RequireEvents(t.Context(), "a trigger")
	if watched != nil || required != nil || s.MaxSteps() != store.MaxCallSteps {
		t.Errorf("the watch returns %v, and a trigger gets %v; a call may have %d steps", watched, required, s.MaxSteps())
	}
}
