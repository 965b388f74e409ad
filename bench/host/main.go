// Host runs the benchmark's hosted agents. Like the program customer, it links only the Go SDK, and prints a line for
// each message. With -state, an agent instead counts its messages in a stored state, and sends each count back, as a reply
// for the subject "add".
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"log/slog"
	"os"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

var (
	implementation = flag.String("impl", "", "the hosted implementation")
	idle           = flag.Duration("idle", time.Hour, "how long an agent stays without work")
	stateful       = flag.Bool("state", false, "give each agent a stored state")
)

func main() {
	flag.Parse()
	warnings := slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	o := agent.HostOptions{Idle: *idle, Client: client.Options{Logger: warnings}}
	fmt.Println("running", *implementation)
	if err := agent.Host(context.Background(), *implementation, o, newAgent); err != nil {
		log.Fatal(err)
	}
}

func newAgent(self agent.Address) *agent.Agent {
	a := agent.New()
	if *stateful {
		state := agent.NewState[int](a)
		agent.OnTx(state, "add", func(_ context.Context, tx *agent.Tx[int], _ struct{}) (int, error) {
			tx.State++
			return tx.State, nil
		})
		agent.OnTx(state, "count", func(_ context.Context, tx *agent.Tx[int], _ struct{}) (int, error) {
			tx.State++
			tx.Send(tx.Message.Source, "counted", tx.State)
			return tx.State, nil
		})
		return a
	}
	agent.OnMessage(a, "#", func(context.Context, *client.Message, struct{}) error {
		fmt.Println("handled", self.Specifier)
		return nil
	})
	return a
}
