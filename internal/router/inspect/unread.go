package inspect

import (
	"context"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Unread counts the matching events after a trigger's stored position. begun is false if it has none.
func (x *Inspector) Unread(ctx context.Context, t *topology.Trigger) (b Backlog, begun bool, err error) {
	b.Address = t.From.String()
	position, begun, err := x.o.Store.Position(ctx, store.TriggerPrefix+t.ID(), backlog.RouteKey(x.o.Placement.Of(b.Address), t.ID()))
	if err != nil || !begun {
		return b, false, err
	}
	b.Exact, err = x.scanPending(ctx, b.Address, consumed{from: int64(position) + 1}, func(v *envelope.View, _ int64) bool {
		if t.Mismatch(v.Topic, v.Source, v.Subject) == "" {
			b.Count++
		}
		return true
	})
	return b, true, err
}
