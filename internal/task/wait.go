package task

import (
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxCycleSearch bounds the tasks that the search for a dependency cycle reads.
const maxCycleSearch = 1000

// pauseAsWait returns the WAIT_FOR that a worker means by a PAUSE with a reason to wait. It returns
// any other operation unchanged.
func (s *Service) pauseAsWait(ctx context.Context, c *Caller, op *aetherv1.TaskOperation) (*aetherv1.TaskOperation, *wireerr.Error) {
	if op.GetOp() != aetherv1.TaskOperation_OP_TYPE_PAUSE || op.GetWaitSpec().GetReason() == aetherv1.WaitReason_WAIT_REASON_UNSPECIFIED {
		return op, nil
	}
	t, ok, err := s.o.Store.Task(ctx, op.GetTaskId())
	if err != nil {
		return nil, s.storeError(err)
	}
	wait := proto.CloneOf(op)
	wait.Op = aetherv1.TaskOperation_OP_TYPE_WAIT_FOR
	// A wait can release the worker, which may then retry it.
	if ok && (s.roles(c, &t)&machine.Assignee != 0 || (&machine.Operation{By: s.actor(c), Request: wait}).AppliedTo(&t)) {
		return wait, nil
	}
	return op, nil
}

// prepareWait validates a WAIT_FOR, sets its Wait, and stores the task's dependencies and approvers.
func (s *Service) prepareWait(ctx context.Context, c *Caller, in *machine.Operation) (err *wireerr.Error) {
	op := in.Request
	if in.Wait, err = machine.WaitOf(op.GetWaitSpec(), s.o.Now()); err != nil {
		return err
	}
	w, q := in.Wait, op.GetWaitSpec().GetQuestion()
	if err := taskevent.CheckContent(&aetherv1.StoredEvent{MediaType: q.GetMediaType(), Data: q.GetData()}, machine.MaxQuestionData); err != nil {
		return wireerr.New(err.Code, "the data of the question: %s", err.Message)
	}
	t, err := s.visible(ctx, c, op.GetTaskId())
	if err != nil {
		return err
	}
	if denied := s.roles(c, t).Permits(op.GetOp()); denied != nil {
		return denied
	}
	for _, id := range w.DependsOn {
		if id == t.ID {
			return wireerr.New(wireerr.InvalidArgument, "a task cannot wait for itself")
		}
		other, err := s.visible(ctx, c, id)
		if err == nil && w.Child != nil {
			err = s.copyQuestion(ctx, c, in, other)
		}
		if err != nil {
			return err
		}
	}
	if err := s.checkCycle(ctx, t.ID, w.DependsOn); err != nil {
		return err
	}
	on := slices.Clone(w.DependsOn)
	for _, user := range q.GetApprovers() {
		on = append(on, approverKey(user))
	}
	if len(on) == 0 {
		return nil
	}
	// The dependencies are stored before the transition, so that no end of one is missed. A former
	// worker must not replace those of a later wait.
	if op.GetTurn() != 0 && op.GetTurn() != uint64(t.Turn) {
		return nil // the machine rejects the operation
	}
	return s.rejection(s.o.Store.WaitTask(ctx, t.ID, on))
}

// checkCycle rejects a wait whose dependencies wait for the task itself, directly or
// indirectly.
func (s *Service) checkCycle(ctx context.Context, id string, on []string) *wireerr.Error {
	seen := map[string]bool{}
	for next := on; len(next) > 0; {
		var level []string
		for _, other := range next {
			if seen[other] {
				continue
			}
			seen[other] = true
			if len(seen) > maxCycleSearch {
				return wireerr.New(wireerr.InvalidArgument, "too many tasks wait for each other")
			}
			t, ok, err := s.o.Store.Task(ctx, other)
			if err != nil {
				return s.storeError(err)
			}
			w := machine.DecodeWait(t.Wait)
			if !ok || w == nil || t.State != store.TaskWaitingDependency {
				continue
			}
			for _, awaited := range w.DependsOn {
				if awaited == id {
					return wireerr.New(wireerr.InvalidArgument, "wait_spec: the dependencies form a cycle")
				}
			}
			level = append(level, w.DependsOn...)
		}
		next = level
	}
	return nil
}

// maxWaiters is the number of dependents that one query reads.
const maxWaiters = 200

// wakeWaiters checks the dependents of a task that has ended.
func (s *Service) wakeWaiters(ctx context.Context, id string) {
	after := ""
	for {
		waiters, err := s.o.Store.TaskWaiters(ctx, id, after, maxWaiters)
		if err != nil {
			s.logFailure("reading a task's dependents failed", err)
			return
		}
		for _, waiter := range waiters {
			s.checkWait(ctx, waiter)
			after = waiter
		}
		if len(waiters) < maxWaiters {
			return
		}
	}
}

// checkWait is endWait as background work.
func (s *Service) checkWait(ctx context.Context, id string) {
	_, err := s.endWait(ctx, id)
	s.logFailure("resuming a waiting task failed", err)
}

// endWait resumes a task if its dependencies have ended, or if the question of its child is closed. A
// resumable call also resumes when a dependency asks a question.
func (s *Service) endWait(ctx context.Context, id string) (store.Task, error) {
	var events []store.TaskEvent
	return s.update(ctx, id, update{
		input: func(t *store.Task) (in machine.Input, err error) {
			if child := machine.AskedFor(t); child != nil {
				in, events, err = s.childQuestionEnd(ctx, t, child)
				return in, err
			}
			events = nil
			on := machine.Dependencies(t)
			if len(on) == 0 {
				return nil, machine.ErrUnchanged
			}
			// A dependency that no longer exists has ended and expired.
			open, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: on, Active: true}, store.TaskPage{}, len(on))
			open = slices.DeleteFunc(open, func(other store.Task) bool { return t.Replay.Required && other.Phase() == store.PhaseAsking })
			return machine.DependenciesRead{Open: len(open)}, err
		},
		events: func(*store.Task) ([]store.TaskEvent, error) { return events, nil },
	})
}

// readPage is the number of tasks that one query of readAll reads.
const readPage = 500

// readAll returns those of some tasks that exist, by id.
func (s *Service) readAll(ctx context.Context, ids []string) (map[string]*store.Task, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	found := make(map[string]*store.Task, len(ids))
	for page := range slices.Chunk(ids, readPage) {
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
		if err := s.noteMissing(ctx, id); err != nil {
			return nil, err
		}
	}
	return found, nil
}
