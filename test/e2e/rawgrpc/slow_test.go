package rawgrpc

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// One of many broadcast readers stalls. The others get all messages in order, with about the same
// latency as before.
func TestOneSlowReader(t *testing.T) {
	t.Parallel()
	const (
		ws   = "row8"
		pace = 2 * time.Millisecond // 500 per second
		// The sender stays at most this many messages ahead of the readers. On a slow machine they
		// would otherwise overflow the topic's buffer, and lose messages as the manual allows.
		ahead = 500
	)
	if !testtier.Bounds() {
		testtier.OnlyLong(t, "test/sim/limits.TestBlockedSubscriberDelaysNoOther")
	}
	readers, count := 50, testtier.Size(2000, 30_000)
	g := startServe(t, testservices.NewVirtualHost(t).URL(), testservices.Postgres(t).URL())
	sender := connect(t, g, user(ws, "w", ws))
	// Large enough that a stalled reader's backlog fills all buffers.
	fill := strings.Repeat("x", 2000)
	var all []*peer
	for i := range readers {
		all = append(all, connect(t, g, agent(ws, "i", fmt.Sprint(i)), auto))
	}
	run := func(name string, who []*peer) (p99 time.Duration) {
		t.Helper()
		var mu sync.Mutex
		sent := make([]time.Time, count)
		var late []time.Duration
		received := make([]int, count) // by message
		var reading sync.WaitGroup
		for _, p := range who {
			reading.Go(func() {
				for n := range count {
					m, err := p.message()
					if err != nil {
						t.Errorf("%s: %s waits for message %d: %v", name, p.name(), n, err)
						return
					}
					now := time.Now()
					if want := fmt.Sprintf("%s %d %s", name, n, fill); string(m.GetPayload()) != want {
						t.Errorf("%s: %s got %.40q, want %.40q", name, p.name(), m.GetPayload(), want)
						return
					}
					mu.Lock()
					late = append(late, now.Sub(sent[n]))
					received[n]++
					mu.Unlock()
				}
			})
		}
		tick := time.NewTicker(pace)
		defer tick.Stop()
		for n := range count {
			<-tick.C
			mu.Lock()
			for n >= ahead && received[n-ahead] < len(who) && !t.Failed() {
				mu.Unlock()
				<-tick.C
				mu.Lock()
			}
			sent[n] = time.Now()
			mu.Unlock()
			if err := sender.send(chat("ga::"+ws, fmt.Sprintf("%s %d %s", name, n, fill))); err != nil {
				t.Fatal(err)
			}
		}
		reading.Wait()
		if len(late) == 0 {
			t.FailNow()
		}
		slices.Sort(late)
		return late[len(late)*99/100]
	}
	without := run("without", all)
	// The first reader stalls from here on, and its backlog grows to 4 MB or more.
	with := run("with", all[1:])
	testtier.Measure(t, "99% of the deliveries beside a blocked reader", with, 10*without+time.Second)
	for _, p := range all[1:] {
		for _, m := range p.kept {
			if m.GetGap() != nil {
				t.Errorf("%s was told %v", p.name(), m)
			}
		}
	}
}

// For each stalled agent with a large backlog, the gateway buffers only the configured amount. The
// rest stays in the log.
func TestUnreadSessions(t *testing.T) {
	t.Parallel()
	const (
		ws   = "row9"
		size = 60_000
		// The memory budget of a stalled session covers its data queue, the same amount in gRPC
		// with one buffer per frame, its goroutines, and uncollected garbage. A full-size buffer
		// for each frame would need 3 MB.
		queue  = 64 << 10
		budget = 512 << 10
	)
	sessions, each := testtier.Size(100, 500), testtier.Size(2<<20, 10<<20) // backlog bytes per session
	f, _ := newHosted(t, fmt.Sprintf("AETHER_SESSION_QUEUE_BYTES=%d", queue), "AETHER_MAX_PAYLOAD=61000", "AETHER_STREAMS_RECENT_BYTES=1MiB", "AETHER_SESSION_WRITE_TIMEOUT=1h", "GOGC=20")
	heap := func() float64 {
		return f.metric(t, "go_memstats_heap_inuse_bytes") + f.metric(t, "go_memstats_stack_inuse_bytes")
	}
	var agents []*peer
	for i := range sessions {
		agents = append(agents, connect(t, f.gateway, agent(ws, "i", fmt.Sprint(i)), client(10_000)))
	}
	sender := connect(t, f.gateway, user(ws, "w", ws))
	before := heap()
	text := strings.Repeat("x", size)
	for round := range each / size {
		for _, a := range agents {
			m := chat(a.name(), fmt.Sprintf("%d %s", round, text))
			m.RequestId = sender.request()
			check(t, sender.send(m))
		}
		for range agents {
			_, err := sender.await(func(m *down) bool {
				if m.GetError() != nil {
					t.Fatalf("a send was refused: %v", m)
				}
				return m.GetReceipt() != nil
			})
			check(t, err)
		}
	}
	// Wait for the garbage collector to release memory.
	var after float64
	if !testwait.Within(patience, func() bool { after = heap(); return after-before < float64(sessions*budget) }) {
		t.Errorf("%d sessions that do not read, with %d MB for each, take %.0f KB each, want less than %d KB",
			sessions, each>>20, (after-before)/float64(sessions)/1024, budget>>10)
	}
	t.Logf("%d sessions that do not read take %.0f KB each", sessions, (after-before)/float64(sessions)/1024)
	// The stalled agents lose no messages.
	for _, a := range agents[:3] {
		for round := range each / size {
			m := a.read()
			if !strings.HasPrefix(string(m.GetPayload()), fmt.Sprint(round, " ")) {
				t.Fatalf("%s got %.20q, want message %d", a.name(), m.GetPayload(), round)
			}
			a.acks(m.GetDeliveryId())
		}
	}
}
