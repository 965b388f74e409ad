package clienttest

import (
	"cmp"
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/access"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

// tokenKinds maps the prefix of an identity to the kind of its token.
var tokenKinds = map[string]string{
	"ag": "agent", "tu": "task", "ta": "task", "us": "user", "sv": "service", "br": "bridge",
	"orc": "orchestrator", "wfe": "workflow_engine", "metrics": "metrics_bridge",
}

// Connect connects an identity until the test ends. The functions change the client's options first,
// as [agent.Agent.Configure] does.
//
// Unless they set a credential, Connect signs a token. That of a user is for Options.Workspace, or else
// for the workspace "demo". Other identities without a workspace, such as services, reach all workspaces.
//
// To test a deploy, close the agent's client and connect a new client.
func (g *Gateway) Connect(tb testing.TB, id client.Identity, configure ...func(*client.Options)) *client.Client {
	tb.Helper()
	o := client.Options{Addr: g.Addr, Identity: id, ConnectTimeout: patience}
	for _, change := range configure {
		change(&o)
	}
	if o.Token == "" && o.TokenSource == nil && o.APIKey == "" && o.TaskToken == "" {
		token, err := g.Issuer.Sign(claimsOf(o), 24*time.Hour)
		check(tb, err)
		o.Token = token
	}
	c, err := client.Connect(tb.Context(), o)
	check(tb, err)
	if g.credentials != nil { // a test may have filled the struct itself
		g.credentials.Store(c, cmp.Or(o.Token, o.APIKey))
	}
	tb.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(tb.Context()), time.Second)
		defer cancel()
		_ = c.Close(ctx) // a test may end while handlers run
	})
	return c
}

func claimsOf(o client.Options) access.Claims {
	a := agent.ParseAddress(o.Identity.String())
	if a.Kind == "us" {
		return access.Claims{Kind: "user", User: a.User, Workspaces: []string{cmp.Or(o.Workspace, "demo")}}
	}
	return access.Claims{
		Kind: tokenKinds[a.Kind], Workspaces: []string{cmp.Or(a.Workspace, "*")},
		Implementation: a.Implementation, Specifier: cmp.Or(a.Specifier, "*"),
	}
}

// Receive returns the next message of a client that has no handler, and acknowledges it. The test
// fails after a minute without one.
func Receive(tb testing.TB, c *client.Client) *client.Message {
	tb.Helper()
	ctx, cancel := context.WithTimeout(tb.Context(), patience)
	defer cancel()
	m, err := c.Receive(ctx)
	check(tb, err)
	m.Ack()
	return m
}

// AwaitTask returns a task when it has ended, in any state. The test fails if that takes over a minute.
func AwaitTask(tb testing.TB, c *client.Client, id string) *client.TaskInfo {
	tb.Helper()
	ctx, cancel := context.WithTimeout(tb.Context(), patience)
	defer cancel()
	for {
		task, err := c.Task(ctx, id)
		check(tb, err)
		if task.Status.Over() {
			return task
		}
		if !delay.Sleep(ctx, 25*time.Millisecond) {
			tb.Fatalf("clienttest: the task %s is still %s. %s", id, task.Status, task.QueueReason)
		}
	}
}
