package turn

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// hibernation returns the wait that names the checkpoint from which a task continues, or nil. That is
// its last hibernation, also in later attempts, unless the task has completed since.
func (s *Service) hibernation(ctx context.Context, t *store.Task) (*store.Wait, error) {
	if w := t.Wait; w.HasCheckpoint() { // a new process inherits a hibernated task
		return w, nil
	}
	if t.Turn <= 1 || t.IsCall() {
		return nil, nil
	}
	transitions, err := s.o.Store.LastTransitions(ctx, t.ID)
	last := map[store.TaskState]int64{}
	for i := range transitions {
		last[store.TaskState(transitions[i].Name)] = transitions[i].Seq
	}
	if last[store.TaskHibernated] <= last[store.TaskCompleted] {
		return nil, err
	}
	e, err := s.o.Events.At(ctx, t.ID, last[store.TaskHibernated])
	return e.Wait(), err
}
