package httpcall

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"google.golang.org/grpc/mem"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// call is an outgoing call.
type call struct {
	e      *Endpoint
	id     string
	ctx    context.Context // ends with the call; its cause is io.EOF after a complete response
	cancel context.CancelCauseFunc
	head   chan *aetherv1.ProxyHttpResponse // capacity 1
	headed bool                             // only Dispatch uses it
	in     *inbound
	out    outbound
	ended  atomic.Bool
}

// RoundTrip makes a call to target, with the duties of an [http.RoundTripper]. It sends the path and
// the query of the URL, not its scheme and host. authorization may be nil. The end of the request's
// context, or closing the response's body early, cancels the call.
func (e *Endpoint) RoundTrip(target string, authorization *aetherv1.AuthorizationContext, req *http.Request) (*http.Response, error) {
	head, err := e.requestHead(target, authorization, req)
	var c *call
	if err == nil {
		c, err = e.start(req.Context(), head)
	}
	if err == nil && head.GetBodyChunked() {
		go c.upload(req.Body)
	} else if req.Body != nil {
		req.Body.Close()
	}
	if err != nil {
		return nil, err
	}
	stop := context.AfterFunc(req.Context(), func() { c.abandon(context.Cause(req.Context())) })
	select {
	case response := <-c.head:
		return c.response(req, response, stop), nil
	case <-c.ctx.Done():
	}
	select {
	case response := <-c.head:
		return c.response(req, response, stop), nil
	default:
		stop()
		return nil, context.Cause(c.ctx)
	}
}

// requestHead returns the first frame of a call. A small body in memory goes into it.
func (e *Endpoint) requestHead(target string, authorization *aetherv1.AuthorizationContext, req *http.Request) (*aetherv1.ProxyHttpRequest, error) {
	head := &aetherv1.ProxyHttpRequest{
		RequestId: "h" + strconv.FormatUint(e.lastID.Add(1), 10), TargetTopic: target, Authorization: authorization,
		Method: cmp.Or(req.Method, http.MethodGet), Path: req.URL.RequestURI(), StreamResponseIndefinitely: true,
	}
	texts := target + " " + head.Method + " " + head.Path + " " + authorization.GetGrantId()
	if !utf8.ValidString(texts) {
		return nil, e.o.Wrap(Errorf(Invalid, "the target, the method, the URL and the grant must be valid UTF-8"))
	}
	var size int
	head.Headers, _, size = flatten(req.Header)
	if size+len(texts) > MaxHead {
		return nil, e.o.Wrap(Errorf(TooLarge, "the URL and the headers have %d bytes; the limit is %d", size+len(texts), MaxHead))
	}
	head.ProxyChainDepth, _ = req.Context().Value(depthKey{}).(uint32)
	if deadline, ok := req.Context().Deadline(); ok {
		head.TimeoutMs = max(1, time.Until(deadline).Milliseconds()+1)
	}
	delete(head.Headers, "Content-Length")
	if req.Body == nil || req.Body == http.NoBody {
		return head, nil
	}
	if req.ContentLength > 0 {
		head.Headers["Content-Length"] = strconv.FormatInt(req.ContentLength, 10)
	}
	if req.GetBody == nil || req.ContentLength <= 0 || req.ContentLength > initialWindow {
		head.BodyChunked = true
		return head, nil
	}
	head.Body = make([]byte, req.ContentLength)
	if _, err := io.ReadFull(req.Body, head.Body); err != nil {
		return nil, fmt.Errorf("reading the request body: %w", err)
	}
	return head, nil
}

// start registers a call and sends its head.
func (e *Endpoint) start(ctx context.Context, head *aetherv1.ProxyHttpRequest) (*call, error) {
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	c := &call{e: e, id: head.GetRequestId(), head: make(chan *aetherv1.ProxyHttpResponse, 1)}
	c.ctx, c.cancel = context.WithCancelCause(context.Background())
	c.in = newInbound(&e.budget, c.credit)
	c.out.init(e, c.id, true)
	e.mu.Lock()
	err := e.closed
	if err == nil {
		e.calls[c.id] = c
	}
	e.mu.Unlock()
	if err == nil {
		err = e.o.Send(ctx, &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ProxyHttpRequest{ProxyHttpRequest: head}}, nil)
	}
	if err != nil {
		c.end(err)
		return nil, err
	}
	return c, nil
}

// upload sends the request's body until it or the call ends.
func (c *call) upload(body io.ReadCloser) {
	defer body.Close()
	for {
		buf := chunkBuffer()
		n, err := body.Read((*buf)[:maxChunk])
		*buf = (*buf)[:n]
		fin := err == io.EOF
		if err != nil && !fin {
			c.abandon(fmt.Errorf("reading the request body: %w", err))
			return
		}
		if c.out.send(c.ctx, buf, fin) != nil || fin {
			return
		}
	}
}

func (c *call) credit(n int) {
	// A failure means that the call or the session has ended.
	_ = c.e.o.Send(c.ctx, controlFrame(&aetherv1.ProxyHttpControl{RequestId: c.id, IsRequest: true, Credit: uint32(n)}), nil)
}

// end ends the call; err is io.EOF after a complete response. It reports false if the call had ended.
func (c *call) end(err error) bool {
	if c.ended.Swap(true) {
		return false
	}
	c.e.mu.Lock()
	delete(c.e.calls, c.id)
	c.e.mu.Unlock()
	c.in.end(err)
	c.cancel(err)
	return true
}

// abandon ends the call and cancels it at the target.
func (c *call) abandon(err error) {
	if c.end(err) {
		c.e.post(controlFrame(&aetherv1.ProxyHttpControl{RequestId: c.id, IsRequest: true, Cancel: true}))
	}
}

func (c *call) onResponse(r *aetherv1.ProxyHttpResponse) {
	if r.GetError() != nil {
		c.end(c.e.o.Wrap(errorOf(r.GetError())))
		return
	}
	if c.headed {
		return
	}
	c.headed = true
	if !c.in.put(r.GetBody(), nil) {
		c.overflow()
		return
	}
	c.head <- r
	if !r.GetBodyChunked() {
		c.end(io.EOF)
	}
}

func (c *call) onChunk(chunk *aetherv1.ProxyHttpBodyChunk, spliced mem.BufferSlice) {
	switch {
	case !c.headed:
		c.abandon(c.e.o.Wrap(Errorf(Reset, "the target sent a body before its response")))
	case !c.in.put(chunk.GetData(), spliced):
		c.overflow()
	case chunk.GetFin():
		c.end(io.EOF)
	}
}

func (c *call) overflow() {
	c.abandon(c.e.o.Wrap(Errorf(TooLarge, "more than %d bytes are unread, and the target has no flow control", maxBuffered)))
}

func (c *call) response(req *http.Request, head *aetherv1.ProxyHttpResponse, stop func() bool) *http.Response {
	status := int(head.GetStatusCode())
	r := &http.Response{
		Status: strconv.Itoa(status) + " " + http.StatusText(status), StatusCode: status,
		Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1, Request: req,
		Header: expand(head.GetHeaders(), head.GetMoreCookies()), Body: &responseBody{c: c, stop: stop},
	}
	r.ContentLength = declaredLength(r.Header)
	if !head.GetBodyChunked() && hasBody(req.Method, status) {
		r.ContentLength = int64(len(head.GetBody()))
	}
	return r
}

var errBodyClosed = errors.New("read on a closed body")

// responseBody is the body of a call's response.
type responseBody struct {
	c    *call
	stop func() bool // stops watching the request's context
}

// Read implements [io.Reader].
func (b *responseBody) Read(p []byte) (int, error) { return b.c.in.Read(p) }

// Close implements [io.Closer]. It cancels a call that is still open.
func (b *responseBody) Close() error {
	b.stop()
	b.c.abandon(errBodyClosed)
	b.c.in.discard(errBodyClosed)
	return nil
}
