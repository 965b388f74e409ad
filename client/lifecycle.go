package client

import (
	"context"
	"log/slog"
)

// Closing is closed when [Client.Close] has been called, or the client has ended. A handler that waits in order to
// retry something can select on it, so that it does not delay the shutdown.
func (c *Client) Closing() <-chan struct{} { return c.served.claiming.Done() }

// Logger returns the logger to which the client reports failures: [Options.Logger], or else [slog.Default].
func (c *Client) Logger() *slog.Logger { return c.opts.failureLog() }

// runHook calls [Options.OnSession] or [Options.OnClose], which may be nil. A panic is only logged.
func (c *Client) runHook(ctx context.Context, name string, hook func(context.Context, *Client)) {
	if hook == nil {
		return
	}
	defer func() {
		if recovered := recover(); recovered != nil {
			_ = crashed(c.Logger(), recovered, name) // a hook has no attempt to fail
		}
	}()
	hook(ctx, c)
}
