package rpc

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// MaxBulkPayload bounds the requests and responses of a [Bulk], in bytes. It is slightly more than a
// client's largest frame.
const MaxBulkPayload = 5 << 20

var bulkProtocol = protocol{
	requestKind: "relay.ask", responseKind: "relay.answer",
	maxCalls: 1024, maxCallBytes: 64 << 20,
	resend: delay.Exponential{First: 300 * time.Millisecond, Max: 2 * time.Second},
}

// Bulk makes and serves requests that are too large or too slow for [Peers]. Its handler may run
// twice for one request, and must be idempotent. A Bulk is safe for concurrent use, and must be
// closed.
type Bulk struct {
	endpoint
	handler   Handler
	held      map[requestKey]*heldRequest
	order     []requestKey // of held, oldest first
	heldBytes int
	serving   int
}

// NewBulk returns a Bulk on a network that may not have started yet. log may be nil.
func NewBulk(net Network, h Handler, log *slog.Logger) *Bulk {
	r := &Bulk{handler: h, held: map[requestKey]*heldRequest{}}
	r.start(bulkProtocol, net, log, r.onRequest, r.onResponse)
	return r
}

// Call calls the gateway with an instance id, and waits for the response until ctx ends.
func (r *Bulk) Call(ctx context.Context, to string, request []byte) ([]byte, error) {
	if len(request) > MaxBulkPayload {
		return nil, ErrTooLarge
	}
	if to == r.net.Self().ID {
		return r.handler(ctx, request), nil
	}
	return r.roundTrip(ctx, to, len(request), func(c *call) error {
		if r.gone(to) {
			return ErrGone
		}
		r.mu.Lock()
		received := c.received
		r.mu.Unlock()
		if received {
			return r.send(to, r.requestKind, header{id: c.id, typ: typePending}.append(nil))
		}
		return r.sendParts(to, r.requestKind, c.id, request)
	})
}

// gone reports whether a gateway is known to be down.
func (r *Bulk) gone(id string) bool {
	list, certain := r.net.Instances()
	return certain && !slices.ContainsFunc(list, func(i presence.Instance) bool { return i.ID == id })
}

func (r *Bulk) sendParts(to, kind string, id uint64, b []byte) error {
	n := max(1, (len(b)+maxPart-1)/maxPart)
	for i := range n {
		part := b[i*maxPart : min(len(b), (i+1)*maxPart)]
		h := header{id: id, typ: typePart, part: uint32(i), parts: uint32(n)}
		if err := r.send(to, kind, append(h.append(make([]byte, 0, headerSize+len(part))), part...)); err != nil {
			return err
		}
	}
	return nil
}

func (r *Bulk) onResponse(n presence.Notice) bool {
	h, part, ok := parseHeader(n.Payload)
	if !ok {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	c := r.calls[h.id]
	if c == nil || c.to != n.From {
		return true // a duplicate, or late
	}
	c.received = h.typ != typeUnknown
	switch {
	case h.typ == typeTooLarge:
		c.finish(nil, ErrTooLarge)
	case h.typ == typePart && c.parts.add(h, part):
		if response, complete := c.parts.join(); complete {
			c.finish(response, nil)
		}
	}
	return true
}
