package operator

import (
	"context"
	"math"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// Erase cancels the tasks that match a filter, and then deletes them with their events, steps and state. It
// returns their number. A task that is created meanwhile may remain.
func (s *Service) Erase(ctx context.Context, f store.TaskFilter) (erased int64, err error) {
	open := f
	open.Active = true
	err = s.o.Writer.EachPage(ctx, open, func(tasks []store.Task) error {
		return s.o.Cascades.CancelForErasure(ctx, tasks, "the user was erased", cascade.EraseCleanups)
	})
	if err != nil {
		return 0, err
	}
	err = s.o.Writer.EachPage(ctx, f, func(tasks []store.Task) error {
		ids := make([]string, len(tasks))
		for i := range tasks {
			ids[i] = tasks[i].ID
			// The conversation of a plain call may also have the calls of other users, and then remains.
			if tasks[i].Link == store.LinkPlain && tasks[i].InConversation() {
				if err := s.o.Store.RemoveTraces(ctx, &tasks[i]); err != nil {
					return err
				}
			}
		}
		erased += int64(len(ids))
		return s.o.Cascades.EraseTrees(ctx, ids, cascade.EraseCleanups)
	})
	if err == nil {
		_, err = s.o.Store.PurgeTaskEvents(ctx, math.MaxInt64)
	}
	return erased, err
}

// EraseReplicaOutput deletes the stored standard error of all replicas, because any of them may quote any user.
func (s *Service) EraseReplicaOutput(ctx context.Context) error {
	return s.o.Writer.EachPage(ctx, store.TaskFilter{Modes: []store.TaskMode{store.TaskStart}, Type: machine.TypeReplica}, func(replicas []store.Task) error {
		for i := range replicas {
			if t := &replicas[i]; t.Reason != machine.PublicReason(t) {
				if _, err := s.o.Writer.Change(ctx, t.ID, machine.ForgetOutput{}); err != nil && !machine.LostRace(err) {
					return err
				}
			}
		}
		return nil
	})
}
