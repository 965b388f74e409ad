package faultproxy

import (
	"bytes"
	"context"
	"io"
	"net"
	"sync"
	"time"
)

// link is one connection through the proxy.
type link struct {
	proxy  *Proxy
	client *net.TCPConn
	ctx    context.Context // done when the link is reset
	cancel context.CancelFunc
	idle   *time.Timer // resets the link after idles without traffic; may be nil
	idles  time.Duration
	tail   []byte // the client's last bytes, in which a marker may have begun

	mu     sync.Mutex
	server *net.TCPConn // nil until dialled
}

func newLink(p *Proxy, client *net.TCPConn) *link {
	l := &link{proxy: p, client: client}
	l.ctx, l.cancel = context.WithCancel(context.Background())
	return l
}

// reset aborts the link, and run cleans up. The caller holds the proxy's mutex.
func (l *link) reset() {
	l.cancel()
	abort(l.client)
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.server != nil {
		abort(l.server)
	}
	l.proxy.changed.Broadcast() // wakes goroutines that are blocked in a black hole
}

// run dials the target and copies bytes in both directions until both have ended.
func (l *link) run() {
	defer l.proxy.running.Done()
	defer func() {
		l.proxy.mu.Lock()
		defer l.proxy.mu.Unlock()
		l.reset()
		if l.idle != nil {
			l.idle.Stop()
		}
		delete(l.proxy.links, l)
	}()
	if !l.passable(up) {
		return
	}
	conn, err := new(net.Dialer).DialContext(l.ctx, "tcp", *l.proxy.target.Load())
	if err != nil {
		return
	}
	server := conn.(*net.TCPConn)
	l.mu.Lock()
	l.server = server
	l.mu.Unlock()
	if l.ctx.Err() != nil {
		abort(server) // reset ran during the dial and missed this connection
		return
	}
	ways := sync.WaitGroup{}
	ways.Go(func() { l.carry(up, server, l.client) })
	ways.Go(func() { l.carry(down, l.client, server) })
	ways.Wait()
}

// passable waits while the proxy is a black hole in a direction. It returns
// false if the link was reset.
func (l *link) passable(direction int) bool {
	l.proxy.mu.Lock()
	defer l.proxy.mu.Unlock()
	for l.proxy.hole[direction] && l.ctx.Err() == nil {
		l.proxy.changed.Wait()
	}
	return l.ctx.Err() == nil
}

// parcel is the result of one read and the time at which to forward it. A parcel without bytes
// marks EOF.
type parcel struct {
	bytes []byte
	due   time.Time
}

// carry copies bytes in one direction through a delay queue. The reader stamps each parcel, and the
// writer waits until it is due. The delays overlap, so latency does not reduce throughput.
func (l *link) carry(direction int, to, from *net.TCPConn) {
	// When the queue is full, the reader blocks and TCP applies backpressure. 4096 parcels of at
	// most 32 KiB hold about one second of a fast sender's traffic.
	line := make(chan parcel, 4096)
	reader := sync.WaitGroup{}
	reader.Go(func() {
		defer close(line)
		l.read(direction, from, line)
	})
	ok := l.write(direction, to, line)
	if !ok {
		l.proxy.mu.Lock()
		l.reset()
		l.proxy.mu.Unlock()
	}
	for range line { // the reader may be waiting for room
		continue
	}
	reader.Wait()
}

func (l *link) read(direction int, from io.Reader, line chan<- parcel) {
	buf := make([]byte, 32<<10)
	for l.passable(direction) { // a black hole lets only the pending read finish
		n, err := from.Read(buf)
		l.proxy.mu.Lock()
		if direction == up && l.proxy.marker != nil {
			l.findMarker(buf[:n])
		}
		due := time.Now().Add(l.proxy.delay[direction])
		l.proxy.mu.Unlock()
		if n > 0 {
			if l.idle != nil {
				l.idle.Reset(l.idles)
			}
			line <- parcel{bytes: append([]byte(nil), buf[:n]...), due: due}
		}
		if err == io.EOF {
			line <- parcel{due: due}
			return
		}
		if err != nil {
			l.proxy.mu.Lock()
			l.reset() // propagate the reset to the other side
			l.proxy.mu.Unlock()
			return
		}
	}
}

// findMarker implements [Proxy.HoldDownFrom]. The caller holds the proxy's mutex.
func (l *link) findMarker(sent []byte) {
	p := l.proxy
	l.tail = append(l.tail, sent...)
	if bytes.Contains(l.tail, p.marker) {
		p.hole[down], p.marker = true, nil
	}
	l.tail = l.tail[max(len(l.tail)-len(p.marker), 0):]
}

// write forwards each parcel when it is due. It returns false on failure.
func (l *link) write(direction int, to *net.TCPConn, line <-chan parcel) bool {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for p := range line {
		if wait := time.Until(p.due); wait > 0 {
			timer.Reset(wait)
			select {
			case <-timer.C:
			case <-l.ctx.Done():
				return false
			}
		}
		if !l.passable(direction) {
			return false
		}
		if p.bytes == nil {
			return to.CloseWrite() == nil
		}
		if _, err := to.Write(p.bytes); err != nil {
			return false
		}
	}
	return true
}
