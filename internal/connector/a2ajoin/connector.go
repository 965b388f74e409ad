// Package a2ajoin is the connector for an A2A server. It announces the server's card, and answers
// each call with a task of the server.
//
// Its state is in the stored events of each call, so that a new process continues a call where the
// last one stopped. It never repeats a message that the server may have accepted.
//
// The server gets the A2A extensions that the caller requests, and the caller gets the server's metadata, but none of
// its response headers. If the server replaces an artifact, a caller with an SDK gets both versions. A task also fails
// if the connector is interrupted before the server has confirmed its message.
//
// The data part of a request for input becomes the question's data, and several parts become a list. Data above 256 KiB
// reaches only A2A callers.
package a2ajoin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2aclient"

	"github.com/aether-gateway/gateway/client"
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
	// StallTimeout is how long a working task may stay unchanged before it fails; default 1 hour.
	StallTimeout time.Duration
	// Public marks the card as public.
	Public bool

	server    *join.Server
	remote    *a2aclient.Client
	streaming bool
	// subscribes is false for version 0.3. Its Python SDK stores each event once more for each
	// subscription, which corrupts the task's artifacts.
	subscribes bool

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
	c.StallTimeout = cmp.Or(c.StallTimeout, time.Hour)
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
	o.Card, err = announced(card, c.Public)
	return err
}

// Serve answers calls until ctx ends. The running ones continue until the client is closed.
func (c *Connector) Serve(ctx context.Context, gateway *client.Client, ready func()) error {
	c.gateway, c.ctx = gateway, ctx
	c.restore(ctx)
	served := make(chan error, 1)
	go func() {
		// The joined agent decides itself whether the tasks of one context may overlap.
		served <- gateway.Serve(context.WithoutCancel(ctx), c.answer,
			client.ServeConcurrency(concurrency), client.ServeAttempts(attempts), client.ServeWhenBusy(client.BusyParallel))
	}()
	ready()
	select {
	case err := <-served:
		return err
	case <-ctx.Done():
		return nil
	}
}

// cancel cancels a task of the server, also after ctx has ended. It reports whether the server has answered.
func (c *Connector) cancel(ctx context.Context, call *client.Call, id a2a.TaskID) bool {
	ctx, cancel := context.WithTimeout(forCall(context.WithoutCancel(ctx), call), c.recovery())
	defer cancel()
	_, err := c.remote.CancelTask(ctx, &a2a.CancelTaskRequest{ID: id})
	if err != nil {
		c.server.Logger().Warn("the server did not cancel its task", "task", call.ID, "error", withoutURL(err))
	}
	_, refused := errors.AsType[*a2a.Error](err)
	return err == nil || refused
}
