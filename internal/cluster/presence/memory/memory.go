// Package memory runs the Redis driver of presence without a network, for tests of several gateways
// in virtual time (package synctest).
//
// The driver, its timings and its Lua scripts are the product's. Only the Redis server is replaced:
// [Server] implements the commands that the driver uses, and starts no goroutine. The package is not
// part of the released program.
package memory

import (
	"context"
	"errors"
	"net"
	"strconv"
	"sync"

	goredis "github.com/redis/go-redis/v9"

	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
)

// poolSize is so large that no call waits for a connection. The client library keeps the timers of
// such waits in a global pool, and a timer must not pass from one bubble to another.
const poolSize = 1024

// Server stands in for the Redis server of one deployment. Create it inside the bubble that uses it.
// Its methods may be called concurrently.
type Server struct {
	// mu guards the server, its gateways' faults and its connections. Commands run one at a time.
	mu      sync.Mutex
	run     int // counts the restarts
	keys    map[string]*entry
	conns   map[*conn]struct{}
	scripts *interpreter
}

// NewServer returns a server whose grace period is over, so gateways grant leases as soon as they
// have started.
func NewServer() *Server {
	s := &Server{keys: map[string]*entry{}, conns: map[*conn]struct{}{}}
	s.scripts = newInterpreter(s.call)
	s.call([]string{"HSET", "{aether}:0:inc", "id", "aged", "run", s.runID(), "until", "0"})
	return s
}

func (s *Server) runID() string { return strconv.Itoa(s.run) }

// Restart discards all data and ends all subscriptions, like a restart of Redis without persistence.
func (s *Server) Restart() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.run++
	clear(s.keys)
	for c := range s.conns {
		if len(c.channels) > 0 {
			c.end()
		}
	}
}

// Gateway is the presence of one gateway, with the faults of its link to the server.
type Gateway struct {
	*redis.Presence
	server *Server

	cut, killed, losesNotices bool
}

// Gateway returns the presence of one more gateway, which has not started yet. The options need
// only Instance; a whole gateway also sets ID to its boot id.
func (s *Server) Gateway(o redis.Options) (*Gateway, error) {
	g := &Gateway{server: s}
	o.URL = "redis://memory.invalid:6379"
	o.Tune = func(o *goredis.Options) {
		o.Dialer, o.PoolSize, o.MaxActiveConns = g.dial, poolSize, 0
		o.ReadBufferSize, o.WriteBufferSize = 4096, 4096
	}
	var err error
	g.Presence, err = redis.New(o)
	if err != nil {
		return nil, err
	}
	return g, nil
}

var errKilled = errors.New("memory: the gateway was killed")

func (g *Gateway) dial(context.Context, string, string) (net.Conn, error) {
	s := g.server
	s.mu.Lock()
	defer s.mu.Unlock()
	if g.killed {
		return nil, errKilled
	}
	c := &conn{gateway: g, wake: make(chan struct{}, 1)}
	s.conns[c] = struct{}{}
	return c, nil
}

// CutOff silently discards all traffic between the gateway and the server, so calls time out.
func (g *Gateway) CutOff() {
	g.server.mu.Lock()
	defer g.server.mu.Unlock()
	g.cut = true
}

// Restore ends a [Gateway.CutOff]. It resets the connections that have lost data.
func (g *Gateway) Restore() {
	g.server.mu.Lock()
	defer g.server.mu.Unlock()
	g.cut = false
	for c := range g.server.conns {
		if c.gateway == g && c.damaged {
			c.end()
		}
	}
}

// Kill ends the gateway's connections permanently, so its leases stay until they expire. The caller
// still calls Close to stop the goroutines; the server does not notice that.
func (g *Gateway) Kill() {
	g.server.mu.Lock()
	defer g.server.mu.Unlock()
	g.killed = true
	for c := range g.server.conns {
		if c.gateway == g {
			c.end()
		}
	}
}

// Close ends the connections of a gateway that is cut off before it closes the driver. The Redis
// client holds a mutex while it connects, and a wait for that mutex would stop a virtual clock.
func (g *Gateway) Close(ctx context.Context) error {
	g.server.mu.Lock()
	cut := g.cut
	g.server.mu.Unlock()
	if cut {
		g.Kill()
	}
	return g.Presence.Close(ctx)
}

// LoseNotices sets whether the notices to this gateway are lost, including requests to hand a
// session over. Heartbeats and changes of the directory still pass.
func (g *Gateway) LoseNotices(lose bool) {
	g.server.mu.Lock()
	defer g.server.mu.Unlock()
	g.losesNotices = lose
}
