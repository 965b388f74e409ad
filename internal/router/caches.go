package router

import (
	"context"

	"github.com/aether-gateway/gateway/internal/mirror"
	"github.com/aether-gateway/gateway/internal/policy"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/workspace"
)

// keepCopies begins to keep the router's copies of the store up to date. It is
// ready when all are known. The placement has yet to be compared.
func (r *Router) keepCopies(o Options) {
	keep := func(name string, refresh func(context.Context) error, subjects ...store.Subject) {
		c := mirror.Keep(mirror.Options{Name: name, Feed: o.Feed, Subjects: subjects, Refresh: refresh, Logger: r.log})
		r.caches = append(r.caches, c)
		r.readiness.add(1)
		r.spawn(func(ctx context.Context) {
			select {
			case <-c.Known():
				r.readiness.done()
			case <-ctx.Done():
			}
		})
	}
	keep("members", r.workspaces.Members().Refresh, store.SubjectMembers)
	keep("rules", r.refreshRules(), store.SubjectRules)
	keep("workspaces", r.workspaces.Refresh, store.SubjectWorkspaces)
}

// reloadEvery is after how many looks the rules are read anew whatever their
// version: a restored database may have another past.
const reloadEvery = 20

// refreshRules returns what keeps the copy of the rules up to date. Nobody is
// served before it has been read once; when the store is away later, what is
// known stays in force.
func (r *Router) refreshRules() func(context.Context) error {
	n := 0
	return func(ctx context.Context) error {
		if n++; n%reloadEvery == 0 {
			return r.rules.Reload(ctx)
		}
		return r.rules.Refresh(ctx)
	}
}

// Rules returns the rules of operators, which this router keeps up to date.
func (r *Router) Rules() *policy.Book { return r.rules }

// Workspaces returns the registry of workspaces, which the router refreshes.
func (r *Router) Workspaces() *workspace.Registry { return r.workspaces }

// Members returns the cache of memberships.
func (r *Router) Members() *workspace.Members { return r.workspaces.Members() }
