package create

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/tasksettings"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// countedStore has a number of open tasks, and counts the reads of a tree's root.
type countedStore struct {
	unusedStore
	open, rootReads int
	failure         error
}

type unusedStore = store.Tasks

func (s *countedStore) OpenTasks(context.Context, string) (int, error) { return s.open, s.failure }

func (s *countedStore) CountTasks(context.Context, store.TaskFilter, int) (int, error) { return 0, nil }

func (s *countedStore) Task(context.Context, string) (store.Task, bool, error) {
	s.rootReads++
	return store.Task{}, true, nil
}

func TestOpenLimitIsExactAndFailsClosed(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		db        *countedStore
		want      wireerr.Code
		rootReads int
	}{
		"one place left": {&countedStore{open: 9}, "", 0},
		"full":           {&countedStore{open: 10}, wireerr.QuotaExceeded, 1},
		"no count":       {&countedStore{failure: errors.New("the store is down")}, wireerr.Unavailable, 0},
	} {
		s := &Service{o: Options{Store: c.db, Settings: tasksettings.Settings{MaxOpen: 10}, Now: time.Now, Errors: taskwire.NewErrors(t.Context(), slog.New(slog.DiscardHandler), nil)}}
		child := &store.Task{Workspace: "w"}
		child.Link = store.LinkChild
		var got wireerr.Code
		rejected := s.checkOpenLimit(t.Context(), child)
		if rejected != nil {
			got = rejected.Code
		}
		if got != c.want || c.db.rootReads != c.rootReads {
			t.Errorf("%s: %q after %d reads of the root, want %q after %d", name, got, c.db.rootReads, c.want, c.rootReads)
		}
	}
}
