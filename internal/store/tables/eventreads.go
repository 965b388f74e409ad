package tables

import (
	"context"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// eventPage selects the task's last seq with each row of a page. The first and the last row may be packs that
// reach beyond the page.
func eventPage(id, after string) string {
	return strings.NewReplacer("ID", id, "AFTER", after, "END", after+" + cast($4 as bigint)").Replace(
		`(select max(seq) from task_events where task_id = ID), ` + eventColumns + ` from task_events
		where task_id = ID and seq > AFTER and seq <= coalesce((select min(seq) from task_events where task_id = ID and seq >= END), END)
			and bytes < (select bytes from task_events where task_id = ID and seq > AFTER order by seq limit 1) + cast($5 as bigint)
		order by seq`)
}

// selectEvents returns the cursor's index with each row of its eventPage.
var selectEvents = &Bulk{
	Row: `select $1, ` + eventPage("$2", "$3"),
	Rows: `select c.i, e.* from unnest($1::bigint[], $2::text[], $3::bigint[]) as c (i, id, after),
		lateral (select ` + eventPage("c.id", "c.after") + ` offset 0) as e`,
}

// ReadTaskEvents implements [store.TaskEvents].
func (t *Tables) ReadTaskEvents(ctx context.Context, cursors []store.TaskCursor, limit, maxBytes int) ([]store.TaskEventPage, error) {
	pages, err := t.readEventRows(ctx, cursors, limit, maxBytes)
	for i := range pages {
		page, rows := &pages[i], pages[i].Events
		if !slices.ContainsFunc(rows, isPacked) {
			continue
		}
		page.Events = nil
		if err := eachEvent(rows, cursors[i].After, func(e *store.TaskEvent) bool {
			if n := len(page.Events); n > 0 && (n >= limit || e.Bytes-page.Events[0].Bytes >= int64(maxBytes)) {
				page.More = true
				return false
			}
			page.Events = append(page.Events, *e)
			return true
		}); err != nil {
			return nil, err
		}
	}
	return pages, err
}

// readEventRows is [Tables.ReadTaskEvents] with packs as they are stored.
func (t *Tables) readEventRows(ctx context.Context, cursors []store.TaskCursor, limit, maxBytes int) ([]store.TaskEventPage, error) {
	n := len(cursors)
	indexes, ids, after := make([]int64, n), make([]string, n), make([]int64, n)
	for i, c := range cursors {
		indexes[i], ids[i], after[i] = int64(i), c.TaskID, c.After
	}
	if err := checkTexts(ids...); err != nil {
		return nil, err
	}
	var pages []store.TaskEventPage
	err := t.db.Read(ctx, "read task events", func(r Reader) error {
		pages = make([]store.TaskEventPage, n)
		return t.readByKey(r, Step{selectEvents, n, func(scan Scan) error {
			var i, last int64
			e, err := scanEvent(scan, &i, &last)
			pages[i] = store.TaskEventPage{Events: append(pages[i].Events, e), More: e.Seq < last}
			return err
		}, []any{indexes, ids, after, int64(max(limit, 1)), int64(max(maxBytes, 1))}})
	})
	if err != nil {
		return nil, err
	}
	return pages, nil
}

// readByKey runs a read with the fixed plan of [Writer.Pipeline]. PostgreSQL would otherwise plan it each time,
// which costs several times as much as the read.
func (t *Tables) readByKey(r Reader, s Step) error {
	if w, ok := r.(Writer); ok && t.o.Lateral {
		return w.Pipeline(s)
	}
	_, err := r.Bulk(s.Bulk, s.N, s.Row, s.Args...)
	return err
}

const selectPayloads = `select id, (select payload from tasks where id = c.id) from (select id,
	sum(octet_length(payload) + (select bytes from task_events where task_id = tasks.id order by seq desc limit 1))
		over (order by created_at desc, id desc) as total from tasks `

// CallContents implements [store.CallHistories].
func (t *Tables) CallContents(ctx context.Context, ids []string, maxBytes int) (map[string]store.CallContent, error) {
	const what = "read the contents of calls"
	contents := map[string]store.CallContent{}
	if err := checkTexts(ids...); err != nil || len(ids) == 0 {
		return contents, err
	}
	q := &taskQuery{}
	t.amongMany(q, "id", ids)
	query := q.text(selectPayloads, ") as c where total <= cast("+q.arg(int64(maxBytes))+" as bigint)")
	calls, err := readRows(ctx, t, what, query, q.args, func(c *store.Task) []any { return []any{&c.ID, &c.Payload} })
	if err != nil || len(calls) == 0 {
		return contents, err
	}
	var rows map[string][]store.TaskEvent
	q, ids = &taskQuery{}, nil
	for i := range calls {
		id := calls[i].ID
		ids = append(ids, id)
		contents[id] = store.CallContent{Payload: calls[i].Payload, Events: func(take func(*store.TaskEvent) bool) error { return eachEvent(rows[id], 0, take) }}
	}
	t.amongMany(q, "task_id", ids)
	return contents, t.db.Read(ctx, what, func(r Reader) error {
		rows = map[string][]store.TaskEvent{}
		return r.Query(q.text("select "+eventColumns+" from task_events ", " order by task_id, seq"), q.args, func(scan Scan) error {
			e, err := scanEvent(scan)
			rows[e.TaskID] = append(rows[e.TaskID], e)
			return err
		})
	})
}

// amongMany adds an "in" condition. With arrays, all lengths share one prepared statement, and the subquery keeps
// the planner from scanning the table for a long list.
func (t *Tables) amongMany(q *taskQuery, column string, values []string) {
	if t.o.Lateral {
		q.where = append(q.where, column+" = any(array(select unnest("+q.arg(values)+"::text[])))")
	} else {
		among(q, column, " in ", values)
	}
}
