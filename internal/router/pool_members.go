package router

import "context"

// CallServers knows which pools serve calls, for the warning about a job that no member takes. It is safe
// for concurrent use.
type CallServers interface {
	// ServesCalls reports whether a member of a pool serves calls on this gateway. It must not block.
	ServesCalls(pool string) bool
	// TakesOnlyCalls reports whether a pool certainly has such a member on some gateway, and none that takes jobs.
	TakesOnlyCalls(ctx context.Context, pool string) bool
}

// SetCallServers enables that warning. It is called before the first session.
func (r *Router) SetCallServers(s CallServers) { r.launches.servers.Store(&s) }

func (r *Router) servesCalls(pool string) bool {
	s := r.launches.servers.Load()
	return s != nil && (*s).ServesCalls(pool)
}

func (r *Router) takesOnlyCalls(ctx context.Context, pool string) bool {
	s := r.launches.servers.Load()
	return s != nil && (*s).TakesOnlyCalls(ctx, pool)
}

// TakesJobs reports whether a worker of a pool on this gateway has ever asked for a job.
func (r *Router) TakesJobs(pool string) bool { return r.pools.TakesJobs(pool) }

// KeepJobs makes a pool keep its jobs without a worker, for at least 15 s.
func (r *Router) KeepJobs(ctx context.Context, pool string) error { return r.pools.Keep(ctx, pool) }
