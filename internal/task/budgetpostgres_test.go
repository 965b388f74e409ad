//go:build integration

package task_test

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/operator"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func limitTokens(t *testing.T, g *a2atest.Gateway, pool string, perCall, perDay int64) {
	operator := gatewaytest.Operator(t, g.Addr, g.OperatorToken("olga"))
	a2atest.Must(operator.ControlAgent(t.Context(), &adminv1.ControlAgentRequest{Address: pool, TokensPerCall: &perCall, TokensPerCallerDay: &perDay}))(t)
}

func TestEndlessAgentsStopAtTheirBudgetOnPostgres(t *testing.T) {
	t.Parallel()
	gateways := startTwoGateways(t, testservices.PostgresLike(t, gatewaytest.MigrateUp).URL(), 0)
	var mu sync.Mutex
	var paid []int // the depth of each request to the model
	names := []string{"ping", "pong"}
	for i, g := range gateways {
		serveOn(t, g, client.Options{Identity: client.AgentReplica("shop", names[i]), Token: g.AgentToken("shop", names[i])}, func(ctx context.Context, call *client.Call) error {
			depth, _ := strconv.Atoi(call.Text)
			_, err := client.RunStep(ctx, call, "model", func(_ context.Context, step *client.Call) (bool, error) {
				mu.Lock()
				defer mu.Unlock()
				paid = append(paid, depth)
				return true, step.Usage("m", 70, 30)
			})
			if err != nil {
				return err
			}
			child, err := call.Call(ctx, "tb::shop::"+names[1-i], strconv.Itoa(depth+1))
			if err == nil {
				_, err = child.Text(ctx)
			}
			return err
		}, client.ServeResumable(), client.ServeAttempts(3))
	}
	g := gateways[1]
	ann := a2atest.Must(g.Connect(client.Options{Identity: client.User("ann", "1"), Token: g.UserToken("ann", "shop")}))(t)
	limitTokens(t, g, "tb::shop::ping", 250, 0)
	answer := a2atest.Must(ann.Call(t.Context(), "tb::shop::ping", "1"))(t)
	wantStopped := func(want ...int) {
		t.Helper()
		testwait.Eventually(t, "all calls have ended", func() bool {
			open := 0
			err := g.Tasks.Writer.EachPage(t.Context(), store.TaskFilter{Calls: true, Active: true}, func(calls []store.Task) error {
				open += len(calls)
				return nil
			})
			return err == nil && open == 0
		})
		root, _ := g.Tasks.Operator.Stored(t.Context(), answer.ID)
		mu.Lock()
		defer mu.Unlock()
		if !strings.HasPrefix(root.Reason, "ERR_BUDGET_EXCEEDED") || !slices.Equal(paid, want) {
			t.Fatalf("the root has ended with %q after the requests %v, want %v", root.Reason, paid, want)
		}
		t.Log(root.Reason)
	}
	retry := func() (skipped string) {
		results, _, err := g.Tasks.Operator.RetryCalls(t.Context(), operator.BulkRetry{}, "")
		if err != nil || len(results) != 1 {
			t.Fatal(results, err)
		}
		return results[0].Skipped
	}
	wantStopped(1, 2, 3)
	if skipped := retry(); !strings.Contains(skipped, "its budget is 250") {
		t.Fatalf("a retry under the same limit: %q", skipped)
	}
	limitTokens(t, g, "tb::shop::ping", 750, 0)
	if skipped := retry(); skipped != "" {
		t.Fatal(skipped)
	}
	wantStopped(1, 2, 3, 4, 5, 6, 7, 8)
}

func TestStatementsOfRulesAndBudgetsOnPostgres(t *testing.T) {
	t.Parallel()
	log := logStatements(t, testservices.PostgresLike(t, gatewaytest.MigrateUp).URL())
	g := startTwoGateways(t, log.url, testtier.HangGuard)[0]
	serveResumablePool(t, g, func(_ context.Context, call *client.Call) error { return call.Usage("m", 7, 3) }, outputWithTheEnd)
	ann := a2atest.Must(g.Connect(client.Options{Identity: client.User("ann", "1"), Token: g.UserToken("ann", "shop")}))(t)
	turn := func() string { return completeCall(t, ann, resumablePool, "hi", client.InConversation("c")) }
	const statements, commits = 8, 2
	log.wantAtMost(t, "no rule or budget", statements, commits, turn)
	gatewaytest.AddRule(t, g.Gateway, policytest.Rule{Effect: "allow", Principal: "us::ann::*", Action: "call", Address: resumablePool, Grammar: "strict"})
	limitTokens(t, g, "tb::shop::other", 1e6, 1e6)
	log.wantAtMost(t, "a call rule, and another agent's budgets", statements, commits, turn)
	limitTokens(t, g, resumablePool, 1e6, 0)
	log.wantAtMost(t, "a budget per call", statements, commits, turn)
	limitTokens(t, g, resumablePool, 1e6, 1e6)
	log.wantAtMost(t, "both budgets", statements+1, commits, turn)
}
