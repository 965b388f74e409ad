package cli

import (
	"cmp"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/connector/mcpjoin"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// defaultMaxCallers is the value of --max-callers if it is not given.
const defaultMaxCallers = 16

type joinMCPFlags struct {
	MCPTokenFile string `name:"mcp-token-file" placeholder:"FILE" help:"With --mcp: a file with the bearer token that the server requires."`
	Shared       bool   `help:"With --mcp-stdio: let all callers share one process, instead of one for each. Use it only for a server without private state."`
	PerCaller    bool   `help:"With --mcp-stdio: never stop a caller's process to make room for another caller. It still stops after --idle."`
	MaxCallers   *int   `placeholder:"N" help:"With --mcp-stdio: the most callers that have a process at once (default: 16). For a further caller, the process that has been idle longest stops."`

	Tools           []string `sep:"none" placeholder:"TOOL,..." help:"Offer only these tools of an MCP server, and deny all others."`
	Approve         []string `sep:"none" placeholder:"TOOL=APPROVER,..." help:"Run this tool only after one of these people approves: a user's id, an end user such as sv::web#maria, or the word user for the person who made the request. Repeatable."`
	ApprovalTimeout string   `placeholder:"DURATION" help:"With --approve: how long a tool call waits for its approval, and after that for an unavailable server (default: 7d)."`
	SelfApproval    string   `enum:"allow,deny" default:"allow" placeholder:"allow|deny" help:"With --approve: whether the person who made a request may approve it (default: allow)."`
	ToolTimeout     string   `placeholder:"DURATION" help:"Cancel a tool of an MCP server that has not answered a call after this long. Its outcome is then unknown (default: no limit)."`
}

func (f *joinMCPFlags) check(c *joinCmd) error {
	switch {
	case f.MCPTokenFile != "" && c.MCP == "":
		return usagef("--mcp-token-file needs --mcp")
	case (f.Shared || f.PerCaller || f.MaxCallers != nil) && !c.MCPStdio:
		return usagef("--shared, --per-caller and --max-callers need --mcp-stdio")
	case f.Shared && (f.PerCaller || f.MaxCallers != nil):
		return usagef("--shared runs one process, so it excludes --per-caller and --max-callers")
	case f.MaxCallers != nil && *f.MaxCallers < 1:
		return usagef("--max-callers needs a positive number")
	case f.ToolTimeout != "" && c.MCP == "" && !c.MCPStdio:
		return usagef("--tool-timeout needs --mcp or --mcp-stdio")
	case f.SelfApproval == "deny" && len(f.Approve) == 0:
		return usagef("--self-approval needs --approve")
	case len(f.Tools)+len(f.Approve) > 0 && c.MCP == "" && !c.MCPStdio:
		return usagef("--tools and --approve need --mcp or --mcp-stdio")
	}
	return nil
}

// policy parses the flags that restrict the tools. An empty value is an error, and never means all tools.
func (f *joinMCPFlags) policy() (p mcpjoin.Policy, err error) {
	for _, list := range f.Tools {
		p.Tools = append(p.Tools, strings.Split(list, ",")...)
	}
	if slices.Contains(p.Tools, "") {
		return p, usagef("--tools has an empty name")
	}
	p.Approvers = map[string][]string{}
	for _, gate := range f.Approve {
		tool, list, _ := strings.Cut(gate, "=")
		for approver := range strings.SplitSeq(list, ",") {
			_, isUser := address.ParseUser("us::" + approver)
			isSecondTool := isUser && strings.Contains(approver, "=") // as an approver, it would leave that tool open
			if isSecondTool || !isUser && !machine.IsEndUser(approver) {
				return p, usagef("--approve %q: expected one tool and its approvers, such as refund=maria, refund=sv::web#maria or refund=user", gate)
			}
			p.Approvers[tool] = append(p.Approvers[tool], approver)
		}
		if p.Tools != nil && !slices.Contains(p.Tools, tool) {
			return p, usagef("--approve names the tool %q, which --tools hides", tool)
		}
	}
	if f.ApprovalTimeout != "" {
		p.ApprovalTimeout, err = config.ParseDuration(f.ApprovalTimeout)
		if err != nil || p.ApprovalTimeout <= 0 || len(f.Approve) == 0 {
			return p, usagef("--approval-timeout needs --approve and a positive duration, such as 24h")
		}
	}
	p.DenySelfApproval = f.SelfApproval == "deny"
	p.ToolTimeout, err = config.ParseDuration(cmp.Or(f.ToolTimeout, "0s"))
	if err != nil || p.ToolTimeout < 0 {
		return p, usagef("--tool-timeout: %q is not a duration, such as 2m", f.ToolTimeout)
	}
	return p, nil
}

// maxCallers returns [mcpjoin.Stdio.MaxCallers].
func (f *joinMCPFlags) maxCallers() int {
	switch {
	case f.Shared:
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
