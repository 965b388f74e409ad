//go:build integration

package rawgrpc

import (
	"fmt"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// outage is a temporary broker fault.
type outage struct {
	name    string
	on, off func(f *faults)
	lasts   time.Duration // duration after the gateway detects it
	reads   bool          // the log can still be read
}

var outages = []outage{
	{
		"killed",
		func(f *faults) { f.broker.Kill() }, (*faults).revive,
		0, false,
	},
	{
		"stopped",
		func(f *faults) { f.broker.Stop() }, func(f *faults) { f.broker.Cont() },
		10 * time.Second, false,
	},
	{
		"disk alarm",
		func(f *faults) { f.broker.DiskAlarm(true) }, func(f *faults) { f.broker.DiskAlarm(false) },
		10 * time.Second, true,
	},
}

// The broker is killed, hangs, or blocks writes because its disk is full. Sends fail fast and are
// retryable, readiness names the partition and the cause, and sessions stay open. Soon after the
// outage everything works again, without duplicates or leaks.
func TestBrokerOutages(t *testing.T) {
	alone(t)
	f := newFaults(t, testservices.Postgres(t).URL())
	for _, o := range outages {
		t.Run(o.name, func(t *testing.T) { o.play(t, f) })
	}
}

func (o outage) play(t *testing.T, f *faults) {
	ws := workspace(t)
	subs := subscribe(t, f.gateway, ws)
	subs.probe("before")
	to := user(ws+"-r", "w", ws)
	receiver := take(connect(t, f.gateway, to, client(5000)))
	sentinel := connect(t, f.gateway, user(ws, "sentinel", ws))
	l := newLoad(t, f.gateway, to.name, 10*time.Millisecond, crowd(ws))
	if !testwait.Within(patience, func() bool { return receiver.count() > 50 }) {
		t.Fatal("nothing arrives")
	}
	was := f.footprint(t)
	before := l.failed()

	o.on(f)
	healed := false
	heal := func() {
		if !healed {
			healed = true
			o.off(f)
		}
	}
	defer heal() // the broker must be able to shut down
	f.awaitReady(t, false)
	f.awaitReason(t, "log partition ", "cannot be written: ")
	if !testwait.Within(patience, func() bool { return l.failed() > before+50 }) {
		t.Error("sends do not fail")
	}
	if up := f.metric(t, `aether_dependency_up{dependency="log"}`); up != 0 {
		t.Errorf("the metric says that the log is up: %v", up)
	}
	// Readiness does not flap during the outage.
	for until := time.Now().Add(o.lasts); time.Now().Before(until); <-time.After(100 * time.Millisecond) {
		if f.ready() {
			t.Errorf("the gateway calls itself ready:\n%s", f.reasons(t))
			break
		}
	}
	for name, s := range subs.takers {
		if err := s.ended(); err != nil {
			t.Errorf("the session of %s ended: %v", name, err)
		}
	}

	heal()
	back := time.Now()
	testtier.Measure(t, "the recovery", subs.probe("after").Sub(back), recovery)
	f.awaitReady(t, true)
	l.settle(t, sentinel, to.name, receiver)
	subs.once()
	for code := range l.errors {
		if code != "ERR_UNAVAILABLE" && code != "ERR_PUBLISH_FAILED" {
			t.Errorf("sends failed with %s", code)
		}
	}
	f.awaitFootprint(t, was, 5)
	t.Logf("%d stored, %v failed, the slowest answer after %v", l.storedCount(), l.errors, l.slowest)
}

// The broker denies writes to one partition. Sends to it fail fast with the cause, and the other
// partitions keep working. It recovers by itself when the permission returns.
func TestBrokerRefusesOnePartition(t *testing.T) {
	t.Parallel()
	f, host := newHosted(t)
	const ws = "refused"
	var readers []*peer
	for i := range 16 {
		readers = append(readers, connect(t, f.gateway, agent(ws, "i", fmt.Sprint(i)), client(100)))
	}
	sender := connect(t, f.gateway, user(ws, "w", ws))
	was := f.footprint(t)
	host.Permit(`^(?!aether\.p0002$).*`)
	f.proxy.Cut()
	f.awaitReason(t, "log partition 2: ", "cannot be written: ")
	f.awaitReason(t, "log partition 2: ", "denied access")
	for _, other := range []int{0, 1, 3} { // each reconnects by itself
		f.awaitReason(t, fmt.Sprintf("log partition %d: ", other), "ok")
	}

	refused := 0
	for i, r := range readers {
		receipt, refusal := sender.ask(chat(r.name(), fmt.Sprint("m ", i)))
		if receipt == nil {
			refused++
			if !refusal.GetRetryable() || refusal.GetCode() != "ERR_UNAVAILABLE" && refusal.GetCode() != "ERR_PUBLISH_FAILED" {
				t.Errorf("refused with %v", refusal)
			}
			continue
		}
		if m := r.read(); string(m.GetPayload()) != fmt.Sprint("m ", i) {
			t.Errorf("got %v", m)
		}
	}
	if refused == 0 || refused == len(readers) {
		t.Errorf("%d of %d sends were refused", refused, len(readers))
	}
	said := f.reasons(t)
	if strings.Count(said, ": ok\n") != 4 || strings.Contains(said, "guest:guest") {
		t.Errorf("three partitions and the database work, but\n%s", said)
	}
	if n := f.metric(t, `aether_partitions_down{what="write"}`); n != 1 {
		t.Errorf("%v partitions are down, want 1", n)
	}
	if f.ready() {
		t.Error("the gateway calls itself ready")
	}

	host.Permit(".*")
	f.awaitReady(t, true)
	for i, r := range readers {
		sender.stored(r.name(), fmt.Sprint("again ", i))
		if m := r.read(); string(m.GetPayload()) != fmt.Sprint("again ", i) {
			t.Errorf("got %v", m)
		}
	}
	f.awaitFootprint(t, was, 5)
}

// A running gateway's stream is deleted and recreated (delivery rule C2). Its messages are lost,
// even those with a receipt. The gateway is unready meanwhile. Then sessions get a gap notice and
// continue in the new stream.
func TestStreamRecreated(t *testing.T) {
	t.Parallel()
	const ws, stream = "recreated", "aether.p0000"
	f, host := newHosted(t, "AETHER_STREAMS_PARTITIONS=1")
	to, absent := agent(ws, "i", "r"), agent(ws, "i", "absent")
	receiver := take(connect(t, f.gateway, to, client(1000)))
	sender := connect(t, f.gateway, user(ws, "w", ws))
	for i := range 300 { // one entry each, so that the new stream's offsets are lower
		sender.stored(to.name, fmt.Sprint("old ", i))
	}
	sender.stored(absent.name, "lost")
	if !testwait.Within(patience, func() bool { return receiver.count() == 300 }) {
		t.Fatal("nothing arrives")
	}
	was := f.footprint(t)

	host.DeleteStream(stream)
	f.awaitReason(t, "log partition 0: ", "cannot be written: ")
	f.awaitReason(t, "log partition 0: ", "is not available")
	f.awaitReady(t, false)
	host.CreateStream(stream)
	sender.insist(chat(to.name, "first"))
	f.awaitReady(t, true)
	sender.stored(to.name, "second")
	if !testwait.Within(patience, func() bool { return receiver.has("second") }) {
		t.Fatalf("what is stored in the new stream does not come; the stream: %v", receiver.ended())
	}
	if got := receiver.all()[300:]; len(got) != 2 || got[0] != "first" {
		t.Errorf("in the new stream came %q", got)
	}
	receiver.mu.Lock()
	gaps := receiver.gaps
	receiver.mu.Unlock()
	if len(gaps) != 1 || gaps[0].GetReason() != aetherv1.HistoryGap_REASON_RECREATED || gaps[0].GetTopic() != to.name {
		t.Errorf("the receiver was told %v", gaps)
	}
	f.awaitFootprint(t, was, 5)

	// Acks in the new stream are committed.
	keeps := connect(t, f.gateway, agent(ws, "i", "clock"), client(1))
	keeps.beats(3) // three seconds; positions are committed about once a second
	receiver.peer.cut()
	next := reconnect(t, f.gateway, to)
	sender.stored(to.name, "last")
	wantTexts(t, next.until("last"), nil)
	for _, m := range next.kept {
		if m.GetGap() != nil {
			t.Errorf("the next session is told %v", m)
		}
	}
}
