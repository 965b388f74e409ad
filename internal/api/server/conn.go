package server

import (
	"context"
	"net"

	"google.golang.org/grpc/mem"

	"github.com/aether-gateway/gateway/internal/base/socket"
)

// listener wraps connections, so that a stream can distinguish a cancellation by the client from a
// lost connection.
type listener struct{ net.Listener }

func (l listener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	open, gone := context.WithCancel(context.Background())
	wrapped := &conn{Conn: socket.Wrap(c), remote: &remoteAddr{Addr: c.RemoteAddr(), open: open}, gone: gone}
	if ready, ok := wrapped.Conn.(socket.ReadyReader); ok {
		return &readyConn{wrapped, ready}, nil
	}
	return wrapped, nil
}

// conn records that it has ended, before gRPC cancels its streams.
type conn struct {
	net.Conn
	remote *remoteAddr
	gone   context.CancelFunc // ends remote.open
}

// remoteAddr is a peer's address with the state of its connection. gRPC puts it in the context of
// each stream.
type remoteAddr struct {
	net.Addr
	open context.Context // ends with the connection
}

func (c *conn) RemoteAddr() net.Addr { return c.remote }

func (c *conn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if err != nil {
		c.gone()
	}
	return n, err
}

func (c *conn) Close() error {
	c.gone()
	return c.Conn.Close()
}

// readyConn is a [conn] that lets gRPC wait for data without holding a read buffer.
type readyConn struct {
	*conn
	ready socket.ReadyReader
}

// ReadOnReady implements [socket.ReadyReader].
func (c *readyConn) ReadOnReady(size int, pool mem.BufferPool) (*[]byte, int, error) {
	buf, n, err := c.ready.ReadOnReady(size, pool)
	if err != nil {
		c.gone()
	}
	return buf, n, err
}
