package client

import (
	"cmp"
	"context"
	"log/slog"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"
)

// runCloseTimeout is how long [Run] waits for the running steps.
const runCloseTimeout = 30 * time.Second

// Run connects, and serves a handler with [ServeStrict] and [HoldOnError] unless opts say otherwise. At SIGTERM, at
// SIGINT or when ctx ends, it waits up to 30 s for the running steps, and returns nil. A second signal ends the program.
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
	holdByDefault := func(s *callServer) {
		if s.strict {
			s.onError = cmp.Or(s.onError, HoldOnError)
		}
	}
	opts = slices.Concat([]ServeOption{ServeStrict()}, opts, []ServeOption{holdByDefault})
	served := make(chan error, 1)
	go func() { served <- c.Serve(context.WithoutCancel(ctx), handler, opts...) }()
	select {
	case err = <-served:
	case <-ctx.Done():
	}
	stop()
	closing, cancel := context.WithTimeout(context.WithoutCancel(ctx), runCloseTimeout)
	defer cancel()
	return cmp.Or(err, c.Close(closing))
}
