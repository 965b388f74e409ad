//go:build integration

package task_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// committed follows the last statement of each transaction that writes.
const committed = "(commit)"

var writesRows = regexp.MustCompile(`\b(insert|update|delete)\b`)

// statementLog is a proxy that records each statement for PostgreSQL, including BEGIN, COMMIT and settings.
type statementLog struct {
	url string

	mu   sync.Mutex
	seen []string
	// exchanges are the finished transactions, and the requests outside any.
	exchanges []exchange
}

// exchange is the cost of one or more transactions, and the arguments of their statements.
type exchange struct {
	statements, commits, trips int
	arguments                  []byte
	lastStatement              string
}

func logStatements(t *testing.T, database string) *statementLog {
	u, listener := a2atest.Must(url.Parse(database))(t), a2atest.Must(net.Listen("tcp", "127.0.0.1:0"))(t)
	server := u.Host
	u.Host, u.RawQuery = listener.Addr().String(), "sslmode=disable"
	l := &statementLog{url: u.String()}
	var relays sync.WaitGroup
	relays.Go(func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			relays.Go(func() { l.relay(conn, server, &relays) })
		}
	})
	t.Cleanup(func() {
		_ = listener.Close()
		relays.Wait()
	})
	return l
}

func (l *statementLog) relay(conn net.Conn, addr string, relays *sync.WaitGroup) {
	server, err := net.Dial("tcp", addr)
	if err != nil {
		_ = conn.Close()
		return
	}
	defer server.Close()
	relays.Go(func() {
		_, _ = io.Copy(conn, server)
		_ = conn.Close()
	})
	messages, prepared := pgproto3.NewBackend(conn, io.Discard), map[string]string{}
	var inTransaction, wrote bool
	var current exchange
	endRequest := func() {
		current.trips++
		if inTransaction {
			return
		}
		if wrote {
			l.seen, wrote, current.commits = append(l.seen, committed), false, 1
		}
		l.exchanges, current = append(l.exchanges, current), exchange{}
	}
	for m, err := messages.ReceiveStartupMessage(); err == nil; m, err = messages.Receive() {
		l.mu.Lock()
		switch m := m.(type) {
		case *pgproto3.Parse:
			prepared[m.Name] = m.Query
		case *pgproto3.Bind:
			current.statements++
			current.lastStatement = prepared[m.PreparedStatement]
			current.arguments = append(current.arguments, slices.Concat(m.Parameters...)...)
			l.seen = append(l.seen, prepared[m.PreparedStatement])
			wrote = wrote || writesRows.MatchString(prepared[m.PreparedStatement])
		case *pgproto3.Query:
			current.statements++
			l.seen = append(l.seen, m.String)
			inTransaction = strings.HasPrefix(m.String, "begin") || inTransaction && m.String != "commit" && m.String != "rollback"
			endRequest()
		case *pgproto3.Sync:
			endRequest()
		}
		l.mu.Unlock()
		encoded, _ := m.Encode(nil)  // it was just decoded
		_, _ = server.Write(encoded) // the other direction notices a failure
	}
}

func (l *statementLog) take() (seen []string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	seen, l.seen = l.seen, nil
	return seen
}

// perCall returns the statements and the commits of an average call. It rounds the count of each statement, which omits those
// of periodic jobs.
func (l *statementLog) perCall(t *testing.T, call func()) (statements []string, commits int) {
	const calls = 6
	counts := map[string]int{}
	l.take()
	for range calls {
		call()
		testwait.Eventually(t, "the gateway has looked up the call's dependents", func() (found bool) { // calls must not share that
			for _, statement := range l.take() {
				counts[statement]++
				found = found || strings.Contains(statement, "from task_waits where awaited = t.id")
			}
			return found
		})
	}
	commits = (counts[committed] + calls/2) / calls
	delete(counts, committed)
	for statement, n := range counts {
		statements = append(statements, slices.Repeat([]string{statement}, (n+calls/2)/calls)...)
	}
	return statements, commits
}

// wantAtMost checks the statements and the commits of an average call.
func (l *statementLog) wantAtMost(t *testing.T, name string, maxStatements, maxCommits int, call func()) {
	t.Helper()
	var seen []string
	var commits int
	for range 10 { // on a stalled machine, periodic jobs count
		seen, commits = l.perCall(t, call)
		if len(seen) <= maxStatements && commits <= maxCommits {
			t.Logf("%2d statements, %d commits: %s", len(seen), commits, name)
			return
		}
	}
	t.Errorf("%s: %d statements and %d commits, want at most %d and %d: %.50q", name, len(seen), commits, maxStatements, maxCommits, seen)
}

// startTwoGateways starts gateways that share a PostgreSQL database. A claimWait of 0 is the default.
func startTwoGateways(t *testing.T, database string, claimWait time.Duration) []*a2atest.Gateway {
	options := []gatewaytest.Option{gatewaytest.Shared(t), gatewaytest.WithRedis(t, redistest.Aged(t).URL()), func(o *gateway.Options) {
		s := a2atest.Must(postgres.Open(t.Context(), database, postgres.Options{Timeout: testtier.HangGuard}))(t)
		t.Cleanup(func() { _ = s.Close() })
		o.Store, o.ClaimWait = s, claimWait
	}}
	return []*a2atest.Gateway{a2atest.Start(t, httpapi.Options{}, options...), a2atest.Start(t, httpapi.Options{}, options...)}
}

// serveOn runs a handler until the test ends.
func serveOn(t *testing.T, g *a2atest.Gateway, o client.Options, handler client.CallHandler, options ...client.ServeOption) {
	worker := a2atest.Must(g.Connect(o))(t)
	var serving sync.WaitGroup
	t.Cleanup(serving.Wait)
	serving.Go(func() { _ = worker.Serve(t.Context(), handler, options...) })
}

const resumablePool = "tb::shop::chat"

// serveResumablePool adds a replica to resumablePool.
func serveResumablePool(t *testing.T, g *a2atest.Gateway, handler client.CallHandler) {
	serveOn(t, g, client.Options{Identity: client.AgentReplica("shop", "chat"), Token: g.AgentToken("shop", "chat")}, handler, client.ServeResumable())
}

func TestSimultaneousFirstCallsRunOneAtATimeOnPostgres(t *testing.T) {
	t.Parallel()
	const calls = 50
	var running atomic.Int32
	count := func(ctx context.Context, c *client.Call) error {
		defer running.Add(-1)
		if n := running.Add(1); n > 1 {
			t.Errorf("%d calls run at once", n)
		}
		marks, _, err := c.State().Get(ctx, "marks")
		if err != nil {
			return err
		}
		_, err = fmt.Fprint(c, len(marks))
		return errors.Join(err, c.State().Put(ctx, "marks", append(marks, 'x')))
	}
	ask := func(user *client.Client, conversation string) (text string) {
		answer, err := user.Call(t.Context(), resumablePool, "hi", client.InConversation(conversation))
		if err == nil {
			text, err = answer.Text(t.Context())
		}
		if err != nil {
			t.Error(err)
		}
		return text
	}
	var windows []*client.Client
	for i, g := range startTwoGateways(t, testservices.PostgresLike(t, gatewaytest.MigrateUp).URL(), 0) {
		serveResumablePool(t, g, count)
		windows = append(windows, a2atest.Must(g.Connect(client.Options{Identity: client.User("ann", fmt.Sprint(i)), Token: g.UserToken("ann", "shop")}))(t))
	}
	for i := range 6 { // a worker gets new calls directly once it has found its queue empty
		ask(windows[i%2], "warm-up")
	}
	answers := make([]string, calls)
	var all sync.WaitGroup
	for i := range calls {
		all.Go(func() { answers[i] = ask(windows[i%2], "new") })
	}
	all.Wait()
	for n := range calls {
		if !slices.Contains(answers, fmt.Sprint(n)) {
			t.Fatalf("no call saw the state of %d earlier ones: %q", n, answers)
		}
	}
}

func TestStatementsOfACallOnPostgres(t *testing.T) {
	t.Parallel()
	log := logStatements(t, testservices.PostgresLike(t, gatewaytest.MigrateUp).URL())
	gateways := startTwoGateways(t, log.url, testtier.HangGuard)
	repeatToken := func(_ context.Context, c *client.Call) (err error) {
		if c.Text == "token" {
			_, err = c.WriteString(c.Text)
		}
		return err
	}
	serveOn(t, gateways[0], client.Options{Card: &client.Card{Description: "It repeats a token."}}, repeatToken)
	serveResumablePool(t, gateways[0], repeatToken)
	for i, g := range gateways {
		token := g.UserToken("ann", "shop")
		user := a2atest.Must(g.Connect(client.Options{Identity: client.User("ann", fmt.Sprint(i)), Token: token}))(t)
		for _, to := range []string{a2atest.Address, "tb::shop::billing"} {
			sdk := func(text string, options ...client.CallOption) {
				a2atest.Must(a2atest.Must(user.Call(t.Context(), to, text, options...))(t).Text(t.Context()))(t)
			}
			agent := g.Client("JSON-RPC", "/a2a/"+strings.ReplaceAll(to, "::", "/"), token)
			for _, c := range []struct {
				name  string
				limit int
				call  func()
			}{
				{"SDK", 7, func() { sdk("hi") }},
				{"SDK, in a conversation", 7, func() { sdk("hi", client.InConversation("c")) }},
				{"SDK, request of 30 kB", 7, func() { sdk(strings.Repeat("x", 30_000)) }},
				{"SDK, one token", 8, func() { sdk("token") }},
				{"SDK, when_busy", 10, func() { sdk("hi", client.InConversation("c"), client.WithWhenBusy(client.BusyQueue)) }},
				{"A2A", 8, func() { a2atest.Must(agent.SendMessage(t.Context(), a2atest.Ask("hi", "")))(t) }},
				{"A2A stream", 8, func() { a2atest.Read(t, agent.SendStreamingMessage(t.Context(), a2atest.Ask("hi", "")), a2atest.Ended) }},
			} {
				log.wantAtMost(t, fmt.Sprintf("%d gateways, %s, %s", i+1, to, c.name), c.limit, 2, c.call)
			}
		}
		for _, text := range []string{"empty", "token"} {
			log.wantAtMost(t, fmt.Sprintf("%d gateways, resumable, in a conversation, %s", i+1, text), 10, 2, func() {
				a2atest.Must(a2atest.Must(user.Call(t.Context(), resumablePool, text, client.InConversation("c")))(t).Text(t.Context()))(t)
			})
		}
	}
}
