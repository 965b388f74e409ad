package tables

import (
	"context"
	"fmt"

	"github.com/aether-gateway/gateway/internal/store"
)

var (
	purgeKVOwner     = deleteSomeKV(`owner = $1 and owner <> ''`, `limit $2`)
	purgeKVOwnerIn   = deleteSomeKV(`owner = $1 and owner <> '' and workspace = $3`, `limit $2`)
	purgeKVWorkspace = deleteSomeKV(`workspace = $1 and exists (select 1 from workspaces where name = $1 and deleted_at is not null)`, `limit $2`)
	purgeKVPrefix    = deleteSomeKV(`workspace = $1 and scope = $3 and implementation = $4 and owner = $5 and key >= $6 and key < $7`, `limit $2`)
	// expireKV skips locked keys: two gateways would lock them in different orders, and deadlock.
	expireKV = deleteSomeKV(`expires_at <= $1`, `order by expires_at limit $2%s`)
)

// deleteSomeKV returns the statement that deletes the first keys which meet a condition. It checks the condition again,
// because a key may change meanwhile. That check selects no index: PostgreSQL takes a range that is newer than its
// statistics for one row, and would repeat the selection for each of its keys.
func deleteSomeKV(condition, bound string) string {
	selection := `select ` + kvColumns + ` from kv where ` + condition + ` ` + bound
	return `delete from kv where (` + kvColumns + `) in (` + selection + `) and ` + unplanned(condition) + ` returning account, size, expires_at`
}

const (
	dropKVAccounts = `delete from kv_accounts where keys = 0 and bytes = 0`

	// kvBatch is the number of keys that one statement deletes, and expireRounds the number of
	// statements in one call of ExpireKV.
	kvBatch      = 500
	expireRounds = 20
)

// skipLocked returns the clause with which a select locks its rows, and omits those that are locked already.
func (t *Tables) skipLocked() string {
	if t.o.ForUpdate == "" {
		return ""
	}
	return t.o.ForUpdate + " skip locked"
}

// removeKV deletes up to kvBatch keys and subtracts them from their accounts. live counts those
// that had not expired.
func (t *Tables) removeKV(ctx context.Context, what, query string, arg any, more ...any) (removed, live int64, err error) {
	now := t.now()
	err = t.db.Transact(ctx, what, func(w Writer) error {
		removed, live = 0, 0
		accounts := map[string]kvTotals{}
		err := w.Query(query, append([]any{arg, kvBatch}, more...), func(scan Scan) error {
			var account string
			var size int64
			var expires *int64
			err := scan(&account, &size, &expires)
			had := accounts[account]
			accounts[account] = kvTotals{had.keys - 1, had.bytes - store.KVCharge(size)}
			removed++
			if expires == nil || *expires > now {
				live++
			}
			return err
		})
		if err != nil {
			return err
		}
		return w.Pipeline(accountStep(accounts, map[string]kvTotals{}))
	})
	if err != nil {
		return 0, 0, err
	}
	return removed, live, nil
}

// removeAllKV is removeKV until no key is left.
func (t *Tables) removeAllKV(ctx context.Context, what, query string, arg any, more ...any) (total, live int64, err error) {
	for {
		n, alive, err := t.removeKV(ctx, what, query, arg, more...)
		total, live = total+n, live+alive
		if err != nil || n < kvBatch {
			return total, live, err
		}
	}
}

// PurgeKV implements [store.KV].
func (t *Tables) PurgeKV(ctx context.Context, owner string) (int64, error) {
	if err := checkTexts(owner); err != nil || owner == "" {
		return 0, err
	}
	_, live, err := t.removeAllKV(ctx, "purge the keys of an owner", purgeKVOwner, owner)
	return live, err
}

// PurgeKVIn implements [store.KV].
func (t *Tables) PurgeKVIn(ctx context.Context, owner, workspace string) (int64, error) {
	if err := checkTexts(owner, workspace); err != nil {
		return 0, err
	}
	_, live, err := t.removeAllKV(ctx, "purge the keys of an owner in a workspace", purgeKVOwnerIn, owner, workspace)
	return live, err
}

// DeleteKVPrefix implements [store.KV].
func (t *Tables) DeleteKVPrefix(ctx context.Context, space store.KVSpace, prefix string) error {
	if err := checkKV(space, prefix); err != nil {
		return err
	}
	below, _ := prefixEnd(prefix)
	_, _, err := t.removeAllKV(ctx, "delete the keys with a prefix", purgeKVPrefix, space.Workspace, int64(space.Scope), space.Implementation, space.Owner, prefix, below)
	return err
}

// ExpireKV implements [store.KV].
func (t *Tables) ExpireKV(ctx context.Context) (total int64, err error) {
	before := t.now()
	for range expireRounds {
		n, _, err := t.removeKV(ctx, "expire keys", fmt.Sprintf(expireKV, t.skipLocked()), before)
		total += n
		if err != nil {
			return total, err
		}
		if n < kvBatch {
			break
		}
	}
	return total, t.write(ctx, "drop empty accounts", dropKVAccounts)
}
