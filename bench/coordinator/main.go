// Coordinator hosts an agent that fans files out to a pool and joins their comments. With -work, it is a worker of
// that pool. It is a program of its own, because the Go SDK of the previous release has no groups of tasks.
package main

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"log/slog"
	"os"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

var (
	implementation = flag.String("impl", "", "the hosted implementation")
	pool           = flag.String("pool", "", "the pool of the workers")
	workspace      = flag.String("work", "", "run the pool's tasks in this workspace")
	steps          = flag.Int("steps", 0, "the steps of a task; each takes 100 ms, adds a sentence and reports")
)

// review is the coordinator's state.
type review struct {
	Requester string
	Comments  []string
}

func main() {
	flag.Parse()
	o := client.Options{Logger: slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))}
	fmt.Println("running", *pool)
	var err error
	if *workspace != "" {
		worker := agent.New()
		agent.OnTaskResult(worker, "review", comment)
		o.Identity = client.Task(*workspace, *pool)
		err = worker.Run(context.Background(), o)
	} else {
		err = agent.Host(context.Background(), *implementation, agent.HostOptions{Idle: time.Hour, Client: o}, newCoordinator)
	}
	if err != nil {
		log.Fatal(err)
	}
}

func newCoordinator(agent.Address) *agent.Agent {
	a := agent.New()
	state := agent.NewState[review](a)
	agent.OnTx(state, "review", func(_ context.Context, tx *agent.Tx[review], files []string) (struct{}, error) {
		tx.State = review{Requester: tx.Message.Source}
		agent.StartTasks(tx, "files", client.TaskSpec{Pool: *pool, Type: "review"}, files)
		return struct{}{}, nil
	})
	agent.OnTasksEnded(state, "files", func(_ context.Context, tx *agent.Tx[review], ends []agent.TaskEnd[string]) error {
		for _, end := range ends {
			if end.Err != nil {
				end.Result = end.Err.Error() // it fails the requester's check
			}
			tx.State.Comments = append(tx.State.Comments, end.Result)
		}
		tx.Send(tx.State.Requester, "reviewed", tx.State.Comments)
		return nil
	})
	agent.OnTx(state, "writes", countWrites)
	return a
}

// countWrites returns the revision of the state's stored record, which rises by one with each write.
func countWrites(ctx context.Context, tx *agent.Tx[review], _ struct{}) (int, error) {
	tx.ReadOnly()
	stored, err := tx.Client().Keys(client.KeySpace{Scope: client.ScopeExclusive}).Get(ctx, "aether.state")
	if err != nil {
		return 0, err
	}
	var record struct{ Revision int }
	err = json.Unmarshal(stored, &record)
	return record.Revision, err
}

// comment begins its result with the file's name.
func comment(ctx context.Context, task *client.TaskRun, file string) (string, error) {
	for step := range *steps {
		time.Sleep(100 * time.Millisecond)
		err := task.Report(ctx, client.Progress{Summary: file, Completion: float64(step+1) / float64(*steps)})
		if err != nil {
			return "", err
		}
	}
	return file + ":" + strings.Repeat(" This name hides what the function does.", 3**steps), nil
}
