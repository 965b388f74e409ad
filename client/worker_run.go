package client

import (
	"cmp"
	"context"
	"log/slog"
	"os"
	"os/signal"
	"slices"
	"syscall"
)

// Run connects, and serves a handler with [ServeResumable], and by default with [HoldOnError]. At SIGTERM, at
// SIGINT or when ctx ends, it waits up to [Options.CloseTimeout] for the running steps and handlers, and returns nil.
// It also waits for the running tasks of [Client.ClaimTask], except the one that launched the process, and
// meanwhile delivers no [TaskAssigned] or [TaskInherited] notice. A second signal ends the program.
//
// The handler may be nil if [Options.TaskHandler] or [Options.Handler] is set. The client then serves no calls.
//
// With the zero Options, it uses the environment that `gateway run` sets. Without a Logger, it logs to [slog.Default].
func Run(ctx context.Context, o Options, handler CallHandler, opts ...ServeOption) error {
	ctx, stop := signal.NotifyContext(ctx, syscall.SIGTERM, os.Interrupt)
	defer stop()
	o.Logger = cmp.Or(o.Logger, slog.Default())
	c, err := Connect(ctx, o)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, stop) // a second signal ends the program
	return c.Run(ctx, handler, opts...)
}

// Run is the function [Run] for a client that is connected already. It handles no signals: it serves until ctx or the
// client ends, and then closes the client.
func (c *Client) Run(ctx context.Context, handler CallHandler, opts ...ServeOption) (err error) {
	holdByDefault := func(s *callServer) { s.onError = cmp.Or(s.onError, HoldOnError) }
	opts = slices.Concat(opts, []ServeOption{ServeResumable(), holdByDefault})
	served := make(chan error, 1)
	go func() {
		if handler == nil && (c.opts.TaskHandler != nil || c.opts.Handler != nil) {
			<-c.Done()
			served <- c.Err()
			return
		}
		served <- c.Serve(context.WithoutCancel(ctx), handler, opts...)
	}()
	select {
	case err = <-served:
	case <-ctx.Done():
	}
	closeErr := c.closeAtSignal(context.WithoutCancel(ctx))
	return cmp.Or(err, closeErr)
}

// closeAtSignal closes the client, and also waits for the running tasks that the program has claimed itself.
func (c *Client) closeAtSignal(ctx context.Context) error {
	closing, cancel := context.WithTimeout(ctx, c.opts.CloseTimeout)
	defer cancel()
	reserve := c.opts.CloseTimeout / 15 // for a clean close
	waiting, stopWaiting := context.WithTimeout(ctx, c.opts.CloseTimeout-reserve)
	defer stopWaiting()
	c.mu.Lock()
	launch := c.config.Task["task_id"]
	c.mu.Unlock()
	c.notices.withholdsTasks.Store(true)
	return c.shutDown(closing, func() { c.awaitClaimed(waiting, launch) })
}
