//go:build integration

package acl_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/acltest"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// tenants is a gateway with the workspaces demo and other. The user alice is a member only of demo, and both of both.
type tenants struct {
	*gatewaytest.Gateway
	url      string
	isolated bool
}

// withAndWithoutIsolation runs a test with workspaces.isolate, and with the default settings.
func withAndWithoutIsolation(t *testing.T, test func(*testing.T, tenants)) {
	t.Parallel()
	for _, isolated := range []bool{true, false} {
		t.Run(fmt.Sprint("isolate=", isolated), func(t *testing.T) {
			frontend, url := gatewaytest.WithFrontend(t, httpapi.Options{}, rest.New)
			g := gatewaytest.Start(t, frontend, func(o *gateway.Options) { o.Keys.Isolate = isolated })
			for _, name := range []string{"demo", "other"} {
				_, _, err := g.Router.Workspaces().Create(t.Context(), name, "test")
				check(t, err)
			}
			gatewaytest.MustDial(t, g.Addr, g.UserToken("alice", "demo"), gatewaytest.UserInit("alice", "1"))
			gatewaytest.MustDial(t, g.Addr, g.UserToken("both", "demo", "other"), gatewaytest.UserInit("both", "1"))
			test(t, tenants{g, url, isolated})
		})
	}
}

// clientOf describes a client of the implementation bot.
func clientOf(t *testing.T, kind acl.Kind, spec string, workspaces ...string) (auth.Claims, *aetherv1.InitConnection) {
	t.Helper()
	c, init := auth.Claims{Kind: kind.String(), Workspaces: workspaces, Impl: "bot", Spec: spec}, gatewaytest.UserInit("bob", spec)
	switch kind {
	case acl.Agent:
		init = gatewaytest.AgentInit(workspaces[0], "bot", spec)
	case acl.UniqueTask, acl.Task:
		if c.Kind = auth.KindTask; kind == acl.Task {
			c.Spec = ""
		}
		init.Identity = &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: workspaces[0], Implementation: "bot", UniqueSpecifier: c.Spec}}
	case acl.User:
		c.Impl, c.Spec, c.User = "", "", "bob"
	case acl.WorkflowEngine:
		c.Impl, init.Identity = "", &aetherv1.InitConnection_WorkflowEngine{WorkflowEngine: &aetherv1.WorkflowEngineIdentity{InstanceId: spec}}
	case acl.MetricsBridge:
		c.Impl, init.Identity = "", &aetherv1.InitConnection_MetricsBridge{MetricsBridge: &aetherv1.MetricsBridgeIdentity{InstanceId: spec}}
	case acl.Orchestrator:
		init.Identity = &aetherv1.InitConnection_Orchestrator{Orchestrator: &aetherv1.OrchestratorIdentity{Implementation: "bot", Specifier: spec}}
	case acl.Service:
		init.Identity = &aetherv1.InitConnection_Service{Service: &aetherv1.ServiceIdentity{Implementation: "bot", Specifier: spec}}
	case acl.Bridge:
		init.Identity = &aetherv1.InitConnection_Bridge{Bridge: &aetherv1.BridgeIdentity{Implementation: "bot", Specifier: spec}}
	default:
		t.Fatalf("add a client of the kind %s", kind)
	}
	return c, init
}

func (g tenants) connect(t *testing.T, kind acl.Kind, spec string, workspaces ...string) *gatewaytest.Peer {
	t.Helper()
	claims, init := clientOf(t, kind, spec, workspaces...)
	return gatewaytest.MustDial(t, g.Addr, g.Token(claims), init)
}

// keyCrosses reports whether a client of other can use a key that its namesake in demo has stored.
// docs/operate/security.md lists the cases that remain with isolation.
func (g tenants) keyCrosses(t *testing.T, kind acl.Kind, scope aetherv1.KVOperation_Scope, user string) bool {
	switch scope {
	case aetherv1.KVOperation_SCOPE_GLOBAL, aetherv1.KVOperation_SCOPE_USER:
		return !g.isolated
	case aetherv1.KVOperation_SCOPE_USER_SHARED:
		return user == "both"
	case aetherv1.KVOperation_SCOPE_GLOBAL_EXCLUSIVE:
		return kind == acl.Service || kind == acl.MetricsBridge // both credentials are for one identity
	case aetherv1.KVOperation_SCOPE_UNSPECIFIED, aetherv1.KVOperation_SCOPE_WORKSPACE, aetherv1.KVOperation_SCOPE_WORKSPACE_SHARED,
		aetherv1.KVOperation_SCOPE_WORKSPACE_EXCLUSIVE, aetherv1.KVOperation_SCOPE_USER_WORKSPACE, aetherv1.KVOperation_SCOPE_USER_WORKSPACE_SHARED:
		return false
	}
	t.Fatalf("decide whether %s may cross workspaces", scope)
	return false
}

func TestIsolationOfEveryKeyScopeAndKind(t *testing.T) {
	withAndWithoutIsolation(t, func(t *testing.T, g tenants) {
		for _, kind := range acltest.Kinds() {
			hasKeys := !slices.Contains([]acl.Kind{acl.User, acl.Orchestrator, acl.Bridge}, kind)
			eachScope := func(workspace string, try func(*gatewaytest.Peer, *aetherv1.KVOperation)) {
				p := g.connect(t, kind, "1", workspace)
				for scope, name := range aetherv1.KVOperation_Scope_name {
					for _, user := range []string{"alice", "both"} {
						op := gatewaytest.KVPut(kind.String()+name+user, workspace)
						op.Scope, op.UserId = aetherv1.KVOperation_Scope(scope), user
						try(p, op)
					}
				}
				_ = p.Leave()
			}
			read := func(p *gatewaytest.Peer, op *aetherv1.KVOperation) string {
				r, _ := gatewaytest.KVRequest(t, p, &aetherv1.KVOperation{Scope: op.Scope, UserId: op.UserId, Key: op.Key, Workspace: op.Workspace})
				return string(r.GetValue())
			}
			expect := func(did string, got bool, op *aetherv1.KVOperation) {
				if want := hasKeys && g.keyCrosses(t, kind, op.Scope, op.UserId); got != want {
					t.Errorf("%s %s %s of %s: %t, want %t", kind, did, op.Scope, op.UserId, got, want)
				}
			}
			eachScope("demo", func(p *gatewaytest.Peer, op *aetherv1.KVOperation) {
				_, err := gatewaytest.KVRequest(t, p, op)
				closed := hasKeys && g.isolated && (op.Scope == aetherv1.KVOperation_SCOPE_GLOBAL || op.Scope == aetherv1.KVOperation_SCOPE_USER)
				if (err == nil) != (hasKeys && !closed) || closed != strings.Contains(err.GetMessage(), "user_workspace or workspace") {
					t.Errorf("%s writes its own %s: %v", kind, op.Scope, err)
				}
			})
			eachScope("other", func(p *gatewaytest.Peer, op *aetherv1.KVOperation) {
				for _, op.Workspace = range []string{"", "demo"} {
					expect("reads", read(p, op) == "demo", op)
				}
				for _, op.Workspace = range []string{"", "demo"} {
					gatewaytest.KVRequest(t, p, op)
				}
			})
			eachScope("demo", func(p *gatewaytest.Peer, op *aetherv1.KVOperation) { expect("overwrites", read(p, op) == "other", op) })
		}
	})
}

func TestIsolationOfSnapshots(t *testing.T) {
	withAndWithoutIsolation(t, func(t *testing.T, g tenants) {
		everywhere := g.connect(t, acl.Service, "1", "*")
		for _, scope := range []aetherv1.KVOperation_Scope{aetherv1.KVOperation_SCOPE_GLOBAL, aetherv1.KVOperation_SCOPE_WORKSPACE} {
			op := gatewaytest.KVPut("k", "v")
			op.Scope, op.Workspace = scope, "other"
			if _, err := gatewaytest.KVRequest(t, everywhere, op); err != nil {
				t.Fatal(err)
			}
		}
		s := g.connect(t, acl.Agent, "1", "other").Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetConfig() != nil }).GetConfig()
		if len(s.GetWorkspaceExclusiveKv()) != 1 || (len(s.GetGlobalExclusiveKv()) == 0) != g.isolated || s.GetTruncated() {
			t.Errorf("the snapshot is %v", s)
		}
	})
}

// tryDemo makes each kind of request to the workspace demo, and returns whether the gateway has permitted it.
func (g tenants) tryDemo(t *testing.T, credential string, init *aetherv1.InitConnection) map[string]bool {
	t.Helper()
	const agent, denied = "ag::demo::target::1", "ERR_PERMISSION_DENIED"
	p := &gatewaytest.TaskClient{Peer: gatewaytest.MustDial(t, g.Addr, credential, init)}
	defer func() { _ = p.Leave() }()
	permitted := map[string]bool{}
	targets := []string{
		agent, "tu::demo::target::1", "ta::demo::target::1", "tb::demo::target", "us::alice::1", "uw::alice::demo", "ga::demo", "gu::demo",
		"pg::demo", "event::demo", "metric::demo", "metric::*", "metric::receiver0", "sv::target::1", "br::target::1",
	}
	for _, prefix := range address.Prefixes() {
		if !slices.ContainsFunc(targets, func(to string) bool { return strings.HasPrefix(to, prefix.String()+"::") }) {
			t.Fatalf("add a target with the prefix %s", prefix)
		}
	}
	for _, to := range targets {
		permitted["send to "+to] = gatewaytest.SendCode(p.Peer, gatewaytest.MessageFor(to, "demo", to)) != denied
	}
	permitted["task"] = p.Create(&aetherv1.CreateTaskRequest{Workspace: "demo", AssignmentMode: gatewaytest.Pooled, TargetImplementation: "target"}).GetSuccess()

	p.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ProxyHttpRequest{
		ProxyHttpRequest: &aetherv1.ProxyHttpRequest{RequestId: "proxy", TargetTopic: agent, Method: http.MethodGet, Path: "/"},
	}})
	proxied := p.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetProxyHttpResponse() != nil }).GetProxyHttpResponse()
	permitted["proxy"] = proxied.GetError().GetKind() != aetherv1.ProxyError_KIND_ACL_DENIED

	call, err := http.NewRequestWithContext(t.Context(), http.MethodPost, g.url+"/v1/ws/demo/calls", strings.NewReader(`{"to": "`+agent+`", "text": "x"}`))
	check(t, err)
	call.Header, call.Close = http.Header{"Authorization": {"Bearer " + credential}, "Content-Type": {"application/json"}}, true
	response, err := http.DefaultClient.Do(call)
	check(t, err)
	defer response.Body.Close()
	permitted["call over HTTP"] = response.StatusCode != http.StatusForbidden
	return permitted
}

func TestIsolationOfTheRequestsOfEveryKind(t *testing.T) {
	withAndWithoutIsolation(t, func(t *testing.T, g tenants) {
		operator := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
		for _, kind := range acltest.Kinds() {
			c, init := clientOf(t, kind, "1", "other")
			key, err := operator.CreateKey(t.Context(), &adminv1.CreateKeyRequest{Key: &adminv1.Key{
				Name: kind.String(), Kind: c.Kind, Workspaces: c.Workspaces, Implementation: c.Impl, Specifier: c.Spec, User: c.User, ExpiresAt: time.Now().Add(time.Hour).Unix(),
			}})
			check(t, err)
			for name, credential := range map[string]string{"token": g.Token(c), "API key": key.GetApiKey()} {
				for request, permitted := range g.tryDemo(t, credential, init) {
					if permitted {
						t.Errorf("%s with %s: %s is permitted", kind, name, request)
					}
				}
			}
		}
		e, err := operator.ExplainSend(t.Context(), &adminv1.ExplainSendRequest{Identity: "br::bot::1", Workspaces: []string{"other"}, Address: "ga::demo"})
		if err != nil || e.GetAllowed() {
			t.Errorf("the explanation is %v, %v", e, err)
		}
	})
}

func TestIsolationLeavesABridgeWhatItsCredentialCovers(t *testing.T) {
	withAndWithoutIsolation(t, func(t *testing.T, g tenants) {
		for _, to := range []string{"sv::target::*", "br::target::*"} {
			gatewaytest.AddRule(t, g.Gateway, policytest.Rule{Effect: "allow", Principal: "br::bot::named", Action: "send", Address: to, Grammar: "strict"})
		}
		for spec, workspaces := range map[string][]string{"none": nil, "all": {"*"}, "named": {"demo", "other"}} {
			c, init := clientOf(t, acl.Bridge, spec, workspaces...)
			for request, permitted := range g.tryDemo(t, g.Token(c), init) {
				if !permitted {
					t.Errorf("with the workspaces %v, %s is denied", workspaces, request)
				}
			}
		}
	})
}

func TestTheDeadLetterOfAnUnconfinedBridgeReplaysWithoutARule(t *testing.T) {
	t.Parallel()
	g := tenants{Gateway: gatewaytest.Start(t, func(o *gateway.Options) { o.Retry.MaxAttempts = 1 })}
	claims, init := clientOf(t, acl.Service, "1", "demo")
	init.Delivery = &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT}
	service := gatewaytest.MustDial(t, g.Addr, g.Token(claims), init)
	message := gatewaytest.Chat("sv::bot::1", "x", "m")
	message.AppWorkspace = "demo"
	g.connect(t, acl.Bridge, "1", "*").Send(message)
	service.Acknowledge(&aetherv1.DeliveryAck{Nack: []*aetherv1.Nack{{DeliveryId: service.Message().GetDeliveryId(), Requeue: true}}})
	testwait.Eventually(t, "the dead letter is stored", func() bool { return g.Router.Stats().DeadLetters.Load() == 1 })

	operator := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	list, err := operator.ListDeadLetters(t.Context(), &adminv1.ListDeadLettersRequest{})
	check(t, err)
	_, err = operator.ReplayDeadLetter(t.Context(), &adminv1.ReplayDeadLetterRequest{Position: list.GetDeadLetters()[0].GetPosition()})
	check(t, err)
	if m := service.Message(); m.GetWorkspace() != "demo" {
		t.Errorf("the replay is %v", m)
	}
}

func TestIsolationOfWhatBridgesReceive(t *testing.T) {
	withAndWithoutIsolation(t, func(t *testing.T, g tenants) {
		metrics, earlier := g.connect(t, acl.MetricsBridge, "1", "other"), &gatewaytest.TaskClient{Peer: g.connect(t, acl.Bridge, "1", "*")}
		for _, workspace := range []string{"demo", "other"} {
			if code := gatewaytest.SendCode(earlier.Peer, gatewaytest.MessageFor("metric::*", workspace, workspace)); code != "" {
				t.Fatal(code)
			}
		}
		if m := metrics.Message(); m.GetWorkspace() != "other" {
			t.Errorf("the first metric is %v", m)
		}

		id := earlier.Create(&aetherv1.CreateTaskRequest{Workspace: "demo", AssignmentMode: gatewaytest.Pooled, TargetImplementation: "target"}).GetTaskId()
		_ = earlier.Leave()
		bridge := &gatewaytest.TaskClient{Peer: g.connect(t, acl.Bridge, "1", "other")}
		listed := bridge.Query(&aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_LIST}).GetTasks()
		found := bridge.Query(&aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: id}).GetTask()
		if len(listed) > 0 || found != nil {
			t.Errorf("the bridge lists %v, and finds %v", listed, found)
		}
		for workspace, want := range map[string]bool{"other": true, "demo": false} {
			if got := g.Router.Broadcasts().Recipient([]byte("br::bot::1"), []byte(workspace)) != nil; got != want {
				t.Errorf("the notices of %s reach the bridge: %t", workspace, got)
			}
		}
	})
}

func TestIsolationSurvivesARenewal(t *testing.T) {
	withAndWithoutIsolation(t, func(t *testing.T, g tenants) {
		for _, kind := range []acl.Kind{acl.Bridge, acl.MetricsBridge} {
			p := g.connect(t, kind, "1", "other")
			same, _ := clientOf(t, kind, "1", "other")
			if _, err := p.Reauthenticate(g.Token(same)); err != nil {
				t.Errorf("%s renews its token: %v", kind, err)
			}
			if code := gatewaytest.SendCode(p, gatewaytest.Chat("ga::demo", "x", "x")); code != "ERR_PERMISSION_DENIED" {
				t.Errorf("%s sends after the renewal: %q", kind, code)
			}
			changed, _ := clientOf(t, kind, "1", "demo")
			if _, err := p.Reauthenticate(g.Token(changed)); !strings.Contains(err.GetMessage(), "reconnect") {
				t.Errorf("%s changes its workspaces: %v", kind, err)
			}
		}
	})
}
