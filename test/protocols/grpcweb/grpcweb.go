// Package grpcweb calls gRPC services the way browsers do: by HTTP, with the
// trailers in the body (the gRPC-Web protocol). It is for tests, and keeps what a
// browser would hide: whether a stream has ended or was cut.
package grpcweb

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	spb "google.golang.org/genproto/googleapis/rpc/status"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
)

// ErrCut says that a response has ended without trailers.
var ErrCut = errors.New("grpcweb: the response was cut")

// Client calls services below a URL such as http://127.0.0.1:8080. It is safe for
// concurrent use and must not be changed meanwhile.
type Client struct {
	Base   string
	Token  string // of the authorization header; empty: none is sent
	Header http.Header
	// HTTP makes the requests; nil: [http.DefaultClient].
	HTTP *http.Client
	// Text has bodies as base64.
	Text bool
}

// Unary makes a call with one answer. Its errors are statuses, [ErrCut], or those
// of HTTP.
func (c *Client) Unary(ctx context.Context, method string, in, out proto.Message) error {
	st, err := c.Stream(ctx, method, in)
	if err != nil {
		return err
	}
	defer st.Close()
	err = st.Recv(out)
	if err != nil {
		if errors.Is(err, io.EOF) {
			return status.Error(codes.Internal, "a call without an answer")
		}
		return err
	}
	if err := st.Recv(out); !errors.Is(err, io.EOF) {
		return err
	}
	return nil
}

// Stream begins a call whose answers come one by one. It must be closed.
func (c *Client) Stream(ctx context.Context, method string, in proto.Message) (*Stream, error) {
	b, err := proto.Marshal(in)
	if err != nil {
		return nil, err
	}
	return c.Raw(ctx, method, Frame(b))
}

// Frame is a message as it stands in a body.
func Frame(message []byte) []byte {
	b := binary.BigEndian.AppendUint32([]byte{0}, uint32(len(message)))
	return append(b, message...)
}

// do sends a request. Like a browser, it tries another connection if the server had
// closed the chosen one: the transport dials spare connections, and the server closes
// those that stay unused for five seconds.
func do(client *http.Client, r *http.Request) (*http.Response, error) {
	for tries := 1; ; tries++ {
		response, err := client.Do(r)
		if tries == 5 || err == nil && !cutOff(response) || err != nil && !unsent(err) {
			return response, err
		}
		if err == nil {
			_ = response.Body.Close()
		}
		r = r.Clone(r.Context())
		r.Body, err = r.GetBody()
		if err != nil {
			return nil, err
		}
	}
}

// cutOff reports whether the HTTP server rejected a request before any handler ran; such a response
// has no date. That happens when a spare connection reaches the header timeout as it is first used.
func cutOff(r *http.Response) bool {
	return r.StatusCode == http.StatusBadRequest && r.Header.Get("Date") == ""
}

// unsent reports whether a request failed before the server had received all of it.
func unsent(err error) bool {
	var op *net.OpError
	return errors.As(err, &op) && (op.Op == "write" || op.Op == "readfrom") || strings.Contains(err.Error(), "server closed idle connection")
}

// Raw begins a call with an arbitrary body.
func (c *Client) Raw(ctx context.Context, method string, body []byte) (*Stream, error) {
	contentType := "application/grpc-web+proto"
	if c.Text {
		contentType = "application/grpc-web-text+proto"
		body = base64.StdEncoding.AppendEncode(nil, body)
	}
	ctx, cancel := context.WithCancel(ctx)
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, c.Base+method, bytes.NewReader(body))
	if err != nil {
		cancel()
		return nil, err
	}
	for key, values := range c.Header {
		r.Header[key] = values
	}
	r.Header.Set("Content-Type", contentType)
	r.Header.Set("X-Grpc-Web", "1")
	if c.Token != "" {
		r.Header.Set("Authorization", "Bearer "+c.Token)
	}
	client := c.HTTP
	if client == nil {
		client = http.DefaultClient
	}
	response, err := do(client, r)
	if err != nil {
		cancel()
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		text, _ := io.ReadAll(io.LimitReader(response.Body, 1<<10))
		_ = response.Body.Close()
		cancel()
		return nil, &HTTPError{response.StatusCode, strings.TrimSpace(string(text))}
	}
	st := &Stream{Header: response.Header, cancel: cancel, close: response.Body.Close, body: response.Body}
	if c.Text {
		st.body = &pieces{r: response.Body}
	}
	return st, nil
}

// HTTPError is a response that is not gRPC.
type HTTPError struct {
	Code int
	Text string
}

func (e *HTTPError) Error() string { return fmt.Sprintf("HTTP %d: %s", e.Code, e.Text) }

// Stream holds the responses of a call. Only one goroutine may call Recv.
type Stream struct {
	// Header is the response's header.
	Header http.Header
	// Trailer is set at the end of the stream. Its keys are as the server sent them.
	Trailer map[string]string
	body    io.Reader
	cancel  context.CancelFunc
	close   func() error
	over    error
}

// Recv reads the next response. At the end it returns [io.EOF] or the status, or [ErrCut] if the
// stream was truncated.
func (s *Stream) Recv(m proto.Message) error {
	if s.over != nil {
		return s.over
	}
	flags, b, err := s.frame()
	switch {
	case err != nil:
		s.over = fmt.Errorf("%w: %w", ErrCut, err)
	case flags&0x80 == 0:
		return proto.Unmarshal(b, m)
	default:
		s.over = s.ended(b)
	}
	return s.over
}

const maxFrame = 64 << 20

func (s *Stream) frame() (flags byte, b []byte, err error) {
	var head [5]byte
	if _, err := io.ReadFull(s.body, head[:]); err != nil {
		return 0, nil, err
	}
	size := binary.BigEndian.Uint32(head[1:])
	if size > maxFrame {
		return 0, nil, fmt.Errorf("a frame of %d bytes", size)
	}
	b = make([]byte, size)
	_, err = io.ReadFull(s.body, b)
	return head[0], b, err
}

// ended returns the status in the trailers.
func (s *Stream) ended(b []byte) error {
	s.Trailer = map[string]string{}
	for line := range strings.SplitSeq(strings.TrimSpace(string(b)), "\r\n") {
		key, value, _ := strings.Cut(line, ":")
		s.Trailer[key] = strings.TrimSpace(value)
	}
	code, err := strconv.Atoi(s.Trailer["grpc-status"])
	if err != nil {
		return fmt.Errorf("%w: trailers without grpc-status: %q", ErrCut, b)
	}
	if codes.Code(code) == codes.OK {
		return io.EOF
	}
	message, err := url.PathUnescape(s.Trailer["grpc-message"])
	if err != nil {
		return err
	}
	if details := s.Trailer["grpc-status-details-bin"]; details != "" {
		raw, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(details, "="))
		full := new(spb.Status)
		if err == nil && proto.Unmarshal(raw, full) == nil {
			return status.ErrorProto(full)
		}
	}
	return status.Error(codes.Code(code), message)
}

// Close aborts the call, as a browser does when it leaves a page.
func (s *Stream) Close() {
	s.cancel()
	_ = s.close()
}

// pieces decodes base64 whose pieces were encoded one by one.
type pieces struct {
	r       io.Reader
	decoded []byte
}

func (p *pieces) Read(b []byte) (int, error) {
	for len(p.decoded) == 0 {
		var four [4]byte
		if _, err := io.ReadFull(p.r, four[:]); err != nil {
			return 0, err
		}
		var three [3]byte
		n, err := base64.StdEncoding.Decode(three[:], four[:])
		if err != nil {
			return 0, err
		}
		p.decoded = three[:n]
	}
	n := copy(b, p.decoded)
	p.decoded = p.decoded[n:]
	return n, nil
}
