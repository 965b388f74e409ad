package proxy

import (
	"encoding/binary"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

const (
	linkKind = "proxy.link"
	// linkWindow bounds the unacknowledged bytes of a link. Notices share one connection with the
	// leases, and Redis closes a connection whose output buffer exceeds 8 MiB for long.
	linkWindow = 2 << 20
	// packetCost is the least that a packet counts against the window. It keeps the packets in
	// flight below the bounds of the notice queues.
	packetCost = 2 << 10
	// maxSilentSweeps is the number of sweeps without a packet after which a link is broken.
	maxSilentSweeps = int32(2 * presence.TTL / sweepInterval)
	// maxRecord bounds one frame on a link.
	maxRecord = 8 << 20
)

// link is an ordered byte stream to another gateway, over notices. It carries DownstreamMessages,
// each after its length. Notices may be lost, and a link never resends: like a TCP connection, it
// breaks instead, and all its calls fail. A link with a higher epoch replaces it.
type link struct {
	port    *Port
	gateway string
	epoch   uint64

	peerEpoch atomic.Uint64 // 0 until the first packet
	received  atomic.Uint64 // the position in the peer's stream
	acked     atomic.Uint64 // the position in our stream that the peer has reported
	silent    atomic.Int32  // sweeps since the last packet
	partial   []byte        // the start of a record; only onPacket uses it

	mu       sync.Mutex // orders the packets; taken before the proxy's lock
	sent     uint64     // the position in our stream
	reported uint64     // the last value of received that was sent
	batch    Batch
	next     int // the first frame of batch that is not completely sent
	offset   int // in that frame; 0 before its length is sent
}

// packet is the header of a notice. A position counts the cost of the packets before it.
type packet struct {
	epoch, peerEpoch uint64
	position, ack    uint64
}

const packetHeader = 32

func (h packet) put(b []byte) {
	for i, v := range [...]uint64{h.epoch, h.peerEpoch, h.position, h.ack} {
		binary.BigEndian.PutUint64(b[8*i:], v)
	}
}

func parsePacket(b []byte) (h packet, data []byte, ok bool) {
	if len(b) < packetHeader {
		return h, nil, false
	}
	at := func(i int) uint64 { return binary.BigEndian.Uint64(b[8*i:]) }
	return packet{at(0), at(1), at(2), at(3)}, b[packetHeader:], true
}

func cost(data int) uint64 {
	if data == 0 {
		return 0
	}
	return uint64(max(data, packetCost))
}

// linkTo returns the link to a gateway, and creates it if necessary. The lock is held.
func (r *Service) linkTo(gateway string) *link {
	if l := r.links[gateway]; l != nil && !l.port.closed {
		return l
	}
	r.lastEpoch++
	l := &link{gateway: gateway, epoch: r.lastEpoch}
	l.port = &Port{r: r, peer: true, Party: Party{Flow: true, Wake: func() { l.flush(false) }}}
	r.links[gateway] = l
	return l
}

// breakLink fails the calls of a link. The lock is held.
func (r *Service) breakLink(l *link, why string) {
	if calls := len(l.port.calling) + len(l.port.serving); calls > 0 {
		r.o.Logger.Warn("the link to a gateway broke; its HTTP calls failed", "gateway", l.gateway, "reason", why, "calls", calls)
	}
	l.port.close("the link to the target's gateway broke: " + why)
}

// flush sends the queued frames as far as the window allows. With always, it sends a packet even
// without data.
func (l *link) flush(always bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	buf := bufpool.Frames.Get(presence.MaxNotice)
	defer bufpool.Frames.Put(buf)
	for {
		b := (*buf)[:packetHeader]
		if l.sent-l.acked.Load() < linkWindow {
			b = l.fill(b)
		}
		received := l.received.Load()
		if len(b) == packetHeader && !always && received-l.reported < linkWindow/4 {
			return
		}
		packet{epoch: l.epoch, peerEpoch: l.peerEpoch.Load(), position: l.sent, ack: received}.put(b)
		l.sent, l.reported, always = l.sent+cost(len(b)-packetHeader), received, false
		// The peer sees a packet that was not taken as a gap, and breaks the link.
		_ = l.port.r.o.Network.Send(l.gateway, linkKind, b)
	}
}

// fill appends queued frames to a packet until it is full. l.mu is held.
func (l *link) fill(b []byte) []byte {
	for len(b)+binary.MaxVarintLen32 < presence.MaxNotice {
		if l.next == len(l.batch.Frames) {
			l.next = 0
			if !l.port.Take(&l.batch) {
				break
			}
		}
		frame := l.batch.Frames[l.next]
		if l.offset == 0 {
			b = binary.AppendUvarint(b, uint64(len(frame)))
		}
		n := min(len(frame)-l.offset, presence.MaxNotice-len(b))
		b = append(b, frame[l.offset:l.offset+n]...)
		l.offset += n
		if l.offset == len(frame) {
			l.next, l.offset = l.next+1, 0
		}
	}
	return b
}

// onPacket handles a notice of another gateway. One goroutine calls it.
func (r *Service) onPacket(n presence.Notice) {
	h, data, ok := parsePacket(n.Payload)
	if !ok {
		return
	}
	l, fresh, inOrder := r.accept(n.From, h)
	if inOrder {
		l.silent.Store(0)
		l.acked.Store(h.ack)
		l.received.Add(cost(len(data)))
		if !l.consume(data) {
			r.mu.Lock()
			r.breakLink(l, "a frame was malformed")
			r.unlock()
		}
	}
	l.flush(fresh)
}

// accept returns the current link to a packet's sender. fresh reports that the link is new, so that
// the peer must learn its epoch. inOrder reports that the packet is the link's next one.
func (r *Service) accept(from string, h packet) (l *link, fresh, inOrder bool) {
	r.mu.Lock()
	defer r.unlock()
	before := r.links[from]
	l = r.linkTo(from)
	known := l.peerEpoch.Load()
	if h.peerEpoch != 0 && h.peerEpoch != l.epoch || h.epoch < known {
		return l, l != before, false // it belongs to a broken link
	}
	if known != 0 && h.epoch > known {
		r.breakLink(l, "the other gateway reset it")
		if l = r.linkTo(from); h.peerEpoch != 0 {
			return l, true, false // the peer's link has seen ours, and must be replaced too
		}
	}
	if h.position != l.received.Load() {
		r.breakLink(l, "a notice was lost")
		return r.linkTo(from), true, false
	}
	l.peerEpoch.Store(h.epoch)
	return l, l != before, true
}

// consume handles the records that data completes. It reports false if one is malformed.
func (l *link) consume(data []byte) bool {
	if len(l.partial) > 0 {
		l.partial = append(l.partial, data...)
		data = l.partial
	}
	whole := len(data)
	for {
		size, n := binary.Uvarint(data)
		if n < 0 || size > maxRecord {
			return false
		}
		if n == 0 || len(data)-n < int(size) {
			break
		}
		if !l.port.fromPeer(data[n : n+int(size)]) {
			return false
		}
		data = data[n+int(size):]
	}
	if len(data) != whole || len(l.partial) == 0 {
		l.partial = append(l.partial[:0], data...)
	}
	return true
}

// checkLinks breaks the links to dead or silent gateways, and sends a heartbeat on the others. The
// heartbeat shows the peer whether the last packets were lost.
func (r *Service) checkLinks() {
	live, certain := r.o.Network.Instances()
	r.mu.Lock()
	defer r.unlock()
	for id, l := range r.links {
		silent := l.silent.Add(1)
		// The directory may not list a new gateway yet, so its packets count as well.
		if certain && silent > 2 && !slices.ContainsFunc(live, func(i presence.Instance) bool { return i.ID == id }) {
			r.breakLink(l, "the gateway is down")
			delete(r.links, id)
			continue
		}
		if silent > maxSilentSweeps {
			r.breakLink(l, "the gateway does not respond")
		}
		current := r.linkTo(id)
		r.due = append(r.due, func() { current.flush(true) })
	}
}
