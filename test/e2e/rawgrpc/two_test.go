//go:build integration

package rawgrpc

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"google.golang.org/grpc/codes"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// two are two gateways of one deployment.
type two struct{ a, b *gateway }

func startTwo(tb testing.TB) *two {
	tb.Helper()
	broker, database := testservices.NewVirtualHost(tb).URL(), testservices.Postgres(tb).URL()
	redis := "AETHER_REDIS_URL=" + testservices.Redis(tb).URL()
	t := &two{a: startServe(tb, broker, database, redis, "AETHER_INSTANCE_ID=a")}
	t.b = startServe(tb, broker, database, redis, "AETHER_INSTANCE_ID=b")
	return t
}

// resumes makes a session take over from another.
func resumes(old *peer) option {
	id := old.ack.GetSessionId()
	return func(i *aetherv1.InitConnection) { i.ResumeSessionId = id }
}

func TestTwoGateways(t *testing.T) {
	alone(t)
	d := startTwo(t)
	for _, c := range []struct {
		name string
		run  func(*testing.T, *two)
	}{
		{"resume elsewhere", testResumeElsewhere},
		{"race over gateways", testRace},
		{"tracked sends", testTracked},
		{"floods", testFloods},
		{"key revoked", testKeyRevoked},
		{"stopped gateway", testStoppedGateway},
		{"holder killed", testHolderKilled},
		{"command line", testTwoByHand},
	} {
		t.Run(c.name, func(t *testing.T) { c.run(t, d) })
	}
}

// A reader acknowledges 500 of 2,000 messages, is cut off, and resumes on the other gateway.
// Delivery continues immediately from 501, without a gap.
func testResumeElsewhere(t *testing.T, d *two) {
	ws := workspace(t)
	to := agent(ws, "i", "s")
	sender := connect(t, d.b, user(ws, "w", ws))
	sender.stored(to.name, numbered("m", 1, 2000)...)
	proxy := faultproxy.New(t, d.a.GRPC)
	far := &gateway{Gateway: &testgateway.Gateway{GRPC: proxy.Addr()}}
	old := connect(t, far, to, client(1000))
	for range 600 {
		old.read()
	}
	old.acks(500)
	old.synced()
	proxy.Blackhole(true)
	next := connect(t, d.b, to, client(10_000), resumes(old))
	first := next.read()
	if string(first.GetPayload()) != numbered("m", 501, 501)[0] || !first.GetRedelivered() || !next.ack.GetResumed() {
		t.Errorf("it goes on with %v", first)
	}
	sender.stored(to.name, "last")
	wantTexts(t, next.until("last"), numbered("m", 502, 2000))
	next.acks(1501)
	next.synced()
	next.leaves()
}

// Twenty clients race for one identity on two gateways, and exactly one wins.
func testRace(t *testing.T, d *two) {
	ws := workspace(t)
	for round := range testtier.Size(10, 50) {
		id := agent(ws, "i", fmt.Sprint(round))
		init, err := id.frame(t)
		check(t, err)
		wires := make([]*wire, 20)
		errs := make([]error, 20)
		var wg sync.WaitGroup
		for i := range wires {
			g := []*gateway{d.a, d.b}[i%2]
			wires[i] = open(t, g.GRPC)
			wg.Go(func() { errs[i] = wires[i].greet(init) })
		}
		wg.Wait()
		winners := 0
		for _, err := range errs {
			switch {
			case err == nil:
				winners++
			case statusOf(err).Code() != codes.AlreadyExists:
				t.Errorf("round %d: %v", round, err)
			}
		}
		if winners != 1 {
			t.Errorf("round %d: %d winners", round, winners)
		}
		for _, w := range wires {
			w.cut()
		}
	}
}

// A gateway that is frozen for longer than its leases last loses them (delivery rule L3). When it
// resumes, it neither stores its client's sends nor commits its acks, and it ends the stream.
func testStoppedGateway(t *testing.T, d *two) {
	ws := workspace(t)
	held, target := agent(ws, "i", "held"), agent(ws, "i", "target")
	sender, reader := connect(t, d.b, user(ws, "w", ws)), connect(t, d.b, target)
	stale := connect(t, d.a, held, client(1000))
	sender.stored(held.name, numbered("m", 1, 20)...)
	for range 20 {
		stale.read()
	}
	testservices.Freeze(t, d.a.PID())
	// The frozen gateway reads these frames when it resumes, and then the session ends.
	check(t, stale.send(chat(target.name, "from the past")))
	check(t, stale.acknowledge(20))
	next := reconnect(t, d.b, held, client(1000))
	check(t, syscall.Kill(d.a.PID(), syscall.SIGCONT))
	if err := stale.end(); err.Code() != codes.Unavailable && err.Code() != codes.Aborted {
		t.Errorf("the stream of the stopped gateway ended with %v", err)
	}
	// The stale client may first have received an error for its send.
	stale.kept = slices.DeleteFunc(stale.kept, func(m *down) bool {
		return m.GetError().GetCode() == "ERR_UNAVAILABLE" && m.GetError().GetDetails()["topic"] == target.name
	})
	for _, want := range numbered("m", 1, 20) {
		if m := next.read(); string(m.GetPayload()) != want {
			t.Fatalf("got %q, want %q", m.GetPayload(), want)
		}
	}
	sender.stored(target.name, "last")
	wantTexts(t, reader.until("last"), nil)
	// The lease holder has acknowledged nothing, so delivery restarts at the first message.
	next.cut()
	next = reconnect(t, d.b, held, client(1000))
	if m := next.read(); string(m.GetPayload()) != numbered("m", 1, 1)[0] {
		t.Errorf("after what was acknowledged too late it goes on with %v", m)
	}
	next.cut()
	d.a.awaitReady(t, true)
}

// The gateway that holds an identity is killed. The other accepts the identity within seconds, and
// all messages sent meanwhile arrive once.
func testHolderKilled(t *testing.T, d *two) {
	ws := workspace(t)
	to := agent(ws, "i", "s")
	sender := connect(t, d.b, user(ws, "w", ws))
	old := connect(t, d.a, to, client(1000))
	sender.stored(to.name, numbered("m", 1, 100)...)
	for range 100 {
		old.read()
	}
	old.acks(60)
	old.synced()
	old.beats(3) // positions are committed about once a second
	outcome := connect(t, d.b, agent(ws, "i", "tracker")).asks(tracked("ga::"+ws, "to all", aetherv1.TrackingMode_TRACKING_MODE_ALL))
	old.until("to all")
	d.a.Kill()
	sender.stored(to.name, numbered("m", 101, 200)...)
	next := reconnect(t, d.b, to, client(1000))
	sender.stored(to.name, "last")
	wantTexts(t, next.until("last"), numbered("m", 61, 200))
	next.acks(141)
	next.synced()
	next.leaves()
	r := outcome()
	wantOutcome(t, r, aetherv1.SendReceipt_STATUS_NACKED, "gateway_lost", 0, r.GetEligible()) // a dead gateway is a nack of its subscribers
	check(t, d.a.Start())
}

// The walkthrough in docs/operate/deployment.md: an agent and a user connect to different gateways,
// and the agent's gateway is killed.
func testTwoByHand(t *testing.T, d *two) {
	ws := workspace(t)
	env := []string{"AETHER_JWT_KEY_FILE=" + keyFile(t)}
	to := agent(ws, "i", "s")
	type result struct {
		out, errs string
		code      int
		err       error
	}
	ended, both := make(chan result, 1), d.a.GRPC+","+d.b.GRPC
	go func() {
		var r result
		r.out, r.errs, r.code, r.err = command(env, "connect", "--addr", both, "--as", to.name, "--count", "2", "--timeout", patience.String())
		ended <- r
	}()
	w := connect(t, d.b, user("watcher", "w", ws))
	if !testwait.Within(patience, func() bool {
		check(t, w.stream.Send(&up{Payload: &aetherv1.UpstreamMessage_ConnectionStatusRequest{
			ConnectionStatusRequest: &aetherv1.ConnectionStatusRequest{
				RequestId: "1", Principal: &aetherv1.PrincipalRef{PrincipalType: "agent", PrincipalId: to.name},
			},
		}}))
		m, err := w.await(func(m *down) bool { return m.GetConnectionStatusResponse() != nil })
		check(t, err)
		return m.GetConnectionStatusResponse().GetConnected()
	}) {
		t.Fatal("the agent does not connect")
	}
	send := func(text string) {
		t.Helper()
		_, stderr, code, err := command(env, "send", "--addr", d.b.GRPC, "--as", "us::alice::cli", "--to", to.name, "--text", text, "--timeout", patience.String())
		if err != nil || code != 0 {
			t.Fatalf("send: exit %d, %v\n%s", code, err, stderr)
		}
	}
	send("before")
	d.a.Kill()
	send("after")
	r := <-ended
	if r.err != nil || r.code != 0 || !strings.Contains(r.out, "before") || !strings.Contains(r.out, "after") {
		t.Errorf("exit %d, %v\n%s%s", r.code, r.err, r.out, r.errs)
	}
	check(t, d.a.Start())
}

// Heartbeats and keepalive pings keep an idle stream open through a proxy that closes idle
// connections, also for a client that does not know heartbeats. A run at full size uses the default
// intervals; the others use shorter ones.
func TestIdleStreamOutlivesAMiddleBox(t *testing.T) {
	t.Parallel()
	// A stalled machine delays the pings, so the test tries again with a longer timeout. That is still below the default intervals.
	timeouts := testtier.Size([]time.Duration{5 * time.Second, 9 * time.Second}, []time.Duration{20 * time.Second})
	intervals := testtier.Size(
		[]string{"AETHER_SESSION_HEARTBEAT_INTERVAL=3s", "AETHER_SESSION_KEEPALIVE_TIME=2s"},
		[]string{"AETHER_SESSION_HEARTBEAT_INTERVAL=15s"},
	)
	g := startDev(t, intervals...)
	const ws = "middle-box"
	sender := connect(t, g, user(ws, "w", ws))
	var proxy *faultproxy.Proxy
	var readers []*peer
	for i, idle := range timeouts {
		proxy = faultproxy.New(t, g.GRPC)
		proxy.Idle(idle)
		far := &gateway{Gateway: &testgateway.Gateway{GRPC: proxy.Addr()}}
		readers = []*peer{connect(t, far, agent(ws, "i", fmt.Sprint("old", i)), auto), connect(t, far, agent(ws, "i", fmt.Sprint("new", i)), client(0))}
		time.Sleep(2*idle + idle/10) // the absence of traffic is what the test needs
		if proxy.Count() == len(readers) {
			break
		}
	}
	for _, r := range readers {
		sender.stored(r.name(), "still there")
		wantTexts(t, r.until("still there"), nil)
	}
	if n := proxy.Accepted(); n != len(readers) {
		t.Errorf("%d connections were made for %d streams", n, len(readers))
	}
}
