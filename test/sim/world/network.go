package world

import (
	"context"
	"errors"
	"io"
	"maps"
	"net"
	"os"
	"slices"
	"sync"
	"time"
)

// Latency is the time that bytes take from a client to a gateway, or back.
const Latency = 500 * time.Microsecond

// socketBuffer is the number of unread bytes at which a write blocks.
const socketBuffer = 256 << 10

var (
	errRefused = errors.New("connection refused")
	errReset   = errors.New("connection reset by peer")
)

// node is the network interface of one process.
type node struct {
	addr *net.TCPAddr
	// link holds back all bytes from and to the process, and the ends of its connections.
	link gate

	mu    sync.Mutex
	conns map[*conn]struct{}
	down  bool
}

func newNode(addr *net.TCPAddr) *node { return &node{addr: addr, conns: map[*conn]struct{}{}} }

// closeAll closes the process's connections. If final is set, it gets no new ones.
func (n *node) closeAll(final bool) {
	n.mu.Lock()
	n.down = n.down || final
	conns := n.conns
	n.conns = map[*conn]struct{}{}
	n.mu.Unlock()
	for c := range conns {
		c.abort()
	}
}

// closeTo closes the process's connections to one peer.
func (n *node) closeTo(peer *node) {
	n.mu.Lock()
	conns := maps.Clone(n.conns)
	n.mu.Unlock()
	for c := range conns {
		if c.peer == peer {
			c.abort()
		}
	}
}

// attach returns the process's end of a connection, or nil if the process has ended.
func (n *node) attach(peer *node, in, out *pipe) *conn {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.down {
		return nil
	}
	c := &conn{own: n, peer: peer, in: in, out: out}
	n.conns[c] = struct{}{}
	return c
}

// listener is the gRPC port of one gateway process.
type listener struct {
	*node
	accepted chan net.Conn
	once     sync.Once
	closed   chan struct{}
}

func newListener(n *node) *listener {
	return &listener{node: n, accepted: make(chan net.Conn), closed: make(chan struct{})}
}

// Accept implements [net.Listener].
func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.accepted:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// Close implements [net.Listener].
func (l *listener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}

// Addr implements [net.Listener].
func (l *listener) Addr() net.Addr { return l.addr }

// dial connects a process to l, which is nil if no process has the port.
func (n *node) dial(ctx context.Context, l *listener) (net.Conn, error) {
	if !n.link.pass(ctx.Done()) || l != nil && !l.link.pass(ctx.Done()) || !Sleep(ctx, 2*Latency) {
		return nil, ctx.Err()
	}
	if l == nil {
		return nil, errRefused
	}
	up, down := &pipe{}, &pipe{}
	near, far := n.attach(l.node, down, up), l.attach(n, up, down)
	if near != nil && far != nil {
		select {
		case l.accepted <- far:
			return near, nil
		case <-l.closed:
		case <-ctx.Done():
		}
	}
	for _, c := range []*conn{near, far} {
		if c != nil {
			c.abort()
		}
	}
	return nil, errRefused
}

// segment is the data of one write, or the end of the stream if err is set.
type segment struct {
	due  time.Time
	data []byte
	err  error
}

// pipe is one direction of a connection.
type pipe struct {
	changed signal

	mu       sync.Mutex
	segments []segment
	buffered int
	// The writer's and the reader's end are closed.
	writerGone, readerGone bool
	readBy, writeBy        time.Time // deadlines
}

func (p *pipe) change(f func()) {
	p.mu.Lock()
	f()
	p.mu.Unlock()
	p.changed.raise()
}

// conn is one end of a connection.
type conn struct {
	own, peer *node
	in, out   *pipe
}

// held returns nil if traffic flows, and otherwise a channel that closes when it may flow again.
func (c *conn) held() <-chan struct{} {
	if opened := c.own.link.held(); opened != nil {
		return opened
	}
	return c.peer.link.held()
}

// Read implements [net.Conn].
func (c *conn) Read(b []byte) (int, error) {
	for p := c.in; ; {
		changed, held, now := p.changed.next(), c.held(), time.Now()
		p.mu.Lock()
		gone, until := p.readerGone, p.readBy
		late := !until.IsZero() && !now.Before(until)
		var n int
		var err error
		if !gone && !late && held == nil {
			n, err = p.take(b, now)
			if len(p.segments) > 0 && (until.IsZero() || p.segments[0].due.Before(until)) {
				until = p.segments[0].due
			}
		}
		p.mu.Unlock()
		switch {
		case gone:
			return 0, net.ErrClosed
		case late:
			return 0, os.ErrDeadlineExceeded
		case n > 0:
			p.changed.raise()
			return n, nil
		case err != nil:
			return 0, err
		}
		await(changed, held, until)
	}
}

// take moves the bytes that have arrived into b. The caller holds mu.
func (p *pipe) take(b []byte, now time.Time) (n int, err error) {
	for n < len(b) && len(p.segments) > 0 && !now.Before(p.segments[0].due) {
		s := &p.segments[0]
		if s.err != nil {
			return n, s.err
		}
		k := copy(b[n:], s.data)
		n, s.data, p.buffered = n+k, s.data[k:], p.buffered-k
		if len(s.data) == 0 {
			p.segments = p.segments[1:]
		}
	}
	return n, nil
}

// Write implements [net.Conn].
func (c *conn) Write(b []byte) (int, error) {
	for p := c.out; ; {
		changed, held := p.changed.next(), c.held()
		p.mu.Lock()
		gone, refused, until, room := p.writerGone, p.readerGone && held == nil, p.writeBy, p.buffered < socketBuffer
		late := !until.IsZero() && !time.Now().Before(until)
		if room && !gone && !refused && !late {
			p.segments = append(p.segments, segment{due: time.Now().Add(Latency), data: slices.Clone(b)})
			p.buffered += len(b)
		}
		p.mu.Unlock()
		switch {
		case gone:
			return 0, net.ErrClosed
		case refused:
			return 0, errReset
		case late:
			return 0, os.ErrDeadlineExceeded
		case room:
			p.changed.raise()
			return len(b), nil
		}
		await(changed, held, until)
	}
}

// await waits for one of two channels, or for a time unless it is zero.
func await(a, b <-chan struct{}, until time.Time) {
	var expired <-chan time.Time
	if !until.IsZero() {
		timer := time.NewTimer(time.Until(until))
		defer timer.Stop()
		expired = timer.C
	}
	select {
	case <-a:
	case <-b:
	case <-expired:
	}
}

// Close implements [net.Conn]. The peer reads what was written, and then the end.
func (c *conn) Close() error {
	c.end(io.EOF)
	return nil
}

// abort resets the connection. The bytes in flight are lost.
func (c *conn) abort() { c.end(errReset) }

func (c *conn) end(how error) {
	c.in.change(func() { c.in.readerGone = true })
	c.out.change(func() {
		if c.out.writerGone {
			return
		}
		if !errors.Is(how, io.EOF) {
			c.out.segments, c.out.buffered = nil, 0
		}
		c.out.writerGone = true
		c.out.segments = append(c.out.segments, segment{due: time.Now().Add(Latency), err: how})
	})
	c.own.mu.Lock()
	defer c.own.mu.Unlock()
	delete(c.own.conns, c)
}

// LocalAddr implements [net.Conn].
func (c *conn) LocalAddr() net.Addr { return c.own.addr }

// RemoteAddr implements [net.Conn].
func (c *conn) RemoteAddr() net.Addr { return c.peer.addr }

// SetDeadline implements [net.Conn].
func (c *conn) SetDeadline(t time.Time) error {
	return errors.Join(c.SetReadDeadline(t), c.SetWriteDeadline(t))
}

// SetReadDeadline implements [net.Conn].
func (c *conn) SetReadDeadline(t time.Time) error {
	c.in.change(func() { c.in.readBy = t })
	return nil
}

// SetWriteDeadline implements [net.Conn].
func (c *conn) SetWriteDeadline(t time.Time) error {
	c.out.change(func() { c.out.writeBy = t })
	return nil
}
