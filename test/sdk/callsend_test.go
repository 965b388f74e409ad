//go:build integration

package sdk_test

import (
	"context"
	"reflect"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/versionzero"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestCallSendWaitsOutAnOutageWithoutItsWorker(t *testing.T) {
	t.Parallel()
	var log *streamstest.Memory
	g := gatewaytest.Start(t, gatewaytest.Shared(t), func(o *gateway.Options) {
		log = streamstest.NewMemory(o.Placement.Partitions)
		o.Driver, o.PublishTimeout = log.Driver(), 200*time.Millisecond
	})
	ctx := gatewaytest.Within(t, testtier.HangGuard)
	user := connect(t, client.Options{Addr: g.Addr, Token: g.UserToken("ann", "w"), Identity: client.User("ann", "1")})
	var released atomic.Int32
	handler := func(ctx context.Context, call *client.Call) error {
		err := call.Send(ctx, "paid", user.Address(), nil, client.WithFailFast())
		if call.Released() && released.Add(1) == 2 {
			log.Refuse(false)
		}
		return err
	}
	var agents []*client.Client
	for name, serving := range map[string]context.Context{"strict": ctx, "version0": versionzero.With(ctx)} {
		agent := connect(t, client.Options{Addr: g.Addr, Token: g.AgentToken("w", name), Identity: client.Agent("w", name, "1")})
		go agent.Serve(serving, handler, client.ServeResumable())
		agents = append(agents, agent)
	}
	// Calls do not need the log, so the gateway is unavailable only for Call.Send.
	log.Refuse(true)
	log.Drop()
	var answers []*client.Answer
	for _, agent := range agents {
		answer, err := user.Call(ctx, agent.Address(), "pay")
		if err != nil {
			t.Fatal(err)
		}
		answers = append(answers, answer)
	}
	for _, answer := range answers {
		if _, err := answer.Text(ctx); err != nil {
			t.Fatal(err)
		}
		receive(t, user).Ack()
	}
	nothing(t, user)
}

func TestMetricReachesTheBridgeWithItsWorkspace(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	bridge := connect(t, client.Options{Addr: g.Addr, Token: g.Token(workspaces(auth.KindMetricsBridge, "", "*")), Identity: client.MetricsBridge("main")})
	agent := connect(t, client.Options{Addr: g.Addr, Token: g.AgentToken("w", "scale"), Identity: client.Agent("w", "scale", "1")})
	want := client.MetricData{Entries: []client.MetricEntry{{Name: "kg", Kind: "gauge", Qty: 2.5}}, Metadata: map[string]string{"hall": "2"}, TraceID: "t"}
	if _, err := agent.SendMetric(t.Context(), want); err != nil {
		t.Fatal(err)
	}
	want.Metadata["workspace"] = "w"
	if got, err := receive(t, bridge).Metric(); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, %v; want %+v", got, err, want)
	}
}

func TestBridgeGetsOnlyTheMetricsOfItsWorkspaces(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	bridge := func(name string, scope ...string) *client.Client {
		return connect(t, client.Options{Addr: g.Addr, Token: g.Token(workspaces(auth.KindMetricsBridge, "", scope...)), Identity: client.MetricsBridge(name)})
	}
	scoped, unscoped := bridge("scoped", "own"), bridge("unscoped")
	expect := func(c *client.Client, workspace string) {
		t.Helper()
		if got, err := receive(t, c).Metric(); err != nil || got.Metadata["workspace"] != workspace {
			t.Errorf("got %+v, %v; want a metric of %s", got, err, workspace)
		}
	}
	for _, workspace := range []string{"other", "own"} {
		agent := connect(t, client.Options{Addr: g.Addr, Token: g.AgentToken(workspace, "scale"), Identity: client.Agent(workspace, "scale", "1")})
		if _, err := agent.SendMetric(t.Context(), client.MetricData{Entries: []client.MetricEntry{{Name: "kg", Qty: 1}}}); err != nil {
			t.Fatal(err)
		}
		expect(unscoped, workspace)
	}
	expect(scoped, "own")
}
