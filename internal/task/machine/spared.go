package machine

import (
	"encoding/json"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// When a conversation is deleted, a clean-up of one of its calls may not have run yet. That clean-up is spared: it
// remembers how its parent has ended, gets a limited time to run, and is erased at the end of that time.

// spareFor is how long a clean-up outlives the deletion of its parent's conversation.
const spareFor = time.Hour

// spared is the content of [store.Task.Spared].
type spared struct {
	EraseAt       time.Time       `json:"erase_at"`
	ParentState   store.TaskState `json:"parent_state"`
	ParentWorker  string          `json:"parent_worker"`
	ParentEndedAt time.Time       `json:"parent_ended_at"`
}

func sparedOf(t *store.Task) (s spared, ok bool) {
	if t.Spared == "" {
		return s, false
	}
	err := json.Unmarshal([]byte(t.Spared), &s)
	return s, err == nil
}

// DeletedParent returns how the parent of a spared clean-up has ended. ok is false for any other task.
func DeletedParent(t *store.Task) (parent store.Task, ok bool) {
	s, ok := sparedOf(t)
	return store.Task{State: s.ParentState, AssignedTo: s.ParentWorker, EndedAt: s.ParentEndedAt}, ok
}

// Spare precedes the deletion of a clean-up's parent, which has ended.
type Spare struct{ Parent *store.Task }

func (in Spare) apply(c *Change) error {
	if c.Task.Spared != "" {
		return ErrUnchanged
	}
	encoded, err := json.Marshal(spared{
		EraseAt: c.now.Add(spareFor), ParentState: in.Parent.State, ParentWorker: in.Parent.AssignedTo, ParentEndedAt: in.Parent.EndedAt,
	})
	c.Task.Spared = string(encoded)
	c.extra |= CheckDependencies
	return err
}

// ensureErasure makes a spared clean-up end in time. Once it has ended, its DueAt is the time of its erasure.
func (c *Change) ensureErasure() {
	t := &c.Task
	switch s, ok := sparedOf(t); {
	case !ok:
	case t.State.Over():
		t.DueAt = s.EraseAt
	case t.DeadlineAt.IsZero() || t.DeadlineAt.After(s.EraseAt):
		t.DeadlineAt = s.EraseAt
	}
}
