//go:build integration || race

package a2a_test

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// request is an HTTP request. Its zero value is alice's valid SendMessage.
type request struct {
	method, path, body, token string
	header                    map[string]string
}

const noToken = "-"

func rpc(method, params string) string {
	return fmt.Sprintf(`{"jsonrpc":"2.0","id":1,"method":%q,"params":%s}`, method, params)
}

func message(text string) string {
	return fmt.Sprintf(`{"message":{"messageId":%q,"role":"ROLE_USER","parts":[{"text":%q}]}}`, a2a.NewMessageID(), text)
}

// do returns the response with its whole body.
func (s *shop) do(r request) (http.Header, int, string) {
	s.t.Helper()
	var body io.Reader
	if r.method == "" {
		body = strings.NewReader(cmp.Or(r.body, rpc("SendMessage", message("who"))))
	}
	req := a2atest.Must(http.NewRequestWithContext(s.Ctx, cmp.Or(r.method, http.MethodPost), s.URL+cmp.Or(r.path, a2atest.Path), body))(s.t)
	req.Header.Set("Content-Type", "application/json")
	req.Header.Set("A2A-Version", "1.0")
	for name, value := range r.header {
		req.Header.Set(name, value)
	}
	req.Host = r.header["Host"]
	response := a2atest.Must(s.HTTP(strings.TrimPrefix(cmp.Or(r.token, s.UserToken("alice", "shop")), noToken)).Do(req))(s.t)
	defer response.Body.Close()
	return response.Header, response.StatusCode, string(a2atest.Must(io.ReadAll(response.Body))(s.t))
}

func (s *shop) expect(name string, r request, status int, part string) http.Header {
	s.t.Helper()
	header, got, body := s.do(r)
	if got != status || !strings.Contains(body, part) || body != "" && !json.Valid([]byte(body)) {
		s.t.Errorf("%s: got %d %.400s; want %d with %s", name, got, body, status, part)
	}
	return header
}

// await repeats a request until it has a status, for a change that reaches the gateway's caches later.
func (s *shop) await(r request, status int) (body string) {
	s.t.Helper()
	for got := 0; got != status; time.Sleep(20 * time.Millisecond) {
		_, got, body = s.do(r)
	}
	return body
}

func TestBadRequests(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{InputModes: []string{"text/*"}}, httpapi.Options{
		PublicURL: "https://agents.example", AllowsOrigin: func(origin, _ string) bool { return origin == "https://app.example" },
	}).serve()
	type h = map[string]string
	send := func(m string) string { return rpc("SendMessage", `{"message":`+m+`}`) }
	const trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"
	for name, c := range map[string]struct {
		request
		status int
		part   string
	}{
		"no credential":          {request{token: noToken}, 401, `"code":-31401`},
		"no credential, REST":    {request{token: noToken, method: "GET", path: a2atest.Path + "tasks"}, 401, `"status":"UNAUTHENTICATED"`},
		"garbled credential":     {request{token: "a.b.c"}, 401, `"code":-31401`},
		"another workspace":      {request{token: s.UserToken("eve", "lab")}, 403, `"code":-31403`},
		"an agent of another":    {request{token: s.AgentToken("lab", "spy")}, 403, `"code":-31403`},
		"an operator":            {request{token: s.OperatorToken("olga")}, 403, "operator"},
		"an agent":               {request{token: s.AgentToken("shop", "buyer")}, 200, "ag::shop::buyer::http"},
		"foreign origin":         {request{header: h{"Origin": "https://other.example"}}, 403, "http.cors.origins"},
		"listed origin":          {request{header: h{"Origin": "https://app.example"}}, 200, "TASK_STATE_COMPLETED"},
		"preflight":              {request{method: "OPTIONS", token: noToken, header: h{"Origin": "https://app.example"}}, 204, ""},
		"foreign host":           {request{header: h{"Host": "other.example"}}, 403, "http.public_url"},
		"public host":            {request{header: h{"Host": "agents.example"}}, 200, "TASK_STATE_COMPLETED"},
		"forged identity":        {request{header: h{"X-Aether-Caller-Topic": "us::bob::1", "X-Forwarded-User": "bob"}}, 200, `"us::alice::http "`},
		"trace":                  {request{header: h{"traceparent": trace}}, 200, trace},
		"invalid trace":          {request{header: h{"traceparent": "nonsense"}}, 200, `"us::alice::http "`},
		"oversized payload":      {request{body: rpc("SendMessage", message(strings.Repeat("x", 1<<20+1)))}, 413, "ERR_PAYLOAD_TOO_LARGE"},
		"wrong content type":     {request{header: h{"Content-Type": "text/plain"}}, 415, `"code":-32005`},
		"not JSON":               {request{body: "{"}, 200, `"code":-32700`},
		"unknown method":         {request{body: rpc("Dance", "{}")}, 200, `"code":-32601`},
		"unknown version":        {request{header: h{"A2A-Version": "2.0"}}, 200, `"code":-32009`},
		"no version":             {request{header: h{"A2A-Version": ""}}, 200, "A2A-Version: 1.0"},
		"no version, REST":       {request{header: h{"A2A-Version": ""}, path: a2atest.Path + "message:send", body: message("who")}, 400, "A2A-Version: 1.0"},
		"no card, REST":          {request{path: "/a2a/ag/shop/absent/1/message:send", body: message("who")}, 404, `"code":404`},
		"oversized, REST":        {request{path: a2atest.Path + "message:send", body: message(strings.Repeat("x", 1<<20+1))}, 413, `"code":413`},
		"patch version":          {request{header: h{"A2A-Version": "1.0.1"}}, 200, "TASK_STATE_COMPLETED"},
		"no message":             {request{body: send("null")}, 200, `"code":-32602`},
		"no message id":          {request{body: send(`{"role":"ROLE_USER","parts":[{"text":"a"}]}`)}, 200, `"code":-32602`},
		"null part":              {request{body: send(`{"messageId":"1","role":"ROLE_USER","parts":[null]}`)}, 200, `"code":-32602`},
		"the agent's role":       {request{body: send(`{"messageId":"1","role":"ROLE_AGENT","parts":[{"text":"a"}]}`)}, 200, `"code":-32602`},
		"NUL in the context":     {request{body: send(`{"messageId":"1","contextId":"\u0000","role":"ROLE_USER","parts":[{"text":"a"}]}`)}, 200, `"code":-32602`},
		"unaccepted media type":  {request{body: send(`{"messageId":"1","role":"ROLE_USER","parts":[{"data":{}}]}`)}, 200, `"code":-32005`},
		"extended card":          {request{body: rpc("GetExtendedAgentCard", "{}")}, 200, `"code":-32004`},
		"agent without a card":   {request{path: "/a2a/ag/shop/other/1/"}, 404, "has no card"},
		"no address":             {request{path: "/a2a/us/alice/1/"}, 404, "ERR_NOT_FOUND"},
		"separator in a segment": {request{path: "/a2a/tb/shop/billing::1/"}, 404, "not an address"},
	} {
		if header := s.expect(name, c.request, c.status, c.part); c.status == 401 && header.Get("WWW-Authenticate") != "Bearer" {
			t.Errorf("%s: there is no challenge", name)
		}
	}
}

// open sends the head of alice's request and a body over a connection of its own.
func (s *shop) open(length int, body string) net.Conn {
	s.t.Helper()
	conn := a2atest.Must(net.Dial("tcp", strings.TrimPrefix(s.URL, "http://")))(s.t)
	s.t.Cleanup(func() { conn.Close() })
	deadline, _ := s.Ctx.Deadline()
	_ = conn.SetDeadline(deadline)
	a2atest.Must(fmt.Fprintf(conn, "POST %s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\nA2A-Version: 1.0\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s",
		a2atest.Path, s.UserToken("alice", "shop"), length, body))(s.t)
	return conn
}

func TestSlowAndOversizedBodies(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, httpapi.Options{ReadTimeout: 100 * time.Millisecond})
	for length, status := range map[int]int{100: http.StatusRequestTimeout, 1 << 30: http.StatusRequestEntityTooLarge} {
		response := a2atest.Must(http.ReadResponse(bufio.NewReader(s.open(length, "{")), nil))(t)
		if body := a2atest.Must(io.ReadAll(response.Body))(t); response.StatusCode != status || !strings.Contains(string(body), `"jsonrpc"`) {
			t.Errorf("a body of %d bytes that stalls: got %d %s; want %d", length, response.StatusCode, body, status)
		}
	}
}

func TestCallerThatNeverReadsIsDropped(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, httpapi.Options{WriteTimeout: time.Second}, func(o *gateway.Options) { o.Limits.SourceSessions = 1 }).serve()
	body := rpc("SendStreamingMessage", message("large"))
	a2atest.Must(s.open(len(body), body).Read(make([]byte, 1)))(t)
	want(t, s.Send(s.As("bob"), ask("hi", "")), a2a.TaskStateCompleted, "<hi>", "")
	// The stalled response holds alice's only session until the gateway drops it.
	if body := s.await(request{body: rpc("ListTasks", `{"historyLength":0}`)}, 200); !strings.Contains(body, "TASK_STATE_WORKING") {
		t.Errorf("the call did not continue: %s", body)
	}
}

func TestResponseEndsWithItsCredential(t *testing.T) {
	t.Parallel()
	var clock gatewaytest.Clock
	s := openShop(t, gatewaytest.WithClock(&clock))
	token := s.Token(auth.Claims{Kind: auth.KindUser, User: "alice", Workspaces: []string{"shop"}, ExpiresAt: time.Now().Add(5 * time.Minute)})
	var id a2a.TaskID
	var last error
	for event, err := range s.Client("JSON-RPC", a2atest.Path, token).SendStreamingMessage(s.Ctx, ask("slow", "")) {
		// Output shows that the agent has claimed the call. An earlier jump would pass the claim's deadline.
		_, output := event.(*a2a.TaskArtifactUpdateEvent)
		if last = err; id == "" && output {
			id = event.TaskInfo().TaskID
			clock.Forward(10 * time.Minute)
		}
	}
	wantError(t, last, a2a.ErrUnauthenticated)
	s.proceed <- struct{}{}
	want(t, s.Await(s.As("alice"), id, a2atest.Ended), a2a.TaskStateCompleted, "one two", "")
}

func TestResponseEndsWhenTheGatewayStops(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, httpapi.Options{})
	stopped := make(chan struct{})
	var last error
	for _, err := range s.As("alice").SendStreamingMessage(s.Ctx, ask("hi", "")) {
		if last = err; err == nil {
			go func() {
				defer close(stopped)
				s.Stop()
			}()
		}
	}
	<-stopped
	wantError(t, last, a2a.ErrServerError)
	s.expect("after the stop", request{}, 503, "shutting down")
}

func TestRatesRulesAndAudit(t *testing.T) {
	t.Parallel()
	s := openShop(t, func(o *gateway.Options) { o.Limits.User = &limits.Rate{Messages: 1} })
	for status := 0; status != http.StatusTooManyRequests; {
		var header http.Header
		if header, status, _ = s.do(request{body: rpc("ListTasks", "{}")}); status == http.StatusTooManyRequests && header.Get("Retry-After") == "" {
			t.Error("a throttled request has no Retry-After")
		}
	}
	operator := gatewaytest.Operator(t, s.Addr, s.OperatorToken("olga"))
	a2atest.Must(operator.AddRule(s.Ctx, &adminv1.AddRuleRequest{Rule: &adminv1.Rule{Effect: "deny", Grammar: "strict", Principal: "us::*::*", Action: "send", Address: a2atest.Address}}))(t)
	if body := s.await(request{token: s.UserToken("bob", "shop")}, 403); !strings.Contains(body, `"code":-31403`) {
		t.Errorf("a denied send: got %s", body)
	}
	s.expect("a denied card", request{token: s.UserToken("carol", "shop"), method: "GET"}, 403, "PERMISSION_DENIED")
	for !strings.Contains(a2atest.Must(operator.ListAudit(s.Ctx, &adminv1.ListAuditRequest{Actor: "us::bob::http"}))(t).String(), "ERR_PERMISSION_DENIED") {
		time.Sleep(50 * time.Millisecond)
	}
}

func TestOperatorsDecideWhoCalls(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	operator := gatewaytest.Operator(t, s.Addr, s.OperatorToken("olga"))
	rule := func(ruling string) {
		a2atest.Must(operator.RuleMember(s.Ctx, &adminv1.RuleMemberRequest{Workspace: "shop", User: "eve", Ruling: ruling}))(t)
	}
	rule("in")
	s.await(request{token: s.UserToken("eve", "lab")}, 200)
	var last error
	removed := false
	for _, err := range s.Client("JSON-RPC", a2atest.Path, s.UserToken("eve", "lab")).SendStreamingMessage(s.Ctx, ask("slow", "")) {
		if last = err; err == nil && !removed {
			removed = true
			rule("out")
		}
	}
	if wantError(t, last, a2a.ErrUnauthorized); !removed {
		t.Error("the added user could not call")
	}
	a2atest.Must(operator.DeleteWorkspace(s.Ctx, &adminv1.DeleteWorkspaceRequest{Name: "shop"}))(t)
	if agents := a2atest.Must(operator.ListAgents(s.Ctx, &adminv1.ListAgentsRequest{}))(t).GetAgents(); len(agents) > 0 {
		t.Errorf("the deleted workspace left the cards %v", agents)
	}
}

func TestResponseEndsWithItsAPIKey(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	operator := gatewaytest.Operator(t, s.Addr, s.OperatorToken("olga"))
	key := a2atest.Must(operator.CreateKey(s.Ctx, &adminv1.CreateKeyRequest{Key: &adminv1.Key{
		Name: "portal", Kind: "service", Workspaces: []string{"shop"}, Implementation: "portal", Specifier: "eu",
	}}))(t)
	if body := s.await(request{token: key.GetApiKey()}, 200); !strings.Contains(body, "sv::portal::eu") {
		t.Errorf("a service's key: got %s", body)
	}
	revoke := sync.OnceFunc(func() { a2atest.Must(operator.RevokeKey(s.Ctx, &adminv1.RevokeKeyRequest{Key: "portal"}))(t) })
	var last error
	for _, last = range s.Client("HTTP+JSON", a2atest.Path, key.GetApiKey()).SendStreamingMessage(s.Ctx, ask("slow", "")) {
		revoke()
	}
	wantError(t, last, a2a.ErrUnauthenticated)
	s.expect("a revoked key", request{token: key.GetApiKey()}, 401, "not accepted")
}

func TestAnonymousCallersMustBeLocal(t *testing.T) {
	t.Parallel()
	keys := a2atest.Must(auth.NewKeys(gatewaytest.Key(t)))(t)
	s := openShop(t, func(o *gateway.Options) {
		o.Verifier = a2atest.Must(auth.NewVerifier(auth.Options{Keys: keys, Anonymous: true}))(t)
	})
	s.expect("local", request{token: noToken}, 200, "us::anonymous::http")
	s.expect("through a proxy", request{token: noToken, header: map[string]string{"X-Forwarded-For": "192.0.2.1"}}, 401, "UNAUTHENTICATED")
}
