package main

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// Label names a job's task for the page, which may not read the task's payload.
type Label struct {
	TaskID    string `json:"taskId"`
	MessageID string `json:"messageId"`
	Title     string `json:"title"`
}

// private selects the stored keys of this one agent. All customers' agents share the default scope.
var private = client.KeySpace{Scope: client.ScopeWorkspaceExclusive}

// newAccount returns the agent of one customer, ag::WORKSPACE::account::CUSTOMER.
func newAccount() *agent.Agent {
	a := agent.New()
	a.Accept = func(m *client.Message) error { // in case a gateway lacks the settings of gateway.yaml
		if agent.ParseAddress(m.Source).User != agent.ParseAddress(m.Client().Address()).Specifier {
			return client.Drop(errors.New("this agent serves another customer"))
		}
		return nil
	}
	agent.OnMessage(a, "job.start", startJob)
	agent.OnRequest(a, "job.label", findLabel)
	return a
}

func startJob(ctx context.Context, m *client.Message, job Job) error {
	c, customer := m.Client(), agent.ParseAddress(m.Source).User
	id, err := agent.CreateTask(ctx, c, client.TaskSpec{
		Pool:          "worker",
		Type:          "job",
		Key:           m.Key(),  // a redelivered message gets the same task
		Viewer:        customer, // no other user can see or cancel the task
		Metadata:      map[string]string{"customer": customer},
		Attempts:      10,
		ReportTimeout: 2 * time.Minute, // then the job leaves a worker that hangs
	}, job)
	if err != nil {
		return err
	}
	label := Label{TaskID: id, MessageID: m.ID, Title: job.Title}
	for _, key := range []string{id, m.ID} { // a page may know only one of the two
		if err := agent.Put(ctx, c.Keys(private), key, label, 30*24*time.Hour); err != nil {
			return err
		}
	}
	windows := "uw::" + customer + "::" + agent.ParseAddress(c.Address()).Workspace
	_, err = agent.Send(ctx, c, windows, "job.started", label)
	return err
}

// findLabel takes the id of a job's task or message.
func findLabel(ctx context.Context, m *client.Message, id string) (Label, error) {
	label, err := agent.Get[Label](ctx, m.Client().Keys(private), id)
	if client.CodeOf(err) == client.CodeNotFound {
		return label, client.Drop(errors.New("there is no such job"))
	}
	return label, err
}
