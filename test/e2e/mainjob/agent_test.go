package mainjob

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

// agentArgument makes the test program an agent, so that a test can launch and kill a real process.
const agentArgument = "agent"

// ledger is the file in the agent's directory that has a line for each step that has run.
const ledger = "ledger.log"

func agentProgram(t *testing.T) string {
	t.Helper()
	program, err := os.Executable()
	must(t, err)
	return program
}

// runAgent takes its identity from the environment. It greets each message, and serves refunds.
func runAgent() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	c, err := client.Connect(ctx, client.Options{Handler: greet})
	if err != nil {
		log.Fatal(err)
	}
	err = c.Serve(ctx, refund, client.ServeResumable())
	if err != nil {
		log.Fatal(err)
	}
	select {
	case <-ctx.Done():
	case <-c.Done():
		log.Fatal(c.Err())
	}
	err = c.Close(context.Background())
	if err != nil {
		log.Fatal(err)
	}
}

func greet(ctx context.Context, m *client.Message) error {
	_, err := m.Reply(ctx, fmt.Appendf(nil, "hello, %s", m.Payload))
	return err
}

func refund(ctx context.Context, call *client.Call) error {
	err := book(ctx, call, "reserve")
	if err != nil {
		return err
	}
	reply, err := call.Ask(ctx, "Refund "+call.Text+"?", client.AskKey("refund"))
	if err != nil {
		return err
	}
	err = book(ctx, call, "settle")
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(call, "%s said %s to %s.", reply.By, reply.Text, call.Text)
	return err
}

// book is a step that adds its name to the ledger.
func book(ctx context.Context, call *client.Call, step string) error {
	_, err := client.RunStep(ctx, call, step, func(context.Context, *client.Call) (int, error) {
		file, err := os.OpenFile(ledger, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
		if err != nil {
			return 0, err
		}
		n, err := fmt.Fprintln(file, step)
		return n, errors.Join(err, file.Close())
	})
	return err
}
