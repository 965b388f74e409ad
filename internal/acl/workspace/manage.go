package workspace

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// purgeTimeout bounds one run of [Registry.Purge].
const purgeTimeout = time.Minute

var (
	// ErrNoStore reports that the registry has no store to change.
	ErrNoStore = errors.New("workspace: this gateway has no store for workspaces and members")
	// ErrNoMember reports that a user has no membership row in a workspace.
	ErrNoMember = errors.New("workspace: the user is not known in the workspace")
)

// Create creates a workspace for the operator by. created is false if it already exists. The
// errors are those of [address.ValidWorkspace] and of the store.
func (r *Registry) Create(ctx context.Context, name, by string) (w store.Workspace, created bool, err error) {
	if r.store == nil {
		return w, false, ErrNoStore
	}
	if err := address.ValidWorkspace(name); err != nil {
		return w, false, err
	}
	w, created, err = r.store.CreateWorkspace(ctx, name, by)
	if err == nil {
		r.Apply(w)
	}
	return w, created, err
}

// Delete deletes a workspace, or returns [ErrNotFound]. Within 2 s every gateway ends its sessions
// and rejects connects and sends. Its positions and backlogs are purged in the background. Its
// messages stay in the log until retention removes them, but are no longer delivered.
func (r *Registry) Delete(ctx context.Context, name string) error {
	if r.store == nil {
		return ErrNoStore
	}
	deleted, err := r.store.DeleteWorkspace(ctx, name)
	switch {
	case err != nil:
		return err
	case !deleted:
		return fmt.Errorf("%w: %q", ErrNotFound, name)
	}
	r.spawn(func(ctx context.Context) { _ = r.Purge(ctx) }) // the periodic purge reports a lasting failure
	return nil
}

// List returns the existing workspaces, sorted by name.
func (r *Registry) List(ctx context.Context) ([]store.Workspace, error) {
	if r.store == nil {
		return nil, ErrNoStore
	}
	return r.store.Workspaces(ctx)
}

// SetOverride records an operator's decision about a membership, which takes precedence over the
// user's tokens. [store.OverrideIn] adds the user. [store.OverrideOut] removes the user, and every
// gateway ends the user's sessions in the workspace within 2 s. [store.NoOverride] clears the
// override, or returns [ErrNoMember].
func (r *Registry) SetOverride(ctx context.Context, workspace, user string, override store.Override) error {
	members := r.members.store
	if members == nil {
		return ErrNoStore
	}
	if err := address.ValidWorkspace(workspace); err != nil {
		return err
	}
	if err := address.ValidSegment(user); err != nil {
		return err
	}
	if !r.Exists(workspace) {
		return fmt.Errorf("%w: %q", ErrNotFound, workspace)
	}
	if override == store.NoOverride { // for an unknown user, the store would create an empty row
		known, err := members.MembershipsOf(ctx, user)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(known, func(m store.Membership) bool { return m.Workspace == workspace }) {
			return ErrNoMember
		}
	}
	err := members.OverrideMembership(ctx, user, workspace, override)
	if errors.Is(err, store.ErrNotFound) { // deleted since the check
		return fmt.Errorf("%w: %q", ErrNotFound, workspace)
	}
	return err
}

// ListMembers returns up to limit memberships of a workspace, sorted by user and beginning after
// the user after. It includes expired memberships and removed users.
func (r *Registry) ListMembers(ctx context.Context, workspace, after string, limit int) ([]store.Membership, error) {
	if r.store == nil {
		return nil, ErrNoStore
	}
	if !r.Exists(workspace) {
		return nil, fmt.Errorf("%w: %q", ErrNotFound, workspace)
	}
	return r.store.MembershipsIn(ctx, workspace, after, limit)
}

// Purge removes the rows that belong to deleted workspaces. The next call continues an
// unfinished purge.
func (r *Registry) Purge(ctx context.Context) error {
	if r.store == nil {
		return nil
	}
	bounded, cancel := context.WithTimeout(ctx, purgeTimeout)
	defer cancel()
	n, err := r.store.PurgeWorkspaces(bounded)
	if n > 0 {
		r.log.Info("purged deleted workspaces", "rows", n)
	}
	return err
}

// Expire removes the records of workspaces that were deleted before a time, and returns their number.
func (r *Registry) Expire(ctx context.Context, before time.Time) (int64, error) {
	if r.store == nil {
		return 0, nil
	}
	return r.store.ExpireWorkspaces(ctx, before)
}
