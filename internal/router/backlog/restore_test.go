package backlog_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

// The backup's mark matches the log, and its position belongs to the lost part (delivery rule C11).
func TestRestoreThatUndoesAResetBeginsAnother(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		kept := w.send(alice)
		g.flush()
		lost := w.send(alice)
		w.commitIn(store.LogRef{}, alice, lost)
		restore := w.store.Backup()
		w.loseFrom(lost)
		sent := w.outgrow(alice)
		g.rewind(endOf(kept))
		g.flush()
		restore()
		g.flush()
		w.wantReset(3, endOf(kept))
		g.wantListed(alice, sent...)
	})
}

// Sessions may have begun at the restored positions, so the gateway resets the index again (delivery rule C11).
func TestRestoredStoreKeepsNoMoreThanTheKnownReset(t *testing.T) {
	type restore struct {
		duringReset, rewind bool
		failing             string // a method of the store
	}
	inCases(t, map[string]restore{
		"from before the reset":                       {},
		"from before the reset, with a later loss":    {rewind: true},
		"from during the reset":                       {duringReset: true},
		"from during the reset, with a later loss":    {duringReset: true, rewind: true},
		"from during the reset, with a failing write": {duringReset: true, failing: "AdvanceIndex"},
		"from during the reset, with a failing audit": {duringReset: true, failing: "Witnesses"},
	}, func(t *testing.T, w *world, c restore) {
		g := w.start()
		low, middle, _ := w.storeThree(g)
		restore := w.store.Backup()
		if c.duringReset {
			w.beforeStoreCall("ResetIndex", func() { restore = w.store.Backup() })
		}
		g.reset(low)
		g.flush()
		restore()
		_, err := g.Lookup(t.Context(), alice, backlog.None)
		w.wantError(err, backlog.ErrUnverified)
		_, err = g.FindID(t.Context(), "id", time.Time{})
		w.wantError(err, backlog.ErrUnverified)

		if c.rewind {
			g.rewind(middle)
		}
		if c.failing != "" {
			w.failOnce(c.failing)
			w.wantError(g.Flush(t.Context()), storetest.ErrFault)
		}
		g.flush()
		w.wantReset(3, low)
		g.wantRewound(low)
	})
}

func TestRestoreAfterAResetAndDamageKeepsTheRestoredMark(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		damaged := w.writeDamaged()
		_, _, high := w.storeThree(g)
		restore := w.store.Backup()
		g.reset(damaged - 1)
		g.flush()
		restore()
		g.flush()
		w.wantReset(3, high)
	})
}

// The other gateway's reset keeps too much, because it knows nothing of the restore.
func TestResetOfAnotherGatewayDoesNotReplaceThatOfARestore(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		low, _, high := w.storeThree(g)
		var restore func()
		w.beforeStoreCall("ResetIndex", func() { restore = w.store.Backup() })
		g.reset(low)
		restore()
		w.failOnce("AdvanceIndex")
		w.wantError(g.Flush(t.Context()), storetest.ErrFault)

		other := w.start()
		other.Rewind(high, false)
		w.failOnce("ResetIndex")
		w.wantError(other.verify(), storetest.ErrFault)
		g.flush()
		w.wantReset(4, low)
	})
}

// After a restore, a gateway that never saw the first reset gives its own the same number.
func TestGenerationThatIsUsedAgainIsAReset(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		low, middle, _ := w.storeThree(g)
		restore := w.store.Backup()
		g.reset(middle)
		restore()
		pass(time.Second)
		w.start().reset(low)
		g.flush()
		w.wantReset(2, low)
		g.wantRewound(low)
	})
}
