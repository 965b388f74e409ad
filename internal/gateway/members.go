package gateway

import (
	"context"

	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/cache"
)

// kindRefreshMembers asks a gateway to load the changed memberships from the store. The request
// carries no membership, so only the store can grant one.
const kindRefreshMembers = "members.refresh"

// announceMembers makes the handshake of a new member wait until every gateway knows the membership.
// Concurrent handshakes share one request. A gateway that does not respond in time is left to the
// store's feed.
func (g *Gateway) announceMembers() {
	members := g.Router.Members()
	g.Peers.Handle(kindRefreshMembers, func(ctx context.Context, _ []byte) []byte {
		ctx, cancel := context.WithTimeout(ctx, rpc.DefaultTimeout)
		defer cancel()
		_ = members.Refresh(ctx) // the cache logs failures of the store, and retries
		return nil
	})
	g.announcements = cache.NewLookups(0, func(ctx context.Context) error {
		g.Peers.CallAll(ctx, kindRefreshMembers, nil)
		return nil
	})
	members.SetAnnouncer(func(ctx context.Context) {
		if all, _ := g.Presence.Instances(); len(all) < 2 {
			return
		}
		ctx, cancel := context.WithTimeout(ctx, rpc.DefaultTimeout)
		defer cancel()
		_ = g.announcements.Lookup(ctx)
	})
}

// memberGrace returns the grace of users whose tokens have expired.
func (g *Gateway) memberGrace(o Options) workspace.Grace {
	grace := workspace.Grace{Period: o.MemberGrace, Revoked: g.Trust.UserRevoked}
	if o.GraceAwaitsFinal {
		grace.Applies = func(ctx context.Context) bool { // after a failure, the next refresh asks again
			return o.Store.RequireFinal(ctx, store.VersionDeadLetters, "the default of workspaces.member_grace") == nil
		}
	}
	return grace
}
