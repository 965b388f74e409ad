package tables

import (
	"context"
	"math"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	insertSession = `insert into marks (identity, address, workspace, epoch, seen_at) `
	unlessFenced  = ` where coalesce((select epoch from positions ` + ofSession + `), 0) <= s.e
		on conflict (identity, address) do update set
			workspace = excluded.workspace, epoch = excluded.epoch, seen_at = excluded.seen_at
		where excluded.epoch >= marks.epoch`

	// A row s is a session: its identity i, its address a and its epoch e.
	oneSession  = `(select cast($1 as text) as i, cast($2 as text) as a, cast($3 as bigint) as e) as s`
	eachSession = `unnest($1::text[], $2::text[], $3::bigint[]) with ordinality as s (i, a, e, n)`
	ofSession   = `where identity = s.i and address = s.a`
	isNewest    = `coalesce((select epoch from marks ` + ofSession + `), -1) = s.e`

	// selectResumption returns the fields of a [beginning].
	selectResumption = `select ` + isNewest + ` and coalesce((select epoch from positions ` + ofSession + `), 0) <= s.e,
		coalesce((select position from positions ` + ofSession + `), -1),
		(select 1 from retries where address = s.a limit 1) is not null from `
)

var (
	markSessions = &Bulk{
		Row:  insertSession + `select s.i, s.a, $4, s.e, $5 from ` + oneSession + unlessFenced,
		Rows: insertSession + `select s.i, s.a, ($4::text[])[s.n], s.e, $5::bigint from ` + eachSession + unlessFenced,
	}
	// fencePositions raises the epochs, so that later commits of older epochs are ignored. Rows never
	// inserts. Unlike an update with a join, it finds and locks the rows one by one, in their order.
	fencePositions = &Bulk{
		Row: `update positions set epoch = $3, moved_at = $4 where identity = $1 and address = $2 and epoch <= $3
			and exists (select 1 from marks m where m.identity = $1 and m.address = $2 and m.epoch = $3)`,
		Rows: insertPosition + `select s.i, s.a, p.position, s.e, $4::bigint from ` + eachSession + `,
			lateral (select position from positions ` + ofSession + ` and epoch <= s.e for update) as p where ` + isNewest + `
			on conflict (identity, address) do update set epoch = excluded.epoch, moved_at = excluded.moved_at`,
	}
	// selectResumptions is a statement of its own, so that it sees the commits that the others have waited for.
	selectResumptions = &Bulk{Row: selectResumption + oneSession, Rows: selectResumption + eachSession + ` order by s.n`}
)

// beginning is a session, and what the transaction that begins it has read.
type beginning struct {
	store.Session
	begun      bool
	position   int64 // -1: none
	hasRetries bool
}

// BeginSession implements [store.Sessions].
func (t *Tables) BeginSession(ctx context.Context, s store.Session) error {
	_, err := t.begin(ctx, s)
	return err
}

// ResumeSession implements [store.Sessions]. An address without retries takes one round trip, which
// concurrent sessions share.
func (t *Tables) ResumeSession(ctx context.Context, s store.Session) (from store.Resumption, err error) {
	b, err := t.begin(ctx, s)
	if err != nil {
		return from, err
	}
	if !b.hasRetries {
		return store.Resumption{Position: uint64(max(b.position, 0)), Known: b.position >= 0}, nil
	}
	// The retries are read first. If the store loses commits in between, the position is the
	// older of the two.
	from.Retries, err = t.Retries(ctx, s.Address)
	if err == nil {
		from.Position, from.Known, err = t.Position(ctx, s.Identity, s.Address)
	}
	return from, err
}

func (t *Tables) begin(ctx context.Context, s store.Session) (*beginning, error) {
	if s.Epoch > math.MaxInt64 {
		return nil, store.ErrRange
	}
	if err := checkTexts(s.Identity, s.Address, s.Workspace); err != nil {
		return nil, err
	}
	b := &beginning{Session: s}
	if err := t.beginnings.Do(ctx, s.Address, b); err != nil {
		return nil, err
	}
	if !b.begun {
		return nil, store.ErrFenced
	}
	return b, nil
}

// beginAll begins sessions on distinct addresses. It sorts them, so that concurrent writes cannot deadlock.
func (t *Tables) beginAll(ctx context.Context, group []*beginning) error {
	slices.SortFunc(group, func(a, b *beginning) int { return compareSessions(a.Session, b.Session) })
	n, now := len(group), t.now()
	identities, addresses, workspaces, epochs := make([]string, n), make([]string, n), make([]string, n), make([]int64, n)
	for i, b := range group {
		identities[i], addresses[i], workspaces[i], epochs[i] = b.Identity, b.Address, b.Workspace, int64(b.Epoch)
	}
	return t.db.Write(ctx, "begin a session", func(w Writer) error {
		unread := group
		read := func(scan Scan) error {
			b := unread[0]
			unread = unread[1:]
			return scan(&b.begun, &b.position, &b.hasRetries)
		}
		return w.Pipeline(
			Step{Bulk: markSessions, N: n, Args: []any{identities, addresses, epochs, workspaces, now}},
			Step{Bulk: fencePositions, N: n, Args: []any{identities, addresses, epochs, now}},
			Step{Bulk: selectResumptions, N: n, Row: read, Args: []any{identities, addresses, epochs}},
		)
	})
}
