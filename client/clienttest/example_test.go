package clienttest_test

import (
	"context"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/client/clienttest"
)

// t stands for the argument of your test.
var t *testing.T

// A test runs a worker on a real gateway, and checks how its task ends.
func Example() {
	worker := agent.New()
	agent.OnTask(worker, "import", func(ctx context.Context, task *client.TaskRun, file string) error {
		return task.Report(ctx, client.Progress{Summary: "imported " + file, Completion: 1})
	})

	g := clienttest.Start(t)
	g.Connect(t, client.Task("demo", "importer"), worker.Configure)
	backend := g.Connect(t, client.Agent("demo", "backend", "1"))

	id, err := agent.CreateTask(t.Context(), backend, client.TaskSpec{Pool: "importer", Type: "import"}, "march.csv")
	if err != nil {
		t.Fatal(err)
	}
	task := clienttest.AwaitTask(t, backend, id)
	if task.Status != client.TaskCompleted {
		t.Errorf("the task is %s: %s", task.Status, task.Reason)
	}
}

// A test reads what an agent has sent to a user.
func ExampleReceive() {
	g := clienttest.Start(t)
	ada := g.Connect(t, client.User("ada", "tab"))
	shop := g.Connect(t, client.Agent("demo", "shop", "1"))

	_, err := agent.Send(t.Context(), shop, ada.Address(), "order.shipped", 7)
	if err != nil {
		t.Fatal(err)
	}
	m := clienttest.Receive(t, ada)
	if m.Subject != "order.shipped" {
		t.Errorf("got the subject %q", m.Subject)
	}
}
