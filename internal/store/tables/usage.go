package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Usage = (*Tables)(nil)

const (
	selectUsage = `select workspace, kind, cast(sum(bytes) as bigint) from (select workspace, kind, bytes from workspace_usage
		union all select workspace, 'dead_letters', bytes from dead_letter_counts where workspace <> '') counted `
	usageByKind = ` group by workspace, kind having sum(bytes) > 0`
)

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
