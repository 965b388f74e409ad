package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/version"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const defaultAddr = "127.0.0.1:50051"

// clientFlags select the gateway, the identity and the credential.
type clientFlags struct {
	Addr      string `placeholder:"HOST:PORT" help:"gRPC address of the gateway, or a comma-separated list to try in order (default: AETHER_ADDR, AETHER_GRPC_ADDR, the data directory's gateway, 127.0.0.1:50051)."`
	Token     string `placeholder:"JWT" help:"The credential (default: AETHER_TOKEN, else a token signed with the data directory's key)."`
	TokenFile string `placeholder:"FILE" help:"Read the credential from this file, which keeps it out of the process list."`
	As        string `placeholder:"ADDRESS" help:"The identity to connect as: ag::w::i::s, tu::w::i::s, tb::w::i (a worker), us::user::window, sv::i::s, br::i::s."`
	identityFlags
	Window  string `placeholder:"WINDOW" help:"For --kind user: the window (default: cli)."`
	Timeout string `placeholder:"DURATION" help:"How long to wait for the gateway (default: 5s); for send and call, the limit for the whole command (default: 30s more for send, none for call)."`
	tlsFlags
	keyFlags
	// renew signs a new token for each session, for a command that runs longer than one token.
	renew bool
	// launcher makes an orchestrator announce no profile, so that it is assigned no launches.
	launcher bool
}

// principal is the identity of a client command, in both of its forms.
type principal struct {
	identity  client.Identity
	workspace string // a user's first workspace
	claims    auth.Claims
}

// connect connects as the flags say. If they name no workspace for a user, it uses that of the
// address near.
func (f *clientFlags) connect(ctx context.Context, p *program, near string, o client.Options) (*client.Client, *target, error) {
	t := &target{name: p.name(), keyFrom: f.source(p)}
	var err error
	t.addr, t.from, err = f.address(p)
	if err != nil {
		return nil, nil, err
	}
	addrs := strings.Split(t.addr, ",")
	o.Addr, o.Others = addrs[0], addrs[1:]
	o.Token, t.token, err = p.givenToken(f.Token, f.TokenFile)
	if err != nil {
		return nil, nil, err
	}
	t.apiKey = strings.HasPrefix(o.Token, auth.APIKeyPrefix)
	var own bool
	o.TLS, own, err = f.transport(p, t)
	if err != nil {
		return nil, nil, err
	}
	if own && o.Token == "" {
		t.token = certificateFlag
	}
	who, err := f.principal(o.Token, near)
	if err != nil {
		return nil, nil, err
	}
	if o.Token == "" && !own {
		o.Token, err = f.mint(p, who.claims)
		if err != nil {
			return nil, nil, err
		}
		if f.renew {
			o.Token, o.TokenSource = "", func(context.Context) (string, error) { return f.mint(p, who.claims) }
		}
	}
	t.who = who.identity.String()
	o.Identity, o.Workspace = who.identity, who.workspace
	o.AllowPlaintext = f.Plaintext
	o.Name = "gateway-cli/" + version.Version()
	c, err := f.reach(ctx, p, t, o)
	if err != nil {
		return nil, nil, t.explainClaim(err)
	}
	return c, t, nil
}

// mint signs a token with the key of a data directory or a file.
func (f *clientFlags) mint(p *program, c auth.Claims) (string, error) {
	keys, err := f.load(p)
	if err != nil {
		var usage usageError
		if errors.As(err, &usage) {
			return "", err
		}
		return "", fmt.Errorf("no credential: pass --token or set AETHER_TOKEN; cannot create a token either: %w", err)
	}
	c.Issuer, c.Audience, c.ExpiresAt = f.issuer(p), []string{f.audience(p)}, time.Now().Add(exampleLife)
	key, err := keys.Signer()
	if err != nil {
		return "", fmt.Errorf("no credential: pass --token or set AETHER_TOKEN; cannot create a token either: %s: %w", f.source(p), err)
	}
	return auth.Mint(key, c)
}

// principal returns the principal of the flags, or else that of the token.
func (f *clientFlags) principal(token, near string) (principal, error) {
	switch {
	case f.As != "" && f.Kind != "":
		return principal{}, usagef("--as and --kind are mutually exclusive")
	case f.As != "":
		return f.fromAddress(near, token)
	case f.Kind != "":
		return f.fromFlags()
	case token == "":
		return principal{}, usagef("specify an identity with --as ADDRESS, such as --as us::alice::cli, or with --kind")
	}
	in, err := auth.Inspect(noContext, token, nil)
	if err != nil {
		return principal{}, fmt.Errorf("cannot parse the token: %w; with an API key, specify the identity with --as", err)
	}
	c := in.Claims
	if c.Kind == "" && c.Subject != "" {
		// An identity provider's token. If the gateway maps it to another user id, its error names that id.
		c.Kind, c.User, c.Workspaces = auth.KindUser, auth.UserID("", c.Subject), nil
		if to, err := address.Parse(near); err == nil && to.Workspace() != "" {
			c.Workspaces = []string{to.Workspace()}
		} else if len(f.Workspace) == 0 {
			return principal{}, usagef("specify the workspace with --workspace W")
		}
	}
	f.Kind, f.Impl, f.Spec, f.User = c.Kind, c.Impl, c.Spec, c.User
	if len(f.Workspace) == 0 {
		f.Workspace = slices.DeleteFunc(slices.Clone(c.Workspaces), func(w string) bool { return w == auth.AllWorkspaces })
	}
	if strings.Contains(f.Spec, "*") || f.Kind == auth.KindOperator || f.Kind == auth.KindAgent && len(f.Workspace) != 1 {
		return principal{}, usagef("the token does not name a single identity; specify one with --as ADDRESS")
	}
	return f.fromFlags()
}

// fromAddress returns the principal with an address.
func (f *clientFlags) fromAddress(near, token string) (principal, error) {
	a, err := address.Parse(f.As)
	if err != nil {
		return principal{}, usagef("--as: %v", err)
	}
	if f.Impl != "" || f.Spec != "" || f.User != "" || f.Window != "" {
		return principal{}, usagef("--impl, --spec, --user and --window require --kind and cannot be used with --as")
	}
	f.Impl, f.Spec, f.User, f.Window = a.Implementation(), a.Specifier(), a.UserID(), a.Window()
	switch a.Prefix() {
	case address.PrefixAgent:
		f.Kind = auth.KindAgent
	case address.PrefixUniqueTask, address.PrefixTaskBroadcast:
		f.Kind = auth.KindTask
	case address.PrefixService:
		f.Kind = auth.KindService
	case address.PrefixBridge:
		f.Kind = auth.KindBridge
	case address.PrefixUser:
		f.Kind = auth.KindUser
		if to, err := address.Parse(near); err == nil && len(f.Workspace) == 0 && to.Workspace() != "" {
			f.Workspace = []string{to.Workspace()}
		}
		if in, err := auth.Inspect(noContext, token, nil); err == nil && len(f.Workspace) == 0 && len(in.Claims.Workspaces) == 1 {
			f.Workspace = in.Claims.Workspaces
		}
	case address.PrefixTask:
		return principal{}, usagef("--as %s: the gateway assigns the id of such a task; connect as a worker with --as tb::%s::%s", f.As, a.Workspace(), a.Implementation())
	default:
		return principal{}, usagef("--as %s: this is a shared address, not an identity", f.As)
	}
	if w := a.Workspace(); w != "" {
		f.Workspace = []string{w}
	}
	if f.Kind == auth.KindUser && len(f.Workspace) == 0 {
		return principal{}, usagef("--as %s: specify the workspace with --workspace W", f.As)
	}
	return f.fromFlags()
}

// fromFlags returns the principal of --kind and the related flags.
func (f *clientFlags) fromFlags() (principal, error) {
	if f.Kind == auth.KindOperator || f.Kind == auth.KindViewer {
		return principal{}, usagef("a viewer or an operator cannot connect as a principal; use --as with another identity")
	}
	if err := f.check(); err != nil {
		return principal{}, err
	}
	who := principal{claims: f.claims()}
	ws := ""
	if len(f.Workspace) > 0 {
		ws = f.Workspace[0]
	}
	switch f.Kind {
	case auth.KindAgent:
		who.identity = client.Agent(ws, f.Impl, f.Spec)
	case auth.KindTask:
		who.identity = client.Task(ws, f.Impl)
		if f.Spec != "" {
			who.identity = client.UniqueTask(ws, f.Impl, f.Spec)
		}
	case auth.KindUser:
		who.identity, who.workspace = client.User(f.User, first(f.Window, "cli")), ws
	case auth.KindWorkflowEngine:
		who.identity = client.WorkflowEngine(f.Spec)
	case auth.KindMetricsBridge:
		who.identity = client.MetricsBridge(f.Spec)
	case auth.KindOrchestrator:
		who.identity = client.Orchestrator(f.Impl, f.Spec, "*")
		if f.launcher {
			who.identity = client.Orchestrator(f.Impl, f.Spec)
		}
	case auth.KindService:
		who.identity = client.Service(f.Impl, f.Spec)
	case auth.KindBridge:
		who.identity = client.Bridge(f.Impl, f.Spec)
	}
	return who, nil
}
