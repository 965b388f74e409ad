package router

import (
	"context"
	"fmt"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// It gets the unfinished messages again (delivery rules C1, S5).
func TestSessionResumesAfterItsCommittedPosition(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	for i := range 10 {
		a.send("ag::w::i::b", fmt.Sprint(i), "")
	}
	for range 10 {
		b.message()
	}
	b.ack(4)
	if err := b.box.AckOne(8); err != nil {
		t.Fatal(err)
	}
	b.leave()
	b = w.agent("b", client(0))
	b.wants("4", "5", "6", "8", "9")
	b.ack(5)
	b.leave()
	b = w.agent("b", client(0))
	w.settled()
	b.pump()
	b.wantsNothing()
}

// Unfinished messages are flagged when they are redelivered. Undelivered ones are not.
func TestRedeliveriesAreFlagged(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	for i := range 6 {
		a.send("ag::w::i::b", fmt.Sprint(i), "")
	}
	b := w.agent("b", client(4))
	for range 4 {
		if m := b.message(); m.GetRedelivered() {
			t.Fatalf("a first delivery is flagged: %v", m)
		}
	}
	b.ack(2)
	b.leave()
	b = w.agent("b", client(0))
	for _, want := range []bool{true, true, false, false} {
		if m := b.message(); m.GetRedelivered() != want {
			t.Fatalf("%q: redelivered is %v", m.GetPayload(), m.GetRedelivered())
		}
	}
}

// A live delivery is flagged even if its session ended before the tail read it. Later messages are
// not.
func TestLiveRedeliveriesAreFlagged(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.warm(a, b)
	w.log.Stall(true)
	a.send("ag::w::i::b", "live", "")
	if m := b.message(); m.GetRedelivered() || m.Position != nil {
		t.Fatalf("want a new live delivery, got %v", m)
	}
	b.leave()
	a.send("ag::w::i::b", "later", "")
	w.log.Stall(false)
	b = w.agent("b", client(0))
	for {
		m := b.message()
		if text := string(m.GetPayload()); text == "later" {
			if m.GetRedelivered() {
				t.Errorf("a first delivery is flagged: %v", m)
			}
			return
		} else if !m.GetRedelivered() {
			t.Errorf("the redelivery of %q is not flagged", text)
		}
	}
}

// Acked messages are flagged if their commit failed or the lease was lost.
func TestUncommittedRedeliveriesAreFlagged(t *testing.T) {
	t.Parallel()
	for name, preventCommit := range map[string]func(*world, *session, bool){
		"commits fail": func(w *world, _ *session, on bool) {
			if on { // also the repeated one before the next session
				w.store.SetFault(storetest.Only("Commit", storetest.Unavailable))
			}
		},
		"lease lost": func(_ *world, b *session, on bool) {
			if on {
				b.sub.reads.Lease.Hold.Drop()
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := setup(t)
			a, b := w.agent("a", client(0)), w.agent("b", client(0))
			b.sub.reads.Lease.Hold = presence.NewHold(nil)
			a.send("ag::w::i::b", "0", "r")
			a.answer()
			b.wants("0")
			preventCommit(w, b, true)
			b.ack(1)
			b.leave()
			preventCommit(w, b, false)
			b = w.agent("b", client(0))
			if m := b.message(); !m.GetRedelivered() {
				t.Errorf("the redelivery is not flagged: %v", m)
			}
		})
	}
}

// A restart loses no unfinished message.
func TestRestart(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	for i := range 50 {
		a.send("ag::w::i::b", fmt.Sprint(i), fmt.Sprint(i))
	}
	for range 50 {
		a.answer()
	}
	b := w.agent("b", client(0))
	for range 30 {
		b.message()
	}
	b.ack(20)
	b.leave()
	a.leave()
	w.start()
	b = w.agent("b", client(0))
	for i := 20; i < 50; i++ {
		b.wants(fmt.Sprint(i))
	}
}

// An acked message at position 0 is not redelivered.
func TestPositionZero(t *testing.T) {
	t.Parallel()
	w := &world{t: t, log: streamstest.NewMemory(1), store: storetest.NewMemory(time.Now)}
	w.stamped("ag::w::i::b", "done", time.Now())
	w.stamped("ag::w::i::b", "pending", time.Now())
	w.hasPosition("b")
	w.start()
	w.agent("b", client(0)).catchesUp("pending")
}

// Delivery rule C2.
func TestPositionBeyondTheEndIsAGap(t *testing.T) {
	t.Parallel()
	w := setup(t)
	_ = w.store.Commit(context.Background(), []store.Commit{{Identity: "ag::w::i::b", Address: "ag::w::i::b", Position: 1 << 40, Epoch: 1}})
	b := w.agent("b", client(0))
	testwait.Eventually(w.t, "a gap is reported", func() bool { return len(b.reportedGaps()) > 0 })
	if gaps := b.reportedGaps(); len(gaps) != 1 || gaps[0].Reason != store.GapRecreated {
		t.Fatalf("got the gaps %v", gaps)
	}
	b.pump()
	a := w.agent("a", client(0))
	a.send("ag::w::i::b", "new", "")
	b.wants("new")
}

// An engine for all workspaces and one for some respect each other's positions.
func TestEventPositions(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	event := func(text string) {
		if err := a.sender.Send(&aetherv1.SendMessage{TargetTopic: "event::w", Payload: []byte(text), MessageType: aetherv1.MessageType_MESSAGE_TYPE_EVENT}); err != nil {
			t.Fatal(err)
		}
	}
	event("1")
	event("2")
	all := w.engine(acl.All())
	all.wants("1", "2")
	all.ack(1)
	all.leave()
	some := w.engine(acl.Workspaces("w"))
	some.wants("2")
	some.ack(1)
	event("3")
	some.wants("3")
	some.leave()
	all = w.engine(acl.All())
	all.wants("3")
	all.ack(1)
	w.settled()
	all.wantsNothing()
}

// An ending session waits for the tail, so that its acked live deliveries are committed (delivery
// rule S7).
func TestLeaveCommitsLiveDeliveries(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	for round := range 10 {
		b := w.agent("b", client(0))
		b.pump()
		for i := range 3 {
			text := fmt.Sprintf("%d.%d", round, i)
			a.send("ag::w::i::b", text, "")
			b.wants(text)
			b.ack(uint64(i + 1))
		}
		b.leave()
	}
	if w.r.stats.Live.Load() == 0 {
		t.Fatal("nothing was live: the test shows nothing")
	}
}

// A committed position never falls, and an unchanged one is not committed.
func TestCommit(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.warm(a, b)
	b.ack(1)
	w.r.commit(context.Background())
	first := w.committed("ag::w::i::b")
	if first == nil {
		t.Fatal("not committed")
	}
	w.store.SetFault(storetest.Only("Commit", func(_ string, run func() error) error {
		t.Error("an unchanged position was committed")
		return run()
	}))
	w.r.commit(context.Background())
	w.store.SetFault(storetest.Unavailable)
	a.send("ag::w::i::b", "x", "")
	b.wants("x")
	w.settled()
	b.ack(2)
	w.r.commit(context.Background())
	w.store.SetFault(nil)
	w.r.commit(context.Background())
	if second := w.committed("ag::w::i::b"); second.Position <= first.Position {
		t.Fatalf("after a failure, the committed position stays at %d", second.Position)
	}
}
