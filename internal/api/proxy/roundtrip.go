package proxy

import (
	"context"
	"errors"
	"io"
	"net/http"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// RoundTrip makes a call for a caller without a session, with the same checks, limits and audit as
// for a session. It has the duties of an [http.RoundTripper], and streams both bodies. It sends all
// headers of req that the proxy does not reserve, including credentials. The errors of the proxy and
// of the target are an [*httpcall.Error]. The end of the request's context, or closing the response's
// body, cancels the call.
func (r *Service) RoundTrip(from Caller, target string, req *http.Request) (*http.Response, error) {
	wake := newWaker()
	port := r.Attach(Party{Flow: true, Wake: wake.wake})
	endpoint := httpcall.New(httpcall.Options{Send: port.sender(from), MayGrow: from.MayGrow})
	ctx, finish := context.WithCancel(req.Context())
	r.mu.Lock()
	closed := r.closed
	if !closed {
		r.workers.Go(func() { r.pump(ctx, port, wake, endpoint) })
	}
	r.unlock()
	if closed {
		endpoint.Close(errShutdown())
	}
	response, err := endpoint.RoundTrip(target, nil, req)
	if err != nil {
		finish()
		if e, ok := errors.AsType[*httpcall.Error](err); ok {
			e.Offline = *e == *errOffline(target)
		}
		return nil, err
	}
	response.Body = &finishingBody{response.Body, finish}
	return response, nil
}

// sender returns the Send function of an endpoint that is the port's party.
func (p *Port) sender(from Caller) func(context.Context, *aetherv1.UpstreamMessage, mem.Buffer) error {
	return func(_ context.Context, frame *aetherv1.UpstreamMessage, body mem.Buffer) error {
		if p.Handle(from, frame); body != nil {
			body.Free()
		}
		return nil
	}
}

// Handle handles a frame of the port's party if it belongs to an HTTP call, and reports whether it
// does. It does not block.
func (p *Port) Handle(from Caller, frame *aetherv1.UpstreamMessage) bool {
	switch f := frame.GetPayload().(type) {
	case *aetherv1.UpstreamMessage_ProxyHttpRequest:
		p.Request(from, f.ProxyHttpRequest)
	case *aetherv1.UpstreamMessage_ProxyHttpResponse:
		p.Response(f.ProxyHttpResponse)
	case *aetherv1.UpstreamMessage_ProxyHttpBodyChunk:
		p.Chunk(f.ProxyHttpBodyChunk, nil)
	case *aetherv1.UpstreamMessage_ProxyHttpControl:
		p.Control(f.ProxyHttpControl)
	default:
		return false
	}
	return true
}

// pump passes a port's frames to an endpoint until ctx or the proxy ends.
func (r *Service) pump(ctx context.Context, port *Port, wake <-chan struct{}, endpoint *httpcall.Endpoint) {
	defer port.Close()
	var batch Batch
	for {
		for port.Take(&batch) {
			for _, b := range batch.Frames {
				if frame := new(aetherv1.DownstreamMessage); proto.Unmarshal(b, frame) == nil {
					endpoint.Dispatch(frame)
				}
			}
		}
		select {
		case <-wake:
		case <-ctx.Done():
			endpoint.Close(context.Cause(ctx))
			return
		case <-r.ctx.Done():
			endpoint.Close(errShutdown())
			return
		}
	}
}

// finishingBody releases the port of a call when its body is closed.
type finishingBody struct {
	io.ReadCloser
	finish func()
}

// Close implements [io.Closer].
func (b *finishingBody) Close() error {
	defer b.finish()
	return b.ReadCloser.Close()
}
