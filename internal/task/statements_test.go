//go:build !unit

package task_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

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
)

// statementLog is a proxy that records each statement for PostgreSQL, including BEGIN, COMMIT and settings.
type statementLog struct {
	url string

	mu   sync.Mutex
	seen []string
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
	for m, err := messages.ReceiveStartupMessage(); err == nil; m, err = messages.Receive() {
		l.mu.Lock()
		switch m := m.(type) {
		case *pgproto3.Parse:
			prepared[m.Name] = m.Query
		case *pgproto3.Bind:
			l.seen = append(l.seen, prepared[m.PreparedStatement])
		case *pgproto3.Query:
			l.seen = append(l.seen, m.String)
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

// perCall returns the statements of an average call. It rounds the count of each statement, which omits those
// of periodic jobs.
func (l *statementLog) perCall(t *testing.T, call func()) (statements []string) {
	const calls = 6
	counts := map[string]int{}
	l.take()
	for range calls {
		call()
		gatewaytest.Eventually(t, "the gateway has looked up the call's dependents", func() (found bool) { // calls must not share that
			for _, statement := range l.take() {
				counts[statement]++
				found = found || strings.Contains(statement, "from task_waits where awaited = t.id")
			}
			return found
		})
	}
	for statement, n := range counts {
		statements = append(statements, slices.Repeat([]string{statement}, (n+calls/2)/calls)...)
	}
	return statements
}

func TestStatementsOfACallOnPostgres(t *testing.T) {
	t.Parallel()
	testtier.SkipShort(t)
	log := logStatements(t, testservices.PostgresLike(t, gatewaytest.MigrateUp).URL())
	options := []gatewaytest.Option{gatewaytest.Shared(t), gatewaytest.WithRedis(t, redistest.Aged(t).URL()), func(o *gateway.Options) {
		s := a2atest.Must(postgres.Open(t.Context(), log.url, postgres.Options{Timeout: testtier.HangGuard}))(t)
		t.Cleanup(func() { _ = s.Close() })
		o.Store, o.ClaimWait = s, testtier.HangGuard
	}}
	gateways := []*a2atest.Gateway{a2atest.Start(t, httpapi.Options{}, options...), a2atest.Start(t, httpapi.Options{}, options...)}
	worker := a2atest.Must(gateways[0].Connect(client.Options{Card: &client.Card{Description: "It repeats a token."}}))(t)
	var serving sync.WaitGroup
	t.Cleanup(serving.Wait)
	serving.Go(func() {
		_ = worker.Serve(t.Context(), func(_ context.Context, c *client.Call) (err error) {
			if c.Text == "token" {
				_, err = c.WriteString(c.Text)
			}
			return err
		})
	})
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
				{"SDK, one token", 11, func() { sdk("token") }},
				{"SDK, when_busy", 20, func() { sdk("hi", client.InConversation("c"), client.WithWhenBusy(client.BusyQueue)) }},
				{"A2A", 8, func() { a2atest.Must(agent.SendMessage(t.Context(), a2atest.Ask("hi", "")))(t) }},
				{"A2A stream", 8, func() { a2atest.Read(t, agent.SendStreamingMessage(t.Context(), a2atest.Ask("hi", "")), a2atest.Ended) }},
			} {
				seen := log.perCall(t, c.call)
				for try := 0; try < 10 && len(seen) > c.limit; try++ { // on a stalled machine, periodic jobs count
					seen = log.perCall(t, c.call)
				}
				t.Logf("%2d statements, %d gateways, %s, %s", len(seen), i+1, to, c.name)
				if len(seen) > c.limit {
					t.Errorf("the limit is %d: %.50q", c.limit, seen)
				}
			}
		}
	}
}
