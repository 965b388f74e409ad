package gatewaytest

import (
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// Cluster is two gateways on one log, one store and one Redis.
type Cluster struct {
	Redis *testservices.RedisServer
	A, B  *Gateway
	Token string // covers every agent of the implementation echo
}

// NewCluster starts a cluster. The first change applies to the presence of A, and the second to that of B.
func NewCluster(t *testing.T, changes ...func(*redis.Options)) *Cluster {
	t.Helper()
	c := &Cluster{Redis: redistest.Aged(t)}
	shared := Shared(t)
	change := func(i int) []func(*redis.Options) { return changes[min(i, len(changes)):min(i+1, len(changes))] }
	var starting sync.WaitGroup
	starting.Go(func() { c.A = Start(t, shared, WithRedis(t, c.Redis.URL(), change(0)...)) })
	starting.Go(func() { c.B = Start(t, shared, WithRedis(t, c.Redis.URL(), change(1)...)) })
	starting.Wait()
	if c.A == nil || c.B == nil {
		t.FailNow()
	}
	c.Token = c.A.AgentToken("w", "echo")
	return c
}

// User connects the window us::u::1.
func (c *Cluster) User(t *testing.T, g *Gateway) *Peer {
	t.Helper()
	return MustDial(t, g.Addr, g.UserToken("u", "w"), UserInit("u", "1"))
}

// Agent connects an agent, in place of a predecessor if there is one.
func (c *Cluster) Agent(t *testing.T, g *Gateway, old *Peer) *Peer {
	t.Helper()
	init := AgentInit("w", "echo", "1")
	init.Delivery.MaxUnacked = 10_000
	init.ResumeSessionId = old.SessionID()
	return MustDial(t, g.Addr, c.Token, init)
}
