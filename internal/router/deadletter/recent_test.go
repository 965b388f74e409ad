package deadletter_test

import (
	"math"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

func (g *gateway) restoreLost() error { return g.Jobs()[2].Run(g.w.t.Context()) }

func TestDeadLettersThatAFailoverHasLostAreStoredAgain(t *testing.T) {
	failEachCall(t, func(w *world, g *gateway) {
		w.finalize()
		g.store(plain("kept"), plain("m"), plain("again"))
		g.purge(2, 3)
		restore := w.store.Backup()
		g.store(plain("lost"), plain("m", to(alice)))
		w.must(<-g.append(plain("m"), deadletter.Failure{Original: 8}))
		w.must(<-g.append(plain("m"), deadletter.Failure{Original: 7, Reason: deadletter.Trigger, FailedBy: "orders"}))
		pass(time.Millisecond)
		g.store(plain("again"))
		restore()
		g.store(plain("after"))
	}, func(_ *world, g *gateway) error {
		return g.restoreLost()
	}, func(w *world, g *gateway) {
		w.want("the dead letters", g.listed(), []string{"kept", "after", "lost", "m", "m", "m", "again"})
	})
}

func TestDeadLetterIsStoredAgainInADatabaseFromBeforeTheImport(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.finalize()
		restore := w.store.Backup()
		sent := w.encode(plain("m", sized(10)))
		outcome, err := g.appendRaw(sent, deadletter.Failure{})
		w.must(err)
		w.must(<-outcome)
		clear(sent) // the queue has its own copy
		restore()
		g.runJobs()
		pass(5 * time.Second)
		w.want("the size of the payload", len(g.onlyRecord().Message.GetPayload()), 10)
	})
}

func TestDeadLetterWhoseAppendHasFailedIsNotStoredLater(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.finalize()
		g.listed()
		w.store.SetFault(storetest.FailNext(1, false))
		w.wantError(<-g.append(plain("m"), deadletter.Failure{}), storetest.ErrFault)
		w.store.Backup()()
		w.must(g.restoreLost())
		w.want("the count", g.count(), 0)
	})
}

func TestDeadLettersAreLookedUpOnceForEachHistory(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.finalize()
		g.store(plain("m"))
		var lookups atomic.Int64
		w.store.SetFault(storetest.Only("DeadLetters", func(_ string, run func() error) error {
			lookups.Add(1)
			return run()
		}))
		w.must(g.restoreLost())
		w.want("the lookups without a restore", lookups.Load(), 0)
		w.store.Backup()()
		w.must(g.restoreLost())
		w.must(g.restoreLost())
		w.want("the lookups after it", lookups.Load(), 1)
	})
}

func TestRememberedDeadLettersAreBounded(t *testing.T) {
	type bound struct {
		maxAge, wait time.Duration
		payload      int
	}
	eachCase(t, map[string]bound{
		"by their size": {maxAge, 0, 3 << 20}, "by an hour": {maxAge, time.Hour, 0}, "by an hour, without an age": {0, time.Hour, 0},
		"by their age": {time.Minute, time.Minute, 0},
	}, func(w *world, _ *gateway, c bound) {
		w.finalize()
		g := w.start(func(o *deadletter.Options) { o.MaxAge = c.maxAge })
		restore := w.store.Backup()
		g.store(plain("forgotten", sized(c.payload)))
		pass(c.wait)
		g.store(plain("a", sized(c.payload)), plain("b", sized(c.payload)))
		restore()
		w.must(g.restoreLost())
		w.want("the rows with content", w.contents(), []string{"a", "b"})
		w.want("the purged dead letters", g.purge(0, math.MaxUint64), 2)
	})
}
