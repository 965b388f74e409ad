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

// watchAgentScoped returns the check with which the router admits a send that has an agent-scoped id. All replicas
// of an agent share such an id, so a call that moves to another replica does not send its message twice.
//
// A gateway of release 0.5.0 does not respect that scope. The check therefore rejects these sends until the schema is
// final, after which that release cannot use the database. A send must not wait for the database, so a periodic job
// reads the schema's version, and the check reads only that job's last result.
//
// Release 0.9.0 accepts such an id from a service or a user, and leaves it with the process. The check does the same until
// that release cannot use the database.
func (g *Gateway) watchAgentScoped(o Options) func() (forAll bool, err *wireerr.Error) {
	var final store.FinalSchema
	var notFinal atomic.Pointer[store.NotFinalError] // the reason for the sender; nil until a poll has found one
	poll := func(ctx context.Context) error {
		const feature = "call.send, like any send with an agent-scoped id,"
		// The later version comes first, so that a new gateway admits no send with a narrower scope than the others.
		err := final.Require(ctx, o.Store.RequireFinal, store.StableSchema, feature)
		if errors.As(err, new(*store.NotFinalError)) {
			err = final.Require(ctx, o.Store.RequireFinal, store.EventsAndPermissionsSchema, feature)
		}
		if notYet, ok := errors.AsType[*store.NotFinalError](err); ok {
			notFinal.Store(notYet)
			return nil // this is normal during an upgrade, and no failure of the job
		}
		return err
	}
	g.Maintenance.Add(maintenance.Job{Name: "check whether call.send is available", Every: time.Second, AtStart: true, Run: poll})
	return func() (bool, *wireerr.Error) {
		if final.Has(store.EventsAndPermissionsSchema) {
			return final.Has(store.StableSchema), nil
		}
		if notYet := notFinal.Load(); notYet != nil {
			return false, wireerr.New(wireerr.NotImplemented, "%v", notYet)
		}
		return false, wireerr.New(wireerr.Unavailable, "the gateway has not read the version of the schema yet; the message is not stored")
	}
}
