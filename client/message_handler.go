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
			err := crashed(c.opts.failureLog(), recover(), "handler", "source", running.Source, "message_id", running.ID)
			c.handled(running, failureOf(err), err)
			c.handlers.Go(c.serve)
		}
	}()
	for {
		m, err := c.recv.take(context.Background()) // finish ends it
		if err != nil {
			return
		}
		var s settlement
		running = m
		if err = c.opts.Handler(c.handlerCtx, m); err != nil {
			s = messageFailureOf(err) // it calls the error's methods, which may panic too
		} else if !c.opts.ExplicitAcks {
			s.verdict = acked
		}
		running = nil
		c.handled(m, s, err)
	}
}

func (c *Client) handled(m *Message, s settlement, err error) {
	if err != nil {
		c.opts.failureLog().Warn("handler failed", "source", m.Source, "message_id", m.ID, "attempt", m.Attempt, "error", err)
		c.notices.put(HandlerFailed{Message: m, Err: err})
	}
	c.recv.done(m, s)
}
