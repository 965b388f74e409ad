package create

import (
	"cmp"
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
)

// initialise gives a new task its id, times and defaults.
func (s *Service) initialise(t *store.Task) error {
	if t.ID == "" {
		id, err := s.o.Events.NewID()
		if err != nil {
			return err
		}
		t.ID = id
	}
	now := s.o.Now()
	if t.CreatedAt.IsZero() {
		t.CreatedAt = now
	}
	t.ChangedAt = now
	if t.State == "" {
		t.State = store.TaskQueued
	}
	if t.RootID == "" {
		t.RootID = t.ID
	}
	if t.IsCall() {
		t.TreeID, t.RootCaller, t.ConversationOwner = cmp.Or(t.TreeID, t.ID), cmp.Or(t.RootCaller, t.Owner), cmp.Or(t.ConversationOwner, t.Owner)
		t.Precedence = precedenceOf(t)
	}
	t.MaxAttempts, t.Attempt = max(t.MaxAttempts, 1), max(t.Attempt, 1)
	t.NotifiedRev = 1 // the response notifies the creator of the first revision
	return nil
}

// Create stores a task, and fills in its id, times and defaults. If its idempotency key is
// known or its identity has an active launch, Create returns the existing task and false.
// It dispatches a queued task of mode start; the caller dispatches any other.
func (s *Service) Create(ctx context.Context, t store.Task) (store.Task, bool, error) {
	if err := s.initialise(&t); err != nil {
		return store.Task{}, false, err
	}
	s.traceLaunch(ctx, &t)
	w, err := s.saveNew(ctx, t)
	if err == nil && w.Done {
		s.o.Stats.CountNew(&w.Task)
		s.open.add(t.Workspace)
		s.CountDelay(nil, &w.Task)
		s.o.Dispatcher.Observe(&w.Task)
		s.o.Events.Publish(nil, w)
		s.o.Cascades.WatchDeadline(w.Task.DeadlineAt)
		if w.Task.IsChild() {
			s.o.Cascades.CheckParentLater(w.Task.ParentID)
		}
		if w.Task.Mode == store.TaskStart && w.Task.State == store.TaskQueued {
			s.o.Dispatcher.Dispatch(&w.Task)
		}
	}
	return w.Task, w.Done, err
}

// saveNew stores a new task, after it has attached the files of the request.
func (s *Service) saveNew(ctx context.Context, t store.Task) (*store.TaskWrite, error) {
	files := t.Spec.Files
	if files == "" {
		return s.save(ctx, t)
	}
	w, err := &store.TaskWrite{}, s.o.Files.Attach(ctx, t.ID, store.FileOfCall, files)
	if err == nil {
		w, err = s.save(ctx, t)
	}
	// After a failure of the store, the write may still succeed.
	if err == nil && !w.Done || err != nil && taskwire.IsRejection(err) {
		s.o.Files.Detach(ctx, t.ID)
	}
	return w, err
}

// save stores a new task. If the write is not done, it has the existing task.
func (s *Service) save(ctx context.Context, t store.Task) (*store.TaskWrite, error) {
	if t.InConversation() {
		return s.o.Conversations.Create(ctx, t)
	}
	w := &store.TaskWrite{Task: t, Create: true, Viewer: t.Spec.Viewer}
	return w, s.o.Writer.Commit(ctx, w)
}
