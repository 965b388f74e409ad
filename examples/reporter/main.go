// Command reporter is an agent that a launcher starts on demand. For each message it creates a task,
// replies with the task's id, and reports its progress for twenty seconds. The profile demo of
// docker-compose.yml runs it. Beside bin/gateway dev, start its launcher:
//
//	bin/gateway run --as 'ag::demo::reporter::*' -- go run ./examples/reporter
//
// Then send a message:
//
//	bin/gateway send --as us::alice::cli --to ag::demo::reporter::acme --text 'the annual report' --wait
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/aether-gateway/gateway/client"
)

const (
	pages       = 20
	timePerPage = time.Second
)

func main() {
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

// run serves until the launcher sends SIGTERM.
func run() error {
	ctx, cancel := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer cancel()
	// The launcher has put the address, the identity and a credential into the environment.
	var c *client.Client
	connected := make(chan struct{})
	c, err := client.Connect(ctx, client.Options{
		Concurrency: 16,
		Unordered:   true,
		Handler: func(ctx context.Context, m *client.Message) error {
			<-connected // the first message can arrive before Connect returns
			return handle(ctx, c, m)
		},
	})
	if err != nil {
		return err
	}
	close(connected)
	log.Printf("connected as %s", c.Address())
	select {
	case <-ctx.Done():
		return c.Close(context.WithoutCancel(ctx)) // it waits for the running handlers
	case <-c.Done():
		return c.Err()
	}
}

// handle runs a task for a message. The gateway redelivers the message if the agent fails before the end.
func handle(ctx context.Context, c *client.Client, m *client.Message) error {
	id, err := c.CreateTask(ctx, client.TaskSpec{Type: "report", Payload: m.Payload})
	if err != nil {
		return err
	}
	if _, err := m.Reply(ctx, fmt.Appendf(nil, "started task %s", id)); err != nil {
		_, failure := c.FailTask(ctx, id, "the reply was not sent")
		return errors.Join(err, failure)
	}
	for page := 1; page <= pages; page++ {
		time.Sleep(timePerPage)
		if task, err := c.Task(ctx, id); err != nil || task.Status.Over() {
			return err // for example, an operator has cancelled the task
		}
		progress := client.Progress{TaskID: id, Completion: float64(page) / pages, Summary: fmt.Sprintf("wrote page %d of %d", page, pages)}
		if err := c.Report(ctx, progress); err != nil {
			log.Printf("task %s: progress not reported: %v", id, err) // the work continues during a reconnect
		}
	}
	_, err = c.CompleteTask(ctx, id)
	return err
}
