package gatewaytest

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// Deployment is two gateways whose workspaces an operator must create.
type Deployment struct {
	A, B  *Gateway
	Later atomic.Int64 // how far the store's clock is ahead, in ns
}

// NewDeployment starts a deployment on an embedded store, and creates the workspaces.
func NewDeployment(t *testing.T, workspaces ...string) *Deployment {
	t.Helper()
	return DeploymentOn(t, func(*gateway.Options, func() time.Time) {}, workspaces...)
}

// DeploymentOn is NewDeployment with a custom store for each gateway.
func DeploymentOn(t *testing.T, store func(*gateway.Options, func() time.Time), workspaces ...string) *Deployment {
	t.Helper()
	r := &Deployment{}
	redis := redistest.Aged(t)
	now := func() time.Time { return time.Now().Add(time.Duration(r.Later.Load())) }
	shared := SharedAt(t, now)
	ruled := func(o *gateway.Options) {
		o.AutoCreate = false
		store(o, now)
	}
	var starting sync.WaitGroup
	starting.Go(func() { r.A = Start(t, shared, ruled, WithRedis(t, redis.URL())) })
	starting.Go(func() { r.B = Start(t, shared, ruled, WithRedis(t, redis.URL())) })
	starting.Wait()
	if r.A == nil || r.B == nil {
		t.FailNow()
	}
	for _, name := range workspaces {
		r.Create(t, name)
	}
	return r
}

// Create creates a workspace on one gateway and waits for the other.
func (r *Deployment) Create(t *testing.T, name string) {
	t.Helper()
	if _, created, err := r.A.Router.Workspaces().Create(context.Background(), name, "test"); err != nil || !created {
		t.Fatalf("workspace %q was not created: %v", name, err)
	}
	testwait.Eventually(t, "the other gateway knows of "+name, func() bool {
		_, exists := r.B.Router.Workspaces().Check(name)
		return exists
	})
}

// User connects a window of a user who has a token for the workspaces, in the
// first of them.
func (r *Deployment) User(t *testing.T, g *Gateway, window string, workspaces ...string) (*Peer, error) {
	t.Helper()
	init := UserInit("u", window)
	init.Workspace = workspaces[0]
	return Dial(t, g.Addr, g.UserToken("u", workspaces...), init)
}

// AgentToken returns a token for the implementation echo, which is issued at the time of the store's clock.
func (r *Deployment) AgentToken(g *Gateway, workspace string) string {
	issued := time.Now().Add(time.Duration(r.Later.Load()))
	return g.Token(auth.Claims{Kind: auth.KindAgent, Workspaces: []string{workspace}, Impl: "echo", Spec: "*", IssuedAt: issued})
}

// Agent connects an agent of the implementation echo.
func (r *Deployment) Agent(t *testing.T, g *Gateway, workspace, spec string) *Peer {
	t.Helper()
	return MustDial(t, g.Addr, r.AgentToken(g, workspace), AgentInit(workspace, "echo", spec))
}

// Service connects a service, which may send to every workspace.
func (r *Deployment) Service(t *testing.T, g *Gateway) *Peer {
	t.Helper()
	token := g.Token(auth.Claims{Kind: auth.KindService, Workspaces: []string{"*"}, Impl: "i", Spec: "*"})
	return MustDial(t, g.Addr, token, &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_Service{Service: &aetherv1.ServiceIdentity{Implementation: "i", Specifier: "1"}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
	})
}
