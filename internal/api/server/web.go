package server

import (
	"context"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"io"
	"mime"
	"net/http"
	"net/netip"
	"strings"
	"sync/atomic"
	"time"

	"google.golang.org/grpc/codes"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// WebPaths are the path prefixes of the services that a [Web] serves.
var WebPaths = []string{
	"/" + aetherv1.AetherBrowser_ServiceDesc.ServiceName + "/",
	"/" + adminv1.Admin_ServiceDesc.ServiceName + "/",
}

// WebOptions configure a [Web]. The zero value allows only the gateway's own origin.
type WebOptions struct {
	// Origins lists further allowed origins, such as https://app.example.com. LocalOrigins allows
	// every origin on this machine.
	Origins      []string
	LocalOrigins bool
	// WriteTimeout bounds a write to a client that does not read; default 60 s.
	WriteTimeout time.Duration
	// ReadTimeout bounds a silence within a request's body, and how far the body may fall behind 4 KiB/s;
	// default 10 s.
	ReadTimeout time.Duration
}

const (
	// smallBody is the size up to which a body is not charged, which saves a check of its credential.
	smallBody = 16 << 10
	frameHead = 5 // the prefix of a message: one byte of flags and four of length
	maxBody   = frameHead + maxReceive
)

// Web serves the browser and admin services over gRPC-Web. It translates each HTTP request for the
// gRPC server, and appends the trailers to the response body. It answers Unavailable until
// [Web.Use] provides the server. It is safe for concurrent use.
type Web struct {
	o       WebOptions
	origins map[string]bool
	server  atomic.Pointer[Server]
}

// NewWeb returns a Web that has no server yet.
func NewWeb(o WebOptions) *Web {
	if o.WriteTimeout <= 0 {
		o.WriteTimeout = time.Minute
	}
	if o.ReadTimeout <= 0 {
		o.ReadTimeout = 10 * time.Second
	}
	w := &Web{o: o, origins: map[string]bool{}}
	for _, origin := range o.Origins {
		w.origins[strings.ToLower(origin)] = true
	}
	return w
}

// Use sets the server that handles the calls.
func (w *Web) Use(s *Server) { w.server.Store(s) }

// ServeHTTP implements [http.Handler].
func (w *Web) ServeHTTP(rw http.ResponseWriter, r *http.Request) {
	if !w.cors(rw, r, http.MethodPost) {
		return
	}
	if r.Method != http.MethodPost {
		rw.Header().Set("Allow", "POST, OPTIONS")
		http.Error(rw, "the method must be POST", http.StatusMethodNotAllowed)
		return
	}
	text, ok := webType(r.Header.Get("Content-Type"))
	if !ok {
		http.Error(rw, "the content type must be application/grpc-web+proto or application/grpc-web-text+proto", http.StatusUnsupportedMediaType)
		return
	}
	out := &webWriter{rw: rw, control: http.NewResponseController(rw), text: text, timeout: w.o.WriteTimeout, header: http.Header{}}
	s, call := w.server.Load(), toGRPCRequest(r)
	webCallOf(call.Context()).written = &out.written
	if s == nil {
		out.end(codes.Unavailable, "the gateway is starting; retry in a moment")
		return
	}
	claim := s.claim(call)
	defer claim.Release()
	body, code, reason := w.read(rw, r, out, text, claim)
	switch {
	case code == codes.Canceled:
		return // read has already answered
	case code != codes.OK:
		out.end(code, reason)
		return
	}
	if !s.calls.begin() {
		out.end(codes.Unavailable, "the gateway is shutting down; retry")
		return
	}
	defer s.calls.end()
	call.Body, call.ContentLength = io.NopCloser(newBody(body)), int64(len(body))
	s.grpc.ServeHTTP(out, call)
	out.trailers()
}

// webType reports whether a content type is gRPC-Web (ok), and whether its bodies are base64
// (text).
func webType(contentType string) (text, ok bool) {
	media, _, err := mime.ParseMediaType(contentType)
	if err != nil {
		return false, false
	}
	switch media {
	case "application/grpc-web", "application/grpc-web+proto":
		return false, true
	case "application/grpc-web-text", "application/grpc-web-text+proto":
		return true, true
	}
	return false, false
}

// read returns the request's single message with its prefix. On failure it returns a status code
// and message. Canceled means that it has already written an HTTP error.
func (w *Web) read(rw http.ResponseWriter, r *http.Request, out *webWriter, text bool, claim *budget.Claim) (body []byte, code codes.Code, reason string) {
	limit := int64(maxBody)
	if text {
		limit = int64(base64.StdEncoding.EncodedLen(maxBody))
	}
	const tooLarge = "the request is larger than 4 MiB"
	if r.ContentLength > limit {
		return nil, codes.ResourceExhausted, tooLarge
	}
	// A slow body and a stream may outlive the HTTP server's deadlines for other requests.
	_ = out.control.SetWriteDeadline(time.Time{})
	paced := &pacedBody{body: http.MaxBytesReader(rw, r.Body, limit), control: out.control, timeout: w.o.ReadTimeout, due: time.Now()}
	body, err := claim.ReadAll(paced)
	full, isFull := errors.AsType[*wireerr.Error](err)
	large := new(http.MaxBytesError)
	switch {
	case errors.As(err, &large):
		return nil, codes.ResourceExhausted, tooLarge
	case isFull:
		return nil, codes.ResourceExhausted, full.Message
	case err != nil:
		// The client is slow or gone, so an HTTP/1.1 connection cannot be reused.
		if r.ProtoMajor < 2 {
			rw.Header().Set("Connection", "close")
		}
		_ = out.control.SetWriteDeadline(time.Now().Add(w.o.WriteTimeout))
		rw.WriteHeader(http.StatusRequestTimeout)
		return nil, codes.Canceled, ""
	}
	_ = out.control.SetReadDeadline(time.Time{})
	if text {
		if body, err = decodeText(body); err != nil {
			return nil, codes.InvalidArgument, "the request is not valid base64"
		}
	}
	switch {
	case len(body) < frameHead || int64(binary.BigEndian.Uint32(body[1:])) != int64(len(body)-frameHead):
		return nil, codes.InvalidArgument, "the request is not a single length-prefixed message"
	case body[0] != 0:
		return nil, codes.Unimplemented, "a request must not contain compressed messages or trailers"
	case !validTimeout(r.Header.Get("Grpc-Timeout")):
		return nil, codes.InvalidArgument, "grpc-timeout is not a valid duration"
	}
	return body, codes.OK, ""
}

// decodeText decodes base64 in place. The text may be a concatenation of padded pieces.
func decodeText(text []byte) ([]byte, error) {
	out := text[:0]
	for len(text) > 0 {
		// A piece ends with its padding.
		n := len(text)
		for i := 3; i < len(text); i += 4 {
			if text[i] == '=' {
				n = i + 1
				break
			}
		}
		piece := make([]byte, base64.StdEncoding.DecodedLen(n))
		size, err := base64.StdEncoding.Decode(piece, text[:n])
		if err != nil {
			return nil, err
		}
		out = append(out, piece[:size]...) // never overtakes the unread text
		text = text[n:]
	}
	return out, nil
}

// validTimeout reports whether gRPC accepts t as a grpc-timeout header.
func validTimeout(t string) bool {
	if t == "" {
		return true
	}
	n := len(t) - 1
	if n < 1 || n > 8 || !strings.ContainsRune("HMSmun", rune(t[n])) {
		return false
	}
	return strings.Trim(t[:n], "0123456789") == ""
}

// claim returns the claim for the body of a translated request, or nil for a small one.
func (s *Server) claim(r *http.Request) *budget.Claim {
	if s.o.Claim == nil || 0 <= r.ContentLength && r.ContentLength <= smallBody {
		return nil
	}
	transport := auth.Transport{}
	if peer, err := netip.ParseAddrPort(r.RemoteAddr); err == nil {
		transport.Peer = peer.Addr().Unmap()
	}
	return s.o.Claim(r.Context(), session.Requester{Authorization: r.Header.Values("Authorization"), Transport: transport})
}

// passedHeaders are the headers that reach the gRPC server. They exclude cookies.
var passedHeaders = []string{"Authorization", "Grpc-Timeout", "X-Forwarded-For", "Forwarded", "X-Real-Ip"}

// toGRPCRequest returns a shallow copy of r that the gRPC server accepts.
func toGRPCRequest(r *http.Request) *http.Request {
	c := &webCall{http1: r.ProtoMajor < 2, localHost: localHost(r.Host)}
	header := http.Header{"Content-Type": {"application/grpc+proto"}, "Te": {"trailers"}}
	for _, key := range passedHeaders {
		if values := r.Header.Values(key); len(values) > 0 {
			header[key] = values
		}
	}
	for _, key := range forwardingHeaders {
		c.proxied = c.proxied || r.Header.Get(key) != ""
	}
	t := r.WithContext(context.WithValue(r.Context(), webCallKey{}, c))
	t.Header, t.ProtoMajor, t.ProtoMinor = header, 2, 0
	return t
}
