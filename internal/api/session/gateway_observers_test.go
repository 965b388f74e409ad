//go:build integration

package session_test

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// An observing worker sees the jobs of others, and its own once. A pool declared without observers
// has none.
func TestObserversThatWork(t *testing.T) {
	t.Parallel()
	secret, err := address.Parse("tb::w::secret")
	if err != nil {
		t.Fatal(err)
	}
	g := gatewaytest.Start(t, func(o *gateway.Options) {
		o.Topics = []topology.Topic{{Address: secret, Settings: topology.Defaults(), Given: map[string]bool{"observers": true}}}
	})
	gatewaytest.AddRule(t, g, policytest.Rule{Effect: "allow", Principal: "tu::w::i::1", Action: "observe", Address: "tb::w::*", Grammar: "strict"})
	worker := gatewaytest.MustDial(t, g.Addr, g.Token(auth.Claims{Kind: auth.KindTask, Workspaces: []string{"w"}, Impl: "i", Spec: "*"}), &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: "w", Implementation: "i", UniqueSpecifier: "1"}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT, Filters: []*aetherv1.TopicFilter{subjectFilter("tb")}},
	})
	from := bridge(t, g)
	for _, to := range []string{"tb::w::i", "tb::w::j", "tb::w::secret", "tb::w::i", "tb::w::j"} {
		sendSubject(t, from, to, "", to)
	}
	got := map[string]int{}
	for range 4 {
		got[string(worker.Message().GetPayload())]++
	}
	sendSubject(t, from, "tu::w::i::1", "", "last")
	for {
		text := string(worker.Message().GetPayload())
		if text == "last" {
			break
		}
		got[text]++
	}
	if got["tb::w::i"] != 2 || got["tb::w::j"] != 2 || len(got) != 2 {
		t.Errorf("got %v", got)
	}
}

// A user who switches workspaces keeps observing what a rule allows, without a gap.
func TestObserversThatMove(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	gatewaytest.AddRule(t, g, policytest.Rule{Effect: "allow", Principal: "us::u::1", Action: "observe", Address: "tb::a::i", Grammar: "strict"})
	init := gatewaytest.UserInit("u", "1")
	init.Workspace = "a"
	init.Delivery.Filters = []*aetherv1.TopicFilter{subjectFilter("tb")}
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "a", "b"), init)
	from := bridge(t, g)
	sendSubject(t, from, "tb::a::i", "", "1")
	var seen []string
	note := func(m *aetherv1.DownstreamMessage) {
		if m.GetMsg() != nil {
			seen = append(seen, string(m.GetMsg().GetPayload()))
		}
	}
	for _, ws := range []string{"b", "a", "b"} {
		if code := switched(t, user, ws, note); code != "" {
			t.Fatal(code)
		}
	}
	sendSubject(t, from, "tb::a::i", "", "2")
	for len(seen) < 2 {
		seen = append(seen, string(user.Message().GetPayload()))
	}
	if seen[0] != "1" || seen[1] != "2" {
		t.Errorf("got %q", seen)
	}
}
