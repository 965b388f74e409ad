package tables

import (
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The statements of a [changeGroup]. Each names its keys by the first five parameters, or by the five after a number.

const (
	keyArrays = `$1::text[], $2::bigint[], $3::text[], $4::text[], $5::text[]`
	// numberedKeyArrays begins with the position of each change in its group.
	numberedKeyArrays = `$1::text[], $2::text[], $3::bigint[], $4::text[], $5::text[], $6::text[]`
	isListedKey       = `k.workspace = u.workspace and k.scope = u.scope and k.implementation = u.implementation and k.owner = u.owner and k.key = u.key`

	// unavailableSize is the size that lockKeysWith returns for a key that exists, and that it has not locked.
	unavailableSize = -1
)

var (
	lockOwnKey     = lockKeysWith(` for update`)
	lockSharedKeys = lockKeysWith(` and k.size <= ` + strconv.Itoa(maxSharedValue) + ` for update skip locked`)
)

// lockKeysWith returns the statement that reads the keys that exist. locking ends the select of one key on PostgreSQL.
func lockKeysWith(locking string) *Bulk {
	return &Bulk{
		Row: `select $1, account, size, form, changed_at, expires_at, value from kv
			where workspace = $2 and scope = $3 and implementation = $4 and owner = $5 and key = $6`,
		Rows: `select u.n, coalesce(l.account, ''), coalesce(l.size, ` + strconv.Itoa(unavailableSize) + `), coalesce(l.form, 0),
				coalesce(l.changed_at, 0), l.expires_at, l.value
			from unnest(` + numberedKeyArrays + `) as u (n, ` + kvColumns + `)
			left join lateral (select account, size, form, changed_at, expires_at, value from kv k where ` + isListedKey + locking + `) as l on true
			where l.size is not null or (select true from kv k where ` + isListedKey + `)`,
	}
}

// limitLockWait keeps a gateway that hangs with the row of one account from stopping the keys of all accounts.
var limitLockWait = &Bulk{Rows: `select set_config('lock_timeout', '250ms', true)`}

const insertKVInto = `insert into kv (` + kvColumns + `, size, form, expires_at, value, charged_to, changed_at, account) `

var insertKeys = &Bulk{
	Echo: true,
	Row:  insertKVInto + `select $2, $3, $4, $5, $6, $7, $8, nullif($9, 0), $10, $11, $12, $13 where $1 <> '' on conflict do nothing`,
	Rows: `with u (n, ` + kvColumns + `, size, form, expires, value, charged_to, account) as (
			select * from unnest(` + numberedKeyArrays + `, $7::bigint[], $8::bigint[], $9::bigint[], $10::bytea[], $11::text[], $13::text[])
		), k as (` + insertKVInto + `select ` + kvColumns + `, size, form, nullif(expires, 0), value, charged_to, $12::bigint, account from u
			on conflict do nothing returning ` + kvColumns + `)
		select u.n from u join k on ` + isListedKey,
}

var updateKeys = &Bulk{
	Row: `update kv set size = $6, form = $7, expires_at = nullif($8, 0), value = $9, charged_to = $10, changed_at = $11 where ` + kvKey,
	Rows: `update kv k set size = u.size, form = u.form, expires_at = nullif(u.expires, 0), value = u.value, charged_to = u.charged_to, changed_at = $11
		from unnest(` + keyArrays + `, $6::bigint[], $7::bigint[], $8::bigint[], $9::bytea[], $10::text[])
			as u (` + kvColumns + `, size, form, expires, value, charged_to) where ` + isListedKey,
}

var deleteKeys = &Bulk{
	Row:  `delete from kv where ` + kvKey,
	Rows: `delete from kv k using unnest(` + keyArrays + `) as u (` + kvColumns + `) where ` + isListedKey,
}

const addToAccount = ` on conflict (account) do update set keys = kv_accounts.keys + excluded.keys, bytes = kv_accounts.bytes + excluded.bytes
	returning account, keys, bytes`

var chargeAccounts = &Bulk{
	Row:  `insert into kv_accounts (account, keys, bytes) values ($1, $2, $3)` + addToAccount,
	Rows: `insert into kv_accounts (account, keys, bytes) select * from unnest($1::text[], $2::bigint[], $3::bigint[])` + addToAccount,
}

// kvTotals are the keys and bytes of an account, or a change of them.
type kvTotals struct{ keys, bytes int64 }

// accountStep returns the statement that adds to some accounts, and puts their new totals into totals. It must be a
// transaction's last one: every writer locks keys before accounts, and accounts in order, to avoid deadlocks.
func accountStep(added, totals map[string]kvTotals) Step {
	delete(added, "") // such keys have no account
	names := slices.Sorted(maps.Keys(added))
	keys, bytes := make([]int64, len(names)), make([]int64, len(names))
	for i, name := range names {
		keys[i], bytes[i] = added[name].keys, added[name].bytes
	}
	return Step{Bulk: chargeAccounts, N: len(names), Args: []any{names, keys, bytes}, Row: func(scan Scan) error {
		var name string
		var total kvTotals
		err := scan(&name, &total.keys, &total.bytes)
		totals[name] = total
		return err
	}}
}

// kvArguments are the arguments of a statement for some changes.
type kvArguments struct {
	numbers, workspaces, implementations, owners, keys, charged, accounts []string
	scopes, sizes, forms, expiries                                        []int64
	values                                                                [][]byte
}

func (k *kvArguments) addKey(number int, c *pendingChange) {
	k.numbers, k.keys = append(k.numbers, strconv.Itoa(number)), append(k.keys, c.key)
	k.workspaces, k.scopes = append(k.workspaces, c.space.Workspace), append(k.scopes, int64(c.space.Scope))
	k.implementations, k.owners = append(k.implementations, c.space.Implementation), append(k.owners, c.space.Owner)
}

func (k *kvArguments) addPut(number int, c *pendingChange) {
	k.addKey(number, c)
	k.sizes, k.forms = append(k.sizes, kvSize(c.key, c.next.Value)), append(k.forms, int64(c.next.Form))
	k.expiries, k.values = append(k.expiries, millis(c.next.ExpiresAt)), append(k.values, c.next.Value)
	k.accounts, k.charged = append(k.accounts, c.accountName()), append(k.charged, chargedTo(c.accountName(), c.account.Writer))
}

func (k *kvArguments) keyArguments() []any {
	return []any{k.workspaces, k.scopes, k.implementations, k.owners, k.keys}
}

func (k *kvArguments) putArguments(now time.Time) []any {
	return append(k.keyArguments(), k.sizes, k.forms, k.expiries, k.values, k.charged, now.UnixMilli())
}

// lockKeys reads the stored key of each change, or postpones the change.
func (t *Tables) lockKeys(w Writer, g changeGroup) error {
	var all kvArguments
	for i, c := range g.changes {
		all.addKey(i, c)
	}
	lock, limit := lockOwnKey, Step{Bulk: limitLockWait}
	if g.shared && t.o.ForUpdate != "" {
		lock, limit.N = lockSharedKeys, 1
	}
	return w.Pipeline(limit, Step{Bulk: lock, N: len(g.changes), Args: slices.Concat([]any{all.numbers}, all.keyArguments()), Row: func(scan Scan) error {
		var number string
		row := &kvStored{}
		err := scanKV(scan, &row.KVRow, &number, &row.account, &row.size)
		if err != nil {
			return err
		}
		i, err := strconv.Atoi(number)
		c := g.changes[i]
		row.Key = c.key
		if c.postponed = row.size == unavailableSize || g.shared && row.size > maxSharedValue; !c.postponed {
			c.stored = row
		}
		return err
	}})
}

// writeKeys stores the changes of a group. It returns errUnchanged if there are none, and errRegroup if one cannot be stored.
func writeKeys(w Writer, g changeGroup, now time.Time) error {
	var inserts, updates, deletes kvArguments
	added, totals := map[string]kvTotals{}, map[string]kvTotals{}
	for i, c := range g.changes {
		switch {
		case !c.writes():
			continue
		case c.next.Verb == store.KVDelete:
			deletes.addKey(i, c)
		case c.stored == nil:
			inserts.addPut(i, c)
		default:
			updates.addPut(i, c)
		}
		if keys, bytes := c.growth(); keys != 0 || bytes != 0 {
			sum := added[c.accountName()]
			added[c.accountName()] = kvTotals{sum.keys + keys, sum.bytes + bytes}
		}
	}
	if len(inserts.keys)+len(updates.keys)+len(deletes.keys) == 0 {
		return errUnchanged
	}
	inserted := map[string]bool{}
	noteInsert := func(scan Scan) error {
		var number string
		err := scan(&number)
		inserted[number] = true
		return err
	}
	err := w.Pipeline(
		Step{insertKeys, len(inserts.keys), noteInsert, slices.Concat([]any{inserts.numbers}, inserts.putArguments(now), []any{inserts.accounts})},
		Step{updateKeys, len(updates.keys), nil, updates.putArguments(now)},
		Step{deleteKeys, len(deletes.keys), nil, deletes.keyArguments()},
		accountStep(added, totals),
	)
	if err != nil {
		return err
	}
	for i, c := range g.changes {
		switch {
		case !c.writes():
		case c.stored == nil && !inserted[strconv.Itoa(i)]: // another transaction has created the key
			c.postponed, err = true, errRegroup
		case !c.exceeds(totals[c.accountName()]):
		case len(g.changes) == 1:
			c.err, err = store.ErrFull, errRegroup
		default: // it may fit without the others
			c.postponed, err = true, errRegroup
		}
	}
	return err
}
