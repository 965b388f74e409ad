// Command support is the agent of one customer. Its launcher starts a process for each customer who gets a
// message, and sets the address, the identity and the credential in the environment:
//
//	go build -o support ./examples/support
//	bin/gateway run --as 'ag::demo::support::*' --idle 5m -- ./support &
//	bin/gateway send --as us::alice::cli --to ag::demo::support::alice --text 'order 7' --wait
package main

import (
	"cmp"
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
	"strings"
	"syscall"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

func run() error {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	c, err := client.Connect(ctx, client.Options{})
	if err != nil {
		return err
	}
	customer := os.Getenv("AETHER_SPECIFIER")
	for m := range c.Messages(ctx) { // until the launcher stops this process, or its token is revoked
		if !strings.HasPrefix(m.Source, "us::"+customer+"::") {
			m.Drop("this agent serves another customer")
			continue
		}
		err := answer(context.Background(), c, m)
		if err != nil {
			m.Nack(err.Error())
			continue
		}
		m.Ack()
	}
	return cmp.Or(c.Err(), c.Close(context.Background()))
}

func answer(ctx context.Context, c *client.Client, m *client.Message) error {
	own := c.Keys(client.KeySpace{Scope: client.ScopeWorkspaceExclusive})
	err := own.Put(ctx, "last-request", m.Payload, 0)
	if err != nil {
		return err
	}
	err = c.Report(ctx, client.Progress{Recipient: m.Source, Summary: "Searching"})
	if err != nil {
		return err
	}
	_, err = m.Reply(ctx, fmt.Appendf(nil, "Your agent is looking for %s.", m.Payload))
	return err
}
