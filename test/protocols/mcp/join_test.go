//go:build integration

package mcp

import (
	"context"
	"slices"
	"strings"
	"syscall"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// serverKinds are the servers that can join. Each returns the arguments of `gateway join`.
var serverKinds = map[string]func(t *testing.T) []string{
	"stateless": func(t *testing.T) []string { return overHTTP(t) },
	"sessions":  func(t *testing.T) []string { return overHTTP(t, "sessions", "legacy") },
	"stdio": func(t *testing.T) []string {
		return append([]string{"--mcp-stdio", "--"}, serverCommand(t, "stdio")...)
	},
	"old stdio": func(t *testing.T) []string {
		return append([]string{"--mcp-stdio", "--"}, serverCommand(t, "stdio", "legacy")...)
	},
}

func overHTTP(t *testing.T, options ...string) []string {
	addr := testservices.FreeAddr(t)
	return append([]string{"--mcp", "http://" + addr + "/mcp", "--"}, serverCommand(t, append([]string{addr}, options...)...)...)
}

func onEachServer(t *testing.T, body func(t *testing.T, g *gateway, args []string)) {
	t.Parallel()
	for name, args := range serverKinds {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			body(t, startGateway(t), args(t))
		})
	}
}

func (h *host) wantTools() {
	h.t.Helper()
	if names := h.toolNames(); !slices.Equal(names, serverTools) {
		h.t.Errorf("the tools are %q", names)
	}
}

func (h *host) wantCaller(name string) {
	h.t.Helper()
	if got := h.call("whoami", nil).text; got != "us::"+name+"::http" {
		h.t.Errorf("the server sees %s as %q", name, got)
	}
}

func TestJoinedServer(t *testing.T) {
	onEachServer(t, func(t *testing.T, g *gateway, args []string) {
		url, connector := g.join("files", args...)
		for i, revision := range []string{modern, legacy} {
			h, ctx := g.host(url, g.user("ann", "shop"), revision), bounded(t)
			if about := h.InitializeResult(); about.ServerInfo.Name != "test-server" || about.Instructions != "Test tools." {
				t.Errorf("the handshake: %+v", about)
			}
			h.wantTools()
			h.wantCaller("ann")
			if text := strings.Repeat("x", 600_000); h.call("echo", arguments{"text": text}).text != `{"text":"`+text+`"}` {
				t.Error("the echo differs")
			}
			if prompt, err := h.GetPrompt(ctx, &sdk.GetPromptParams{Name: "greet"}); err != nil || len(prompt.Messages) != 1 {
				t.Errorf("the prompt: %v, %v", prompt, err)
			}
			if note, err := h.ReadResource(ctx, &sdk.ReadResourceParams{URI: "test://note"}); err != nil || note.Contents[0].Text != "A note" {
				t.Errorf("the resource: %v, %v", note, err)
			}
			if _, err := h.CallTool(ctx, &sdk.CallToolParams{Name: "absent"}); err == nil || !strings.Contains(err.Error(), `unknown tool "absent"`) {
				t.Errorf("an unknown tool: %v", err)
			}
			if slices.Contains(args, "--mcp-stdio") || slices.Contains(args, "sessions") { // a stateless Go server ignores cancellations
				wantOwnProgress(t, h, g.host(url, g.user("bob", "shop"), revision))
				connector.await(t, "slow was cancelled", 2*(i+1))
			}
		}
		if r := g.host(g.url+"/mcp/ws/shop", g.user("ann", "shop"), modern).call("list_agents", nil); r.text != `{"agents":[]}` {
			t.Errorf("an MCP server is listed as an agent: %s", r.text)
		}
	})
}

// wantOwnProgress runs the tool slow for all hosts at once, with one progress token, and cancels it.
func wantOwnProgress(t *testing.T, hosts ...*host) {
	t.Helper()
	ctx, cancel := context.WithCancel(bounded(t))
	defer cancel()
	for i, h := range hosts {
		params := &sdk.CallToolParams{Name: "slow", Arguments: arguments{"n": i}, Meta: sdk.Meta{"progressToken": "same"}}
		go func() { _, _ = h.CallTool(ctx, params) }() // it ends by the cancellation
		select {
		case got := <-h.progress:
			if want := `same:{"n":` + string(rune('0'+i)) + `}`; got != want {
				t.Errorf("progress %s, want %s", got, want)
			}
		case <-ctx.Done():
			t.Fatal("no progress arrived before the result")
		}
	}
}

func TestSleepingServerListsItsToolsAndWakesForACall(t *testing.T) {
	onEachServer(t, func(t *testing.T, g *gateway, args []string) {
		url, connector := g.join("files", append([]string{"--idle", "100ms"}, args...)...)
		connector.await(t, "stopping the server", 1)
		hosts := []*host{g.host(url, g.user("ann", "shop"), modern), g.host(url, g.user("ann", "shop"), legacy)}
		for _, h := range hosts {
			h.wantTools()
		}
		if strings.Count(connector.Output(), "server started") != 1 {
			t.Error("a list started the server")
		}
		for i, h := range []*host{hosts[0], hosts[1], hosts[1]} { // its session outlasts a stop
			h.wantCaller("ann")
			connector.await(t, "stopping the server", 2+i)
		}

		connector.stop(syscall.SIGTERM)
		offline := []*host{g.host(url, g.user("ann", "shop"), modern), g.host(url, g.user("ann", "shop"), legacy)}
		for _, h := range offline {
			h.wantTools()
		}
		if _, err := offline[0].CallTool(bounded(t), &sdk.CallToolParams{Name: "echo"}); err == nil || !strings.Contains(err.Error(), "is offline") {
			t.Errorf("a call while the connector is offline: %v", err)
		}
		g.join("files", args...)
		for _, h := range offline {
			h.wantCaller("ann")
		}
	})
}

func TestCrashedServerFailsOneCallAndStartsAgain(t *testing.T) {
	onEachServer(t, func(t *testing.T, g *gateway, args []string) {
		url, connector := g.join("files", args...)
		if r, err := g.host(url, g.user("ann", "shop"), legacy).CallTool(bounded(t), &sdk.CallToolParams{Name: "crash"}); err == nil {
			t.Errorf("the call succeeded: %v", r)
		}
		connector.await(t, "the server exited", 1)
		g.host(url, g.user("ann", "shop"), legacy).wantCaller("ann")
		if n := strings.Count(connector.Output(), "the server exited"); n != 1 {
			t.Errorf("the call ran %d times", n)
		}
	})
}

func TestStdioFailuresHaveACode(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	url, _ := g.join("files", serverKinds["stdio"](t)...)
	for _, c := range [][2]string{{"{x", `"code":"ERR_INVALID_ARGUMENT"`}, {toolCall("crash"), `"code":"UPSTREAM_RESET"`}} {
		if r := g.do(g.user("ann", "shop"), g.request(url, c[0])); !strings.Contains(r.body, c[1]) {
			t.Errorf("%s: %s, want %s", c[0], r.body, c[1])
		}
	}
}

func TestRequestLaunchesAnOfflineConnector(t *testing.T) {
	t.Parallel()
	g := startGateway(t, oneLaunchAttempt)
	testLaunch(t, g, g)
}

const oneLaunchAttempt = "AETHER_TASKS_START_ATTEMPTS=1"

// testLaunch has a host at the gateway g, and the connector at the gateway remote.
func testLaunch(t *testing.T, g, remote *gateway) {
	args, url := serverKinds["stdio"](t), g.url+"/mcp/ag/shop/files/1"
	_, connector := remote.join("files", args...)
	connector.stop(syscall.SIGTERM)
	g.operate("impl", "register", "--impl", "files", "--profile", "test")
	launches := make(chan *client.Assignment, 8)
	orchestrator := g.connect(client.Options{
		Identity: client.Orchestrator("test", "1", "test"),
		Token:    g.Token(g.t, auth.Claims{Kind: auth.KindOrchestrator, Workspaces: []string{"shop"}, Impl: "test", Spec: "1"}),
		OnNotice: func(n client.Notice) {
			if assigned, ok := n.(client.Assigned); ok {
				launches <- assigned.Assignment
			}
		},
	})
	h := g.host(url, g.user("ann", "shop"), modern)
	h.wantTools()
	// call calls a tool, passes the launch that this causes to launch, and returns the call's error.
	call := func(launch func(*client.Assignment)) error {
		done := make(chan error, 1)
		go func() {
			_, err := h.CallTool(bounded(t), &sdk.CallToolParams{Name: "echo"})
			done <- err
		}()
		select {
		case a := <-launches:
			launch(a)
		case err := <-done:
			t.Fatalf("the call ended without a launch: %v", err)
		}
		return <-done
	}
	if len(launches) > 0 {
		t.Fatal("a list launched the connector")
	}
	if err := call(func(a *client.Assignment) { must(t, orchestrator.RejectStart(bounded(t), a, "no room")) }); err == nil || !strings.Contains(err.Error(), "no room") {
		t.Errorf("a rejected launch: %v", err)
	}
	launch := func(a *client.Assignment) {
		command := append([]string{testservices.Gateway(t), "join", "--addr", remote.GRPC, "--timeout", "60s", "--idle", "1m"}, args...)
		connector = start(t, []string{"AETHER_TASK_TOKEN=" + a.Token, "AETHER_IDENTITY=" + a.Identity}, command...)
	}
	for range 5 {
		must(t, call(launch))
		connector.stop(syscall.SIGTERM)
	}
	ann := (&shop{gateway: g}).customer("ann")
	answer := ann.send("ag::shop::files::1", `{"name":"whoami"}`)
	testwait.Eventually(t, "the launch for a tool call", func() bool { return len(launches) > 0 })
	launch(<-launches)
	wantPrefix(t, ann.read(answer), "us::ann::test")
}
