package httpapi

import (
	"bytes"
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// maxKeptPayload bounds the payload of a started call, in bytes. It is too small to be charged.
const maxKeptPayload = 4 << 10

// started is a small call that a request has made. If its answer is short and prompt, the response needs no read.
type started struct {
	id      string
	payload []byte
}

func (c *Caller) noteStarted(id string, r *aetherv1.CreateTaskRequest) {
	if len(r.GetPayload()) <= maxKeptPayload && r.GetWorkspace() == c.workspace {
		c.started.Store(&started{id, bytes.Clone(r.GetPayload())})
	}
}

// NewOutline is [Caller.Outline] for the call that [Caller.Start] has just made. Its state may be an earlier one.
func (c *Caller) NewOutline(ctx context.Context, id string) (*Call, error) {
	if call := c.s.Tasks.Queries.NewOutline(c.task, id); call != nil && call.Task.Workspace == c.workspace {
		return call, nil
	}
	return c.Outline(ctx, id)
}

// keepAnswer precedes the wait for a call, and returns the [Caller.Read] that follows the wait.
func (c *Caller) keepAnswer(id string) (read func(context.Context, string) (*Call, error)) {
	s := c.started.Swap(nil)
	if s == nil || s.id != id {
		return c.Read
	}
	completed := c.s.Tasks.Queries.KeepAnswer(c.task, id, s.payload)
	return func(ctx context.Context, id string) (*Call, error) {
		call := completed()
		if call == nil {
			return c.Read(ctx, id)
		}
		if err := c.charge.hold(c.charge.costOfCalls(call)); err != nil {
			return nil, err
		}
		ctx, cancel := forStore(ctx)
		defer cancel()
		_, err := c.completeCalls(ctx, call)
		return call, err
	}
}
