package app

import (
	"net"

	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
)

// directAddress returns where other gateways reach the HTTP port, or "". If the port listens on every
// interface, that is the one towards Redis.
func (g *running) directAddress() string {
	listening, _ := g.httpAddr.(*net.TCPAddr)
	leases, _ := g.backend.presence.(*redis.Presence)
	if listening == nil || leases == nil {
		return ""
	}
	address := *listening
	if address.IP.IsUnspecified() {
		address.IP = leases.LocalIP()
	}
	if address.IP == nil {
		return ""
	}
	return address.String()
}
