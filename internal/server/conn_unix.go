//go:build unix

package server

import (
	"io"
	"net"
	"os"
	"syscall"

	"google.golang.org/grpc/mem"
)

// pooledReads reports whether a plain TCP connection holds a read buffer only while it has data.
const pooledReads = true

// readyConn is a TCP connection that offers gRPC ReadOnReady. gRPC has that for a bare TCP
// connection, but not for one that [conn] wraps.
type readyConn struct {
	*conn
	raw  syscall.RawConn
	read func(fd uintptr) bool // try, bound once

	// The state of the current read.
	size int
	pool mem.BufferPool
	buf  *[]byte
	n    int
	err  error
}

// withPooledReads returns c, as a [readyConn] if it is a TCP connection.
func withPooledReads(c *conn) net.Conn {
	tcp, ok := c.Conn.(*net.TCPConn)
	if !ok {
		return c
	}
	raw, err := tcp.SyscallConn()
	if err != nil {
		return c
	}
	r := &readyConn{conn: c, raw: raw}
	r.read = r.try
	return r
}

// ReadOnReady waits for data, and only then takes a buffer from the pool.
func (c *readyConn) ReadOnReady(size int, pool mem.BufferPool) (*[]byte, int, error) {
	c.size, c.pool = size, pool
	err := c.raw.Read(c.read)
	if err == nil {
		err = c.err
	}
	buf := c.buf
	c.buf, c.pool, c.err = nil, nil, nil
	if err != nil {
		c.remote.gone.Store(true)
		return nil, 0, err
	}
	return buf, c.n, nil
}

// try reads once. It reports false if there is no data yet.
func (c *readyConn) try(fd uintptr) bool {
	buf := c.pool.Get(c.size)
	n, err := syscall.Read(int(fd), *buf)
	for err == syscall.EINTR {
		n, err = syscall.Read(int(fd), *buf)
	}
	if n > 0 {
		c.buf, c.n = buf, n
		return true
	}
	c.pool.Put(buf)
	switch err {
	case syscall.EAGAIN:
		return false
	case nil:
		c.err = io.EOF
	default:
		c.err = os.NewSyscallError("read", err)
	}
	return true
}
