package keeper_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Removed implements keeper.Workspaces.
func (w *world) Removed(user, workspace string) bool { return user == "ulla" && w.removed[workspace] }

func TestMessagesToARemovedMemberTakeNoRoomButGetCopies(t *testing.T) {
	for _, retried := range []bool{false, true} {
		inVirtualTime(t, func(w *world) {
			g := w.start()
			m := w.sendSized(envelope.Envelope{Topic: window}, quota/2)
			other := w.sendSized(envelope.Envelope{Topic: window, Workspace: "other"}, 100)
			if retried {
				w.nack(window, m)
			}
			w.want("the count", g.recount(), m.size)

			w.removed = map[string]bool{"w": true}
			pass(checkInterval)
			w.want("the figure after the removal", g.figure(), 0)
			w.want("that of her other workspace", g.Bytes("other"), other.size)
			g.copyAll()
			w.wantCopies(window, m, other)

			w.removeAll()
			w.removed = nil
			w.want("the count when she is added again", g.recount(), m.size)
		})
	}
}

func TestPrunedMessagesReturnTheirRoomAtTheNextCheck(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		open, finished, last := w.sendUnread(quota/4), w.sendUnread(quota/2), w.sendUnread(100)
		w.consume(alice, open.position-1)
		g.copyAll()
		pass(time.Minute)
		w.want("the count", g.recount(), sizeOf(open, finished, last))

		by := store.Commit{Identity: alice, Address: alice, Epoch: 1, Log: w.logRef()}
		all := store.Range{First: open.position, Last: last.position}
		w.must(g.tails[0].index.Prune(w.t.Context(), by, all, func(m backlog.Sized) bool { return m.Position == finished.position }))
		pass(checkInterval)
		w.want("the figure", g.figure(), sizeOf(open, last))
		w.wantCopies(alice, open, last)
		_, flagged := w.listed(alice)
		w.want("the messages that are flagged as copied", flagged, positionsOf(open, last))
	})
}

func TestOnlyTheRemovedPartBetweenTwoReplaysIsListedAsEmpty(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.writeBarrier(0)
		replayed, removed, kept, next := w.send(alice), w.send(alice), w.send(alice), w.send(alice)
		w.removeUpTo(removed)
		g.findFirst()
		bridge := func() { w.must(g.Partition(0).BridgeReplays(w.t.Context(), w.logRef(), alice, next.position)) }
		wantUnlisted := func(want ...store.Range) {
			w.t.Helper()
			holes, err := w.store.Unlisted(w.t.Context(), alice, store.Range{First: replayed.position, Last: next.position})
			w.must(err)
			w.want("the unlisted parts", holes, want)
		}
		w.consume(alice, replayed.position)
		bridge()
		wantUnlisted(store.Range{First: replayed.position, Last: next.position})

		w.replay(alice, replayed)
		for range 2 {
			bridge()
			wantUnlisted(store.Range{First: replayed.position, Last: replayed.position}, store.Range{First: kept.position, Last: next.position})
		}
	})
}
