package gateway

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/orchestrator"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// poolMessages implements [orchestrator.Messages].
type poolMessages struct {
	router    *router.Router
	pools     store.Pools
	mailboxes store.Mailboxes
}

func (m poolMessages) Count(ctx context.Context, a address.Address, most int) (d orchestrator.Demand, err error) {
	if a.Mode() != address.Workers {
		found, err := m.router.Inspector().BacklogsUpTo(ctx, []address.Address{a}, uint64(most))
		d.QueuedJobs = max(int64(found[a.String()].Count)-int64(found[a.String()].Delayed), 0)
		return d, err
	}
	state, found, err := m.pools.Pool(ctx, a.String())
	if err != nil || !found {
		return d, err
	}
	info, err := m.router.Inspector().Pool(ctx, &state, uint64(most))
	d.QueuedJobs, d.RunningJobs, d.Workers = int64(info.Backlog+info.Retrying-info.Delayed), int64(info.InFlight), int64(info.Workers)
	return d, err
}

func (m poolMessages) FirstSender(ctx context.Context, a address.Address) (string, error) {
	return m.router.Inspector().FirstSender(ctx, a)
}

func (m poolMessages) Addresses(ctx context.Context, prefix string, limit int) ([]string, error) {
	m.router.Inspector().AwaitOwn(ctx)
	// Memory comes first: the indexer may move an address from there to the store meanwhile.
	all := slices.DeleteFunc(m.router.Inspector().Unstored(), func(name string) bool { return !strings.HasPrefix(name, prefix) })
	stored, err := m.mailboxes.WaitingAddresses(ctx, prefix, "", limit)
	all = append(all, stored...)
	slices.Sort(all)
	return slices.Compact(all), err
}

func (m poolMessages) Keep(ctx context.Context, a address.Address) error {
	if a.Mode() != address.Workers {
		return nil
	}
	return m.router.KeepJobs(ctx, a.String())
}

const (
	// kindPoolMembers asks a gateway what its members of a pool take. The response is empty or one of the other two.
	kindPoolMembers           = "pool.members"
	takesJobs, takesOnlyCalls = "jobs", "calls"
	// poolMembersTimeout is short, because a send waits for the responses and they only decide on a warning.
	poolMembersTimeout = 200 * time.Millisecond
)

// poolMembers implements [router.CallServers].
type poolMembers struct{ g *Gateway }

func (m poolMembers) ServesCalls(pool string) bool {
	a, err := address.Parse(pool)
	return err == nil && m.g.Tasks.Dispatcher().ServesCalls(store.Pool{Workspace: a.Workspace(), Implementation: a.Implementation()})
}

func (m poolMembers) describe(_ context.Context, pool []byte) []byte {
	switch {
	case m.g.Router.TakesJobs(string(pool)):
		return []byte(takesJobs)
	case m.ServesCalls(string(pool)):
		return []byte(takesOnlyCalls)
	}
	return nil
}

func (m poolMembers) TakesOnlyCalls(ctx context.Context, pool string) (only bool) {
	ctx, cancel := context.WithTimeout(ctx, poolMembersTimeout)
	defer cancel()
	responses, certain := m.g.Peers.CallAll(ctx, kindPoolMembers, []byte(pool))
	for _, r := range responses {
		if r.Err != nil || string(r.Payload) == takesJobs {
			return false
		}
		only = only || string(r.Payload) == takesOnlyCalls
	}
	return only && certain
}
