package tables

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Usage = (*Tables)(nil)

const (
	selectUsage = `select workspace, kind, cast(sum(bytes) as bigint) from workspace_usage `
	usageByKind = ` group by workspace, kind having sum(bytes) > 0`
)

var addEventBytes = &Bulk{
	Row:  `update task_counts set event_bytes = event_bytes + $2 where workspace = $1 and shard = (select min(shard) from task_counts where workspace = $1)`,
	Rows: `select task_count(c.w, 0, c.b) from unnest($1::text[], $2::bigint[]) as c (w, b)`,
}

// counted returns a copy of events whose last one marks the task's history as counted, and the bytes
// that the caller must pass to chargeEvents.
func counted(events []store.TaskEvent) (rows []store.TaskEvent, charge int64) {
	rows = slices.Clone(events)
	last := &rows[len(rows)-1]
	charge, last.Counted = last.Bytes-last.Counted, last.Bytes
	return rows, charge
}

// chargeEvents adds bytes of events to a workspace, as appendEvents does.
func chargeEvents(w Writer, workspace string, bytes int64) error {
	if bytes == 0 {
		return nil
	}
	_, err := w.Bulk(addEventBytes, 1, nil, []string{workspace}, []int64{bytes})
	return err
}

// UsageOf implements [store.Usage].
func (t *Tables) UsageOf(ctx context.Context, workspace string) (store.WorkspaceUsage, error) {
	if err := checkTexts(workspace); err != nil {
		return nil, err
	}
	all, err := t.usage(ctx, selectUsage+`where workspace = $1`+usageByKind, workspace)
	return all[workspace], err
}

// AllUsage implements [store.Usage].
func (t *Tables) AllUsage(ctx context.Context) (map[string]store.WorkspaceUsage, error) {
	return t.usage(ctx, selectUsage+usageByKind)
}

func (t *Tables) usage(ctx context.Context, query string, args ...any) (all map[string]store.WorkspaceUsage, err error) {
	err = t.db.Read(ctx, "read storage usage", func(r Reader) error {
		all = map[string]store.WorkspaceUsage{}
		return r.Query(query, args, func(scan Scan) error {
			var workspace, kind string
			var bytes int64
			err := scan(&workspace, &kind, &bytes)
			if all[workspace] == nil {
				all[workspace] = store.WorkspaceUsage{}
			}
			all[workspace][store.UsageKind(kind)] = bytes
			return err
		})
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}
