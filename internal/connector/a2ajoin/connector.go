// Package a2ajoin is the connector for an A2A server. It announces the server's card, and answers
// each call with a task of the server.
//
// Its state is in the stored events of each call, so that a new process continues a call where the
// last one stopped. It never sends a caller's message twice.
package a2ajoin

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2aclient"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/connector/join"
)

const (
	// concurrency is how many calls the server gets at once; further ones stay queued.
	concurrency = 64
	// attempts bounds the restarts of the connector that one call survives. Every other failure is
	// final.
	attempts = 20
	// defaultPatience is the default of [Connector.Patience].
	defaultPatience = 10 * time.Second
)

// Connector implements [join.Connector]. Timeout is required.
type Connector struct {
	// Timeout is how long the server may take to respond, and how long its stream may be silent
	// before the connector checks the task.
	Timeout time.Duration
	// Patience is the longest that the server may be unreachable, at the start or while it has a
	// task; default 10 seconds.
	Patience time.Duration
	// Public marks the card as public.
	Public bool
	// Token, if set, is the bearer token for the server.
	Token string

	server    *join.Server
	remote    *a2aclient.Client
	streaming bool

	gateway *client.Client
	ctx     context.Context // of Serve

	mu     sync.Mutex
	parked map[string]context.CancelFunc // by call id; bounded by the workspace's open tasks
}

var _ join.Connector = (*Connector)(nil)

// recovery is how long the server may be unreachable while it has a task.
func (c *Connector) recovery() time.Duration { return min(c.Timeout, c.Patience) }

// Prepare reads the server's card.
func (c *Connector) Prepare(ctx context.Context, server *join.Server, o *client.Options) error {
	c.server, c.parked, c.Patience = server, map[string]context.CancelFunc{}, cmp.Or(c.Patience, defaultPatience)
	release, err := server.Acquire(ctx)
	if err != nil {
		return err
	}
	defer release()
	card, err := c.fetchCard(ctx)
	if err != nil {
		return err
	}
	c.remote, err = c.dial(ctx, card)
	if err != nil {
		return fmt.Errorf("the server's card offers no usable interface: %w", err)
	}
	c.streaming = card.Capabilities.Streaming
	o.Card, err = announced(card, c.Public)
	return err
}

// Serve answers calls until ctx ends. The running ones continue until the client is closed.
func (c *Connector) Serve(ctx context.Context, gateway *client.Client, ready func()) error {
	c.gateway, c.ctx = gateway, ctx
	served := make(chan error, 1)
	go func() {
		served <- gateway.Serve(context.WithoutCancel(ctx), c.answer, client.ServeConcurrency(concurrency), client.ServeAttempts(attempts))
	}()
	ready()
	select {
	case err := <-served:
		return err
	case <-ctx.Done():
		return nil
	}
}

// park keeps the server running while a call waits for input, until the call's next turn. If the
// call ends instead, it cancels the server's task.
func (c *Connector) park(call *client.Call, id a2a.TaskID, release func()) {
	ctx, cancel := context.WithCancel(c.ctx)
	c.mu.Lock()
	c.parked[call.ID] = cancel
	c.mu.Unlock()
	go func() {
		defer release()
		// The gateway does not notify a worker about a call that it no longer holds.
		polls := delay.Exponential{First: 250 * time.Millisecond, Max: 10 * time.Second}
		for n := 0; delay.Sleep(ctx, polls.Delay(n)); n++ {
			if info, err := c.gateway.Task(ctx, call.ID); client.CodeOf(err) == client.CodeNotFound || err == nil && info.Status.Over() {
				c.cancel(ctx, call, id)
				c.unpark(call.ID)
			}
		}
	}()
}

func (c *Connector) unpark(id string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if cancel := c.parked[id]; cancel != nil {
		cancel()
		delete(c.parked, id)
	}
}

// cancel cancels a task of the server, also after ctx has ended.
func (c *Connector) cancel(ctx context.Context, call *client.Call, id a2a.TaskID) {
	ctx, cancel := context.WithTimeout(forCall(context.WithoutCancel(ctx), call), c.recovery())
	defer cancel()
	if _, err := c.remote.CancelTask(ctx, &a2a.CancelTaskRequest{ID: id}); err != nil {
		c.server.Logger().Warn("the server did not cancel its task", "task", call.ID, "error", withoutURL(err))
	}
}
