package auth

import (
	"fmt"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Identity is the identity that a connection claims, before verification. Fields that do not
// apply to the kind are ignored.
type Identity struct {
	Kind acl.Kind
	// Workspace is the workspace of an agent or task, or a user's initial workspace. A user
	// may leave it empty; see [Credential.Bind].
	Workspace      string
	Implementation string
	// Specifier also holds the id of a non-unique task, if assigned, and the instance id of a
	// workflow engine or metrics bridge.
	Specifier string
	UserID    string
	Window    string
	// Replica marks a service as one replica, which needs a credential for every specifier. For a
	// non-unique task without an id, it also admits a credential for every specifier of the agent.
	Replica bool
}

// String returns the identity string, such as ag::{workspace}::{implementation}::{specifier},
// which is the key of leases and positions. It returns "" for an unknown kind, and does not
// validate the parts.
func (id Identity) String() string {
	switch id.Kind {
	case acl.Agent:
		return "ag::" + id.Workspace + "::" + id.Implementation + "::" + id.Specifier
	case acl.UniqueTask:
		return "tu::" + id.Workspace + "::" + id.Implementation + "::" + id.Specifier
	case acl.Task:
		return "ta::" + id.Workspace + "::" + id.Implementation + "::" + id.Specifier
	case acl.User:
		return "us::" + id.UserID + "::" + id.Window
	case acl.Service:
		return "sv::" + id.Implementation + "::" + id.Specifier
	case acl.Bridge:
		return "br::" + id.Implementation + "::" + id.Specifier
	case acl.Orchestrator:
		return "orc::" + id.Implementation + "::" + id.Specifier
	case acl.WorkflowEngine:
		return "wfe::" + id.Specifier
	case acl.MetricsBridge:
		return "metrics::" + id.Specifier
	}
	return ""
}

// address validates the identity and returns its address. The address is zero for kinds
// without one, and for a non-unique task without an id. Errors wrap ErrInvalidIdentity.
func (id Identity) address() (address.Address, error) {
	var (
		a   address.Address
		err error
	)
	switch id.Kind {
	case acl.Agent:
		a, err = address.Agent(id.Workspace, id.Implementation, id.Specifier)
	case acl.UniqueTask:
		a, err = address.UniqueTask(id.Workspace, id.Implementation, id.Specifier)
	case acl.Task:
		if id.Specifier == "" {
			// The pool's address has the same parts, except for the id.
			_, err = address.TaskBroadcast(id.Workspace, id.Implementation)
			break
		}
		a, err = address.Task(id.Workspace, id.Implementation, id.Specifier)
	case acl.User:
		if a, err = address.User(id.UserID, id.Window); err == nil && id.Workspace != "" {
			// The user's address in that workspace must be valid too.
			_, err = address.UserWorkspace(id.UserID, id.Workspace)
		}
	case acl.Service:
		a, err = address.Service(id.Implementation, id.Specifier)
	case acl.Bridge:
		a, err = address.Bridge(id.Implementation, id.Specifier)
	case acl.Orchestrator:
		if err = address.ValidSegment(id.Implementation); err == nil {
			err = address.ValidSegment(id.Specifier)
		}
		if n := utf8.RuneCountInString(id.String()); err == nil && n > address.MaxRunes {
			err = fmt.Errorf("it has more than %d characters", address.MaxRunes)
		}
	case acl.WorkflowEngine, acl.MetricsBridge:
		err = address.ValidSegment(id.Specifier)
	default:
		return address.Address{}, fmt.Errorf("%w: unknown kind of principal", ErrInvalidIdentity)
	}
	if err != nil {
		return address.Address{}, fmt.Errorf("%w: %s: %w", ErrInvalidIdentity, id.Kind, err)
	}
	return a, nil
}
