package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// Order is what a customer asks for, and the payload of its task.
// Its JSON has the fields of the form in web/index.html.
type Order struct {
	Title    string `json:"title"`
	Invoices int    `json:"invoices"`
	Broken   bool   `json:"broken"`
}

func newWorker() *agent.Agent {
	a := agent.New()
	agent.OnTask(a, "import", runImport)
	return a
}

// runImport does the work. After an error, the gateway starts another attempt. An error in
// client.Drop is final, and the customer sees its text. task.Metadata["customer"] names her.
func runImport(ctx context.Context, task *client.TaskRun, order Order) error {
	if order.Invoices < 1 || order.Invoices > 1000 {
		return client.Drop(errors.New("an import takes 1 to 1000 invoices"))
	}
	done := 0
	if task.LastReport != nil { // continue after a crash or a deploy
		done = task.LastReport.Step.Number
	}
	for n := done + 1; n <= order.Invoices; n++ {
		if err := importInvoice(ctx, order, n); err != nil {
			return err
		}
		err := task.Report(ctx, client.Progress{
			Summary:    fmt.Sprintf("Imported %d of %d invoices", n, order.Invoices),
			Completion: float64(n) / float64(order.Invoices),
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
func importInvoice(ctx context.Context, order Order, n int) error {
	if order.Broken && n > order.Invoices/2 {
		return client.Drop(fmt.Errorf("invoice %d has no amount", n))
	}
	select {
	case <-time.After(250 * time.Millisecond):
		return nil
	case <-ctx.Done(): // for example, the customer has pressed Cancel
		return ctx.Err()
	}
}
