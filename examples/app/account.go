package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// Account is the stored state of one customer's agent.
type Account struct {
	Labels []Label `json:"labels"` // newest first
}

// Label names a task for the page, which may not read the task's payload.
type Label struct {
	TaskID    string `json:"taskId"`
	MessageID string `json:"messageId"`
	Title     string `json:"title"`
}

// maxLabelBytes bounds an account's labels, because each change stores all of them.
const maxLabelBytes = 32 << 10

// newAccount returns the agent of one customer, ag::WORKSPACE::account::CUSTOMER.
func newAccount(self agent.Address) *agent.Agent {
	a := agent.New()
	a.Accept = func(m *client.Message) error {
		// This is in case a gateway lacks the settings of gateway.yaml. At her tu address, she would get a second account.
		allowed := agent.ParseAddress(m.Source).User == self.Specifier && self.Kind == "ag"
		if strings.HasPrefix(m.Subject, "task.") {
			allowed = m.Source == m.Client().Address() // the gateway reports a task's end in the agent's own name
		}
		if !allowed {
			return client.Drop(errors.New("this agent does not accept the sender"))
		}
		return nil
	}
	account := agent.NewState[Account](a)
	agent.OnTx(account, "order.submit", startTask)
	agent.OnTx(account, "order.labels", listLabels)
	agent.OnMessage(a, "task.*", taskEnded)
	return a
}

func startTask(ctx context.Context, tx *agent.Tx[Account], order Order) (struct{}, error) {
	self := agent.ParseAddress(tx.Client().Address())
	id, err := agent.CreateTask(ctx, tx.Client(), client.TaskSpec{
		Pool:          "worker",
		Type:          "import",
		Viewer:        self.Specifier, // no other user can see or cancel the task
		Metadata:      map[string]string{"customer": self.Specifier},
		Notify:        true, // the task's end goes to taskEnded
		Attempts:      10,
		ReportTimeout: 2 * time.Minute, // then the task leaves a worker that hangs
	}, order)
	if err != nil {
		return struct{}{}, err
	}
	label := Label{TaskID: id, MessageID: tx.Message.ID, Title: fmt.Sprintf("%.100s", order.Title)}
	tx.State.add(label)
	tx.Send("uw::"+self.Specifier+"::"+self.Workspace, "order.started", label)
	return struct{}{}, nil
}

// add puts a label first, and drops the oldest ones that no longer fit.
func (a *Account) add(label Label) {
	a.Labels = slices.Insert(a.Labels, 0, label)
	for text, _ := json.Marshal(a.Labels); len(text) > maxLabelBytes; text, _ = json.Marshal(a.Labels) {
		a.Labels = a.Labels[:len(a.Labels)-1]
	}
}

func listLabels(_ context.Context, tx *agent.Tx[Account], _ struct{}) ([]Label, error) {
	tx.ReadOnly()
	return tx.State.Labels, nil
}

// taskEnded is the place for what follows a task, such as a bill or an email.
func taskEnded(_ context.Context, m *client.Message, end map[string]any) error {
	m.Client().Logger().Info("a task has ended", "task", end["task_id"], "status", end["status"])
	return nil
}
