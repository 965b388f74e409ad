package tables

import (
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

var lockRevisions = &Bulk{
	Row:  `select id, rev from tasks where id = $1`,
	Rows: `select t.id, t.rev from unnest($1::text[]) as u (id), lateral (select id, rev from tasks where id = u.id for update) as t`,
}

// insertOutput locks the tasks of the writes with output, and stores that. It returns the ids without
// those whose revision has changed or whose first seq is taken.
func (ws taskWrites) insertOutput(w Writer, ids []string) ([]string, error) {
	var batches [][]store.TaskEvent
	_, err := w.Bulk(lockRevisions, len(ids), func(scan Scan) error {
		var id string
		var rev int64
		err := scan(&id, &rev)
		if err == nil && ws[id].Task.Rev == rev && len(ws[id].Output) > 0 {
			batches = append(batches, ws[id].Output)
		}
		return err
	}, ids)
	if err != nil {
		return nil, err
	}
	stored, err := insertBatches(w, batches)
	return slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return len(ws[id].Output) > 0 && !stored[id] }), err
}
