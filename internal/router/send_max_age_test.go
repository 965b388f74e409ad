package router

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// keepingAnHour is a world in which addresses of a prefix have that retention.
func keepingAnHour(t *testing.T, name string) (*world, *clock) {
	t.Helper()
	a, err := address.Parse(name)
	if err != nil {
		t.Fatal(err)
	}
	d, c := topology.Topic{Prefix: a.Prefix(), Settings: topology.Defaults()}, newClock()
	d.MaxAge = time.Hour
	return setup(t, func(o *Options) { o.Now, o.Topics = c.now, topology.NewTable([]topology.Topic{d}) }), c
}

func TestRetentionOfATopic(t *testing.T) {
	t.Parallel()
	w, c := keepingAnHour(t, absent)
	a := w.agent("a", client(0))
	a.sendFor(absent, "too old", 0)
	a.sendFor(absent, "asks for more", 24*time.Hour)
	a.receipts(2)
	c.add(40 * time.Minute)
	a.sendFor(absent, "kept", 0)
	a.receipts(1)
	c.add(40 * time.Minute)
	to, _ := address.Parse(absent)
	if waiting, _, _, err := w.r.inspector.Peek(t.Context(), to, -1, 10); err != nil || len(waiting) != 1 {
		t.Errorf("operators see %d that wait, %v", len(waiting), err)
	}
	b := w.agent("absent", client(0))
	b.wants("kept")
	b.wantsOneGap(store.GapRetention, absent)
}

// An expired backlog launches no consumer.
func TestExpiredBacklogIsNotUnread(t *testing.T) {
	t.Parallel()
	w, c := keepingAnHour(t, absent)
	a := w.agent("a", client(0))
	a.sendFor(absent, "soon over", time.Minute)
	a.receipts(1)
	w.settled()
	for _, want := range []bool{true, false} {
		if unread, unknown, err := w.r.NeedConsumers(t.Context(), []string{absent}); err != nil || unread[absent] != want || len(unknown) > 0 {
			t.Errorf("unread %v, want %v; unknown %v, %v", unread, want, unknown, err)
		}
		c.add(2 * time.Minute)
	}
}

func TestTopicRetentionIsReportedOnce(t *testing.T) {
	t.Parallel()
	w, c := keepingAnHour(t, absent)
	a := w.agent("a", client(0))
	a.sendFor(absent, "too old", 0)
	a.receipts(1)
	c.add(2 * time.Hour)
	b := w.agent("absent", client(0))
	testwait.Eventually(w.t, "a gap is reported", func() bool { b.pump(); return len(b.reportedGaps()) > 0 })
	b.readToTheEnd()
	a.sendFor(absent, "ends by its sender's will", time.Minute)
	a.sendFor(absent, "kept", 0)
	a.receipts(2)
	c.add(2 * time.Minute)
	b = w.agent("absent", client(0))
	b.wants("kept")
	if gaps := b.reportedGaps(); len(gaps) != 0 {
		t.Errorf("got the gaps %v", gaps)
	}
}

func TestRetentionOfJobs(t *testing.T) {
	t.Parallel()
	w, c := keepingAnHour(t, workersTopic)
	a, one := w.agent("a", client(0)), w.worker("1", client(1))
	a.sendFor(workersTopic, "first", 0)
	one.wants("first")
	a.sendFor(workersTopic, "waits too long", 0)
	a.receipts(2)
	w.settled()
	c.add(2 * time.Hour)
	a.sendFor(workersTopic, "new", 0)
	one.ack(1)
	one.wants("new")
	one.wantsOneGap(store.GapRetention, workersTopic)
}

func TestRetentionOfAJobBetweenAttempts(t *testing.T) {
	t.Parallel()
	w, c := keepingAnHour(t, workersTopic)
	a, one := w.agent("a", client(0)), w.worker("1", client(1))
	a.sendFor(workersTopic, "fails", 0)
	one.wants("fails")
	c.add(2 * time.Hour)
	one.nack(1)
	testwait.Eventually(t, "a gap is reported", func() bool { one.pump(); return len(one.reportedGaps()) > 0 })
	one.wantsOneGap(store.GapRetention, workersTopic)
}
