package docs_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func serveBilling(ctx context.Context, agent *client.Client) error {
	err := agent.Serve(ctx, func(ctx context.Context, call *client.Call) error {
		if !call.Resumed {
			return call.NeedsInput("Which account?")
		}
		_, err := fmt.Fprintf(call, "Account %s owes nothing.", call.Text)
		return err
	}, client.ServeConcurrency(8))
	return err
}

func askBilling(ctx context.Context, user *client.Client) error {
	answer, err := user.Call(ctx, "ag::shop::billing::1", "What do I owe?", client.WithLiveOutput())
	if err != nil {
		return err
	}
	for event, err := range answer.Events(ctx) {
		if err != nil {
			return err // at CLIENT_NEEDS_INPUT, call answer.Reply and read on
		}
		if event.Kind == client.EventReset {
			fmt.Print(" [reset] ")
		}
		fmt.Print(event.Text)
	}
	return nil
}

func plan(ctx context.Context, call *client.Call) error {
	draft, err := client.RunStep(ctx, call, "draft", func(ctx context.Context, call *client.Call) (string, error) {
		return writeDraft(ctx, call.Text)
	})
	if err != nil {
		return err
	}
	research, err := call.Call(ctx, "tb::shop::researcher", draft, client.WithCallKey(call.ID+"/research"))
	if err != nil {
		return err
	}
	facts, err := research.Text(ctx)
	if err != nil {
		return err
	}
	reply, err := call.Ask(ctx, "Mail all customers?", client.AskKey("mail"), client.AskData(facts), client.AskChoices("yes", "no"))
	if err != nil || reply.Text != "yes" {
		return err
	}
	_, err = client.RunStep(ctx, call, "mail", func(ctx context.Context, call *client.Call) (int, error) {
		return sendMail(ctx, facts, call.StepKey)
	})
	return err
}

func writeDraft(ctx context.Context, topic string) (string, error) {
	return "a draft on " + topic, ctx.Err()
}

func sendMail(ctx context.Context, facts, key string) (int, error) {
	if !strings.HasPrefix(facts, "facts for ") || key == "" {
		return 0, fmt.Errorf("got the facts %q with the key %q", facts, key)
	}
	return 1, ctx.Err()
}

func TestGoGuideQuestionAndChild(t *testing.T) {
	t.Parallel()
	researcher := func(_ context.Context, call *client.Call) error {
		_, err := fmt.Fprint(call, "facts for ", call.Text)
		return err
	}
	shop := openShop(t, map[string]client.CallHandler{"planner": plan, "researcher": researcher})
	billing := shop.connect(client.Agent("shop", "billing", "1"), shop.gateway.AgentToken("shop", "billing"))
	shop.serving.Go(func() { _ = serveBilling(t.Context(), billing) })
	for i, user := range shop.users {
		var asked *client.Error
		err := askBilling(t.Context(), user)
		if !errors.As(err, &asked) || asked.Code != client.CodeNeedsInput || asked.Question.Text != "Which account?" {
			t.Fatalf("user %d got %v, want the question about the account", i, err)
		}

		answer, err := user.Call(t.Context(), "tb::shop::planner", fmt.Sprint("sale ", i))
		must(t, err)
		_, err = answer.Text(t.Context())
		if err == nil || !strings.Contains(err.Error(), "Mail all customers?") {
			t.Fatalf("user %d got %v, want the question about the mail", i, err)
		}
		must(t, answer.Reply(t.Context(), "yes"))
		_, err = answer.Text(t.Context())
		must(t, err)
	}
}
