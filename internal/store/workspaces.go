package store

import (
	"context"
	"fmt"
	"time"
)

// Workspace is an existing or deleted workspace.
type Workspace struct {
	Name string
	// Generation counts how often the name was recreated. Messages of an earlier generation are
	// not delivered.
	Generation uint32
	// CreatedAt and CreatedBy describe the current generation.
	CreatedAt time.Time
	CreatedBy string
	// DeletedAt is zero for a workspace that exists.
	DeletedAt time.Time
}

// Exists reports whether the workspace has not been deleted.
func (w Workspace) Exists() bool { return w.DeletedAt.IsZero() }

// WorkspaceCooldown is how long the name of a deleted workspace cannot be reused. In that time
// every gateway that reaches the database sees the deletion and ends the workspace's sessions.
const WorkspaceCooldown = 10 * time.Second

// CooldownError rejects the creation of a workspace during [WorkspaceCooldown].
type CooldownError struct {
	Name string
	// After is the remaining time.
	After time.Duration
}

func (e *CooldownError) Error() string {
	return fmt.Sprintf("store: workspace %q was deleted a moment ago, its name can be used again in %v", e.Name, e.After)
}

// Workspaces stores workspaces. Its methods are safe to retry.
type Workspaces interface {
	// CreateWorkspace creates a workspace, or returns the existing one with created false. It
	// returns a [CooldownError] for a name that was just deleted.
	CreateWorkspace(ctx context.Context, name, by string) (w Workspace, created bool, err error)
	// DeleteWorkspace deletes a workspace with its memberships, rules, grants, implementations,
	// cards and pools, and stores a permanent [RevokedWorkspace]. deleted is false if it does not
	// exist. [Workspaces.PurgeWorkspaces] removes the remaining data.
	DeleteWorkspace(ctx context.Context, name string) (deleted bool, err error)
	// Workspaces returns the existing workspaces, ordered by name.
	Workspaces(ctx context.Context) ([]Workspace, error)
	// WorkspaceChanges is like [Members.MembershipChanges], and includes deleted workspaces.
	WorkspaceChanges(ctx context.Context, after Cursor, limit int) ([]Workspace, Cursor, error)
	// PurgeWorkspaces deletes the delivery state, dead letters, tasks and keys of deleted workspaces, and
	// returns the number of rows other than dead letters. It purges a workspace again until its cooldown has ended,
	// because gateways that have not seen the deletion may still write.
	PurgeWorkspaces(ctx context.Context) (int64, error)
	// ExpireWorkspaces removes the records of workspaces that were deleted before a time, and
	// returns their number. The log must hold no message of theirs.
	ExpireWorkspaces(ctx context.Context, before time.Time) (int64, error)
	// MembershipsIn returns up to limit memberships of a workspace, ordered by user and
	// following after. Like [Members.MembershipsOf], it includes expired and excluded ones.
	MembershipsIn(ctx context.Context, workspace, after string, limit int) ([]Membership, error)
}
