//go:build integration

package mcp

import (
	"net/http"
	"strings"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

const initialize = `{"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"` + legacy + `","capabilities":{},"clientInfo":{"name":"h","version":"1"}}}`

// beginSession makes ann's handshake, and returns the id of her session.
func (g *gateway) beginSession(url string) string {
	g.t.Helper()
	id := g.do(g.user("ann", "shop"), g.request(url, initialize)).header.Get("Mcp-Session-Id")
	if r := g.inSession("ann", http.MethodPost, url, id, `{"jsonrpc":"2.0","method":"notifications/initialized"}`); id == "" || r.status != http.StatusAccepted {
		g.t.Fatalf("the handshake of session %q: %+v", id, r)
	}
	return id
}

func (g *gateway) inSession(user, method, url, id, body string) response {
	g.t.Helper()
	r := g.request(url, body, "Mcp-Session-Id", id, "Mcp-Protocol-Version", legacy)
	r.Method = method
	return g.do(g.user(user, "shop"), r)
}

// wantOnlyAnn checks that ann can use her session, and that bob can neither use nor end it.
func (g *gateway) wantOnlyAnn(url, id string) {
	g.t.Helper()
	for _, c := range [][2]string{{http.MethodPost, toolCall("whoami")}, {http.MethodDelete, ""}, {http.MethodGet, ""}} {
		if r := g.inSession("bob", c[0], url, id, c[1]); r.status != http.StatusNotFound || r.cause() != "ERR_NOT_FOUND" {
			g.t.Fatalf("bob's %s in ann's session: %+v", c[0], r)
		}
	}
	if r := g.inSession("ann", http.MethodPost, url, id, toolCall("whoami")); !strings.Contains(r.body, "us::ann::http") {
		g.t.Fatalf("ann's call in her session: %+v", r)
	}
}

// testSessionOwner has the hosts at the gateway g, and the connectors at the gateway remote.
func testSessionOwner(t *testing.T, g, remote *gateway) {
	addr := testservices.FreeAddr(t)
	start(t, nil, serverCommand(t, addr, "sessions", "legacy")...)
	g.awaitURL("http://" + addr)
	url := g.url + "/mcp/ag/shop/notes/1"
	_, connector := remote.join("notes", "--mcp", "http://"+addr+"/mcp")
	id := g.beginSession(url)
	g.wantOnlyAnn(url, id)
	connector.stop(syscall.SIGTERM)
	deferred := g.beginSession(url) // the gateway answers for the offline connector
	remote.join("notes", "--mcp", "http://"+addr+"/mcp")
	for _, id := range []string{id, deferred} {
		g.wantOnlyAnn(url, id)
		if r := g.inSession("ann", http.MethodDelete, url, id, ""); r.status != http.StatusNoContent {
			t.Errorf("ann ends her session: %+v", r)
		}
	}
}

func TestSessionBelongsToItsCaller(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	testSessionOwner(t, g, g)
	stdio, _ := g.join("files", serverKinds["stdio"](t)...)
	g.wantOnlyAnn(stdio, g.do(g.user("ann", "shop"), g.request(stdio, initialize)).header.Get("Mcp-Session-Id"))
	// This endpoint has no session that a caller could take.
	if r := g.do(g.user("ann", "shop"), g.request(g.url+"/mcp/ws/shop", initialize)); r.status != http.StatusOK || r.header.Get("Mcp-Session-Id") != "" {
		t.Errorf("%+v", r)
	}
}
