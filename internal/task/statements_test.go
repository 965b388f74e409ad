//go:build integration

package task_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"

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
func serveResumablePool(t *testing.T, g *a2atest.Gateway, handler client.CallHandler, dial ...grpc.DialOption) {
	o := client.Options{Identity: client.AgentReplica("shop", "chat"), Token: g.AgentToken("shop", "chat"), DialOptions: dial}
	serveOn(t, g, o, handler, client.ServeResumable())
}

// completeCall makes a call, waits for its answer, and returns its id.
func completeCall(t *testing.T, caller *client.Client, to, text string, options ...client.CallOption) string {
	answer := a2atest.Must(caller.Call(t.Context(), to, text, options...))(t)
	a2atest.Must(answer.Text(t.Context()))(t)
	return answer.ID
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
	serveOn(t, gateways[0], client.Options{Card: &client.Card{Description: "It repeats a token."}, DialOptions: []grpc.DialOption{outputWithTheEnd}}, repeatToken)
	serveResumablePool(t, gateways[0], repeatToken, outputWithTheEnd)
	for i, g := range gateways {
		token := g.UserToken("ann", "shop")
		user := a2atest.Must(g.Connect(client.Options{Identity: client.User("ann", fmt.Sprint(i)), Token: token}))(t)
		for _, to := range []string{a2atest.Address, "tb::shop::billing"} {
			sdk := func(text string, options ...client.CallOption) string {
				return completeCall(t, user, to, text, options...)
			}
			agent := g.Client("JSON-RPC", "/a2a/"+strings.ReplaceAll(to, "::", "/"), token)
			for _, c := range []struct {
				name  string
				limit int
				call  func() (id string)
			}{
				{"SDK", 7, func() string { return sdk("hi") }},
				{"SDK, in a conversation", 7, func() string { return sdk("hi", client.InConversation("c")) }},
				{"SDK, request of 30 kB", 7, func() string { return sdk(strings.Repeat("x", 30_000)) }},
				{"SDK, one token", 8, func() string { return sdk("token") }},
				{"SDK, when_busy", 10, func() string { return sdk("hi", client.InConversation("c"), client.WithWhenBusy(client.BusyQueue)) }},
				{"A2A", 8, func() string { return string(g.Send(agent, a2atest.Ask("hi", "")).ID) }},
				{"A2A stream", 8, func() string {
					return string(a2atest.Read(t, agent.SendStreamingMessage(t.Context(), a2atest.Ask("hi", "")), a2atest.Ended).ID)
				}},
			} {
				log.wantAtMost(t, fmt.Sprintf("%d gateways, %s, %s", i+1, to, c.name), c.limit, 2, c.call)
			}
		}
		for _, text := range []string{"empty", "token"} {
			log.wantAtMost(t, fmt.Sprintf("%d gateways, resumable, in a conversation, %s", i+1, text), 10, 2, func() string {
				return completeCall(t, user, resumablePool, text, client.InConversation("c"))
			})
		}
	}
}
