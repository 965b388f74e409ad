package task

import (
	"encoding/json"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
)

// kindChanged is the notice of a change, for other gateways.
const kindChanged = "task.changed"

// Event of a task, as gateways tell each other: lossy, so that who must not miss
// one also asks the store.
type change struct {
	ID        string          `json:"id"`
	Workspace string          `json:"ws"`
	Parent    string          `json:"parent,omitempty"`
	Root      string          `json:"root,omitempty"`
	From      store.TaskState `json:"from,omitempty"`
	To        store.TaskState `json:"to"`
	Attempt   int32           `json:"attempt"`
	Rev       int64           `json:"rev"`
	AtMS      int64           `json:"at"`
	Reason    string          `json:"reason,omitempty"`
}

// publish tells this gateway's subscribers of a change, and other gateways.
func (s *Service) publish(before *store.Task, w *store.TaskWrite) {
	after := &w.Task
	c := change{
		ID: after.ID, Workspace: after.Workspace, Parent: after.ParentID, Root: after.RootID, To: after.State, Attempt: after.Attempt,
		Rev: after.Rev, AtMS: after.ChangedAt.UnixMilli(), Reason: after.Reason,
	}
	if before != nil {
		c.From = before.State
		if before.State == after.State && before.Attempt == after.Attempt {
			return
		}
	}
	s.subs.dispatch(&c)
	switch {
	case before != nil && !c.storesEvent():
	case len(w.Events) > 0:
		row := *after
		row.Payload = nil
		s.events.Changed(&row, w.Events)
	default:
		s.events.Wake(c.ID)
	}
	if list, certain := s.o.Presence.Instances(); certain && len(list) < 2 {
		return
	}
	// A lost one is made up for by a question to the store.
	_ = s.o.Presence.Send("", kindChanged, encode(c))
}

// heard takes the notice of another gateway.
func (s *Service) heard(n presence.Notice) {
	var c change
	if json.Unmarshal(n.Payload, &c) == nil && c.ID != "" {
		s.workers.heard(&c)
		s.subs.dispatch(&c)
		if c.storesEvent() {
			s.events.Wake(c.ID)
		}
	}
}

// storesEvent is false for the transitions that leave the status "queued".
func (c *change) storesEvent() bool { return c.To != store.TaskAssigned && c.To != store.TaskStarting }
