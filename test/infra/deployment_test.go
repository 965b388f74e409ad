package infra

import (
	"context"
	"crypto/x509"
	"errors"
	"io"
	"net/http"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/auth/tlsfile/tlstest"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

const workspace = "w"

// deployment is the environment that gateways and commands share.
type deployment struct {
	t   *testing.T
	env []string
	key auth.Key
}

// deploy returns a deployment with a database and a virtual host of its own, unless env names others.
func deploy(t *testing.T, env ...string) *deployment {
	t.Helper()
	keyFile := testkey.File(t, testkey.Of(t))
	keys, err := auth.LoadKeyFiles(keyFile)
	must(t, err)
	d := &deployment{t: t, key: keys.First(), env: append([]string{
		"AETHER_JWT_KEY_FILE=" + keyFile, "AETHER_WORKSPACES_AUTO_CREATE=true", "AETHER_STREAMS_PARTITIONS=1", "AETHER_POSTGRES_MIGRATE=true",
	}, env...)}
	for name, url := range map[string]func() string{
		"AETHER_POSTGRES_URL=":        func() string { return testservices.Postgres(t).URL() },
		"AETHER_RABBITMQ_STREAM_URL=": func() string { return testservices.NewVirtualHost(t).URL() },
	} {
		if !slices.ContainsFunc(env, func(entry string) bool { return strings.HasPrefix(entry, name) }) {
			d.env = append(d.env, name+url())
		}
	}
	return d
}

// with returns the deployment with further or other settings.
func (d *deployment) with(env ...string) *deployment {
	return &deployment{t: d.t, key: d.key, env: slices.Concat(d.env, env)}
}

// run runs a command of the gateway, which must exit with the given code, and returns its output.
func (d *deployment) run(code int, args ...string) string {
	d.t.Helper()
	cmd := exec.CommandContext(bounded(d.t), testservices.Gateway(d.t), args...)
	cmd.Env = d.env
	out, err := cmd.CombinedOutput()
	if _, exited := errors.AsType[*exec.ExitError](err); !exited {
		must(d.t, err)
	}
	if got := cmd.ProcessState.ExitCode(); got != code {
		d.t.Fatalf("gateway %s: exit code %d, want %d:\n%s", strings.Join(args, " "), got, code, out)
	}
	return string(out)
}

// wantRefusal checks that serve exits at its start, and that both it and doctor name the cause.
func (d *deployment) wantRefusal(parts ...string) {
	d.t.Helper()
	wantText(d.t, "the error of serve", d.start().awaitExit(false), parts...)
	wantText(d.t, "the report of doctor", d.run(1, "doctor"), parts...)
}

// gateway is a process of gateway serve.
type gateway struct {
	*testservices.Daemon
	t               *testing.T
	grpc, http, ops string
}

// start starts a gateway, and does not wait for it.
func (d *deployment) start(flags ...string) *gateway {
	d.t.Helper()
	port := testservices.FreePortRange(d.t, 3)
	g := &gateway{t: d.t, grpc: loopback(port), http: loopback(port + 1), ops: loopback(port + 2)}
	g.Daemon = testservices.StartDaemon(d.t, testservices.DaemonOptions{
		Program: testservices.Gateway(d.t), Args: append([]string{"serve"}, flags...),
		Env: d.with("AETHER_GRPC_ADDR="+g.grpc, "AETHER_HTTP_ADDR="+g.http, "AETHER_OPS_ADDR="+g.ops).env,
	})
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
	eventually(g.t, "/readyz to say "+text, func() bool {
		if ended, err := g.Ended(); ended {
			g.t.Fatalf("the gateway has ended: %v", err)
		}
		got, body := get("http://" + g.ops + "/readyz")
		return got == status && strings.Contains(body, text)
	})
}

func (g *gateway) awaitReady() { g.t.Helper(); g.awaitReadiness(http.StatusOK, "ready") }

// awaitExit waits for the end of the process, and returns its output.
func (g *gateway) awaitExit(success bool) string {
	g.t.Helper()
	eventually(g.t, "the gateway to exit", func() bool { ended, _ := g.Ended(); return ended })
	if _, err := g.Ended(); (err == nil) != success {
		g.t.Fatalf("the gateway ended with %v", err)
	}
	return g.Output()
}

func (g *gateway) stop() {
	g.t.Helper()
	g.Signal(syscall.SIGTERM)
	g.awaitExit(true)
}

func (d *deployment) token(c auth.Claims) string {
	d.t.Helper()
	c.ExpiresAt = time.Now().Add(time.Hour)
	if c.Workspaces == nil {
		c.Workspaces = []string{workspace}
	}
	token, err := auth.Mint(d.key, c)
	must(d.t, err)
	return token
}

// operator returns the deployment as an operator's commands reach it through one gateway.
func (d *deployment) operator(g *gateway) *deployment {
	return d.with("AETHER_ADDR="+g.grpc, "AETHER_TOKEN="+d.token(auth.Claims{Kind: auth.KindOperator, Workspaces: []string{auth.AllWorkspaces}}))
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
