//go:build !unix

package socket

import "net"

// PooledReads reports whether [Wrap] returns a [ReadyReader] for a TCP connection.
const PooledReads = false

// Wrap returns c.
func Wrap(c net.Conn) net.Conn { return c }
