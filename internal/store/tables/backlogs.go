package tables

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Backlogs = (*Tables)(nil)

const (
	// selectBacklog is one statement, so that the mark describes the rows. The first
	// column says which kind a row is.
	selectBacklog = `select 0, ` + markColumns + `, cast(null as bytea), cast(null as bytea) from index_marks where part = $1
		union all select 1, position, coalesce(last_position, -1), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, null, null from notes where address = $2
		union all select 2, first_position, last_position, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, data, sizes from
			(select first_position, last_position, data, sizes from segments
				where address = $2 and last_position > $3 order by last_position limit $4) s`

	insertRange = `insert into notes (address, position, last_position, workspace, written_at) `
	widenRange  = ` on conflict (address) do update set written_at = excluded.written_at,
		position = case when excluded.position < notes.position then excluded.position else notes.position end,
		last_position = case when notes.last_position > excluded.last_position then notes.last_position else excluded.last_position end`
	selectReplayed = `select position, pruned_to from positions where identity = $1 and address = $2 and epoch <= $3`

	countBacklogs = `select workspace, count(*) from
		(select address, workspace from segments where address not like 'tb::%' union select address, workspace from notes) b
		where not exists (select 1 from marks m where m.identity = b.address and m.address = b.address) group by workspace`

	expireRanges = `delete from notes where written_at < $1 and address in
		(select address from notes where written_at < $1 limit $2)`
	expireSegments = `delete from segments where (address, last_position) in
		(select address, last_position from segments where written_at < $1 limit $2)`
)

// The kinds of rows of selectBacklog.
const (
	markRow = iota
	rangeRow
	segmentRow
)

// Backlog implements [store.Backlogs].
func (t *Tables) Backlog(ctx context.Context, partition int, address string, after int64, limit int) (b store.Backlog, err error) {
	if err := checkTexts(address); err != nil {
		return b, err
	}
	err = t.db.Read(ctx, "read a backlog", func(r Reader) error {
		b = store.Backlog{}
		return r.Query(selectBacklog, []any{int64(partition), address, after, max(limit, 1)}, func(scan Scan) error {
			var kind int64
			var row markValues
			var data, sizes []byte
			if err := scan(append(append([]any{&kind}, row.targets()...), &data, &sizes)...); err != nil {
				return err
			}
			switch first, last := row[0], row[1]; kind {
			case markRow:
				b.Mark = row.mark()
			case rangeRow:
				b.Range = &store.Range{First: first, Last: max(first, last), Pointer: last < 0}
			case segmentRow:
				b.Segments = append(b.Segments, store.Segment{First: first, Last: last, Data: data, Sizes: sizes})
			}
			return nil
		})
	})
	slices.SortFunc(b.Segments, func(a, b store.Segment) int { return cmp.Compare(a.Last, b.Last) })
	return b, err
}

// ReplayPosition implements [store.Backlogs].
func (t *Tables) ReplayPosition(ctx context.Context, to store.Commit, workspace string) error {
	if _, err := roundsOf([]store.Commit{to}); err != nil {
		return err
	}
	if err := checkTexts(workspace); err != nil {
		return err
	}
	position, epoch, now := int64(to.Position), int64(to.Epoch), t.now()
	return t.db.Transact(ctx, "replay a position", func(w Writer) error {
		var was, pruned int64
		_, err := one(w, selectReplayed+t.o.ForUpdate, []any{to.Identity, to.Address, epoch}, &was, &pruned)
		last := max(was, min(pruned, to.Log.Position)) // the log may have lost its end since
		if err != nil || last <= position {
			return err
		}
		if _, err := w.Exec(rewindPosition, to.Identity, to.Address, position, epoch, now); err != nil {
			return err
		}
		for _, query := range []string{dropConsumedListings, cutConsumedListing} {
			_, err := w.Exec(query, to.Address, was)
			if err != nil {
				return err
			}
		}
		_, err = w.Exec(insertRange+`values ($1, $2, $3, $4, $5)`+widenRange, to.Address, position+1, last, workspace, now)
		return err
	})
}

// appendText returns a row function that appends a row's only column to list.
func appendText(list *[]string) func(Scan) error {
	return func(scan Scan) error {
		var text string
		err := scan(&text)
		*list = append(*list, text)
		return err
	}
}

// CountBacklogs implements [store.Backlogs].
func (t *Tables) CountBacklogs(ctx context.Context) (map[string]int64, error) {
	return t.counts(ctx, "count backlogs", countBacklogs)
}

// ExpireBacklogs implements [store.Backlogs].
func (t *Tables) ExpireBacklogs(ctx context.Context, before time.Time) (int64, error) {
	var total int64
	for _, query := range []string{expireRanges, expireSegments, expireListings} {
		removed, err := t.expire(ctx, "expire backlogs", query, before)
		total += removed
		if err != nil {
			return total, err
		}
	}
	return total, nil
}
