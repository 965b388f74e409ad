package tables

import (
	"context"
	"errors"
	"strconv"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
)

// maxSharedValue is the size of the largest value that shares a transaction. A larger one would hold up the others.
const maxSharedValue = 128 << 10

// swapKeys replaces the values that are as expected. PostgreSQL skips a row that another transaction has locked, so
// that one contended key can neither delay the others nor cause a deadlock. That swap then waits in a transaction of its own.
var swapKeys = &Bulk{
	Echo: true,
	Row: `update kv set size = $9, changed_at = $13, expires_at = nullif($10, 0), value = $11
		where $1 <> '' and workspace = $2 and scope = $3 and implementation = $4 and owner = $5 and key = $6
			and account = $7 and charged_to = $8 and value = $12 and form = 0 and (expires_at is null or expires_at > $13)`,
	Rows: `with locked as materialized (
			select u.n, u.workspace, u.scope, u.implementation, u.owner, u.key, u.size, u.expires, u.value
			from unnest($1::text[], $2::text[], $3::bigint[], $4::text[], $5::text[], $6::text[], $7::text[], $8::text[], $9::bigint[], $10::bigint[], $11::bytea[], $12::bytea[])
				as u (n, workspace, scope, implementation, owner, key, account, charged_to, size, expires, value, expected),
			lateral (select 1 from kv k
				where k.workspace = u.workspace and k.scope = u.scope and k.implementation = u.implementation and k.owner = u.owner and k.key = u.key
					and k.account = u.account and k.charged_to = u.charged_to and k.value = u.expected and k.form = 0
					and (k.expires_at is null or k.expires_at > $13)
				for update skip locked) as found)
		update kv k set size = l.size, changed_at = $13, expires_at = nullif(l.expires, 0), value = l.value from locked l
		where k.workspace = l.workspace and k.scope = l.scope and k.implementation = l.implementation and k.owner = l.owner and k.key = l.key
		returning l.n`,
}

// pendingSwap is a swap in a group, with its result.
type pendingSwap struct {
	store.KVSwap
	swapped bool
	err     error
	// finished is closed when the group's transaction has ended, and the result is set.
	finished <-chan struct{}
}

// SwapKV implements [store.KV].
func (t *Tables) SwapKV(ctx context.Context, s store.KVSwap) (bool, error) {
	if err := checkKV(s.Space, s.Key, s.Account.Name, s.Account.Writer); err != nil {
		return false, err
	}
	size := kvSize(s.Key, s.Value)
	keepsCharge := store.KVCharge(size) == store.KVCharge(kvSize(s.Key, s.Expected))
	if len(s.Expected) == 0 || len(s.Value) == 0 || !keepsCharge || size > maxSharedValue {
		return false, nil
	}
	defer permit.Yield(ctx)()
	pending := &pendingSwap{KVSwap: s}
	if err := t.swaps.Do(ctx, kvID(s.Space, s.Key), 2*int(size), pending); err != nil {
		return false, err
	}
	<-pending.finished
	return pending.swapped, pending.err
}

// startSwaps begins a group's transaction. It returns when only that transaction's commit is outstanding, so that
// the next group's statement travels to the database meanwhile.
func (t *Tables) startSwaps(group []*pendingSwap) {
	executed, finished := make(chan struct{}), make(chan struct{})
	for _, s := range group {
		s.finished = finished
	}
	go func() {
		defer close(finished)
		t.swapAll(group, executed)
	}()
	select {
	case <-executed:
	case <-finished:
	}
	if t.earlierSwaps != nil {
		<-t.earlierSwaps
	}
	t.earlierSwaps = finished
}

// swapAll uses a transaction for its one statement, so that only a lost response to the commit leaves the outcome unknown.
// It closes executed if the statement succeeds.
func (t *Tables) swapAll(group []*pendingSwap, executed chan<- struct{}) {
	committing := false
	swapped := make([]bool, len(group))
	err := t.db.Transact(context.Background(), "swap keys", func(w Writer) error {
		if committing { // the response to an earlier run's commit was lost
			return store.ErrUncertain
		}
		clear(swapped)
		err := w.Pipeline(Step{Bulk: swapKeys, N: len(group), Args: t.swapArguments(group), Row: func(scan Scan) error {
			var n string
			if err := scan(&n); err != nil {
				return err
			}
			i, err := strconv.Atoi(n)
			swapped[i] = err == nil
			return err
		}})
		if err == nil {
			committing = true
			close(executed)
		}
		return err
	})
	for i, s := range group {
		switch {
		case err == nil:
			s.swapped = swapped[i]
		case committing && swapped[i]:
			s.err = errors.Join(store.ErrUncertain, err)
		case !committing:
			s.err = err
		}
	}
}

func (t *Tables) swapArguments(group []*pendingSwap) []any {
	var numbers, workspaces, implementations, owners, keys, accounts, charged []string
	var scopes, sizes, expiries []int64
	var values, expected [][]byte
	now := t.o.Now()
	for i, s := range group {
		expiry := int64(0)
		if s.TTL > 0 {
			expiry = now.Add(s.TTL).UnixMilli()
		}
		numbers, keys = append(numbers, strconv.Itoa(i)), append(keys, s.Key)
		workspaces, scopes = append(workspaces, s.Space.Workspace), append(scopes, int64(s.Space.Scope))
		implementations, owners = append(implementations, s.Space.Implementation), append(owners, s.Space.Owner)
		accounts, charged = append(accounts, s.Account.Name), append(charged, chargedTo(s.Account.Name, s.Account.Writer))
		sizes, expiries = append(sizes, kvSize(s.Key, s.Value)), append(expiries, expiry)
		values, expected = append(values, s.Value), append(expected, s.Expected)
	}
	return []any{numbers, workspaces, scopes, implementations, owners, keys, accounts, charged, sizes, expiries, values, expected, now.UnixMilli()}
}
