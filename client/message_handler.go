package client

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime/debug"
)

var (
	errHandlerPanic = errors.New("the handler panicked")
	errHandlerExit  = errors.New("the handler called runtime.Goexit")
)

// crashed logs a function of the program that did not return, and gives its error. A deferred
// function calls it with the result of recover. That value may hold secrets, so only the log gets it.
func crashed(log *slog.Logger, recovered any, what string, attrs ...any) error {
	attrs = append(attrs, "stack", string(debug.Stack()))
	if recovered == nil {
		log.Error(what+" called runtime.Goexit", attrs...)
		return errHandlerExit
	}
	log.Error(what+" panicked", append(attrs, "panic", fmt.Sprint(recovered))...)
	return errHandlerPanic
}

// serve is one handler goroutine. If a handler ends it, it starts its successor.
func (c *Client) serve() {
	var running *Message
	defer func() {
		if running != nil {
			err := c.handlerCrashed(running, recover())
			c.handled(running, messageFailureOf(err), err)
			c.handlers.Go(c.serve)
		}
	}()
	for {
		m, err := c.recv.take(context.Background()) // finish ends it
		if err != nil {
			return
		}
		if c.opts.InOrder && !m.shared() {
			c.order.handle(m)
			continue
		}
		running = m
		s, err := c.callHandler(m)
		running = nil
		c.handled(m, s, err)
	}
}

// callHandler runs the handler, and translates its result. It does not recover from a panic.
func (c *Client) callHandler(m *Message) (s settlement, err error) {
	ctx := m.beginRun(ContextWithTraceparent(c.handlerCtx, m.Metadata[traceparentName]))
	defer ctx.End()
	m.posts = c.beginPosts(ctx)
	if err = c.opts.Handler(m.posts, m); err != nil {
		s = m.failureFor(err) // it calls the error's methods, which may panic too
	} else if !c.opts.ExplicitAcks {
		s.verdict = acked
	}
	return s, err
}

func (c *Client) handlerCrashed(m *Message, recovered any) error {
	return crashed(c.opts.failureLog(), recovered, "handler", "source", m.Source, "message_id", m.ID)
}

func (c *Client) handled(m *Message, s settlement, err error) {
	if err != nil {
		c.reportFailure(m, err)
	}
	if c.holdForPosts(m, s) {
		s = settlement{}
	}
	c.recv.done(m, s)
}

func (c *Client) reportFailure(m *Message, err error) {
	c.opts.failureLog().Warn("handler failed", "source", m.Source, "message_id", m.ID, "attempt", m.Attempt, "error", err)
	c.notices.put(HandlerFailed{Message: m, Err: err})
}

// Handling reports whether a message handler is running or, with [Options.InOrder], a message waits for its next
// try. A program that exits when it is idle should stay while Handling is true.
func (c *Client) Handling() bool {
	c.recv.mu.Lock()
	defer c.recv.mu.Unlock()
	return c.recv.handling > 0
}
