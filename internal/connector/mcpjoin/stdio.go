package mcpjoin

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"sync"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/version"
	"github.com/aether-gateway/gateway/internal/connector/join"
)

// Stdio joins a server that speaks MCP on its standard input and output. It is that server's only
// client, and offers it to all callers as a stateless HTTP server. The zero value is ready to use.
type Stdio struct {
	join.HTTP // for Serve

	server   *join.Server
	progress progressRoutes

	mu      sync.Mutex
	session *sdk.ClientSession // of the latest process
	bridge  http.Handler
}

var _ join.StdioConnector = (*Stdio)(nil)

// Prepare implements [join.Connector].
func (s *Stdio) Prepare(ctx context.Context, server *join.Server, o *client.Options) error {
	s.server = server
	return prepare(ctx, server, http.HandlerFunc(s.serveHTTP), bridgeCost, o)
}

// Attach implements [join.StdioConnector]. The session ends with the process's output.
func (s *Stdio) Attach(ctx context.Context, stdin io.WriteCloser, stdout io.ReadCloser) error {
	self := &sdk.Implementation{Name: "aether-gateway-join", Version: version.Version()}
	c := sdk.NewClient(self, &sdk.ClientOptions{
		Capabilities: &sdk.ClientCapabilities{}, ProgressNotificationHandler: s.progress.deliver,
	})
	c.AddSendingMiddleware(handshake(ctx, self, discoverTimeout), uncached)
	options := &sdk.ClientSessionOptions{}
	s.mu.Lock()
	if s.session != nil {
		options.ProtocolVersion = s.session.InitializeResult().ProtocolVersion
	}
	s.mu.Unlock()
	messages := &messageReader{Closer: stdout, lines: bufio.NewReader(stdout), limit: maxMessage, log: s.server.Logger()}
	session, err := c.Connect(ctx, &sdk.IOTransport{Reader: messages, Writer: stdin, MaxLineLength: -1}, options)
	if err != nil {
		return fmt.Errorf("the MCP handshake on standard input and output failed: %w", err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.session, s.bridge = session, newBridge(session, &s.progress)
	return nil
}

func (s *Stdio) serveHTTP(w http.ResponseWriter, r *http.Request) {
	release, ok := s.server.AcquireFor(w, r)
	if !ok {
		return
	}
	defer release()
	s.mu.Lock()
	bridge := s.bridge
	s.mu.Unlock()
	bridge.ServeHTTP(w, r)
}
