//go:build release

package infra

import (
	"context"
	"crypto/x509"
	"io"
	"net/http"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

const workspace = "w"

// deployment is the environment that gateways and commands share.
type deployment struct {
	testgateway.Deployment
	t *testing.T
	// flags apply to each command of run.
	flags []string
}

// deploy returns a deployment with a database and a virtual host of its own, unless env names others.
func deploy(t *testing.T, env ...string) *deployment {
	t.Helper()
	d := &deployment{t: t, Deployment: testgateway.New(t, "AETHER_STREAMS_PARTITIONS=1", "AETHER_POSTGRES_MIGRATE=true").With(env...)}
	for name, url := range map[string]func() string{
		"AETHER_POSTGRES_URL=":        func() string { return testservices.Postgres(t).URL() },
		"AETHER_RABBITMQ_STREAM_URL=": func() string { return testservices.NewVirtualHost(t).URL() },
	} {
		if !slices.ContainsFunc(env, func(entry string) bool { return strings.HasPrefix(entry, name) }) {
			d.Env = append(d.Env, name+url())
		}
	}
	return d
}

// with returns the deployment with further or other settings.
func (d *deployment) with(env ...string) *deployment {
	return &deployment{t: d.t, Deployment: d.With(env...), flags: d.flags}
}

// run runs a command of the gateway, which must exit with the given code, and returns its output.
func (d *deployment) run(code int, args ...string) string {
	d.t.Helper()
	end := slices.Index(args, "--")
	if end < 0 {
		end = len(args)
	}
	return d.Expect(d.t, code, slices.Concat(args[:end], d.flags, args[end:])...)
}

// wantRefusal checks that serve exits at its start, and that both it and doctor name the cause.
func (d *deployment) wantRefusal(parts ...string) {
	d.t.Helper()
	wantText(d.t, "the error of serve", d.start().awaitExit(false), parts...)
	wantText(d.t, "the report of doctor", d.run(1, "doctor"), parts...)
}

// gateway is a process of gateway serve.
type gateway struct {
	*testgateway.Gateway
	t   *testing.T
	ops string
}

// start starts a gateway, and does not wait for it.
func (d *deployment) start(flags ...string) *gateway {
	d.t.Helper()
	g := &gateway{t: d.t, ops: testservices.FreeAddr(d.t)}
	g.Gateway = d.With("AETHER_OPS_ADDR="+g.ops).NewGateway(d.t, append([]string{"serve"}, flags...)...)
	must(d.t, g.Launch())
	return g
}

// serve starts a gateway and waits until it is ready.
func (d *deployment) serve() *gateway {
	d.t.Helper()
	g := d.start()
	g.awaitReady()
	return g
}

// pair starts two gateways at once, and waits until they are ready.
func (d *deployment) pair() (a, b *gateway) {
	d.t.Helper()
	a, b = d.start(), d.start()
	a.awaitReady()
	b.awaitReady()
	return a, b
}

// get returns the status and the body of a response, or 0 without one.
func get(url string) (status int, body string) {
	probe := http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{DisableKeepAlives: true}}
	r, err := probe.Get(url)
	if err != nil {
		return 0, ""
	}
	defer r.Body.Close()
	text, _ := io.ReadAll(r.Body) // a cut body fails the caller's check
	return r.StatusCode, string(text)
}

// awaitReadiness waits until /readyz has a status and contains a text.
func (g *gateway) awaitReadiness(status int, text string) {
	g.t.Helper()
	testwait.Eventually(g.t, "/readyz to say "+text, func() bool {
		if g.Ended() {
			g.t.Fatalf("the gateway has ended: %v", g.Wait())
		}
		got, body := get("http://" + g.ops + "/readyz")
		return got == status && strings.Contains(body, text)
	})
}

func (g *gateway) awaitReady() { g.t.Helper(); g.awaitReadiness(http.StatusOK, "ready") }

// awaitExit waits for the end of the process, and returns its output.
func (g *gateway) awaitExit(success bool) string {
	g.t.Helper()
	testwait.Eventually(g.t, "the gateway to exit", g.Ended)
	if err := g.Wait(); (err == nil) != success {
		g.t.Fatalf("the gateway ended with %v", err)
	}
	return g.Output()
}

func (g *gateway) stop() {
	g.t.Helper()
	must(g.t, g.Stop(syscall.SIGTERM))
}

func (d *deployment) token(c auth.Claims) string {
	d.t.Helper()
	if c.Workspaces == nil {
		c.Workspaces = []string{workspace}
	}
	return d.Token(d.t, c)
}

// operator returns the deployment as an operator's commands reach it through one gateway.
func (d *deployment) operator(g *gateway) *deployment {
	operator := d.with("AETHER_ADDR="+g.GRPC, "AETHER_TOKEN="+d.token(auth.Claims{Kind: auth.KindOperator, Workspaces: []string{auth.AllWorkspaces}}))
	operator.flags = []string{"--timeout", testtier.HangGuard.String()}
	return operator
}

// agent connects an agent through the first address that works.
func (d *deployment) agent(name string, addrs ...string) *client.Client {
	d.t.Helper()
	return d.connect(d.agentOptions(name, addrs...))
}

func (d *deployment) agentOptions(name string, addrs ...string) client.Options {
	return client.Options{
		Addr: addrs[0], Others: addrs[1:], Identity: client.Agent(workspace, name, "1"),
		Token: d.token(auth.Claims{Kind: auth.KindAgent, Impl: name, Spec: "1"}),
	}
}

func (d *deployment) connect(o client.Options) *client.Client {
	d.t.Helper()
	c, err := client.Connect(bounded(d.t), o)
	must(d.t, err)
	d.t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		_ = c.Close(ctx) // its gateway may be gone
	})
	return c
}

// exchange checks that a message gets from one client to another.
func exchange(t *testing.T, from, to *client.Client, payload string) {
	t.Helper()
	_, err := from.Send(bounded(t), to.Address(), []byte(payload))
	must(t, err)
	m, err := to.Receive(bounded(t))
	must(t, err)
	if string(m.Payload) != payload {
		t.Fatalf("received %.40q, want %.40q", m.Payload, payload)
	}
	m.Ack()
}

// certificates are the PEM files of a private authority, a server on 127.0.0.1 and a client.
type certificates struct{ ca, serverCert, serverKey, clientCert, clientKey string }

func newCertificates(t *testing.T) certificates {
	authority := tlstest.New(t, "authority")
	issue := func(name string, usage x509.ExtKeyUsage) (string, string) {
		cert, key := authority.Issue(name, usage)
		return writeFile(t, "cert.pem", cert), writeFile(t, "key.pem", key)
	}
	c := certificates{ca: writeFile(t, "ca.pem", authority.PEM())}
	c.serverCert, c.serverKey = issue("server", x509.ExtKeyUsageServerAuth)
	c.clientCert, c.clientKey = issue("client", x509.ExtKeyUsageClientAuth)
	return c
}
