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
