//go:build integration

package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

var companyAgents = []string{"ag::*::account::{user}", "*::team::{role}", "*::payroll"}

// company is a gateway with two identity providers, whose tokens are for the workspaces shop and lab.
type company struct {
	t              *testing.T
	g              *process
	dir            string
	staff, partner *fakeProvider
}

func startCompany(t *testing.T) *company {
	const provider = `    - issuer: https://id.example.com
      audiences: [api]
      workspaces: [shop, lab]
      claims: {roles: roles}
      rules: [{when: {groups: shop-hr}, workspaces: [shop], roles: [hr]}]
`
	c := &company{t: t, dir: t.TempDir(), partner: newFakeProvider(t, provider+"      user_namespace: partner\n")}
	c.staff = newFakeProvider(t, "auth:\n  providers:\n"+provider+string(a2atest.Must(os.ReadFile(c.partner.config))(t)))
	env := []string{"AETHER_AUTH_USER_AGENTS=" + strings.Join(companyAgents, ",")}
	c.g = launch(t, env, "dev", "--config", c.staff.config, "--data-dir", c.dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
	return c
}

func (c *company) run(line string) string {
	return strings.TrimSpace(succeed(c.t, nil, append(strings.Fields(line), "--data-dir", c.dir)...))
}

func (c *company) token(from *fakeProvider, claims string) string {
	return from.sign(c.t, "first", `{"aud":"api"}`, claims)
}

// serve connects an agent with a card, which completes every call.
func (c *company) serve(workspace, implementation, specifier string) {
	agent := a2atest.Must(client.Connect(c.t.Context(), client.Options{
		Addr: c.g.grpc, Identity: client.Agent(workspace, implementation, specifier), Card: &client.Card{Description: "It answers."},
		Token: c.run("token create --kind agent --spec * --workspace " + workspace + " --impl " + implementation),
	}))(c.t)
	var serving sync.WaitGroup
	c.t.Cleanup(serving.Wait)
	serving.Go(func() {
		defer agent.Close(c.t.Context())
		agent.Serve(c.t.Context(), func(context.Context, *client.Call) error { return nil })
	})
}

func TestEachUserReachesHerOwnAgentWithoutARule(t *testing.T) {
	t.Parallel()
	const atOnce = 16
	c, users := startCompany(t), testtier.Size(32, 20_000)
	agentToken := c.run("token create --kind agent --spec * --workspace shop --impl account")
	visit := func(id, neighbour string) error {
		ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
		defer cancel()
		agent, agentErr := client.Connect(ctx, client.Options{Addr: c.g.grpc, Identity: client.Agent("shop", "account", id), Token: agentToken})
		user, userErr := client.Connect(ctx, client.Options{Addr: c.g.grpc, Identity: client.User(id, "tab"), Workspace: "shop", Token: c.token(c.staff, `{"sub":"`+id+`"}`)})
		if err := errors.Join(agentErr, userErr); err != nil {
			return err
		}
		defer agent.Close(ctx)
		defer user.Close(ctx)
		if _, err := user.Send(ctx, "ag::shop::account::"+neighbour, nil); client.CodeOf(err) != client.CodePermissionDenied {
			return fmt.Errorf("the send to her neighbour's agent: %v", err)
		}
		if _, err := user.Send(ctx, agent.Address(), nil); err != nil {
			return err
		}
		m, err := agent.Receive(ctx)
		if err != nil || m.Source != user.Address() {
			return fmt.Errorf("her agent receives %+v, %v", m, err)
		}
		m.Ack()
		return nil
	}
	var visits sync.WaitGroup
	for first := range atOnce {
		visits.Go(func() {
			for i := first; i < users && !t.Failed(); i += atOnce {
				if err := visit(fmt.Sprint("u", i), fmt.Sprint("u", i+1)); err != nil {
					t.Errorf("user %d: %v", i, err)
				}
			}
		})
	}
	visits.Wait()
	if rules := c.run("rule list --timeout 1m"); strings.Contains(rules, "allow") {
		t.Errorf("the gateway has stored rules:\n%s", rules)
	}
}

var (
	probedInstance = regexp.MustCompile(`(ag|tu|ta)(::|/)shop`)
	deniedAgent    = regexp.MustCompile(`auth\.user_agents|only to other users|a call rule denies|there is no (such )?agent`)
	otherRefusal   = regexp.MustCompile(`^(401|403|429|5..) |DENIED|RATE_LIMIT`)
)

// wantOracle makes each request of the tables in closedagents_test.go to one instance of an agent, or to its pool.
func (v *visitor) wantOracle(peer *gatewaytest.Peer, user policytest.User, rules []policytest.Rule, instance string) {
	name, specifier, _ := strings.Cut(instance, "::")
	aim := strings.NewReplacer("shop", user.Workspace, "IMPL::1", instance, "IMPL/1", name+"/"+specifier, "IMPL", name).Replace
	check := func(request, got string) {
		to := aim("tb::shop::IMPL")
		if found := probedInstance.FindStringSubmatch(request); found != nil {
			to = aim(found[1] + "::shop::IMPL::1")
		}
		if want := user.Reaches(to, companyAgents, rules); deniedAgent.MatchString(got) == want || want && otherRefusal.MatchString(got) {
			v.t.Errorf("%+v may reach %s: %t; %s: %.300s", user, to, want, aim(request), got)
		}
	}
	for _, requests := range reachingRequests {
		for _, request := range requests {
			if !strings.Contains(request, `"agent":"IMPL"`) { // that stands for an entry of her list
				check(request, v.fetch(aim(request)))
			}
			if direct := strings.Replace(request, `"IMPL"`, `"ag::shop::IMPL::1"`, 1); direct != request {
				check(direct, v.fetch(aim(direct)))
			}
		}
	}
	for member, frames := range reachingFrames {
		for _, frame := range frames {
			check(frame, v.exchange(peer, member, aim(frame)))
		}
	}
	for _, request := range listingRequests {
		want := user.Reaches(aim("ag::shop::IMPL::1"), companyAgents, rules)
		if got := v.fetch(aim(request)); strings.Contains(got, strings.TrimSuffix(instance, "::1")) != want {
			v.t.Errorf("%+v sees %s: %t; %s", user, instance, want, got)
		}
	}
}

func TestEveryEntranceAppliesPlaceholdersAndRoles(t *testing.T) {
	t.Parallel()
	c := startCompany(t)
	instances := []string{"account::ann", "account::partner:ann", "team::hr", "team::partner:hr", "payroll::1"}
	for _, instance := range instances {
		name, specifier, _ := strings.Cut(instance, "::")
		c.serve("shop", name, specifier)
		c.serve("lab", name, specifier)
	}
	rules := []policytest.Rule{
		{Effect: "allow", Principal: "role::hr", Action: "call", Address: "tb::*::payroll", Grammar: "strict"},
		{Effect: "deny", Principal: "us::ann::*", Action: "call", Address: "tb::lab::*", Grammar: "strict"},
	}
	for _, r := range rules {
		c.run("rule add " + r.Effect + " --action call --timeout 1m --principal " + r.Principal + " --address " + r.Address)
	}
	for i, person := range []struct{ token, id, workspace, role string }{
		{c.token(c.staff, `{"sub":"ann","roles":["hr"]}`), "ann", "shop", "hr"},
		{c.token(c.staff, `{"sub":"ann","roles":["hr"]}`), "ann", "lab", "hr"},
		{c.token(c.staff, `{"sub":"ann"}`), "ann", "shop", ""},
		{c.token(c.partner, `{"sub":"ann","roles":["hr"]}`), "partner:ann", "shop", "partner:hr"},
		{c.token(c.staff, `{"sub":"bob","groups":["shop-hr"]}`), "bob", "shop", "hr"},
		{c.token(c.staff, `{"sub":"bob","groups":["shop-hr"]}`), "bob", "lab", ""},
		{c.token(c.staff, `{"sub":"*","roles":["*","hr::*","x::hr","x hr","partner:hr"]}`), "%2A", "shop", ""},
		{c.token(c.staff, `{"sub":"{user}","roles":["{role}","ann"]}`), "{user}", "shop", ""},
	} {
		init := gatewaytest.UserInit(person.id, fmt.Sprint(i))
		init.Workspace, init.Extensions = person.workspace, []*aetherv1.ExtensionDeclaration{{Uri: "urn:aether:tasks"}, {Uri: "urn:aether:calls"}}
		v, peer := &visitor{t: t, g: c.g, token: person.token, requests: 1000 * i}, gatewaytest.MustDial(t, c.g.grpc, person.token, init)
		user := policytest.User{ID: person.id, Workspace: person.workspace, Roles: map[string][]string{person.workspace: {person.role}}}
		for _, instance := range instances {
			v.wantOracle(peer, user, rules, instance)
		}
		if i == 0 {
			v.token, user.Roles = c.token(c.staff, `{"sub":"ann"}`), nil
			peer.Reauthenticate(v.token)
			v.wantOracle(peer, user, rules, "payroll::1")
		}
	}

	for flags, want := range map[string]string{"--role x --role hr": "\nallowed", "--role x": "\nrefused"} {
		if got := c.run("rule explain us::eve::1 tb::shop::payroll --timeout 1m " + flags); !strings.Contains(got, want) || !strings.Contains(got, "role::hr") {
			t.Errorf("rule explain %s: %s", flags, got)
		}
	}
	token := c.token(c.partner, `{"sub":"bob","groups":["shop-hr"],"roles":["x"]}`)
	if got := c.run("token inspect --config " + c.staff.config + " " + token); !strings.Contains(got, "in lab: partner:x") || !strings.Contains(got, "in shop: hr, partner:x") {
		t.Errorf("token inspect: %s", got)
	}
}
