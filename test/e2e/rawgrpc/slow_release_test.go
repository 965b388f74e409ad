//go:build release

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
