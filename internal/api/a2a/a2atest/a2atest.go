// Package a2atest starts a gateway that serves A2A, and calls it with the A2A library's client.
package a2atest

import (
	"cmp"
	"context"
	"iter"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2aclient"
	"github.com/a2aproject/a2a-go/v2/a2acompat/a2av0"

	"github.com/aether-gateway/gateway/client"
	server "github.com/aether-gateway/gateway/internal/api/a2a"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// Address is the agent of the tests, and Path its URL path.
const Address, Path = "ag::shop::billing::1", "/a2a/ag/shop/billing/1/"

// Gateway is a gateway with an HTTP port.
type Gateway struct {
	*gatewaytest.Gateway
	// URL is that of the port.
	URL string
	// Ctx ends with the test, or when it hangs.
	Ctx context.Context
	tb  testing.TB
}

// Start starts a gateway that stops with the test. Its short timeouts default to [testtier.HangGuard].
func Start(tb testing.TB, o httpapi.Options, options ...gatewaytest.Option) *Gateway {
	tb.Helper()
	o.ReadTimeout, o.EndTimeout = cmp.Or(o.ReadTimeout, testtier.HangGuard), cmp.Or(o.EndTimeout, testtier.HangGuard)
	option, url := gatewaytest.WithFrontend(tb, o, func(f *httpapi.Frontend) http.Handler {
		return server.New(f, slog.New(slog.NewTextHandler(tb.Output(), nil)))
	})
	ctx, cancel := context.WithTimeout(tb.Context(), testtier.HangGuard)
	tb.Cleanup(cancel)
	return &Gateway{Gateway: gatewaytest.Start(tb, append(options, option)...), URL: url, Ctx: ctx, tb: tb}
}

// Must ends the test if there is an error. Use it as Must(f())(t).
func Must[T any](value T, err error) func(testing.TB) T {
	return func(tb testing.TB) T {
		tb.Helper()
		if err != nil {
			tb.Fatal(err)
		}
		return value
	}
}

// Connect connects an SDK client, by default as the agent at [Address]. It is closed with the test.
func (g *Gateway) Connect(o client.Options) (*client.Client, error) {
	o.Addr = g.Addr
	if o.Token == "" {
		o.Identity, o.Token = client.Agent("shop", "billing", "1"), g.AgentToken("shop", "billing")
	}
	c, err := client.Connect(g.Ctx, o)
	if err == nil {
		g.tb.Cleanup(func() {
			ctx, cancel := context.WithTimeout(context.Background(), time.Second)
			defer cancel()
			_ = c.Close(ctx) // the test may have closed it
		})
	}
	return c, err
}

type bearer struct {
	http.Transport
	token string
}

func (b *bearer) RoundTrip(r *http.Request) (*http.Response, error) {
	if r = r.Clone(r.Context()); b.token != "" {
		r.Header.Set("Authorization", "Bearer "+b.token)
	}
	return b.Transport.RoundTrip(r)
}

// HTTP returns a client that sends a token, unless that is empty.
func (g *Gateway) HTTP(token string) *http.Client {
	b := &bearer{token: token}
	g.tb.Cleanup(b.CloseIdleConnections)
	return &http.Client{Transport: b}
}

// Bindings are the ways in which a client can speak to the gateway.
var Bindings = map[string]a2a.AgentInterface{
	"JSON-RPC":     {ProtocolBinding: a2a.TransportProtocolJSONRPC, ProtocolVersion: a2a.Version},
	"HTTP+JSON":    {ProtocolBinding: a2a.TransportProtocolHTTPJSON, ProtocolVersion: a2a.Version},
	"JSON-RPC 0.3": {ProtocolBinding: a2a.TransportProtocolJSONRPC, ProtocolVersion: a2av0.Version},
}

// Client returns an A2A client for a path, with one of the [Bindings].
func (g *Gateway) Client(binding, path, token string) *a2aclient.Client {
	g.tb.Helper()
	hc, endpoint := g.HTTP(token), Bindings[binding]
	endpoint.URL = g.URL + strings.TrimSuffix(path, "/")
	return Must(a2aclient.NewFromEndpoints(g.Ctx, []*a2a.AgentInterface{&endpoint}, a2aclient.WithDefaultsDisabled(),
		a2aclient.WithJSONRPCTransport(hc), a2aclient.WithRESTTransport(hc), a2av0.WithJSONRPCTransport(a2av0.JSONRPCTransportConfig{Client: hc})))(g.tb)
}

// As returns a user's JSON-RPC client for the agent at [Address].
func (g *Gateway) As(user string) *a2aclient.Client {
	return g.Client("JSON-RPC", Path, g.UserToken(user, "shop"))
}

// Ask returns a request with a text, for a task if its id is not empty.
func Ask(text string, task a2a.TaskID) *a2a.SendMessageRequest {
	m := a2a.NewMessage(a2a.MessageRoleUser, a2a.NewTextPart(text))
	m.TaskID = task
	return &a2a.SendMessageRequest{Message: m}
}

// Send sends a request and returns its task.
func (g *Gateway) Send(c *a2aclient.Client, r *a2a.SendMessageRequest) *a2a.Task {
	g.tb.Helper()
	result := Must(c.SendMessage(g.Ctx, r))(g.tb)
	task, ok := result.(*a2a.Task)
	if !ok {
		g.tb.Fatalf("the result is %+v, not a task", result)
	}
	return task
}

// Submit sends a text without waiting for the answer.
func (g *Gateway) Submit(c *a2aclient.Client, text string) *a2a.Task {
	g.tb.Helper()
	r := Ask(text, "")
	r.Config = &a2a.SendMessageConfig{ReturnImmediately: true}
	return g.Send(c, r)
}

// Await polls a task until a condition holds.
func (g *Gateway) Await(c *a2aclient.Client, id a2a.TaskID, holds func(*a2a.Task) bool) *a2a.Task {
	g.tb.Helper()
	for {
		if task := Must(c.GetTask(g.Ctx, &a2a.GetTaskRequest{ID: id}))(g.tb); holds(task) {
			return task
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// Ended reports whether a task has ended.
func Ended(t *a2a.Task) bool { return t.Status.State.Terminal() }

// Text returns the text of a task's artifacts.
func Text(t *a2a.Task) string {
	var text strings.Builder
	for _, a := range t.Artifacts {
		for _, p := range a.Parts {
			text.WriteString(p.Text())
		}
	}
	return text.String()
}

// Read folds a stream into a task, as a client does. It stops early when until, which may be nil,
// holds.
func Read(tb testing.TB, events iter.Seq2[a2a.Event, error], until func(*a2a.Task) bool) *a2a.Task {
	tb.Helper()
	var task *a2a.Task
	for event, err := range events {
		switch e := Must(event, err)(tb).(type) {
		case *a2a.Task:
			task = e
		case *a2a.TaskStatusUpdateEvent:
			task.Status = e.Status
		case *a2a.TaskArtifactUpdateEvent:
			fold(tb, task, e)
		}
		if until != nil && until(task) {
			break
		}
	}
	return task
}

func fold(tb testing.TB, task *a2a.Task, e *a2a.TaskArtifactUpdateEvent) {
	tb.Helper()
	for i, a := range task.Artifacts {
		if a.ID == e.Artifact.ID && e.Append {
			a.Parts = append(a.Parts, e.Artifact.Parts...)
			return
		} else if a.ID == e.Artifact.ID {
			task.Artifacts[i] = e.Artifact
			return
		}
	}
	if e.Append {
		tb.Errorf("an update appends to the unknown artifact %q", e.Artifact.ID)
	}
	task.Artifacts = append(task.Artifacts, e.Artifact)
}
