package pool

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// upkeepInterval is how often the manager looks for dead gateways. A gateway must be
	// absent at two looks in a row, because the list of gateways is briefly incomplete
	// after a restart of Redis.
	upkeepInterval = 2 * time.Second
	// idleInterval is how often the manager looks at pools without workers.
	idleInterval = 30 * time.Second

	listPage = 500
)

// keepUp runs the import, then evicts dead gateways and looks after idle pools.
func (m *Manager) keepUp(ctx context.Context) {
	for m.o.Import != nil {
		err := m.o.Import(ctx, m)
		if err == nil {
			break
		}
		if !delay.Sleep(ctx, storeRetry) {
			return
		}
		m.o.Logger.Debug("the pools in Redis cannot be imported; retrying", "error", err)
	}
	m.outage.Store(time.Now().UnixMilli())
	close(m.imported)
	var absent []string
	var idleAt time.Time
	for ; ctx.Err() == nil; delay.Sleep(ctx, upkeepInterval) {
		live, serving := m.o.Gateways()
		var err error
		if serving {
			absent, err = m.evictAbsent(ctx, live, absent)
		}
		if !serving || err != nil { // without the store, no worker can connect either
			absent = nil
			m.outage.Store(time.Now().UnixMilli())
			continue
		}
		if m.recheck.Swap(false) {
			idleAt = time.Time{}
		}
		if time.Now().After(idleAt) && m.Each(ctx, func(state *store.PoolState) error { return m.tendIdle(ctx, state) }) == nil {
			idleAt = time.Now().Add(idleInterval)
		}
	}
}

// evictAbsent evicts the gateways that are absent now and were absent before. It returns
// those that are absent now.
func (m *Manager) evictAbsent(ctx context.Context, live, before []string) (absent []string, err error) {
	members, err := m.o.Store.PoolGateways(ctx)
	if err != nil {
		return nil, err
	}
	absent = slices.DeleteFunc(members, func(id string) bool { return id == m.o.Gateway || slices.Contains(live, id) })
	for _, id := range absent {
		if !slices.Contains(before, id) {
			continue
		}
		err := m.Each(ctx, func(state *store.PoolState) error {
			if memberOf(state, id).Gateway == "" {
				return nil
			}
			return m.evict(ctx, state.Address, id)
		})
		if err != nil {
			m.o.Logger.Warn("the pool jobs of a dead gateway cannot be requeued; retrying", "gateway", id, "error", err)
		}
	}
	return absent, nil
}

// evict turns the claims of a dead gateway into retries. They cost no attempt.
func (m *Manager) evict(ctx context.Context, address, gateway string) error {
	unattended := false
	err := m.change(ctx, address, nil, func(state *store.PoolState, rows store.PoolRetries) error {
		member, now := memberOf(state, gateway), time.Now()
		claims, err := parseClaims(member.Claims)
		if err != nil {
			return err
		}
		for i := range claims {
			if claims[i].Holder != "" {
				claims[i].DueMS = now.Add(m.o.Hold).UnixMilli()
			}
		}
		if member.Workers > 0 {
			state.GraceUntilMS = max(state.GraceUntilMS, now.Add(m.o.Grace).UnixMilli())
		}
		setMember(state, store.PoolMember{Gateway: gateway})
		unattended = state.Durable && Workers(state) == 0
		return rows.Change(claims, nil)
	})
	if err == nil && unattended {
		m.o.Unattended(address)
	}
	return err
}

// tendIdle looks after a pool without workers. A durable pool may need a launch. Any other
// pool ends its grace window.
func (m *Manager) tendIdle(ctx context.Context, seen *store.PoolState) error {
	settings := m.o.Settings(seen.Address)
	switch {
	case memberOf(seen, m.o.Gateway).Gateway != "":
		m.reconcile(seen.Address, settings)
		return nil
	case len(seen.Members) > 0:
		return nil
	case settings.durable(seen.Durable) != seen.Durable:
		return m.applyDeclaration(ctx, seen.Address, settings)
	case seen.Durable:
		m.o.Unattended(seen.Address)
		return nil
	case seen.GraceUntilMS == 0 || m.inGrace(seen, time.Now()):
		return nil
	}
	return m.o.Store.ChangePool(ctx, seen.Address, nil, func(state *store.PoolState, _ store.PoolRetries) error {
		if state.WrittenMS == seen.WrittenMS && len(state.Members) == 0 {
			state.GraceUntilMS = 0
		}
		return nil
	})
}

// reconcile runs a round of a pool that lists this gateway and does not run on it. Such an entry
// comes back when the store loses commits. The round turns its claims into retries.
func (m *Manager) reconcile(address string, settings Settings) {
	if m.running(address) != nil {
		return
	}
	if p, err := m.acquire(address, settings); err == nil {
		p.post(event{do: func() {
			p.changes.urgent = true
			m.release(p, 1)
		}})
	}
}

// Recheck reports that the store may have lost commits. The manager soon compares every pool
// with the store. Recheck does not block.
func (m *Manager) Recheck() {
	m.recheck.Store(true)
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, p := range m.pools {
		p.stale.Store(true)
		p.Wake()
	}
}

// Each calls f for every stored pool, in order of address. It ignores [store.ErrNotFound]
// from f, because a pool may be deleted meanwhile.
func (m *Manager) Each(ctx context.Context, f func(*store.PoolState) error) error {
	for after := ""; ; {
		page, err := m.o.Store.ListPools(ctx, after, listPage)
		if err != nil {
			return err
		}
		for i := range page {
			if err := f(&page[i]); err != nil && !errors.Is(err, store.ErrNotFound) {
				return err
			}
			after = page[i].Address
		}
		if len(page) < listPage {
			return nil
		}
	}
}
