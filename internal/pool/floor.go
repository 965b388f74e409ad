package pool

import (
	"context"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The functions in this file move a pool's floor outside of rounds.

// rewindWindow is the time within which all gateways notice the same change of the log.
const rewindWindow = time.Minute

// Rewind reports that a log differs from the one that the gateway read, after the
// position to. It lowers the floors of the pools for which inLog reports true.
func (m *Manager) Rewind(ctx context.Context, inLog func(address string) bool, to int64) error {
	return m.Each(ctx, func(state *store.PoolState) error {
		if !inLog(state.Address) {
			return nil
		}
		end, err := m.o.Log(state.Address).End(ctx)
		if err != nil {
			return err
		}
		return m.rewind(ctx, state.Address, to, end)
	})
}

// rewind lowers a floor and deletes the retries above it. end is the end of the new log.
func (m *Manager) rewind(ctx context.Context, address string, to, end int64) error {
	return m.change(ctx, address, nil, func(state *store.PoolState, rows store.PoolRetries) error {
		now := time.Now().UnixMilli()
		if state.Floor <= end && now-state.RewoundMS < rewindWindow.Milliseconds() {
			return nil // another gateway has done it
		}
		state.Floor, state.RewoundMS = min(state.Floor, to), now
		state.SkipFrom, state.SkipTo = 0, 0
		return removeRetries(rows, to)
	})
}

func removeRetries(rows store.PoolRetries, above int64) error {
	all, err := rows.Due(math.MaxInt64, math.MaxInt32)
	if err != nil {
		return err
	}
	var remove []uint64
	for _, r := range all {
		if int64(r.Position) > above {
			remove = append(remove, r.Position)
		}
	}
	return rows.Change(nil, remove)
}

// Delete drops a pool's backlog and retries, and ends its durability. Jobs in flight and
// connected workers stay. It returns [store.ErrNotFound] for an unknown pool.
func (m *Manager) Delete(ctx context.Context, address string) error {
	end, err := m.o.Log(address).End(ctx)
	if err != nil {
		return err
	}
	return m.change(ctx, address, nil, func(state *store.PoolState, rows store.PoolRetries) error {
		state.Floor, state.Durable, state.GraceUntilMS = max(state.Floor, end), false, 0
		state.SkipFrom, state.SkipTo = 0, 0
		return removeRetries(rows, -1)
	})
}

// Adopt stores a pool of the first release with its open jobs, unless the pool is
// already stored. A negative SkipTo means that the pool has had no consumers since
// SkipFrom. Its workers count as disconnected now.
func (m *Manager) Adopt(ctx context.Context, old store.PoolState, open []store.Retry) error {
	if old.SkipTo < 0 {
		end, err := m.o.Log(old.Address).End(ctx)
		if err != nil {
			return err
		}
		old.SkipTo = max(end, old.SkipFrom)
	}
	old.Workspace = m.o.Settings(old.Address).Workspace
	old.GraceUntilMS = time.Now().Add(m.o.Grace).UnixMilli()
	const fresh = -1 // no stored pool has this version
	old.Version = fresh
	return m.change(ctx, old.Address, &old, func(state *store.PoolState, rows store.PoolRetries) error {
		if state.Version != fresh {
			return nil
		}
		state.Version = 0
		return rows.Change(open, nil)
	})
}
