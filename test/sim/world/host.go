package world

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
)

// Workspace is the workspace of the users for which [Host.Connect] makes a token.
const Workspace = "w"

// Host is the process of a client. It is safe for concurrent use.
type Host struct {
	Name string

	w      *World
	node   *node
	frozen gate
	dead   atomic.Bool
	ctx    context.Context
	end    context.CancelFunc

	mu      sync.Mutex
	closers []func()
}

// Host starts a process for clients.
func (w *World) Host(name string) *Host {
	h := &Host{Name: name, w: w, node: w.newNode()}
	h.ctx, h.end = context.WithCancel(context.Background())
	w.mu.Lock()
	defer w.mu.Unlock()
	w.hosts[h] = struct{}{}
	return h
}

// Context ends with the process.
func (h *Host) Context() context.Context { return h.ctx }

// Alive reports whether the process still runs. After its end, its goroutines run on for a moment
// without a network, and what they observe does not count.
func (h *Host) Alive() bool { return !h.dead.Load() }

func (h *Host) dial(ctx context.Context, name string) (net.Conn, error) {
	if h.w.external != "" {
		return h.dialExternal(ctx)
	}
	for _, g := range h.w.Gateways {
		if g.Name != name {
			continue
		}
		if g.proxy != nil {
			return h.node.dial(ctx, g.proxy.port)
		}
		var port *listener
		if p := g.process(); p != nil {
			port = p.port
		}
		return h.node.dial(ctx, port)
	}
	return nil, fmt.Errorf("the world has no gateway %q", name)
}

// Options completes the options of a client of this process, for the given gateways, in the order of failover; none
// means all. If o has no credential, the client gets a token for its identity.
func (h *Host) Options(o client.Options, gateways ...*Gateway) client.Options {
	if len(gateways) == 0 {
		gateways = h.w.Gateways
	}
	var addrs []string
	for _, g := range gateways {
		addrs = append(addrs, g.addr())
	}
	if h.w.external != "" {
		addrs = []string{h.w.external}
	}
	o.Addr, o.Others = addrs[0], addrs[1:]
	if o.Token == "" && o.TokenSource == nil && o.APIKey == "" && o.TaskToken == "" {
		o.Token = h.w.Token(ClaimsOf(o.Identity))
	}
	if o.Logger == nil {
		o.Logger = slog.New(muted{h.w.logger.Handler(), &h.dead}).With("process", h.Name)
	}
	o.AllowPlaintext, o.DialOptions = true, append(o.DialOptions, grpc.WithContextDialer(h.dial))
	return o
}

// Connect is [client.Connect] with [Host.Options]. The client ends with the process.
func (h *Host) Connect(ctx context.Context, o client.Options, gateways ...*Gateway) (*client.Client, error) {
	o = h.Options(o, gateways...)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(h.ctx, cancel)()
	c, err := client.Connect(ctx, o)
	if err == nil {
		h.atEnd(func() { _ = c.Close(expired()) })
	}
	return c, err
}

// MustConnect is [Host.Connect] that fails the test on an error.
func (h *Host) MustConnect(o client.Options, gateways ...*Gateway) *client.Client {
	h.w.tb.Helper()
	c, err := h.Connect(context.Background(), o, gateways...)
	check(h.w.tb, err)
	return c
}

// Dial returns a gRPC connection to one gateway, for a client without the SDK. Its calls carry the
// token, unless that is empty.
func (h *Host) Dial(g *Gateway, token string, options ...grpc.DialOption) *grpc.ClientConn {
	options = append(options, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithContextDialer(h.dial))
	if token != "" {
		options = append(options, grpc.WithPerRPCCredentials(bearer(token)))
	}
	conn, err := grpc.NewClient(g.addr(), options...)
	check(h.w.tb, err)
	h.atEnd(func() { _ = conn.Close() })
	return conn
}

type bearer string

// GetRequestMetadata implements credentials.PerRPCCredentials.
func (b bearer) GetRequestMetadata(context.Context, ...string) (map[string]string, error) {
	return map[string]string{"authorization": "Bearer " + string(b)}, nil
}

// RequireTransportSecurity implements credentials.PerRPCCredentials.
func (bearer) RequireTransportSecurity() bool { return false }

func (h *Host) atEnd(f func()) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.dead.Load() {
		h.w.ending.Go(f)
		return
	}
	h.closers = append(h.closers, f)
}

// Stall holds back all traffic of the process, or releases it.
func (h *Host) Stall(on bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.Alive() {
		h.node.link.shut(on)
	}
}

// Freeze stops the process as SIGSTOP does, or thaws it. A test cannot stop goroutines, so Freeze
// stalls the traffic, and the program stops at its next [Host.AwaitThaw]. The SDK's timers run on.
func (h *Host) Freeze(on bool) {
	h.frozen.shut(on)
	if !on {
		time.Sleep(Latency) // the worst order: the program runs before the SDK reads what has arrived
	}
	h.Stall(on)
}

// AwaitThaw blocks while the process is frozen. A program calls it where a freeze may hit it.
func (h *Host) AwaitThaw() { h.frozen.pass(h.ctx.Done()) }

// ResetConnections resets the connections of the process, which runs on.
func (h *Host) ResetConnections() { h.node.closeAll(false) }

// Crash ends the process, and its operating system resets its connections.
func (h *Host) Crash() { h.exit(false) }

// Vanish ends the process without a packet, as a power failure or a lost network does.
func (h *Host) Vanish() {
	h.exit(true)
	for _, g := range h.w.Gateways {
		if g.proxy != nil {
			g.proxy.loseClient(h.node)
		}
	}
}

func (h *Host) exit(silently bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.dead.Swap(true) {
		return
	}
	h.node.link.shut(silently)
	h.node.closeAll(true)
	h.end()
	for _, f := range h.closers {
		h.w.ending.Go(f)
	}
	h.w.mu.Lock()
	defer h.w.mu.Unlock()
	delete(h.w.hosts, h)
}

// ClaimsOf returns the claims of a token for an agent, a task, a user, a service or an orchestrator.
// A user is a member of [Workspace].
func ClaimsOf(id client.Identity) auth.Claims {
	part := append(strings.Split(id.String(), "::"), "", "", "")
	c := auth.Claims{Subject: id.String(), Workspaces: []string{part[1]}, Impl: part[2], Spec: part[3]}
	switch part[0] {
	case "ag":
		c.Kind = auth.KindAgent
	case "tu":
		c.Kind = auth.KindTask
	case "ta":
		c.Kind, c.Spec = auth.KindTask, ""
	case "us":
		c = auth.Claims{Subject: part[1], Kind: auth.KindUser, User: part[1], Workspaces: []string{Workspace}}
	case "sv":
		c.Kind, c.Workspaces, c.Impl, c.Spec = auth.KindService, []string{auth.AllWorkspaces}, part[1], part[2]
	case "orc":
		c.Kind, c.Workspaces, c.Impl, c.Spec = auth.KindOrchestrator, []string{auth.AllWorkspaces}, part[1], part[2]
	}
	return c
}
