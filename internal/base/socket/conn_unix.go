//go:build unix

package socket

import (
	"errors"
	"io"
	"net"
	"os"
	"sync"
	"syscall"

	"google.golang.org/grpc/mem"
)

// PooledReads reports whether [Wrap] returns a [ReadyReader] for a TCP connection.
const PooledReads = true

// conn is a TCP connection. It keeps the state of its current read and write, so that they allocate
// nothing.
type conn struct {
	net.Conn
	raw syscall.RawConn
	in  reading
	out writing
}

type reading struct {
	mu  sync.Mutex
	try func(fd uintptr) bool // attempt, bound once
	// The data goes into dst or, with a pool, into a buffer of that size.
	dst  []byte
	pool mem.BufferPool
	size int
	buf  *[]byte
	n    int
	err  error
}

type writing struct {
	mu    sync.Mutex
	try   func(fd uintptr) bool // attempt, bound once
	one   [1][]byte
	parts [][]byte // not yet written
	n     int
	err   error
}

// Wrap returns a connection that replaces c. It returns c unless that is a TCP connection.
func Wrap(c net.Conn) net.Conn {
	tcp, ok := c.(*net.TCPConn)
	if !ok {
		return c
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		return c
	}
	w := &conn{Conn: c, raw: raw}
	w.in.try, w.out.try = w.in.attempt, w.out.attempt
	return w
}

// Read implements [net.Conn].
func (c *conn) Read(p []byte) (int, error) {
	if len(p) == 0 {
		return 0, nil
	}
	_, n, err := c.read(p, 0, nil)
	return n, err
}

// ReadOnReady implements [ReadyReader].
func (c *conn) ReadOnReady(size int, pool mem.BufferPool) (*[]byte, int, error) {
	return c.read(nil, size, pool)
}

func (c *conn) read(dst []byte, size int, pool mem.BufferPool) (*[]byte, int, error) {
	r := &c.in
	r.mu.Lock()
	defer r.mu.Unlock()
	r.dst, r.size, r.pool, r.n = dst, size, pool, 0
	err := c.raw.Read(r.try)
	switch {
	case err != nil:
	case r.err != nil:
		err = c.failure("read", r.err)
	case r.n == 0:
		err = io.EOF
	}
	buf := r.buf
	r.dst, r.pool, r.buf, r.err = nil, nil, nil, nil
	return buf, r.n, err
}

// attempt reads once. It reports false if there is no data yet.
func (r *reading) attempt(fd uintptr) bool {
	if r.pool != nil {
		r.buf = r.pool.Get(r.size)
		r.dst = *r.buf
	}
	n, err := read(fd, r.dst)
	for errors.Is(err, syscall.EINTR) {
		n, err = read(fd, r.dst)
	}
	r.n = max(n, 0)
	if r.n == 0 && r.pool != nil {
		r.pool.Put(r.buf)
		r.buf, r.dst = nil, nil
	}
	if errors.Is(err, syscall.EAGAIN) {
		return false
	}
	r.err = err
	return true
}

// Write implements [net.Conn].
func (c *conn) Write(p []byte) (int, error) {
	c.out.mu.Lock()
	defer c.out.mu.Unlock()
	c.out.one[0] = p
	return c.write(c.out.one[:])
}

func (c *conn) writeAll(parts [][]byte) (int, error) {
	c.out.mu.Lock()
	defer c.out.mu.Unlock()
	return c.write(parts)
}

func (c *conn) write(parts [][]byte) (int, error) {
	w := &c.out
	w.parts, w.n = parts, 0
	err := c.raw.Write(w.try)
	if err == nil && w.err != nil {
		err = c.failure("write", w.err)
	}
	w.one[0], w.parts, w.err = nil, nil, nil
	return w.n, err
}

// attempt writes the parts. It reports false if the socket is full.
func (w *writing) attempt(fd uintptr) bool {
	for n := 0; w.advance(n); {
		var err error
		switch n, err = write(fd, w.parts); {
		case err == nil:
		case errors.Is(err, syscall.EINTR):
			n = 0
		case errors.Is(err, syscall.EAGAIN):
			return false
		default:
			w.err = err
			return true
		}
	}
	return true
}

// advance drops n written bytes, and reports whether more remain. The first part then has some.
func (w *writing) advance(n int) bool {
	w.n += n
	for ; len(w.parts) > 0; w.parts = w.parts[1:] {
		if n < len(w.parts[0]) {
			w.parts[0] = w.parts[0][n:]
			return true
		}
		n -= len(w.parts[0])
	}
	return false
}

// failure returns the error that package net would.
func (c *conn) failure(op string, err error) error {
	return &net.OpError{Op: op, Net: "tcp", Source: c.LocalAddr(), Addr: c.RemoteAddr(), Err: os.NewSyscallError(op, err)}
}
