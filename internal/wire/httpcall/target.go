package httpcall

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"net/url"
	"runtime/debug"
	"strings"

	"google.golang.org/grpc/mem"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// depthKey is the context key of a served call's proxy_chain_depth. A call that a handler makes with
// its request's context continues the count, so that the gateway can break a loop.
type depthKey struct{}

// served is an incoming call.
type served struct {
	e      *Endpoint
	id     string
	ctx    context.Context // the handler's
	cancel context.CancelCauseFunc
	in     *inbound // nil unless the request's body is chunked
	out    outbound
}

// handlerContext is the parent of the handlers' contexts. httputil.ReverseProxy aborts a broken
// response only if it finds a server in the context; otherwise the response would look complete.
var handlerContext = context.WithValue(context.Background(), http.ServerContextKey, new(http.Server))

// serve starts the handler of a call, or refuses the call.
func (e *Endpoint) serve(head *aetherv1.ProxyHttpRequest) {
	s := &served{e: e, id: head.GetRequestId()}
	s.ctx, s.cancel = context.WithCancelCause(context.WithValue(handlerContext, depthKey{}, head.GetProxyChainDepth()))
	s.out.init(e, s.id, false)
	if head.GetBodyChunked() {
		s.in = newInbound(&e.budget, s.credit)
		s.in.put(head.GetBody(), nil)
	}
	if err := e.admit(s); err != nil {
		s.cancel(err)
		e.post(responseFrame(err.Response(s.id)))
		return
	}
	go s.run(head)
}

func (e *Endpoint) admit(s *served) *Error {
	e.mu.Lock()
	defer e.mu.Unlock()
	switch {
	case e.o.Handler == nil:
		return Errorf(Unavailable, "the target does not serve HTTP")
	case e.drained != nil || e.closed != nil:
		return Errorf(Unavailable, "the target is shutting down")
	case e.handlers >= maxHandlers:
		return Errorf(Unavailable, "the target is running %d handlers", maxHandlers)
	}
	e.handlers++
	e.served[s.id] = s
	return nil
}

func (e *Endpoint) handlerReturned() {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.handlers--
	if e.handlers == 0 && e.drained != nil {
		close(e.drained)
	}
}

// run calls the handler and completes its response.
func (s *served) run(head *aetherv1.ProxyHttpRequest) {
	defer s.e.handlerReturned()
	defer s.end(context.Canceled)
	w := &responseWriter{s: s, method: head.GetMethod(), header: http.Header{}}
	req, err := s.request(head)
	if err != nil {
		w.fail(Errorf(Invalid, "the path is invalid"))
		return
	}
	returned := false
	defer func() {
		if returned {
			return
		}
		// The value is nil after runtime.Goexit.
		if r := recover(); r != http.ErrAbortHandler { //nolint:errorlint // net/http compares it like this
			s.e.o.Logger.Error("an HTTP handler panicked", "panic", r, "stack", string(debug.Stack()))
		}
		w.fail(Errorf(Reset, "the target aborted the response"))
	}()
	s.e.o.Handler.ServeHTTP(w, req)
	w.finish()
	returned = true
}

func (s *served) request(head *aetherv1.ProxyHttpRequest) (*http.Request, error) {
	u, err := url.ParseRequestURI(head.GetPath())
	if err != nil {
		return nil, err
	}
	u.RawPath, u.RawQuery = escapeRest(u.RawPath), strings.ReplaceAll(u.RawQuery, " ", "%20")
	req := &http.Request{
		Method: head.GetMethod(), URL: u, RequestURI: head.GetPath(), Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1,
		Header: expand(head.GetHeaders(), nil), Body: http.NoBody, Host: "aether",
	}
	req.RemoteAddr = req.Header.Get(CallerHeader)
	switch body := head.GetBody(); {
	case s.in != nil:
		req.Body, req.ContentLength = requestBody{s.in}, declaredLength(req.Header)
	case len(body) > 0:
		req.Body, req.ContentLength = io.NopCloser(bytes.NewReader(body)), int64(len(body))
	}
	return req.WithContext(s.ctx), nil
}

// escapeRest completes the escaping of a path. If one byte lacks it, [url.URL] encodes the decoded path
// instead, in which %2F has become a separator.
func escapeRest(path string) string {
	var escaped strings.Builder
	for i := range len(path) {
		part := path[i : i+1]
		if !strings.Contains("%/!'()*,;[]", part) {
			part = url.PathEscape(part)
		}
		escaped.WriteString(part)
	}
	return escaped.String()
}

// requestBody is the chunked body of an incoming call.
type requestBody struct{ *inbound }

// Close implements [io.Closer].
func (b requestBody) Close() error {
	b.discard(errBodyClosed)
	return nil
}

func (s *served) credit(n int) {
	// A failure means that the call or the session has ended.
	_ = s.e.o.Send(s.ctx, controlFrame(&aetherv1.ProxyHttpControl{RequestId: s.id, Credit: uint32(n)}), nil)
}

func (s *served) onChunk(chunk *aetherv1.ProxyHttpBodyChunk, spliced mem.BufferSlice) {
	switch {
	case s.in == nil:
	case !s.in.put(chunk.GetData(), spliced):
		err := Errorf(TooLarge, "more than %d bytes are unread, and the caller has no flow control", maxBuffered)
		s.end(s.e.o.Wrap(err))
		s.e.post(responseFrame(err.Response(s.id)))
	case chunk.GetFin():
		s.in.end(io.EOF)
	}
}

// end cancels the handler's context, and fails its reads and writes with err.
func (s *served) end(err error) {
	s.e.mu.Lock()
	delete(s.e.served, s.id)
	s.e.mu.Unlock()
	if s.in != nil {
		s.in.end(err)
	}
	s.cancel(err)
}
