package cli

import (
	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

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
