//go:build integration

package acl_test

import (
	"regexp"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func TestDenialNamesTheRuleThatOpensAServiceOrBridge(t *testing.T) {
	t.Parallel()
	command := regexp.MustCompile(`gateway rule add allow --principal '(.+)' --address '(.+)'$`)
	g := tenants{Gateway: gatewaytest.Start(t)}
	for _, kind := range []acl.Kind{acl.Agent, acl.UniqueTask, acl.Task, acl.Service, acl.WorkflowEngine, acl.User} {
		p := g.connect(t, kind, "1", "demo")
		for _, to := range []string{"sv::web::", "br::web::"} {
			p.Send(gatewaytest.Chat(to+"1", "x", "x"))
			denial := p.Error().GetMessage()
			rule := command.FindStringSubmatch(denial)
			if (rule == nil) != (kind == acl.User) {
				t.Errorf("%s reads %q", kind, denial)
			}
			if rule == nil {
				continue
			}
			gatewaytest.AddRule(t, g.Gateway, policytest.Rule{Effect: "allow", Principal: rule[1], Action: "send", Address: rule[2], Grammar: "strict"})
			if code := gatewaytest.SendCode(p, gatewaytest.Chat(to+"2", "x", "x")); code != "" {
				t.Errorf("after %q, a send to another replica fails with %s", rule[0], code)
			}
		}
	}
}
