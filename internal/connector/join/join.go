// Package join is the connector that gives an existing server an address. It runs beside the server
// as an ordinary client of the Go SDK, and can start the server on demand and stop it when idle.
//
// A [Connector] adapts one protocol. The package calls no other origin than the configured one.
//
// An HTTP server gets its own name in the Host header. The connector ignores HTTP_PROXY, trusts the system's root
// certificates, and returns redirects to the caller. It rewrites a Location below the configured URL as a path that the
// caller can request.
//
// An A2A or MCP server may send nothing until its result is ready. The connector therefore probes it with OPTIONS
// requests, and keeps waiting while it responds with any status. If the server crashes, its open requests fail. The
// connector rereads a token file that has changed.
package join

import (
	"context"
	"errors"
	"io"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// Connector adapts the protocol of a joined server.
type Connector interface {
	// Prepare runs before the connect, and sets the client's options. It may acquire the server.
	Prepare(ctx context.Context, server *Server, o *client.Options) error
	// Serve runs on the connected client until ctx ends. It calls ready once, when it takes work.
	// After Serve has returned, the client is closed gracefully, and then the server is stopped.
	Serve(ctx context.Context, c *client.Client, ready func()) error
}

// StdioConnector is a [Connector] for a command that speaks on its standard input and output.
type StdioConnector interface {
	Connector
	// Attach is called after each start of the command, which is ready when Attach returns. ctx only
	// limits the start. stdout ends when the command exits. The server closes both pipes.
	Attach(ctx context.Context, stdin io.WriteCloser, stdout io.ReadCloser) error
}

// Options configure [Run]. Connector, Connect and Ready are required.
type Options struct {
	Connector Connector
	Server    ServerOptions
	// Connect connects with the options that the connector has prepared.
	Connect func(ctx context.Context, o client.Options) (*client.Client, error)
	// Ready is called when the connector takes work.
	Ready func(c *client.Client)
	// ExitWhenIdle ends Run after [ServerOptions.Idle] without work, for a connector that an
	// orchestrator has launched.
	ExitWhenIdle bool
}

// closeTimeout is how long running work may take to finish when the connector stops.
const closeTimeout = 10 * time.Second

// Run connects and serves until ctx ends or the client fails permanently. It returns nil after ctx
// has ended. It stops the server's command before it returns.
func Run(ctx context.Context, o Options) error {
	server := NewServer(o.Server)
	defer server.Close()
	if stdio, ok := o.Connector.(StdioConnector); ok {
		server.attach = stdio.Attach
	}
	var options client.Options
	if err := o.Connector.Prepare(ctx, server, &options); err != nil {
		return unlessEnded(ctx, err)
	}
	server.prepared.Store(true)
	c, err := o.Connect(ctx, options)
	if err != nil {
		return unlessEnded(ctx, err)
	}
	serving, stop := context.WithCancel(ctx)
	defer stop()
	go func() {
		select {
		case <-c.Done():
			stop()
		case <-serving.Done():
		}
	}()
	err = unlessEnded(serving, o.Connector.Serve(serving, c, func() {
		o.Ready(c)
		if o.ExitWhenIdle {
			server.onIdle(stop)
		}
	}))
	closing, cancel := context.WithTimeout(context.WithoutCancel(ctx), closeTimeout)
	defer cancel()
	if c.Close(closing) != nil {
		server.Logger().Warn("running work was cut off", "after", closeTimeout)
	}
	return errors.Join(c.Err(), err)
}

// unlessEnded returns err, or nil if the end of ctx explains it.
func unlessEnded(ctx context.Context, err error) error {
	select {
	case <-ctx.Done():
		return nil
	default:
		return err
	}
}
