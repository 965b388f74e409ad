package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	markColumns = `part, generation, resetting, position, checksum, entry_at, origin, gap_reason, gap_first, gap_last, gap_at, grown`
	selectMark  = `select ` + markColumns + ` from index_marks where part = $1`
	insertMark  = `insert into index_marks (` + markColumns + `) values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)
		on conflict (part) do nothing`
	updateMark = `update index_marks set generation = $2, resetting = $3, position = $4, checksum = $5, entry_at = $6, origin = $7,
			gap_reason = $8, gap_first = $9, gap_last = $10, gap_at = $11, grown = $12
		where part = $1 and generation = $13 and position = $14 and checksum = $15 and resetting = 0`

	insertSegment = `insert into segments (address, last_position, first_position, workspace, messages, data, part, written_at, sizes) `
	unconsumed    = ` where not exists (select 1 from positions p where p.identity = s.a and p.address = s.a
			and p.position >= s.l and p.position between 1 and $9)
		and not exists (select 1 from pools p where p.address = s.a and p.floor >= s.l and p.floor between 1 and $9)
		on conflict (address, last_position) do update set first_position = excluded.first_position,
			messages = excluded.messages, data = excluded.data, sizes = excluded.sizes, written_at = excluded.written_at
		returning address`
)

var insertSegments = &Bulk{
	Row: insertSegment + `select s.a, s.l, $3, $4, $5, $6, $7, $8, $10 from (select $1 as a, $2 as l) s` + unconsumed,
	Rows: insertSegment + `select s.a, s.l, s.f, s.w, s.n, s.d, $7::bigint, $8::bigint, s.z
			from unnest($1::text[], $2::bigint[], $3::bigint[], $4::text[], $5::bigint[], $6::bytea[], $10::bytea[]) as s (a, l, f, w, n, d, z)` + unconsumed,
}

// markValues is a row of index_marks, in the order of markColumns.
type markValues [12]int64

func valuesOf(m store.IndexMark) []any {
	return []any{
		int64(m.Partition), m.Generation, zeroOrOne(m.Resetting), m.Position, m.Checksum, m.EntryMS, m.Origin,
		int64(m.Gap.Reason), m.Gap.First, m.Gap.Last, m.Gap.AtMS, m.Grown,
	}
}

func (v *markValues) targets() []any {
	list := make([]any, len(v))
	for i := range v {
		list[i] = &v[i]
	}
	return list
}

func (v *markValues) mark() store.IndexMark {
	return store.IndexMark{
		Partition: int(v[0]), Generation: v[1], Resetting: v[2] != 0, Position: v[3], Checksum: v[4], EntryMS: v[5], Origin: v[6],
		Gap: store.IndexGap{Reason: store.GapReason(v[7]), First: v[8], Last: v[9], AtMS: v[10]}, Grown: v[11],
	}
}

// IndexMark implements [store.Backlogs].
func (t *Tables) IndexMark(ctx context.Context, partition int) (store.IndexMark, error) {
	var row markValues
	err := t.db.Read(ctx, "read an index mark", func(r Reader) error {
		row = markValues{}
		_, err := one(r, selectMark, []any{int64(partition)}, row.targets()...)
		return err
	})
	return row.mark(), err
}

// AdvanceIndex implements [store.Backlogs]. The transaction itself reads the consumed
// positions, so a database that keeps its result also keeps those positions.
func (t *Tables) AdvanceIndex(ctx context.Context, from, to store.IndexMark, segments []store.Segment, ids []byte, end int64) (stored []string, err error) {
	n := len(segments)
	addresses, workspaces, data := make([]string, n), make([]string, n), make([][]byte, n)
	first, last, messages := make([]int64, n), make([]int64, n), make([]int64, n)
	for i, s := range segments {
		if err := checkTexts(s.Address, s.Workspace); err != nil {
			return nil, err
		}
		addresses[i], workspaces[i], data[i], first[i], last[i], messages[i] = s.Address, s.Workspace, s.Data, s.First, s.Last, s.Messages
	}
	sizes := columnOf(segments, func(s *store.Segment) []byte { return s.Sizes })
	query, args := insertMark, valuesOf(to)
	if from.Generation != 0 {
		query, args = updateMark, append(args, from.Generation, from.Position, from.Checksum)
	}
	var changed int64
	err = t.db.Transact(ctx, "advance the backlog index", func(w Writer) (err error) {
		stored = nil
		if changed, err = w.Exec(query, args...); err != nil || changed == 0 {
			return err
		}
		now := t.now()
		if len(ids) > 0 {
			_, err = w.Exec(insertIDs, int64(to.Partition), to.Position, from.Position+1, now, ids)
		}
		if err != nil || n == 0 {
			return err
		}
		_, err = w.Bulk(insertSegments, n, appendText(&stored), addresses, last, first, workspaces, messages, data, int64(to.Partition), now, end, sizes)
		return err
	})
	if err == nil && changed == 0 {
		err = store.ErrMarkMoved
	}
	if err != nil {
		return nil, err
	}
	return stored, nil
}
