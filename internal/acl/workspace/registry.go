// Package workspace knows which workspaces exist and which users are their members.
//
// It caches the store's rows, so the checks on the message path cost no round trip. A workspace
// that is deleted and created again gets a new generation. Messages carry the generation of their
// workspace, so that the new workspace never receives the messages of the old one.
package workspace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/cache"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// ErrNotFound reports that a workspace does not exist.
var ErrNotFound = errors.New("workspace: the workspace does not exist")

// NotFoundText is the text for clients that name a workspace which does not exist.
func NotFoundText(name string) string {
	return fmt.Sprintf("workspace %q does not exist; an operator creates it with: gateway workspace create %s", name, name)
}

// Options configure a [Registry].
type Options struct {
	// Workspaces stores the workspaces. If it is nil, every workspace exists.
	Workspaces store.Workspaces
	// Members stores the memberships. If it is nil, they are kept in memory only.
	Members store.Members
	Grace   Grace
	// AutoCreate creates a workspace on first use.
	AutoCreate bool
	// Spawn runs a function in the background. Only [Registry.Delete] needs it.
	Spawn  func(func(context.Context)) bool
	Now    func() time.Time
	Logger *slog.Logger
}

// Registry caches the workspaces. Its owner calls [Registry.Refresh] and [Members.Refresh] when
// the store changes. It is safe for concurrent use.
type Registry struct {
	store      store.Workspaces
	autoCreate bool
	spawn      func(func(context.Context)) bool
	log        *slog.Logger
	members    *Members
	onLoss     atomic.Pointer[func(Loss)]
	erased     atomic.Pointer[func(user []byte, ms int64) bool]

	version atomic.Uint64 // see Version

	applying sync.Mutex // serialises changes with their loss callbacks; taken before mu

	mu     sync.RWMutex // a leaf
	known  map[string]state
	cursor store.Cursor
}

type state struct {
	generation uint32
	exists     bool
}

// New returns an empty registry.
func New(o Options) *Registry {
	r := &Registry{
		store: o.Workspaces, autoCreate: o.AutoCreate, spawn: o.Spawn, known: map[string]state{},
		log: cmp.Or(o.Logger, slog.New(slog.DiscardHandler)),
	}
	r.members = &Members{
		now: o.Now, store: o.Members, registry: r, users: memberships{}, joining: map[string]int{}, removals: map[Loss]time.Time{},
		refreshing: make(chan struct{}, 1), grace: o.Grace,
	}
	r.members.graceHeldBack.Store(o.Grace.Applies != nil)
	if o.Now == nil {
		r.members.now = time.Now
	}
	return r
}

// Members returns the cache of memberships.
func (r *Registry) Members() *Members { return r.members }

// Loss is a workspace or a membership that was removed while sessions may use it.
type Loss struct {
	// User is the removed member. It is empty if the workspace was deleted.
	User, Workspace string
}

// OnLoss sets the function that receives every later loss. f must not block. It may call
// [Registry.Check] and take the router's locks.
func (r *Registry) OnLoss(f func(Loss)) { r.onLoss.Store(&f) }

func (r *Registry) reportLoss(l Loss) {
	if f := r.onLoss.Load(); f != nil {
		(*f)(l)
	}
}

// Check reports whether a workspace exists, and returns its generation.
func (r *Registry) Check(name string) (generation uint32, exists bool) {
	if r.store == nil {
		return 0, true
	}
	r.mu.RLock()
	w, known := r.known[name]
	r.mu.RUnlock()
	if !known {
		return 0, r.autoCreate
	}
	return w.generation, w.exists
}

// Version returns a number that rises after each change that can affect [Registry.Check] or
// [Members.MayEnter]. A caller that reads it first can keep their results until it rises.
func (r *Registry) Version() uint64 { return r.version.Load() }

// Exists reports whether a workspace exists, or would be created on first use.
func (r *Registry) Exists(name string) bool {
	_, exists := r.Check(name)
	return exists
}

// Created reports whether a workspace exists. Unlike [Registry.Exists], it is false for one that would be created on first use.
func (r *Registry) Created(name string) bool {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.store == nil || r.known[name].exists
}

// Stamp returns the workspace that a message belongs to, and its generation. That is the workspace
// of the address, or else the sender's. name is empty if the message belongs to none.
func (r *Registry) Stamp(to address.Address, sender string) (generation uint32, name string, exists bool) {
	if name = cmp.Or(to.Workspace(), sender); name == "" {
		return 0, "", true
	}
	generation, exists = r.Check(name)
	return generation, name, exists
}

// Ensure returns nil if a workspace exists or was created on first use. Otherwise it returns
// [ErrNotFound], a [store.CooldownError] or an error of the store.
func (r *Registry) Ensure(ctx context.Context, name, by string) error {
	switch {
	case r.Created(name):
		return nil
	case !r.autoCreate:
		return ErrNotFound
	}
	created, _, err := r.store.CreateWorkspace(ctx, name, by)
	if err != nil {
		return err
	}
	r.Apply(created)
	return nil
}

// Refresh loads the changes from the store. Only one call may run at a time.
func (r *Registry) Refresh(ctx context.Context) error {
	if r.store == nil {
		return nil
	}
	for {
		r.mu.RLock()
		cursor := r.cursor
		r.mu.RUnlock()
		changes, next, err := r.store.WorkspaceChanges(ctx, cursor, cache.PageSize)
		if errors.Is(err, store.ErrCursor) && cursor != 0 {
			return r.reload(ctx)
		}
		if err != nil {
			return err
		}
		for _, w := range changes {
			r.Apply(w)
		}
		r.mu.Lock()
		r.cursor = next
		r.mu.Unlock()
		if len(changes) < cache.PageSize {
			return nil
		}
	}
}

// reload replaces the cache after the database was replaced or restored. The old cache stays in
// force until the new one is complete.
func (r *Registry) reload(ctx context.Context) error {
	all, next, err := cache.Pages(ctx, 0, r.store.WorkspaceChanges)
	if err != nil {
		return err
	}
	fresh := make(map[string]state, len(all))
	for _, w := range all {
		fresh[w.Name] = state{generation: w.Generation, exists: w.Exists()}
	}
	r.applying.Lock()
	defer r.applying.Unlock()
	var lost []string
	for name, before := range r.known { // every writer holds applying
		after, known := fresh[name]
		if !known {
			after.exists = r.autoCreate
		}
		if before.exists && after != before {
			lost = append(lost, name)
		}
	}
	r.mu.Lock()
	r.known, r.cursor = fresh, next
	r.version.Add(1)
	r.mu.Unlock()
	for _, name := range lost {
		r.reportLoss(Loss{Workspace: name})
	}
	return nil
}

// Apply caches a row of the store, unless the cache is newer. It reports the loss of the old
// generation before the new one becomes visible.
func (r *Registry) Apply(w store.Workspace) {
	r.applying.Lock()
	defer r.applying.Unlock()
	r.mu.Lock()
	old, known := r.known[w.Name]
	if known && (w.Generation < old.generation || w.Generation == old.generation && (old.exists == w.Exists() || !old.exists)) {
		r.mu.Unlock()
		return
	}
	lost := old.exists && (!w.Exists() || w.Generation != old.generation)
	if lost || !known && !w.Exists() {
		r.known[w.Name] = state{generation: old.generation, exists: false}
		r.version.Add(1)
	}
	r.mu.Unlock()
	if lost {
		r.reportLoss(Loss{Workspace: w.Name})
	}
	r.mu.Lock()
	r.known[w.Name] = state{generation: w.Generation, exists: w.Exists()}
	r.version.Add(1)
	r.mu.Unlock()
}
