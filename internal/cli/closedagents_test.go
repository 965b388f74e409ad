//go:build integration

package cli

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/server"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The test takes the routes, the operations of the HTTP API, the MCP tools and the frames from the gateway. Each
// needs requests in one of the first three tables, or a reason in the fourth. IMPL stands for an agent's name.

const (
	a2aProbe = `{"message":{"messageId":"NONCE","role":"ROLE_USER","parts":[{"text":"hi"}]}}`
	mcpProbe = `POST /mcp/ws/shop {"jsonrpc":"2.0","id":1,"method":"tools/call","params":`
)

var reachingRequests = map[string][]string{
	"create_call": {
		`POST /v1/ws/shop/calls {"to":"IMPL","text":"hi"}`,
		`POST /v1/ws/shop/calls {"to":"ag::shop::IMPL::1","text":"hi"}`,
		`POST /v1/ws/shop/calls {"to":"tu::shop::IMPL::1","text":"hi"}`,
	},
	"put_schedule": {`PUT /v1/ws/shop/schedules/daily {"every":86400,"call":{"to":"IMPL","text":"hi"}}`},
	"/v1/ws/{workspace}/openai/": {
		`POST /v1/ws/shop/openai/chat/completions {"model":"IMPL","messages":[{"role":"user","content":"hi"}]}`,
		`GET /v1/ws/shop/openai/models/IMPL`,
	},
	"/a2a/": {
		`GET /a2a/tb/shop/IMPL/.well-known/agent-card.json`,
		`POST /a2a/ag/shop/IMPL/1/message:send ` + a2aProbe,
		`POST /a2a/tb/shop/IMPL/message:stream ` + a2aProbe,
		`POST /a2a/tb/shop/IMPL {"jsonrpc":"2.0","id":1,"method":"SendMessage","params":` + a2aProbe + `}`,
	},
	"/mcp/": {`POST /mcp/ag/shop/IMPL/1 {"jsonrpc":"2.0","id":1,"method":"tools/list"}`},
	"tool:ask": {
		mcpProbe + `{"name":"ask","arguments":{"agent":"IMPL","message":"hi"}}}`,
		mcpProbe + `{"name":"ask","arguments":{"agent":"ag::shop::IMPL::1","message":"hi"}}}`,
	},
}

var listingRequests = map[string]string{
	"list_agents":                "GET /v1/ws/shop/agents",
	"/console/agents/":           "GET /console/agents/shop",
	"/v1/ws/{workspace}/openai/": "GET /v1/ws/shop/openai/models",
	"tool:list_agents":           mcpProbe + `{"name":"list_agents","arguments":{}}}`,
}

var reachingFrames = map[string][]string{
	"send": {`target_topic:"ag::shop::IMPL::1"`, `target_topic:"tb::shop::IMPL"`, `target_topic:"tu::shop::IMPL::1"`, `target_topic:"ta::shop::IMPL::1"`},
	"create_task": {
		`assignment_mode:TASK_ASSIGNMENT_MODE_POOL target_implementation:"IMPL"`,
		`assignment_mode:TASK_ASSIGNMENT_MODE_POOL target_implementation:"IMPL" call{}`,
		`assignment_mode:TASK_ASSIGNMENT_MODE_TARGETED target_agent_id:"ta::shop::IMPL::1"`,
		`assignment_mode:TASK_ASSIGNMENT_MODE_TARGETED target_agent_id:"ag::shop::IMPL::1" call{}`,
	},
	"proxy_http_request":        {`target_topic:"ag::shop::IMPL::1" method:"GET" path:"/"`},
	"connection_status_request": {`principal{principal_type:"agent" principal_id:"ag::shop::IMPL::1"}`},
}

var reachNoNewAgent = map[string]string{
	"it concerns the user's own session or data": `init switch_workspace kv_op checkpoint_op ack reauthenticate update_filters heartbeat where_is await_replies inbox_query
		file_request authority_grant_op resolve_authority_request /files/ws/ upload_file list_schedules get_schedule delete_schedule`,
	"it needs a call or a request that the user has made, or is asked by": `task_query task_op task_subscription_op subscribe_task_events
		unsubscribe_task_events conversation_query list_questions list_conversations conversation_op send_to_call proxy_http_body_chunk proxy_http_control
		get_call get_decision stream_call reply send_message cancel_call get_conversation rename_conversation delete_conversation tool:get_task tool:cancel_task`,
	"it is for workers": `progress proxy_http_response serve_calls drain_tasks append_task_events read_journal save_step void_output call_state_op open_journal
		write_journal read_steps repair_output open_callback read_input live_output launcher_report schedule_op`,
	"the gateway does not support it": `admin_query session_op workspace_op agent_op acl_op workflow_op workflow_response token_op audit_query
		tunnel_open tunnel_data tunnel_close tunnel_ack submit_audit_event authority_request_op`,
	"the test checks it apart from the tables": `/v1/ run_schedule`,
}

// visitor makes requests with one credential.
type visitor struct {
	t              *testing.T
	g              *process
	token, endUser string
	requests       int
}

// fetch sends "METHOD PATH BODY", and returns the status and the body.
func (v *visitor) fetch(request string) string {
	v.requests++
	parts := append(strings.SplitN(strings.ReplaceAll(request, "NONCE", fmt.Sprint(v.requests)), " ", 3), "")
	r := a2atest.Must(http.NewRequestWithContext(v.t.Context(), parts[0], "http://"+v.g.http+parts[1], strings.NewReader(parts[2])))(v.t)
	r.Header = http.Header{"Authorization": {"Bearer " + v.token}, "Content-Type": {"application/json"}, "A2a-Version": {"1.0"}}
	if strings.HasPrefix(parts[1], "/mcp/") {
		r.Header.Set("Accept", "application/json, text/event-stream")
	}
	if v.endUser != "" {
		r.Header.Set("Aether-End-User", v.endUser)
	}
	response := a2atest.Must((&http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: testtier.HangGuard}).Do(r))(v.t)
	defer response.Body.Close()
	return fmt.Sprintf("%d %s", response.StatusCode, a2atest.Must(io.ReadAll(response.Body))(v.t))
}

// exchange sends a frame in text format, and returns its response.
func (v *visitor) exchange(peer *gatewaytest.Peer, member, fields string) string {
	v.requests++
	id, frame := fmt.Sprintf(`"probe-%d"`, v.requests), &aetherv1.UpstreamMessage{}
	if err := prototext.Unmarshal(fmt.Appendf(nil, "%s{request_id:%s %s}", member, id, fields), frame); err != nil {
		v.t.Fatal(err)
	}
	peer.Up(frame)
	return peer.Until(func(m *aetherv1.DownstreamMessage) bool { return strings.Contains(m.String(), id) }).String()
}

// wantClosed checks that a request is denied for one agent, and not for the assistant.
func (v *visitor) wantClosed(agent, reason, request string, send func(string) string) {
	for _, name := range []string{agent, "assistant"} {
		got := send(strings.ReplaceAll(request, "IMPL", name))
		denied := strings.Contains(got, reason) || strings.Contains(got, "there is no such agent") || strings.Contains(got, "there is no agent")
		if denied != (name == agent) {
			v.t.Errorf("%s, for %s: %.400s", request, name, got)
		}
	}
}

func (v *visitor) wantClosedOverHTTP(agent, reason string) {
	for _, requests := range reachingRequests {
		for _, request := range requests {
			v.wantClosed(agent, reason, request, v.fetch)
		}
	}
	for _, request := range listingRequests {
		if got := v.fetch(request); strings.Contains(got, agent) || !strings.Contains(got, "assistant") {
			v.t.Errorf("%s, without %s: %s", request, agent, got)
		}
	}
}

// entrances returns the names of all routes, operations, tools and frames.
func (v *visitor) entrances() (names []string) {
	wiring := gateway.NewRoutes(gateway.RoutesOptions{Config: &config.Config{}, Logger: slog.New(slog.DiscardHandler), ListenerURL: "http://localhost"})
	for route := range wiring.Handlers {
		if publicRoutes[route] == "" && !slices.Contains(server.WebPaths, route) { // the latter carry the frames
			names = append(names, route)
		}
	}
	var served struct {
		Paths  map[string]map[string]struct{ OperationID string }
		Result struct{ Tools []struct{ Name string } }
	}
	for _, request := range []string{"GET /v1/openapi.json", `POST /mcp/ws/shop {"jsonrpc":"2.0","id":1,"method":"tools/list"}`} {
		_, body, _ := strings.Cut(v.fetch(request), "{")
		if err := json.Unmarshal([]byte("{"+body), &served); err != nil {
			v.t.Fatal(request, err)
		}
	}
	if len(served.Paths) == 0 || len(served.Result.Tools) == 0 {
		v.t.Fatalf("the gateway lists %+v", served)
	}
	for _, methods := range served.Paths {
		for _, operation := range methods {
			names = append(names, operation.OperationID)
		}
	}
	for _, tool := range served.Result.Tools {
		names = append(names, "tool:"+tool.Name)
	}
	members := (&aetherv1.UpstreamMessage{}).ProtoReflect().Descriptor().Oneofs().ByName("payload").Fields()
	for i := range members.Len() {
		names = append(names, string(members.Get(i).Name()))
	}
	return names
}

func TestNoRouteOrFrameReachesAClosedAgent(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	g := launch(t, []string{"AETHER_AUTH_USER_AGENTS=shop::assistant,shop::billing"}, "dev", "--data-dir", dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
	run := func(line string) string {
		return strings.TrimSpace(succeed(t, nil, append(strings.Fields(line), "--data-dir", dir)...))
	}
	ann := &visitor{t: t, g: g, token: run("token create --workspace shop --kind user --user ann")}
	web := &visitor{t: t, g: g, token: run("token create --workspace shop --kind service --impl web --spec *"), endUser: "ann"}
	var serving sync.WaitGroup
	t.Cleanup(serving.Wait)
	for _, name := range []string{"assistant", "billing", "reports"} {
		agent := a2atest.Must(client.Connect(t.Context(), client.Options{
			Addr: g.grpc, Identity: client.Agent("shop", name, "1"), Card: &client.Card{Description: "It answers."},
			Token: run("token create --workspace shop --kind agent --spec 1 --impl " + name),
		}))(t)
		serving.Go(func() {
			defer agent.Close(t.Context())
			agent.Serve(t.Context(), func(context.Context, *client.Call) error {
				if name != "assistant" {
					t.Errorf("%s has got a call", name)
				}
				return nil
			})
		})
		testwait.Eventually(t, "a service finds the card", func() bool { return strings.Contains(web.fetch(listingRequests["tool:list_agents"]), name) })
	}

	for _, name := range ann.entrances() {
		known := reachingRequests[name] != nil || listingRequests[name] != "" || reachingFrames[name] != nil
		for _, names := range reachNoNewAgent {
			known = known || slices.Contains(strings.Fields(names), name)
		}
		if !known {
			t.Errorf("%s is new: add it to a table of this test", name)
		}
	}

	const unlisted, ruled = "auth.user_agents", "a call rule denies"
	run("rule add allow --principal us::ann::* --address tb::shop::reports --timeout 1m")
	for _, name := range []string{"assistant", "billing", "reports"} {
		ann.fetch(strings.ReplaceAll(`PUT /v1/ws/shop/schedules/IMPL {"every":86400,"call":{"to":"IMPL","text":"hi"}}`, "IMPL", name))
	}
	run("rule remove 1 --timeout 1m")
	for _, person := range []string{"us::ann::*", "sv::web#ann"} {
		run("rule add deny --action call --address tb::shop::billing --timeout 1m --principal " + person)
	}
	web.wantClosedOverHTTP("billing", ruled)
	if got := run("rule explain sv::web#ann ag::shop::billing::1 --timeout 1m"); !strings.Contains(got, ruled) || !strings.Contains(got, "sv::web#ann") {
		t.Errorf("rule explain: %s", got)
	}
	init := gatewaytest.UserInit("ann", "1")
	init.Extensions = []*aetherv1.ExtensionDeclaration{{Uri: "urn:aether:tasks"}, {Uri: "urn:aether:calls"}}
	peer := gatewaytest.MustDial(t, g.grpc, ann.token, init)
	for agent, reason := range map[string]string{"reports": unlisted, "billing": ruled} {
		ann.wantClosedOverHTTP(agent, reason)
		ann.wantClosed(agent, reason, "POST /v1/ws/shop/schedules/IMPL/run", ann.fetch)
		for member, frames := range reachingFrames {
			for _, frame := range frames {
				ann.wantClosed(agent, reason, frame, func(fields string) string { return ann.exchange(peer, member, fields) })
			}
		}
	}
	if got := ann.exchange(peer, "send", `target_topic:"ga::shop"`); !strings.Contains(got, unlisted) {
		t.Errorf("a broadcast: %s", got)
	}
}
