// Customer is the agent that the benchmark launches. It links only the Go SDK, so that it starts as fast as a
// user's program. It prints a line for its first message, and exits.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"os/signal"
	"syscall"

	"github.com/aether-gateway/gateway/client"
)

var (
	bare = flag.Bool("bare", false, "print the line after connecting, and wait for no message")
	busy = flag.Bool("busy", false, "handle the message until SIGTERM")
)

func main() {
	flag.Parse()
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

func run() error {
	running, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()
	c, err := client.Connect(running, client.Options{Handler: func(_ context.Context, m *client.Message) error {
		fmt.Printf("handled %.6s\n", m.Payload)
		if *busy {
			<-running.Done()
		}
		stop()
		return nil
	}})
	if err != nil {
		return err
	}
	if *bare {
		fmt.Println("connected")
		stop()
	}
	<-running.Done()
	return c.Close(context.Background())
}
