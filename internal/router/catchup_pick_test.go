package router

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// meteredLog counts the reads of a log.
type meteredLog struct {
	streams.Driver
	consumers, picks, picked atomic.Int32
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
