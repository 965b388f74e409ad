//go:build integration

package chaos

import (
	"context"
	"fmt"
	"net"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// deployment is the gateways and their servers, with a proxy on every link.
type deployment struct {
	tb    testing.TB
	rec   *recorder
	dir   string // logs
	nodes []*node

	brokers  []*testservices.Broker
	database *testservices.Database
	redis    *testservices.RedisServer
	// shared are the proxies in front of a RabbitMQ cluster's nodes. Clients dial the addresses
	// that the nodes advertise, so all gateways share these proxies.
	shared []*faultproxy.Proxy
}

// settings apply to every gateway. They disable the limits, because a run checks order and loss,
// and shorten the timeouts.
var settings = []string{
	"AETHER_RATE_MESSAGES=0", "AETHER_RATE_BYTES=0", "AETHER_ADMISSION_RATE=0",
	"AETHER_SESSION_HEARTBEAT_INTERVAL=1s",
	"AETHER_STREAMS_PARTITIONS=3", "AETHER_TASKS_START_DEADLINE=6s", "AETHER_TASKS_GRACE_WINDOW=2s",
	"AETHER_LOG_LEVEL=debug", // logs the positions at which sessions start and stop
}

// deploy starts services and gateways; without brokers, one gateway in the
// embedded mode.
func deploy(tb testing.TB, rec *recorder, dir string, gateways, brokers int) *deployment {
	tb.Helper()
	d := &deployment{tb: tb, rec: rec, dir: dir}
	if brokers == 0 {
		n := embeddedNode(tb, rec, dir)
		d.nodes = []*node{n}
		n.start()
		n.awaitReady(waitLimit)
		return d
	}
	urls := d.startBrokers(brokers)
	d.database = testservices.NewPostgres(tb)
	d.redis = testservices.Redis(tb)
	direct := testgateway.New(tb, settings...).With("AETHER_POSTGRES_URL="+d.database.URL(), "AETHER_RABBITMQ_STREAM_URL="+urls, "AETHER_REDIS_URL="+d.redis.URL())
	direct.Run(tb, "migrate", "up")
	for i := range gateways {
		d.nodes = append(d.nodes, d.proxiedNode(direct, i, urls))
	}
	for _, n := range d.nodes {
		n.start()
	}
	for _, n := range d.nodes {
		n.awaitReady(waitLimit)
	}
	return d
}

// startBrokers starts RabbitMQ and returns its address for gateways. For a single node that is the
// node's own, because each gateway has its own proxy in front of it.
func (d *deployment) startBrokers(count int) (urls string) {
	if count == 1 {
		d.brokers = []*testservices.Broker{testservices.NewBroker(d.tb)}
		return d.brokers[0].URL()
	}
	cluster := testservices.NewRabbitCluster(d.tb, func(port int) int {
		p := faultproxy.New(d.tb, local(port))
		d.shared = append(d.shared, p)
		return p.Port()
	})
	for i := range cluster.Nodes() {
		d.brokers = append(d.brokers, cluster.Node(i))
	}
	return cluster.URLs()
}

// proxiedNode prepares a gateway with a proxy on each link to a server.
func (d *deployment) proxiedNode(direct testgateway.Deployment, index int, urls string) *node {
	links := map[string]*faultproxy.Proxy{}
	through := func(server, url, addr string) string {
		links[server] = faultproxy.New(d.tb, addr)
		return strings.Replace(url, addr, links[server].Addr(), 1)
	}
	if len(d.brokers) == 1 {
		urls = through("rabbitmq", urls, local(d.brokers[0].StreamPort()))
	}
	proxied := direct.With(fmt.Sprintf("AETHER_INSTANCE_ID=g%d", index), "AETHER_RABBITMQ_STREAM_URL="+urls,
		"AETHER_POSTGRES_URL="+through("postgres", d.database.URL(), local(d.database.Port())),
		"AETHER_REDIS_URL="+through("redis", d.redis.URL(), d.redis.Addr()))
	n := newNode(d.tb, d.rec, d.dir, index, proxied.NewGateway(d.tb, "serve"))
	n.links = links
	return n
}

// embeddedNode is a gateway that keeps everything in a directory of its own.
func embeddedNode(tb testing.TB, rec *recorder, dir string) *node {
	tb.Helper()
	data := tb.TempDir()
	n := newNode(tb, rec, dir, 0, testgateway.New(tb, settings...).NewGateway(tb, "dev", "--data-dir", data))
	n.data = data
	return n
}

func local(port int) string { return fmt.Sprintf("127.0.0.1:%d", port) }

// end stops the gateways cleanly, after the clients have left and all faults have ended.
func (d *deployment) end() {
	for _, n := range d.nodes {
		n.end(syscall.SIGTERM, 30*time.Second)
	}
}

// flush empties Redis.
func (d *deployment) flush() {
	d.tb.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	c, err := new(net.Dialer).DialContext(ctx, "tcp4", d.redis.Addr())
	must(d.tb, err)
	defer c.Close() //nolint:errcheck // the answer counts
	must(d.tb, c.SetDeadline(time.Now().Add(5*time.Second)))
	_, err = c.Write([]byte("FLUSHALL\r\n"))
	must(d.tb, err)
	answer := make([]byte, 5)
	_, err = c.Read(answer)
	must(d.tb, err)
	if string(answer) != "+OK\r\n" {
		d.tb.Fatalf("FLUSHALL was answered %q", answer)
	}
}
