package main

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// broker is the RabbitMQ node of a run. It starts on first use. Each set of services has a
// virtual host of its own on it, because a node needs seconds to start.
type broker struct {
	host
	// replicated makes it a cluster. synced makes a single node sync each write.
	replicated, synced bool
	nodes              []*testservices.Broker
}

// start starts the nodes. It must run under [caught].
func (b *broker) start() {
	if !b.replicated {
		b.nodes = append(b.nodes, testservices.NewBroker(&b.host))
		if b.synced {
			if err := syncEachWrite(b.nodes[0].DataDir()); err != nil {
				b.Fatalf("the broker cannot sync each write, which needs chattr, lsattr, and a file system such as ext4: %v", err)
			}
		}
		return
	}
	cluster := testservices.NewRabbitCluster(&b.host, nil)
	for i := range cluster.Nodes() {
		b.nodes = append(b.nodes, cluster.Node(i))
	}
}

// close ends the nodes. The next use starts new ones.
func (b *broker) close() {
	b.host.close()
	b.nodes = nil
}

// services are the streams, the database and the Redis of a deployment, all empty at first.
type services struct {
	host
	broker   *testservices.Broker
	streams  *testservices.VirtualHost
	database *testservices.Database
	redis    *testservices.RedisServer
}

// startServices starts them. They must be closed.
func startServices(b *broker) (*services, error) {
	s := new(services)
	err := caught(func() {
		s.addStreams(b)
		s.database = testservices.NewPostgres(&s.host)
		s.redis = redistest.Aged(&s.host)
	})
	if err != nil {
		s.close()
		return nil, err
	}
	return s, nil
}

// addStreams creates the virtual host. It must run under [caught].
func (s *services) addStreams(b *broker) {
	if b.nodes == nil {
		b.start()
	}
	s.broker, s.streams = b.nodes[0], b.nodes[0].VirtualHost(&s.host)
}

// streamURLs names the virtual host at each node. With one address, a gateway would use it for every connection.
func (s *services) streamURLs(b *broker) string {
	var urls []string
	for _, node := range b.nodes {
		urls = append(urls, s.streams.URLAt(fmt.Sprint("127.0.0.1:", node.StreamPort())))
	}
	return strings.Join(urls, ",")
}

// caught runs f, and returns the failure that f reports to a host.
func caught(f func()) (err error) {
	defer func() {
		if r := recover(); r != nil {
			failure, ok := r.(startFailure)
			if !ok {
				panic(r)
			}
			err = failure
		}
	}()
	f()
	return nil
}

// host stands in for the test that the services of tests belong to: it ends
// them, and takes their failures.
type host struct {
	testing.TB // nil, because the services use only the methods below
	cleanups   []func()
}

type startFailure string

func (f startFailure) Error() string { return string(f) }

// Helper does nothing.
func (h *host) Helper() {}

// Cleanup has f called by close, the last first.
func (h *host) Cleanup(f func()) { h.cleanups = append(h.cleanups, f) }

// Fatal ends the start.
func (h *host) Fatal(args ...any) { panic(startFailure(fmt.Sprint(args...))) }

// Fatalf ends the start.
func (h *host) Fatalf(format string, args ...any) { panic(startFailure(fmt.Sprintf(format, args...))) }

// Errorf reports a failure.
func (h *host) Errorf(format string, args ...any) {
	fmt.Fprintf(os.Stderr, "bench: "+format+"\n", args...)
}

// Failed is false: a start that fails ends.
func (h *host) Failed() bool { return false }

// Log discards its output.
func (h *host) Log(...any) {}

// Logf discards its output.
func (h *host) Logf(string, ...any) {}

func (h *host) close() {
	for len(h.cleanups) > 0 {
		last := h.cleanups[len(h.cleanups)-1]
		h.cleanups = h.cleanups[:len(h.cleanups)-1]
		if err := caught(last); err != nil {
			h.Errorf("%v", err)
		}
	}
}
