package deadletter_test

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
)

func TestFindIncludesRemovedDeadLettersButNotThoseOfTriggers(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.write(letter("m"), letter("other"), letter("m"), letter("m", failed("reason", deadletter.Trigger)), letter("m"))
		g.purge(at[4], at[4])
		g.replay(at[2])
		w.want("the positions", g.find("m"), []uint64{at[4], at[2], at[0]})
		w.want("those of an unknown id", len(g.find("unknown")), 0)
	})
}

func TestFindReturnsTheNewestSixteen(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.add(slices.Repeat([]string{"m"}, 17)...)
		w.add(numbers(16)...)
		w.want("the positions", g.find("m"), reversed(at[1:]))
	})
}

func TestLookupsSkipWhatRetentionHasRemoved(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.add("m", "m")
		g.purge(at[0], at[0])
		w.want("removed before retention", g.removed(bob, 7), true)
		w.trim(at[1])
		w.want("the positions", g.find("m"), at[1:])
		w.want("removed after retention", g.removed(bob, 7), false)
	})
}

func TestRemovedNeedsTheTopicAndThePositionOfARemovedDeadLetter(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.write(letter("a", to(alice), failed("position", 1)), letter("b", failed("position", 1)), letter("c", to(ulla), failed("position", 1)))
		w.write(letter("trigger", failed("position", 2), failed("reason", deadletter.Trigger)))
		g.purge(0, math.MaxUint64)
		w.write(letter("listed", failed("position", 3)))
		w.want("a purged message", g.removed(bob, 1), true)
		w.want("another topic", g.removed("tb::w::i", 1), false)
		w.want("a trigger's dead letter", g.removed(bob, 2), false)
		w.want("a listed dead letter", g.removed(bob, 3), false)
	})
}

func TestIndexKeepsTheLatestRemovedDeadLetters(t *testing.T) {
	inVirtualTime(t, func(w *world, _ *gateway) {
		g, at := w.start(withSmallIndex), w.add(numbers(6)...)
		g.purge(at[0], at[4])
		g.purge(at[5], at[5])
		for i, id := range numbers(6) {
			w.want("dead letter "+id+" is found", len(g.find(id)) == 1, i >= 2)
		}
	})
}

// The index of a stale lookup may describe a stream that no longer exists.
func TestStaleFindReturnsNoOtherMessage(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("m")
		g.listed()
		w.log.Lose(stream, 0)
		w.add("other")
		records, err := g.Find(w.t.Context(), "m", time.Hour)
		w.must(err)
		w.want("the dead letters", len(records), 0)
	})
}
