//go:build release

package infra

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"

	goredis "github.com/redis/go-redis/v9"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// redisNode is a Redis server or a Sentinel.
type redisNode struct {
	*testservices.Daemon
	port int
}

// startRedis starts redis-server. PORT in its configuration stands for the port that it must open.
func startRedis(t *testing.T, conf string, args ...string) *redisNode {
	t.Helper()
	port := testservices.FreePort(t)
	return &redisNode{port: port, Daemon: testservices.StartDaemon(t, testservices.DaemonOptions{
		Program: "redis-server", Args: append([]string{"./redis.conf"}, args...), Port: port,
		Files: map[string]string{"redis.conf": "bind 127.0.0.1\n" + strings.ReplaceAll(conf, "PORT", strconv.Itoa(port)) + "\n"},
	})}
}

// do runs one command as the default user.
func (n *redisNode) do(t *testing.T, password string, command ...any) (any, error) {
	c := goredis.NewClient(&goredis.Options{Addr: loopback(n.port), Password: password, Protocol: 2, DisableIdentity: true})
	defer c.Close()
	return c.Do(t.Context(), command...).Result()
}

// documentedUser returns the line of redis.conf that the manual gives for the gateway's user.
func documentedUser(t *testing.T) string {
	line := regexp.MustCompile(`(?m)^user aether on >secret .*$`).FindString(shipped(t, "docs/operate/servers.md"))
	if !strings.HasSuffix(line, " "+redis.ACL) {
		t.Fatalf("docs/operate/servers.md has %q; want the rules %s", line, redis.ACL)
	}
	return line
}

const sentinelPassword = "guard"

// sentinelSetup is a master, two replicas and three Sentinels.
type sentinelSetup struct {
	t                  *testing.T
	servers, sentinels []*redisNode
}

func startSentinels(t *testing.T) *sentinelSetup {
	s := &sentinelSetup{t: t}
	conf := "port PORT\nsave \"\"\nrepl-diskless-sync-delay 0\nmin-replicas-to-write 1\nmin-replicas-max-lag 3\n" + documentedUser(t)
	s.servers = []*redisNode{startRedis(t, conf)}
	for range 2 {
		replica := startRedis(t, fmt.Sprintf("%s\nreplicaof 127.0.0.1 %d", conf, s.servers[0].port))
		s.servers = append(s.servers, replica)
		testwait.Eventually(t, "a replica", func() bool { return strings.Contains(replica.Output(), "Finished with success") })
	}
	for range 3 {
		s.sentinels = append(s.sentinels, startRedis(t, fmt.Sprintf("port PORT\nrequirepass %s\nsentinel monitor Main 127.0.0.1 %d 2\n"+
			"sentinel down-after-milliseconds Main 2000\nsentinel failover-timeout Main 4000", sentinelPassword, s.servers[0].port), "--sentinel"))
	}
	for _, sentinel := range s.sentinels {
		testwait.Eventually(t, "the Sentinels to meet", func() bool { return strings.Count(sentinel.Output(), "+sentinel ") == 2 })
	}
	return s
}

// master returns the server that the last Sentinel names.
func (s *sentinelSetup) master() *redisNode {
	addr, err := s.sentinels[2].do(s.t, sentinelPassword, "sentinel", "get-master-addr-by-name", "Main")
	must(s.t, err)
	for _, server := range s.servers {
		if fmt.Sprint(addr) == fmt.Sprintf("[127.0.0.1 %d]", server.port) {
			return server
		}
	}
	s.t.Fatalf("the master is %v", addr)
	return nil
}

func (s *sentinelSetup) settings(sentinels ...*redisNode) []string {
	var urls []string
	for _, sentinel := range sentinels {
		urls = append(urls, "redis://"+loopback(sentinel.port))
	}
	return []string{
		"AETHER_REDIS_URL=redis://aether:secret@Main/1", "AETHER_REDIS_SENTINEL_URLS=" + strings.Join(urls, ","),
		"AETHER_REDIS_SENTINEL_PASSWORD_FILE=" + writeFile(s.t, "password", sentinelPassword),
	}
}

func TestSentinelFailoverLosesNothing(t *testing.T) {
	for name, fault := range map[string]func(*sentinelSetup){
		"the master dies": func(s *sentinelSetup) { s.servers[0].Signal(syscall.SIGKILL) },
		"the master hangs with the gateways' Sentinel": func(s *sentinelSetup) {
			s.servers[0].Signal(syscall.SIGSTOP)
			s.sentinels[0].Signal(syscall.SIGSTOP)
		},
		"an operator switches over": func(s *sentinelSetup) {
			testwait.Eventually(s.t, "the failover to begin", func() bool {
				_, err := s.sentinels[2].do(s.t, sentinelPassword, "sentinel", "failover", "Main")
				return err == nil
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := startSentinels(t)
			d := deploy(t, s.settings(s.sentinels[0])...) // the gateways learn of the others from this one
			a, b := d.pair()
			traffic := d.startLoad(a.GRPC, b.GRPC)
			fault(s)
			testwait.Eventually(t, "a new master", func() bool { return s.master() != s.servers[0] })
			for _, g := range []*gateway{a, b} {
				testwait.Eventually(t, "the gateway to follow", func() bool { return strings.Contains(g.Output(), "re-registering leases") })
				g.awaitReady()
			}
			traffic.finish()
			if _, err := client.Connect(bounded(t), d.agentOptions("receiver", a.GRPC)); client.CodeOf(err) != client.CodeDuplicateIdentity {
				t.Errorf("a second session of one identity: %v", err)
			}
		})
	}
}

func TestSentinelMistakesAreNamed(t *testing.T) {
	t.Parallel()
	s := startSentinels(t)
	d := deploy(t, s.settings(s.sentinels...)...)
	if report := d.run(0, "doctor"); strings.Contains(report, "warning  redis") {
		t.Errorf("doctor warns of a sound setup:\n%s", report)
	}
	d.with("AETHER_REDIS_URL=redis://aether:secret@other/1").wantRefusal(`no master named "other"`)
	d.with("AETHER_REDIS_SENTINEL_PASSWORD_FILE=" + writeFile(t, "password", "mistaken")).wantRefusal("WRONGPASS")
	single := d.with("AETHER_REDIS_SENTINEL_URLS=", "AETHER_REDIS_SENTINEL_PASSWORD_FILE=")
	single.with("AETHER_REDIS_URL=redis://:" + sentinelPassword + "@" + loopback(s.sentinels[0].port)).wantRefusal("is a Sentinel")
	wantText(t, "the report of doctor", single.with("AETHER_REDIS_URL=redis://"+loopback(s.servers[1].port)).run(1, "doctor"), "is a replica")

	_, err := s.servers[0].do(t, "", "config", "set", "min-replicas-to-write", 0, "maxmemory-policy", "allkeys-lru")
	must(t, err)
	s.sentinels[1].Signal(syscall.SIGKILL)
	wantText(t, "the report of doctor", d.run(0, "doctor"), "min-replicas-to-write", "noeviction", "cannot carry out a failover: "+loopback(s.sentinels[1].port))
}

func TestRedisClusterIsRefused(t *testing.T) {
	t.Parallel()
	var nodes [2]*redisNode
	var buses [2]int
	for i := range nodes {
		buses[i] = testservices.FreePort(t)
		nodes[i] = startRedis(t, fmt.Sprintf("port PORT\ncluster-enabled yes\ncluster-port %d", buses[i]))
		_, err := nodes[i].do(t, "", "cluster", "addslotsrange", i*8192, i*8192+8191)
		must(t, err)
	}
	_, err := nodes[0].do(t, "", "cluster", "meet", "127.0.0.1", nodes[1].port, buses[1])
	must(t, err)
	d := deploy(t)
	for _, node := range nodes {
		testwait.Eventually(t, "the cluster to form", func() bool { return strings.Contains(node.Output(), "Cluster state changed: ok") })
		d.with("AETHER_REDIS_URL=redis://" + loopback(node.port)).wantRefusal("Redis Cluster is not supported")
	}
}

func TestRedisUserWithoutRightsIsRefused(t *testing.T) {
	t.Parallel()
	d := deploy(t)
	for without, want := range map[string]string{"resetchannels": "subscribe", "-info": "INFO"} {
		server := startRedis(t, "port PORT\n"+documentedUser(t)+" "+without)
		d.with("AETHER_REDIS_URL=redis://aether:secret@"+loopback(server.port)).wantRefusal(want, "+@scripting")
	}
}

func TestRedisWithClientCertificates(t *testing.T) {
	begin(t)
	c := newCertificates(t)
	conf := fmt.Sprintf("port 0\ntls-port PORT\ntls-replication yes\ntls-ca-cert-file %s\ntls-cert-file %s\ntls-key-file %s\ntls-client-cert-file %s\ntls-client-key-file %s\n",
		c.ca, c.serverCert, c.serverKey, c.clientCert, c.clientKey)
	server := startRedis(t, conf)
	d := deploy(t, "AETHER_REDIS_URL=rediss://"+loopback(server.port))
	d.wantRefusal("unknown authority")
	d = d.with("AETHER_REDIS_CA_FILE=" + c.ca)
	wantText(t, "the error of serve", d.start().awaitExit(false), "redis.cert_file")

	d = d.with("AETHER_REDIS_CERT_FILE="+c.clientCert, "AETHER_REDIS_KEY_FILE="+c.clientKey)
	sentinel := startRedis(t, fmt.Sprintf("%ssentinel monitor main 127.0.0.1 %d 1", conf, server.port), "--sentinel")
	a, b := d.start(), d.with("AETHER_REDIS_URL=rediss://main", "AETHER_REDIS_SENTINEL_URLS=rediss://"+loopback(sentinel.port)).serve()
	a.awaitReady()
	exchange(t, d.agent("a", a.GRPC), d.agent("b", b.GRPC), "over TLS")
}
