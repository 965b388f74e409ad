//go:build integration

package mcp

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// joinScripted joins a server that handles the calls of the named tools itself, and returns its URL.
func joinScripted(g *gateway, tools map[string]http.HandlerFunc) string {
	regular := httpServer(newServer(false), false)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body) // a short body matches no tool
		for name, handle := range tools {
			if string(body) == toolCall(name) {
				handle(w, r)
				return
			}
		}
		r.Body = io.NopCloser(bytes.NewReader(body))
		regular.ServeHTTP(w, r)
	}))
	g.t.Cleanup(server.Close)
	url, _ := g.join("files", "--mcp", server.URL+"/mcp")
	return url
}

func TestBadRequestsGetJSONRPCErrors(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	serveBilling(g, nil)
	joined, ann := joinScripted(g, nil), g.user("ann", "shop")
	const list = `{"jsonrpc":"2.0","id":1,"method":"tools/list"}`
	want := func(name string, r response, status int, cause string) {
		t.Helper()
		if r.status != status || r.cause() != cause {
			t.Errorf("%s: %d %.200s, want %d %s", name, r.status, r.body, status, cause)
		}
	}
	g.operate("rule", "add", "deny", "--principal", "us::eve::*", "--address", "ag::shop::files::*")
	want("a rule denies", g.do(g.user("eve", "shop"), g.request(joined, list)), http.StatusForbidden, "ERR_PERMISSION_DENIED")
	expired := g.Token(g.t, auth.Claims{Kind: auth.KindUser, User: "ann", Workspaces: []string{"shop"}, IssuedAt: time.Now().Add(-2 * time.Hour), ExpiresAt: time.Now().Add(-time.Hour)})
	for _, url := range []string{g.url + "/mcp/ws/shop", joined} {
		anonymous := g.do("", g.request(url, list))
		if want("no credential", anonymous, http.StatusUnauthorized, "ERR_UNAUTHENTICATED"); anonymous.header.Get("WWW-Authenticate") != "Bearer" {
			t.Errorf("the challenge is %q", anonymous.header.Get("WWW-Authenticate"))
		}
		want("expired", g.do(expired, g.request(url, list)), http.StatusUnauthorized, "ERR_UNAUTHENTICATED")
		want("another workspace", g.do(g.user("bob", "bank"), g.request(url, list)), http.StatusForbidden, "ERR_PERMISSION_DENIED")
		want("foreign origin", g.do(ann, g.request(url, list, "Origin", "https://foreign.example")), http.StatusForbidden, "ERR_PERMISSION_DENIED")
		want("foreign host", g.do(ann, g.request(url, list, "Host", "foreign.example")), http.StatusForbidden, "ERR_PERMISSION_DENIED")
		want("oversized", g.do(ann, g.request(url, strings.Repeat(" ", 16<<20+1), "Expect", "100-continue")), http.StatusRequestEntityTooLarge, "ERR_PAYLOAD_TOO_LARGE")
		for _, rest := range []string{"/other", "/%2E%2E/other", "/..%2Fother"} {
			want(rest, g.do(ann, g.request(url+rest, list)), http.StatusNotFound, "ERR_NOT_FOUND")
		}
		if r := g.do(ann, g.request(url, "{nonsense")); r.status != http.StatusBadRequest || url != joined && r.cause() != "ERR_INVALID_ARGUMENT" {
			t.Errorf("malformed JSON: %v", r)
		}
		want("afterwards", g.do(ann, g.request(url, list)), http.StatusOK, "")
	}
	for _, path := range []string{"ws/", "ws/a::b", "tb/shop/billing", "ag/shop/billing", "ag/shop/billing/1", "ag/shop/absent/1"} {
		want(path, g.do(ann, g.request(g.url+"/mcp/"+path, list)), http.StatusNotFound, "ERR_NOT_FOUND")
	}
}

func TestSlowBodyTimesOutAndDelaysNoOtherCall(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	conn, err := net.Dial("tcp", strings.TrimPrefix(g.url, "http://"))
	must(t, err)
	defer conn.Close()
	must(t, conn.SetDeadline(time.Now().Add(testtier.HangGuard)))
	fmt.Fprintf(conn, "POST /mcp/ws/shop HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nContent-Length: 100\r\n\r\n{", g.user("ann", "shop"))
	g.host(g.url+"/mcp/ws/shop", g.user("ann", "shop"), modern).call("list_agents", nil)
	r, err := http.ReadResponse(bufio.NewReader(conn), nil)
	must(t, err)
	defer r.Body.Close()
	if r.StatusCode != http.StatusRequestTimeout {
		t.Errorf("status %d", r.StatusCode)
	}
}

func TestAHostCannotNameAUserInMeta(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	url, bob := joinScripted(g, nil), g.user("bob", "shop")
	r := g.do(bob, g.request(url, `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"person","_meta":{"aether/user":"ann"}}}`))
	if r.status != http.StatusBadRequest || !strings.Contains(r.body, "aether/") {
		t.Errorf("%v", r)
	}
}

func TestOnlyProtocolHeadersPass(t *testing.T) {
	t.Parallel()
	g, seen := startGateway(t), make(chan *http.Request, 1)
	url := joinScripted(g, map[string]http.HandlerFunc{"inspect": func(w http.ResponseWriter, r *http.Request) {
		seen <- r
		for _, name := range []string{"Mcp-Custom", "Set-Cookie", "Access-Control-Allow-Origin"} {
			w.Header().Set(name, "server")
		}
		w.Header().Set("Content-Type", "text/html")
		w.WriteHeader(http.StatusTeapot)
		fmt.Fprint(w, "<p>own")
	}})
	const trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"
	r := g.do(g.user("ann", "shop"), g.request(url+"?path=other", toolCall("inspect"), "Mcp-Param-Region", "north", "Cookie", "a=b", "Traceparent", trace,
		"X-Aether-Caller-Topic", "us::root::1", "X-Auth-User-Id", "root", "X-Forwarded-User", "root"))
	if r.status != http.StatusTeapot || r.body != "<p>own" || r.header.Get("Content-Security-Policy") != "sandbox" {
		t.Fatalf("%v", r)
	}
	got := <-seen
	for name, want := range map[string]string{
		"Mcp-Param-Region": "north", "Traceparent": trace, "X-Aether-Caller-Topic": "us::ann::http", "X-Auth-User-Id": "ann",
		"Authorization": "", "Cookie": "", "X-Forwarded-User": "",
	} {
		if value := strings.Join(got.Header.Values(name), ","); value != want {
			t.Errorf("the server got %s: %q, want %q", name, value, want)
		}
	}
	for name, want := range map[string]string{"Mcp-Custom": "server", "Set-Cookie": "", "Access-Control-Allow-Origin": ""} {
		if value := r.header.Get(name); value != want {
			t.Errorf("the caller got %s: %q, want %q", name, value, want)
		}
	}
	if got.RequestURI != "/mcp" {
		t.Errorf("the server got the path %s", got.RequestURI)
	}
}

func startEvents(w http.ResponseWriter) {
	w.Header().Set("Content-Type", "text/event-stream")
	fmt.Fprint(w, ": begun\n\n")
	_ = http.NewResponseController(w).Flush() // the test notices a failure
}

func TestBrokenServerFailsOnlyItsCall(t *testing.T) {
	t.Parallel()
	g, proceed := startGateway(t), make(chan struct{})
	url, ann := joinScripted(g, map[string]http.HandlerFunc{
		"html": func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "<html>") },
		"redirect": func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, "/other", http.StatusTemporaryRedirect)
		},
		"login": func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusUnauthorized) },
		"die":   func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) },
		"break": func(w http.ResponseWriter, r *http.Request) {
			startEvents(w)
			select {
			case <-proceed:
			case <-r.Context().Done():
			}
			panic(http.ErrAbortHandler)
		},
	}), g.user("ann", "shop")
	for _, tool := range []string{"html", "redirect", "login", "die"} {
		if r := g.do(ann, g.request(url, toolCall(tool))); r.status != http.StatusOK || r.cause() != "UPSTREAM_RESET" || !strings.Contains(r.body, `"id":7`) {
			t.Errorf("%s: %v", tool, r)
		}
	}
	r, err := g.client(ann).Do(g.request(url, toolCall("break")))
	must(t, err)
	defer r.Body.Close()
	close(proceed)
	events, err := io.ReadAll(r.Body)
	if _, data, _ := strings.Cut(string(events), "data: "); err != nil || (response{body: data}).cause() != "UPSTREAM_RESET" {
		t.Errorf("a broken stream: %q, %v", events, err)
	}
	g.host(url, ann, modern).wantCaller("ann")
}

func TestHangingServerTimesOut(t *testing.T) {
	t.Parallel()
	g := startGateway(t, "AETHER_PROXY_IDLE_TIMEOUT=1s")
	url := joinScripted(g, map[string]http.HandlerFunc{"hang": func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }})
	if r := g.do(g.user("ann", "shop"), g.request(url, toolCall("hang"))); r.cause() != "TIMEOUT" {
		t.Errorf("%v", r)
	}
}

func TestServerThatAnswersNoProbeTimesOutEarly(t *testing.T) {
	t.Parallel()
	var hangs atomic.Bool
	var probes atomic.Int32
	regular := httpServer(newServer(false), false)
	server := testservices.HTTPServer(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !hangs.Load() {
			regular.ServeHTTP(w, r)
			return
		}
		_, _ = io.Copy(io.Discard, r.Body) // only then does the context end with the connection
		if r.Method != http.MethodOptions || probes.Add(1) > 2 {
			<-r.Context().Done()
		}
	}))
	t.Cleanup(server.Close)
	g := startGateway(t)
	url, _ := g.join("files", "--mcp", server.URL+"/mcp", "--response-timeout", "150ms")
	hangs.Store(true)
	testwait.Eventually(t, "a probe", func() bool {
		if r := g.do(g.user("ann", "shop"), g.request(url, toolCall("echo"))); r.cause() != "TIMEOUT" || !strings.Contains(r.body, "within 150ms") {
			t.Fatalf("%v", r)
		}
		return probes.Load() > 0 // a stalled machine can cut one off
	})
}

func TestCallerThatNeverReadsStopsOnlyItsCall(t *testing.T) {
	t.Parallel()
	g, written := startGateway(t), make(chan int, 1)
	const endless = 1 << 30
	url := joinScripted(g, map[string]http.HandlerFunc{"flood": func(w http.ResponseWriter, _ *http.Request) {
		startEvents(w)
		n, event := 0, []byte(": "+strings.Repeat("x", 32<<10)+"\n\n")
		for ; n < endless; n += len(event) {
			if _, err := w.Write(event); err != nil {
				break
			}
		}
		written <- n
	}})
	ctx, hangUp := context.WithCancel(bounded(t))
	defer hangUp()
	r, err := g.client(g.user("bob", "shop")).Do(g.request(url, toolCall("flood")).WithContext(ctx))
	must(t, err)
	defer r.Body.Close()
	for h, i := g.host(url, g.user("ann", "shop"), modern), 0; i < 50; i++ {
		h.wantCaller("ann")
	}
	hangUp()
	select {
	case n := <-written:
		if n > 64<<20 {
			t.Errorf("the server could write %d bytes", n)
		}
	case <-bounded(t).Done():
		t.Error("hanging up did not cancel the call")
	}
}

func TestJoinRejectsAServerThatIsNotMCP(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.NotFoundHandler())
	defer server.Close()
	for want, args := range map[string][]string{
		server.URL + "/ does not answer as an MCP server": {"--as", "ag::shop::files::1", "--mcp", server.URL},
		"the server did not start":                        {"--as", "ag::shop::files::1", "--mcp-stdio", "--", "echo", "nonsense"},
		"/wrong/.well-known/agent-card.json":              {"--as", "ag::shop::files::1", "--a2a", server.URL + "/wrong"},
		"needs a command":                                 {"--as", "ag::shop::files::1", "--mcp-stdio"},
		"excludes --per-caller":                           {"--as", "ag::shop::files::1", "--mcp-stdio", "--shared", "--per-caller", "--", "echo"},
		"need --mcp-stdio":                                {"--as", "ag::shop::files::1", "--mcp", server.URL, "--shared"},
		"kinds of address":                                {"--as", "sv::files::1", "--mcp", server.URL},
	} {
		p := start(t, []string{"AETHER_TOKEN=unused"}, append([]string{testservices.Gateway(t), "join", "--addr", testservices.FreeAddr(t)}, args...)...)
		p.await(t, want, 1)
		if _, failed := errors.AsType[*exec.ExitError](p.Wait()); !failed {
			t.Errorf("%s: exit code 0", args)
		}
	}
}
