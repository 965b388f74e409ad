package orchestrator

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// suspectPage is the number of an agent's oldest queued tasks among which suspicionOf looks.
const suspectPage = 16

// suspicionOf returns the work with which a hosted agent has lost several hosts in a row, or nil. It reads nothing
// unless that many of the agent's recent launches have failed, so one crash slows no return.
func (s *Service) suspicionOf(ctx context.Context, n need) (*store.Suspicion, error) {
	if n.failedLaunches < store.SuspectLosses {
		return nil, nil
	}
	identity := n.address.String()
	losses, err := s.o.Backlog.Losses(ctx, identity)
	if err != nil {
		return nil, err
	}
	worst := &store.Suspicion{Losses: losses}
	queued, err := s.o.Store.QueuedTasks(ctx, store.TaskFilter{Target: identity, Modes: []store.TaskMode{store.TaskTargeted}}, suspectPage)
	for i := range queued {
		if t := &queued[i]; lossesOf(t) > worst.Losses {
			worst = &store.Suspicion{Losses: lossesOf(t), Task: t.ID}
		}
	}
	if err != nil || worst.Losses < store.SuspectLosses {
		return nil, err
	}
	return worst, nil
}

// lossesOf counts each failed attempt of a task, because the task does not record why they have failed.
func lossesOf(t *store.Task) int {
	if t.Replay.Required {
		return int(t.Replay.Losses)
	}
	return int(t.Attempt) - 1
}

// suspectPriority puts a suspect behind all ordinary launches, so that many suspects cannot hide
// those from the dispatcher. The likeliest one comes first, because its failure acquits the others.
func suspectPriority(suspicion *store.Suspicion) int32 {
	const lowest = -int32(aetherv1.TaskPriority_TASK_PRIORITY_XLOW)
	return min(lowest+int32(suspicion.Losses), priorityDelayed-1)
}

// Suspected implements [dispatch.Launcher].
func (s *Service) Suspected(ctx context.Context, launch *store.Task) (bool, error) {
	suspicion, f := launch.Spec.Suspicion, store.TaskFilter{IDs: []string{launch.ID}, Active: true}
	if suspicion.Task != "" {
		f.IDs = append(f.IDs, suspicion.Task)
	}
	active, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, len(f.IDs))
	if err != nil || !slices.ContainsFunc(active, func(t store.Task) bool { return t.ID == launch.ID }) {
		return false, err
	}
	if slices.ContainsFunc(active, func(t store.Task) bool { return t.ID == suspicion.Task && lossesOf(&t) >= store.SuspectLosses }) {
		return true, nil
	}
	losses, err := s.o.Backlog.Losses(ctx, launch.Target)
	return losses >= store.SuspectLosses, err
}
