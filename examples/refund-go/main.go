// Command refund is an agent that asks before it pays. A crash or a deploy repeats no finished step.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	// gateway run puts the address, the identity and the token into the environment.
	if err := client.Run(context.Background(), client.Options{}, refund); err != nil {
		log.Fatal(err)
	}
}

// refund runs again from its first line after the reply, so each side effect is a step.
func refund(ctx context.Context, call *client.Call) error {
	if err := book(ctx, call, "reserve", "reserved "+call.Text); err != nil {
		return err
	}
	reply, err := call.Ask(ctx, "Refund "+call.Text+"?", client.AskKey("refund"), client.AskChoices("yes", "no"))
	if err != nil {
		return err // this also frees the worker while the question is open
	}
	outcome := "released"
	if reply.Text == "yes" {
		outcome = "refunded"
	}
	if err := book(ctx, call, "settle", outcome+" "+call.Text); err != nil {
		return err
	}
	_, err = fmt.Fprintf(call, "I have %s %s.", outcome, call.Text)
	return err
}

// book adds an entry to the ledger in a step. The ledger stands in for a payment service.
func book(ctx context.Context, call *client.Call, step, entry string) error {
	_, err := client.RunStep(ctx, call, step, func(context.Context, *client.Call) (string, error) {
		ledger, err := os.OpenFile("ledger.log", os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
		if err != nil {
			return "", err
		}
		_, err = fmt.Fprintln(ledger, entry)
		return entry, errors.Join(err, ledger.Close())
	})
	return err
}
