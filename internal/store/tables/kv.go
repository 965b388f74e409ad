package tables

import (
	"context"
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.KV = (*Tables)(nil)

const (
	kvKey     = `workspace = $1 and scope = $2 and implementation = $3 and owner = $4 and key = $5`
	kvColumns = `workspace, scope, implementation, owner, key`
	selectKV  = `select account, size, form, changed_at, expires_at, value from kv where ` + kvKey
	findKV    = `select owner, form, changed_at, expires_at, value from kv
		where workspace = $1 and scope = $2 and implementation = $3 and key = $4 and (expires_at is null or expires_at > $5)
		order by changed_at desc, owner limit 1`

	countKV = `select keys, bytes from kv_accounts where account = $1`

	// listKV reads only the values that are returned, and one more. With a join in place of the
	// subquery, a planner without statistics would compute the sums again for each key.
	listKV = `select s.key, s.form, s.changed_at, s.expires_at, (select k.value from kv k
			where k.workspace = $1 and k.scope = $2 and k.implementation = $3 and k.owner = $4 and k.key = s.key)
		from (
			select *, cast(sum(size) over (order by key rows between unbounded preceding and current row) as bigint) as upto,
				row_number() over (order by key) as nth
			from (select key, size, form, changed_at, expires_at from kv where workspace = $1 and scope = $2 and implementation = $3 and owner = $4
				and (expires_at is null or expires_at > $5) and key > $6 and key >= $7`
	listKVBelow = ` and key < $10`
	listKVKeys  = `select key from kv where workspace = $1 and scope = $2 and implementation = $3 and owner = $4
		and (expires_at is null or expires_at > $5) and key > $6 and key >= $7`
	listKVKeysBelow = ` and key < $9`
	listKVKeysEnd   = ` order by key limit $8`
	listKVEnd       = ` order by key limit $8) of_all
		) s where s.upto - s.size <= $9 or s.nth = 2 order by s.key`

	// The snapshot reads small values together with the sums, and large ones only if they are
	// returned.
	snapshotSpace = ` as part, ` + kvColumns + `, size, form, changed_at, expires_at, case when size <= 4096 then value end as small from kv where `
	snapshotLive  = ` and form = $9 and (expires_at is null or expires_at > $10) order by key limit $11`
	snapshotKV    = `with sums as (
			select *, cast(sum(size) over (order by part, key rows between unbounded preceding and current row) as bigint) as upto from (
				select * from (select 0` + snapshotSpace + `workspace = $1 and scope = $2 and implementation = $3 and owner = $4` + snapshotLive + `) a
				union all
				select * from (select 1` + snapshotSpace + `workspace = $5 and scope = $6 and implementation = $7 and owner = $8` + snapshotLive + `) b
			) of_both
		)
		select s.part, s.size, s.key, s.form, s.changed_at, s.expires_at, coalesce(s.small, (select k.value from kv k
			where k.workspace = s.workspace and k.scope = s.scope and k.implementation = s.implementation and k.owner = s.owner and k.key = s.key))
		from sums s where s.upto - s.size <= $12 order by s.part, s.key`
)

// kvID returns a text that only one key has.
func kvID(space store.KVSpace, key string) string {
	return space.Workspace + "\x00" + strconv.Itoa(int(space.Scope)) + "\x00" + space.Implementation + "\x00" + space.Owner + "\x00" + key
}

func kvSize(key string, value []byte) int64 { return int64(len(key) + len(value)) }

// chargedTo returns the workspace that counts a key of an account, unless the account itself does.
func chargedTo(account, writer string) string {
	if strings.HasPrefix(account, store.KVWorkspaceAccount) {
		return ""
	}
	return writer
}

func checkKV(space store.KVSpace, more ...string) error {
	return checkTexts(append(more, space.Workspace, space.Implementation, space.Owner)...)
}

// kvStored is a row with its accounting columns.
type kvStored struct {
	store.KVRow
	account string
	size    int64
}

// scanKV reads form, changed_at, expires_at and value, after other columns.
func scanKV(scan Scan, row *store.KVRow, before ...any) error {
	var changed int64
	var expires *int64
	var form int64
	if err := scan(append(before, &form, &changed, &expires, &row.Value)...); err != nil {
		return err
	}
	row.Form, row.ChangedAt = uint8(form), time.UnixMilli(changed)
	if expires != nil {
		row.ExpiresAt = time.UnixMilli(*expires)
	}
	return nil
}

func (r *kvStored) expired(now time.Time) bool {
	return !r.ExpiresAt.IsZero() && !r.ExpiresAt.After(now)
}

// GetKV implements [store.KV].
func (t *Tables) GetKV(ctx context.Context, space store.KVSpace, key string) (store.KVRow, bool, error) {
	if err := checkKV(space, key); err != nil {
		return store.KVRow{}, false, err
	}
	var row kvStored
	var found bool
	err := t.db.Read(ctx, "read a key", func(r Reader) error {
		found = false
		return r.Query(selectKV, []any{space.Workspace, int64(space.Scope), space.Implementation, space.Owner, key}, func(scan Scan) error {
			row, found = kvStored{KVRow: store.KVRow{Key: key}}, true
			return scanKV(scan, &row.KVRow, &row.account, &row.size)
		})
	})
	if err != nil || !found || row.expired(t.o.Now()) {
		return store.KVRow{}, false, err
	}
	return row.KVRow, true, nil
}

// FindKV implements [store.KV].
func (t *Tables) FindKV(ctx context.Context, space store.KVSpace, key string) (owner string, row store.KVRow, found bool, err error) {
	if err := checkKV(space, key); err != nil {
		return "", row, false, err
	}
	err = t.scans().db.Read(ctx, "find a key", func(r Reader) error {
		found = false
		return r.Query(findKV, []any{space.Workspace, int64(space.Scope), space.Implementation, key, t.now()}, func(scan Scan) error {
			row, found = store.KVRow{Key: key}, true
			return scanKV(scan, &row, &owner)
		})
	})
	return owner, row, found && err == nil, err
}

// ListKV implements [store.KV].
func (t *Tables) ListKV(ctx context.Context, space store.KVSpace, prefix, after string, limit int, bytes int64) ([]store.KVRow, bool, error) {
	if err := checkKV(space, prefix, after); err != nil {
		return nil, false, err
	}
	limit = max(limit, 1)
	query := listKV
	args := []any{space.Workspace, int64(space.Scope), space.Implementation, space.Owner, t.now(), after, prefix, int64(limit) + 1, bytes}
	if below, ok := prefixEnd(prefix); ok {
		query += listKVBelow
		args = append(args, below)
	}
	var rows []store.KVRow
	var total int64
	var more bool
	err := t.db.Read(ctx, "list keys", func(r Reader) error {
		rows, total, more = nil, 0, false
		return r.Query(query+listKVEnd, args, func(scan Scan) error {
			var row store.KVRow
			if err := scanKV(scan, &row, &row.Key); err != nil {
				return err
			}
			total += kvSize(row.Key, row.Value)
			if more = more || len(rows) >= limit || len(rows) > 0 && total > bytes; !more {
				rows = append(rows, row)
			}
			return nil
		})
	})
	if err != nil {
		return nil, false, err
	}
	return rows, more, nil
}

// ListKVKeys implements [store.KV].
func (t *Tables) ListKVKeys(ctx context.Context, space store.KVSpace, prefix, after string, limit int) (keys []string, more bool, err error) {
	if err := checkKV(space, prefix, after); err != nil {
		return nil, false, err
	}
	limit = max(limit, 1)
	query := listKVKeys
	args := []any{space.Workspace, int64(space.Scope), space.Implementation, space.Owner, t.now(), after, prefix, int64(limit) + 1}
	if below, ok := prefixEnd(prefix); ok {
		query += listKVKeysBelow
		args = append(args, below)
	}
	err = t.db.Read(ctx, "list keys", func(r Reader) error {
		keys, more = nil, false
		return r.Query(query+listKVKeysEnd, args, func(scan Scan) error {
			var key string
			if err := scan(&key); err != nil {
				return err
			}
			if more = len(keys) >= limit; !more {
				keys = append(keys, key)
			}
			return nil
		})
	})
	if err != nil {
		return nil, false, err
	}
	return keys, more, nil
}

// SnapshotKV implements [store.KV].
func (t *Tables) SnapshotKV(ctx context.Context, first, second store.KVSpace, form uint8, limit int, bytes int64) (rows [2][]store.KVRow, cut bool, err error) {
	if err := errors.Join(checkKV(first), checkKV(second)); err != nil {
		return rows, false, store.ErrText
	}
	args := []any{
		first.Workspace, int64(first.Scope), first.Implementation, first.Owner,
		second.Workspace, int64(second.Scope), second.Implementation, second.Owner,
		int64(form), t.now(), int64(limit) + 1, bytes,
	}
	err = t.db.Read(ctx, "read a snapshot of keys", func(r Reader) error {
		rows, cut = [2][]store.KVRow{}, false
		total := int64(0)
		return r.Query(snapshotKV, args, func(scan Scan) error {
			var row store.KVRow
			var part, size int64
			if err := scanKV(scan, &row, &part, &size, &row.Key); err != nil {
				return err
			}
			total += size
			if total > bytes || len(rows[part]) >= limit {
				cut = true
				return nil
			}
			rows[part] = append(rows[part], row)
			return nil
		})
	})
	if err != nil {
		return [2][]store.KVRow{}, false, err
	}
	return rows, cut, nil
}

// CountKV implements [store.KV].
func (t *Tables) CountKV(ctx context.Context, account string) (keys, bytes int64, err error) {
	if err := checkTexts(account); err != nil {
		return 0, 0, err
	}
	_, err = t.readRow(ctx, "count keys", countKV, []any{account}, &keys, &bytes)
	return keys, bytes, err
}
