package pool

import (
	"slices"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// Durability is what the configuration declares about a pool.
type Durability uint8

const (
	// ByWorker makes the pool durable when a worker asks for it.
	ByWorker Durability = iota
	// Always makes the pool durable.
	Always
	// Never forbids durability.
	Never
)

// Settings configure one pool.
type Settings struct {
	Workspace  string
	Retry      retry.Policy
	Durability Durability
	// Capacity and Bytes bound the pool's [Queue] on each gateway.
	Capacity, Bytes int
	// DropNewest reports that the reader drops a job that the queue does not admit.
	DropNewest bool
}

// durable returns whether the pool is durable, given what its workers asked for.
func (s Settings) durable(requested bool) bool {
	return s.Durability == Always || s.Durability == ByWorker && requested
}

// Workers returns the number of a pool's workers on all gateways.
func Workers(state *store.PoolState) (n int) {
	for _, m := range state.Members {
		n += m.Workers
	}
	return n
}

// InFlight returns the number of a pool's claimed jobs.
func InFlight(state *store.PoolState) (n int) {
	for _, m := range state.Members {
		n += m.InFlight
	}
	return n
}

// memberOf returns a gateway's entry; the zero value if there is none.
func memberOf(state *store.PoolState, gateway string) store.PoolMember {
	for _, m := range state.Members {
		if m.Gateway == gateway {
			return m
		}
	}
	return store.PoolMember{}
}

// setMember replaces a gateway's entry. It removes one without workers and claims.
func setMember(state *store.PoolState, m store.PoolMember) {
	i := slices.IndexFunc(state.Members, func(other store.PoolMember) bool { return other.Gateway == m.Gateway })
	switch empty := m.Workers == 0 && m.InFlight == 0; {
	case i < 0 && !empty:
		state.Members = append(state.Members, m)
	case i >= 0 && empty:
		state.Members = slices.Delete(state.Members, i, i+1)
	case i >= 0:
		state.Members[i] = m
	}
}
