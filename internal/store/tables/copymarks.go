package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	copyMarkColumns = `generation, noted, noted_grown, copied, copied_grown, removed_below`
	selectCopyMark  = `select ` + copyMarkColumns + ` from copy_marks where part = $1`
	replaceCopyMark = `insert into copy_marks as m (part, ` + copyMarkColumns + `) values ($1, $2, $3, $4, $5, $6, $7)
		on conflict (part) do update set (` + copyMarkColumns + `) = ($2, $3, $4, $5, $6, $7)
		where (m.generation, m.noted, m.noted_grown, m.copied, m.copied_grown, m.removed_below) = ($8, $9, $10, $11, $12, $13)`
)

// CopyMark implements [store.Copies].
func (t *Tables) CopyMark(ctx context.Context, partition int) (m store.CopyMark, err error) {
	err = t.db.Read(ctx, "read a copy mark", func(r Reader) error {
		m = store.CopyMark{Partition: partition}
		_, err := one(r, selectCopyMark, []any{int64(partition)},
			&m.Generation, &m.Noted.Position, &m.Noted.Grown, &m.Copied.Position, &m.Copied.Grown, &m.RemovedBelow)
		return err
	})
	return m, err
}

// ReplaceCopyMark implements [store.Copies].
func (t *Tables) ReplaceCopyMark(ctx context.Context, from, to store.CopyMark, losses []store.Loss) error {
	args := []any{int64(to.Partition)}
	for _, m := range []store.CopyMark{to, from} {
		args = append(args, m.Generation, m.Noted.Position, m.Noted.Grown, m.Copied.Position, m.Copied.Grown, m.RemovedBelow)
	}
	return t.db.Transact(ctx, "move a copy mark", func(w Writer) error {
		changed, err := w.Exec(replaceCopyMark, args...)
		if err != nil {
			return err
		}
		if changed == 0 {
			return store.ErrMarkMoved
		}
		return t.addLosses(w, losses)
	})
}
