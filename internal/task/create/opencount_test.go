package create

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
)

// workspaceCounts has one matching task in workspace w, and five in all.
type workspaceCounts struct {
	unusedStore
	failure error
}

func (s *workspaceCounts) CountTasks(_ context.Context, f store.TaskFilter, _ int) (int, error) {
	switch {
	case s.failure != nil:
		return 0, s.failure
	case slices.Equal(f.Workspaces, []string{"w"}):
		return 1, nil
	}
	return 5, nil
}

func TestSharedCountCoversOneWorkspaceAndKeepsNoFailure(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		db := &workspaceCounts{failure: errors.New("the store is down")}
		s := &Service{o: Options{Store: db, Now: time.Now, Errors: taskwire.NewErrors(t.Context(), slog.New(slog.DiscardHandler), nil)}}
		_, rejected := s.countSome(t.Context(), "w", "waiting", store.TaskFilter{})
		if rejected == nil {
			t.Error("a failed count has no error")
		}
		db.failure = nil
		n, rejected := s.countSome(t.Context(), "w", "waiting", store.TaskFilter{})
		if n != 1 || rejected != nil {
			t.Errorf("counted %d (%v), want the workspace's one task", n, rejected)
		}
	})
}
