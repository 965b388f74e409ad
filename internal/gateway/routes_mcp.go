package gateway

import (
	"context"
	"net/http"
	"slices"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/mcp"
	"github.com/aether-gateway/gateway/internal/api/proxy"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// mountMCP adds the MCP endpoints and their OAuth metadata to the services of the HTTP port.
func (r *Routes) mountMCP() {
	metadata := mcpMetadata(r.o.Config).Handler(r.Frontend)
	r.Handlers[mcp.Path] = mcp.New(r.Frontend, connectors{r})
	r.Handlers[mcp.MetadataPath], r.Handlers[mcp.MetadataPath+"/"] = metadata, metadata
}

// mcpMetadata puts the first provider with scopes before the others. Hosts sign in at the first issuer,
// which would reject the scopes of another.
func mcpMetadata(cfg *config.Config) mcp.Metadata {
	issuers := cfg.AuthorizationServers()
	for i := range cfg.Auth.Providers {
		p := &cfg.Auth.Providers[i]
		if at := slices.Index(issuers, p.Issuer); at >= 0 && len(p.Scopes) > 0 {
			return mcp.Metadata{Issuers: slices.Concat(issuers[at:at+1], issuers[:at], issuers[at+1:]), Scopes: p.Scopes}
		}
	}
	return mcp.Metadata{Issuers: issuers}
}

// connectors adapts a gateway to [mcp.Connectors]. The frontend admits no request before the core exists.
type connectors struct{ routes *Routes }

// RoundTrip implements [mcp.Connectors]. It charges no account, because the frontend has done so.
func (c connectors) RoundTrip(from *httpapi.Caller, to address.Address, r *http.Request, mayGrow func(int) bool) (*http.Response, error) {
	return c.routes.core.Load().Proxy.RoundTrip(proxy.Caller{Principal: &from.Principal, Person: from.Person(), MayGrow: mayGrow}, to.String(), r)
}

// LaunchAndWait implements [mcp.Connectors].
func (c connectors) LaunchAndWait(ctx context.Context, a address.Address, caller string) error {
	return c.routes.core.Load().Orchestration.LaunchAndWait(ctx, a, caller)
}
