package tables

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Positions = (*Tables)(nil)

const (
	selectPosition = `select position from positions where identity = $1 and address = $2`

	selectPositions        = `select identity, address, position, epoch from positions `
	selectPositionsOf      = selectPositions + `where identity = $1 order by address`
	selectPositionsFrom    = selectPositions + `where address >= $1 order by address, identity`
	selectPositionsBetween = selectPositions + `where address >= $1 and address < $2 order by address, identity`

	expirePositions = `delete from positions where moved_at < $1 and (identity, address) in
		(select identity, address from positions where moved_at < $1 and identity not like '` + store.TriggerPrefix + `%' limit $2)`

	rewindPosition = `update positions set position = $3, moved_at = $5
		where identity = $1 and address = $2 and epoch <= $4 and position > $3`

	insertPosition = `insert into positions (identity, address, position, epoch, moved_at) `
	// guardPosition is delivery rule C1: an older epoch changes nothing, a
	// newer one is stored, and the position never falls.
	guardPosition = ` on conflict (identity, address) do update set
			position = case when excluded.position > positions.position then excluded.position else positions.position end,
			epoch = excluded.epoch,
			moved_at = excluded.moved_at
		where excluded.epoch > positions.epoch
			or (excluded.epoch = positions.epoch and excluded.position > positions.position)`
)

var commitPositions = &Bulk{
	Row: insertPosition + `select cast($1 as text), cast($2 as text), cast($3 as bigint), cast($4 as bigint), cast($5 as bigint)
		where not exists (select 1 from index_marks m where m.part = cast($6 as bigint) and cast($7 as bigint) between 1 and m.generation - 1)` + guardPosition,
	Rows: insertPosition + `select c.i, c.a, c.p, c.e, $5::bigint
		from unnest($1::text[], $2::text[], $3::bigint[], $4::bigint[], $6::bigint[], $7::bigint[]) as c (i, a, p, e, part, g)
		where not exists (select 1 from index_marks m where m.part = c.part and c.g between 1 and m.generation - 1)
		order by c.i collate "C", c.a collate "C"` + guardPosition,
}

var commitOnePosition = &Bulk{Row: commitPositions.Row, Rows: commitPositions.Row}

// Position implements [store.Positions].
func (t *Tables) Position(ctx context.Context, identity, address string) (uint64, bool, error) {
	if err := checkTexts(identity, address); err != nil {
		return 0, false, err
	}
	var position int64
	found, err := t.readRow(ctx, "read a position", selectPosition, []any{identity, address}, &position)
	if err != nil || !found {
		return 0, false, err
	}
	return uint64(position), true, nil
}

// PositionsOf implements [store.Positions].
func (t *Tables) PositionsOf(ctx context.Context, identity string) ([]store.Position, error) {
	if err := checkTexts(identity); err != nil {
		return nil, err
	}
	return t.positions(ctx, selectPositionsOf, identity)
}

// PositionsUnder implements [store.Positions].
func (t *Tables) PositionsUnder(ctx context.Context, prefix string) ([]store.Position, error) {
	if err := checkTexts(prefix); err != nil {
		return nil, err
	}
	if end, ok := prefixEnd(prefix); ok {
		return t.positions(ctx, selectPositionsBetween, prefix, end)
	}
	return t.positions(ctx, selectPositionsFrom, prefix)
}

func (t *Tables) positions(ctx context.Context, query string, args ...any) ([]store.Position, error) {
	return readEach(ctx, t, "list positions", query, args, func(scan Scan) (p store.Position, err error) {
		var position, epoch int64
		err = scan(&p.Identity, &p.Address, &position, &epoch)
		p.Position, p.Epoch = uint64(position), uint64(epoch)
		return p, err
	})
}

// Commit implements [store.Positions]. Concurrent calls with one position each, as at the ends of
// sessions, share a statement.
func (t *Tables) Commit(ctx context.Context, commits []store.Commit) error {
	if len(commits) != 1 {
		return t.commitAll(ctx, commits)
	}
	if _, err := roundsOf(commits); err != nil { // it must not fail its group
		return err
	}
	return t.commits.Do(ctx, commits[0].Address, commits[0])
}

// commitAll is one statement, unless a key has several epochs or the engine needs batches.
func (t *Tables) commitAll(ctx context.Context, commits []store.Commit) error {
	rounds, err := roundsOf(commits)
	if err != nil {
		return err
	}
	for _, round := range rounds {
		for _, batch := range batches(t, round) {
			if err := t.db.Write(ctx, "commit positions", t.commit(batch)); err != nil {
				return err
			}
		}
	}
	return nil
}

// commit returns the statements that store positions. The witnesses come first, so that a generation
// which admits a position has also admitted its witness.
func (t *Tables) commit(batch []store.Commit) func(Writer) error {
	c, now := columnsOf(batch), t.now()
	step := Step{Bulk: commitPositions, N: len(batch), Args: []any{c.identities, c.addresses, c.positions, c.epochs, now, c.partitions, c.generations}}
	if len(batch) == 1 { // as at the end of a session; PostgreSQL plans the other text for each call
		step.Bulk, step.Args = commitOnePosition, []any{c.identities[0], c.addresses[0], c.positions[0], c.epochs[0], now, c.partitions[0], c.generations[0]}
	}
	steps := append(witnessSteps(batch), step)
	return func(w Writer) error { return w.Pipeline(steps...) }
}

// columns holds commits as the arguments of a [Bulk].
type columns struct {
	identities, addresses   []string
	positions, epochs       []int64
	partitions, generations []int64
}

func columnsOf(commits []store.Commit) columns {
	n := len(commits)
	c := columns{make([]string, n), make([]string, n), make([]int64, n), make([]int64, n), make([]int64, n), make([]int64, n)}
	for i, commit := range commits {
		c.identities[i], c.addresses[i] = commit.Identity, commit.Address
		c.positions[i], c.epochs[i] = int64(commit.Position), int64(commit.Epoch)
		c.partitions[i], c.generations[i] = int64(commit.Log.Partition), commit.Log.Generation
	}
	return c
}

// RewindPositions implements [store.Positions]. It is rare, so it runs one statement per row.
func (t *Tables) RewindPositions(ctx context.Context, to []store.Commit) error {
	rounds, err := roundsOf(to)
	if err != nil {
		return err
	}
	now := t.now()
	return t.db.Transact(ctx, "rewind positions", func(w Writer) error {
		for _, round := range rounds {
			for _, c := range round {
				if _, err := w.Exec(rewindPosition, c.Identity, c.Address, int64(c.Position), int64(c.Epoch), now); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// ExpirePositions implements [store.Positions].
func (t *Tables) ExpirePositions(ctx context.Context, before time.Time) (int64, error) {
	return t.expire(ctx, "expire positions", expirePositions, before)
}
