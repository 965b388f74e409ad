package app

import (
	"net"
	"strings"

	"github.com/aether-gateway/gateway/internal/api/console"
)

// WebURL returns the URL of a gateway that listens at httpAddr, for a client that reached it at
// addr.
func WebURL(httpAddr, addr string, tls bool) string {
	scheme := "http"
	if tls {
		scheme = "https"
	}
	host, port, err := net.SplitHostPort(httpAddr)
	if err != nil {
		return scheme + "://" + httpAddr
	}
	if ip := net.ParseIP(host); host == "" || ip != nil && ip.IsUnspecified() {
		addr, _, _ = strings.Cut(addr, ",")
		if host, _, err = net.SplitHostPort(addr); err != nil || strings.Contains(addr, "/") {
			host = "127.0.0.1"
		}
	}
	return scheme + "://" + net.JoinHostPort(host, port)
}

// consoleAccess implements [admin.Console].
type consoleAccess struct {
	codes     *console.Codes
	addr      net.Addr
	tls       bool
	publicURL string
}

func (c *consoleAccess) Keep(operator, user string) (code string, expiresAt int64, err error) {
	code, expires, err := c.codes.Keep(console.Credentials{Operator: operator, User: user})
	return code, expires.Unix(), err
}

func (c *consoleAccess) Addr() (addr string, tls bool) { return c.addr.String(), c.tls }

func (c *consoleAccess) PublicURL() string { return c.publicURL }
