package taskevent

import (
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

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
	// Access is set for a guarded task, which only some followers of its parent may see.
	Access *Access `json:"access,omitempty"`
}

// Access has the fields of a task from which the roles in it follow.
type Access struct {
	Link                                     store.TaskLink
	Mode                                     store.TaskMode
	Creator, Owner, ParentWorker, AssignedTo string
	Target, Implementation                   string
	SubjectType, SubjectID                   string
	Viewer                                   string   `json:",omitempty"`
	Watchers                                 []string `json:",omitempty"`
	ByReplica                                bool     `json:",omitempty"`
}

// guarded reports whether the followers of a task's ancestors need a role in the task itself.
func guarded(t *store.Task) bool { return t.Link != "" || t.Spec.Viewer != "" || t.Unreadable() }

// task returns the task as far as the transition's Access describes it.
func (c *Transition) task() *store.Task {
	a := c.Access
	spec := store.Spec{Viewer: a.Viewer, Watchers: a.Watchers, ByReplica: a.ByReplica}
	return &store.Task{
		ID: c.ID, Workspace: c.Workspace, State: c.To, Link: a.Link, Mode: a.Mode, Creator: a.Creator, Owner: a.Owner, AssignedTo: a.AssignedTo,
		Target: a.Target, Implementation: a.Implementation, Parent: store.TaskParent{Worker: a.ParentWorker},
		Grant: store.TaskGrant{SubjectType: a.SubjectType, SubjectID: a.SubjectID}, Spec: spec,
	}
}

func transitionTo(t *store.Task) *Transition {
	c := &Transition{ID: t.ID, Workspace: t.Workspace, Parent: t.ParentID, To: t.State, Rev: t.Rev, AtMS: t.ChangedAt.UnixMilli(), Reason: machine.PublicReason(t)}
	if guarded(t) {
		c.Access = &Access{
			Link: t.Link, Mode: t.Mode, Creator: t.Creator, Owner: t.Owner, ParentWorker: t.Parent.Worker, AssignedTo: t.AssignedTo,
			Target: t.Target, Implementation: t.Implementation, SubjectType: t.Grant.SubjectType, SubjectID: t.Grant.SubjectID,
		}
		if !t.IsCall() {
			spec := &t.Spec
			c.Access.Viewer, c.Access.Watchers, c.Access.ByReplica = spec.Viewer, spec.Watchers, spec.ByReplica
		}
	}
	return c
}

// storesEvent is false for the transitions that leave the status "queued".
func (c *Transition) storesEvent() bool {
	return c.From == "" || c.To != store.TaskAssigned && c.To != store.TaskStarting
}

// Publish passes a stored write to the task's subscribers and followers on all gateways. before is
// nil for a new task. It ignores a write that changes neither the state nor what callers see of it, and does not block.
func (s *Service) Publish(before *store.Task, w *store.TaskWrite) {
	c := transitionTo(&w.Task)
	if before != nil {
		if before.State == c.To && before.Attempt == w.Task.Attempt && before.Status() == w.Task.Status() && before.ShowsHold() == w.Task.ShowsHold() {
			return
		}
		c.From = before.State
	}
	t := w.Task
	t.Payload = nil
	if n := len(w.Events); n > 0 && t.IsCall() && t.State == store.TaskRunning && t.HolderGateway == s.self {
		s.tails.begin(newHead(t.HolderSession, &t, w.Events[n-1]))
	}
	var further []string
	switch {
	case t.Mode == store.TaskStart, t.Launch != "", before != nil && before.Launch != "":
		further = []string{""}
	case before != nil && (before.AssignedTo != "" || before.Holder != ""):
		further = []string{before.HolderGateway} // all gateways, if the worker's is unknown
	}
	s.publish(&update{ID: t.ID, Transition: c, Stored: c.storesEvent(), Events: w.Events}, &t, further...)
}
