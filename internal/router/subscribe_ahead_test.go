package router

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// An inbox that joins the tail gets every later message, even if it had read ahead of the tail
// (delivery rule S1).
func TestReaderAheadOfTheTail(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b, worker := w.agent("a", client(0)), w.agent("b", client(0)), w.worker("1", client(0))
	b.pump()
	p := w.r.parts[0]
	w.settled()
	p.tail.Close() // the tail stands still, the log goes on
	a.send("ag::w::i::b", "x", "")
	a.send("tb::w::i", "y", "r")
	a.answer()

	var ahead []streams.Entry
	for _, e := range w.log.Entries(0) {
		if history.EndOf(e.Offset) > p.tailAt {
			ahead = append(ahead, e)
		}
	}
	for _, rd := range []follower{b.sub.inboxes[0].feed.Load(), w.poolReader()} {
		rd.setFeeder(delivery.FedByReader)
		for _, e := range ahead {
			if _, ok := p.offerEntry(rd, e, nil); !ok {
				t.Fatal("there is no room")
			}
		}
		rd.fallBehind(rd.at())
	}
	b.wants("x")
	worker.wants("y")
	testwait.Eventually(w.t, "the tail feeds both readers", func() bool {
		b.pump()
		worker.pump()
		return b.sub.inboxes[0].Fed() == delivery.FedByTail && w.poolFeeder() == delivery.FedByTail
	})
	b.ack(1)
	if at := b.sub.inboxes[0].watermark(); at != history.EndOf(ahead[len(ahead)-1].Offset) {
		t.Fatalf("the watermark is %d before the tail has come so far", at)
	}
	for _, e := range ahead {
		p.onEntry(e)
	}
	b.wantsNothing()
	worker.wantsNothing()
}
