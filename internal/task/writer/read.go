package writer

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

// CachedCall returns the last revision that this gateway saw of a call that is assigned to one of
// its workers, or nil. It omits a child, whose revision does not cover the state of its parent.
func (s *Service) CachedCall(id string) *store.Task {
	if t := s.o.Dispatcher.Assigned(id); t != nil && t.IsCall() && !t.IsChild() {
		return t
	}
	return nil
}

// PageAfter returns the position after the last of some tasks.
func PageAfter(tasks []store.Task) store.TaskPage {
	last := &tasks[len(tasks)-1]
	return store.TaskPage{CreatedAt: last.CreatedAt, ID: last.ID}
}

// Read returns a task, or [store.ErrNotFound].
func (s *Service) Read(ctx context.Context, id string) (store.Task, error) {
	t, ok, err := s.o.Store.Task(ctx, id)
	if err == nil && !ok {
		err = store.ErrNotFound
	}
	return t, err
}

// OpenQuestion returns the status event of a task's open question, or else the zero event.
func (s *Service) OpenQuestion(ctx context.Context, id string) (store.TaskEvent, error) {
	last, err := s.o.Events.Last(ctx, id)
	if err != nil || !taskevent.Asks(&last) {
		return store.TaskEvent{}, err
	}
	return last, nil
}

// EachPage passes the tasks that match a filter to visit, newest first, until that fails.
func (s *Service) EachPage(ctx context.Context, f store.TaskFilter, visit func([]store.Task) error) error {
	for after := (store.TaskPage{}); ; {
		tasks, err := s.o.Store.Tasks(ctx, f, after, SweepPage)
		if err != nil || len(tasks) == 0 {
			return err
		}
		if err := visit(tasks); err != nil || len(tasks) < SweepPage {
			return err
		}
		after = PageAfter(tasks)
	}
}

// ReadJournal folds the stored events of a call into its valid output and its ended waits.
func (s *Service) ReadJournal(ctx context.Context, id string) (*taskevent.Journal, error) {
	defer permit.Yield(ctx)() // Journal bounds its own reads
	return s.o.Events.Journal(ctx, id)
}

// SweepPage is the number of tasks that one query of a sweep reads.
const SweepPage = 200

// ReadPage is the number of ids in one query.
const ReadPage = 500

// ReadAll returns those of some tasks that exist, by id. It passes the other ids to [Service.NoteMissing].
func (s *Service) ReadAll(ctx context.Context, ids []string) (map[string]*store.Task, error) {
	found := make(map[string]*store.Task, len(ids))
	for page := range slices.Chunk(ids, ReadPage) {
		tasks, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: page}, store.TaskPage{}, len(page))
		if err != nil {
			return nil, err
		}
		for i := range tasks {
			found[tasks[i].ID] = &tasks[i]
		}
	}
	for _, id := range ids {
		if found[id] != nil {
			continue
		}
		if err := s.NoteMissing(ctx, id); err != nil {
			return nil, err
		}
	}
	return found, nil
}
