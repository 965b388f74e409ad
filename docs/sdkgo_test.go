//go:build integration

package docs_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

const goGuide = "build/sdk-go.md"

func refund(ctx context.Context, call *client.Call) error {
	reply, err := call.Ask(ctx, "Refund "+call.Text+"?", client.AskKey("refund"), client.AskChoices("yes", "no"))
	if err != nil || reply.Text != "yes" {
		return err
	}
	receipt, err := client.RunStep(ctx, call, "pay", func(_ context.Context, call *client.Call) (string, error) {
		return "I have refunded " + call.Text + ".", nil // pay here, with call.StepKey as the idempotency key
	})
	if err != nil {
		return err
	}
	_, err = fmt.Fprint(call, receipt)
	return err
}

func approve(ctx context.Context, user *client.Client, out io.Writer) error {
	answer, err := user.Call(ctx, "tb::shop::refund", "40 EUR")
	if err != nil {
		return err
	}
	text, err := answer.Text(ctx)
	var asked *client.Error
	if errors.As(err, &asked) && asked.Code == client.CodeNeedsInput {
		fmt.Fprintln(out, asked.Question.Text)
		err = answer.Reply(ctx, "yes")
		if err != nil {
			return err
		}
		text, err = answer.Text(ctx)
	}
	fmt.Fprintln(out, text)
	return err
}

func book(ctx context.Context, call *client.Call) error {
	offerOf := func(hotel string) func(context.Context) (string, error) {
		return func(ctx context.Context) (string, error) {
			child, err := call.Call(ctx, "tb::shop::"+hotel, call.Text, client.WithCallKey(call.ID+"/"+hotel))
			if err != nil {
				return "", err
			}
			return child.Text(ctx)
		}
	}
	hotel, offer, err := client.First(ctx, call, client.Branches[string]{"inn": offerOf("inn"), "palace": offerOf("palace")})
	if err != nil {
		return err
	}
	err = call.Timeout(ctx, "offer", 24*time.Hour, func(ctx context.Context) error {
		_, err := call.Ask(ctx, "Book the "+hotel+"?", client.AskKey("book"), client.AskData(offer), client.AskChoices("yes"))
		return err
	})
	if errors.Is(err, context.DeadlineExceeded) {
		return call.Fail("The offer has expired.")
	}
	return err
}

func TestGoGuideShowsThisCode(t *testing.T) {
	t.Parallel()
	tested := read(t, "sdkgo_test.go") + read(t, "../examples/echo/main.go") + read(t, "../test/sdk/typed/guide_test.go")
	tested = strings.ReplaceAll(tested, "\t", "")
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(read(t, goGuide), -1)
	if len(blocks) == 0 {
		t.Fatal("the guide shows no code")
	}
	for _, shown := range blocks {
		if !strings.Contains(tested, strings.ReplaceAll(shown[1], "\t", "")) {
			t.Errorf("this code of the guide is not tested:\n%s", shown[1])
		}
	}
}

func TestGoGuideApproval(t *testing.T) {
	t.Parallel()
	for _, user := range openShop(t, map[string]client.CallHandler{"refund": refund}).users {
		var printed strings.Builder
		must(t, approve(t.Context(), user, &printed))
		if shown := block(t, goGuide, "text"); printed.String() != shown {
			t.Errorf("the caller printed %q, and the guide shows %q", printed.String(), shown)
		}
	}
}

// The palace is offline, so the inn wins the race.
func TestGoGuideRace(t *testing.T) {
	t.Parallel()
	inn := func(_ context.Context, call *client.Call) error {
		_, err := fmt.Fprint(call, "80 EUR")
		return err
	}
	for _, user := range openShop(t, map[string]client.CallHandler{"book": book, "inn": inn}).users {
		answer, err := user.Call(t.Context(), "tb::shop::book", "Oslo")
		must(t, err)
		_, err = answer.Text(t.Context())
		if err == nil || !strings.Contains(err.Error(), "Book the inn?") {
			t.Fatalf("got %v, want the question about the inn", err)
		}
		must(t, answer.Reply(t.Context(), "yes"))
		_, err = answer.Text(t.Context())
		must(t, err)
	}
}

// testShop is a gateway with the clients of two users.
type testShop struct {
	t       *testing.T
	gateway *gatewaytest.Gateway
	serving sync.WaitGroup
	users   []*client.Client
}

// openShop serves each handler as the pool tb::shop::NAME.
func openShop(t *testing.T, handlers map[string]client.CallHandler) *testShop {
	t.Helper()
	shop := &testShop{t: t, gateway: gatewaytest.Start(t)}
	t.Cleanup(shop.serving.Wait)
	for name, handler := range handlers {
		agent := shop.connect(client.AgentReplica("shop", name), shop.gateway.AgentToken("shop", name))
		shop.serving.Go(func() { _ = agent.Serve(t.Context(), handler, client.ServeStrict()) })
	}
	for _, name := range []string{"alice", "bob"} {
		shop.users = append(shop.users, shop.connect(client.User(name, "cli"), shop.gateway.UserToken(name, "shop")))
	}
	return shop
}

func (s *testShop) connect(identity client.Identity, token string) *client.Client {
	s.t.Helper()
	c, err := client.Connect(gatewaytest.Within(s.t, 2*time.Minute), client.Options{Addr: s.gateway.Addr, Token: token, Identity: identity})
	must(s.t, err)
	s.t.Cleanup(func() { _ = c.Close(context.WithoutCancel(s.t.Context())) })
	return c
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
