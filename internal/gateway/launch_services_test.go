//go:build integration

package gateway_test

import (
	"context"
	"database/sql"
	"errors"
	"io"
	"net/url"
	"sync"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/rabbitmq"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// site is two gateways, each with its own connections to real servers. Those of b can be cut, so
// that b appears dead.
type site struct {
	*gatewaytest.Cluster
	database *testservices.Database
	broker   *testservices.Broker
	rows     *postgres.Store // the test's own connection
	ways     []*faultproxy.Proxy
	starting chan struct{} // closed when a launch is about to be stored
	may      chan struct{} // closed to let it be stored
	once     sync.Once
}

// slowTasks blocks the storing of launches until the test allows it.
type slowTasks struct {
	store.Store
	s *site
}

func (x slowTasks) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	if w := writes[0]; w.Create && w.Task.Launch != "" {
		x.s.once.Do(func() { close(x.s.starting) })
		select {
		case <-x.s.may:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return x.Store.SaveTasks(ctx, writes)
}

func newSite(t *testing.T) *site {
	t.Helper()
	testservices.NeedServers(t)
	s := &site{Cluster: &gatewaytest.Cluster{Redis: redistest.Aged(t)}, starting: make(chan struct{}), may: make(chan struct{})}
	var starting sync.WaitGroup
	starting.Go(func() { s.database = testservices.NewPostgres(t) })
	starting.Go(func() { s.broker = testservices.NewBroker(t) })
	starting.Wait()
	if t.Failed() {
		t.FailNow()
	}
	check(t, postgres.WithDB(gatewaytest.Within(t, time.Minute), s.database.URL(), func(ctx context.Context, db *sql.DB) error { return migrate.Up(ctx, migrate.Postgres, db) }))
	s.rows = s.open(t, s.database.URL())
	a := s.gateway(t, func(address string) string { return address })
	b := s.gateway(t, func(address string) string {
		u, err := url.Parse(address)
		check(t, err)
		way := faultproxy.New(t, u.Host)
		s.ways = append(s.ways, way)
		u.Host = way.Addr()
		return u.String()
	})
	starting.Go(func() { s.A = gatewaytest.Start(t, a...) })
	starting.Go(func() { s.B = gatewaytest.Start(t, b...) })
	starting.Wait()
	if s.A == nil || s.B == nil {
		t.FailNow()
	}
	return s
}

func (s *site) open(t *testing.T, address string) *postgres.Store {
	t.Helper()
	rows, err := postgres.Open(context.Background(), address, postgres.Options{})
	check(t, err)
	t.Cleanup(func() { _ = rows.Close() })
	return rows
}

// gateway returns the options of a gateway that reaches each server at the address that way
// returns.
func (s *site) gateway(t *testing.T, way func(string) string) []gatewaytest.Option {
	t.Helper()
	place := streams.Placement{Partitions: 2}
	driver, err := rabbitmq.Open(gatewaytest.Within(t, time.Minute), rabbitmq.Options{
		URLs: []string{way(s.broker.URL())}, Streams: []string{place.StreamName(0), place.StreamName(1), streams.DeadLetterStream},
	})
	check(t, err)
	t.Cleanup(func() { _ = driver.Close() })
	rows := s.open(t, way(s.database.URL()))
	return []gatewaytest.Option{
		gatewaytest.WithRedis(t, way(s.Redis.URL()), gatewaytest.DefaultTimes),
		func(o *gateway.Options) {
			o.Driver, o.Placement, o.Store = driver, place, slowTasks{rows, s}
			o.PublishTimeout = 0 // the default: a send waits that long for a dead broker
		},
	}
}

// vanish cuts b off from all servers, or reconnects it.
func (s *site) vanish(off bool) {
	for _, way := range s.ways {
		way.Blackhole(off)
	}
}

// launches returns the launches of an identity, newest first.
func (s *site) launches(t *testing.T, identity string) []store.Task {
	t.Helper()
	list, err := s.rows.Tasks(gatewaytest.Within(t, waitLimit), store.TaskFilter{AssignedTo: identity, Modes: []store.TaskMode{store.TaskStart}}, store.TaskPage{}, 10)
	check(t, err)
	return list
}

// A launch on real services. PostgreSQL dies after the message is stored and before its launch is;
// one launch follows later. The gateway that holds the launch vanishes; the other reassigns it as a
// second attempt, and the first token is invalid. With the broker down, a send is rejected and
// launches nothing.
func TestLaunchOnRealServices(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	gatewaytest.Register(t, s.A, "echo", "process")
	first := gatewaytest.DialOrchestrator(t, s.B, "1", "process")
	user := s.User(t, s.A)

	for _, text := range []string{"1", "2"} {
		user.Send(gatewaytest.Chat(gatewaytest.Echo, text, text))
		user.Receipt()
	}
	select {
	case <-s.starting:
	case <-time.After(waitLimit):
		t.Fatal("no launch began")
	}
	s.database.Kill()
	close(s.may)
	s.database.Start()
	a := gatewaytest.NextAssignment(first)
	if a.GetAssignedTo() != gatewaytest.Echo {
		t.Errorf("assigned %v", a)
	}
	agent, err := gatewaytest.DialLaunched(t, s.A, a)
	check(t, err)
	for _, want := range []string{"1", "2"} {
		m := agent.Message()
		if string(m.GetPayload()) != want {
			t.Errorf("got %q, want %q", m.GetPayload(), want)
		}
		agent.Acknowledge(&aetherv1.DeliveryAck{UpTo: m.GetDeliveryId()})
	}
	if err := agent.Leave(); !errors.Is(err, io.EOF) {
		t.Errorf("the worker's end: %v", err)
	}
	s.await(t, gatewaytest.Echo, store.TaskCompleted, 1)
	if list := s.launches(t, gatewaytest.Echo); len(list) != 1 {
		t.Errorf("%d starts", len(list))
	}

	const second = "ag::w::echo::2"
	user.Send(gatewaytest.Chat(second, "3", "3"))
	user.Receipt()
	a = gatewaytest.NextAssignment(first)
	s.vanish(true)
	orc := gatewaytest.DialOrchestrator(t, s.A, "2", "process")
	again := gatewaytest.NextAssignment(orc)
	s.vanish(false) // too late
	if again.GetTaskId() != a.GetTaskId() || again.GetAssignedTo() != second {
		t.Errorf("assigned again %v after %v", again, a)
	}
	if _, err := gatewaytest.DialLaunched(t, s.A, a); status.Code(err) != codes.Unauthenticated {
		t.Errorf("the first token: %v", err)
	}
	if agent, err = gatewaytest.DialLaunched(t, s.A, again); err != nil {
		t.Fatal(err)
	}
	m := agent.Message()
	if string(m.GetPayload()) != "3" {
		t.Errorf("got %q", m.GetPayload())
	}
	s.await(t, second, store.TaskRunning, 2)

	const third = "ag::w::echo::3"
	s.broker.Kill()
	// Until then a send would go to the dead connection, and its outcome would be unknown.
	testwait.Eventually(t, "the gateway has lost the broker", func() bool { return s.A.Router.Health().Unwritable == s.A.Router.Partitions() })
	user.Send(gatewaytest.Chat(third, "4", "4"))
	if refusal := user.Error(); refusal.GetRequestId() != "4" || refusal.GetCode() != "ERR_UNAVAILABLE" || !refusal.GetRetryable() {
		t.Errorf("with the broker down: %v", refusal)
	}
	user.Heartbeat()
	if list := s.launches(t, third); len(list) != 0 {
		t.Errorf("launched without a message: %v", list)
	}
	if list := s.launches(t, second); len(list) != 1 {
		t.Errorf("%d launches of %s", len(list), second)
	}
}

// await waits until the newest launch of an identity has a state and an attempt.
func (s *site) await(t *testing.T, identity string, state store.TaskState, attempt int32) {
	t.Helper()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(waitLimit); ; <-tick.C {
		list := s.launches(t, identity)
		if len(list) > 0 && list[0].State == state && list[0].Attempt == attempt {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("%s: %+v, want %s at attempt %d", identity, list, state, attempt)
		}
	}
}
