package deadletter_test

import (
	"context"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
)

func TestBytesAreThoseOfEachWorkspacesDeadLetters(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		toAgent, toUser := letter("a", sized(100)), letter("b", to(ulla))
		across := letter("c", to("ag::other::i::a"), sized(1000))
		at := w.write(toAgent, toUser, across, letter("outside", from("sv::mail::1", ""), to(ulla)), letter("purged"))
		g.purge(at[4], at[4])
		bytes, err := g.Bytes(w.t.Context())
		w.must(err)
		w.want("the bytes", bytes, map[string]int{"w": proto.Size(toAgent) + proto.Size(toUser), "other": proto.Size(across)})
	})
}

func TestCountWritesNothingWhileTheQueueIsUnchanged(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		wantSilent := func(when string, count int) {
			w.t.Helper()
			before := w.entries()
			for range 2 {
				w.want("the count "+when, g.count(), count)
			}
			w.want("the new entries "+when, w.entries()-before, 0)
		}
		wantSilent("of an empty stream", 0)
		w.write(barrier())
		w.write(barrier())
		wantSilent("of barrier records", 0)
		w.add("a")
		g.count()
		wantSilent("after its own barrier record", 1)
		w.write(barrier(), nil, barrier())
		wantSilent("after those of other gateways", 1)
		w.write(barrier(), letter("b"), letter("c"))
		w.want("the count after a change", g.count(), 3)
	})
}

func TestCountContinuesBehindTheBarriersThatItHasRead(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		for range 30 {
			w.write(barrier())
		}
		w.add("a")
		g.log.entryDelay = 20 * time.Millisecond
		w.want("the count behind many barrier records", g.count(), 1)
		for range 10 {
			w.write(barrier())
		}
		g.count()
		g.log.delivered.Store(0)
		began := time.Now()
		g.count()
		w.want("the entries that another count reads", g.log.delivered.Load(), 1)
		w.want("it is quick", time.Since(began) < 100*time.Millisecond, true)
	})
}

func TestCountIsRightWhenTheLogIsSlowToBegin(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		g.listed()
		w.add("a")
		g.log.entryDelay = time.Second
		w.want("the count", g.count(), 1)
	})
}

func TestCountEndsWithItsContext(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		_, err := g.Count(w.within(time.Millisecond))
		w.wantError(err, context.DeadlineExceeded)
	})
}
