//go:build release

package infra

import (
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// offline is an agent that is not connected.
const offline = "ag::w::offline::1"

func TestRabbitMQWithTLS(t *testing.T) {
	t.Parallel()
	c, port := newCertificates(t), testservices.FreePort(t)
	testservices.NewBroker(t, "stream.listeners.ssl.1 = "+loopback(port), "ssl_options.cacertfile = "+c.ca,
		"ssl_options.certfile = "+c.serverCert, "ssl_options.keyfile = "+c.serverKey,
		"ssl_options.verify = verify_peer", "ssl_options.fail_if_no_peer_cert = true")
	d := deploy(t, "AETHER_RABBITMQ_STREAM_URL=rabbitmq-stream+tls://guest:guest@"+loopback(port))
	d.wantRefusal("unknown authority", "rabbitmq.ca_file")
	d = d.with("AETHER_RABBITMQ_CA_FILE=" + c.ca)
	wantText(t, "the error of serve", d.start().awaitExit(false), "certificate required", "rabbitmq.cert_file")

	d = d.with("AETHER_RABBITMQ_CERT_FILE="+c.clientCert, "AETHER_RABBITMQ_KEY_FILE="+c.clientKey)
	d.startLoad(d.serve().GRPC).finish()
	wantText(t, "the report of doctor", d.run(0, "doctor"), "2 of 2 streams exist")
}

// Hosted brokers share an address, and route by the server name.
func TestRabbitMQConnectionsNameTheirHost(t *testing.T) {
	begin(t)
	l, err := net.Listen("tcp4", "127.0.0.1:0")
	must(t, err)
	var named, unnamed atomic.Int32
	testservices.Accept(t, l, func(conn net.Conn) {
		defer conn.Close()
		_ = tls.Server(conn, &tls.Config{GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
			if hello.ServerName == "localhost" {
				named.Add(1)
			} else {
				unnamed.Add(1)
			}
			return nil, net.ErrClosed
		}}).HandshakeContext(t.Context())
	})
	deploy(t, fmt.Sprintf("AETHER_RABBITMQ_STREAM_URL=rabbitmq-stream+tls://localhost:%d", l.Addr().(*net.TCPAddr).Port)).start()
	testwait.Eventually(t, "three connections", func() bool { return named.Load()+unnamed.Load() >= 3 })
	if n := unnamed.Load(); n > 0 {
		t.Errorf("%d connections have no server name", n)
	}
}

func TestRaisedRetentionGivesThePolicyCommand(t *testing.T) {
	begin(t)
	broker := testservices.NewBroker(t)
	d := deploy(t, "AETHER_RABBITMQ_STREAM_URL="+broker.URL())
	d.serve().stop()

	d = d.with("AETHER_STREAMS_RETENTION_MAX_AGE=30d")
	g := d.serve()
	wantText(t, "the log", g.Output(), `"ERROR"`, "rabbitmqctl set_policy")
	g.stop()
	report := d.run(1, "doctor")
	t.Log(report)
	broker.Shell(regexp.MustCompile(`rabbitmqctl .*`).FindString(report))
	// The writers of the streams apply the retention.
	const inForce = `rabbitmqctl eval '[maps:get(retention, rabbit_stream_queue:update_stream_conf(Q, amqqueue:get_type_state(Q))) || Q <- rabbit_amqqueue:list()].'`
	if got := broker.Shell(inForce); strings.Count(got, "{max_age,2592000000}") != 2 {
		t.Errorf("after the command, the streams' retention is %s; want 30 days for two", got)
	}

	d = d.with("AETHER_RABBITMQ_RETENTION_BY_POLICY=true")
	d.run(0, "doctor")
	if log := d.serve().Output(); strings.Contains(log, "set_policy") {
		t.Errorf("the gateway still asks for a policy:\n%s", log)
	}
}

func TestBrokerAlarmIsNamed(t *testing.T) {
	begin(t)
	const cause = "disk or memory alarm"
	broker := testservices.NewBroker(t)
	d := deploy(t, "AETHER_RABBITMQ_STREAM_URL="+broker.URL())
	g := d.serve()
	sender, receiver := d.agent("sender", g.GRPC), d.agent("receiver", g.GRPC)
	broker.DiskAlarm(true)
	testwait.Eventually(t, "a send to fail", func() bool {
		_, err := sender.Send(bounded(t), offline, []byte("x"))
		return err != nil
	})
	g.awaitReadiness(http.StatusServiceUnavailable, cause)
	wantText(t, "the log", g.Output(), cause)
	wantText(t, "the report of doctor", d.run(1, "doctor"), cause)
	for _, advice := range []string{"do not restart the gateways", "rabbitmqctl set_policy", `"max-length-bytes`, "to the same size"} {
		g.awaitReadiness(http.StatusServiceUnavailable, advice)
	}
	broker.DiskAlarm(false)
	g.awaitReady()
	exchange(t, sender, receiver, "after the alarm")
}

func TestPayloadLimitFollowsFrameMax(t *testing.T) {
	begin(t)
	const frame = 128 << 10
	broker := testservices.NewBroker(t)
	d := deploy(t, "AETHER_RABBITMQ_STREAM_URL="+broker.URL())
	g := d.serve()
	sender, receiver := d.agent("sender", g.GRPC), d.agent("receiver", g.GRPC)
	exchange(t, sender, receiver, strings.Repeat("x", 2*frame))

	// The limit falls while a large message and a small one are on their way.
	send := func(id string, size int) *client.Pending {
		p, err := sender.SendAsync(bounded(t), offline, make([]byte, size), client.WithMessageID(id))
		must(t, err)
		return p
	}
	wantOutcome := func(p *client.Pending, code client.Code) {
		t.Helper()
		if _, err := p.Wait(bounded(t)); client.CodeOf(err) != code {
			t.Fatalf("a send ended with %v, want %q", err, code)
		}
	}
	broker.Stop()
	large, small := send("large", 2*frame), send("small", 1)
	wantOutcome(large, client.CodePublishFailed)
	wantOutcome(small, client.CodePublishFailed)
	broker.Reconfigure(fmt.Sprint("stream.frame_max = ", frame))
	g.awaitReady()
	wantOutcome(send("large", 2*frame), client.CodePayloadTooLarge)
	wantOutcome(send("small", 1), "")
	if m, err := d.agent("offline", g.GRPC).Receive(bounded(t)); err != nil || m.ID != "small" {
		t.Fatalf("the first stored message: %v, %v", m, err)
	}
	wantText(t, "the log", g.Output(), "stream.frame_max")
	wantText(t, "the report of doctor", d.run(0, "doctor"), "stream.frame_max limits payloads")

	g.stop()
	g = d.serve()
	sender, receiver = d.agent("later-sender", g.GRPC), d.agent("later-receiver", g.GRPC)
	limit := sender.Session().MaxPayload
	if limit >= frame || limit < frame/2 {
		t.Fatalf("the payload limit is %d with frames of %d bytes", limit, frame)
	}
	exchange(t, sender, receiver, strings.Repeat("x", limit))
	// Small messages must not be batched beyond a frame.
	var burst []*client.Pending
	for range 100 {
		p, err := sender.SendAsync(bounded(t), offline, make([]byte, 20<<10))
		must(t, err)
		burst = append(burst, p)
	}
	for _, p := range burst {
		_, err := p.Wait(bounded(t))
		must(t, err)
	}
	if log := g.Output(); strings.Contains(log, "writer lost its connection") {
		t.Errorf("an entry did not fit:\n%s", log)
	}
}
