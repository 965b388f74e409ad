package mcp

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// The revisions of MCP.
const (
	legacy = "2025-11-25"
	modern = "2026-07-28"
)

func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == serverArgument {
		runServer(os.Args[2:])
		return
	}
	testtier.Parallel(4)
	os.Exit(testservices.Main(m))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func bounded(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	t.Cleanup(cancel)
	return ctx
}

func eventually(t *testing.T, what string, done func() bool) {
	t.Helper()
	for deadline := time.Now().Add(testtier.HangGuard); !done(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("timed out waiting for %s", what)
		}
	}
}

func freeAddr(t *testing.T) string { return fmt.Sprintf("127.0.0.1:%d", testservices.FreePort(t)) }

// process is a program that ends with its test.
type process struct{ *testservices.Child }

func start(t *testing.T, env []string, args ...string) *process {
	t.Helper()
	p := &process{testservices.Background(t, testservices.Command(t.TempDir(), env, args[0], args[1:]...))}
	t.Cleanup(func() {
		if strings.Contains(p.log(), "panic") { // also one that net/http has recovered from
			t.Errorf("%s has panicked", args[1:])
		}
	})
	return p
}

func (p *process) log() string { return p.Stdout() + p.Log() }

// await waits until the process has printed a text n times.
func (p *process) await(t *testing.T, text string, n int) {
	t.Helper()
	must(t, p.Await(text, func() bool { return strings.Count(p.log(), text) >= n }))
}

func (p *process) stop(s syscall.Signal) { _ = p.Stop(s) } // a signal may be its exit status

// gateway is a running gateway. All have the same signing key.
type gateway struct {
	t                  *testing.T
	grpc, url, keyFile string
	transport          *http.Transport
	process            *process
}

func startGateway(t *testing.T, env ...string) *gateway {
	t.Helper()
	return runGateway(t, env, "dev", "--data-dir", t.TempDir())
}

func runGateway(t *testing.T, env []string, args ...string) *gateway {
	t.Helper()
	web := freeAddr(t)
	g := &gateway{t: t, grpc: freeAddr(t), url: "http://" + web, keyFile: testkey.File(t, testkey.Of(t))}
	g.transport = &http.Transport{ExpectContinueTimeout: testtier.HangGuard}
	env = append(env, "AETHER_JWT_KEY_FILE="+g.keyFile, "AETHER_OPS_ADDR=off", "AETHER_WORKSPACES_AUTO_CREATE=true")
	g.process = start(t, env, slices.Concat([]string{testservices.Gateway(t)}, args, []string{"--grpc-addr", g.grpc, "--http-addr", web})...)
	t.Cleanup(g.transport.CloseIdleConnections)
	g.awaitURL(g.url + "/readyz")
	return g
}

// awaitURL waits until a URL answers with a status below 500.
func (g *gateway) awaitURL(url string) {
	g.t.Helper()
	eventually(g.t, url, func() bool {
		r, err := g.client("").Get(url)
		return err == nil && r.Body.Close() == nil && r.StatusCode < http.StatusInternalServerError
	})
}

func (g *gateway) mint(c auth.Claims) string {
	keys, err := auth.LoadKeyFiles(g.keyFile)
	must(g.t, err)
	if c.ExpiresAt.IsZero() {
		c.ExpiresAt = time.Now().Add(time.Hour)
	}
	token, err := auth.Mint(keys.First(), c)
	must(g.t, err)
	return token
}

func (g *gateway) user(name, workspace string) string {
	return g.mint(auth.Claims{Kind: auth.KindUser, User: name, Workspaces: []string{workspace}})
}

func (g *gateway) agentToken(implementation string) string {
	return g.mint(auth.Claims{Kind: auth.KindAgent, Workspaces: []string{"shop"}, Impl: implementation, Spec: "1"})
}

// operate runs an operator's command.
func (g *gateway) operate(args ...string) {
	g.t.Helper()
	token := g.mint(auth.Claims{Kind: auth.KindOperator, Subject: "test"})
	p := start(g.t, nil, append([]string{testservices.Gateway(g.t)}, append(args, "--addr", g.grpc, "--token", token, "--timeout", "60s")...)...)
	must(g.t, p.Wait())
}

func (g *gateway) connect(o client.Options) *client.Client {
	g.t.Helper()
	o.Addr = g.grpc
	c, err := client.Connect(bounded(g.t), o)
	must(g.t, err)
	g.t.Cleanup(func() {
		ctx, cancel := context.WithCancel(context.Background())
		cancel()
		_ = c.Close(ctx) // it reports that it did not wait
	})
	return c
}

// serve connects ag::shop::IMPLEMENTATION::1 with a card, and serves its calls.
func (g *gateway) serve(implementation string, card *client.Card, handle func(context.Context, *client.Call) error) {
	g.t.Helper()
	c := g.connect(client.Options{Identity: client.Agent("shop", implementation, "1"), Token: g.agentToken(implementation), Card: card})
	go func() { _ = c.Serve(g.t.Context(), handle) }() // it ends with the test
}

// join joins a server as ag::shop::IMPLEMENTATION::1, and returns its URL.
func (g *gateway) join(implementation string, args ...string) (string, *process) {
	g.t.Helper()
	command := []string{testservices.Gateway(g.t), "join", "--addr", g.grpc, "--timeout", "60s", "--as", "ag::shop::" + implementation + "::1"}
	p := start(g.t, []string{"AETHER_TOKEN=" + g.agentToken(implementation)}, append(command, args...)...)
	url := g.url + "/mcp/ag/shop/" + implementation + "/1"
	p.await(g.t, url+"\n", 1)
	return url, p
}

type bearer struct {
	token string
	next  http.RoundTripper
}

func (b bearer) RoundTrip(r *http.Request) (*http.Response, error) {
	if r = r.Clone(r.Context()); b.token != "" {
		r.Header.Set("Authorization", "Bearer "+b.token)
	}
	return b.next.RoundTrip(r)
}

func (g *gateway) client(token string) *http.Client {
	return &http.Client{Transport: bearer{token, g.transport}, Timeout: testtier.HangGuard}
}

// host is a session of the official Go client.
type host struct {
	*sdk.ClientSession
	t        *testing.T
	progress chan string
}

func (g *gateway) host(url, token, revision string) *host {
	g.t.Helper()
	h := &host{t: g.t, progress: make(chan string, 16)}
	c := sdk.NewClient(&sdk.Implementation{Name: "test-host", Version: "1"}, &sdk.ClientOptions{
		ProgressNotificationHandler: func(_ context.Context, r *sdk.ProgressNotificationClientRequest) {
			h.progress <- fmt.Sprint(r.Params.ProgressToken, ":", r.Params.Message)
		},
	})
	var err error
	h.ClientSession, err = c.Connect(bounded(g.t), &sdk.StreamableClientTransport{Endpoint: url, HTTPClient: g.client(token)}, &sdk.ClientSessionOptions{ProtocolVersion: revision})
	must(g.t, err)
	g.t.Cleanup(func() { _ = h.Close() }) // the server may be gone
	return h
}

type arguments = map[string]any

// result is a tool's result.
type result struct {
	*sdk.CallToolResult
	text   string // all text content
	fields map[string]any
}

func (h *host) call(tool string, in arguments) result {
	h.t.Helper()
	answer, err := h.CallTool(bounded(h.t), &sdk.CallToolParams{Name: tool, Arguments: in})
	must(h.t, err)
	r := result{CallToolResult: answer}
	r.fields, _ = answer.StructuredContent.(map[string]any)
	for _, c := range answer.Content {
		if text, ok := c.(*sdk.TextContent); ok {
			r.text += text.Text
		}
	}
	return r
}

func (h *host) toolNames() (names []string) {
	h.t.Helper()
	for tool, err := range h.Tools(bounded(h.t), nil) {
		must(h.t, err)
		names = append(names, tool.Name)
	}
	return names
}

// response is a whole HTTP response.
type response struct {
	status int
	header http.Header
	body   string
}

// request returns a POST of a JSON-RPC message. headers are pairs of a name and a value.
func (g *gateway) request(url, body string, headers ...string) *http.Request {
	r, err := http.NewRequestWithContext(bounded(g.t), http.MethodPost, url, strings.NewReader(body))
	must(g.t, err)
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Accept", "application/json, text/event-stream")
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	r.Host = r.Header.Get("Host")
	return r
}

func (g *gateway) do(token string, request *http.Request) response {
	g.t.Helper()
	r, err := g.client(token).Do(request)
	must(g.t, err)
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	must(g.t, err)
	return response{r.StatusCode, r.Header, string(body)}
}

// cause returns the gateway's code in a JSON-RPC error, or "" if the body is not one.
func (r response) cause() string {
	var m struct {
		Version string `json:"jsonrpc"`
		Error   struct{ Data struct{ Code string } }
	}
	if json.Unmarshal([]byte(r.body), &m) != nil || m.Version != "2.0" {
		return ""
	}
	return m.Error.Data.Code
}

func toolCall(name string) string {
	return `{"jsonrpc":"2.0","id":7,"method":"tools/call","params":{"name":"` + name + `","arguments":{}}}`
}
