package router

import (
	"context"

	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/cache"
)

// Erasures is a cache of the erased users, which its owner refreshes.
type Erasures interface {
	// Erased reports whether a user was erased at or after a time in Unix milliseconds. It takes only leaf locks.
	Erased(user []byte, ms int64) bool
	// Known is closed after the first load.
	Known() <-chan struct{}
}

// startCaches starts to refresh the caches of the store. Each is a step of the router's readiness.
func (r *Router) startCaches(o Options) {
	await := func(known <-chan struct{}) {
		r.readiness.add(1)
		r.spawn(func(ctx context.Context) {
			select {
			case <-known:
				r.readiness.done()
			case <-ctx.Done():
			}
		})
	}
	keep := func(name string, refresh func(context.Context) error, subjects ...store.Subject) {
		c := cache.Start(cache.Options{Name: name, Feed: o.Feed, Subjects: subjects, Refresh: refresh, Logger: r.log})
		r.caches = append(r.caches, c)
		await(c.Known())
	}
	if o.Erasures != nil { // routes and triggers start once the router is ready, and must skip an erased user's messages
		r.workspaces.SetErased(o.Erasures.Erased)
		await(o.Erasures.Known())
	}
	keep("members", r.workspaces.Members().Refresh, store.SubjectMembers)
	keep("rules", r.refreshRules(), store.SubjectRules)
	keep("workspaces", r.workspaces.Refresh, store.SubjectWorkspaces)
}

// reloadEvery is the number of refreshes after which the rules are reloaded whatever their version,
// because a restored database may reuse versions.
const reloadEvery = 20

// refreshRules returns the refresh function of the rules. While the store is unavailable, the
// cached rules stay in force.
func (r *Router) refreshRules() func(context.Context) error {
	n := 0
	return func(ctx context.Context) error {
		if n++; n%reloadEvery == 0 {
			return r.rules.Reload(ctx)
		}
		return r.rules.Refresh(ctx)
	}
}

// Rules returns the cache of access rules.
func (r *Router) Rules() *policy.Book { return r.rules }

// Workspaces returns the registry of workspaces, which the router refreshes.
func (r *Router) Workspaces() *workspace.Registry { return r.workspaces }

// Members returns the cache of memberships.
func (r *Router) Members() *workspace.Members { return r.workspaces.Members() }
