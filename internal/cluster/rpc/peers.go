package rpc

import (
	"cmp"
	"context"
	"log/slog"
	"math"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

const (
	// MaxPayload bounds the requests and responses of [Peers], in bytes.
	MaxPayload = presence.MaxNotice - 256
	// DefaultTimeout bounds a call of [Peers].
	DefaultTimeout = 1500 * time.Millisecond

	// maxHandling bounds the handlers that run at a time. Further requests are dropped, and
	// their callers resend them.
	maxHandling = 8
	// maxCachedResponses bounds the answered requests that are remembered, so that a resent one does not run again.
	maxCachedResponses = 256
	// frequentScale multiplies both bounds for a frequent kind.
	frequentScale = 32
)

var peersProtocol = protocol{
	requestKind: "peers.ask", responseKind: "peers.answer",
	maxCalls: 4096, maxCallBytes: math.MaxInt,
	resend: delay.Exponential{First: 200 * time.Millisecond, Max: DefaultTimeout},
}

// Peers makes and serves small requests. A resent request gets the cached response, so its
// handler runs once. Peers is safe for concurrent use, and must be closed.
type Peers struct {
	endpoint
	byKind map[string]Handler
	lanes  map[string]*lane // by kind, for those of HandleFrequent
	shared *lane
}

// lane holds the running and the answered requests of some kinds.
type lane struct {
	limit     int
	handling  map[requestKey]struct{}
	responses fifo.Map[requestKey, []byte] // encoded notices; nil once the caller has stopped waiting
}

func newLane(handlers, responses int) *lane {
	return &lane{handlers, map[requestKey]struct{}{}, fifo.New[requestKey, []byte](responses)}
}

// NewPeers returns the peers of a network that may not have started yet. log may be nil.
func NewPeers(net Network, log *slog.Logger) *Peers {
	p := &Peers{byKind: map[string]Handler{}, lanes: map[string]*lane{}, shared: newLane(maxHandling, maxCachedResponses)}
	p.start(peersProtocol, net, log, p.onRequest, p.onResponse)
	return p
}

// Handle sets the handler for a kind of request. A kind has at most 64 bytes. The handler must
// return well within [DefaultTimeout].
func (p *Peers) Handle(kind string, h Handler) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.byKind[kind] = h
}

// HandleFrequent is [Peers.Handle] for a kind that comes with every call. It has larger bounds of its own,
// so that it does not crowd out other requests.
func (p *Peers) HandleFrequent(kind string, h Handler) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.byKind[kind], p.lanes[kind] = h, newLane(frequentScale*maxHandling, frequentScale*maxCachedResponses)
}

// Response is one gateway's response to [Peers.CallAll].
type Response struct {
	From    presence.Instance
	Payload []byte
	// Err says why there is no payload, for example [ErrTimeout] or [ErrUnsupported].
	Err error
}

// CallAll calls every live gateway, including this one. It returns when all have responded, after
// [DefaultTimeout], or early enough before the deadline of ctx that the caller can use a partial
// result. certain is false if the list of live gateways may be outdated.
func (p *Peers) CallAll(ctx context.Context, kind string, request []byte) (responses []Response, certain bool) {
	list, certain := p.net.Instances()
	ctx, cancel := withCallTimeout(ctx)
	defer cancel()
	responses = make([]Response, len(list))
	var calls sync.WaitGroup
	for i, peer := range list {
		calls.Go(func() {
			payload, err := p.call(ctx, peer.ID, kind, request)
			responses[i] = Response{From: peer, Payload: payload, Err: err}
		})
	}
	calls.Wait()
	return responses, certain
}

// Call calls the gateway with an instance id. It waits as long as [Peers.CallAll] does.
func (p *Peers) Call(ctx context.Context, to, kind string, request []byte) ([]byte, error) {
	ctx, cancel := withCallTimeout(ctx)
	defer cancel()
	return p.call(ctx, to, kind, request)
}

// withCallTimeout bounds a call. It leaves the caller a quarter of its remaining time.
func withCallTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	timeout := DefaultTimeout
	if deadline, ok := ctx.Deadline(); ok {
		timeout = min(timeout, time.Until(deadline)*3/4)
	}
	return context.WithTimeout(ctx, timeout)
}

func (p *Peers) call(ctx context.Context, to, kind string, request []byte) ([]byte, error) {
	if len(request) > MaxPayload || len(kind) > presence.MaxKind {
		return nil, ErrTooLarge
	}
	if to != p.net.Self().ID {
		return p.roundTrip(ctx, to, len(request), func(c *call) error {
			return p.send(to, p.requestKind, encodeRequest(c.id, kind, request))
		})
	}
	p.mu.Lock()
	h := p.byKind[kind]
	p.mu.Unlock()
	if h == nil {
		return nil, ErrUnsupported
	}
	return h(ctx, request), nil
}

func (p *Peers) onResponse(n presence.Notice) bool {
	id, status, payload, ok := decodeResponse(n.Payload)
	if !ok {
		return false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if c := p.calls[id]; c != nil { // otherwise it is a duplicate, or late
		c.finish(payload, status.err())
	}
	return true
}

// onRequest starts the handler of a request. It does not block.
func (p *Peers) onRequest(n presence.Notice) bool {
	id, kind, request, ok := decodeRequest(n.Payload)
	if !ok {
		return false
	}
	key := requestKey{n.From, id}
	p.mu.Lock()
	defer p.mu.Unlock()
	l := cmp.Or(p.lanes[kind], p.shared)
	cached, done := l.responses.Get(key)
	_, running := l.handling[key]
	switch h := p.byKind[kind]; {
	case cached != nil:
		p.respond(n.From, cached)
	case done || running || p.closed || len(l.handling) >= l.limit:
	case h == nil:
		p.respond(n.From, encodeResponse(id, statusUnsupported, nil))
	default:
		l.handling[key] = struct{}{}
		p.handlers.Go(func() { p.serve(l, key, h, request) })
	}
	return true
}

func (p *Peers) serve(l *lane, key requestKey, h Handler, request []byte) {
	notice := encodeResponse(key.id, statusTooLarge, nil)
	if payload := h(p.ctx, request); len(payload) <= MaxPayload {
		notice = encodeResponse(key.id, statusOK, payload)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(l.handling, key)
	l.responses.Put(key, notice)
	time.AfterFunc(DefaultTimeout, func() { p.expire(l, key) })
	p.respond(key.from, notice)
}

// expire frees a response for which no caller waits any longer. The key stays, because a resent request may be delayed.
func (p *Peers) expire(l *lane, key requestKey) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, known := l.responses.Get(key); known {
		l.responses.Put(key, nil)
	}
}

func (p *Peers) respond(to string, notice []byte) {
	p.logResponse(to, p.net.Send(to, p.responseKind, notice))
}
