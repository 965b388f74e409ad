//go:build !unix

package server

import "net"

const pooledReads = false

func withPooledReads(c *conn) net.Conn { return c }
