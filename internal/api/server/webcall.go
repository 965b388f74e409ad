package server

import (
	"context"
	"net"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/auth"
)

// webCall describes the HTTP request behind a gRPC-Web call. It travels in the call's context.
type webCall struct {
	http1   bool
	proxied bool // the request has a forwarding header
	// localHost reports that the Host header is a name that only this machine can have.
	localHost bool
	// written counts the bytes of the response that the connection has taken.
	written *atomic.Int64
}

type webCallKey struct{}

// webCallOf returns nil for a call on the gRPC port.
func webCallOf(ctx context.Context) *webCall {
	c, _ := ctx.Value(webCallKey{}).(*webCall)
	return c
}

// localHost reports whether a Host header can only refer to this machine.
func localHost(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	host = strings.ToLower(strings.Trim(host, "[]"))
	return auth.IsLoopback(host) || strings.HasSuffix(host, ".localhost")
}

// webCalls counts the gRPC-Web calls in flight. The zero value is ready to use.
type webCalls struct {
	mu       sync.Mutex
	active   int
	draining bool
	idle     chan struct{} // created by drain, and closed when active reaches 0
}

// begin counts a new call. It reports false after drain has started.
func (c *webCalls) begin() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.draining {
		return false
	}
	c.active++
	return true
}

func (c *webCalls) end() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.active--
	if c.active == 0 && c.idle != nil {
		close(c.idle)
		c.idle = nil
	}
}

// drain rejects new calls, and waits until the active ones or ctx have ended.
func (c *webCalls) drain(ctx context.Context) {
	c.mu.Lock()
	c.draining = true
	idle := c.idle
	if c.active > 0 && idle == nil {
		idle = make(chan struct{})
		c.idle = idle
	}
	c.mu.Unlock()
	if idle == nil {
		return
	}
	select {
	case <-idle:
	case <-ctx.Done():
	}
}
