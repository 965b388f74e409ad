package operator

import (
	"context"
	"math"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Continue lets a held call go on without the operations that its handler has not repeated, for an operator.
// missing and version must be those of the last report, so that the operator forgives nothing unseen.
func (s *Service) Continue(ctx context.Context, id string, missing []string, version uint32) *wireerr.Error {
	if _, rejected := s.o.Access.AnyCall(ctx, id); rejected != nil {
		return rejected
	}
	u := writer.Update{Input: writer.Always(machine.Forgive{Version: int32(min(version, math.MaxInt32))}), Record: &store.JournalRecord{}}
	// A worker changes the call's revision before it changes the report or the journal, so the write then fails.
	u.Events = func(t *store.Task) ([]store.TaskEvent, error) {
		stored, err := s.o.Store.LastHold(ctx, id)
		if err != nil {
			return nil, err
		}
		last := machine.DecodeHoldReport(stored)
		if last == nil || last.Version != version || !slices.Equal(last.Missing, missing) {
			return nil, wireerr.New(wireerr.InvalidArgument, "another handler has held the call since, for another cause; look at the call again")
		}
		if last.UntilRetry {
			return nil, wireerr.New(wireerr.InvalidArgument, "a step has failed or was interrupted, so only `gateway calls retry` continues the call")
		}
		*u.Record, err = s.o.Journals.Forgiving(ctx, t, missing, version)
		return nil, err
	}
	_, err := s.o.Writer.Update(ctx, id, u)
	return s.o.Errors.Rejection(err)
}
