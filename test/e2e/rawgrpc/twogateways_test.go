//go:build integration

package rawgrpc

import (
	"slices"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// TestServeWorkersOfTwoGateways checks that workers on two gateways compete for the same messages.
// If a worker leaves or its gateway is killed, its unacknowledged messages go to the other worker,
// flagged as redelivered (delivery rules T1 to T3).
func TestServeWorkersOfTwoGateways(t *testing.T) {
	t.Parallel()
	broker, database, redis := testservices.NewVirtualHost(t), testservices.Postgres(t), testservices.Redis(t)
	start := func(name string) *gateway {
		g := startServe(t, broker.URL(), database.URL(), "AETHER_REDIS_URL="+redis.URL(), "AETHER_INSTANCE_ID="+name, withOps, withRoutes)
		g.awaitReady(t, true)
		return g
	}
	a, b := start("a"), start("b")
	const ws = "two-gateways"
	to := "tb::" + ws + "::w"
	sender := connect(t, b, agent(ws, "i", "s"))

	// No worker acknowledges, and both windows together have room for all: each gets its half.
	const n, half = 60, 30
	one, two := connect(t, a, task(ws, "w"), client(half)), connect(t, b, task(ws, "w"), client(half))
	sender.stored(to, numbered("m", 1, n)...)
	first, second := holds(one, half), holds(two, half)
	wantFresh(t, slices.Concat(first, second))
	all := texts(slices.Concat(first, second))
	slices.SortFunc(all, byNumber)
	if !slices.Equal(all, numbered("m", 1, n)) {
		t.Errorf("the workers got %q", all)
	}

	// One worker acknowledges all but five. Its gateway is killed once the store reflects the acks.
	one.acks(half - 5)
	awaitInFlight(t, database, to, half+5)
	a.Kill()
	two.acks(half)
	wantAgain(t, holds(two, 5), texts(first[half-5:]))
	two.acks(half + 5)

	// The killed gateway restarts, and its new worker gets the messages that the other worker
	// leaves unacknowledged.
	check(t, a.Start())
	sender.stored(to, numbered("n", 1, 10)...)
	rest := texts(holds(two, 10))
	a.awaitReady(t, true)
	three := connect(t, a, task(ws, "w"), client(half))
	two.leaves()
	wantAgain(t, holds(three, 10), rest)
	three.acks(10)
	sender.stored(to, "last")
	wantTexts(t, three.until("last"), nil)

	testRoutes(t, a, b)
}

// awaitInFlight waits until the store has a number of claims for a pool.
func awaitInFlight(t *testing.T, database *testservices.Database, address string, n int) {
	t.Helper()
	s, err := postgres.Open(t.Context(), database.URL(), postgres.Options{})
	check(t, err)
	defer func() { _ = s.Close() }()
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); <-time.After(20 * time.Millisecond) {
		state, _, err := s.Pool(t.Context(), address)
		if check(t, err); pool.InFlight(&state) == n {
			return
		}
	}
	t.Fatalf("the pool does not reach %d jobs in flight", n)
}

// holds reads n messages and acknowledges none.
func holds(p *peer, n int) (list []*aetherv1.IncomingMessage) {
	p.tb.Helper()
	for range n {
		list = append(list, p.read())
	}
	return list
}

// wantAgain expects exactly these messages, in any order, flagged as redelivered.
func wantAgain(t *testing.T, list []*aetherv1.IncomingMessage, want []string) {
	t.Helper()
	for _, m := range list {
		if !m.GetRedelivered() {
			t.Errorf("%q is not flagged", m.GetPayload())
		}
	}
	got := texts(list)
	slices.Sort(got)
	want = slices.Sorted(slices.Values(want))
	if !slices.Equal(got, want) {
		t.Errorf("%q came again, want %q", got, want)
	}
}
