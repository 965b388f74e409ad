package cli

import (
	"cmp"
	"net"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/server"
	"github.com/aether-gateway/gateway/internal/config"
)

// newFrontend returns the frontend for callers without a session. It allows the same origins as web.
func newFrontend(cfg *config.Config, listener net.Addr, web *server.Web) *httpapi.Frontend {
	publicURL := cmp.Or(cfg.HTTP.PublicURL, webURL(dialable(listener), "", cfg.TLS.CertFile != ""))
	return httpapi.New(httpapi.Options{
		PublicURL: publicURL, PublicURLIsDefault: cfg.HTTP.PublicURL == "", OtherHosts: cfg.HTTP.OtherHosts, Challenge: mcpMetadata(cfg).Challenge,
		AllowsOrigin: web.AllowsOrigin, WriteTimeout: cfg.Session.WriteTimeout,
	})
}
