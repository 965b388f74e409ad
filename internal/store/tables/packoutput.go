package tables

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// PostgreSQL reuses an index page only when it is empty, so packing in place would free little. There, packing
// moves all rows of finished turns to packed_events. That table inherits from task_events, so a statement
// reads both unless it says "only". A task's moved rows always precede its other rows.

const (
	// packTasks is the number of tasks whose rows one statement reads, and packBytes their size for each task.
	packTasks, packBytes = 32, 128 << 10
	// A transaction takes no further run after packRows rows or packWrite bytes.
	packRows, packWrite = 500, 1 << 20
	// shortHistory is the number of events below which packing gains too little: three are statuses.
	shortHistory = 5
	// scanRows is the number of rows that one search for unpacked output reads.
	scanRows = 5000

	endsTurn = `kind = 'status' and name not in ('queued', 'running')`
)

// selectFinished returns the seqs of the first row that has not moved, and of the end of the last finished turn.
var selectFinished = &Bulk{
	Row: `select task_id, 1, seq from task_events where task_id = $1 and ` + endsTurn + ` order by seq desc limit 1`,
	Rows: `select id, (select min(seq) from only task_events where task_id = c.id), e.seq from unnest($1::text[]) as c (id),
		lateral (select seq from only task_events where task_id = c.id and ` + endsTurn + ` order by seq desc limit 1) as e`,
}

var deleteRuns = &Bulk{
	Row: `delete from task_events where task_id = $1 and seq >= $2 and seq <= $3 returning 1`,
	Rows: `delete from only task_events where ctid = any(array(select e.ctid from unnest($1::text[], $2::bigint[], $3::bigint[]) as p (id, low, high),
		lateral (select ctid from only task_events where task_id = p.id and seq >= p.low and seq <= p.high offset 0) as e)) returning 1`,
}

var insertPacked = &Bulk{
	Row:  insertEvent + `values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13) on conflict do nothing`,
	Rows: `insert into packed_events (` + eventColumns + `) select * from ` + eventArrays + ` on conflict do nothing`,
}

var errPiecesChanged = errors.New("store: the output was packed or deleted concurrently")

// PackOutput implements [store.CallHistories].
func (t *Tables) PackOutput(ctx context.Context, ids []string) (err error) {
	if err := checkTexts(ids...); err != nil || len(ids) == 0 {
		return err
	}
	ids = slices.Compact(slices.Sorted(slices.Values(ids)))
	for range 3 {
		if err = t.packFinished(ctx, ids); !errors.Is(err, errPiecesChanged) {
			break
		}
	}
	return err
}

// packFinished packs all tasks, or none if all have a short history. The rows of a short one would keep the
// index pages of its neighbours in use.
func (t *Tables) packFinished(ctx context.Context, ids []string) error {
	var cursors []store.TaskCursor
	ends, worthwhile := map[string]int64{}, false
	err := t.db.Read(ctx, "find output to pack", func(r Reader) error {
		cursors = nil
		_, err := r.Bulk(selectFinished, len(ids), func(scan Scan) error {
			var id string
			var first, end int64
			err := scan(&id, &first, &end)
			cursors, ends[id], worthwhile = append(cursors, store.TaskCursor{TaskID: id, After: first - 1}), end, worthwhile || end >= shortHistory
			return err
		}, ids)
		return err
	})
	for err == nil && worthwhile && len(cursors) > 0 {
		n := min(len(cursors), packTasks)
		var next []store.TaskCursor
		next, err = t.packPages(ctx, cursors[:n], ends)
		cursors = append(cursors[n:], next...)
	}
	return err
}

// packPages packs one page of each cursor up to its task's end, and returns the cursors of further pages.
func (t *Tables) packPages(ctx context.Context, cursors []store.TaskCursor, ends map[string]int64) (next []store.TaskCursor, err error) {
	pages, err := t.readEventRows(ctx, cursors, maxPieces, packBytes)
	var runs [][]store.TaskEvent
	for i, page := range pages {
		id, rows := cursors[i].TaskID, page.Events
		if page.More && rows[len(rows)-1].Seq < ends[id] {
			next = append(next, store.TaskCursor{TaskID: id, After: rows[len(rows)-1].Seq})
		}
		for len(rows) > 0 && rows[0].Seq <= ends[id] {
			n := runLength(rows)
			if n > 1 || t.o.Lateral {
				runs = append(runs, rows[:n])
			}
			rows = rows[n:]
		}
	}
	for err == nil && len(runs) > 0 {
		runs, err = t.packRuns(ctx, runs)
	}
	return next, err
}

// packRuns replaces each of the first runs with one row, and returns the others. It changes nothing if a row is
// missing, so it cannot bring back the output of a deleted task.
func (t *Tables) packRuns(ctx context.Context, runs [][]store.TaskEvent) ([][]store.TaskEvent, error) {
	var (
		ids         []string
		first, last []int64
		packed      []store.TaskEvent
		rows, size  int64
	)
	for ; len(runs) > 0 && rows < packRows && size < packWrite; runs = runs[1:] {
		row := packedRow(runs[0])
		ids, first, last, packed = append(ids, row.TaskID), append(first, runs[0][0].Seq), append(last, row.Seq), append(packed, row)
		rows, size = rows+int64(len(runs[0])), size+row.Size()
	}
	return runs, t.db.Transact(ctx, "pack output", func(w Writer) error {
		var deleted int64
		err := w.Pipeline(Step{deleteRuns, len(ids), countInto(&deleted), []any{ids, first, last}}, Step{insertPacked, len(ids), nil, eventArgs(packed)})
		if err == nil && deleted != rows {
			return errPiecesChanged
		}
		return err
	})
}

// UnpackedTasks implements [store.CallHistories].
func (t *Tables) UnpackedTasks(ctx context.Context, after string, before time.Time) (ids []string, next string, err error) {
	type history struct {
		id                   string
		rows, pieces, latest int64
	}
	table := "task_events"
	if t.o.Lateral {
		table = "only task_events"
	}
	found, err := readRows(ctx, t, "find unpacked output", `select task_id, count(*), count(*) filter (where kind = 'text'), max(at)
		from (select task_id, kind, at from `+table+` where task_id > $1 order by task_id, seq limit $2) as e group by task_id order by task_id`,
		[]any{after, scanRows}, func(h *history) []any { return []any{&h.id, &h.rows, &h.pieces, &h.latest} })
	var rows int64
	for _, h := range found {
		if rows += h.rows; h.pieces > 1 && h.latest < millis(before) {
			ids = append(ids, h.id)
		}
	}
	if rows == scanRows {
		next = found[max(len(found)-2, 0)].id // the last task may have further rows
	}
	return ids, next, err
}

// countInto returns a function that counts result rows.
func countInto(n *int64) func(Scan) error {
	return func(Scan) error {
		*n++
		return nil
	}
}
