//go:build integration

package packages

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// label is the template's Label.
type label struct{ TaskID, MessageID, Title string }

// customer uses the template app as its page does, in the workspace live.
type customer struct {
	*client.Client
	account string
	// changed has a signal if the gateway has reported a new state of one of her tasks.
	changed chan struct{}
}

var errNoBackend = errors.New("the backend is unreachable")

// signIn gets a token from the backend at a URL, and connects to the gateway at addr.
func signIn(ctx context.Context, backend, addr, name string) (*customer, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, backend+"/session?customer="+name, nil)
	if err != nil {
		return nil, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, errors.Join(errNoBackend, err)
	}
	defer response.Body.Close()
	var session struct{ Token string }
	if err := json.NewDecoder(response.Body).Decode(&session); err != nil {
		return nil, fmt.Errorf("the backend responds with %s: %w", response.Status, err)
	}
	c := &customer{account: "ag::live::account::" + name, changed: make(chan struct{}, 1)}
	c.Client, err = client.Connect(ctx, client.Options{
		Addr: addr, Identity: client.User(name, "tab"), Workspace: "live", Token: session.Token, WaitForLog: true,
		Handler: func(context.Context, *client.Message) error { return nil }, Logger: slog.New(slog.DiscardHandler), OnNotice: c.noteChange,
	})
	return c, err
}

func (c *customer) noteChange(n client.Notice) {
	if update, ok := n.(client.Progressed); ok && update.Progress.Kind == client.TaskProgress {
		select {
		case c.changed <- struct{}{}:
		default:
		}
	}
}

// order starts an import, and returns the id of its task.
func (c *customer) order(ctx context.Context, title string, invoices int) (string, error) {
	_, err := agent.Send(ctx, c.Client, c.account, "order.submit", map[string]any{"title": title, "invoices": invoices})
	if err != nil {
		return "", err
	}
	labels, err := c.labels(ctx) // the agent handles her messages in order
	if err != nil {
		return "", err
	}
	if len(labels) == 0 || labels[0].Title != title {
		return "", fmt.Errorf("%q is not the newest of the labels %v", title, labels)
	}
	return labels[0].TaskID, nil
}

func (c *customer) labels(ctx context.Context) ([]label, error) {
	return agent.Request[[]label](ctx, c.Client, c.account, "order.labels", struct{}{})
}

// await waits until a task has a status. It fails if the task ends with another one.
// Like the page, it reads the task after each update, and at least every five seconds.
func (c *customer) await(ctx context.Context, id string, want client.TaskStatus) (*client.TaskInfo, error) {
	for {
		task, err := c.Task(ctx, id)
		switch {
		case err != nil || task.Status == want:
			return task, err
		case task.Status.Over():
			return task, fmt.Errorf("the task %s is %s, and not %s: %s", id, task.Status, want, task.Reason)
		}
		select {
		case <-c.changed:
		case <-time.After(5 * time.Second):
		case <-ctx.Done():
		}
	}
}
