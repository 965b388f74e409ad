//go:build integration

package httpproxy

import (
	"bytes"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/proxy"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

type (
	request  = aetherv1.ProxyHttpRequest
	response = aetherv1.ProxyHttpResponse
	chunk    = aetherv1.ProxyHttpBodyChunk
	down     = aetherv1.DownstreamMessage
)

// base is a client of the base protocol: it has no flow control and cannot cancel.
type base struct {
	*gatewaytest.Peer
	t *testing.T
}

func (s *site) base(g *gatewaytest.Gateway, name string) base {
	init := gatewaytest.AgentInit("shop", name, "1")
	init.Delivery = nil
	p := gatewaytest.MustDial(s.t, g.Addr, g.AgentToken("shop", name), init)
	s.awaitOnline("ag::shop::" + name + "::1")
	return base{p, s.t}
}

func (b base) send(frame any) {
	up := new(aetherv1.UpstreamMessage)
	switch f := frame.(type) {
	case *request:
		up.Payload = &aetherv1.UpstreamMessage_ProxyHttpRequest{ProxyHttpRequest: f}
	case *response:
		up.Payload = &aetherv1.UpstreamMessage_ProxyHttpResponse{ProxyHttpResponse: f}
	case *chunk:
		up.Payload = &aetherv1.UpstreamMessage_ProxyHttpBodyChunk{ProxyHttpBodyChunk: f}
	}
	b.Up(up)
}

func (b base) request() *request {
	return b.Until(func(m *down) bool { return m.GetProxyHttpRequest() != nil }).GetProxyHttpRequest()
}

func (b base) response() *response {
	return b.Until(func(m *down) bool { return m.GetProxyHttpResponse() != nil }).GetProxyHttpResponse()
}

// body reads chunks up to the last one. The wait is limited for each frame, because a large body
// takes many round trips.
func (b base) body() (data []byte) {
	for {
		m := b.Until(func(*down) bool { return true })
		if err := m.GetProxyHttpResponse().GetError(); err != nil {
			b.t.Fatalf("the call failed after %d bytes: %v", len(data), err)
		}
		data = append(data, m.GetProxyHttpBodyChunk().GetData()...)
		if m.GetProxyHttpBodyChunk().GetFin() {
			return data
		}
	}
}

func (b base) sendBody(id string, isRequest bool, data []byte) {
	for part := range slices.Chunk(data, 256<<10) {
		b.send(&chunk{RequestId: id, IsRequest: isRequest, Data: part})
	}
	b.send(&chunk{RequestId: id, IsRequest: isRequest, Fin: true})
}

func (b base) wantError(t *testing.T, id string, kind aetherv1.ProxyError_Kind) {
	t.Helper()
	if r := b.response(); r.GetRequestId() != id || r.GetError().GetKind() != kind || r.GetStatusCode() != 0 {
		t.Errorf("got %.300v; want %s for %q", r, kind, id)
	}
}

func get(id, target string) *request {
	return &request{RequestId: id, TargetTopic: target, Method: "GET", Path: "/"}
}

func TestClientsOfTheBaseProtocolCallAndServe(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		want := random(3, 3<<20)
		s.serve("echo", echo)
		caller := s.base(s.near, "caller")
		// The chunks arrive while the gateway still looks for an instance.
		caller.send(&request{RequestId: "req-1", TargetTopic: "sv::echo", Method: "POST", Path: "/", BodyChunked: true})
		caller.sendBody("req-1", true, want)
		if r := caller.response(); r.GetRequestId() != "req-1" || r.GetStatusCode() != 200 || !bytes.Equal(caller.body(), want) {
			t.Errorf("the echo differs: %v", r)
		}

		target, sdk := s.base(s.far, "target"), s.agent("shop", "sdk")
		answer := make(chan string, 1)
		go func() {
			got, _ := text(sdk.HTTPTransport("ag::shop::target::1").RoundTrip(s.request("POST", "/", bytes.NewReader(want))))
			answer <- got
		}()
		id := target.request().GetRequestId()
		body := target.body()
		target.send(&response{RequestId: id, StatusCode: 200, BodyChunked: true})
		target.sendBody(id, false, body)
		if await(s, "the response", answer) != string(want) {
			t.Error("the response differs")
		}
		s.awaitNoCalls()
	})
}

func TestOnlyTheTargetCanAnswer(t *testing.T) {
	t.Parallel()
	onBoth(t, func(t *testing.T, s *site) {
		caller, target, other := s.base(s.near, "caller"), s.base(s.far, "target"), s.base(s.far, "other")
		claim := get("req-1", "ag::shop::target::1")
		claim.Authorization = &aetherv1.AuthorizationContext{Resolved: &aetherv1.ResolvedAuthorityInfo{MaxAccessLevel: 50}}
		caller.send(claim)
		asked := target.request()
		if asked.GetAuthorization().GetResolved() != nil || asked.GetProxyChainDepth() != 1 || asked.GetHeaders()["x-aether-actor-topic"] != "ag::shop::caller::1" {
			t.Errorf("the target got %v", asked)
		}
		other.send(&response{RequestId: asked.GetRequestId(), StatusCode: 200, Body: []byte("other")})
		other.send(&chunk{RequestId: asked.GetRequestId(), IsRequest: true, Fin: true})
		other.wantError(t, asked.GetRequestId(), httpcall.Unavailable)
		target.send(&response{RequestId: asked.GetRequestId(), StatusCode: 200, Body: []byte("target")})
		if r := caller.response(); string(r.GetBody()) != "target" {
			t.Errorf("the caller got %v", r)
		}

		// A target of the base protocol learns of a caller's end by an error and a last chunk.
		caller.send(get("req-1", "ag::shop::target::1"))
		id := target.request().GetRequestId()
		caller.Cut()
		target.wantError(t, id, httpcall.Unavailable)
		target.body()
	})
}

func TestBadRequestsAreRefused(t *testing.T) {
	t.Parallel()
	s := oneGateway(t)
	s.serve("search", say("ok"))
	caller := s.base(s.near, "caller")
	for name, c := range map[string]struct {
		change func(*request)
		kind   aetherv1.ProxyError_Kind
	}{
		"no id":           {func(r *request) { r.RequestId = "" }, httpcall.Invalid},
		"method":          {func(r *request) { r.Method = "GET / HTTP/1.1\r\n" }, httpcall.Invalid},
		"connect":         {func(r *request) { r.Method = "CONNECT" }, httpcall.Invalid},
		"absolute URL":    {func(r *request) { r.Path = "http://other/" }, httpcall.Invalid},
		"user info":       {func(r *request) { r.Path = "@other/" }, httpcall.Invalid},
		"line in path":    {func(r *request) { r.Path = "/\r\nHost: other" }, httpcall.Invalid},
		"line in header":  {func(r *request) { r.Headers = map[string]string{"A": "b\r\nX-Auth-User-ID: c"} }, httpcall.Invalid},
		"space in header": {func(r *request) { r.Headers = map[string]string{" X-Auth-User-ID": "c"} }, httpcall.Invalid},
		"large headers":   {func(r *request) { r.Headers = map[string]string{"A": strings.Repeat("b", 65_536)} }, httpcall.TooLarge},
		"large body":      {func(r *request) { r.Body = make([]byte, 3<<20+1) }, httpcall.TooLarge},
		"large response":  {func(r *request) { r.MaxResponseBodyBytes = 1 }, httpcall.TooLarge},
		"workspace":       {func(r *request) { r.AppWorkspace = "other" }, httpcall.Denied},
		"depth":           {func(r *request) { r.ProxyChainDepth = 8 }, httpcall.Denied},
		"subject":         {func(r *request) { r.Authorization = &aetherv1.AuthorizationContext{AuthorityMode: "on_behalf_of"} }, httpcall.Denied},
	} {
		r := get(name, "sv::search::1")
		c.change(r)
		caller.send(r)
		caller.wantError(t, r.GetRequestId(), c.kind)
	}
	caller.send(get("good", "sv::search::1"))
	if r := caller.response(); string(r.GetBody()) != "ok" {
		t.Errorf("after the bad requests: %v", r)
	}
}

func TestNonsenseFromATargetEndsOnlyItsCall(t *testing.T) {
	t.Parallel()
	s := oneGateway(t)
	caller, target := s.base(s.near, "caller"), s.base(s.far, "target")
	for name, nonsense := range map[string]func(id string) any{
		"no status": func(id string) any { return &response{RequestId: id} },
		"header": func(id string) any {
			return &response{RequestId: id, StatusCode: 200, Headers: map[string]string{"A": "\n"}}
		},
		"body first":   func(id string) any { return &chunk{RequestId: id, Fin: true} },
		"unknown kind": func(id string) any { return &response{RequestId: id, Error: &aetherv1.ProxyError{}} },
	} {
		caller.send(get(name, "ag::shop::target::1"))
		target.send(nonsense(target.request().GetRequestId()))
		caller.wantError(t, name, httpcall.Reset)
	}
	caller.send(get("twice", "ag::shop::target::1"))
	caller.send(get("twice", "ag::shop::target::1"))
	caller.wantError(t, "twice", httpcall.Invalid)
	s.awaitNoCalls()
}

func TestSilentCallsTimeOut(t *testing.T) {
	t.Parallel()
	var clock gatewaytest.Clock
	s := oneGateway(t, gatewaytest.WithClock(&clock))
	ended := make(chan struct{}, 2)
	s.serve("hang", hang(ended))
	caller, target := s.base(s.near, "caller"), s.base(s.far, "target")
	unanswered, silent := get("unanswered", "ag::shop::target::1"), get("silent", "sv::hang::1")
	unanswered.TimeoutMs, silent.TimeoutMs, silent.StreamIdleTimeoutMs = 60_000, 60_000, 180_000
	caller.send(unanswered)
	target.request()
	caller.send(silent)
	caller.response()
	stream := s.open(s.agent("shop", "sdk"), "sv::hang::1", "/")

	clock.Forward(61 * time.Second)
	caller.wantError(t, "unanswered", httpcall.Timeout)
	clock.Forward(2 * time.Minute)
	caller.wantError(t, "silent", httpcall.Timeout)
	await(s, "the first handler", ended)
	if calls, _ := s.near.Proxy.Load(); calls != 1 {
		t.Errorf("%d calls are open before the idle timeout", calls)
	}
	clock.Forward(2 * time.Minute)
	_, err := text(stream, nil)
	wantError(t, err, client.CodeHTTPFailed, "TIMEOUT")
	await(s, "the second handler", ended)
}

// Neither side has flow control, so the gateway must end the call.
func TestACallerThatNeverReadsLosesOnlyItsCall(t *testing.T) {
	t.Parallel()
	const limit = 2 << 20
	onBoth(t, func(t *testing.T, s *site) {
		s.serve("search", say("ok"))
		caller, target := s.base(s.near, "caller"), s.base(s.far, "target")
		caller.send(get("flood", "ag::shop::target::1"))
		id := target.request().GetRequestId()
		target.send(&response{RequestId: id, StatusCode: 200, BodyChunked: true})
		caller.response() // the end of the call would drop a head that is still queued
		data := make([]byte, 256<<10)
		testwait.Eventually(s.t, "the call to end", func() bool {
			target.send(&chunk{RequestId: id, Data: data})
			calls, buffered := s.near.Proxy.Load()
			if buffered > limit {
				t.Fatalf("the gateway buffers %d bytes", buffered)
			}
			return calls == 0
		})
		target.wantError(t, id, httpcall.Unavailable)
		if got, err := s.get(s.agent("shop", "other"), "sv::search::1", "/"); got != "ok" {
			t.Errorf("another caller: %q, %v", got, err)
		}
		caller.wantError(t, "flood", httpcall.Unavailable)
		caller.send(get("next", "sv::search::1"))
		if r := caller.response(); string(r.GetBody()) != "ok" {
			t.Errorf("the caller's next call: %v", r)
		}
	}, func(o *gateway.Options) { o.Proxy = proxy.Limits{BufferBytes: limit} })
}

// The gateway grants credit for a caller of the base protocol only as fast as that reads.
func TestABaseCallerThatPausesSlowsTheTarget(t *testing.T) {
	t.Parallel()
	const limit = maxInFlight + 1<<20 // the other caller's whole window may be queued
	onBoth(t, func(t *testing.T, s *site) {
		want := random(4, limit+4<<20)
		s.serve("files", func(w http.ResponseWriter, _ *http.Request) { io.Copy(w, bytes.NewReader(want)) })
		caller := s.base(s.near, "caller")
		caller.send(get("large", "sv::files::1"))
		testwait.Eventually(s.t, "the caller's stream to be full", func() bool {
			_, buffered := s.near.Proxy.Load()
			return buffered > 0
		})
		if got, err := s.get(s.agent("shop", "other"), "sv::files::1", "/"); got != string(want) {
			t.Errorf("another caller got %d bytes, %v", len(got), err)
		}
		if !bytes.Equal(caller.body(), want) {
			t.Error("the body differs")
		}
	}, func(o *gateway.Options) { o.Proxy = proxy.Limits{BufferBytes: limit} })
}
