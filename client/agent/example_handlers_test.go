package agent_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// An agent creates a task for each uploaded invoice. Start the program with
// `gateway run --as 'ag::demo::account::*'`, which supplies the address and the credential.
func ExampleOnMessage() {
	type invoice struct {
		File string `json:"file"`
	}
	a := agent.New()
	agent.OnMessage(a, "invoice.uploaded", func(ctx context.Context, m *client.Message, in invoice) error {
		// With the key, a redelivered message creates no second task.
		spec := client.TaskSpec{Pool: "importer", Type: "import", Attempts: 5}
		_, err := agent.CreateTask(ctx, m.Client(), spec, in)
		return err
	})
	err := a.Run(context.Background(), client.Options{})
	if err != nil {
		log.Fatal(err)
	}
}

// A pool's worker runs the tasks of one type. Start it with `gateway run --as tb::demo::importer`.
func ExampleOnTask() {
	type invoice struct {
		File string `json:"file"`
	}
	a := agent.New()
	agent.OnTask(a, "import", func(ctx context.Context, task *client.TaskRun, in invoice) error {
		if in.File == "" {
			return client.Drop(errors.New("the invoice has no file")) // a further attempt would not help
		}
		return task.Report(ctx, client.Progress{Completion: 1})
	})
	err := a.Run(context.Background(), client.Options{})
	if err != nil {
		log.Fatal(err)
	}
}

// The handler's result is the reply. Start the program with `gateway run --as tb::demo::tax`.
func ExampleOnRequest() {
	rates := map[string]int{"DE": 19, "FR": 20}
	a := agent.New()
	agent.OnRequest(a, "tax.rate", func(_ context.Context, _ *client.Message, country string) (int, error) {
		rate, known := rates[country]
		if !known {
			return 0, client.Drop(errors.New("the country is unknown"))
		}
		return rate, nil
	})
	err := a.Run(context.Background(), client.Options{})
	if err != nil {
		log.Fatal(err)
	}
}

// A user asks the agent of the example for [OnRequest], and gets a typed reply.
func ExampleRequest() {
	ctx := context.Background()
	user, err := client.Connect(ctx, client.Options{Addr: "127.0.0.1:50051", Token: os.Getenv("AETHER_TOKEN"), Identity: client.User("ada", "window-1")})
	if err != nil {
		log.Fatal(err)
	}
	defer user.Close(ctx)

	rate, err := agent.Request[int](ctx, user, "tb::demo::tax", "tax.rate", "FR")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(rate)
}

// The gateway sets a message's Source, so a handler can trust its parts.
func ExampleParseAddress() {
	sender := agent.ParseAddress("us::ada::window-1")
	fmt.Println(sender.Kind, sender.User)
	// Output: us ada
}
