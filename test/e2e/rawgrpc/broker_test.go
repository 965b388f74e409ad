//go:build integration

package rawgrpc

import (
	"fmt"
	"sync"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// A proxy delays the broker's responses, confirms included, by 300 ms while sessions connect. Live
// deliveries arrive before their confirm, and stay in order.
func testHeldConfirms(t *testing.T, f *faults) {
	const hold, joins = 300 * time.Millisecond, 3
	ws := workspace(t)
	to := agent(ws, "i", "r")
	f.proxy.DelayDown(hold)
	defer f.proxy.DelayDown(0)
	sender := connect(t, f.gateway, user(ws, "w", ws))
	sender.stored(to.name, numbered("s", 1, 50)...)

	var mu sync.Mutex
	receipts, sent := map[string]time.Time{}, make(chan error, 1)
	stop, answered := make(chan struct{}), make(chan error, 1)
	total := make(chan int, 1)
	go func() {
		tick := time.NewTicker(5 * time.Millisecond)
		defer tick.Stop()
		for n := 51; ; n++ {
			select {
			case <-stop:
				total <- n - 51
				sent <- nil
				return
			case <-tick.C:
			}
			m := chat(to.name, fmt.Sprintf("s %d", n))
			m.RequestId = string(m.GetPayload())
			if err := sender.send(m); err != nil {
				total <- 0
				sent <- err
				return
			}
		}
	}()
	go func() {
		have, want := 0, -1
		for have != want {
			select {
			case want = <-total:
				continue
			default:
			}
			m, err := sender.recv()
			if err != nil {
				answered <- err
				return
			}
			if r := m.GetReceipt(); r != nil {
				mu.Lock()
				receipts[r.GetRequestId()] = time.Now()
				mu.Unlock()
				have++
			} else if m.GetError() != nil {
				answered <- fmt.Errorf("an error: %v", m.GetError())
				return
			}
		}
		answered <- nil
	}()

	arrived := map[string]time.Time{}
	last, lively, repeats := 0, 0, 0
	// follow checks that a message has the next number. A session may also start at an earlier
	// number: a message is redelivered if it had not appeared in the log within a second of the
	// previous session's end.
	follow := func(m *aetherv1.IncomingMessage, first bool) {
		t.Helper()
		text := string(m.GetPayload())
		_, number, err := parseNumbered(text)
		check(t, err)
		if first && number <= last {
			repeats += last + 1 - number
			last = number - 1
		}
		if number != last+1 {
			t.Fatalf("%q came after number %d", text, last)
		}
		last = number
		if _, again := arrived[text]; !again {
			arrived[text] = time.Now()
		}
	}
	for range joins {
		// A message without a position is a live delivery. The first ones were queued until the
		// tail caught up; later ones are immediate.
		receiver := connect(t, f.gateway, to, client(2000))
		for live, n := 0, 0; live < 250; n++ {
			m := receiver.read()
			follow(m, n == 0)
			if m.Position == nil {
				live++
			} else {
				live = 0
			}
			if n > 20_000 {
				t.Fatal("the session does not become live")
			}
			receiver.acks(m.GetDeliveryId())
		}
		lively = last
		receiver.leaves()
	}
	close(stop)
	check(t, <-sent)
	check(t, <-answered)
	early := 0
	for n := lively - 99; n <= lively; n++ {
		text := fmt.Sprintf("s %d", n)
		if lead := receipts[text].Sub(arrived[text]); lead > hold/3 {
			early++
		}
	}
	// A busy machine delays deliveries; without live delivery none would be early.
	if early == 0 || early < 90 && testtier.Bounds() {
		t.Errorf("%d of 100 live deliveries came well before their receipt", early)
	}
	// The backlog holds the messages sent after the last session ended, and not those already read.
	receiver := connect(t, f.gateway, to)
	sender.stored(to.name, "last")
	receiver.acked = 1
	for i, m := range receiver.until("last") {
		follow(m, i == 0)
	}
	if repeats > 1000 {
		t.Errorf("%d messages that were acknowledged came again", repeats)
	}
	if want := 50 + len(receipts); last != want {
		t.Errorf("the last number is %d, want %d", last, want)
	}
}

// The gateway reopens broker connections that break under load, with the same guarantees as after a
// restart.
func testBrokerCut(t *testing.T, f *faults) {
	const cuts = 5
	ws := workspace(t)
	to := agent(ws, "i", "r")
	receiver := connect(t, f.gateway, to, client(5000))
	l := newLoad(t, f.gateway, to.name, 2*time.Millisecond, crowd(ws))
	var got []string
	take := func(n int) {
		t.Helper()
		for range n {
			m := receiver.read()
			got = append(got, string(m.GetPayload()))
			if id := m.GetDeliveryId(); id >= receiver.acked+100 {
				receiver.acks(id)
			}
		}
	}
	for range cuts {
		take(300)
		f.proxy.Cut()
		cut := time.Now()
		for {
			take(1)
			if l.sentAt(got[len(got)-1]).After(cut) && l.isStored(got[len(got)-1]) {
				break
			}
		}
	}
	take(100)
	check(t, l.end())
	last := connect(t, f.gateway, user(ws, "w", ws))
	last.stored(to.name, "last")
	got = append(got, texts(receiver.until("last"))...)
	l.verify(t, got)
	t.Logf("%d stored, %v failed, the slowest answer after %v", l.storedCount(), l.errors, l.slowest)
}
