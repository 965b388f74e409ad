package store

import (
	"context"
	"time"
)

// Implementation is an entry of the launch registry. An orchestrator that announces its Profile
// launches the workers.
type Implementation struct {
	// An empty Workspace makes the entry the default for all workspaces without their own.
	Name, Workspace string
	Profile         string
	// Params are the launch parameters. The creator of a task may override those named in
	// Overridable.
	Params      map[string]string
	Overridable []string
	// Hosted means that hosts run the agents, under the rules of launchers. It needs [HostsSchema].
	Hosted    bool
	CreatedBy string
	CreatedAt time.Time
}

// MaxImplementations bounds the registry, because each gateway caches all of it.
const MaxImplementations = 10_000

// Implementations stores the launch registry. Each change gives the registry a new version.
type Implementations interface {
	// PutImplementation stores an entry, replacing one with the same name and workspace, and
	// returns it with its time. It returns [ErrFull] beyond [MaxImplementations].
	PutImplementation(ctx context.Context, i Implementation) (Implementation, error)
	// RemoveImplementation deletes an entry and returns it, or returns [ErrNotFound].
	RemoveImplementation(ctx context.Context, name, workspace string) (Implementation, error)
	// Implementations returns all entries, ordered by name and workspace, and the version. The
	// list is at least as new as the version.
	Implementations(ctx context.Context) ([]Implementation, int64, error)
	// ImplementationsVersion returns the version. It is 0 before the first change.
	ImplementationsVersion(ctx context.Context) (int64, error)
}
