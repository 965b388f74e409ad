package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// Job is what a customer orders. Its JSON has the fields of the form in web/index.html.
type Job struct {
	Title    string `json:"title"`
	Invoices int    `json:"invoices"`
	Broken   bool   `json:"broken"`
}

func newWorker() *agent.Agent {
	a := agent.New()
	agent.OnTask(a, "job", runJob)
	return a
}

// runJob does the work. After an error, the gateway starts another attempt. An error in
// client.Drop is final, and the customer sees its text. task.Metadata["customer"] names her.
func runJob(ctx context.Context, task *client.TaskRun, job Job) error {
	if job.Invoices < 1 || job.Invoices > 1000 {
		return client.Drop(errors.New("an import takes 1 to 1000 invoices"))
	}
	done := 0
	if task.LastReport != nil { // continue after a crash or a deploy
		done = task.LastReport.Step.Number
	}
	for n := done + 1; n <= job.Invoices; n++ {
		if err := importInvoice(ctx, job, n); err != nil {
			return err
		}
		err := task.Report(ctx, client.Progress{
			Summary:    fmt.Sprintf("Imported %d of %d invoices", n, job.Invoices),
			Completion: float64(n) / float64(job.Invoices),
			Step:       client.Step{Number: n},
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// importInvoice only pretends to work. Real work must be safe to repeat, because a worker can
// crash before it reports.
func importInvoice(ctx context.Context, job Job, n int) error {
	if job.Broken && n > job.Invoices/2 {
		return client.Drop(fmt.Errorf("invoice %d has no amount", n))
	}
	select {
	case <-time.After(250 * time.Millisecond):
		return nil
	case <-ctx.Done(): // for example, the customer has pressed Cancel
		return ctx.Err()
	}
}
