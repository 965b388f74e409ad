package mcpjoin

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/connector/join"
)

// maxStreams bounds the callers that have a session with a server of the HTTP+SSE transport.
const maxStreams = 1024

// errNoSSE reports that a URL is not an endpoint of the HTTP+SSE transport.
var errNoSSE = errors.New("the URL has no event stream of the HTTP+SSE transport")

// sseRelay returns a relay for a server of the HTTP+SSE transport, with a session for each caller.
func sseRelay(server *join.Server) *relay {
	y := newRelay()
	spawn := func(s *seat, owner string) *join.Server {
		return server.Session(func(start, life context.Context) (<-chan struct{}, error) {
			input, output, err := dialSSE(start, life, server, owner)
			if err == nil {
				s.preferModern.Store(false) // the transport is older than that revision
				err = s.attach(start, input, output, owner, y.hub, server.Logger())
			}
			if err != nil {
				return nil, err
			}
			return s.link.Load().done, nil
		})
	}
	y.seats = &seats{shared: &seat{}, limit: maxStreams, own: map[string]*seat{}, spawn: spawn}
	y.seats.shared.server = spawn(y.seats.shared, "")
	return y
}

// dialSSE opens a session that lasts until life ends. Each write to input is one message, and output
// has one message in each line.
func dialSSE(start, life context.Context, server *join.Server, owner string) (input io.Writer, output io.Reader, err error) {
	life, end := context.WithCancel(life)
	defer context.AfterFunc(start, end)()
	p := &poster{ctx: life, end: end, transport: server.Transport(), header: http.Header{}}
	name, _, _ := strings.Cut(owner, "#")
	if caller, _, _ := strings.Cut(name, " "); caller != "" {
		p.header.Set(client.HTTPCallerHeader, caller)
	}
	response, err := p.do(http.MethodGet, server.URL(), http.NoBody, 0) //nolint:bodyclose // closed when life ends
	if err != nil {
		end()
		return nil, nil, errors.Join(errNoSSE, err)
	}
	context.AfterFunc(life, func() { response.Body.Close() })
	events := bufio.NewScanner(response.Body)
	events.Buffer(nil, maxMessage)
	if response.StatusCode == http.StatusOK && strings.HasPrefix(response.Header.Get("Content-Type"), "text/event-stream") {
		if name, data, _ := nextEvent(events); name == "endpoint" {
			p.endpoint, _ = server.URL().Parse(string(data)) // nil if it is invalid
		}
	}
	if p.endpoint == nil {
		end()
		return nil, nil, errNoSSE
	}
	lines, write := io.Pipe()
	go func() {
		defer write.Close()
		for name, data, ok := nextEvent(events); ok; name, data, ok = nextEvent(events) {
			if name == "" || name == "message" {
				_, _ = write.Write(append(data, '\n')) // the link reads until the end
			}
		}
	}()
	return p, lines, nil
}

// nextEvent returns the next event that has data. It joins the lines of the data with spaces.
func nextEvent(lines *bufio.Scanner) (name string, data []byte, ok bool) {
	for lines.Scan() && len(data) <= maxMessage {
		switch field, value, _ := bytes.Cut(lines.Bytes(), []byte(":")); {
		case string(field) == "event":
			name = string(bytes.TrimSpace(value))
		case string(field) == "data":
			data = append(append(data, ' '), value...)
		case len(lines.Bytes()) > 0:
		case len(data) > 0:
			return name, bytes.TrimSpace(data), true
		default:
			name = ""
		}
	}
	return "", nil, false
}

// poster sends messages to a session's endpoint. A failure ends the session, and so its calls.
type poster struct {
	ctx       context.Context
	end       context.CancelFunc
	transport http.RoundTripper
	header    http.Header
	endpoint  *url.URL
}

func (p *poster) do(method string, to *url.URL, body io.Reader, size int64) (*http.Response, error) {
	r, err := http.NewRequestWithContext(p.ctx, method, to.String(), body)
	if err != nil {
		return nil, err
	}
	r.Header, r.ContentLength = p.header.Clone(), size
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Accept", "application/json, text/event-stream")
	return p.transport.RoundTrip(r)
}

func (p *poster) Write(line []byte) (int, error) {
	if err := p.post(line, &spools{}); err != nil {
		return 0, err
	}
	return len(line), nil
}

func (p *poster) post(line []byte, long *spools) error {
	whole, size := long.restore(line)
	response, err := p.do(http.MethodPost, p.endpoint, whole, size)
	if err == nil {
		if response.Body.Close(); response.StatusCode/100 == 2 {
			return nil
		}
		err = fmt.Errorf("HTTP status %d", response.StatusCode)
	}
	p.end()
	return err
}
