package agent_test

import (
	"context"
	"log"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// A batcher collects lines, and passes them on when it has a hundred, or a minute after the first.
func ExampleState() {
	type Batch struct{ Lines []string }

	flush := func(_ context.Context, tx *agent.Tx[Batch]) error {
		tx.Send("tb::demo::archive", "batch.full", tx.State.Lines)
		tx.Delete() // this also stops the timer
		return nil
	}

	a := agent.New()
	batch := agent.NewState[Batch](a)
	batch.OnTimer("flush", flush)
	agent.OnTx(batch, "line.add", func(ctx context.Context, tx *agent.Tx[Batch], line string) (struct{}, error) {
		tx.State.Lines = append(tx.State.Lines, line)
		if len(tx.State.Lines) == 100 {
			return struct{}{}, flush(ctx, tx)
		}
		if _, set := tx.TimerTime("flush"); !set {
			tx.SetTimer("flush", time.Now().Add(time.Minute))
		}
		return struct{}{}, nil
	})

	// Start it with: gateway run --as 'ag::demo::batcher::*' -- ./batcher
	if err := a.Run(context.Background(), client.Options{}); err != nil {
		log.Fatal(err)
	}
}

// A coordinator hands each file of a commit to a pool, and keeps the findings of the latest commit.
func ExampleOnTasksEnded() {
	type Review struct {
		Findings []string
		Failed   int
	}

	a := agent.New()
	review := agent.NewState[Review](a)
	agent.OnTx(review, "commit.pushed", func(ctx context.Context, tx *agent.Tx[Review], files []string) (struct{}, error) {
		tx.CancelTasks("files") // those of an older commit
		agent.StartTasks(tx, "files", client.TaskSpec{Pool: "reviewer", Type: "file", Attempts: 3}, files)
		return struct{}{}, nil
	})
	agent.OnTasksEnded(review, "files", func(ctx context.Context, tx *agent.Tx[Review], ends []agent.TaskEnd[[]string]) error {
		tx.State = Review{}
		for _, end := range ends {
			if end.Err != nil { // the task has not completed, or its result is missing
				tx.State.Failed++
			}
			tx.State.Findings = append(tx.State.Findings, end.Result...)
		}
		return nil
	})

	if err := a.Run(context.Background(), client.Options{}); err != nil {
		log.Fatal(err)
	}
}
