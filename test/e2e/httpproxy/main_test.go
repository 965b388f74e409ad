//go:build integration

package httpproxy

import (
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"testing"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func TestMain(m *testing.M) {
	if os.Getenv(serverVariable) != "" {
		runServer()
	}
	testtier.Parallel(8)
	os.Exit(testservices.Main(m))
}

// site is a deployment. Callers connect to near, and targets to far, which may be the same gateway.
type site struct {
	t         *testing.T
	ctx       context.Context
	near, far *gatewaytest.Gateway
}

func oneGateway(t *testing.T, options ...gatewaytest.Option) *site {
	g := gatewaytest.Start(t, options...)
	return newSite(t, g, g)
}

func twoGateways(t *testing.T, options ...gatewaytest.Option) *site {
	url, shared := redistest.Aged(t).URL(), gatewaytest.Shared(t)
	start := func() *gatewaytest.Gateway {
		return gatewaytest.Start(t, append([]gatewaytest.Option{shared, gatewaytest.WithRedis(t, url)}, options...)...)
	}
	return newSite(t, start(), start())
}

func newSite(t *testing.T, near, far *gatewaytest.Gateway) *site {
	ctx, cancel := context.WithTimeout(t.Context(), 2*testtier.HangGuard)
	t.Cleanup(cancel)
	s := &site{t: t, ctx: ctx, near: near, far: far}
	testwait.Eventually(s.t, "the gateways to know each other", func() bool {
		list, certain := near.Presence.Instances()
		return near == far || certain && len(list) == 2
	})
	return s
}

// onBoth runs a test on one gateway, and on two with each of their paths.
func onBoth(t *testing.T, test func(t *testing.T, s *site), options ...gatewaytest.Option) {
	for name, start := range map[string]func(*testing.T, ...gatewaytest.Option) *site{
		"one gateway": oneGateway, "two gateways through Redis": twoGateways, "two connected gateways": connectedGateways,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, start(t, options...))
		})
	}
}

func (s *site) connect(g *gatewaytest.Gateway, o client.Options) *client.Client {
	s.t.Helper()
	o.Addr = g.Addr
	c, err := client.Connect(s.ctx, o)
	must(s.t, err)
	s.t.Cleanup(func() { cutOff(c) })
	s.awaitOnline(c.Address())
	return c
}

func cutOff(c *client.Client) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	c.Close(ctx)
}

func (s *site) awaitOnline(address string) {
	s.t.Helper()
	testwait.Eventually(s.t, address+" to be known", func() bool {
		_, ok := s.near.Presence.Lookup(address)
		return ok
	})
}

// agent connects a caller.
func (s *site) agent(workspace, name string) *client.Client {
	s.t.Helper()
	return s.connect(s.near, client.Options{Identity: client.Agent(workspace, name, "1"), Token: s.near.AgentToken(workspace, name)})
}

func (s *site) serviceToken(name string, workspaces ...string) string {
	return s.far.Token(auth.Claims{Kind: auth.KindService, Impl: name, Spec: "*", Workspaces: workspaces})
}

// serve connects sv::NAME::1 for the workspace shop.
func (s *site) serve(name string, h http.HandlerFunc) *client.Client {
	s.t.Helper()
	return s.connect(s.far, client.Options{Identity: client.Service(name, "1"), Token: s.serviceToken(name, "shop"), HTTPHandler: h})
}

func (s *site) operator(g *gatewaytest.Gateway) adminv1.AdminClient {
	return gatewaytest.Operator(s.t, g.Addr, g.OperatorToken("op"))
}

func (s *site) rule(effect, principal, address string) {
	s.t.Helper()
	_, err := s.operator(s.near).AddRule(s.ctx, &adminv1.AddRuleRequest{Rule: &adminv1.Rule{Effect: effect, Principal: principal, Action: "send", Address: address, Grammar: "subtree"}})
	must(s.t, err)
}

func (s *site) request(method, path string, body io.Reader) *http.Request {
	s.t.Helper()
	req, err := http.NewRequestWithContext(s.ctx, method, "http://target"+path, body)
	must(s.t, err)
	return req
}

// open starts a GET whose body the end of the test closes.
func (s *site) open(c *client.Client, target, path string) *http.Response {
	s.t.Helper()
	response, err := c.HTTPTransport(target).RoundTrip(s.request("GET", path, nil))
	must(s.t, err)
	s.t.Cleanup(func() { response.Body.Close() })
	return response
}

// get returns the body of a GET.
func (s *site) get(c *client.Client, target, path string) (string, error) {
	return text(c.HTTPTransport(target).RoundTrip(s.request("GET", path, nil)))
}

func text(response *http.Response, err error) (string, error) {
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	return string(body), err
}

// awaitNoCalls waits until neither gateway holds a call or a byte.
func (s *site) awaitNoCalls() {
	s.t.Helper()
	testwait.Eventually(s.t, "the gateways to forget their calls", func() bool {
		nearCalls, nearBytes := s.near.Proxy.Load()
		farCalls, farBytes := s.far.Proxy.Load()
		return nearCalls+nearBytes+farCalls+farBytes == 0
	})
}

func await[T any](s *site, what string, c <-chan T) T {
	s.t.Helper()
	select {
	case v := <-c:
		return v
	case <-s.ctx.Done():
		s.t.Fatalf("gave up waiting for %s", what)
		panic("unreachable")
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// wantError checks the code of an SDK error, and the proxy's kind.
func wantError(t *testing.T, err error, code client.Code, kind string) {
	t.Helper()
	if e, ok := errors.AsType[*client.Error](err); !ok || e.Code != code || e.Details["kind"] != kind {
		t.Errorf("got %v; want %s of the kind %s", err, code, kind)
	}
}

func say(text string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, text) }
}

// hang flushes a head, and reports the end of the request.
func hang(ended chan<- struct{}) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.(http.Flusher).Flush()
		<-r.Context().Done()
		ended <- struct{}{}
	}
}
