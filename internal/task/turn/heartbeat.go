package turn

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
)

// heartbeats buffers the last sign of life of each task until the next tick writes it.
type heartbeats struct {
	mu sync.Mutex
	at map[string]time.Time // at most maxHeartbeats; further ones are dropped, because they repeat
}

const maxHeartbeats = 100_000

// Beat records that a task's worker is alive. It does not block. Each tick writes at most one
// heartbeat per task.
func (s *Service) Beat(task, _ string) {
	now := s.o.Now()
	s.heartbeats.mu.Lock()
	defer s.heartbeats.mu.Unlock()
	if s.heartbeats.at == nil {
		s.heartbeats.at = map[string]time.Time{}
	}
	if len(s.heartbeats.at) < maxHeartbeats {
		s.heartbeats.at[task] = now
	}
}

// WriteHeartbeats stores the buffered heartbeats. It drops them after a failure, because they repeat.
func (s *Service) WriteHeartbeats(ctx context.Context) {
	s.heartbeats.mu.Lock()
	at := s.heartbeats.at
	s.heartbeats.at = nil
	s.heartbeats.mu.Unlock()
	if len(at) == 0 {
		return
	}
	list := make([]store.TaskBeat, 0, len(at))
	for id, when := range at {
		list = append(list, store.TaskBeat{ID: id, At: when})
	}
	s.o.Errors.LogFailure("writing task heartbeats failed", s.o.Store.BeatTasks(ctx, list))
}

// Owned returns the workspace of a task that is assigned to an identity. ok is false if the
// task does not exist, has ended or has another worker. It is called for progress reports, so
// it also marks an assigned task as running. caller is the root caller of a call, and "" for any other task.
func (s *Service) Owned(ctx context.Context, task, identity string) (workspace, caller string, ok bool, err error) {
	if task == "" || len(task) > taskwire.MaxID {
		return "", "", false, nil
	}
	t, found, err := s.o.Store.Task(ctx, task)
	if err != nil || !found || !machine.AssignedTo(&t, identity) {
		return "", "", false, err
	}
	if t.State == store.TaskAssigned && t.Launch == "" {
		_, err := s.o.Writer.Change(ctx, task, machine.Progress{Identity: identity})
		s.o.Errors.LogFailure("marking a task as running failed", err)
	}
	if t.IsCall() {
		caller = cmp.Or(t.RootCaller, t.Creator)
	}
	return t.Workspace, caller, true, nil
}
