package gateway

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// watchAgentScoped polls the schema until it is final. It returns the router's check of agent-scoped ids.
func (g *Gateway) watchAgentScoped(o Options) func() *wireerr.Error {
	var final store.FinalSchema
	var notFinal atomic.Pointer[store.NotFinalError]
	poll := func(ctx context.Context) error {
		err := final.Require(ctx, o.Store.RequireFinal, store.EventsAndPermissionsSchema, "call.send, like any send with an agent-scoped id,")
		if notYet, ok := errors.AsType[*store.NotFinalError](err); ok {
			notFinal.Store(notYet)
			return nil
		}
		return err
	}
	g.Maintenance.Add(maintenance.Job{Name: "check whether call.send is available", Every: time.Second, AtStart: true, Run: poll})
	return func() *wireerr.Error {
		if final.Has(store.EventsAndPermissionsSchema) {
			return nil
		}
		if notYet := notFinal.Load(); notYet != nil {
			return wireerr.New(wireerr.NotImplemented, "%v", notYet)
		}
		return wireerr.New(wireerr.Unavailable, "the gateway has not read the version of the schema yet; the message is not stored")
	}
}
