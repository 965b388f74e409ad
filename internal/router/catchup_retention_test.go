package router

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// trimTo removes everything below the position of a message.
func (w *world) trimTo(position uint64) {
	w.log.Trim(0, streams.Position(position).Offset())
}

func (s *session) wantsOneGap(reason store.GapReason, topic string) {
	s.w.t.Helper()
	if gaps := s.reportedGaps(); len(gaps) != 1 || gaps[0].Reason != reason || gaps[0].Topic != topic {
		s.w.t.Fatalf("%s got the gaps %v", s.name, gaps)
	}
}

// Messages that retention removed are reported once, before the next message (delivery rule C6).
func TestRetentionGapIsReported(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.CacheBytes = 500 })
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	for _, text := range []string{"lost", "lost too", "kept"} {
		a.send(absent, text, "r")
		a.receipts(1)
		w.traffic(a, b, 10)
	}
	w.trimTo(w.inLog(absent)[2])
	c := w.agent("absent", client(0))
	c.wants("kept")
	c.wantsOneGap(store.GapRetention, absent)
	c.ack(1)
	w.settled()
	c.leave()
	c = w.agent("absent", client(0))
	w.settled()
	c.pump()
	c.wantsNothing()
	if gaps := c.reportedGaps(); len(gaps) != 0 {
		t.Fatalf("the gaps were reported again: %v", gaps)
	}
}

// Delivery rule C6.
func TestGapCoversTheWholeBacklog(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.CacheBytes = 500 })
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	a.send(absent, "lost", "r")
	a.receipts(1)
	w.traffic(a, b, 20)
	entries := w.log.Entries(0)
	w.log.Trim(0, entries[len(entries)-1].Offset)
	c := w.agent("absent", client(0))
	testwait.Eventually(w.t, "the session is live", func() bool { c.pump(); return c.live() })
	c.wantsOneGap(store.GapRetention, absent)
	a.send(absent, "new", "")
	c.wants("new")
}

// Delivery rule C6.
func TestGapCoversAnUnfinishedMessage(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.CacheBytes = 500 })
	a, b, c := w.agent("a", client(0)), w.agent("b", client(0)), w.agent("absent", client(0))
	w.warm(a, c)
	a.send(absent, "not done", "r")
	a.receipts(1)
	c.wants("not done")
	c.ack(1)
	w.settled()
	c.leave()
	w.traffic(a, b, 20)
	entries := w.log.Entries(0)
	w.log.Trim(0, entries[len(entries)-1].Offset)
	c = w.agent("absent", client(0))
	testwait.Eventually(w.t, "the session is live", func() bool { c.pump(); return c.live() })
	c.wantsOneGap(store.GapRetention, absent)
}

// A worker gets a gap only if its pool was keeping a job that retention has removed (delivery rule C6).
func TestGapCoversTheJobsOfAPool(t *testing.T) {
	t.Parallel()
	for _, job := range []string{"waiting", "returned", "done", "discarded"} {
		t.Run(job, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				a, b := w.agent("a", client(0)), w.agent("b", client(0))
				one := w.consumer(workersTopic, "one", func(r *Reads) { r.Durable = job != "discarded" })
				if job == "returned" || job == "done" {
					a.storesWithID(workersTopic, job)
					id := one.gets(time.Second, job)[0].GetDeliveryId()
					if job == "done" {
						one.ack(id)
					}
				}
				one.end(retry.Closed)
				time.Sleep(time.Second)
				if job == "waiting" || job == "discarded" {
					a.storesWithID(workersTopic, job)
				}
				w.traffic(a, b, 20)
				w.flush()
				entries := w.log.Entries(0)
				w.log.Trim(0, entries[len(entries)-1].Offset)
				w.kill(a, b)
				two := w.consumer(workersTopic, "two")
				w.agent("a", client(0)).storesWithID(workersTopic, "new")
				two.gets(5*time.Second, "new")
				if job == "waiting" || job == "returned" {
					two.wantsOneGap(store.GapRetention, workersTopic)
				} else if gaps := two.reportedGaps(); len(gaps) != 0 {
					t.Fatalf("got the gaps %v", gaps)
				}
			})
		})
	}
}

// An identity that missed nothing gets no gap, whether it was offline or its gateway died (delivery
// rule C6).
func TestNoGapWithoutALoss(t *testing.T) {
	t.Parallel()
	for name, idle := range map[string]func(w *world, c *session){
		"offline":      func(_ *world, c *session) { c.leave() },
		"gateway died": func(w *world, c *session) { w.r.commit(context.Background()); c.left = true },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			clock := newClock()
			w := setup(t, func(o *Options) { o.CacheBytes, o.Now = 500, clock.now })
			a, b, c := w.agent("a", client(0)), w.agent("b", client(0)), w.agent("absent", client(0))
			w.warm(a, c)
			c.ack(1)
			w.settled()
			if name == "offline" {
				idle(w, c)
			}
			clock.add(time.Hour)
			w.traffic(a, b, 100)
			w.flush()
			entries := w.log.Entries(0)
			w.log.Trim(0, entries[len(entries)/2].Offset)
			if name != "offline" {
				idle(w, c)
				a.leave()
				b.leave()
				w.start(func(o *Options) { o.CacheBytes, o.Now = 500, clock.now })
			}
			c = w.agent("absent", client(0))
			testwait.Eventually(w.t, "the session is live", func() bool { c.pump(); return c.live() })
			if gaps := c.reportedGaps(); len(gaps) != 0 {
				t.Fatalf("got the gaps %v", gaps)
			}
			if a.left {
				a = w.agent("a", client(0))
			}
			a.send(absent, "new", "")
			c.wants("new")
		})
	}
}

// withStoreClock is setup with a store whose rows get their times from a clock.
func withStoreClock(t *testing.T, c *clock, change ...func(*Options)) *world {
	t.Helper()
	w := &world{t: t, log: streamstest.NewMemory(1), store: storetest.NewMemory(c.now)}
	w.start(change...)
	return w
}

// Rows expire only when the whole log is newer, and never without a retention age.
func TestExpiry(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		retention, age time.Duration // the age of the rows when the log began
		expires        bool
	}{
		"without a retention age": {0, 50 * time.Hour, false},
		"as old as the log":       {time.Hour, 0, false},
		"older than the log":      {time.Hour, 50 * time.Hour, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			storeClock, routerClock := newClock(), newClock()
			storeClock.add(-c.age)
			w := withStoreClock(t, storeClock, func(o *Options) { o.Now, o.Retention = routerClock.now, c.retention })
			a := w.agent("a", client(0))
			a.stores(absent, "1")
			w.flush()
			a.leave()
			w.hasPosition("idle")
			routerClock.add(100 * time.Hour)
			w.r.expire(t.Context())
			backlogs, _ := w.store.CountBacklogs(t.Context())
			sessions, _ := w.store.CountSessions(t.Context())
			for rows, expired := range map[string]bool{"backlog": len(backlogs) == 0, "session": len(sessions) == 0, "position": w.committed("ag::w::i::idle") == nil} {
				if expired != c.expires {
					t.Errorf("the %s has expired: %v, want %v", rows, expired, c.expires)
				}
			}
		})
	}
}

// Running sessions keep their rows.
func TestTouch(t *testing.T) {
	t.Parallel()
	clock := newClock()
	w := withStoreClock(t, clock)
	w.agent("a", client(0)).leave()
	w.agent("b", client(0))
	clock.add(time.Hour)
	w.r.touch(t.Context())
	if n, err := w.store.ExpireSessions(t.Context(), clock.now()); n != 1 || err != nil {
		t.Fatalf("%d sessions expired, want only the one that has ended: %v", n, err)
	}
}
