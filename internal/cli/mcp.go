package cli

import (
	"context"
	"net/http"
	"slices"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/api/mcp"
	"github.com/aether-gateway/gateway/internal/api/proxy"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// mountMCP adds the MCP endpoints and their OAuth metadata to the services of the HTTP port.
func (g *running) mountMCP(services map[string]http.Handler) {
	metadata := mcpMetadata(g.cfg).Handler(g.frontend)
	services[mcp.Path] = mcp.New(g.frontend, connectors{g})
	services[mcp.MetadataPath], services[mcp.MetadataPath+"/"] = metadata, metadata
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

// defaultMaxCallers is the value of --max-callers if it is not given.
const defaultMaxCallers = 16

type joinMCPFlags struct {
	MCPTokenFile string `name:"mcp-token-file" placeholder:"FILE" help:"With --mcp: a file with the bearer token that the server requires."`
	PerCaller    bool   `help:"With --mcp-stdio: give each caller a process of its own, which stops after --idle."`
	MaxCallers   *int   `placeholder:"N" help:"With --per-caller: the most callers at once (default: 16)."`
}

func (f *joinMCPFlags) check(c *joinCmd) error {
	switch {
	case f.MCPTokenFile != "" && c.MCP == "":
		return usagef("--mcp-token-file needs --mcp")
	case f.PerCaller && !c.MCPStdio:
		return usagef("--per-caller needs --mcp-stdio")
	case f.MaxCallers != nil && (!f.PerCaller || *f.MaxCallers < 1):
		return usagef("--max-callers needs --per-caller and a positive number")
	}
	return nil
}

// maxCallers returns [mcpjoin.Stdio.MaxCallers].
func (f *joinMCPFlags) maxCallers() int {
	switch {
	case !f.PerCaller:
		return 0
	case f.MaxCallers == nil:
		return defaultMaxCallers
	}
	return *f.MaxCallers
}

// joinMCP returns the protocol of `gateway join --mcp` or `--mcp-stdio`.
func joinMCP(flag string, connector join.Connector, url string) joinProtocol {
	return joinProtocol{
		flag: flag, connector: connector, url: url, kinds: []address.Prefix{address.PrefixAgent, address.PrefixUniqueTask},
		callURL: func(c *client.Client) string {
			joined, _ := address.Parse(c.Address()) // the gateway has accepted it
			return card.URL(c.Session().PublicURL, "mcp", joined)
		},
	}
}

// connectors adapts a gateway to [mcp.Connectors]. The frontend admits no request before the core exists.
type connectors struct{ g *running }

// RoundTrip implements [mcp.Connectors]. It charges no account, because the frontend has done so.
func (c connectors) RoundTrip(from *acl.Principal, to address.Address, r *http.Request, mayGrow func(int) bool) (*http.Response, error) {
	return c.g.core.Load().Proxy.RoundTrip(proxy.Caller{Principal: from, MayGrow: mayGrow}, to.String(), r)
}

// LaunchAndWait implements [mcp.Connectors].
func (c connectors) LaunchAndWait(ctx context.Context, a address.Address, caller string) error {
	return c.g.core.Load().Orchestration.LaunchAndWait(ctx, a, caller)
}
