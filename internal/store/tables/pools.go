package tables

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Pools = (*Tables)(nil)

const (
	poolColumns = `address, workspace, durable, floor, skip_from, skip_to, grace_until, rewound_at, version, gateways, members, written_at`
	selectPool  = `select ` + poolColumns + ` from pools where address = $1`
	selectPools = `select ` + poolColumns + ` from pools where address > $1 order by address limit $2`

	insertPool = `insert into pools (` + poolColumns + `) values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)
		on conflict (address) do nothing`
	updatePool = `update pools set workspace = $2, durable = $3, floor = $4, skip_from = $5, skip_to = $6, grace_until = $7,
		rewound_at = $8, version = $9, gateways = $10, members = $11, written_at = $12 where address = $1`

	selectPoolGateways = `select distinct gateways from pools where gateways <> ''`
	countDurablePools  = `select workspace, count(*) from pools where durable = 1 group by workspace`
	deletePoolsIn      = `delete from pools where workspace = $1`

	unusedPool  = `written_at < $1 and durable = 0 and gateways = ''`
	expirePools = `delete from pools where ` + unusedPool + ` and address in (select address from pools where ` + unusedPool + ` limit $2)`
)

// poolRow is a row of pools. It is comparable, so that an unchanged pool is not
// written.
type poolRow struct {
	address, workspace                                               string
	durable, floor, skipFrom, skipTo, graceUntil, rewoundAt, version int64
	gateways, members                                                string
	writtenAt                                                        int64
}

func (r *poolRow) targets() []any {
	return []any{&r.address, &r.workspace, &r.durable, &r.floor, &r.skipFrom, &r.skipTo, &r.graceUntil, &r.rewoundAt, &r.version, &r.gateways, &r.members, &r.writtenAt}
}

func (r *poolRow) values() []any {
	return []any{r.address, r.workspace, r.durable, r.floor, r.skipFrom, r.skipTo, r.graceUntil, r.rewoundAt, r.version, r.gateways, r.members, r.writtenAt}
}

func (r *poolRow) pool() (store.PoolState, error) {
	p := store.PoolState{
		Address: r.address, Workspace: r.workspace, Durable: r.durable != 0, Floor: r.floor, SkipFrom: r.skipFrom, SkipTo: r.skipTo,
		GraceUntilMS: r.graceUntil, RewoundMS: r.rewoundAt, Version: r.version, WrittenMS: r.writtenAt,
	}
	if r.members == "" {
		return p, nil
	}
	err := json.Unmarshal([]byte(r.members), &p.Members)
	return p, err
}

func poolRowOf(address string, p *store.PoolState) (poolRow, error) {
	r := poolRow{
		address: address, workspace: p.Workspace, durable: zeroOrOne(p.Durable), floor: p.Floor, skipFrom: p.SkipFrom, skipTo: p.SkipTo,
		graceUntil: p.GraceUntilMS, rewoundAt: p.RewoundMS, version: p.Version, writtenAt: p.WrittenMS,
	}
	if len(p.Members) > 0 {
		members, err := json.Marshal(p.Members)
		if err != nil {
			return r, err
		}
		ids := make([]string, len(p.Members))
		for i, m := range p.Members {
			ids[i] = m.Gateway
		}
		r.gateways, r.members = strings.Join(ids, " "), string(members)
	}
	return r, checkTexts(r.workspace, r.gateways)
}

// Pool implements [store.Pools].
func (t *Tables) Pool(ctx context.Context, address string) (store.PoolState, bool, error) {
	list, err := t.pools(ctx, selectPool, address)
	if err != nil || len(list) == 0 {
		return store.PoolState{}, false, err
	}
	return list[0], true, nil
}

// ListPools implements [store.Pools].
func (t *Tables) ListPools(ctx context.Context, after string, limit int) ([]store.PoolState, error) {
	return t.pools(ctx, selectPools, after, max(limit, 1))
}

func (t *Tables) pools(ctx context.Context, query, address string, more ...any) (list []store.PoolState, err error) {
	if err := checkTexts(address); err != nil {
		return nil, err
	}
	err = t.db.Read(ctx, "read pools", func(r Reader) error {
		list = nil
		return r.Query(query, append([]any{address}, more...), func(scan Scan) error {
			var row poolRow
			if err := scan(row.targets()...); err != nil {
				return err
			}
			p, err := row.pool()
			list = append(list, p)
			return err
		})
	})
	return list, err
}

// PoolGateways implements [store.Pools].
func (t *Tables) PoolGateways(ctx context.Context) (ids []string, err error) {
	err = t.db.Read(ctx, "list the gateways of pools", func(r Reader) error {
		ids = nil
		return r.Query(selectPoolGateways, nil, func(scan Scan) error {
			var text string
			err := scan(&text)
			ids = append(ids, strings.Fields(text)...)
			return err
		})
	})
	slices.Sort(ids)
	return slices.Compact(ids), err
}

// CountDurablePools implements [store.Pools].
func (t *Tables) CountDurablePools(ctx context.Context) (map[string]int64, error) {
	return t.counts(ctx, "count durable pools", countDurablePools)
}

// ExpirePools implements [store.Pools].
func (t *Tables) ExpirePools(ctx context.Context, before time.Time) (int64, error) {
	return t.expire(ctx, "expire pools", expirePools, before)
}

// ChangePool implements [store.Pools].
func (t *Tables) ChangePool(ctx context.Context, address string, initial *store.PoolState, change func(*store.PoolState, store.PoolRetries) error) error {
	if err := checkTexts(address); err != nil {
		return err
	}
	var found bool
	err := t.db.Transact(ctx, "change a pool", func(w Writer) (err error) {
		found, err = t.changePool(w, address, initial, change)
		return err
	})
	if err == nil && !found {
		return store.ErrNotFound
	}
	return err
}

func (t *Tables) changePool(w Writer, address string, initial *store.PoolState, change func(*store.PoolState, store.PoolRetries) error) (found bool, err error) {
	before, found, err := t.lockPool(w, address, initial)
	if err != nil || !found {
		return found, err
	}
	p, err := before.pool()
	if err != nil {
		return true, err
	}
	retries := &poolRetries{w: w, pool: &p, version: p.Version, now: t.now()}
	if err := change(&p, retries); err != nil {
		return true, err
	}
	after, err := poolRowOf(address, &p)
	if err != nil || after == before {
		return true, err
	}
	after.writtenAt, p.WrittenMS = retries.now, retries.now
	_, err = w.Exec(updatePool, after.values()...)
	return true, err
}

// lockPool reads a pool for update. It first inserts initial if the pool is absent.
func (t *Tables) lockPool(w Writer, address string, initial *store.PoolState) (row poolRow, found bool, err error) {
	read := func() (bool, error) { return one(w, selectPool+t.o.ForUpdate, []any{address}, row.targets()...) }
	if found, err = read(); err != nil || found || initial == nil {
		return row, found, err
	}
	fresh, err := poolRowOf(address, initial)
	if err != nil {
		return row, false, err
	}
	fresh.writtenAt = t.now()
	if _, err := w.Exec(insertPool, fresh.values()...); err != nil {
		return row, false, err
	}
	found, err = read()
	return row, found, err
}

// poolRetries implements [store.PoolRetries].
type poolRetries struct {
	w            Writer
	pool         *store.PoolState
	version, now int64
}

func (r *poolRetries) Due(nowMS int64, limit int) ([]store.Retry, error) {
	return readRetries(r.w, selectDueRetries, r.pool.Address, nowMS, limit)
}

func (r *poolRetries) Held() ([]store.Retry, error) {
	return readRetries(r.w, selectHeldRetries, r.pool.Address)
}

func (r *poolRetries) Summary(nowMS int64) (s store.RetrySummary, err error) {
	_, err = one(r.w, summarizeRetries, []any{r.pool.Address, nowMS}, &s.Count, &s.Due, &s.NextMS)
	return s, err
}

func (r *poolRetries) Change(put []store.Retry, remove []uint64) error {
	if len(put)+len(remove) == 0 {
		return nil
	}
	r.pool.Version = r.version + 1
	return changeRetries(r.w, r.pool.Address, r.now, put, remove)
}

func (r *poolRetries) Vouch(log store.LogRef) error { return vouch(r.w, log) }
