package taskevent

import (
	"encoding/json"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
)

// kindChanged is the notice of a [Transition].
const kindChanged = "task.changed"

// Transition is a change of a task's state or attempt. From is empty for a new task.
type Transition struct {
	ID        string          `json:"id"`
	Workspace string          `json:"ws"`
	Parent    string          `json:"parent,omitempty"`
	From      store.TaskState `json:"from,omitempty"`
	To        store.TaskState `json:"to"`
	Rev       int64           `json:"rev"`
	AtMS      int64           `json:"at"`
	Reason    string          `json:"reason,omitempty"`
}

func transitionTo(t *store.Task) *Transition {
	return &Transition{ID: t.ID, Workspace: t.Workspace, Parent: t.ParentID, To: t.State, Rev: t.Rev, AtMS: t.ChangedAt.UnixMilli(), Reason: t.Reason}
}

// storesEvent is false for the transitions that leave the status "queued".
func (c *Transition) storesEvent() bool {
	return c.From == "" || c.To != store.TaskAssigned && c.To != store.TaskStarting
}

// Publish passes a stored write to the task's subscribers and followers on all gateways. before is
// nil for a new task. It ignores a write that is no transition, and does not block.
func (s *Service) Publish(before *store.Task, w *store.TaskWrite) {
	c := transitionTo(&w.Task)
	if before != nil {
		if before.State == c.To && before.Attempt == w.Task.Attempt {
			return
		}
		c.From = before.State
	}
	s.followers.dispatch(c)
	if len(w.Events) > 0 {
		s.hub.changed(w.Task, w.Events)
	} else if c.storesEvent() {
		s.wake(c.ID)
	}
	if !s.alone() {
		payload, _ := json.Marshal(c)                   // it has only strings and numbers
		_ = s.o.Presence.Send("", kindChanged, payload) // the poll replaces a lost notice
	}
}

func (s *Service) onTransition(n presence.Notice) {
	c := &Transition{}
	if json.Unmarshal(n.Payload, c) != nil || c.ID == "" {
		return
	}
	s.o.OnRemote(c)
	s.followers.dispatch(c)
	if c.storesEvent() {
		s.wake(c.ID)
	}
}
