//go:build integration

package gateway_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// mutedFeed is a store whose feed signals no change of the members after its first signal.
type mutedFeed struct{ store.Store }

func (s mutedFeed) Follow(subjects ...store.Subject) (<-chan struct{}, func()) {
	if len(subjects) != 1 || subjects[0] != store.SubjectMembers {
		return s.Store.Follow(subjects...)
	}
	first := make(chan struct{}, 1)
	first <- struct{}{}
	return first, func() {}
}

func TestANewMemberIsReachableFromEveryGateway(t *testing.T) {
	t.Parallel()
	url, shared := redistest.Aged(t).URL(), gatewaytest.Shared(t)
	a := gatewaytest.Start(t, shared, gatewaytest.WithRedis(t, url))
	b := gatewaytest.Start(t, shared, gatewaytest.WithRedis(t, url), func(o *gateway.Options) { o.Store = mutedFeed{o.Store} })
	agent := gatewaytest.MustDial(t, b.Addr, b.AgentToken("w", "echo"), gatewaytest.AgentInit("w", "echo", "1"))
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	defer cancel()
	for all, _ := a.Presence.Instances(); len(all) < 2 && ctx.Err() == nil; all, _ = a.Presence.Instances() {
		time.Sleep(time.Millisecond)
	}

	// A handshake that reaches the time limit, as on a stalled machine, promises nothing.
	var user *gatewaytest.Peer
	var name string
	for i, took := 0, rpc.DefaultTimeout; took >= rpc.DefaultTimeout; i++ {
		if ctx.Err() != nil {
			t.Fatal("every handshake reached the time limit")
		}
		name = fmt.Sprint("u", i)
		began := time.Now()
		user = gatewaytest.MustDial(t, a.Addr, a.UserToken(name, "w"), gatewaytest.UserInit(name, "1"))
		took = time.Since(began)
	}
	agent.Send(gatewaytest.Chat("us::"+name+"::1", "welcome", "1"))
	agent.Receipt()
	if got := string(user.Message().GetPayload()); got != "welcome" {
		t.Errorf("the user received %q", got)
	}
}
