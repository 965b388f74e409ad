//go:build integration

package mcp

import (
	"context"
	"database/sql"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
	_ "modernc.org/sqlite"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// remote is a shop whose server runs in the test, which can stop it and intercept its requests.
type remote struct {
	*shop
	tools    *sdk.Server
	dir      string // the gateway's
	addr     string
	listener net.Listener
	http     *http.Server
	filter   atomic.Pointer[filter]
}

// filter reports whether it has answered a request.
type filter func(http.ResponseWriter, *http.Request) bool

func openRemote(t *testing.T, flags ...string) *remote {
	s := &remote{dir: t.TempDir(), tools: newServer(true), addr: testservices.FreeAddr(t)}
	s.shop = &shop{gateway: runGateway(t, nil, "dev", "--data-dir", s.dir), ledger: filepath.Join(t.TempDir(), "ledger")}
	s.server = []string{"--mcp", "http://" + s.addr + "/mcp"}
	addShopTools(s.tools, s.ledger)
	t.Cleanup(func() {
		for session := range s.tools.Sessions() {
			session.Close()
		}
	})
	s.up()
	s.startConnector(flags...)
	s.startAssistant()
	return s
}

// up starts the server, which has forgotten its sessions.
func (s *remote) up() {
	var err error
	s.listener, err = net.Listen("tcp", s.addr)
	must(s.t, err)
	next := httpServer(s.tools, true)
	server := &http.Server{ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if f := s.filter.Load(); f == nil || !(*f)(w, r) {
			next.ServeHTTP(w, r)
		}
	})}
	server.SetKeepAlivesEnabled(false)
	s.http = server
	s.t.Cleanup(func() { server.Close() })
	go server.Serve(s.listener)
}

func (s *remote) intercept(f filter) { s.filter.Store(&f) }

// storedRows counts the journals, steps and events of all calls.
func (s *remote) storedRows() (n int) {
	db, err := sql.Open("sqlite", filepath.Join(s.dir, "aether.db")+"?_pragma=busy_timeout(60000)")
	must(s.t, err)
	defer db.Close()
	must(s.t, db.QueryRow("select (select count(*) from call_journal) + (select count(*) from call_steps) + (select count(*) from task_events)").Scan(&n))
	return n
}

func rpcFailure(w http.ResponseWriter, status int) bool {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	fmt.Fprint(w, `{"jsonrpc":"2.0","id":null,"error":{"code":-32000,"message":"Not now"}}`)
	return true
}

func (s *shop) approvedRefund(c, maria customer, order int) *client.Answer {
	answer := c.send(crm, fmt.Sprintf(`{"name":"refund","arguments":{"order":%d}}`, order))
	c.asked(answer)
	maria.decide("approve")
	return answer
}

// awaitPostponed waits until an operator sees that a call waits for its server, without a worker.
func (s *shop) awaitPostponed(c customer, answer *client.Answer) {
	s.t.Helper()
	testwait.Eventually(s.t, "the wait for the server", func() bool {
		task, err := c.Task(c.ctx, answer.ID)
		must(s.t, err)
		if task.Status == client.TaskFailed || task.Status == client.TaskCompleted {
			s.t.Fatalf("the call has ended: %+v", task)
		}
		return task.Status == "hibernated"
	})
	testwait.Eventually(s.t, "the reason", func() bool {
		return strings.Contains(s.Operator(s.t).Run(s.t, "tasks", "show", answer.ID, "--timeout", "60s"), "its server is unavailable")
	})
}

func TestApprovedCallWaitsForItsServer(t *testing.T) {
	t.Parallel()
	s := openRemote(t, "--approve", "refund=maria")
	ann, maria := s.customer("ann"), s.customer("maria")
	s.http.Close()
	answer := s.approvedRefund(ann, maria, 1)
	s.awaitPostponed(ann, answer)
	s.up()
	wantPrefix(t, ann.read(answer), "refund")

	// A proxy responds in the server's place.
	var tries atomic.Int32
	s.intercept(func(w http.ResponseWriter, _ *http.Request) bool {
		tries.Add(1)
		return rpcFailure(w, http.StatusServiceUnavailable)
	})
	answer = s.approvedRefund(ann, maria, 2)
	s.awaitPostponed(ann, answer)
	before, tried := s.storedRows(), tries.Load()
	testwait.Eventually(t, "further tries", func() bool { return tries.Load() >= tried+2 })
	if after := s.storedRows(); after > before {
		t.Errorf("the tries have added %d rows", after-before)
	}
	s.filter.Store(nil)
	wantPrefix(t, ann.read(answer), "refund")

	// The server stops between the connector's ping and the tool's request.
	listener := s.listener
	s.intercept(func(http.ResponseWriter, *http.Request) bool { listener.Close(); return false })
	answer = s.approvedRefund(ann, maria, 3)
	s.awaitPostponed(ann, answer)
	s.up()
	wantPrefix(t, ann.read(answer), "refund")

	// After a restart, many servers respond to an old session with 400 instead of 404.
	var stale atomic.Value
	s.intercept(func(w http.ResponseWriter, r *http.Request) bool {
		stale.CompareAndSwap(nil, r.Header.Get("Mcp-Session-Id"))
		return stale.Load() == r.Header.Get("Mcp-Session-Id") && rpcFailure(w, http.StatusBadRequest)
	})
	wantPrefix(t, ann.read(s.approvedRefund(ann, maria, 4)), "refund")
	s.wantLedger(`refund{"order":1}`, `refund{"order":2}`, `refund{"order":3}`, `refund{"order":4}`)
}

func TestOtherCallOutlastsAShortOutage(t *testing.T) {
	t.Parallel()
	s := openRemote(t)
	var requests atomic.Int32
	s.intercept(func(w http.ResponseWriter, _ *http.Request) bool {
		return requests.Add(1) <= 2 && rpcFailure(w, http.StatusBadGateway)
	})
	wantPrefix(t, s.customer("ann").use("refund {}"), "refund")
}

func TestUnavailableServerKeepsItsList(t *testing.T) {
	t.Parallel()
	s := openRemote(t)
	list := func(c customer) string {
		var result struct{ Tools []struct{ Name string } }
		must(t, c.send(crm, `{"list":true}`).JSON(c.ctx, &result))
		return fmt.Sprint(result)
	}
	ann := s.customer("ann")
	atJoin := list(ann)
	s.tools.RemoveTools("purge")
	latest := list(ann)
	s.http.Close()
	if got := list(ann); got != latest || got == atJoin {
		t.Errorf("the list is %s, want %s", got, latest)
	}
	if got := list(s.customer("bob")); got != atJoin { // a server may list other tools for each user
		t.Errorf("another user's list is %s, want %s", got, atJoin)
	}
}

func TestServerThatAsksGetsAnError(t *testing.T) {
	t.Parallel()
	s := openRemote(t)
	s.tools.AddTool(&sdk.Tool{Name: "ask", InputSchema: map[string]any{"type": "object"}}, func(ctx context.Context, r *sdk.CallToolRequest) (*sdk.CallToolResult, error) {
		_, err := r.Session.ListRoots(ctx, nil) //nolint:staticcheck // the library sends this request without the client's capability
		return &sdk.CallToolResult{Content: []sdk.Content{&sdk.TextContent{Text: fmt.Sprint("ping: ", r.Session.Ping(ctx, nil), ", failed: ", err != nil)}}}, nil
	})
	wantPrefix(t, s.customer("ann").use("ask {}"), "ping: <nil>, failed: true")
}

func TestToolTimeout(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	for _, server := range [][]string{serverKinds["stdio"](t), overHTTP(t, "sessions", "legacy")} {
		s := &shop{gateway: g, server: server}
		s.startConnector("--tool-timeout", "500ms")
		web := s.service("web")
		if got := web.read(web.send(crm, `{"name":"slow"}`)); !strings.HasPrefix(got, "unknown") || !strings.Contains(got, "--tool-timeout") {
			t.Errorf("the result is %q", got)
		}
		s.connector.stop(syscall.SIGTERM)
	}
}

func TestTokenFileIsReadAgain(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "token")
	must(t, os.WriteFile(file, []byte("old\n"), 0o600))
	s := openRemote(t, "--mcp-token-file", file)
	s.intercept(func(w http.ResponseWriter, r *http.Request) bool {
		return r.Header.Get("Authorization") != "Bearer new" && rpcFailure(w, http.StatusUnauthorized)
	})
	ann := s.customer("ann")
	for _, content := range []string{"new\n", ""} { // a job empties the file before it writes
		must(t, os.WriteFile(file, []byte(content), 0o600))
		wantPrefix(t, ann.use("refund {}"), "refund")
	}
	must(t, os.Remove(file))
	wantPrefix(t, ann.use("refund {}"), "refund")
}

func TestPoolSharesItsNameWithAServer(t *testing.T) {
	t.Parallel()
	const pool, tool = "tb::shop::crm", `{"name":"refund","arguments":{}}`
	s := openRemote(t)
	ann := s.customer("ann")
	requests := []string{"hello", `{"name":"Ann"}`, `{"list":true,"of":"orders"}`, `[]`}
	answers := []*client.Answer{ann.send(pool, requests[0])} // it waits for a worker, and holds up no tool
	wantPrefix(t, ann.read(ann.send(pool, tool)), "refund")

	var overlap sync.RWMutex
	overlap.Lock()
	token := s.Token(t, auth.Claims{Kind: auth.KindAgent, Workspaces: []string{"shop"}, Impl: "crm", Spec: "2"})
	go s.connect(client.Options{Identity: client.Agent("shop", "crm", "2"), Token: token}).Serve(t.Context(), func(_ context.Context, call *client.Call) error {
		overlap.RLock()
		defer overlap.RUnlock()
		_, err := call.WriteString(call.Text)
		return err
	}, client.ServeConcurrency(3))
	for i := 1; i < 20; i++ {
		answers = append(answers, ann.send(pool, requests[i%len(requests)]))
	}
	overlap.Unlock()
	for i, answer := range answers {
		if text, err := answer.Text(ann.ctx); text != requests[i%len(requests)] {
			t.Errorf("call %d: %q, %v", i, text, err)
		}
	}
	wantPrefix(t, ann.read(ann.send(pool, tool)), "refund")
}

func TestToolRequestWithoutArguments(t *testing.T) {
	t.Parallel()
	const pool = "tb::shop::crm"
	s := openRemote(t, "--approve", "refund=maria")
	ann := s.customer("ann")
	wantPrefix(t, ann.read(ann.send(crm, `{"name":"person"}`)), "ann")
	s.wantAudit(`the tool "person" for "ann"`)
	wantPrefix(t, ann.read(ann.send(pool, `{"name":"purge"}`)), "purge{}")
	s.wantAudit(`the tool "purge" for "ann"`)

	// A call that the connector has begun returns to it, although the pool has got a worker.
	refund := ann.send(pool, `{"name":"refund"}`)
	ann.asked(refund)
	token := s.Token(t, auth.Claims{Kind: auth.KindAgent, Workspaces: []string{"shop"}, Impl: "crm", Spec: "2"})
	s.connect(client.Options{Identity: client.Agent("shop", "crm", "2"), Token: token})
	s.customer("maria").decide("approve")
	testwait.Eventually(t, "the refund", func() bool {
		ledger, _ := os.ReadFile(s.ledger)
		return strings.Contains(string(ledger), "refund{}")
	})
}

func TestMistypedToolWithoutArgumentsFailsAndNamesTheTools(t *testing.T) {
	t.Parallel()
	const pool = "tb::shop::crm"
	s := openRemote(t, "--tools", "refund,person")
	ann := s.customer("ann")
	answers := []*client.Answer{ann.send(crm, `{"name":"refnd"}`), ann.send(pool, `{"name":"purge"}`)} // purge is hidden

	// One read of the queue passes at most 64 calls that no worker takes.
	for range 70 {
		answers = append(answers, ann.send(pool, `{"name":"refnd"}`))
	}
	for _, answer := range answers {
		if _, err := answer.Text(ann.ctx); err == nil || !strings.Contains(err.Error(), "its tools are: person, refund") {
			t.Fatalf("the call ends with %v", err)
		}
	}
	wantPrefix(t, ann.read(ann.send(pool, `{"name":"refund"}`)), "refund{}")
	s.wantLedger("refund{}")
}
