// Package httpcall implements both ends of an HTTP call over ProxyHttp frames: the caller, as an
// [http.RoundTripper] would, and the target, for an [http.Handler].
//
// It does no I/O and decides no permission. The Go SDK attaches an [Endpoint] to its stream, and the
// gateway attaches one to its relay for callers without a session.
package httpcall

import (
	"context"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"

	"google.golang.org/grpc/mem"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The wire extensions; aether.v1.ExtensionDeclaration describes them.
const (
	Extension       = "urn:aether:http"
	ServerExtension = "urn:aether:http:server"
)

// CallerHeader is the request header in which the gateway names the verified caller.
const CallerHeader = "X-Aether-Caller-Topic"

// UserHeader names the person for whom the caller acts: a user's id, or an end user such as sv::web#ann.
const UserHeader = "X-Aether-User"

// maxHandlers bounds the running handlers, including those of cancelled calls. An endpoint refuses
// further calls.
const maxHandlers = 8192

// Options configure an [Endpoint]. Send is required.
type Options struct {
	// Send queues a frame, and may block until ctx ends. Frames keep the order of the calls. If body
	// is not nil, it holds the frame's body bytes, and Send frees it after use.
	Send func(ctx context.Context, frame *aetherv1.UpstreamMessage, body mem.Buffer) error
	// Handler serves the incoming calls; nil refuses them.
	Handler http.Handler
	// Wrap converts the errors that callers and handlers see; nil keeps them.
	Wrap func(*Error) error
	// MayGrow reports whether the window of an incoming body may grow by so many bytes; nil allows it.
	// It must not block.
	MayGrow func(bytes int) bool
	// Logger receives the panics of handlers; it may be nil.
	Logger *slog.Logger
}

// Endpoint holds the HTTP calls of one session. It is safe for concurrent use, and must be closed.
type Endpoint struct {
	o      Options
	ctx    context.Context // ends with Close
	cancel context.CancelFunc
	budget budget
	lastID atomic.Uint64

	mu       sync.Mutex
	calls    map[string]*call
	served   map[string]*served
	handlers int           // running, also for calls that have ended
	drained  chan struct{} // not nil after Drain; closed when no handler runs
	closed   error
}

// New returns an endpoint without calls.
func New(o Options) *Endpoint {
	if o.Wrap == nil {
		o.Wrap = func(e *Error) error { return e }
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	e := &Endpoint{o: o, calls: map[string]*call{}, served: map[string]*served{}}
	e.budget.mayGrow = o.MayGrow
	e.ctx, e.cancel = context.WithCancel(context.Background())
	return e
}

// Dispatch handles a frame of the gateway without blocking, and keeps the frame's bytes. It reports
// whether the frame is one of an HTTP call.
func (e *Endpoint) Dispatch(frame *aetherv1.DownstreamMessage) bool {
	switch f := frame.GetPayload().(type) {
	case *aetherv1.DownstreamMessage_ProxyHttpRequest:
		e.serve(f.ProxyHttpRequest)
	case *aetherv1.DownstreamMessage_ProxyHttpResponse:
		c, s := e.find(f.ProxyHttpResponse.GetRequestId())
		switch {
		case c != nil:
			c.onResponse(f.ProxyHttpResponse)
		case s != nil:
			s.end(e.o.Wrap(errorOf(f.ProxyHttpResponse.GetError())))
		}
	case *aetherv1.DownstreamMessage_ProxyHttpBodyChunk:
		e.Chunk(f.ProxyHttpBodyChunk, nil)
	case *aetherv1.DownstreamMessage_ProxyHttpControl:
		c, s := e.find(f.ProxyHttpControl.GetRequestId())
		switch {
		case c != nil:
			c.out.grant(f.ProxyHttpControl.GetCredit())
		case s != nil:
			s.out.grant(f.ProxyHttpControl.GetCredit())
		}
	default:
		return false
	}
	return true
}

// Chunk is [Endpoint.Dispatch] for a chunk. If spliced is not nil, it stands for the chunk's data, and
// Chunk may take references to its buffers.
func (e *Endpoint) Chunk(chunk *aetherv1.ProxyHttpBodyChunk, spliced mem.BufferSlice) {
	switch c, s := e.find(chunk.GetRequestId()); {
	case c != nil:
		c.onChunk(chunk, spliced)
	case s != nil:
		s.onChunk(chunk, spliced)
	}
}

// find returns the outgoing or the incoming call with an id. The gateway's ids never equal ours.
func (e *Endpoint) find(id string) (*call, *served) {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.calls[id], e.served[id]
}

// Drain refuses further incoming calls. The channel is closed when all handlers have returned.
func (e *Endpoint) Drain() <-chan struct{} {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.drained == nil {
		e.drained = make(chan struct{})
		if e.handlers == 0 {
			close(e.drained)
		}
	}
	return e.drained
}

// Close fails all calls with err and cancels the handlers' contexts. It does not wait for them.
func (e *Endpoint) Close(err error) {
	e.mu.Lock()
	e.closed = err
	calls, incoming := slices.Collect(maps.Values(e.calls)), slices.Collect(maps.Values(e.served))
	e.mu.Unlock()
	for _, c := range calls {
		c.end(err)
	}
	for _, s := range incoming {
		s.end(err)
	}
	e.cancel()
}

// post sends a frame whose sender must not block. It is lost if the session ends first.
func (e *Endpoint) post(frame *aetherv1.UpstreamMessage) {
	go e.o.Send(e.ctx, frame, nil) //nolint:errcheck // the end of the session ends the call as well
}

func controlFrame(c *aetherv1.ProxyHttpControl) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ProxyHttpControl{ProxyHttpControl: c}}
}

func responseFrame(r *aetherv1.ProxyHttpResponse) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ProxyHttpResponse{ProxyHttpResponse: r}}
}
