package writer

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

// gatherSaves is the group size beyond which a statement's fixed cost matters little.
const gatherSaves = 16

// write stores a change, unless the task has a later revision.
func (s *Service) write(ctx context.Context, c *machine.Change, events []store.TaskEvent, u Update) (*store.TaskWrite, error) {
	if c.Rejection != nil { // the change replaces the update, which has come too late
		u.Step, u.Record = nil, nil
	}
	if c.RestartsCall() {
		if w, err := s.restart(ctx, c, events, u.Record); w != nil || err != nil {
			return w, err
		}
	}
	c.Task.NotifiedRev = s.o.Notices.NotifiedRev(c)
	w := &store.TaskWrite{Task: c.Task, Output: events, Step: u.Step, Record: u.Record, Written: u.Written, Failure: c.Failure}
	if s.o.Controls.Governs(c.Before, &c.Task) {
		return w, s.o.Controls.SaveAssignment(ctx, c.Before, w)
	}
	err := s.Commit(ctx, w)
	if errors.Is(err, store.ErrActive) && c.Relaunches() && c.CancelRelaunch() == nil {
		return s.write(ctx, c, nil, Update{})
	}
	return w, err
}

// Commit stores a write. Concurrent writes share a transaction, except for those that need their own.
func (s *Service) Commit(ctx context.Context, w *store.TaskWrite) error {
	var place *Place
	if w.Create {
		place = PlaceOf(ctx)
	}
	if !mayRelaunch(w) && w.Restart == nil && !w.Joins() {
		err := s.saveTogether(ctx, w, place)
		exists := err == nil && w.Create && !w.Done
		if !exists && !errors.Is(err, store.ErrSaveAlone) {
			return err
		}
		// A repeat stores nothing, so it need not wait for the earlier creations. A task that has met another launch
		// is still to be stored.
		if exists && w.Task.Launch == "" {
			existing, found, err := s.o.Store.ExistingTask(ctx, &w.Task)
			if err != nil {
				return err
			}
			if found && existing.ID != w.Task.ID {
				w.Task = existing
				return nil
			}
		}
	}
	place.AwaitEarlier(ctx)
	return store.SaveAlone(ctx, s.o.Store, w)
}

// mayRelaunch reports whether a write may need the [store.ErrActive] of [store.SaveAlone]. A hosted launch can meet another
// one only when it is created, or when an operator queues it again.
func mayRelaunch(w *store.TaskWrite) bool {
	t := &w.Task
	return t.Launch != "" && (!machine.IsHosted(t) || !w.Create && t.State == store.TaskQueued)
}

func (s *Service) saveTogether(ctx context.Context, w *store.TaskWrite, place *Place) error {
	defer permit.Yield(ctx)()
	q, size := &s.updates, int64(len(w.Task.Payload)+len(w.Task.Reason)+len(w.Task.Wait.Encode()))
	switch {
	case w.Create:
		q, size = &s.creates, size+int64(len(w.Task.Spec.Encode()))
	case len(w.Output) > 0:
		q, size = &s.finishes, size+taskevent.Size(w.Output)
	case w.Task.IsActiveLaunch():
		q = &s.launchUpdates
	case !w.Task.IsCall():
		q = &s.taskUpdates
	}
	if w.Step != nil {
		size += w.Step.Size()
	}
	if w.Record != nil {
		size += w.Record.Size()
	}
	if w.Failure != nil {
		size += w.Failure.Size()
	}
	key := w.Task.ID
	if w.Join != nil { // a group can add only one call to a conversation
		key = w.Task.Workspace + " " + w.Task.ConversationOwner + " " + w.Task.ContextID
	}
	if place != nil {
		w.Sequence = place.Sequence
	}
	flushed := q.Add(ctx, key, int(size), w)
	if place != nil {
		place.Joined()
	}
	if err := <-flushed; err != nil {
		return err
	}
	return w.Err
}

func (s *Service) flushSaves(group []*store.TaskWrite) {
	ctx, cancel := context.WithTimeout(s.ctx, StoreTimeout)
	defer cancel()
	if err := s.o.Store.SaveTasks(ctx, group); err != nil {
		for _, w := range group {
			w.Err = err
		}
	}
}

// Close waits until the group commits in flight have ended.
func (s *Service) Close() {
	s.creates.Wait()
	s.updates.Wait()
	s.finishes.Wait()
	s.taskUpdates.Wait()
	s.launchUpdates.Wait()
}

// StoreTimeout bounds the store operations of background work.
const StoreTimeout = 5 * time.Second
