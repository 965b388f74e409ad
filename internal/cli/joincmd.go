package cli

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/alecthomas/kong"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/base/input"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/connector/mcpjoin"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

type joinCmd struct {
	A2A      string `name:"a2a" xor:"protocol" placeholder:"URL" help:"Join an A2A server. Its tasks wait while it is offline, and its answers are stored."`
	HTTP     string `name:"http" xor:"protocol" placeholder:"URL" help:"Join an HTTP server. Callers reach it through the HTTP proxy."`
	MCP      string `name:"mcp" xor:"protocol" placeholder:"URL" help:"Join an MCP server that speaks HTTP. Hosts reach it at the printed URL."`
	MCPStdio bool   `name:"mcp-stdio" xor:"protocol" help:"Join an MCP server that speaks on the command's standard input and output."`

	Idle            string   `placeholder:"DURATION" help:"Stop the command after this long without work; 0 keeps it running (default: 5m). A launched connector exits as well."`
	StartTimeout    string   `default:"1m" placeholder:"DURATION" help:"How long the command may take to become ready (default: 1m)."`
	ResponseTimeout string   `default:"45s" placeholder:"DURATION" help:"Fail a request if the server does not begin its response within this time; 0 means no limit (default: 45s). An MCP or A2A server gets longer while it answers a probe."`
	PassEnv         []string `placeholder:"NAME" help:"Pass this environment variable to the command, although it may hold a secret of the gateway or the connector. Repeatable."`
	Command         []string `arg:"" optional:"" help:"After --, the command that starts the server when work arrives."`
	joinA2AFlags
	joinMCPFlags
	clientFlags
}

// joinProtocol is what a protocol's flag selects.
type joinProtocol struct {
	flag      string
	connector join.Connector
	// url is the flag's value. It is empty for a join.StdioConnector.
	url string
	// kinds are the kinds of address that can serve the protocol.
	kinds []address.Prefix
	// callURL returns the URL at which clients call the joined server. It is nil if there is none.
	callURL func(c *client.Client) string
}

func (c *joinCmd) protocol() (joinProtocol, error) {
	if err := c.joinMCPFlags.check(c); err != nil {
		return joinProtocol{}, err
	}
	policy, err := c.policy()
	switch {
	case err != nil:
		return joinProtocol{}, err
	case c.A2A != "":
		return c.protocolAt(c.A2A)
	case c.PublicCard || c.A2ATokenFile != "":
		return joinProtocol{}, usagef("--public-card and --a2a-token-file need --a2a")
	case c.HTTP != "":
		kinds := []address.Prefix{address.PrefixService, address.PrefixAgent, address.PrefixUniqueTask}
		return joinProtocol{flag: "--http", connector: join.HTTP{}, url: c.HTTP, kinds: kinds}, nil
	case c.MCP != "":
		return joinMCP("--mcp", &mcpjoin.HTTP{Policy: policy}, c.MCP), nil
	case c.MCPStdio:
		return joinMCP("--mcp-stdio", &mcpjoin.Stdio{MaxCallers: c.maxCallers(), NeverEvicts: c.PerCaller, Policy: policy}, ""), nil
	}
	return joinProtocol{}, usagef("specify the server's protocol, such as --http URL")
}

// defaultIdle is the value of --idle if it is not given.
const defaultIdle = 5 * time.Minute

func (*joinCmd) Help() string {
	return "The command must run in the foreground. When it is idle, its process group gets SIGTERM, and SIGKILL 10 s later. When " +
		"the connector is stopped, it gives running requests 10 s to finish. For long polling or slow endpoints, raise " +
		"--response-timeout.\n\n" +
		"An A2A server gets up to 64 tasks at once. A response above 64 MiB fails its task, so send a large file as a URL. The " +
		"connector never sends a message twice; if a later message to a task cannot be delivered, aether.undelivered in the " +
		"task's metadata gives the reason. The metadata key seq is reserved. Data events of the type " +
		"application/vnd.aether.a2a+json are the connector's own, and readers should skip them.\n\n" +
		"A message of a stdio MCP server can have 16 MiB, plus 1 GiB of strings above 64 KiB. An HTTP+SSE server gets the user " +
		"and the approver in _meta. If a Streamable HTTP server is silent for minutes while it serves a host, raise the " +
		"gateway's proxy.idle_timeout. When an idle server stops, hosts lose their subscriptions, and with --mcp also their " +
		"sessions; --idle 0 prevents that. If tools send requests to the host, as ctx.elicit does, the server must speak an MCP " +
		"revision before 2026-07-28. If access rules restrict stored keys, let the connector read and write " +
		"aether.mcp.signing-key, or its sessions end when it restarts.\n\n" +
		"An HTTP server gets X-Auth-Authority-Mode, which is direct or on_behalf_of, and X-Auth-Workspace-Access, which is a " +
		"grant's access level, or else 20 in a workspace and 0 outside. Under a grant, it also gets X-Auth-Grant-ID, " +
		"X-Auth-Max-Access-Level and X-Auth-Workspace-Scope, and the -ID and -Type of X-Auth-Subject, X-Auth-Root-Subject and " +
		"X-Auth-Audience."
}

func (c *joinCmd) Run(p *program, parsed *kong.Context) error {
	// Without the --, the connector would take the command's flags for its own.
	if len(c.Command) > 0 && !slices.Contains(parsed.Args, "--") {
		return usagef("unexpected argument %q; put -- before the server's command", c.Command[0])
	}
	protocol, err := c.protocol()
	if err != nil {
		return err
	}
	launched := c.adoptLaunch(p)
	if err := c.checkKind(protocol); err != nil {
		return err
	}
	server, err := c.server(p, protocol, launched)
	if err != nil {
		return err
	}
	ctx, cancel := p.untilSignal()
	defer cancel()
	c.renew = true
	return join.Run(ctx, join.Options{
		Connector: protocol.connector, Server: server, ExitWhenIdle: launched,
		Connect: func(ctx context.Context, o client.Options) (*client.Client, error) {
			o.Logger = server.Logger
			conn, _, err := c.connect(ctx, p, "", o)
			return conn, err
		},
		Ready: func(conn *client.Client) {
			fmt.Fprintf(p.stdout, "joined as %s\n", printable(conn.Address()))
			if protocol.callURL != nil {
				fmt.Fprintln(p.stdout, printable(protocol.callURL(conn)))
			} else {
				fmt.Fprintf(p.stdout, "forwarding to %s\n", printable(strings.TrimSuffix(join.Display(server.URL), "/")))
			}
		},
	})
}

// adoptLaunch takes the credential and the identity from the environment that an orchestrator gives
// its workers. It reports whether an orchestrator launched the connector.
func (c *joinCmd) adoptLaunch(p *program) bool {
	token := p.getenv("AETHER_TASK_TOKEN")
	if token == "" || c.Token != "" || c.TokenFile != "" {
		return false
	}
	c.Token = token
	if c.As == "" && c.Kind == "" {
		c.As = p.getenv("AETHER_IDENTITY")
		if a, err := address.Parse(c.As); err == nil && a.Prefix() == address.PrefixTask {
			c.As = "tb::" + a.Workspace() + "::" + a.Implementation() // the token has the worker's id
		}
	}
	c.Plaintext = c.Plaintext || p.getenv("AETHER_PLAINTEXT") == "true"
	return true
}

// checkKind rejects an --as that cannot serve the protocol. Connecting reports an invalid one.
func (c *joinCmd) checkKind(protocol joinProtocol) error {
	a, _ := address.Parse(c.As)
	if a.IsZero() || slices.Contains(protocol.kinds, a.Prefix()) {
		return nil
	}
	var names []string
	for _, kind := range protocol.kinds {
		names = append(names, kind.String())
	}
	return usagef("--as %s: %s needs one of these kinds of address: %s", c.As, protocol.flag, strings.Join(names, ", "))
}

// server returns the description of the server, from the flags.
func (c *joinCmd) server(p *program, protocol joinProtocol, launched bool) (join.ServerOptions, error) {
	o := join.ServerOptions{Command: c.Command, Idle: defaultIdle, Output: p.stderr, Logger: app.NewLogger(p.stderr, "info", "text")}
	var err error
	if _, stdio := protocol.connector.(join.StdioConnector); !stdio {
		o.URL, err = join.ParseURL(protocol.url)
		if err != nil {
			return o, usagef("%s: %v", protocol.flag, err)
		}
	} else if len(c.Command) == 0 {
		return o, usagef("%s needs a command after --", protocol.flag)
	}
	if c.Idle != "" {
		o.Idle, err = config.ParseDuration(c.Idle)
		if err != nil || o.Idle < 0 {
			return o, usagef("--idle: %q is not a duration, such as 5m", c.Idle)
		}
		if len(c.Command) == 0 && !launched {
			return o, usagef("--idle needs a command after --")
		}
	}
	o.StartTimeout, err = config.ParseDuration(c.StartTimeout)
	if err != nil || o.StartTimeout <= 0 {
		return o, usagef("--start-timeout: %q is not a positive duration", c.StartTimeout)
	}
	o.ResponseTimeout, err = config.ParseDuration(c.ResponseTimeout)
	if err != nil || o.ResponseTimeout < 0 {
		return o, usagef("--response-timeout: %q is not a duration, such as 45s", c.ResponseTimeout)
	}
	o.FollowRedirects = c.MCP != ""
	if file := cmp.Or(c.MCPTokenFile, c.A2ATokenFile); file != "" {
		if o.Token, err = followTokenFile(file); err != nil {
			return o, fmt.Errorf("%s-token-file: %w", protocol.flag, err)
		}
	}
	o.Probe = c.HTTP == "" // a tool call or an A2A message can be silent until its result
	if len(c.Command) > 0 {
		if _, err := exec.LookPath(c.Command[0]); err != nil {
			return o, fmt.Errorf("cannot run the command: %w", err)
		}
	}
	o.Env = join.CommandEnv(p.environ, c.Token, p.config.Files.URL, c.PassEnv)
	return o, nil
}

// followTokenFile returns a function that reads a token again, unless the file is a pipe. The last token stays
// while the file is missing or empty.
func followTokenFile(path string) (func() string, error) {
	const limit = 64 << 10
	var last atomic.Pointer[string]
	first, err := input.ReadValue(path, limit)
	last.Store(&first)
	return func() string {
		if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
			if token, err := input.ReadValue(path, limit); err == nil && token != "" {
				last.Store(&token)
			}
		}
		return *last.Load()
	}, err
}
