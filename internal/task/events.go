package task

import (
	"encoding/json"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
)

// kindChanged is the notice of a change, for other gateways.
const kindChanged = "task.changed"

// change is the notice of a transition. It can be lost, so a reader that must not miss one also
// polls the store.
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

// publish notifies local subscribers and other gateways of a transition. before is nil for a
// new task.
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
	// Their polls cover a lost notice.
	_ = s.o.Presence.Send("", kindChanged, encode(c))
}

func (s *Service) onChangeNotice(n presence.Notice) {
	var c change
	if json.Unmarshal(n.Payload, &c) == nil && c.ID != "" {
		s.workers.observeRemote(&c)
		s.subs.dispatch(&c)
		if c.storesEvent() {
			s.events.Wake(c.ID)
		}
	}
}

// storesEvent is false for the transitions that leave the status "queued".
func (c *change) storesEvent() bool { return c.To != store.TaskAssigned && c.To != store.TaskStarting }
