//go:build integration

package hosts

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/stats"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// connections counts the open connections of a process.
type connections struct{ atomic.Int64 }

func (*connections) TagRPC(ctx context.Context, _ *stats.RPCTagInfo) context.Context { return ctx }

func (*connections) TagConn(ctx context.Context, _ *stats.ConnTagInfo) context.Context { return ctx }
func (*connections) HandleRPC(context.Context, stats.RPCStats)                         {}

func (c *connections) HandleConn(_ context.Context, event stats.ConnStats) {
	if _, begins := event.(*stats.ConnBegin); begins {
		c.Add(1)
	} else {
		c.Add(-1)
	}
}

// startCountedHost returns a host, and a check of its agents' connections.
func (s scene) startCountedHost(setup hostSetup) (h *host, wantConnections func(int64)) {
	var open connections
	setup.Client.DialOptions = append(setup.Client.DialOptions, grpc.WithStatsHandler(&open))
	return s.startHost("host", setup), func(want int64) {
		s.Helper()
		if n := open.Load() - 1; n != want { // the host has one of its own
			s.Errorf("the agents have %d connections, want %d", n, want)
		}
	}
}

func TestAgentsShareConnectionsAndReplaceThem(t *testing.T) {
	inScene(t, world.Options{Gateways: 1}, func(s scene) {
		h, wantConnections := s.startCountedHost(hostSetup{})
		agents := numbered("c", 70)
		s.send("add", agents...)
		s.within(atOnce, "the messages", h.handled.has(70))
		wantConnections(2)
		time.Sleep(2 * time.Second)
		h.process.ResetConnections()
		s.send("add", agents...)
		s.within(3*time.Second, "the messages after the reset", h.handled.has(140))
		wantConnections(2)
		s.want("the launches", &h.created, agents...)
		time.Sleep(2 * idle)
		wantConnections(0)
	})
}

// stallingStream stops reading at the first message with the subject "stall", until its test ends.
type stallingStream struct {
	grpc.ClientStream
	ctx context.Context
}

func (st stallingStream) RecvMsg(m any) error {
	err := st.ClientStream.RecvMsg(m)
	frame := m.(*aetherv1.DownstreamMessage)
	if slices.ContainsFunc(append(frame.GetBatch(), frame), func(f *aetherv1.DownstreamMessage) bool { return f.GetMsg().GetSubject() == "stall" }) {
		<-st.ctx.Done()
	}
	return err
}

func TestStalledAgentsDelayNoOtherOnTheirConnection(t *testing.T) {
	inScene(t, world.Options{Gateways: 1}, func(s scene) {
		stall := func(ctx context.Context, desc *grpc.StreamDesc, conn *grpc.ClientConn, method string, open grpc.Streamer, opts ...grpc.CallOption) (grpc.ClientStream, error) {
			st, err := open(ctx, desc, conn, method, opts...)
			return stallingStream{st, s.Context()}, err
		}
		var setup hostSetup
		setup.Client.DialOptions = []grpc.DialOption{grpc.WithStreamInterceptor(stall)}
		h, wantConnections := s.startCountedHost(setup)
		s.send("block", "blocked")
		s.send("stall", "deaf")
		s.send("add", "ann")
		s.within(atOnce, "the first messages", h.handled.has(2))
		for range 12 { // more than the window of a connection, for each agent
			for _, specifier := range []string{"blocked", "deaf"} {
				_, err := s.boss.Send(s.Context(), carts+specifier, make([]byte, 512<<10))
				s.check(err)
			}
		}
		time.Sleep(atOnce)
		s.send("add", "ann", "new")
		s.within(atOnce, "the other agents", h.handled.has(4))
		wantConnections(1)
	})
}

func TestHostedAgentReadsItsConfigOnDemand(t *testing.T) {
	inScene(t, world.Options{Gateways: 1}, func(s scene) {
		admin := s.w.Host("admin").MustConnect(client.Options{Identity: client.Agent(world.Workspace, "cart", "admin")})
		local, global := admin.Keys(client.KeySpace{}), admin.Keys(client.KeySpace{Scope: client.ScopeGlobal})
		s.check(local.Put(s.Context(), "model", []byte("small"), 0))
		s.check(global.Put(s.Context(), "region", []byte("eu"), 0))
		_, _, err := local.AddMember(s.Context(), "a set", []byte("x"), 0)
		s.check(err)
		sessions := make(chan *client.Client, 2)
		s.startHost("host", hostSetup{HostOptions: agent.HostOptions{Client: client.Options{
			OnSession: func(_ context.Context, c *client.Client) { sessions <- c },
		}}})
		s.w.Database.TakeCalls()
		s.send("add", "ann")
		ann := <-sessions
		time.Sleep(atOnce)
		if calls := s.w.Database.TakeCalls(); calls["read a snapshot of keys"]+calls["list keys"] > 0 {
			s.Errorf("the launch has read keys: %v", calls)
		}
		for range 2 {
			config, err := ann.Config(s.Context())
			s.check(err)
			if len(config.Workspace) != 1 || string(config.Workspace["model"]) != "small" || string(config.Global["region"]) != "eu" ||
				config.Truncated || config.Task["specifier"] != "ann" {
				s.Errorf("the configuration is %+v", config)
			}
			s.check(local.Put(s.Context(), "too large", make([]byte, 512<<10), 0)) // it does not change during a session
		}
		s.send("add", "bob")
		config, err := (<-sessions).Config(s.Context())
		if err != nil || !config.Truncated || len(config.Workspace) != 1 {
			s.Errorf("with a large key: %d keys, truncated: %t, %v", len(config.Workspace), config.Truncated, err)
		}
	})
}
