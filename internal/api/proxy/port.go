package proxy

import (
	"slices"
	"sync/atomic"

	"google.golang.org/grpc/mem"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// Party describes the client behind a [Port].
type Party struct {
	// Address is where the client is reached; zero if it only calls.
	Address address.Address
	// Flow and Serves report that the client declared the extensions of package httpcall.
	Flow, Serves bool
	// Splices reports that the port's writer handles [Batch.Data].
	Splices bool
	// Workspaces are those that a service's credential covers.
	Workspaces acl.WorkspaceSet
	// Wake tells the port's writer to call [Port.Take]. It is required, and must not block.
	Wake func()
	// Overflow reports that the client does not read the errors of its calls, and must be
	// disconnected. It must not block. It may be nil.
	Overflow func()
}

// waker wakes the writer of a port.
type waker chan struct{}

func newWaker() waker { return make(waker, 1) }

func (w waker) wake() {
	select {
	case w <- struct{}{}:
	default:
	}
}

// Port is one party's side of its calls. The proxy's lock guards its state.
type Port struct {
	r *Service
	Party
	peer    bool        // the party is another gateway
	waiting atomic.Bool // the queue is not empty

	closed  bool
	calling map[string]*call // by the party's id
	serving map[string]*call // by the proxy's id
	served  uint64           // counts the calls that it has been given
	queue   []queued
	bytes   int
}

// queued is an encoded DownstreamMessage in a pooled buffer.
type queued struct {
	buf  *[]byte
	call *call // nil if the frame is an error, which is never dropped
	data int   // the body bytes of a chunk
	// spliced holds those bytes if buf has only the chunk's head.
	spliced mem.BufferSlice
}

// size returns the memory that the frame holds.
func (q queued) size() int {
	if q.spliced != nil {
		return cap(*q.buf) + q.data
	}
	return cap(*q.buf)
}

func (q queued) free() {
	bufpool.Frames.Put(q.buf)
	q.spliced.Free()
}

// Attach returns the port of a session. The caller must close it.
func (r *Service) Attach(party Party) *Port {
	p := &Port{r: r, Party: party}
	if !callable(party.Address) {
		return p
	}
	r.mu.Lock()
	defer r.unlock()
	r.targets[party.Address.String()] = p
	if party.Address.Prefix() == address.PrefixService && p.takesCalls() {
		impl := party.Address.Implementation()
		r.services[impl] = append(r.services[impl], p)
	}
	return p
}

// Activity returns the number of calls that the port serves now, and has been given so far.
func (p *Port) Activity() (open int, total uint64) {
	p.r.mu.Lock()
	defer p.r.unlock()
	return len(p.serving), p.served
}

// callable reports whether an address can be the target of a call.
func callable(a address.Address) bool {
	return a.Prefix() == address.PrefixService || a.Prefix() == address.PrefixAgent || a.Prefix() == address.PrefixUniqueTask
}

// takesCalls reports whether the client may serve HTTP. A client of the base protocol cannot say so.
func (p *Port) takesCalls() bool { return p.Serves || !p.Flow }

// SetWorkspaces records that a service's credential has been replaced.
func (p *Port) SetWorkspaces(set acl.WorkspaceSet) {
	p.r.mu.Lock()
	defer p.r.unlock()
	p.Workspaces = set
}

// Close ends the port's calls. It may be called twice.
func (p *Port) Close() {
	p.r.mu.Lock()
	defer p.r.unlock()
	p.close("the target disconnected")
}

// close is Close with the lock held. The callers of the port's party get the reason.
func (p *Port) close(reason string) {
	if p.closed {
		return
	}
	r := p.r
	p.closed = true
	if r.targets[p.Address.String()] == p {
		delete(r.targets, p.Address.String())
	}
	if impl := p.Address.Implementation(); p.Address.Prefix() == address.PrefixService {
		r.services[impl] = slices.DeleteFunc(r.services[impl], func(q *Port) bool { return q == p })
		if len(r.services[impl]) == 0 {
			delete(r.services, impl)
		}
	}
	p.drop(func(queued) bool { return true })
	for _, c := range p.calling {
		r.abandon(c, "the caller disconnected")
	}
	for _, c := range p.serving {
		r.fail(c, httpcall.Errorf(httpcall.Unavailable, "%s", reason))
	}
}

// push queues a frame and takes its buffer over. The lock is held.
func (p *Port) push(q queued) {
	if p.closed {
		q.free()
		return
	}
	if len(p.queue) == 0 {
		p.r.loaded[p] = struct{}{}
		p.waiting.Store(true)
		p.r.due = append(p.r.due, p.Wake)
	}
	p.queue = append(p.queue, q)
	p.charge(q.size())
}

func (p *Port) charge(bytes int) {
	p.bytes += bytes
	p.r.buffered += bytes
	if len(p.queue) == 0 {
		p.queue = nil
		p.waiting.Store(false)
		delete(p.r.loaded, p)
	}
}

// drop removes frames from the queue. The lock is held.
func (p *Port) drop(match func(queued) bool) {
	freed := 0
	p.queue = slices.DeleteFunc(p.queue, func(q queued) bool {
		if !match(q) {
			return false
		}
		freed += q.size()
		q.free()
		return true
	})
	p.charge(-freed)
}

// enforceBounds ends calls until p and the whole proxy are within their bounds. The lock is held.
func (r *Service) enforceBounds(p *Port) {
	limit := r.o.BufferBytes
	if p.peer {
		limit *= gatewayShare // it carries the calls of many sessions
	}
	for p.bytes > limit {
		p.shed()
	}
	for r.buffered > gatewayShare*r.o.BufferBytes {
		var fullest *Port
		for q := range r.loaded {
			if fullest == nil || q.bytes > fullest.bytes {
				fullest = q
			}
		}
		fullest.shed()
	}
}

// shed ends the call with the most bytes in the queue. If errors fill the queue, it closes the port.
func (p *Port) shed() {
	sizes := map[*call]int{}
	var largest *call
	for _, q := range p.queue {
		sizes[q.call] += q.size()
		if sizes[q.call] > sizes[largest] {
			largest = q.call
		}
	}
	if largest == nil {
		p.close("the target does not read")
		if p.Overflow != nil {
			p.r.due = append(p.r.due, p.Overflow)
		}
		return
	}
	err := httpcall.Errorf(httpcall.Unavailable, "the receiver is too slow: %d bytes of the call were buffered (proxy.buffer_bytes)", sizes[largest])
	p.drop(func(q queued) bool { return q.call == largest })
	switch {
	case !largest.ended:
		p.r.fail(largest, err)
	case p == largest.caller:
		p.pushError(largest.callerID, err) // the end of its response is lost
	}
}

// Batch holds the frames that a writer has taken. The zero value is empty.
type Batch struct {
	// Frames are encoded DownstreamMessages. They are valid until the next Take with the batch.
	Frames [][]byte
	// Data is the rest of the last frame, or nil.
	Data mem.BufferSlice
	bufs []*[]byte
}

// batchBytes is the size at which Take stops, so that a session's other frames get their turn.
const batchBytes = 64 << 10

// Take fills b with the next frames, and reports whether there are any. If not, the writer waits for
// [Party.Wake]. Without frames it takes no lock.
func (p *Port) Take(b *Batch) bool {
	for _, buf := range b.bufs {
		bufpool.Frames.Put(buf)
	}
	b.Data.Free()
	clear(b.bufs)
	clear(b.Frames)
	b.Frames, b.bufs, b.Data = b.Frames[:0], b.bufs[:0], nil
	if !p.waiting.Load() {
		return false
	}
	p.r.mu.Lock()
	defer p.r.unlock()
	for size := 0; len(p.queue) > 0 && size < batchBytes && b.Data == nil; {
		q := p.queue[0]
		p.queue[0] = queued{}
		p.queue = p.queue[1:]
		p.charge(-q.size())
		size += q.size()
		b.Frames, b.bufs, b.Data = append(b.Frames, *q.buf), append(b.bufs, q.buf), q.spliced
		if q.data > 0 && !p.Flow {
			p.r.creditFor(p, q)
		}
	}
	return len(b.Frames) > 0
}
