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
	"fmt"
	"log"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func main() {
	// The launcher passes the agent's address and token in the environment.
	options := client.Options{Handler: takeOrder, TaskHandler: writeReport}
	if err := client.Run(context.Background(), options, nil); err != nil {
		log.Fatal(err)
	}
}

// takeOrder creates a task for a message. A redelivery of the message gets the same task.
// If the process crashes, the task launches the agent again for its next attempt.
func takeOrder(ctx context.Context, m *client.Message) error {
	id, err := m.Client().CreateTask(ctx, client.TaskSpec{Type: "report", Payload: m.Payload, Attempts: 3})
	if err != nil {
		return err
	}
	_, err = m.Reply(ctx, []byte("started task "+id))
	return err
}

func writeReport(ctx context.Context, task *client.TaskRun) error {
	for page := 1; page <= 20 && ctx.Err() == nil; page++ {
		time.Sleep(time.Second) // stands in for the work
		progress := client.Progress{Completion: float64(page) / 20, Summary: fmt.Sprintf("wrote page %d of 20", page)}
		if err := task.Report(ctx, progress); err != nil {
			return err
		}
	}
	return ctx.Err()
}
