package gateway

import (
	"context"

	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// backlogs gives the launcher access to the backlog index.
type backlogs struct {
	router    *router.Router
	mailboxes interface {
		store.Mailboxes
		store.Retries
	}
}

func (m backlogs) Losses(ctx context.Context, identity string) (most int, err error) {
	rows, err := m.mailboxes.Retries(ctx, identity)
	for i := range rows {
		most = max(most, retry.Losses(&rows[i]))
	}
	return most, err
}

func (m backlogs) Unread(ctx context.Context, addresses []string) (unread, unknown map[string]bool, err error) {
	return m.router.NeedConsumers(ctx, addresses)
}

func (m backlogs) Waiting(ctx context.Context, prefix, after string, limit int) ([]string, error) {
	if after == "" { // the first page
		if err := m.router.FlushIndex(ctx); err != nil {
			return nil, err
		}
	}
	return m.mailboxes.WaitingAddresses(ctx, prefix, after, limit)
}

func (m backlogs) ReadAt(ctx context.Context, identity string) (position uint64, ok bool, err error) {
	return m.router.Inspector().ProgressOf(ctx, identity)
}
