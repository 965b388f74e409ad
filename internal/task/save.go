package task

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

// gatherSaves is the group size beyond which a statement's fixed cost matters little.
const gatherSaves = 16

// write stores a change, unless the task has a later revision.
func (s *Service) write(ctx context.Context, c *machine.Change, events []store.TaskEvent, step *store.CallStep) (*store.TaskWrite, error) {
	if c.RestartsCall() {
		if w, err := s.restart(ctx, c, events); w != nil || err != nil {
			return w, err
		}
	}
	c.Task.NotifiedRev = s.notifiedRev(c)
	if w := sharedWrite(c, events, step); w != nil {
		if err := s.saveTogether(ctx, w); err != nil || w.Done {
			return w, err
		} // a write of its own can wait for the quota
	}
	if step != nil {
		stored, done, err := s.o.Store.UpdateTaskWithStep(ctx, c.Task, events, *step)
		return &store.TaskWrite{Task: stored, Done: done}, err
	}
	if len(events) > 0 {
		stored, done, err := s.o.Store.UpdateTaskWithEvents(ctx, c.Task, events)
		return &store.TaskWrite{Task: stored, Done: done}, err
	}
	w, err := s.save(ctx, c.Task, false)
	if errors.Is(err, store.ErrActive) && c.Relaunches() && c.CancelRelaunch() == nil {
		return s.write(ctx, c, nil, nil)
	}
	return w, err
}

// save creates or updates a task. Calls share a statement. Other tasks do not: their
// requests run one at a time in a session, and they compete with the bulk updates
// of heartbeats and notifications for row locks.
func (s *Service) save(ctx context.Context, t store.Task, create bool) (w *store.TaskWrite, err error) {
	if create && t.InConversation() {
		return s.createInConversation(ctx, t)
	}
	w = &store.TaskWrite{Task: t, Create: create}
	if t.IsCall() && t.Launch == "" {
		if err := s.saveTogether(ctx, w); err != nil || w.Done || !create {
			return w, err
		}
		w.Events = nil // CreateTask finds the task that has the key
	}
	if create {
		w.Task, w.Done, err = s.o.Store.CreateTask(ctx, t)
	} else {
		w.Task, w.Done, err = s.o.Store.UpdateTask(ctx, t)
	}
	return w, err
}

// sharedWrite returns the write of a call's step, or of its completion with output. These are frequent,
// so they share statements too. It returns nil for any other change.
func sharedWrite(c *machine.Change, events []store.TaskEvent, step *store.CallStep) *store.TaskWrite {
	switch t := &c.Task; {
	case !t.IsCall() || t.Launch != "":
	case step != nil && len(events) == 0, step == nil && len(events) > 0 && t.State == store.TaskCompleted:
		return &store.TaskWrite{Task: *t, Output: events, Step: step}
	}
	return nil
}

func (s *Service) saveTogether(ctx context.Context, w *store.TaskWrite) error {
	defer permit.Yield(ctx)()
	q, size := &s.updates, int64(len(w.Task.Payload)+len(w.Task.Spec)+len(w.Task.Reason))
	switch {
	case w.Create:
		q = &s.creates
	case w.Step != nil:
		size += w.Step.Size()
	case len(w.Output) > 0:
		q, size = &s.finishes, size+taskevent.Size(w.Output)
	}
	if err := q.Do(ctx, w.Task.ID, int(size), w); err != nil {
		return err
	}
	return w.Err
}

func (s *Service) flushSaves(group []*store.TaskWrite) {
	ctx, cancel := context.WithTimeout(s.ctx, storeTimeout)
	defer cancel()
	if err := s.o.Store.SaveTasks(ctx, group); err != nil {
		for _, w := range group {
			w.Err = err
		}
	}
}
