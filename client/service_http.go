package client

import (
	"context"
	"net/http"

	"google.golang.org/grpc/mem"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// HTTPCallerHeader is the request header in which [Options.HTTPHandler] finds the caller's
// address. The gateway sets it, and a caller cannot forge it.
const HTTPCallerHeader = httpcall.CallerHeader

// CodeHTTPFailed reports that an HTTP call timed out at the gateway, that the target could not
// reach its server, or that the response broke off. Details["kind"] is TIMEOUT, DIAL_FAILED or
// UPSTREAM_RESET.
const CodeHTTPFailed Code = "CLIENT_HTTP_FAILED"

// HTTPTransport is an [http.RoundTripper] that sends every request through the gateway to one
// target. It sends the path and the query of the URL, and ignores the scheme and the host. It
// streams both bodies. It is safe for concurrent use.
//
// A call is never stored or retried. It fails at once with CodeUnavailable if the target is offline,
// and with CodeConnection while this client reconnects. The end of the request's context, or closing
// the response's body, cancels the call at the target.
type HTTPTransport struct {
	c             *Client
	target        string
	authorization *aetherv1.AuthorizationContext
}

var _ http.RoundTripper = (*HTTPTransport)(nil)

// HTTPTransport returns a transport to a service, an agent or a unique task. The target
// "sv::IMPLEMENTATION" selects one of the service's connected instances for each call.
//
//	search := &http.Client{Transport: c.HTTPTransport("sv::search")}
//	response, err := search.Get("http://search/find?q=gateway")
func (c *Client) HTTPTransport(target string) *HTTPTransport {
	return &HTTPTransport{c: c, target: target}
}

// WithGrant returns a transport whose calls are made on behalf of a grant's subject.
func (t *HTTPTransport) WithGrant(id string) *HTTPTransport {
	return &HTTPTransport{c: t.c, target: t.target, authorization: onBehalf(id)}
}

// RoundTrip implements [http.RoundTripper].
func (t *HTTPTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	l, err := t.c.connected()
	switch {
	case err != nil:
	case req.Response != nil && req.Response.Request != nil && req.Response.Request.URL.Host != req.URL.Host:
		// The target would get a request that is meant for another server.
		err = refused(CodeInvalidArgument, "%s redirected to another host", t.target)
	default:
		return l.http.RoundTrip(t.target, t.authorization, req)
	}
	if req.Body != nil {
		req.Body.Close()
	}
	return nil, err
}

func (l *link) newHTTP() *httpcall.Endpoint {
	return httpcall.New(httpcall.Options{Send: l.sendHTTP, Handler: l.c.opts.HTTPHandler, Wrap: httpError, Logger: l.c.opts.failureLog()})
}

// sendHTTP hands a frame to the writer. It does not wait until the frame is written.
func (l *link) sendHTTP(ctx context.Context, frame *aetherv1.UpstreamMessage, body mem.Buffer) error {
	select {
	case l.httpOut <- httpFrame{frame, body}:
		return nil
	case <-l.ctx.Done():
		return l.failure(l.ctx.Err())
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// httpFrame is a frame of an HTTP call, and the buffer that holds its body bytes, if any.
type httpFrame struct {
	*aetherv1.UpstreamMessage
	body mem.Buffer
}

// drainHTTP refuses further HTTP calls. The channel is closed when the handlers have returned.
func (c *Client) drainHTTP() <-chan struct{} {
	if l, err := c.connected(); err == nil {
		return l.http.Drain()
	}
	none := make(chan struct{})
	close(none)
	return none
}

func httpError(cause *httpcall.Error) error {
	e := &Error{Code: CodeHTTPFailed, Message: cause.Message, RetryAfter: cause.RetryAfter, Details: map[string]string{"kind": cause.KindName()}}
	switch {
	case cause.RetryAfter > 0:
		e.Code, e.Retryable = CodeRateLimited, true
	case cause.Kind == httpcall.Unavailable:
		e.Code, e.Retryable = CodeUnavailable, true
	case cause.Kind == httpcall.Denied:
		e.Code = CodePermissionDenied
	case cause.Kind == httpcall.TooLarge:
		e.Code = CodePayloadTooLarge
	case cause.Kind == httpcall.Invalid:
		e.Code = CodeInvalidArgument
	case cause.Kind == httpcall.Timeout:
		e.Retryable = true
	}
	return e
}
