package tables

import (
	"cmp"
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Losses = (*Tables)(nil)

const addLoss = `insert into message_losses (kind, workspace, messages, found_at) values ($1, $2, $3, $4)
	on conflict (kind, workspace) do update set messages = message_losses.messages + excluded.messages, found_at = excluded.found_at`

// AddLosses implements [store.Losses].
func (t *Tables) AddLosses(ctx context.Context, list []store.Loss) error {
	return t.db.Transact(ctx, "record lost messages", func(w Writer) error { return t.addLosses(w, list) })
}

// addLosses writes in one order, so that two transactions cannot wait for each other.
func (t *Tables) addLosses(w Writer, list []store.Loss) error {
	byKey := func(a, b store.Loss) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Workspace, b.Workspace))
	}
	for _, loss := range slices.SortedFunc(slices.Values(list), byKey) {
		_, err := w.Exec(addLoss, string(loss.Kind), loss.Workspace, loss.Messages, t.now())
		if err != nil {
			return err
		}
	}
	return nil
}

// Losses implements [store.Losses].
func (t *Tables) Losses(ctx context.Context) ([]store.Loss, error) {
	const query = `select kind, workspace, messages, found_at from message_losses order by found_at desc, kind, workspace`
	return readRows(ctx, t, "list lost messages", query, nil, func(l *store.Loss) []any {
		return []any{(*string)(&l.Kind), &l.Workspace, &l.Messages, &l.FoundMS}
	})
}
