package backlog_test

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// consumerOf begins a session of alice, and returns what names it in a call of Prune.
func consumerOf(g *gateway) store.Commit {
	g.w.commitIn(g.ref(), alice, 0)
	return store.Commit{Identity: alice, Address: alice, Epoch: 1, Log: g.ref()}
}

func allFinished(backlog.Sized) bool { return true }

func TestPruneRemovesOnlyFinishedMessagesInItsRange(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		below, first, open := w.send(alice), w.send(alice), w.send(alice)
		g.flush()
		alone, other := w.send(alice), w.send(bob)
		g.flush()
		last, above := w.send(alice), w.send(alice) // only in memory
		g.read()
		w.must(g.Prune(t.Context(), consumerOf(g), store.Range{First: first, Last: last}, func(m backlog.Sized) bool { return m.Position != open }))
		g.wantListed(alice, below, open, above)
		g.wantListed(bob, other)

		// The store knows the last pruned position, so a replay reads the pruned messages from the log.
		w.must(w.store.ReplayPosition(t.Context(), consumerOf(g), "w"))
		g.wantRead(alice, first, alone, last)
	})
}

func TestPruneReadsAllPagesOfItsRange(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		var sent []int64
		for range 130 {
			sent = append(sent, w.send(alice))
			g.flush()
		}
		finished := func(m backlog.Sized) bool { return m.Position >= sent[127] }
		w.must(g.Prune(t.Context(), consumerOf(g), store.Range{First: sent[0], Last: endOf(sent[129])}, finished))
		w.wantStored(alice, sent[:127]...)
	})
}

// A replayed message counts as unfinished again.
func TestPruneLeavesAReplayedRange(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		first := w.write(slices.Repeat([]envelope.Envelope{{Topic: alice}}, 5)...)
		g.flush()
		g.consume(alice, first+2)
		by := store.Commit{Identity: alice, Address: alice, Position: uint64(first), Epoch: 1}
		w.must(w.store.ReplayPosition(t.Context(), by, "w"))
		w.must(g.Prune(t.Context(), by, store.Range{First: first, Last: first + 4}, allFinished))
		w.wantStored(alice, first+1, first+2)
	})
}

// storeSegment stores a segment without moving the mark.
func (w *world) storeSegment(s store.Segment) {
	w.t.Helper()
	_, err := w.store.AdvanceIndex(w.t.Context(), w.mark(), w.mark(), []store.Segment{s}, nil, backlog.None)
	w.must(err)
}

func TestPruneDeletesTheCopiesOfFinishedMessages(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		g.flush()
		var messages []backlog.Sized
		for position := range int64(3) {
			messages = append(messages, backlog.Sized{Message: backlog.Message{Position: position + 1, Copied: true}, Bytes: 1})
			w.must(w.store.AddCopies(t.Context(), g.ref(), []store.Copy{{Address: alice, Position: position + 1, Envelope: []byte{1}}}))
		}
		w.storeSegment(backlog.Encode(alice, messages))
		w.must(g.Prune(t.Context(), consumerOf(g), store.Range{First: 1, Last: 3}, func(m backlog.Sized) bool { return m.Position != 2 }))
		copies, err := w.store.CopiesAt(t.Context(), 0, []int64{1, 2, 3})
		if err != nil || len(copies) != 1 || copies[0].Position != 2 {
			t.Errorf("the copies are %+v, %v", copies, err)
		}
		w.want("the rest", g.page(alice, 0).Messages, []backlog.Message{{Position: 2, Copied: true}})
	})
}

func TestPruneReportsAFailureOfTheStore(t *testing.T) {
	methods := map[string]string{"the flush": "AdvanceIndex", "the read": "Backlog", "the write": "PruneBacklog"}
	inCases(t, methods, func(t *testing.T, w *world, method string) {
		g := w.start()
		sent := w.send(alice)
		g.read()
		by := consumerOf(g)
		w.failOnce(method)
		w.wantError(g.Prune(t.Context(), by, store.Range{First: sent, Last: sent}, allFinished), storetest.ErrFault)
		g.wantListed(alice, sent)
	})
}

func TestPruneWritesNothingIfNothingIsFinished(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		sent := w.send(alice)
		g.flush()
		by, before := consumerOf(g), w.mark()
		w.send(bob)
		g.read()
		w.failOnce("PruneBacklog")
		w.must(g.Prune(t.Context(), by, store.Range{First: sent, Last: endOf(sent)}, func(backlog.Sized) bool { return false }))
		w.want("the mark", w.mark(), before)
	})
}

// The rows of a read that has failed may lack the replayed range.
func TestPruneUsesNoRowsOfAFailedRead(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		sent := w.send(alice)
		g.flush()
		by := consumerOf(g)
		w.store.SetFault(storetest.Only("Backlog", storetest.FailNext(1, true)))
		w.wantError(g.Prune(t.Context(), by, store.Range{First: sent, Last: sent}, allFinished), storetest.ErrFault)
		g.wantListed(alice, sent)
	})
}
