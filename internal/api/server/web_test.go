package server

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/durationpb"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/protocols/grpcweb"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const hangGuard = testtier.HangGuard

// fakeSessions implements [Sessions] with the test's functions.
type fakeSessions struct {
	serve  func(session.Stream) error
	upload func(context.Context, session.Requester, session.Upload) ([]byte, error)
}

func (f *fakeSessions) Serve(st session.Stream) error { return f.serve(st) }

func (f *fakeSessions) Upload(ctx context.Context, c session.Requester, u session.Upload) ([]byte, error) {
	return f.upload(ctx, c, u)
}

// startWeb serves f over gRPC-Web, with TLS unless config is nil.
func startWeb(t *testing.T, f *fakeSessions, o WebOptions, config *tls.Config) (url string, s *Server) {
	t.Helper()
	s = New(Options{Sessions: f})
	w := NewWeb(o)
	w.Use(s)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	url = "http://" + l.Addr().String()
	if config != nil {
		url, l = "https://"+l.Addr().String(), tls.NewListener(l, config)
	}
	h := ops.Serve(l, w)
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		s.Stop(ctx)
		h.Close(ctx)
	})
	return url, s
}

func client(t *testing.T, url string) *grpcweb.Client {
	t.Helper()
	transport := &http.Transport{}
	t.Cleanup(transport.CloseIdleConnections)
	return &grpcweb.Client{Base: url, HTTP: &http.Client{Transport: transport, Timeout: hangGuard}}
}

func downFrame(t *testing.T, n int) []byte {
	t.Helper()
	b, err := proto.Marshal(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{SentAtMs: int64(n)}}})
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// Each message arrives before the next is sent: over HTTP/1.1, as base64, and over HTTP/2. A stream
// that ends has a status, and an aborted one has none.
func TestStreamFlushesEachMessageAndItsStatus(t *testing.T) {
	t.Parallel()
	authority := tlstest.New(t, "authority")
	cert, key := authority.Issue("server", x509.ExtKeyUsageServerAuth)
	pair, err := tls.X509KeyPair([]byte(cert), []byte(key))
	if err != nil {
		t.Fatal(err)
	}
	for _, x := range []struct {
		name   string
		text   bool
		config *tls.Config
		major  int
	}{
		{"http1", false, nil, 1},
		{"text", true, nil, 1},
		{"http2", false, &tls.Config{Certificates: []tls.Certificate{pair}, NextProtos: []string{"h2", "http/1.1"}}, 2},
	} {
		t.Run(x.name, func(t *testing.T) {
			t.Parallel()
			next := make(chan struct{})
			f := &fakeSessions{serve: func(st session.Stream) error {
				if frame, err := st.Recv(); err != nil || frame.GetInit() == nil {
					return errors.New("no init")
				}
				for i := range 5 {
					if err := st.Send(downFrame(t, i+1)); err != nil {
						return err
					}
					<-next
				}
				s, err := status.New(codes.ResourceExhausted, "100% full: ü").WithDetails(&errdetails.RetryInfo{RetryDelay: durationpb.New(time.Second)})
				if err != nil {
					return err
				}
				return s.Err()
			}}
			url, s := startWeb(t, f, WebOptions{}, x.config)
			c := client(t, url)
			c.Text = x.text
			if x.config != nil {
				c.HTTP.Transport = &http.Transport{TLSClientConfig: &tls.Config{RootCAs: authority.Pool()}, ForceAttemptHTTP2: true}
				t.Cleanup(c.HTTP.CloseIdleConnections)
			}
			begin := func() *grpcweb.Stream {
				t.Helper()
				st, err := c.Stream(t.Context(), grpcweb.Subscribe, &aetherv1.BrowserSubscribe{Init: &aetherv1.InitConnection{}})
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(st.Close)
				return st
			}
			var m aetherv1.DownstreamMessage
			st := begin()
			for i := range 5 {
				if err := st.Recv(&m); err != nil || m.GetHeartbeat().GetSentAtMs() != int64(i+1) {
					t.Fatalf("message %d: %v, %v", i, &m, err)
				}
				next <- struct{}{}
			}
			got := status.Convert(st.Recv(&m))
			if got.Code() != codes.ResourceExhausted || got.Message() != "100% full: ü" || len(got.Details()) != 1 {
				t.Errorf("ended with %v", got)
			}
			if copied := st.Trailer["aether-status-bin"]; copied != base64.RawStdEncoding.EncodeToString([]byte("8 100% full: ü")) {
				t.Errorf("the copy of the status is %q", copied)
			}
			for key := range st.Trailer {
				if key != strings.ToLower(key) {
					t.Errorf("trailer %q is not in lower case", key)
				}
			}
			if x.text != strings.Contains(st.Header.Get("Content-Type"), "-text") {
				t.Errorf("content type %q", st.Header.Get("Content-Type"))
			}
			cut := begin()
			if err := cut.Recv(&m); err != nil {
				t.Fatal(err)
			}
			s.grpc.Stop() // like a crash of the gateway
			if err := cut.Recv(&m); !errors.Is(err, grpcweb.ErrCut) {
				t.Errorf("an aborted stream ended with %v", err)
			}
			close(next)
		})
	}
}

// A request from an origin that is not allowed is denied before it reaches a session.
func TestOrigins(t *testing.T) {
	t.Parallel()
	f := &fakeSessions{upload: func(context.Context, session.Requester, session.Upload) ([]byte, error) { return nil, nil }}
	strict, _ := startWeb(t, f, WebOptions{Origins: []string{"https://App.example.com"}}, nil)
	local, _ := startWeb(t, f, WebOptions{LocalOrigins: true}, nil)
	for _, x := range []struct {
		url     string
		origins []string
		allow   bool
	}{
		{strict, nil, true},
		{strict, []string{strict}, true}, // the gateway's own origin
		{strict, []string{"https://app.example.com"}, true},
		{strict, []string{"http://app.example.com"}, false},
		{strict, []string{"https://app.example.com:8443"}, false},
		{strict, []string{"https://app.example.com.evil.example"}, false},
		{strict, []string{"https://evil.example"}, false},
		{strict, []string{"http://localhost:5173"}, false},
		{strict, []string{"null"}, false},
		{strict, []string{""}, false},
		{strict, []string{"*"}, false},
		{strict, []string{strict, "https://evil.example"}, false},
		{strict, []string{"file://" + strings.TrimPrefix(strict, "http://")}, false},
		{local, []string{"http://localhost:5173"}, true},
		{local, []string{"http://[::1]:1"}, true},
		{local, []string{"https://app.localhost"}, true},
		{local, []string{"http://localhost.evil.example"}, false},
		{local, []string{"http://127.0.0.1.evil.example"}, false},
		{local, []string{"http://192.0.2.1"}, false},
	} {
		c := client(t, x.url)
		c.Header = http.Header{}
		if x.origins != nil {
			c.Header["Origin"] = x.origins
		}
		var reply aetherv1.BrowserReply
		err := c.Unary(t.Context(), grpcweb.Send, &aetherv1.BrowserSend{}, &reply)
		forbidden, is := errors.AsType[*grpcweb.HTTPError](err)
		if x.allow && err != nil || !x.allow && (!is || forbidden.Code != http.StatusForbidden) {
			t.Errorf("%q at %s: %v", x.origins, x.url, err)
		}
		r, _ := http.NewRequestWithContext(t.Context(), http.MethodOptions, x.url+grpcweb.Send, nil)
		r.Header["Origin"] = x.origins
		r.Header.Set("Access-Control-Request-Method", "POST")
		response, err := c.HTTP.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		_ = response.Body.Close()
		allowed := response.Header.Get("Access-Control-Allow-Origin")
		if x.allow && x.origins != nil && (allowed != x.origins[0] || response.StatusCode != http.StatusNoContent || !strings.Contains(response.Header.Get("Access-Control-Allow-Headers"), "authorization")) || !x.allow && allowed != "" {
			t.Errorf("%q at %s: preflight %d %q", x.origins, x.url, response.StatusCode, allowed)
		}
		if response.Header.Get("Access-Control-Allow-Credentials") != "" || !strings.Contains(response.Header.Get("Vary"), "Origin") {
			t.Errorf("%q: preflight %v", x.origins, response.Header)
		}
	}
}

// A malformed request gets an error, and reaches no session.
func TestBadRequests(t *testing.T) {
	t.Parallel()
	f := &fakeSessions{
		upload: func(context.Context, session.Requester, session.Upload) ([]byte, error) {
			return nil, errors.New("reached")
		},
		serve: func(session.Stream) error { return errors.New("reached") },
	}
	url, _ := startWeb(t, f, WebOptions{}, nil)
	c := client(t, url)
	for _, x := range []struct {
		name string
		body []byte
		code codes.Code
	}{
		{"empty", nil, codes.InvalidArgument},
		{"short", []byte{0, 0, 0}, codes.InvalidArgument},
		{"longer than its prefix says", append(grpcweb.Frame([]byte("abc")), 'd'), codes.InvalidArgument},
		{"shorter than its prefix says", []byte{0, 0, 0, 0, 9, 1}, codes.InvalidArgument},
		{"the maximum length prefix", []byte{0, 0xff, 0xff, 0xff, 0xff}, codes.InvalidArgument},
		{"compressed", append([]byte{1}, grpcweb.Frame([]byte("abc"))[1:]...), codes.Unimplemented},
		{"trailers", append([]byte{0x80}, grpcweb.Frame([]byte("abc"))[1:]...), codes.Unimplemented},
		{"garbage", grpcweb.Frame([]byte{0xff, 0xff, 0xff}), codes.InvalidArgument},
		{"too large", make([]byte, maxBody+1), codes.ResourceExhausted},
	} {
		for _, method := range []string{grpcweb.Send, grpcweb.Subscribe} {
			for _, text := range []bool{false, true} {
				c.Text = text
				st, err := c.Raw(t.Context(), method, x.body)
				if err == nil {
					err = st.Recv(new(aetherv1.BrowserReply))
					st.Close()
				}
				if status.Code(err) != x.code {
					t.Errorf("%s, %s, text %v: %v", x.name, method, text, err)
				}
			}
		}
	}
	c.Text = false
	c.Header = http.Header{"Grpc-Timeout": {"soon"}}
	if err := c.Unary(t.Context(), grpcweb.Send, &aetherv1.BrowserSend{}, new(aetherv1.BrowserReply)); status.Code(err) != codes.InvalidArgument {
		t.Errorf("an invalid timeout: %v", err)
	}
	c.Header = nil
	if err := c.Unary(t.Context(), "/aether.v1.AetherBrowser/None", &aetherv1.BrowserSend{}, new(aetherv1.BrowserReply)); status.Code(err) != codes.Unimplemented {
		t.Errorf("no such method: %v", err)
	}
	for _, x := range []struct {
		method, contentType string
		code                int
	}{
		{"GET", "application/grpc-web+proto", http.StatusMethodNotAllowed},
		{"PUT", "application/grpc-web+proto", http.StatusMethodNotAllowed},
		{"POST", "application/grpc", http.StatusUnsupportedMediaType},
		{"POST", "text/plain", http.StatusUnsupportedMediaType}, // pages may send this type without a preflight
		{"POST", "", http.StatusUnsupportedMediaType},
	} {
		r, _ := http.NewRequestWithContext(t.Context(), x.method, url+grpcweb.Send, strings.NewReader(string(grpcweb.Frame(nil))))
		r.Header.Set("Content-Type", x.contentType)
		response, err := c.HTTP.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		_ = response.Body.Close()
		if response.StatusCode != x.code {
			t.Errorf("%s %q: %d", x.method, x.contentType, response.StatusCode)
		}
	}
	w := NewWeb(WebOptions{})
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	h := ops.Serve(l, w)
	defer h.Close(context.Background())
	early := client(t, "http://"+l.Addr().String())
	if err := early.Unary(t.Context(), grpcweb.Send, &aetherv1.BrowserSend{}, new(aetherv1.BrowserReply)); status.Code(err) != codes.Unavailable {
		t.Errorf("a starting gateway: %v", err)
	}
	early.HTTP.CloseIdleConnections()
}

// A request whose body stalls times out. So does a stream whose client does not read, and its
// session gets an error.
func TestSlowClients(t *testing.T) {
	t.Parallel()
	ended := make(chan error, 1)
	f := &fakeSessions{serve: func(st session.Stream) error {
		large := make([]byte, 1<<20) // not a valid message, but the client never reads it
		for {
			if err := st.Send(large); err != nil {
				ended <- err
				return err
			}
		}
	}}
	url, _ := startWeb(t, f, WebOptions{ReadTimeout: 200 * time.Millisecond}, nil)
	c := client(t, url)
	reader, writer := io.Pipe()
	defer writer.Close()
	r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, url+grpcweb.Send, reader)
	r.Header.Set("Content-Type", "application/grpc-web+proto")
	go func() { _, _ = writer.Write([]byte{0, 0}) }()
	response, err := c.HTTP.Do(r)
	if err == nil {
		_ = response.Body.Close()
		if response.StatusCode != http.StatusRequestTimeout {
			t.Errorf("a stalled request: %d", response.StatusCode)
		}
	}

	url, _ = startWeb(t, f, WebOptions{WriteTimeout: 300 * time.Millisecond}, nil)
	// The timeout may abort the stream even before its header.
	st, err := client(t, url).Stream(t.Context(), grpcweb.Subscribe, &aetherv1.BrowserSubscribe{Init: &aetherv1.InitConnection{}})
	if err == nil {
		defer st.Close()
	}
	select {
	case <-ended:
	case <-time.After(hangGuard):
		t.Errorf("an unread stream did not end; opening it returned: %v", err)
	}
}

// The HTTP/1.1 limit applies per user and address, and not to requests through a proxy.
func TestStreamBeyondTheLimitIsRejected(t *testing.T) {
	t.Parallel()
	f := &fakeSessions{serve: func(st session.Stream) error {
		if err := st.(session.Downlink).Enter(auth.Identity{UserID: st.Authorization()[0]}); err != nil {
			return err
		}
		if err := st.Send(downFrame(t, 1)); err != nil {
			return err
		}
		<-st.Context().Done()
		return nil
	}}
	url, s := startWeb(t, f, WebOptions{}, nil)
	open := func(token string, header http.Header) (*grpcweb.Stream, error) {
		t.Helper()
		c := client(t, url)
		c.Token, c.Header = token, header
		st, err := c.Stream(t.Context(), grpcweb.Subscribe, &aetherv1.BrowserSubscribe{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(st.Close)
		return st, st.Recv(new(aetherv1.DownstreamMessage))
	}
	var streams []*grpcweb.Stream
	for i := range maxStreamsHTTP1 {
		st, err := open("alice", nil)
		if err != nil {
			t.Fatalf("stream %d: %v", i, err)
		}
		streams = append(streams, st)
	}
	if _, err := open("alice", nil); status.Code(err) != codes.ResourceExhausted || !strings.Contains(err.Error(), "six connections") {
		t.Errorf("a stream beyond the limit: %v", err)
	}
	if _, err := open("bob", nil); err != nil {
		t.Errorf("another user: %v", err)
	}
	if _, err := open("alice", http.Header{"X-Forwarded-For": {"192.0.2.1"}}); err != nil {
		t.Errorf("through a proxy: %v", err)
	}
	streams[0].Close()
	for deadline := time.Now().Add(hangGuard); ; {
		if _, err := open("alice", nil); err == nil {
			break
		} else if time.Now().After(deadline) {
			t.Fatalf("a new stream after one has closed: %v", err)
		}
	}
	if n := s.BrowserStreams(); n != maxStreamsHTTP1+2 {
		t.Errorf("%d streams are counted", n)
	}
}

// Cookies and unknown headers do not reach the gRPC server. A request for a foreign host name does
// not count as local.
func TestOnlyListedHeadersArePassedOn(t *testing.T) {
	t.Parallel()
	type seen struct {
		md metadata.MD
		c  session.Requester
		u  session.Upload
	}
	calls := make(chan seen, 1)
	f := &fakeSessions{upload: func(ctx context.Context, c session.Requester, u session.Upload) ([]byte, error) {
		md, _ := metadata.FromIncomingContext(ctx)
		calls <- seen{md, c, u}
		return nil, nil
	}}
	url, _ := startWeb(t, f, WebOptions{}, nil)
	c := client(t, url)
	c.Token = "t"
	c.Header = http.Header{"Cookie": {"session=stolen"}, "X-Other": {"x"}, "Bad-Bin": {"%%%"}, "Grpc-Timeout": {"9S"}}
	frame := &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Heartbeat{}}
	if err := c.Unary(t.Context(), grpcweb.Send, &aetherv1.BrowserSend{SessionId: "s", Frame: frame, Sequence: 7}, new(aetherv1.BrowserReply)); err != nil {
		t.Fatal(err)
	}
	got := <-calls
	for key := range got.md {
		switch key {
		case "authorization", "content-type", ":authority":
		default:
			t.Errorf("%s was passed on: %q", key, got.md[key])
		}
	}
	if len(got.c.Authorization) != 1 || got.c.Authorization[0] != "Bearer t" || !got.c.Transport.Peer.IsLoopback() || got.c.Transport.Forwarded {
		t.Errorf("got %+v", got.c)
	}
	if want, _ := proto.Marshal(frame); got.u.SessionID != "s" || got.u.Sequence != 7 || !bytes.Equal(got.u.Frame, want) {
		t.Errorf("got %+v", got.u)
	}
	r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, url+grpcweb.Send, bytes.NewReader(grpcweb.Frame(nil)))
	r.Host = "rebound.example"
	r.Header.Set("Content-Type", "application/grpc-web")
	response, err := c.HTTP.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	_ = response.Body.Close()
	if got := <-calls; !got.c.Transport.Forwarded {
		t.Error("a request for a foreign host name counts as local")
	}
}

func FuzzUpload(f *testing.F) {
	for _, m := range []*aetherv1.BrowserSend{{}, {SessionId: "s", Sequence: 1 << 63, Frame: &aetherv1.UpstreamMessage{}}} {
		b, _ := proto.Marshal(m)
		f.Add(b)
	}
	f.Add([]byte{0x0a, 0xff, 0xff, 0xff, 0xff, 0x0f})
	f.Fuzz(func(t *testing.T, b []byte) {
		var u upload
		ok := u.parse(b)
		var m aetherv1.BrowserSend
		if proto.Unmarshal(b, &m) != nil {
			return
		}
		if !ok || u.SessionID != m.GetSessionId() || u.Sequence != m.GetSequence() {
			t.Fatalf("%x is %v, not %+v", b, &m, u.Upload)
		}
	})
}

func FuzzDecodeText(f *testing.F) {
	f.Add([]byte("hello"), uint8(3))
	f.Add([]byte("AAA="), uint8(0))
	f.Fuzz(func(t *testing.T, b []byte, at uint8) {
		_, _ = decodeText(bytes.Clone(b))
		i := int(at) % (len(b) + 1)
		pieces := base64.StdEncoding.AppendEncode(nil, b[:i])
		pieces = base64.StdEncoding.AppendEncode(pieces, b[i:])
		if got, err := decodeText(pieces); err != nil || !bytes.Equal(got, b) {
			t.Fatalf("%q became %q, %v", b, got, err)
		}
	})
}

func ExampleWeb() {
	w := NewWeb(WebOptions{Origins: []string{"https://app.example.com"}})
	mux := http.NewServeMux()
	for _, path := range WebPaths {
		mux.Handle(path, w)
	}
	fmt.Println(WebPaths[0])
	// Output: /aether.v1.AetherBrowser/
}
