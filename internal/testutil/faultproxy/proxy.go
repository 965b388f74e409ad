package faultproxy

import (
	"errors"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// Proxy forwards connections to one target. Its methods may be called from any
// goroutine. All faults are off at first.
type Proxy struct {
	listener net.Listener
	target   atomic.Pointer[string]

	mu       sync.Mutex
	changed  *sync.Cond // broadcast when a fault is switched or a link ends
	closed   bool
	refuse   bool
	hole     [2]bool          // by direction
	delay    [2]time.Duration // by direction
	idle     time.Duration    // 0: no idle timeout
	links    map[*link]struct{}
	accepted int
	marker   []byte // see HoldDownFrom; nil if none is awaited

	running sync.WaitGroup // accept loop and links
}

// The directions of a connection.
const (
	up   = 0 // from the client to the target
	down = 1 // from the target to the client
)

// New starts a proxy for target ("host:port"), which need not be up yet. It is
// closed when the test ends.
func New(tb testing.TB, target string) *Proxy {
	tb.Helper()
	listener, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		tb.Fatalf("faultproxy: %v", err)
	}
	p := &Proxy{listener: listener, links: make(map[*link]struct{})}
	p.Redirect(target)
	p.changed = sync.NewCond(&p.mu)
	p.running.Add(1)
	go p.accept()
	tb.Cleanup(p.Close)
	return p
}

// Addr returns the address that clients dial, "127.0.0.1:port".
func (p *Proxy) Addr() string { return p.listener.Addr().String() }

// Redirect sends new connections to another target, as a changed DNS name does.
func (p *Proxy) Redirect(target string) { p.target.Store(&target) }

// Port returns the port of Addr.
func (p *Proxy) Port() int { return p.listener.Addr().(*net.TCPAddr).Port }

// Cut resets both sides of all open connections. Data in flight is lost. The proxy still accepts
// new connections.
func (p *Proxy) Cut() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for l := range p.links {
		l.reset()
	}
}

// Refuse sets whether the proxy resets each new connection immediately. Open connections are not
// affected.
func (p *Proxy) Refuse(on bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.refuse = on
}

// Blackhole sets whether the proxy stops forwarding in both directions, EOF included. Connections
// stay open, and new ones are accepted. Data queues up to the size of the TCP buffers, and is
// forwarded when the fault is switched off.
func (p *Proxy) Blackhole(on bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.hole = [2]bool{on, on}
	p.changed.Broadcast()
}

// HoldDown is Blackhole for the direction from the target to the clients only:
// requests arrive, and their responses wait until the fault is switched off.
func (p *Proxy) HoldDown(on bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.hole[down] = on
	p.changed.Broadcast()
}

// HoldDownFrom switches HoldDown on when a client sends marker, before the target gets it. So earlier requests get
// their responses, and the one with the marker does not.
func (p *Proxy) HoldDownFrom(marker string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.marker = []byte(marker)
}

// HoldsDown reports whether the responses wait.
func (p *Proxy) HoldsDown() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.hole[down]
}

// DelayUp adds latency d from the clients to the target; 0 removes it. Order and throughput are not
// affected. Data in flight keeps its old delay, and later data does not overtake it.
func (p *Proxy) DelayUp(d time.Duration) { p.setDelay(up, d) }

// DelayDown is like [Proxy.DelayUp] for the direction from the target to the clients.
func (p *Proxy) DelayDown(d time.Duration) { p.setDelay(down, d) }

func (p *Proxy) setDelay(direction int, d time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.delay[direction] = d
}

// Idle makes the proxy reset a connection after d without traffic in either direction, as a
// middlebox does; 0 disables the timeout. It applies only to later connections.
func (p *Proxy) Idle(d time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.idle = d
}

// Count returns the number of open connections.
func (p *Proxy) Count() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.links)
}

// Accepted returns the total number of connections so far, refused ones included.
func (p *Proxy) Accepted() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.accepted
}

// Close ends the proxy and all its connections, and waits for its goroutines.
// A second call does nothing.
func (p *Proxy) Close() {
	p.mu.Lock()
	p.closed = true
	p.changed.Broadcast()
	for l := range p.links {
		l.reset()
	}
	p.mu.Unlock()
	p.listener.Close()
	p.running.Wait()
}

func (p *Proxy) accept() {
	defer p.running.Done()
	for {
		conn, err := p.listener.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil { // out of descriptors, or the client has disconnected
			time.Sleep(time.Millisecond)
			continue
		}
		p.begin(conn.(*net.TCPConn))
	}
}

func (p *Proxy) begin(client *net.TCPConn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.accepted++
	if p.refuse || p.closed {
		abort(client)
		return
	}
	l := newLink(p, client)
	if p.idle > 0 {
		l.idle = time.AfterFunc(p.idle, func() {
			p.mu.Lock()
			defer p.mu.Unlock()
			l.reset()
		})
		l.idles = p.idle
	}
	p.links[l] = struct{}{}
	p.running.Add(1)
	go l.run()
}

// abort closes a connection with RST instead of FIN.
func abort(conn *net.TCPConn) {
	_ = conn.SetLinger(0)
	_ = conn.Close()
}
