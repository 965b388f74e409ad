//go:build integration

package mcp

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"syscall"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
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

// process is a program that ends with its test.
type process struct{ *testservices.Child }

func start(t *testing.T, env []string, args ...string) *process {
	t.Helper()
	return watch(t, testservices.Background(t, testservices.Command(t.TempDir(), env, args[0], args[1:]...)))
}

func watch(t *testing.T, child *testservices.Child) *process {
	p := &process{child}
	t.Cleanup(func() {
		if strings.Contains(p.Output(), "panic") { // also one that net/http has recovered from
			t.Errorf("%s has panicked", p.Name())
		}
	})
	return p
}

// await waits until the process has printed a text n times.
func (p *process) await(t *testing.T, text string, n int) {
	t.Helper()
	must(t, p.Await(text, func() bool { return strings.Count(p.Output(), text) >= n }))
}

func (p *process) stop(s syscall.Signal) { _ = p.Stop(s) } // a signal may be its exit status

// gateway is a running gateway. All have the same signing key.
type gateway struct {
	*testgateway.Gateway
	t         *testing.T
	url       string
	transport *http.Transport
	process   *process
}

func startGateway(t *testing.T, env ...string) *gateway {
	t.Helper()
	return runGateway(t, env, "dev", "--data-dir", t.TempDir())
}

func runGateway(t *testing.T, env []string, args ...string) *gateway {
	t.Helper()
	g := &gateway{Gateway: testgateway.New(t, env...).StartGateway(t, args...), t: t}
	g.url, g.process = "http://"+g.HTTP, watch(t, g.Child)
	g.transport = &http.Transport{ExpectContinueTimeout: testtier.HangGuard}
	t.Cleanup(g.transport.CloseIdleConnections)
	return g
}

// awaitURL waits until a URL answers with a status below 500.
func (g *gateway) awaitURL(url string) {
	g.t.Helper()
	testwait.Eventually(g.t, url, func() bool {
		r, err := g.client("").Get(url)
		return err == nil && r.Body.Close() == nil && r.StatusCode < http.StatusInternalServerError
	})
}

func (g *gateway) user(name, workspace string) string {
	return g.Token(g.t, auth.Claims{Kind: auth.KindUser, User: name, Workspaces: []string{workspace}})
}

func (g *gateway) agentToken(implementation string) string {
	return g.Token(g.t, auth.Claims{Kind: auth.KindAgent, Workspaces: []string{"shop"}, Impl: implementation, Spec: "1"})
}

// operate runs an operator's command.
func (g *gateway) operate(args ...string) {
	g.t.Helper()
	g.Operator(g.t).Run(g.t, append(args, "--timeout", "60s")...)
}

func (g *gateway) connect(o client.Options) *client.Client {
	g.t.Helper()
	o.Addr = g.GRPC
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
	command := []string{g.Program, "join", "--addr", g.GRPC, "--timeout", "60s", "--as", "ag::shop::" + implementation + "::1"}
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
