package client

import (
	"slices"
	"sync"

	"google.golang.org/grpc"
)

// sessionsPerConnection stays well below the 100 streams that many proxies allow. Beyond a server's limit, a new
// stream would wait.
const sessionsPerConnection = 64

// Connections lets the clients of one process share gRPC connections; see [Options.Connections]. Each client keeps its
// own session, credential and flow control. The clients must have the same TLS, AllowPlaintext and DialOptions.
//
// The zero value is ready to use, and safe for concurrent use. A connection closes with its last session.
type Connections struct {
	mu     sync.Mutex
	usable []*connection
}

// connection is a gRPC connection with the number of its sessions, which the lock of its owner guards.
type connection struct {
	*grpc.ClientConn
	owner    *Connections
	addr     string
	sessions int
}

// take returns a connection to addr that has room for a session. [connection.release] must follow.
func (cs *Connections) take(addr string, o *Options) (*connection, error) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	for _, c := range cs.usable {
		if c.addr == addr && c.sessions < sessionsPerConnection {
			c.sessions++
			return c, nil
		}
	}
	conn, err := grpc.NewClient(addr, o.dialOptions(addr)...) // it does no I/O
	if err != nil {
		return nil, err
	}
	c := &connection{ClientConn: conn, owner: cs, addr: addr, sessions: 1}
	cs.usable = append(cs.usable, c)
	return c, nil
}

// release ends a session's use of the connection. After a failure, the connection gets no further sessions: it may be
// dead, or lead through a load balancer to a gateway that is stopping.
func (c *connection) release(failure error) {
	cs := c.owner
	cs.mu.Lock()
	c.sessions--
	unused := c.sessions == 0
	if unused || failure != nil {
		cs.usable = slices.DeleteFunc(cs.usable, func(other *connection) bool { return other == c })
	}
	cs.mu.Unlock()
	if unused {
		c.Close() //nolint:errcheck // nothing depends on it any more
	}
}
