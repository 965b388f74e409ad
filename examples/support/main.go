// Command support is the agent of one customer. Its launcher starts a process for each customer who gets a
// message, and sets the address, the identity and the credential in the environment:
//
//	go build -o support ./examples/support
//	bin/gateway run --as 'ag::demo::support::*' --idle 5m -- ./support &
//	bin/gateway send --as us::alice::cli --to ag::demo::support::acme --text 'order 7' --wait
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"os/signal"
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
	customer := os.Getenv("AETHER_SPECIFIER")
	c, err := client.Connect(ctx, client.Options{Handler: func(ctx context.Context, m *client.Message) error {
		_, err := m.Reply(ctx, fmt.Appendf(nil, "The agent of %s is looking for %s.", customer, m.Payload))
		return err
	}})
	if err != nil {
		return err
	}
	select {
	case <-ctx.Done(): // the launcher stops this process
		return c.Close(context.Background())
	case <-c.Done(): // the gateway has revoked its token
		return c.Err()
	}
}
