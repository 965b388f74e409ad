package tables

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Sessions = (*Tables)(nil)

const (
	countSessions  = `select workspace, count(*) from marks group by workspace`
	expireSessions = `delete from marks where seen_at < $1 and (identity, address) in
		(select identity, address from marks where seen_at < $1 limit $2)`
	// A consumer's session raises only the epoch, also on a gateway that does not know unread_epoch.
	keepUnread = `insert into positions (identity, address, position, epoch, unread_epoch, moved_at) values ($1, $2, 0, $3, $3, $4)
		on conflict (identity, address) do update set epoch = excluded.epoch, unread_epoch = excluded.epoch
		where positions.epoch < excluded.epoch and not ` + wasRead
)

var (
	touchMarks     = touch("marks", "seen_at")
	touchPositions = touch("positions", "moved_at")
)

// touch returns a statement that sets a time in the rows that still have the given epoch. On
// PostgreSQL it first locks them in key order.
func touch(table, column string) *Bulk {
	return &Bulk{
		Row: `update ` + table + ` set ` + column + ` = $4 where identity = $1 and address = $2 and epoch = $3`,
		Rows: `with c as (
				select t.identity, t.address, t.epoch
				from ` + table + ` t join unnest($1::text[], $2::text[], $3::bigint[]) as r (i, a, e)
					on t.identity = r.i and t.address = r.a and t.epoch = r.e
				order by t.identity, t.address for update of t)
			update ` + table + ` t set ` + column + ` = $4
			from c where t.identity = c.identity and t.address = c.address and t.epoch = c.epoch`,
	}
}

// Transactions lock marks before positions, to avoid deadlocks.

// KeepUnread implements [store.Sessions].
func (t *Tables) KeepUnread(ctx context.Context, s store.Session) error {
	_, err := roundsOf([]store.Commit{{Identity: s.Identity, Address: s.Address, Epoch: s.Epoch}})
	if err != nil {
		return err
	}
	return t.write(ctx, "begin an operator's session", keepUnread, s.Identity, s.Address, int64(s.Epoch), t.now())
}

// TouchSessions implements [store.Sessions].
func (t *Tables) TouchSessions(ctx context.Context, sessions []store.Session) error {
	for i := range sessions {
		if sessions[i].Epoch > math.MaxInt64 {
			return store.ErrRange
		}
		if err := checkTexts(sessions[i].Identity, sessions[i].Address); err != nil {
			return err
		}
	}
	sorted := slices.Clone(sessions)
	slices.SortFunc(sorted, compareSessions)
	for _, batch := range batches(t, sorted) {
		n, now := len(batch), t.now()
		identities, addresses, epochs := make([]string, n), make([]string, n), make([]int64, n)
		for i, s := range batch {
			identities[i], addresses[i], epochs[i] = s.Identity, s.Address, int64(s.Epoch)
		}
		err := t.db.Transact(ctx, "touch sessions", func(w Writer) error {
			for _, b := range []*Bulk{touchMarks, touchPositions} {
				if _, err := w.Bulk(b, n, nil, identities, addresses, epochs, now); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func compareSessions(a, b store.Session) int {
	return cmp.Or(strings.Compare(a.Identity, b.Identity), strings.Compare(a.Address, b.Address))
}

// ExpireSessions implements [store.Sessions].
func (t *Tables) ExpireSessions(ctx context.Context, before time.Time) (int64, error) {
	return t.expire(ctx, "expire sessions", expireSessions, before)
}

// CountSessions implements [store.Sessions].
func (t *Tables) CountSessions(ctx context.Context) (map[string]int64, error) {
	return t.counts(ctx, "count sessions", countSessions)
}

// HasAddress implements [store.Sessions].
func (t *Tables) HasAddress(ctx context.Context, address string) (bool, error) {
	if err := checkTexts(address); err != nil {
		return false, err
	}
	const query = `select 1 where exists (select 1 from marks where identity = $1 and address = $1)
		or exists (select 1 from segments where address = $1) or exists (select 1 from notes where address = $1)`
	rows, err := t.readNumbers(ctx, "look up an address", query, address)
	return len(rows) > 0, err
}
