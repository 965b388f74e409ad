package agent

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/client"
)

const (
	// creationsAtOnce bounds the creations in flight, which the gateway commits together.
	creationsAtOnce = 128
	// cancellationsAtOnce leaves most of the gateway's queue of requests to the session's other work.
	cancellationsAtOnce = 32
)

// taskOrder is an entry of the outbox. With a Spec, it creates tasks of a group. Without one, it cleans up after a
// group that has left the record. Both are safe to repeat.
type taskOrder struct {
	Group string `json:"group"`
	// First is the position of the first payload in the group.
	First int `json:"first,omitempty"`
	// Spec is the result of [client.Client.PrepareTask].
	Spec     []byte            `json:"spec,omitempty"`
	Payloads []json.RawMessage `json:"payloads,omitempty"`
	// Cancel makes the clean-up cancel the open tasks.
	Cancel bool `json:"cancel,omitempty"`

	done int // the payloads that a retry after a failure skips
}

// runOrder tries an order once.
func (cm *committer) runOrder(ctx context.Context, o *taskOrder) error {
	if o.Spec == nil {
		return cm.cleanUp(ctx, o)
	}
	t := cm.tallies[o.Group]
	if t == nil { // a restore repeats the outbox of the previous record too
		return nil
	}
	for o.done < len(o.Payloads) {
		batch := o.Payloads[o.done:min(o.done+creationsAtOnce, len(o.Payloads))]
		if err := cm.createTasks(ctx, o, batch, t); err != nil {
			return err
		}
		o.done += len(batch)
	}
	o.done = 0 // a restore undoes all of them
	return nil
}

// createTasks creates the next tasks of an order. It skips those that have ended, because the gateway may have denied
// them, or may have forgotten their keys.
func (cm *committer) createTasks(ctx context.Context, o *taskOrder, payloads []json.RawMessage, t *tally) (failure error) {
	first := o.First + o.done
	outcomes := make([]<-chan error, len(payloads))
	for i, payload := range payloads {
		if !t.hasHeard(first + i) {
			outcomes[i] = cm.client.CreatePreparedTask(ctx, o.Spec, position{o.Group, first + i}.taskKey(), payload)
		}
	}
	for i, outcome := range outcomes {
		if outcome == nil {
			continue
		}
		err := <-outcome
		if isRefusal(ctx, cm.client, err) {
			err = cm.storeEnd(ctx, position{o.Group, first + i}, assemble(endNotice{Status: client.TaskRejected, Reason: err.Error()}))
		}
		failure = cmp.Or(failure, err)
	}
	return failure
}

func (cm *committer) cleanUp(ctx context.Context, o *taskOrder) error {
	if o.Cancel {
		if err := cm.cancelGroup(ctx, o.Group); err != nil {
			return err
		}
	}
	err := cm.keys.DeleteEnds(ctx, endsPrefix(o.Group))
	return cm.skipRefusal(ctx, err)
}

// cancelGroup begins with the queued tasks, because a worker would take one of them in place of each running one.
func (cm *committer) cancelGroup(ctx context.Context, id string) error {
	tasks, err := cm.tasksOf(ctx, id)
	if err != nil {
		return err
	}
	var queued, started []string
	for _, task := range tasks {
		switch {
		case task.Status == client.TaskQueued:
			queued = append(queued, task.ID)
		case !task.Status.Over():
			started = append(started, task.ID)
		}
	}
	err = cm.cancelEach(ctx, queued)
	if err != nil {
		return err
	}
	return cm.cancelEach(ctx, started)
}

func (cm *committer) cancelEach(ctx context.Context, tasks []string) error {
	for batch := range slices.Chunk(tasks, cancellationsAtOnce) {
		var requests sync.WaitGroup
		failures := make([]error, len(batch))
		for i, task := range batch {
			requests.Go(func() {
				_, err := cm.client.CancelTask(ctx, task, "its creator has cancelled its group")
				failures[i] = cm.skipRefusal(ctx, err)
			})
		}
		requests.Wait()
		if err := cmp.Or(failures...); err != nil {
			return err
		}
	}
	return nil
}

// skipRefusal returns nil for a step of a clean-up that no retry can take, because that would stop the agent for good.
func (cm *committer) skipRefusal(ctx context.Context, err error) error {
	if !isRefusal(ctx, cm.client, err) {
		return err
	}
	cm.client.Logger().Warn("a step of the clean-up after a group of tasks is skipped", "identity", cm.client.Address(), "error", err)
	return nil
}
