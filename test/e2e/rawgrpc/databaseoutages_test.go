//go:build integration

package rawgrpc

import (
	"fmt"
	"net/url"
	"sync"
	"testing"

	"google.golang.org/grpc/codes"

	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// The database is killed or silently cut off. Sessions and their deliveries continue, and new
// sessions get a retryable error. After recovery, acks from the outage are committed, and no
// resources have leaked.
func TestDatabaseOutages(t *testing.T) {
	t.Parallel()
	database := testservices.NewPostgres(t)
	proxy := faultproxy.New(t, fmt.Sprintf("127.0.0.1:%d", database.Port()))
	through, err := url.Parse(database.URL())
	check(t, err)
	through.Host = proxy.Addr()
	f := &faults{proxy: proxy, gateway: startServe(t, testservices.NewVirtualHost(t).URL(), through.String(), withOps)}
	for _, o := range []struct {
		name    string
		on, off func()
		reason  string
	}{
		{"killed", database.Kill, database.Start, "connection"},
		{"black hole", func() { proxy.Blackhole(true) }, func() { proxy.Blackhole(false) }, "no response within"},
	} {
		t.Run(o.name, func(t *testing.T) { databaseOutage(t, f, o.on, o.off, o.reason) })
	}
}

func databaseOutage(t *testing.T, f *faults, on, off func(), reason string) {
	ws := workspace(t)
	to := agent(ws, "i", "s")
	sender := connect(t, f.gateway, user(ws, "w", ws))
	receiver := connect(t, f.gateway, to, client(1000))
	sender.stored(to.name, numbered("m", 1, 100)...)
	for range 100 {
		receiver.read()
	}
	receiver.acks(50)
	receiver.synced()
	was := f.footprint(t)
	was.connections = 10 // at most eight in the pool, one listener, one for the single-gateway lock

	on()
	healed := false
	heal := func() {
		if !healed {
			healed = true
			off()
		}
	}
	defer heal()
	f.awaitReady(t, false)
	f.awaitReason(t, "postgres: ", reason)
	f.awaitReason(t, "log partition 0: ", "ok")
	if up := f.metric(t, `aether_dependency_up{dependency="postgres"}`); up != 0 {
		t.Errorf("the metric says that the database is up: %v", up)
	}
	for i := range 5 {
		sender.stored(to.name, numbered("m", 101+i*20, 120+i*20)...)
		for range 20 {
			receiver.read()
		}
		receiver.beats(1) // one beat a second; a position commit is due in each
	}
	receiver.acks(150)
	receiver.synced()
	// Concurrent handshakes leave no connections behind.
	var knocking sync.WaitGroup
	for i := range 30 {
		knocking.Go(func() {
			init, err := agent(ws, "i", fmt.Sprint("new", i)).frame(t)
			if err != nil {
				t.Error(err)
				return
			}
			w, err := tryOpen(f.GRPC)
			if err != nil {
				t.Error(err)
				return
			}
			defer w.cut()
			if err := w.greet(init); statusOf(err).Code() != codes.Unavailable {
				t.Errorf("a new session without a database: %v, want UNAVAILABLE", err)
			}
		})
	}
	knocking.Wait()

	heal()
	f.awaitReady(t, true)
	f.awaitFootprint(t, was, 5)
	connect(t, f.gateway, agent(ws, "i", "new"))
	receiver.synced()
	receiver.beats(3) // positions are committed about once a second
	receiver.cut()
	receiver = reconnect(t, f.gateway, to)
	sender.stored(to.name, "last")
	wantTexts(t, receiver.until("last"), numbered("m", 151, 200))
}
