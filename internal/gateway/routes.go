package gateway

import (
	"cmp"
	"log/slog"
	"net/http"
	"strings"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/api/a2a"
	"github.com/aether-gateway/gateway/internal/api/console"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/openai"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/api/server"
	"github.com/aether-gateway/gateway/internal/cluster/direct"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/task/file"
)

// RoutesOptions configure [Routes]. Config and Logger are required.
type RoutesOptions struct {
	Config *config.Config
	Logger *slog.Logger
	// ListenerURL is the default of the public URL.
	ListenerURL string
	// TLS reports that the port is encrypted.
	TLS bool
	// DirectAddress returns where other gateways reach the port, or "".
	DirectAddress func() string
}

// Routes are the services of the HTTP port. They exist before their gateway, so that clients get a
// retryable error while it waits for its backends.
type Routes struct {
	// Handlers has the services by path. TestEveryRouteIsGuarded checks each.
	Handlers map[string]http.Handler
	// Frontend and Direct belong into the gateway's [Options]. Direct may be nil.
	Frontend *httpapi.Frontend
	Direct   *direct.Port
	// SignIn and Codes are the two ways into the console.
	SignIn *console.SignIn
	Codes  *console.Codes

	o    RoutesOptions
	web  *server.Web
	core atomic.Pointer[Gateway] // nil until Use
}

// NewRoutes makes the services. It starts nothing.
func NewRoutes(o RoutesOptions) *Routes {
	r := &Routes{o: o, web: newWeb(o.Config), Codes: &console.Codes{}}
	r.Frontend = newFrontend(o.Config, o.ListenerURL, r.web)
	site := console.New(r.Codes)
	r.Handlers = map[string]http.Handler{
		"/":                site,
		a2a.Path:           a2a.New(r.Frontend, o.Logger),
		rest.Path:          rest.New(r.Frontend),
		openai.Pattern:     openai.New(r.Frontend),
		file.Path:          http.HandlerFunc(r.web.ServeFiles),
		httpapi.UploadPath: http.HandlerFunc(r.Frontend.ServeUpload),
	}
	for _, path := range server.WebPaths {
		r.Handlers[path] = r.web
	}
	r.mountChat()
	r.mountMCP()
	site.ServeUnder(o.Config.HTTP.PublicURL, r.Handlers)
	r.mountDirect() // only gateways use it, so it is not under the public path
	return r
}

// Use connects the services to their gateway. Call it between [Gateway.Join] and [Gateway.Ready].
func (r *Routes) Use(g *Gateway) {
	r.core.Store(g)
	r.Codes.Join(g.Peers)
	r.web.Use(g.Server)
}

// newWeb returns the gRPC-Web server.
func newWeb(cfg *config.Config) *server.Web {
	o := server.WebOptions{LocalOrigins: cfg.Mode == config.Dev, WriteTimeout: cfg.Session.WriteTimeout}
	for _, origin := range cfg.HTTP.Origins {
		o.Origins = append(o.Origins, string(origin))
	}
	return server.NewWeb(o)
}

// newFrontend returns the frontend for callers without a session. It allows the same origins as web.
func newFrontend(cfg *config.Config, listenerURL string, web *server.Web) *httpapi.Frontend {
	publicURL := cmp.Or(cfg.HTTP.PublicURL, listenerURL)
	return httpapi.New(httpapi.Options{
		PublicURL: publicURL, PublicURLIsDefault: cfg.HTTP.PublicURL == "", OtherHosts: cfg.HTTP.OtherHosts, Challenge: mcpMetadata(cfg).Challenge,
		AllowsOrigin: web.AllowsOrigin, WriteTimeout: cfg.Session.WriteTimeout, NoCallbacks: cfg.HTTP.PublicURL == "" && cfg.Mode != config.Dev,
	})
}

// mountChat adds the routes of the console's sign-in and of its list of agents.
func (r *Routes) mountChat() {
	r.SignIn = console.NewSignIn(r.o.Logger)
	r.Handlers[console.SignInPath] = r.SignIn
	r.Handlers[console.AgentsPath] = console.Agents(r.Frontend)
}

// mountDirect lets other gateways connect to the HTTP port. A direct connection replaces the path
// through Redis, so it must not be in plain text where that path is encrypted.
func (r *Routes) mountDirect() {
	url := strings.ToLower(r.o.Config.Redis.URL)
	if !r.o.Config.Proxy.Direct || url == "" || strings.HasPrefix(url, "rediss:") && !r.o.TLS {
		return
	}
	r.Direct = direct.New(direct.Options{Address: r.o.DirectAddress, TLS: r.o.TLS, Logger: r.o.Logger})
	r.Handlers[direct.Path] = r.Direct
}
