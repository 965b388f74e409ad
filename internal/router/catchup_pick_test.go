package router

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// meteredLog counts the reads of a log.
type meteredLog struct {
	streams.Driver
	consumers, picks, picked atomic.Int32
	hold                     chan struct{} // if set, a picked entry waits until it is closed
}

func (l *meteredLog) OpenConsumer(ctx context.Context, n int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	if _, seeks := from.Offset(); seeks {
		l.consumers.Add(1)
	}
	return l.Driver.OpenConsumer(ctx, n, from, handle)
}

func (l *meteredLog) Pick(ctx context.Context, n int, offset uint64, visit streams.Picker) error {
	l.picks.Add(1)
	return l.Driver.Pick(ctx, n, offset, func(e streams.Entry) (uint64, bool) {
		l.picked.Add(1)
		if l.hold != nil {
			<-l.hold
		}
		return visit(e)
	})
}

func (l *meteredLog) wants(t *testing.T, consumers, picks, picked int32) {
	t.Helper()
	if c, p, n := l.consumers.Load(), l.picks.Load(), l.picked.Load(); c != consumers || p != picks || n != picked {
		t.Errorf("%d consumers and %d picks of %d entries, want %d, %d and %d", c, p, n, consumers, picks, picked)
	}
}

// sparseBacklog stores five messages for an offline agent. Each is followed by more foreign traffic
// than the entry cache holds.
func sparseBacklog(t *testing.T) (w *world, log *meteredLog, texts []string) {
	t.Helper()
	log = &meteredLog{}
	w = setup(t, func(o *Options) { log.Driver, o.Driver, o.CacheBytes = o.Driver, log, 128<<10 })
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	for i := range 5 {
		texts = append(texts, fmt.Sprint("backlog ", i))
		a.send(absent, texts[i], "r")
		a.receipts(1)
		for range 16 {
			a.send(b.name, strings.Repeat("x", 32<<10), "r")
			a.receipts(1)
			b.ack(b.message().GetDeliveryId())
		}
	}
	w.settled()
	return w, log, texts
}

func (w *world) clearOfflineCache() { w.r.parts[0].locked(w.r.parts[0].offline.Clear) }

func TestSmallBacklogNeedsNoLogRead(t *testing.T) {
	t.Parallel()
	w, log, texts := sparseBacklog(t)
	c := w.agent("absent", client(2))
	for i, text := range texts {
		c.wants(text)
		c.ack(uint64(i + 1))
	}
	testwait.Eventually(w.t, "the session is live", func() bool { c.pump(); return c.live() })
	c.wantsNothing()
	log.wants(t, 0, 0, 0)
}

// The offline cache lacks the messages that arrive during a session, so it must not continue an
// earlier run after that session.
func TestOfflineCacheSkipsNoMessageOfAnEarlierSession(t *testing.T) {
	t.Parallel()
	w, _, texts := sparseBacklog(t)
	sender, other := w.agent("sender", client(0)), w.agent("other", client(0))
	send := func(text string) {
		sender.send(absent, text, "r")
		sender.receipts(1)
		w.settled()
	}
	c := w.agent("absent", client(1)) // it never reaches the tail
	send("during")
	c.leave()
	send("after")
	sender.send(other.name, strings.Repeat("x", 200<<10), "r")
	sender.receipts(1)
	w.settled()
	w.agent("absent", client(0)).wants(append(texts, "during", "after")...)
}

func TestSparseBacklogIsPicked(t *testing.T) {
	t.Parallel()
	w, log, texts := sparseBacklog(t)
	w.clearOfflineCache()
	c := w.agent("absent", client(0))
	c.wants(texts...)
	testwait.Eventually(w.t, "the session is live", func() bool { c.pump(); return c.live() })
	c.wantsNothing()
	log.wants(t, 0, 1, 5)
}

// Delivery rule C6.
func TestSparseBacklogReportsRetention(t *testing.T) {
	t.Parallel()
	for _, cached := range []bool{true, false} {
		w, _, texts := sparseBacklog(t)
		w.trimTo(w.inLog(absent)[2])
		if !cached {
			w.clearOfflineCache()
		} else if _, err := w.r.parts[0].history.FindFirst(t.Context()); err != nil {
			t.Fatal(err)
		}
		c := w.agent("absent", client(0))
		c.wants(texts[2:]...)
		c.wantsOneGap(store.GapRetention, absent)
	}
}

// withColdLog runs a test in virtual time, on a router without caches whose picks wait for log.hold.
func withColdLog(t *testing.T, test func(*testing.T, *world, *meteredLog), change ...func(*Options)) {
	t.Helper()
	log := new(meteredLog)
	inVirtualTime(t, func(t *testing.T, w *world) {
		log.hold = make(chan struct{})
		test(t, w, log)
	}, append(change, func(o *Options) { log.Driver, o.Driver, o.CacheBytes = o.Driver, log, 1 })...)
}

// spreadBacklogs stores each text for each agent, in an entry that is followed by a number of foreign ones.
func (w *world) spreadBacklogs(agents, foreign int, texts ...string) {
	for _, text := range texts {
		for i := range agents {
			w.stamped(fmt.Sprint("ag::w::i::", i), text, time.Now())
			for range foreign {
				w.stamped(bystander, "foreign", time.Now())
			}
		}
	}
	time.Sleep(10 * time.Second)
}

// returning connects the agents of spreadBacklogs from first up to, but not including, end.
func (w *world) returning(first, end int) (list []*session) {
	for i := first; i < end; i++ {
		c := w.agent(fmt.Sprint(i), client(0))
		c.pump()
		time.Sleep(time.Millisecond)
		list = append(list, c)
	}
	return list
}

// Delivery rule C8.
func TestSparseBacklogsShareOneConnection(t *testing.T) {
	withColdLog(t, func(t *testing.T, w *world, log *meteredLog) {
		w.spreadBacklogs(10, 10, "a", "b", "c")
		log.consumers.Store(0)
		together := w.returning(0, 9)
		together[8].leave()
		close(log.hold)
		time.Sleep(time.Second)
		for _, c := range append(together[:8], w.returning(9, 10)...) {
			c.gets(time.Second, "a", "b", "c")
		}
		log.wants(t, 0, 1, 9*3)
	})
}

func TestDenseCrowdIsLeftToTheReaders(t *testing.T) {
	withColdLog(t, func(t *testing.T, w *world, log *meteredLog) {
		w.spreadBacklogs(2*pickCrowd, 1, "a")
		crowd := w.returning(0, 2*pickCrowd)
		close(log.hold)
		for _, c := range crowd {
			c.gets(10*time.Millisecond, "a")
		}
		if n := log.picked.Load(); n != 1 {
			t.Errorf("%d entries were picked, want only the first", n)
		}
	})
}

// After a rewind, the offset of an entry that the picker holds may name another one (delivery rule C11).
func TestPickerDropsItsEntryAtARewind(t *testing.T) {
	withColdLog(t, func(t *testing.T, w *world, log *meteredLog) {
		w.spreadBacklogs(1, 20, "a")
		p, at := w.r.parts[0], int64(w.inLog("ag::w::i::0")[0])
		c := w.returning(0, 1)[0]
		p.locked(func() { p.moveBack(at - 1) })
		c.gets(time.Second)
		log.consumers.Store(0)
		close(log.hold)
		c.gets(time.Second, "a")
		if log.consumers.Load() == 0 {
			t.Error("the session got the entry that was read before the rewind")
		}
	})
}

// Until the tail is back, the log may be another one (delivery rule C11).
func TestPickerWaitsForTheTail(t *testing.T) {
	var down atomic.Bool
	withColdLog(t, func(_ *testing.T, w *world, log *meteredLog) {
		w.spreadBacklogs(1, 20, "a")
		c := w.returning(0, 1)[0]
		down.Store(true)
		w.log.Drop()
		time.Sleep(time.Second)
		close(log.hold)
		c.gets(time.Second)
		down.Store(false)
		c.gets(time.Minute, "a")
	}, unreadableWhile(&down))
}
