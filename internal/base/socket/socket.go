package socket

import (
	"net"

	"google.golang.org/grpc/mem"
)

// ReadyReader is a connection that holds a read buffer only while it has data. gRPC uses the method.
type ReadyReader interface {
	// ReadOnReady waits for data, and only then takes a buffer from the pool.
	ReadOnReady(size int, pool mem.BufferPool) (buf *[]byte, n int, err error)
}

// WriteAll writes several buffers, in one system call if the connection can. It changes parts.
func WriteAll(c net.Conn, parts [][]byte) error {
	if w, ok := c.(interface{ writeAll([][]byte) (int, error) }); ok {
		_, err := w.writeAll(parts)
		return err
	}
	_, err := (*net.Buffers)(&parts).WriteTo(c)
	return err
}
