package router

import (
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// entries returns how many entries the log holds.
func (w *world) entries() int { return len(w.log.Entries(0)) }

// recreated waits until a session gets the gap of a recreated log.
func (s *session) recreated() {
	s.w.t.Helper()
	s.w.until(func() (bool, <-chan struct{}) {
		for s.pump() {
		}
		again := make(chan struct{})
		time.AfterFunc(10*time.Millisecond, func() { close(again) })
		for _, g := range s.reportedGaps() {
			if g.Reason == store.GapRecreated {
				return true, again
			}
		}
		return false, again
	})
}

// The new offsets lie far below the tail. Sessions get a gap and then each new message once, and
// their acks count (delivery rule C2).
func TestLogIsRecreatedUnderARunningGateway(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(100)), w.agent("b", client(100))
	for i := range 100 {
		a.send(b.name, fmt.Sprint("old ", i), "")
		b.wants(fmt.Sprint("old ", i))
		w.settled() // an entry each
	}
	b.ack(100)
	w.until(func() (bool, <-chan struct{}) {
		again := make(chan struct{})
		time.AfterFunc(10*time.Millisecond, func() { close(again) })
		row := w.committed(b.name)
		return row != nil && row.Position > uint64(streams.At(100, 0)), again
	})

	w.log.Lose(0, 0)
	for i := range 5 {
		a.send(b.name, fmt.Sprint("new ", i), "")
	}
	b.recreated()
	for i := range 5 {
		b.wants(fmt.Sprint("new ", i))
	}
	a.send(b.name, "later", "")
	b.wants("later")
	b.wantsNothing()
	b.ack(106)
	w.settled()
	b.leave()
	if row := w.committed(b.name); row == nil || row.Position > uint64(streams.At(99, 0)) {
		t.Errorf("the position is still that of the old log: %+v", row)
	}

	a.send(b.name, "last", "")
	again := w.agent("b", client(100))
	again.wants("last")
	again.wantsNothing()
	for _, g := range again.reportedGaps() {
		t.Errorf("the next session got the gap %+v", g)
	}
}

// A message to an offline address is kept although the gateway has not yet noticed
// that the log was recreated.
func TestBacklogInARecreatedLog(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(100)), w.agent("b", client(100))
	for i := range 50 {
		a.send(b.name, fmt.Sprint("old ", i), "")
		b.wants(fmt.Sprint("old ", i))
		w.settled()
	}
	a.send(absent, "lost", "r")
	a.receipts(1)
	w.settled()
	w.log.Lose(0, 0)
	a.send(absent, "kept", "r")
	a.answer()
	b.recreated()
	a.send(absent, "later", "r")
	a.receipts(1)
	w.agent("absent", client(0)).wants("kept", "later")
}

// A broker that lost its last entries reuses their offsets. The tail must not skip the new entries
// (delivery rule C2).
func TestLogLostItsEnd(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(100)), w.agent("b", client(100))
	for i := range 20 {
		a.send(b.name, fmt.Sprint("old ", i), "")
		b.wants(fmt.Sprint("old ", i))
		w.settled()
	}
	b.ack(20)
	w.log.Lose(0, w.entries()-3)
	for i := range 5 {
		a.send(b.name, fmt.Sprint("new ", i), "")
		w.until(func() (bool, <-chan struct{}) { // an entry each
			again := make(chan struct{})
			time.AfterFunc(time.Millisecond, func() { close(again) })
			return w.r.parts[0].writer.Connected(), again
		})
	}
	b.recreated()
	for i := range 5 {
		b.wants(fmt.Sprint("new ", i))
	}
	w.settled()
	b.wantsNothing()
}
