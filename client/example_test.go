package client_test

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"

	"github.com/aether-gateway/gateway/client"
)

// An agent replies to each message. The examples in test/sdk run against a gateway.
func ExampleConnect() {
	ctx := context.Background()
	agent, err := client.Connect(ctx, client.Options{
		Addr:     "127.0.0.1:50051",
		Token:    os.Getenv("AETHER_TOKEN"),
		Identity: client.Agent("demo", "greeter", "1"),
		Handler: func(ctx context.Context, m *client.Message) error {
			_, err := m.Reply(ctx, fmt.Appendf(nil, "hello, %s", m.Payload))
			return err
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	<-agent.Done()
}

// An agent streams an answer to each call.
func ExampleClient_Serve() {
	ctx := context.Background()
	agent, err := client.Connect(ctx, client.Options{Addr: "127.0.0.1:50051", Token: os.Getenv("AETHER_TOKEN"), Identity: client.Agent("demo", "echo", "1")})
	if err != nil {
		log.Fatal(err)
	}
	log.Print(agent.Serve(ctx, func(_ context.Context, call *client.Call) error {
		for word := range strings.FieldsSeq(call.Text) {
			if _, err := call.WriteString(word + " "); err != nil {
				return err
			}
		}
		return nil
	}))
}

// A user calls an agent and prints the answer as it streams.
func ExampleClient_Call() {
	ctx := context.Background()
	user, err := client.Connect(ctx, client.Options{Addr: "127.0.0.1:50051", Token: os.Getenv("AETHER_TOKEN"), Identity: client.User("ada", "window-1")})
	if err != nil {
		log.Fatal(err)
	}
	answer, err := user.Call(ctx, "ag::demo::echo::1", "What do I owe?", client.WithLiveOutput())
	if err != nil {
		log.Fatal(err)
	}
	for event, err := range answer.Events(ctx) {
		if err != nil {
			log.Fatal(err)
		}
		if event.Kind == client.EventReset {
			fmt.Print(" [reset] ")
		}
		fmt.Print(event.Text)
	}
}
