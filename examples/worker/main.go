// Command worker is one of a pool of workers that count words and report their progress. With
// -ask it is the agent that creates such a task and follows it.
//
// In one terminal, or in several:
//
//	AETHER_TOKEN=$(bin/gateway token create --kind task --workspace demo --impl counter) go run ./examples/worker
//
// In another one:
//
//	AETHER_TOKEN=$(bin/gateway token create --kind agent --workspace demo --impl boss --spec 1) \
//	  go run ./examples/worker -ask 'how many words are these'
package main

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	text := flag.String("ask", "", "the text whose words to count; without it, run as a worker")
	flag.Parse()
	ctx, cancel := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer cancel()
	run := work
	if *text != "" {
		run = func(ctx context.Context) error { return ask(ctx, *text) }
	}
	if err := run(ctx); err != nil && ctx.Err() == nil {
		log.Fatal(err)
	}
}

// work runs the assigned tasks one after the other. At SIGTERM it finishes the running one first.
func work(ctx context.Context) error {
	o := client.Options{Identity: client.Task("demo", "counter")}
	o.MaxTasks = 1 // further tasks stay queued for the first worker that is free
	o.TaskHandler = count
	return client.Run(ctx, o, nil)
}

// pace is how long a word takes.
const pace = 300 * time.Millisecond

// count runs one task. After a pause or a failed attempt, it continues from the last report.
func count(ctx context.Context, task *client.TaskRun) error {
	words := bytes.Fields(task.Payload)
	if len(words) == 0 {
		return client.Drop(errors.New("there are no words")) // another attempt would not help
	}
	counted := 0
	if task.LastReport != nil {
		counted = task.LastReport.Step.Number
	}
	for n := counted + 1; n <= len(words); n++ {
		select {
		case <-time.After(pace):
		case <-ctx.Done():
			return ctx.Err()
		}
		err := task.Report(ctx, client.Progress{
			State: "counting", Completion: float64(n) / float64(len(words)), Summary: fmt.Sprintf("%d: %s", n, words[n-1]),
			Step: client.Step{Number: n, Of: len(words)},
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// ask creates a task that counts the words of a text. The task stays queued until a worker is free.
func ask(ctx context.Context, text string) error {
	progress := make(chan client.Progress, 64)
	o := client.Options{Identity: client.Agent("demo", "boss", "1")}
	o.OnNotice = func(n client.Notice) {
		if p, ok := n.(client.Progressed); ok {
			progress <- p.Progress
		}
	}
	c, err := client.Connect(ctx, o)
	if err != nil {
		return err
	}
	defer c.Close(context.WithoutCancel(ctx)) //nolint:errcheck // the program ends
	id, err := c.CreateTask(ctx, client.TaskSpec{Pool: "counter", Type: "count", Payload: []byte(text), Attempts: 3})
	if err != nil {
		return err
	}
	fmt.Printf("task %s\n", id)
	words := 0
	for {
		select {
		case p := <-progress:
			if p.TaskID != id {
				continue // progress of another task in the workspace
			}
			if p.Kind != client.TaskProgress {
				words = p.Step.Number
				fmt.Printf("%3.0f %%  %s\n", 100*p.Completion, p.Summary)
				continue
			}
			fmt.Println(p.State, p.Summary) // the gateway's notice about the task
			if client.TaskStatus(p.State).Over() {
				fmt.Printf("%d words\n", words)
				return nil
			}
		case <-c.Done():
			return c.Err()
		case <-ctx.Done():
			return nil
		}
	}
}
