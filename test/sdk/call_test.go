//go:build integration

package sdk_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// The requests share batches, which the larger ones exceed.
func TestConcurrentCallsGetTheirOwnAnswersAndShareAuditRecords(t *testing.T) {
	t.Parallel()
	const calls = 200
	g := gatewaytest.Start(t)
	ctx, cancel := context.WithTimeout(t.Context(), 2*testtier.HangGuard)
	defer cancel()
	agent := func(name string) *client.Client {
		return connect(t, client.Options{Addr: g.Addr, Token: g.AgentToken("w", name), Identity: client.Agent("w", name, "1")})
	}
	caller, echo := agent("caller"), agent("echo")
	go echo.Serve(ctx, func(_ context.Context, call *client.Call) error {
		if call.Text == "fail" {
			return errors.New("it failed")
		}
		_, err := call.WriteString(call.Text)
		return err
	}, client.ServeConcurrency(calls))
	ask := func(text string) (id, answer string, err error) {
		a, err := caller.Call(ctx, echo.Address(), text)
		if err != nil {
			return "", "", err
		}
		answer, err = a.Text(ctx)
		return a.ID, answer, err
	}
	var all sync.WaitGroup
	for i := range calls {
		all.Go(func() {
			want := strings.Repeat("x", i+1<<(i%17))
			if _, got, err := ask(want); got != want || err != nil {
				t.Errorf("call %d: %d of %d bytes, %v", i, len(got), len(want), err)
			}
		})
	}
	all.Wait()
	failed, _, _ := ask("fail")

	operator := gatewaytest.Operator(t, g.Addr, g.OperatorToken("op"))
	for counted, ends := int64(0), 0; counted != calls+1 || ends != 1; time.Sleep(50 * time.Millisecond) {
		page, err := operator.ListAudit(ctx, &adminv1.ListAuditRequest{Kind: "task"})
		if err != nil {
			t.Fatalf("the audit has %d calls and %d ends: %v", counted, ends, err)
		}
		counted, ends = 0, 0
		for _, r := range page.GetRecords() {
			switch {
			case r.GetAction() == "call" && r.GetActor() == caller.Address() && r.GetTarget() == echo.Address():
				counted += r.GetCount()
			case r.GetAction() == "task failed" && r.GetTarget() == failed:
				ends++
			default:
				t.Fatalf("the audit has %v", r)
			}
		}
	}
}
