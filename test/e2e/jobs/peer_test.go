//go:build integration

package jobs

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
)

// peer is an SDK client that reaches every gateway through a proxy of its own.
type peer struct {
	*client.Client
	proxies []*faultproxy.Proxy

	mu      sync.Mutex
	notices []client.Notice
}

// connect connects a client and closes it at the end of the test. It fills in
// the addresses and, unless opts has a credential, a token for the identity.
// Successive clients start at alternating gateways and fail over to the other.
func (d *deployment) connect(opts client.Options) *peer {
	d.t.Helper()
	p, err := d.dial(opts)
	must(d.t, err)
	return p
}

// dial is connect for any goroutine: it returns the error.
func (d *deployment) dial(opts client.Options) (*peer, error) {
	return d.dialAt(int(d.connects.Add(1))-1, opts)
}

// dialAt is dial starting at the given gateway, modulo their number.
func (d *deployment) dialAt(first int, opts client.Options) (*peer, error) {
	p := &peer{}
	var addrs []string
	for i := range d.gateways {
		proxy := faultproxy.New(d.t, d.gateways[(first+i)%len(d.gateways)].GRPC)
		p.proxies, addrs = append(p.proxies, proxy), append(addrs, proxy.Addr())
	}
	opts.Addr, opts.Others = addrs[0], addrs[1:]
	if opts.Token == "" && opts.TokenSource == nil && opts.APIKey == "" && opts.TaskToken == "" {
		opts.Token = d.token(opts.Identity)
	}
	onNotice := opts.OnNotice
	opts.OnNotice = func(n client.Notice) {
		p.mu.Lock()
		p.notices = append(p.notices, n)
		p.mu.Unlock()
		if onNotice != nil {
			onNotice(n)
		}
	}
	var err error
	p.Client, err = client.Connect(bounded(d.t), opts)
	if err != nil {
		return nil, err
	}
	d.t.Cleanup(p.crash)
	return p, nil
}

// agent returns the identity of an agent in the test's workspace.
func (d *deployment) agent(specifier string) client.Identity {
	return client.Agent(d.ws, "agent", specifier)
}

// user returns the identity of a user that no other test has.
func (d *deployment) user(name string) client.Identity { return client.User(d.ws+"-"+name, "window") }

// worker returns the identity of a worker of the pool d.pool().
func (d *deployment) worker() client.Identity { return client.Task(d.ws, "worker") }

// pool returns the address of the pool that d.worker() joins.
func (d *deployment) pool() string { return "tb::" + d.ws + "::worker" }

// token returns a token for an identity that is valid in the test's workspace.
func (d *deployment) token(id client.Identity) string {
	c := auth.Claims{Workspaces: []string{d.ws}}
	switch part := strings.Split(id.String(), "::"); part[0] {
	case "ag":
		c.Kind, c.Impl, c.Spec = auth.KindAgent, part[2], part[3]
	case "tu", "ta":
		c.Kind, c.Impl, c.Spec = auth.KindTask, part[2], "*"
	case "us":
		c.Kind, c.User = auth.KindUser, part[1]
	case "orc":
		c.Kind, c.Impl, c.Spec = auth.KindOrchestrator, part[1], part[2]
	case "sv":
		c.Kind, c.Impl, c.Spec = auth.KindService, part[1], part[2]
	default:
		d.t.Errorf("no token for the kind of %s", id)
	}
	return d.gateways[0].Token(d.t, c)
}

// reset resets the connection. The client reconnects by itself.
func (p *peer) reset() {
	for _, proxy := range p.proxies {
		proxy.Cut()
	}
}

// resetAndResume resets the connection and waits for the next session.
func (p *peer) resetAndResume(tb testing.TB) {
	tb.Helper()
	waits.Await(tb, "a session", func() bool { return len(noticesOf[client.Connected](p)) > len(noticesOf[client.Disconnected](p)) })
	before := len(noticesOf[client.Connected](p))
	p.reset()
	waits.Await(tb, "the client to reconnect", func() bool { return len(noticesOf[client.Connected](p)) > before })
}

// offline resets the connection and rejects new ones until online is called.
func (p *peer) offline() {
	for _, proxy := range p.proxies {
		proxy.Refuse(true)
	}
	p.reset()
}

func (p *peer) online() {
	for _, proxy := range p.proxies {
		proxy.Refuse(false)
	}
}

// crash ends the client as the death of its process would: the gateway sees a
// reset and nothing else. A handler may call it.
func (p *peer) crash() {
	p.offline()
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	_ = p.Close(ctx) // it reports that it did not wait
}

// noticesOf returns the notices of one type that the client has had so far.
func noticesOf[N client.Notice](p *peer) []N {
	p.mu.Lock()
	all := slices.Clone(p.notices)
	p.mu.Unlock()
	var found []N
	for _, n := range all {
		if n, ok := n.(N); ok {
			found = append(found, n)
		}
	}
	return found
}
