package cli

import (
	"cmp"
	"net"

	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/front"
	"github.com/aether-gateway/gateway/internal/server"
)

// newFront returns the front for callers without a session. It allows the same origins as web.
func newFront(cfg *config.Config, listener net.Addr, web *server.Web) *front.Front {
	publicURL := cmp.Or(cfg.HTTP.PublicURL, webURL(dialable(listener), "", cfg.TLS.CertFile != ""))
	return front.New(front.Options{
		PublicURL: publicURL, Challenge: mcpMetadata(cfg, publicURL).Challenge,
		AllowsOrigin: web.AllowsOrigin, WriteTimeout: cfg.Session.WriteTimeout,
	})
}
