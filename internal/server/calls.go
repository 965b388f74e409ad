package server

import (
	"context"
	"net"
	"strings"
	"sync"

	"github.com/aether-gateway/gateway/internal/auth"
)

// call is what the HTTP port knows of a call. Its gRPC side finds it in the
// call's context.
type call struct {
	http1   bool
	proxied bool // a proxy names itself
	// localHost says that the caller called this machine by a name that no other
	// can have.
	localHost bool
}

type callKey struct{}

// callOf returns nil for a call of the gRPC port.
func callOf(ctx context.Context) *call {
	c, _ := ctx.Value(callKey{}).(*call)
	return c
}

// localHost reports whether a Host header names this machine only.
func localHost(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	host = strings.ToLower(strings.Trim(host, "[]"))
	return auth.IsLoopback(host) || strings.HasSuffix(host, ".localhost")
}

// calls counts the calls of the HTTP port that are on. The zero value is ready.
type calls struct {
	mu       sync.Mutex
	on       int
	draining bool
	none     chan struct{} // closed when none is on, for who waits for that
}

// begin reports false if no more are taken.
func (c *calls) begin() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.draining {
		return false
	}
	c.on++
	return true
}

func (c *calls) end() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.on--
	if c.on == 0 && c.none != nil {
		close(c.none)
		c.none = nil
	}
}

// drain takes no more calls and waits for those that are on until ctx ends.
func (c *calls) drain(ctx context.Context) {
	c.mu.Lock()
	c.draining = true
	none := c.none
	if c.on > 0 && none == nil {
		none = make(chan struct{})
		c.none = none
	}
	c.mu.Unlock()
	if none == nil {
		return
	}
	select {
	case <-none:
	case <-ctx.Done():
	}
}
