package mcpjoin

import (
	"context"
	"fmt"
	"io"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/connector/join"
)

// Stdio joins a server that speaks MCP on its standard input and output, and offers it as a streamable
// HTTP server. The zero value is ready to use.
type Stdio struct {
	// MaxCallers gives each caller a process of its own, and bounds their number. With 0, all callers
	// share one process.
	MaxCallers int
	// NeverEvicts keeps an idle process although a further caller needs its place.
	NeverEvicts bool
	Policy      Policy

	relay *relay
	tools *toolbox
}

var _ join.StdioConnector = (*Stdio)(nil)

// Prepare implements [join.Connector].
func (s *Stdio) Prepare(ctx context.Context, server *join.Server, o *client.Options) error {
	s.relay = newRelay()
	s.relay.seats = &seats{shared: &seat{server: server}, limit: s.MaxCallers, neverEvicts: s.NeverEvicts, own: map[string]*seat{}, spawn: func(own *seat, owner string) *join.Server {
		return server.Child(func(ctx context.Context, stdin io.WriteCloser, stdout io.ReadCloser) error {
			return s.attach(ctx, own, owner, stdin, stdout)
		})
	}}
	s.tools = &toolbox{policy: s.Policy, server: server}
	if err := s.relay.prepare(ctx, s.tools, o); err != nil {
		return err
	}
	if s.MaxCallers == 0 {
		server.Logger().Info("all callers share one process and its state, because of --shared")
		return nil
	}
	server.Stop() // it has served only to read the catalog
	server.Logger().Info("each caller gets a process of its own", "max_callers", s.MaxCallers)
	return nil
}

// Attach implements [join.StdioConnector]. The session ends with the process's output.
func (s *Stdio) Attach(ctx context.Context, stdin io.WriteCloser, stdout io.ReadCloser) error {
	return s.attach(ctx, s.relay.seats.shared, "", stdin, stdout)
}

func (s *Stdio) attach(ctx context.Context, to *seat, owner string, stdin io.Writer, stdout io.Reader) error {
	if err := to.attach(ctx, stdin, stdout, owner, s.relay.hub, s.relay.seats.shared.server.Logger()); err != nil {
		return fmt.Errorf("the MCP handshake on standard input and output failed: %w", err)
	}
	return nil
}

// Serve implements [join.Connector].
func (s *Stdio) Serve(ctx context.Context, c *client.Client, ready func()) error {
	defer s.relay.close()
	return s.tools.serve(ctx, c, ready)
}

// prepare reads the handshake and the catalog from the shared seat, and prepares the tools.
func (y *relay) prepare(ctx context.Context, tools *toolbox, o *client.Options) error {
	l, release, err := y.seats.acquire(ctx, host{})
	if err != nil {
		return err
	}
	defer release()
	y.about = withListChanges(l.about)
	if y.stored, err = readCatalog(ctx, y.seats.shared.server, y); err != nil {
		return err
	}
	tools.seats, tools.stored, tools.handler = y.seats, y.stored, y
	return tools.prepare(ctx, o, tools.handler, relayCost)
}
