package mcpjoin

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"sync"
	"time"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/join"
	"github.com/aether-gateway/gateway/internal/version"
)

// discoverTimeout is how long a server may ignore server/discover before it gets initialize.
const discoverTimeout = 5 * time.Second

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
	return prepare(ctx, server, http.HandlerFunc(s.serveHTTP), o)
}

// Attach implements [join.StdioConnector]. The session ends with the process's output.
func (s *Stdio) Attach(ctx context.Context, stdin io.WriteCloser, stdout io.ReadCloser) error {
	c := sdk.NewClient(&sdk.Implementation{Name: "aether-gateway-join", Version: version.Version()}, &sdk.ClientOptions{
		Capabilities: &sdk.ClientCapabilities{}, ProgressNotificationHandler: s.progress.deliver,
	})
	c.AddSendingMiddleware(boundDiscovery)
	options := &sdk.ClientSessionOptions{}
	s.mu.Lock()
	if s.session != nil {
		options.ProtocolVersion = s.session.InitializeResult().ProtocolVersion
	}
	s.mu.Unlock()
	messages := &messageReader{Closer: stdout, lines: bufio.NewReader(stdout), log: s.server.Logger()}
	session, err := c.Connect(ctx, &sdk.IOTransport{Reader: messages, Writer: stdin}, options)
	if err != nil {
		return fmt.Errorf("the MCP handshake on standard input and output failed: %w", err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.session, s.bridge = session, newBridge(session, &s.progress)
	return nil
}

func boundDiscovery(next sdk.MethodHandler) sdk.MethodHandler {
	return func(ctx context.Context, method string, req sdk.Request) (sdk.Result, error) {
		if method == "server/discover" {
			var cancel context.CancelFunc
			ctx, cancel = context.WithTimeout(ctx, discoverTimeout)
			defer cancel()
		}
		return next(ctx, method, req)
	}
}

func (s *Stdio) serveHTTP(w http.ResponseWriter, r *http.Request) {
	release, ok := acquire(s.server, w, r)
	if !ok {
		return
	}
	defer release()
	s.mu.Lock()
	bridge := s.bridge
	s.mu.Unlock()
	bridge.ServeHTTP(w, r)
}

// messageReader skips the lines that are not JSON objects, such as a server's greeting.
type messageReader struct {
	io.Closer
	lines *bufio.Reader
	log   *slog.Logger

	pending []byte // of the current line
	inLine  bool   // the next piece continues a line
	keep    bool   // the current line is a message
}

func (m *messageReader) Read(p []byte) (int, error) {
	for len(m.pending) == 0 {
		piece, err := m.lines.ReadSlice('\n')
		if len(piece) == 0 {
			return 0, err
		}
		if !m.inLine {
			text := bytes.TrimSpace(piece)
			m.keep = bytes.HasPrefix(text, []byte("{")) && (err != nil || bytes.Contains(text, []byte(`"jsonrpc"`)))
			if !m.keep && len(text) > 0 {
				m.log.Warn("the server wrote a line that is not MCP to its standard output", "line", fmt.Sprintf("%.200s", text))
			}
		}
		if m.inLine = errors.Is(err, bufio.ErrBufferFull); m.keep {
			m.pending = piece
		}
	}
	n := copy(p, m.pending)
	m.pending = m.pending[n:]
	return n, nil
}
