// Package rpc carries requests and responses between gateways, over the notices of package
// presence. Notices may be lost, so a caller resends its request until it has the response.
//
// [Peers] carries small requests of many kinds, one notice each. [Bulk] carries large or slow
// requests of one kind, in parts. Each has its own notice format and its own bounds, so that a
// flood of one cannot starve the other. The package does not interpret payloads.
package rpc

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

var (
	// ErrTimeout reports that a gateway did not respond in time: it is down, cut off or busy.
	ErrTimeout = errors.New("rpc: no response")
	// ErrUnsupported reports that a gateway has no handler for a kind of request.
	ErrUnsupported = errors.New("rpc: the gateway does not support this request")
	// ErrTooLarge reports a request or response above [MaxPayload] or [MaxBulkPayload].
	ErrTooLarge = errors.New("rpc: the payload is too large")
	// ErrGone reports that the called gateway is known to be down.
	ErrGone = errors.New("rpc: the gateway is down")
	// ErrBusy reports that this gateway has too many requests in flight.
	ErrBusy = errors.New("rpc: too many requests in flight")
)

// Network is the part of presence that the package uses.
type Network interface {
	presence.Notices
	Self() presence.Instance
	Instances() (list []presence.Instance, certain bool)
}

// Handler computes a response. It is called concurrently. ctx ends when the gateway stops.
type Handler func(ctx context.Context, request []byte) []byte

// protocol holds the notice kinds and the caller's bounds of an endpoint.
type protocol struct {
	requestKind, responseKind string
	// maxCalls and maxCallBytes bound the calls in flight; further calls fail with [ErrBusy].
	maxCalls, maxCallBytes int
	// resend gives the delays between the sends of one request.
	resend delay.Exponential
}

// endpoint is the part that [Peers] and [Bulk] share: the table of calls in flight, resending,
// and shutdown.
type endpoint struct {
	protocol
	net      Network
	log      *slog.Logger
	stops    []func()
	ctx      context.Context
	cancel   context.CancelFunc
	handlers sync.WaitGroup

	mu        sync.Mutex // also guards the state of the embedding type
	closed    bool
	lastID    uint64
	calls     map[uint64]*call
	callBytes int
}

// call is a request of this gateway that has no response yet. The endpoint's lock guards it.
type call struct {
	id   uint64
	to   string
	size int
	done chan result // capacity 1

	// Only [Bulk] uses these.
	parts    parts // of the response
	received bool  // the callee has the whole request
}

type result struct {
	payload []byte
	err     error
}

// finish ends a call. The first result counts.
func (c *call) finish(payload []byte, err error) {
	select {
	case c.done <- result{payload, err}:
	default:
	}
}

// requestKey identifies a request of another gateway.
type requestKey struct {
	from string
	id   uint64
}

// start begins to listen. onRequest and onResponse report whether a notice was well-formed.
func (e *endpoint) start(p protocol, net Network, log *slog.Logger, onRequest, onResponse func(presence.Notice) bool) {
	e.protocol, e.net, e.log = p, net, cmp.Or(log, slog.New(slog.DiscardHandler))
	e.calls = map[uint64]*call{}
	e.lastID = uint64(time.Now().UnixNano()) // above the ids of earlier processes
	e.ctx, e.cancel = context.WithCancel(context.Background())
	e.stops = []func(){
		net.Listen(p.requestKind, func(n presence.Notice) {
			if !onRequest(n) {
				e.log.Warn("malformed RPC request from a gateway", "gateway", n.From)
			}
		}),
		net.Listen(p.responseKind, func(n presence.Notice) {
			if !onResponse(n) {
				e.log.Warn("malformed RPC response from a gateway", "gateway", n.From)
			}
		}),
	}
}

// roundTrip calls send, with exponential backoff, until the call has a result or ctx ends.
func (e *endpoint) roundTrip(ctx context.Context, to string, size int, send func(*call) error) ([]byte, error) {
	c, err := e.register(to, size)
	if err != nil {
		return nil, err
	}
	defer e.unregister(c)
	for n := 0; ; n++ {
		if ctx.Err() == nil {
			if err := send(c); err != nil {
				return nil, err
			}
		}
		select {
		case r := <-c.done:
			return r.payload, r.err
		case <-ctx.Done():
			return nil, fmt.Errorf("%w: %w", ErrTimeout, ctx.Err())
		case <-e.ctx.Done():
			return nil, presence.ErrClosed
		case <-time.After(e.resend.Delay(n)):
		}
	}
}

func (e *endpoint) register(to string, size int) (*call, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	switch {
	case e.closed:
		return nil, presence.ErrClosed
	case len(e.calls) >= e.maxCalls, e.callBytes+size > e.maxCallBytes:
		return nil, ErrBusy
	}
	e.lastID++
	c := &call{id: e.lastID, to: to, size: size, done: make(chan result, 1)}
	e.calls[c.id] = c
	e.callBytes += size
	return c, nil
}

func (e *endpoint) unregister(c *call) {
	e.mu.Lock()
	defer e.mu.Unlock()
	delete(e.calls, c.id)
	e.callBytes -= c.size
}

// send sends a notice. A full queue counts as a lost notice, not as an error.
func (e *endpoint) send(to, kind string, notice []byte) error {
	if err := e.net.Send(to, kind, notice); err != nil && !errors.Is(err, presence.ErrOverflow) {
		return fmt.Errorf("rpc: %w", err)
	}
	return nil
}

// logResponse logs a failure to send a response. The caller will resend its request.
func (e *endpoint) logResponse(to string, err error) {
	if err != nil && e.ctx.Err() == nil {
		e.log.Warn("responding to a gateway's RPC request failed", "gateway", to, "error", err)
	}
}

// Close fails all calls and waits for the running handlers. The network must still be open.
func (e *endpoint) Close() {
	e.mu.Lock()
	e.closed = true
	e.mu.Unlock()
	for _, stop := range e.stops {
		stop()
	}
	e.cancel()
	e.handlers.Wait()
}
