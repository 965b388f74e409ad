//go:build integration

package httpproxy

import (
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/api/proxy"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func (s *site) user(name string) *client.Client {
	return s.connect(s.near, client.Options{Identity: client.User(name, "1"), Token: s.near.UserToken(name, "shop")})
}

func TestWhoMayCall(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		s.serve("search", say("ok"))
		s.connect(s.far, client.Options{Identity: client.Agent("shop", "web", "1"), Token: s.far.AgentToken("shop", "web"), HTTPHandler: say("ok")})
		agent, stranger, user := s.agent("shop", "caller"), s.agent("other", "caller"), s.user("alice")
		service := s.serve("peer", say("ok"))
		check := func(c *client.Client, target string, want client.Code) {
			t.Helper()
			if got, err := s.get(c, target, "/"); want == "" && got != "ok" || want != "" && client.CodeOf(err) != want {
				t.Errorf("%s calls %s: %q, %v; want %q", c.Address(), target, got, err, want)
			}
		}
		const denied = client.CodePermissionDenied
		for _, target := range []string{"sv::search::1", "sv::search"} {
			check(agent, target, "")
			check(stranger, target, denied)
			check(user, target, denied)
			check(service, target, denied)
		}
		check(agent, "ag::shop::web::1", "")
		check(user, "ag::shop::web::1", "")
		check(stranger, "ag::shop::web::1", denied)
		for _, target := range []string{"sv::search::2", "sv::absent", "ag::shop::absent::1", "ag::shop::caller::1"} {
			check(agent, target, client.CodeUnavailable)
		}
		for _, target := range []string{"", "sv::", "sv::*", "ga::shop", "us::alice::1", "tb::shop::pool", "http://example.com"} {
			check(agent, target, client.CodeInvalidArgument)
		}
		if _, err := agent.Send(s.ctx, "sv::search::1", nil); client.CodeOf(err) != denied {
			t.Errorf("a message to the service: %v", err)
		}

		s.rule("allow", "us::alice::*", "sv::search::*")
		s.rule("allow", "ag::*", "sv::search::*")
		s.rule("deny", "ag::shop::caller::1", "sv::search::1")
		for _, target := range []string{"sv::search::1", "sv::search"} {
			check(agent, target, denied)
			check(stranger, target, "")
			check(user, target, "")
		}
		testwait.Eventually(s.t, "the denial in the audit log", func() bool {
			list, err := s.operator(s.near).ListAudit(s.ctx, &adminv1.ListAuditRequest{Actor: "ag::other::caller::1"})
			must(t, err)
			return slices.ContainsFunc(list.GetRecords(), func(r *adminv1.AuditRecord) bool {
				return r.GetAction() == "http" && r.GetTarget() == "sv::search::1" && r.GetReason() == string(denied)
			})
		})
	})
}

func TestAServiceNameSelectsTheInstancesThatTheCallerMayCall(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		for spec, workspace := range map[string]string{"1": "shop", "2": "shop", "3": "other", "4": "shop"} {
			s.connect(s.far, client.Options{Identity: client.Service("search", spec), Token: s.serviceToken("search", workspace), HTTPHandler: say(spec)})
		}
		s.connect(s.far, client.Options{Identity: client.Service("search", "no-http"), Token: s.serviceToken("search", "shop")})
		s.rule("deny", "ag::*", "sv::search::4")
		caller, seen := s.agent("shop", "caller"), map[string]bool{}
		for range 64 {
			got, err := s.get(caller, "sv::search", "/")
			must(t, err)
			seen[got] = true
		}
		if got := slices.Sorted(maps.Keys(seen)); !slices.Equal(got, []string{"1", "2"}) {
			t.Errorf("the instances %v answered", got)
		}
	})
}

func showHeaders(w http.ResponseWriter, r *http.Request) { json.NewEncoder(w).Encode(r.Header) }

// forged returns a request that claims another identity in every way.
func (s *site) forged() *http.Request {
	req := s.request("GET", "/", nil)
	for _, name := range []string{"X-Auth-User-ID", "x-auth-grant-id", "X_Auth_User_ID", "X-AETHER-CALLER-TOPIC", "x-aether-needs-workspace"} {
		req.Header[name] = []string{"forged"}
	}
	req.Header.Set("Connection", "X-Auth-User-ID, forged")
	req.Header.Set("Authorization", "Bearer for-the-server")
	return req
}

func wantHeaders(t *testing.T, got string, want map[string]string) {
	t.Helper()
	var h http.Header
	must(t, json.Unmarshal([]byte(got), &h))
	for name, value := range want {
		if strings.Join(h.Values(name), "|") != value {
			t.Errorf("%s is %q; want %q", name, h.Values(name), value)
		}
	}
	if strings.Contains(got, "forged") || strings.Contains(got, "Needs") {
		t.Errorf("a reserved header arrived: %s", got)
	}
}

func TestTheGatewayStampsTheIdentity(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		s.serve("who", showHeaders)
		agent, user := s.agent("shop", "caller"), s.user("alice")
		transport := agent.HTTPTransport("sv::who::1")
		got, err := text(transport.RoundTrip(s.forged()))
		must(t, err)
		wantHeaders(t, got, map[string]string{
			"X-Aether-Caller-Topic": agent.Address(), "X-Aether-Actor-Topic": agent.Address(), "X-Auth-User-ID": agent.Address(),
			"X-Auth-Principal-Type": "Agent", "X-Auth-Authority-Mode": "direct", "X-Auth-Tenant-ID": "shop", "X-Auth-Workspace-Access": "20",
			"Authorization": "Bearer for-the-server",
		})

		grant, err := user.IssueGrant(s.ctx, agent.Address(), client.GrantTerms{Operations: []string{"send"}})
		must(t, err)
		_, err = transport.WithGrant(grant.ID).RoundTrip(s.forged())
		wantError(t, err, client.CodePermissionDenied, "ACL_DENIED") // the user may not call the service
		s.rule("allow", "us::alice::*", "sv::who::*")
		got, err = text(transport.WithGrant(grant.ID).RoundTrip(s.forged()))
		must(t, err)
		wantHeaders(t, got, map[string]string{
			"X-Aether-Caller-Topic": agent.Address(), "X-Auth-Actor-ID": agent.Address(), "X-Auth-Actor-Type": "Agent",
			"X-Auth-User-ID": "alice", "X-Auth-Principal-Type": "User", "X-Auth-Subject-ID": "alice",
			"X-Auth-Authority-Mode": "on_behalf_of", "X-Auth-Grant-ID": grant.ID, "X-Auth-Workspace-Scope": "shop",
		})
		_, err = user.RevokeGrant(s.ctx, grant.ID)
		must(t, err)
		for _, id := range []string{grant.ID, "unknown"} {
			_, err = transport.WithGrant(id).RoundTrip(s.forged())
			wantError(t, err, client.CodePermissionDenied, "ACL_DENIED")
		}
	})
}

func TestOpenCallsAreLimited(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		ended := make(chan struct{}, 16)
		s.serve("hang", hang(ended))
		refused := func(c *client.Client) {
			t.Helper()
			_, err := s.get(c, "sv::hang::1", "/")
			wantError(t, err, client.CodeRateLimited, "SIDECAR_UNAVAILABLE")
		}
		first := s.agent("shop", "first")
		response := s.open(first, "sv::hang::1", "/")
		refused(first)
		for _, name := range []string{"second", "third", "fourth"} {
			s.open(s.agent("shop", name), "sv::hang::1", "/")
		}
		fifth := s.agent("shop", "fifth")
		refused(fifth)
		response.Body.Close()
		await(s, "the end of a call", ended)
		s.open(fifth, "sv::hang::1", "/")
	}, func(o *gateway.Options) { o.Proxy = proxy.Limits{MaxCalls: 1} })
}

func TestCallsCountAgainstTheMessageRate(t *testing.T) {
	t.Parallel()
	s := oneGateway(t, func(o *gateway.Options) { o.Limits = limits.Options{Identity: limits.Rate{Messages: 1}} })
	s.serve("search", say("ok"))
	caller := s.agent("shop", "caller")
	testwait.Eventually(s.t, "a call to be throttled", func() bool {
		_, err := s.get(caller, "sv::search::1", "/")
		return client.CodeOf(err) == client.CodeRateLimited
	})
}
