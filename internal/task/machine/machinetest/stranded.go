// Package machinetest checks the invariant of the state machine on stored tasks.
package machinetest

import (
	"context"
	"fmt"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

const pageSize = 500

// Stranded is a task that has not ended and that nothing will move.
type Stranded struct {
	Task store.Task
	Why  string
}

// String describes the task for a test's output.
func (s Stranded) String() string {
	t := &s.Task
	return fmt.Sprintf("%s task %s (%s, attempt %d, holder %q): %s", t.Mode, t.ID, t.State, t.Attempt, t.Holder, s.Why)
}

// FindStranded checks the invariant of stored tasks: every task that has not
// ended has a live holder, a deadline or a place in a queue, or waits for
// something that it names. live reports whether a task's holder is connected.
//
// The gateways need some seconds to notice a dead holder. A caller that has just
// ended sessions or gateways polls until the result is empty.
func FindStranded(ctx context.Context, rows store.Tasks, live func(store.Task) bool) ([]Stranded, error) {
	var found []Stranded
	for page := (store.TaskPage{}); ; {
		tasks, err := rows.Tasks(ctx, store.TaskFilter{Active: true}, page, pageSize)
		if err != nil {
			return nil, err
		}
		for _, t := range tasks {
			if why := whyStranded(&t, live); why != "" {
				found = append(found, Stranded{t, why})
			}
			page = store.TaskPage{CreatedAt: t.CreatedAt, ID: t.ID}
		}
		if len(tasks) < pageSize {
			return found, nil
		}
	}
}

func whyStranded(t *store.Task, live func(store.Task) bool) string {
	held := t.HolderGateway != "" && live(*t)
	switch {
	case t.State == store.TaskQueued:
		if t.Mode == store.TaskStart && t.Launch == "" {
			return "it is in no queue"
		}
	case machine.Suspended(t.State):
		if t.Wait == nil && !t.Paused() {
			return "it does not name what it waits for"
		}
		if !held && t.DisconnectedAt.IsZero() && t.ResumeTo != store.TaskQueued {
			return "it would resume without a holder"
		}
	case !held && t.DueAt.IsZero():
		return "it has neither a live holder nor a deadline"
	}
	return ""
}
