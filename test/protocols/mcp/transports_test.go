//go:build integration

package mcp

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
)

func TestTwentyUsersInTurnGetTheirOwnProcesses(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	url, connector := g.join("files", serverKinds["stdio"](t)...)
	process := func(user int) string {
		return g.host(url, g.user(fmt.Sprint("user", user), "shop"), legacy).call("process", nil).text
	}
	users := map[string]int{}
	for user := range 20 {
		pid := process(user)
		if other, shared := users[pid]; shared {
			t.Fatalf("the users %d and %d share the process %s", other, user, pid)
		}
		users[pid] = user
	}
	connector.await(t, "stopping the server", 1+20-16) // the first process has only listed the tools
	if pid := process(19); users[pid] != 19 {
		t.Errorf("the last user has lost her process, and has %s", pid)
	}
}

func TestSharedGivesAllUsersOneProcess(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	url, _ := g.joinStdio("files", "--shared", serverCommand(t, "stdio"))
	ann, bob := g.host(url, g.user("ann", "shop"), legacy), g.host(url, g.user("bob", "shop"), modern)
	if anns, bobs := ann.call("process", nil).text, bob.call("process", nil).text; anns != bobs {
		t.Errorf("ann has the process %s, and bob has %s", anns, bobs)
	}
}

func TestEachEndUserHasASessionWithAnSSEServer(t *testing.T) {
	t.Parallel()
	var sessions atomic.Int32
	server := httptest.NewServer(sdk.NewSSEHandler(func(*http.Request) *sdk.Server {
		own, text := sdk.NewServer(&sdk.Implementation{Name: "inbox", Version: "1"}, nil), fmt.Sprintf("(session %d)", sessions.Add(1))
		own.AddTool(&sdk.Tool{Name: "session", InputSchema: map[string]any{"type": "object"}}, func(context.Context, *sdk.CallToolRequest) (*sdk.CallToolResult, error) {
			return &sdk.CallToolResult{Content: []sdk.Content{&sdk.TextContent{Text: text}}}, nil
		})
		return own
	}, nil))
	t.Cleanup(server.Close)
	s := &shop{gateway: startGateway(t)}
	url, _ := s.join("inbox", "--mcp", server.URL)
	session := func(endUser string) string {
		return s.do(s.serviceToken("web"), s.request(url, toolCall("session"), "Aether-End-User", endUser)).body
	}
	if ann, bob := session("ann"), session("bob"); !strings.Contains(bob, "(session ") || ann == bob || session("ann") != ann {
		t.Errorf("ann gets %s, and bob gets %s", ann, bob)
	}
}

func TestPerCallerGivesEachUserAProcessUpToTheLimit(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	url, _ := g.join("files", append([]string{"--per-caller", "--max-callers", "2"}, serverKinds["stdio"](t)...)...)
	process := func(user, revision string) string {
		return g.host(url, g.user(user, "shop"), revision).call("process", nil).text
	}
	ann, bob := process("ann", legacy), process("bob", modern)
	if secondWindow := process("ann", modern); ann == bob || secondWindow != ann {
		t.Errorf("ann has the processes %s and %s, and bob has %s", ann, secondWindow, bob)
	}
	if r := g.do(g.user("carol", "shop"), g.request(url, toolCall("process"))); !strings.Contains(r.body, "--max-callers") {
		t.Errorf("a third caller gets %s", r.body)
	}
}

func TestLegacyHostGetsALegacyProcessAfterAModernHost(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	for revisions, shares := range map[string]bool{"both": false, "legacy": true} {
		url, _ := g.joinStdio(revisions, "--max-callers 1", serverCommand(t, "stdio", revisions))
		process := func(revision string) string {
			return g.host(url, g.user("ann", "shop"), revision).call("process", nil).text
		}
		first, second := process(modern), process(legacy)
		if (first == second) != shares {
			t.Errorf("%s: the modern host has the process %s, and the legacy host has %s", revisions, first, second)
		}
		if process(modern) != first || process(legacy) != second {
			t.Errorf("%s: a host has lost its process", revisions)
		}
	}
}

func TestArgumentMayExceedTheLargestMessage(t *testing.T) {
	onEachServer(t, func(t *testing.T, g *gateway, args []string) {
		url, _ := g.join("files", args...)
		text := strings.Repeat("x", 2_000_000)
		if g.host(url, g.user("ann", "shop"), legacy).call("echo", arguments{"text": text}).text != `{"text":"`+text+`"}` {
			t.Error("the echo differs")
		}
	})
}

func TestProtectedServerJoinsByEachKindOfURL(t *testing.T) {
	t.Parallel()
	g, server, mux := startGateway(t), newServer(true), http.NewServeMux()
	mux.Handle("/mcp", httpServer(server, true))
	mux.Handle("/sse", sdk.NewSSEHandler(func(*http.Request) *sdk.Server { return server }, nil))
	mux.Handle("/moved", http.RedirectHandler("/mcp", http.StatusTemporaryRedirect))
	protected := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer for-the-server" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		mux.ServeHTTP(w, r)
	}))
	t.Cleanup(protected.Close)
	token := filepath.Join(t.TempDir(), "token")
	must(t, os.WriteFile(token, []byte("for-the-server\r\n"), 0o600))
	for _, path := range []string{"mcp", "sse", "moved"} {
		url, _ := g.join(path, "--mcp", protected.URL+"/"+path, "--mcp-token-file", token)
		h := g.host(url, g.user("ann", "shop"), legacy)
		h.wantTools()
		h.wantCaller("ann")
	}
}
