package tables

import (
	"context"
	"errors"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// packTasks is the number of tasks whose rows one statement reads, and packBytes their size for each task.
	packTasks, packBytes = 32, 128 << 10
	// packRows is the number of rows after which a transaction takes no further pack.
	packRows = 500
	// shortHistory is the number of events below which a call has no pack: three are its statuses.
	shortHistory = minPieces + 3
)

var selectLongHistories = &Bulk{
	Row:  `select $1 where (select max(seq) from task_events where task_id = $1) >= $2`,
	Rows: `select id from unnest($1::text[]) as c (id) where (select max(seq) from task_events where task_id = c.id) >= $2::bigint`,
}

// storePacks is an update, so that it cannot bring back the output of a deleted task.
var storePacks = &Bulk{
	Row: `update task_events set kind = 'pack', data = $3 where task_id = $1 and seq = $2 and kind = 'text' returning 1`,
	Rows: `update task_events e set kind = 'pack', data = p.data from unnest($1::text[], $2::bigint[], $3::bytea[]) as p (id, seq, data)
		where e.task_id = p.id and e.seq = p.seq and e.kind = 'text' returning 1`,
}

var deletePieces = &Bulk{
	Row: `delete from task_events where task_id = $1 and seq >= $2 and seq < $3 and kind = 'text' returning 1`,
	Rows: `delete from task_events e using unnest($1::text[], $2::bigint[], $3::bigint[]) as p (id, low, high)
		where e.task_id = p.id and e.seq >= p.low and e.seq < p.high and e.kind = 'text' returning 1`,
}

var errPiecesChanged = errors.New("store: the output was packed or deleted concurrently")

// PackOutput implements [store.CallHistories].
func (t *Tables) PackOutput(ctx context.Context, ids []string) error {
	if err := checkTexts(ids...); err != nil {
		return err
	}
	ids = slices.Compact(slices.Sorted(slices.Values(ids)))
	var cursors []store.TaskCursor
	err := t.db.Read(ctx, "find output to pack", func(r Reader) error {
		cursors = nil
		_, err := r.Bulk(selectLongHistories, len(ids), func(scan Scan) error {
			cursors = append(cursors, store.TaskCursor{})
			return scan(&cursors[len(cursors)-1].TaskID)
		}, ids, int64(shortHistory))
		return err
	})
	for err == nil && len(cursors) > 0 {
		n := min(len(cursors), packTasks)
		var next []store.TaskCursor
		next, err = t.packPages(ctx, cursors[:n])
		cursors = append(cursors[n:], next...)
	}
	return err
}

// packPages packs one page of each cursor, and returns the cursors of further pages.
func (t *Tables) packPages(ctx context.Context, cursors []store.TaskCursor) (next []store.TaskCursor, err error) {
	pages, err := t.readEventRows(ctx, cursors, maxPieces, packBytes)
	var runs [][]store.TaskEvent
	for i, page := range pages {
		rows := page.Events
		if page.More {
			next = append(next, store.TaskCursor{TaskID: cursors[i].TaskID, After: rows[len(rows)-1].Seq})
		} else {
			rows = rows[:max(len(rows)-1, 0)]
		}
		for len(rows) > 0 {
			n := packable(rows)
			if n >= minPieces {
				runs = append(runs, rows[:n])
			}
			rows = rows[max(n, 1):]
		}
	}
	for err == nil && len(runs) > 0 {
		runs, err = t.packRuns(ctx, runs)
	}
	return next, err
}

// packRuns replaces the first runs with their packs, and returns the others.
func (t *Tables) packRuns(ctx context.Context, runs [][]store.TaskEvent) ([][]store.TaskEvent, error) {
	var (
		ids         []string
		first, last []int64
		data        [][]byte
		rows        int64
	)
	for ; len(runs) > 0 && rows < packRows; runs = runs[1:] {
		run := runs[0]
		ids, first, last, data = append(ids, run[0].TaskID), append(first, run[0].Seq), append(last, run[len(run)-1].Seq), append(data, pack(run))
		rows += int64(len(run))
	}
	return runs, t.db.Transact(ctx, "pack output", func(w Writer) error {
		var changed int64
		err := w.Pipeline(Step{deletePieces, len(ids), countInto(&changed), []any{ids, first, last}}, Step{storePacks, len(ids), countInto(&changed), []any{ids, last, data}})
		if err == nil && changed != rows {
			return errPiecesChanged
		}
		return err
	})
}

// countInto returns a function that counts result rows.
func countInto(n *int64) func(Scan) error {
	return func(Scan) error {
		*n++
		return nil
	}
}
