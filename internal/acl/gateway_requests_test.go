//go:build integration

package acl_test

import (
	"regexp"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// requester connects a client of the workspace demo that can await replies.
func (g tenants) requester(t *testing.T, kind acl.Kind) *gatewaytest.Peer {
	t.Helper()
	claims, init := clientOf(t, kind, "requester", "demo")
	init.Extensions = []*aetherv1.ExtensionDeclaration{{Uri: "urn:aether:flow"}}
	return gatewaytest.MustDial(t, g.Addr, g.Token(claims), init)
}

func requestTo(to, text string) *aetherv1.SendMessage {
	m := gatewaytest.Chat(to, text, text)
	m.AwaitReply, m.Metadata = true, map[string]string{"correlation-id": text}
	return m
}

func (g tenants) addSendRule(t *testing.T, effect, principal, to string) {
	t.Helper()
	gatewaytest.AddRule(t, g.Gateway, policytest.Rule{Effect: effect, Principal: principal, Action: "send", Address: to, Grammar: "strict"})
}

func TestServicesRequestIsRejectedUntilARuleAllowsTheReply(t *testing.T) {
	t.Parallel()
	command := regexp.MustCompile(`may not reply to it: .* gateway rule add allow --principal '(.+)' --address '(.+)'$`)
	g := tenants{Gateway: gatewaytest.Start(t)}
	service, agent := g.requester(t, acl.Service), g.connect(t, acl.Agent, "1", "demo")
	for _, to := range []string{"ag::demo::bot::1", "tu::demo::bot::1", "ta::demo::one::7", "tb::demo::pool"} {
		service.Send(requestTo(to, "rejected"))
		denial := service.Error()
		rule := command.FindStringSubmatch(denial.GetMessage())
		if denial.GetCode() != "ERR_PERMISSION_DENIED" || rule == nil {
			t.Fatalf("a request to %s gets %v", to, denial)
		}
		g.addSendRule(t, "allow", rule[1], rule[2])
		if code := gatewaytest.SendCode(service, requestTo(to, "allowed")); code != "" {
			t.Errorf("after %q, a request fails with %s", rule[0], code)
		}
	}
	if first := string(agent.Message().GetPayload()); first != "allowed" {
		t.Errorf("the agent's first message is %q", first)
	}
}

func TestRequestIsRejectedOnlyIfItsReplyWouldBe(t *testing.T) {
	t.Parallel()
	g := tenants{Gateway: gatewaytest.Start(t)}
	g.connect(t, acl.Agent, "1", "other")
	g.addSendRule(t, "allow", "ag::demo::bot::*", "ag::other::bot::*")
	g.addSendRule(t, "deny", "ag::demo::mute::*", "us::bob::*")
	service, agent, user := g.requester(t, acl.Service), g.requester(t, acl.Agent), g.requester(t, acl.User)
	const denied = "ERR_PERMISSION_DENIED"
	for _, c := range []struct {
		name    string
		sender  *gatewaytest.Peer
		message *aetherv1.SendMessage
		want    string
	}{
		{"a service's plain send", service, gatewaytest.Chat("ag::demo::bot::1", "x", "x"), ""},
		{"a broadcast, whose receivers are unknown", service, requestTo("ga::demo", "x"), ""},
		{"an agent's request", agent, requestTo("ag::demo::bot::1", "x"), ""},
		{"a request to a user", agent, requestTo("us::bob::requester", "y"), ""},
		{"a rule that opens one direction", agent, requestTo("ag::other::bot::1", "z"), denied},
		{"a user's request", user, requestTo("ag::demo::bot::1", "x"), ""},
		{"a rule that denies the reply", user, requestTo("ag::demo::mute::1", "y"), denied},
	} {
		if code := gatewaytest.SendCode(c.sender, c.message); code != c.want {
			t.Errorf("%s: got %q, want %q", c.name, code, c.want)
		}
	}
}
