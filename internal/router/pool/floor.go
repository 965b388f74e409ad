package pool

import (
	"context"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The functions in this file move a pool's floor outside of rounds.

// read returns a position of a pool's log, with the reference under which it is stored.
func (m *Manager) read(ctx context.Context, address string, position func(Log, context.Context) (int64, error)) (int64, store.LogRef, error) {
	log := m.o.Log(address)
	for {
		before, err := log.AwaitRef(ctx)
		if err != nil {
			return 0, before, err
		}
		at, err := position(log, ctx)
		if ref, unknown := log.Ref(); err != nil || unknown == nil && ref.Reader == before.Reader {
			return at, ref, err
		}
	}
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
// connected workers stay. It returns the backlog's positions, or [store.ErrNotFound] for an unknown pool.
func (m *Manager) Delete(ctx context.Context, address string) (dropped store.Range, err error) {
	end, ref, err := m.read(ctx, address, Log.End)
	if err != nil {
		return dropped, err
	}
	err = m.change(ctx, address, nil, func(state *store.PoolState, rows store.PoolRetries) error {
		if err := rows.Vouch(ref); err != nil {
			return err
		}
		dropped = store.Range{First: state.Floor + 1, Last: end}
		state.Floor, state.Durable, state.GraceUntilMS = max(state.Floor, end), false, 0
		state.SkipFrom, state.SkipTo = 0, 0
		return removeRetries(rows, -1)
	})
	return dropped, err
}

// Adopt stores a pool from Redis with its open jobs, unless the pool is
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
