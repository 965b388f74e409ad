package machine

import (
	"cmp"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Successors maps each approver that an operator has replaced in a call to the person who is asked instead. The call
// keeps this map, because the approvers are part of a question's identity, so each replay of the handler names the
// former ones again.
type Successors map[string]string

// excludes reports whether a reassignment must not make a person an approver of the wait's question.
func excludes(w *store.Wait, t *store.Task, person string) bool {
	return w.NotRootCaller && person == RootCallerOf(t)
}

// Apply replaces the approvers of a wait that [store.Wait.HasOwnApprovers]. No task may have that wait.
func (s Successors) Apply(t *store.Task, w *store.Wait) {
	if len(s) == 0 {
		return
	}
	if w.Named == nil {
		w.Named = w.Question.Approvers
	}
	var approvers []string
	for _, named := range w.Named {
		if person := cmp.Or(s[named], named); !excludes(w, t, person) && !slices.Contains(approvers, person) {
			approvers = append(approvers, person)
		}
	}
	if approvers == nil { // without approvers, the caller could reply
		approvers = w.Named
	}
	w.Question.Approvers = approvers
}

// LeadingTo returns the names for which a wait asks a person: those that the person has succeeded, and the person's
// own unless that has a successor.
func (s Successors) LeadingTo(t *store.Task, w *store.Wait, person string) (names []string) {
	for named, successor := range s {
		if successor == person {
			names = append(names, named)
		}
	}
	if s[person] == "" || excludes(w, t, s[person]) {
		names = append(names, person)
	}
	return names
}

// MayReassign checks that the worker which has asked a question could ask a successor in place of one approver.
func (m *Machine) MayReassign(t *store.Task, w *store.Wait, approver, successor string) error {
	if excludes(w, t, successor) && !slices.ContainsFunc(w.Question.Approvers, func(other string) bool { return other != approver }) {
		return wireerr.New(wireerr.PermissionDenied, "%s has made this request and may not approve it; choose another approver", successor)
	}
	if m.Creator == nil {
		return nil
	}
	anyReplica := "ag::" + t.Workspace + "::" + t.Implementation + "::replica" // a stored wait may lack AskedBy
	worker, err := m.Creator(cmp.Or(w.AskedBy, t.Target, anyReplica), t.Workspace)
	if err != nil {
		return err
	}
	return m.mayReach(worker, successor, t.Workspace)
}

// Reassigned reports that a call has new successors. If it waits at its question, that gets a new status event, and
// keeps its token and its deadline. Any other call only gets a new revision, so that a concurrent wait or reply reads
// the successors again.
type Reassigned struct{ Successors Successors }

func (in Reassigned) apply(c *Change) error {
	t := &c.Task
	if w := t.Wait.Clone(); t.Phase() == store.PhaseAsking && w.HasOwnApprovers() {
		in.Successors.Apply(t, w)
		w.Reassignments++
		t.ChangedAt = c.now // a webhook's lifetime begins there
		t.RepeatStatus()
		c.setWait(w)
		c.extra |= WakeDependents // a parent copies the question again
	}
	return nil
}
