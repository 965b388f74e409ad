package orchestrator

import (
	"cmp"
	"context"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/cache"
)

// Registry caches the implementations that can be launched. It is safe for concurrent use, and
// must be closed.
type Registry struct {
	store     store.Implementations
	cache     *cache.Cache
	current   atomic.Pointer[snapshot] // nil until the first load
	refreshes int                      // only the cache's goroutine uses it
	// loading holds a value during a load, so that a slow one cannot replace a later one.
	loading chan struct{}

	mu       sync.Mutex
	onChange func()
}

// snapshot is the content of the registry at one version. It never changes.
type snapshot struct {
	version int64
	list    []store.Implementation
	by      map[entryKey]*store.Implementation
}

type entryKey struct{ name, workspace string }

// reloadEvery is the number of refreshes after which the registry is reloaded even if its
// version is unchanged. A restored database can have the same version with other content.
const reloadEvery = 20

// NewRegistry starts the cache. feed may be nil.
func NewRegistry(s store.Implementations, feed store.Feed, log *slog.Logger) *Registry {
	r := &Registry{store: s, loading: make(chan struct{}, 1)}
	r.cache = cache.Start(cache.Options{
		Name: "implementations", Feed: feed, Subjects: []store.Subject{store.SubjectImplementations}, Refresh: r.refresh, Logger: log,
	})
	return r
}

// Close stops the refreshes. It does nothing on a nil Registry.
func (r *Registry) Close() {
	if r != nil {
		r.cache.Close()
	}
}

// OnChange sets the function that is called after the first load and after each change. Its
// calls do not overlap.
func (r *Registry) OnChange(f func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.onChange = f
}

func (r *Registry) refresh(ctx context.Context) error {
	r.refreshes++
	was := r.current.Load()
	if was != nil && r.refreshes%reloadEvery != 0 {
		version, err := r.store.ImplementationsVersion(ctx)
		if err != nil || version == was.version {
			return err
		}
	}
	return r.load(ctx)
}

// load reads the whole registry. Concurrent calls run one after another.
func (r *Registry) load(ctx context.Context) error {
	select {
	case r.loading <- struct{}{}:
		defer func() { <-r.loading }()
	case <-ctx.Done():
		return ctx.Err()
	}
	list, version, err := r.store.Implementations(ctx)
	if err != nil {
		return err
	}
	t := &snapshot{version: version, list: list, by: make(map[entryKey]*store.Implementation, len(list))}
	for i := range list {
		t.by[entryKey{list[i].Name, list[i].Workspace}] = &list[i]
	}
	was := r.current.Swap(t)
	r.mu.Lock()
	f := r.onChange
	r.mu.Unlock()
	if f != nil && (was == nil || was.version != version) {
		f()
	}
	return nil
}

// Empty reports whether the cache has no entry. It takes no lock.
func (r *Registry) Empty() bool {
	t := r.current.Load()
	return t == nil || len(t.list) == 0
}

// Find returns the entry of an implementation for a workspace, or else its entry for all
// workspaces. The caller must not modify it.
func (r *Registry) Find(name, workspace string) (*store.Implementation, bool) {
	t := r.current.Load()
	if t == nil {
		return nil, false
	}
	i := t.by[entryKey{name, workspace}]
	if i == nil {
		i = t.by[entryKey{name, ""}]
	}
	return i, i != nil
}

// Put registers an implementation, and replaces an entry with the same name and workspace. An
// error wraps [ErrEntry] or [store.ErrFull], or is a store error that is safe to retry.
func (r *Registry) Put(ctx context.Context, i store.Implementation) (store.Implementation, error) {
	if i.Hosted {
		i.Profile = cmp.Or(i.Profile, i.Name)
	}
	i.Overridable = slices.Compact(slices.Sorted(slices.Values(i.Overridable)))
	if err := checkEntry(&i); err != nil {
		return store.Implementation{}, err
	}
	i, err := r.store.PutImplementation(ctx, i)
	if err != nil {
		return store.Implementation{}, err
	}
	_ = r.load(ctx) // if this fails, the feed refreshes the cache, as on the other gateways
	return i, nil
}

// Remove deletes an entry. An error wraps [store.ErrNotFound], or is a store error that is safe
// to retry.
func (r *Registry) Remove(ctx context.Context, name, workspace string) (store.Implementation, error) {
	i, err := r.store.RemoveImplementation(ctx, name, workspace)
	if err != nil {
		return store.Implementation{}, err
	}
	_ = r.load(ctx)
	return i, nil
}

// List reads all entries from the store, ordered by name and workspace.
func (r *Registry) List(ctx context.Context) ([]store.Implementation, error) {
	list, _, err := r.store.Implementations(ctx)
	return list, err
}
