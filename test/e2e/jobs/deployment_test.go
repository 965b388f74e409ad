//go:build integration

package jobs

import (
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// The kinds of deployment, which name the subtests.
const (
	dev     = "dev"     // one `gateway dev`
	cluster = "cluster" // two `gateway serve` with RabbitMQ, PostgreSQL and Redis
)

// deployment is one test's view of running gateways. Call its methods from the
// test's goroutine.
type deployment struct {
	*servers
	t         *testing.T
	ws        string // a workspace that no other test uses
	exclusive bool   // no other test uses the servers
	connects  atomic.Int32
}

// servers are the processes of a deployment.
type servers struct {
	kind     string
	gateways []*testgateway.Gateway
	redis    *testservices.RedisServer // nil in dev
	database *testservices.Database    // nil in dev; the server is shared
}

// onShared runs body as parallel subtests on both kinds of deployment. Other
// tests use the same gateways, so body must not stop them. It calls t.Parallel.
func onShared(t *testing.T, body func(*testing.T, *deployment)) { on(t, shared, body) }

// onDev is onShared for behaviour that test/conformance checks on two gateways, or that lies in
// the client alone.
func onDev(t *testing.T, body func(*testing.T, *deployment)) { on(t, devOnly(), body) }

// devOnly returns the shared dev gateway. A run at full size adds the cluster.
func devOnly() []*sharedServers { return testtier.Size(shared[:1], shared) }

func on(t *testing.T, kinds []*sharedServers, body func(*testing.T, *deployment)) {
	for _, s := range kinds {
		s.retain(t)
	}
	t.Parallel()
	for _, s := range kinds {
		subtest(t, s.kind, func(t *testing.T) { body(t, newDeployment(t, s.get(t), false)) })
	}
}

// onOwn is onShared with gateways and a Redis that body may stop. env holds
// further settings, such as "AETHER_TASKS_GRACE_WINDOW=5s".
func onOwn(t *testing.T, body func(*testing.T, *deployment), env ...string) {
	t.Parallel()
	own(t, dev, body, env)
	own(t, cluster, body, env)
}

// onOwnDev is onOwn for behaviour that does not depend on the servers, or whose use of them another
// test checks. Only a run at full size starts a cluster for it.
func onOwnDev(t *testing.T, body func(*testing.T, *deployment), env ...string) {
	t.Parallel()
	for _, s := range devOnly() {
		own(t, s.kind, body, env)
	}
}

// clusterSlots bounds the private clusters, and so the connections to the shared
// PostgreSQL server.
var clusterSlots = make(chan struct{}, 5)

func takeClusterSlot(t *testing.T) {
	clusterSlots <- struct{}{}
	t.Cleanup(func() { <-clusterSlots })
}

func own(t *testing.T, kind string, body func(*testing.T, *deployment), env []string) {
	subtest(t, kind, func(t *testing.T) {
		if kind == cluster {
			takeClusterSlot(t)
		}
		body(t, newDeployment(t, startServers(t, kind, env), true))
	})
}

func subtest(t *testing.T, kind string, body func(*testing.T)) {
	t.Run(kind, func(t *testing.T) {
		t.Parallel()
		body(t)
	})
}

var workspaces atomic.Int32

func newDeployment(t *testing.T, s *servers, exclusive bool) *deployment {
	t.Cleanup(func() {
		for i, g := range s.gateways {
			if t.Failed() {
				t.Logf("end of the log of gateway %d:\n%s", i, g.Tail())
			}
		}
	})
	return &deployment{servers: s, t: t, ws: fmt.Sprintf("w%d", workspaces.Add(1)), exclusive: exclusive}
}

func startServers(tb testing.TB, kind string, settings []string) *servers {
	tb.Helper()
	s := &servers{kind: kind}
	d := testgateway.New(tb, "AETHER_TASKS_HIDE_ERRORS=false").With(settings...) // users read the same errors on both kinds
	if kind == dev {
		s.gateways = []*testgateway.Gateway{d.StartDev(tb)}
		return s
	}
	broker := testservices.NewVirtualHost(tb)
	s.database, s.redis = testservices.Postgres(tb), testservices.Redis(tb)
	s.gateways = d.With("AETHER_STREAMS_PARTITIONS=2", "AETHER_RABBITMQ_STREAM_URL="+broker.URL(),
		"AETHER_POSTGRES_URL="+s.database.URL(), "AETHER_REDIS_URL="+s.redis.URL()).NewCluster(tb)
	testgateway.StartAll(tb, s.gateways...)
	return s
}

// stop sends SIGTERM or SIGKILL to all gateways at once and waits until they
// have ended.
func (d *deployment) stop(s syscall.Signal) {
	d.t.Helper()
	if !d.exclusive {
		d.t.Fatal("a test that stops gateways needs onOwn")
	}
	for _, g := range d.gateways {
		g.Signal(s)
	}
	for i, g := range d.gateways {
		err := g.Wait()
		if s == syscall.SIGTERM && err != nil {
			d.t.Errorf("gateway %d after SIGTERM: %v", i, err)
		}
	}
}

// start starts the stopped gateways on their ports and data, and waits until
// they are ready.
func (d *deployment) start() {
	d.t.Helper()
	testgateway.StartAll(d.t, d.gateways...)
}

// restart is stop followed by start.
func (d *deployment) restart(s syscall.Signal) {
	d.t.Helper()
	d.stop(s)
	d.start()
}

var shared = []*sharedServers{{kind: dev}, {kind: cluster}}

// sharedServers start on first use and end with the last test that retained them.
type sharedServers struct {
	kind string

	mu      sync.Mutex
	users   int
	owner   sharedOwner
	servers *servers
}

func (s *sharedServers) retain(t *testing.T) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.users++
	t.Cleanup(func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.users--
		if s.users > 0 {
			return
		}
		cleanups := s.owner.cleanups
		s.owner, s.servers = sharedOwner{TB: t}, nil
		for _, cleanup := range slices.Backward(cleanups) {
			cleanup()
		}
	})
}

func (s *sharedServers) get(t *testing.T) *servers {
	t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.servers == nil {
		s.owner.TB = t
		s.servers = startServers(&s.owner, s.kind, nil)
	}
	return s.servers
}

// sharedOwner is the testing.TB of shared servers. It reports to the test that
// starts or ends them, and defers their cleanups beyond the end of that test.
type sharedOwner struct {
	testing.TB
	cleanups []func()
}

func (o *sharedOwner) Cleanup(f func()) { o.cleanups = append(o.cleanups, f) }

func (o *sharedOwner) TempDir() string {
	dir, err := os.MkdirTemp(buildDir, "shared-")
	must(o, err)
	return dir
}
