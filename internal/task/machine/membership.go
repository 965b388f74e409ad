package machine

import (
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// A window's address names no workspace, and a task for it can be accepted after its user's token has expired. If she
// then connects with a token for another workspace, the task stays queued.

// WorkspacesOfWindow returns the workspaces whose tasks an identity may get. limited is false unless it is a user's window.
func (m *Machine) WorkspacesOfWindow(identity string) (workspaces []string, limited bool) {
	if m.WorkspacesOf == nil || !strings.HasPrefix(identity, "us::") {
		return nil, false
	}
	window, _ := address.Parse(identity) // an invalid one has no user, and so no workspaces
	return m.WorkspacesOf(window.UserID()), true
}

// AwaitsMembership reports whether a task is for the window of a user who is not a member of its workspace.
func (m *Machine) AwaitsMembership(t *store.Task) bool {
	workspaces, limited := m.WorkspacesOfWindow(t.Target)
	return limited && !slices.Contains(workspaces, t.Workspace)
}
