package cli

import (
	"net"
	"net/http"
	"strings"

	"github.com/aether-gateway/gateway/internal/cluster/direct"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
)

// mountDirect lets other gateways connect to the HTTP port. A direct connection replaces the path
// through Redis, so it must not be in plain text where that path is encrypted.
func (g *running) mountDirect(services map[string]http.Handler) {
	url := strings.ToLower(g.cfg.Redis.URL)
	if !g.cfg.Proxy.Direct || url == "" || strings.HasPrefix(url, "rediss:") && g.tls == nil {
		return
	}
	g.direct = direct.New(direct.Options{Address: g.directAddress, TLS: g.tls != nil, Logger: g.log})
	services[direct.Path] = g.direct
}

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
