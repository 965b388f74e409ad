// Package broadcast delivers the messages of shared addresses, progress updates, and the jobs that
// sessions watch. These deliveries have no stored position. They reach the connected sessions, and those
// that recover them from a [Bookmark] after a reconnect.
//
// A message is encoded once, into a ring that all listeners share. The package has no lock for its
// topics and watchers: the caller holds the lock of their partition.
package broadcast

import (
	"cmp"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/delivery/fairqueue"
	"github.com/aether-gateway/gateway/internal/router/delivery/ring"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// maxFrameOverhead is more than a frame has beside its payload.
const maxFrameOverhead = 64 << 10

// Limits bound the queues of shared addresses that declare none. Zero values select the defaults.
type Limits struct {
	// RingMessages and RingBytes bound the ring of each address.
	RingMessages, RingBytes int
	// RouteMessages bounds a sender's messages in a fair queue, RouteBytes the whole queue, and
	// RoutePrincipals the senders that have a share of their own.
	RouteMessages, RouteBytes, RoutePrincipals int
}

// Options configure a [Hub]. Only Limits, Topics and ListsAgents are optional.
type Options struct {
	Limits     Limits
	Topics     *topology.Table
	MaxPayload int
	Workspaces *workspace.Registry
	Rules      *policy.Book
	Outcomes   *outcome.Table
	Now        func() time.Time
	// ListsAgents reports that auth.user_agents is set. A user then gets only the plain reports of the
	// agents that she may reach.
	ListsAgents bool
	// The counters of deliveries, of expired messages and of malformed progress updates.
	Delivered, Expired, Damaged *atomic.Uint64
}

// Hub holds what the topics of a gateway share. It is safe for concurrent use.
type Hub struct {
	o          Options
	rings      ring.Counters
	fairQueues fairqueue.Counters

	mu         sync.RWMutex
	recipients map[string]*Recipient // by identity
}

// New returns a hub without listeners.
func New(o Options) *Hub { return &Hub{o: o, recipients: map[string]*Recipient{}} }

// Rings returns the counters of the rings.
func (h *Hub) Rings() *ring.Counters { return &h.rings }

// FairQueues returns the counters of the fair queues.
func (h *Hub) FairQueues() *fairqueue.Counters { return &h.fairQueues }

// newRing returns a ring for an address. disconnect reports that a listener that lags is disconnected.
func (h *Hub) newRing(name string) (_ *delivery.Ring, disconnect bool) {
	if a, err := address.Parse(name); err == nil {
		if s := h.o.Topics.Of(a); s != nil {
			declared, _ := h.o.Topics.DeclaredBounds(a)
			messages := cmp.Or(declared, max(s.Ring, cmp.Or(h.o.Limits.RingMessages, ring.DefaultCapacity)))
			return delivery.NewRing(messages, int(s.Bytes), &h.rings), s.OnLag == topology.Disconnect
		}
	}
	return delivery.NewRing(h.o.Limits.RingMessages, h.o.Limits.RingBytes, &h.rings), false
}

// fairQueueOptions returns the bounds of a fair queue for an address. The largest message fits.
func (h *Hub) fairQueueOptions(name string) fairqueue.Options {
	var messages, bytes int
	if a, err := address.Parse(name); err == nil {
		messages, bytes = h.o.Topics.DeclaredBounds(a)
	}
	limits := &h.o.Limits
	return fairqueue.Options{
		Budget:       max(cmp.Or(bytes, limits.RouteBytes, fairqueue.DefaultBudget), h.o.MaxPayload+maxFrameOverhead),
		PerPrincipal: cmp.Or(messages, limits.RouteMessages), Principals: limits.RoutePrincipals, Counters: &h.fairQueues,
	}
}

// frameOf encodes a delivery. All listeners share it, because it has no delivery id.
func frameOf(v *envelope.View, position uint64) []byte {
	d := envelope.Delivery{Position: position, Known: true}
	return v.AppendFrame(make([]byte, 0, v.FrameSize(d)), d)
}
