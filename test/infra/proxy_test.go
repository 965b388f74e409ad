//go:build release

package infra

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/test/protocols/grpcweb"
)

// proxy is a reverse proxy in front of two gateways.
type proxy struct {
	*testservices.Daemon
	grpc, http string
}

func newProxy(t *testing.T) (p *proxy, port int) {
	port = testservices.FreePortRange(t, 2)
	return &proxy{grpc: loopback(port), http: loopback(port + 1)}, port
}

func (p *proxy) doctor() []string {
	return []string{"doctor", "--grpc-url", "http://" + p.grpc, "--http-url", "http://" + p.http}
}

// haproxy starts HAProxy with the shipped configuration.
func haproxy(t *testing.T, a, b *gateway) *proxy {
	balancer := testgateway.StartHAProxy(t, shipped(t, "deploy/haproxy.cfg"), a.Gateway, b.Gateway)
	return &proxy{Daemon: balancer.Daemon, grpc: balancer.GRPC, http: balancer.HTTP}
}

// nginx starts nginx with a configuration that has the addresses of the shipped one.
func nginx(t *testing.T, conf string, a, b *gateway) *proxy {
	p, port := newProxy(t)
	conf = strings.NewReplacer("127.0.0.1:50050", p.grpc, "127.0.0.1:8000", p.http,
		"127.0.0.1:50051", a.GRPC, "127.0.0.1:50052", b.GRPC, "127.0.0.1:8080", a.HTTP, "127.0.0.1:8081", b.HTTP).Replace(conf)
	for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		conf += kind + "_temp_path temp;\n"
	}
	p.Daemon = testservices.StartDaemon(t, testservices.DaemonOptions{
		Program: "nginx", Args: []string{"-p", ".", "-c", "nginx.conf", "-e", "stderr"}, Port: port,
		Files: map[string]string{"nginx.conf": "daemon off; master_process off; pid nginx.pid; events {}\nhttp {\naccess_log off;\n" + conf + "}\n"},
	})
	return p
}

// browse opens a user's session over gRPC-Web, as a page of the proxy's origin does. The result sends
// a message to an agent and receives one from it.
func (d *deployment) browse(p *proxy, agent *client.Client) (converse func()) {
	t := d.t
	t.Helper()
	transport := &http.Transport{}
	t.Cleanup(transport.CloseIdleConnections)
	page := grpcweb.Connect(t.Context(), &grpcweb.Client{
		Base: "http://" + p.http, Header: http.Header{"Origin": {"http://" + p.http}}, HTTP: &http.Client{Transport: transport, Timeout: 3 * timeout},
		Token: d.token(auth.Claims{Kind: auth.KindUser, User: "ann"}),
	})
	await := func(wanted func(*aetherv1.DownstreamMessage) bool) {
		t.Helper()
		for {
			m, err := page.Recv()
			if must(t, err); wanted(m) {
				return
			}
		}
	}
	must(t, page.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Init{Init: &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_User{User: &aetherv1.UserIdentity{UserId: "ann", WindowId: "1"}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
	}}}))
	await(func(m *aetherv1.DownstreamMessage) bool { return m.GetConnectionAck() != nil })
	return func() {
		t.Helper()
		must(t, page.Send(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Send{Send: &aetherv1.SendMessage{
			TargetTopic: agent.Address(), Payload: []byte("question"), MessageType: aetherv1.MessageType_MESSAGE_TYPE_CHAT,
		}}}))
		m, err := agent.Receive(bounded(t))
		must(t, err)
		m.Ack()
		_, err = agent.Send(bounded(t), "us::ann::1", []byte("answer"))
		must(t, err)
		await(func(m *aetherv1.DownstreamMessage) bool { return string(m.GetMsg().GetPayload()) == "answer" })
	}
}

func TestBrowsersOutlastADatabaseOutageBehindHAProxy(t *testing.T) {
	t.Parallel()
	db := testservices.NewPostgres(t)
	d := deploy(t, "AETHER_POSTGRES_URL="+db.URL(), "AETHER_REDIS_URL="+testservices.Redis(t).URL())
	a, b := d.pair()
	p := haproxy(t, a, b)
	if report := d.run(0, p.doctor()...); strings.Count(report, " proxy: ") != 2 {
		t.Errorf("doctor finds fault with the shipped configuration:\n%s", report)
	}
	converse := d.browse(p, d.agent("agent", p.grpc))
	converse()

	db.Kill()
	testwait.Eventually(t, "HAProxy to find no gateway ready", func() bool { return strings.Contains(p.Output(), "backend http has no server available") })
	for range 4 { // the frames reach both gateways
		converse()
	}
	for path, want := range map[string]int{a.ops + "/readyz?exclude=postgres": 200, a.ops + "/readyz?exclude=redis": 503, a.HTTP + "/readyz?exclude=postgres": 200} {
		if got, body := get("http://" + path); got != want {
			t.Errorf("%s: status %d, want %d\n%s", path, got, want, body)
		}
	}
}

func TestNginx(t *testing.T) {
	begin(t)
	d := deploy(t, "AETHER_REDIS_URL="+testservices.Redis(t).URL())
	a, b := d.pair()
	accessLog := filepath.Join(t.TempDir(), "access.log")
	p := nginx(t, strings.ReplaceAll(shipped(t, "deploy/nginx.conf"), "server {", "server { access_log "+accessLog+";"), a, b)
	if status, _ := get("http://" + p.http + "/v1/callbacks/secret"); status != http.StatusMethodNotAllowed {
		t.Errorf("a GET of a callback has the status %d", status)
	}
	get("http://" + p.http + "/files/secret")
	var breaks atomic.Int32
	o := d.agentOptions("sender", p.grpc)
	o.OnNotice = func(n client.Notice) {
		if _, ok := n.(client.Disconnected); ok {
			breaks.Add(1)
		}
	}
	sender, receiver := d.connect(o), d.agent("receiver", p.grpc)
	for range 8 {
		exchange(t, sender, receiver, strings.Repeat("x", 1_000_000))
	}
	if n := breaks.Load(); n > 0 {
		t.Errorf("nginx cut the session %d times", n)
	}
	d.browse(p, receiver)()
	report := d.run(0, p.doctor()...)
	if t.Log(report); strings.Count(report, " proxy: ") != 2 {
		t.Errorf("doctor finds fault with the shipped configuration:\n%s", report)
	}

	logged, err := os.ReadFile(accessLog)
	if err != nil || len(logged) == 0 || strings.Contains(string(logged), "secret") {
		t.Errorf("the access log must have all but the credentials: %v\n%s", err, logged)
	}

	const defaults = `server { listen 127.0.0.1:50050 http2; location / { grpc_pass 127.0.0.1:50051; } }
		server { listen 127.0.0.1:8000; location / { proxy_pass http://127.0.0.1:8080; } }`
	report = d.run(1, nginx(t, defaults, a, b).doctor()...)
	t.Log(report)
	wantText(t, "the report of doctor", report, "client_max_body_size 0", "proxy_set_header Host", "large_client_header_buffers")
}
