package client

import (
	"context"
	"fmt"
	"runtime/debug"
)

// serve is one handler goroutine.
func (c *Client) serve() {
	for {
		m, err := c.recv.take(context.Background()) // finish ends it
		if err != nil {
			return
		}
		var s settlement
		if err := c.handle(m); err != nil {
			s = failureOf(err)
			c.opts.Logger.Warn("handler failed", "source", m.Source, "message_id", m.ID, "attempt", m.Attempt, "error", err)
			c.notices.put(HandlerFailed{Message: m, Err: err})
		} else if !c.opts.ExplicitAcks {
			s.verdict = acked
		}
		c.recv.done(m, s)
	}
}

// handle calls the handler and turns a panic into an error. The panic value may be sensitive, so it
// is logged here and not sent to the gateway.
func (c *Client) handle(m *Message) (err error) {
	defer func() {
		if x := recover(); x != nil {
			err = errHandlerPanic
			c.opts.Logger.Error("handler panicked", "source", m.Source, "message_id", m.ID,
				"panic", fmt.Sprint(x), "stack", string(debug.Stack()))
		}
	}()
	return c.opts.Handler(c.handlerCtx, m)
}
