package deadletter_test

import (
	"math"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/store"
)

func reversed[T any](list []T) []T {
	list = slices.Clone(list)
	slices.Reverse(list)
	return list
}

func TestFilterSelectsDeadLetters(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("old")
		pass(time.Millisecond)
		since := time.Now()
		w.write(letter("address", to("tb::w::i")), letter("sender", from(ulla, "w")), letter("reason", failed("reason", deadletter.Crashed)))
		w.write(letter("original", failed("position", 0)), letter("error", failed("error", "a timeout of 5 s")), letter("again", failed("position", 0)))
		for name, c := range map[string]struct {
			filter deadletter.Filter
			want   []string
		}{
			"address":  {deadletter.Filter{Prefix: "tb::"}, []string{"address"}},
			"sender":   {deadletter.Filter{Source: "us::ulla::"}, []string{"sender"}},
			"reason":   {deadletter.Filter{Reason: deadletter.Crashed}, []string{"reason"}},
			"error":    {deadletter.Filter{ErrorContains: "timeout"}, []string{"error"}},
			"original": {deadletter.Filter{Original: new(uint64(0))}, []string{"original", "again"}},
			"time":     {deadletter.Filter{Since: since}, []string{"address", "sender", "reason", "original", "error", "again"}},
			"two":      {deadletter.Filter{Prefix: "tb::", Source: "us::"}, nil},
			"unknown":  {deadletter.Filter{Original: new(uint64(99))}, nil},
		} {
			w.want(name, g.oldestFirst(10, c.filter), [][]string{c.want})
			w.want(name+", newest first", g.newestFirst(10, c.filter), [][]string{reversed(c.want)})
		}
	})
}

func TestRareMatchesFillThePages(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		for i, id := range numbers(40) {
			w.write(letter(id, failed("error", i%13)))
		}
		rare := deadletter.Filter{ErrorContains: "5"}
		w.want("oldest first", g.oldestFirst(2, rare), [][]string{{"5", "18"}, {"31"}})
		w.want("newest first", g.newestFirst(2, rare), [][]string{{"31", "18"}, {"5"}})
	})
}

func TestPageHoldsAtMostFourMiB(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		for _, id := range numbers(5) {
			w.write(letter(id, sized(900<<10)))
		}
		w.want("oldest first", g.oldestFirst(10, deadletter.Filter{}), [][]string{{"0", "1", "2", "3"}, {"4"}})
		w.want("newest first", g.newestFirst(10, deadletter.Filter{}), [][]string{{"4", "3", "2", "1"}, {"0"}})
	})
}

func TestPageHoldsAtLeastOneDeadLetter(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("before")
		w.write(letter("huge", sized(4<<20)))
		w.add("after")
		w.want("oldest first", g.oldestFirst(10, deadletter.Filter{}), [][]string{{"before"}, {"huge"}, {"after"}})
		w.want("newest first", g.newestFirst(10, deadletter.Filter{}), [][]string{{"after"}, {"huge"}, {"before"}})
	})
}

func TestListingReadsLittleMoreThanItsPage(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add(numbers(20)...)
		w.write(letter("wanted", failed("position", 99)))
		w.add(numbers(20)...)
		g.listed()
		indexed := deadletter.Filter{Stale: time.Hour}
		one := deadletter.Filter{Stale: time.Hour, Original: new(uint64(99))}
		none := deadletter.Filter{Stale: time.Hour, Original: new(uint64(100))}
		for name, c := range map[string]struct {
			list   lister
			start  uint64
			filter deadletter.Filter
			most   int64
		}{
			"the oldest":      {g.List, 0, indexed, 4},
			"the newest":      {g.ListNewest, math.MaxUint64, indexed, 4},
			"one message":     {g.List, 0, one, 23},
			"none":            {g.List, 0, none, 0},
			"none, backwards": {g.ListNewest, math.MaxUint64, none, 0},
		} {
			g.log.entryDelay = time.Millisecond // so that a consumer receives at most one entry in advance
			g.log.delivered.Store(0)
			_, _, err := c.list(w.t.Context(), c.start, 2, c.filter)
			w.must(err)
			if n := g.log.delivered.Load(); n > c.most {
				w.t.Errorf("%s: the listing has read %d entries, want at most %d", name, n, c.most)
			}
		}
	})
}

func TestInterruptedListingReturnsThePageSoFar(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add(numbers(5)...)
		g.listed()
		g.log.entryDelay = time.Second
		page, next, err := g.List(w.within(2500*time.Millisecond), 0, 10, deadletter.Filter{Stale: time.Hour})
		w.must(err)
		w.want("the page", idsOf(page), []string{"0", "1"})
		rest, err := readPages(w.t.Context(), g.List, next, 10, deadletter.Filter{})
		w.must(err)
		w.want("the rest", rest, [][]string{{"2", "3", "4"}})
	})
}

func TestInterruptedReverseListingReturnsThePageSoFar(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		for i, id := range numbers(8) {
			w.write(letter(id, failed("error", i%3)))
		}
		g.listed()
		rare := deadletter.Filter{ErrorContains: "1", Stale: time.Hour}
		g.log.failRead(1, atOpening)
		_, _, err := g.ListNewest(w.t.Context(), math.MaxUint64, 2, rare)
		w.wantError(err, errFault)
		g.log.failRead(2, atOpening)
		w.want("the pages", g.newestFirst(2, rare), [][]string{{"7"}, {"4", "1"}})
	})
}

func TestGetFindsOnlyADeadLetterAtExactlyItsPosition(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		at := w.write(letter("first"), barrier(), nil, letter("last"))
		w.add("later")
		for position, id := range map[uint64]string{at[0]: "first", at[3]: "last"} {
			r, err := g.Get(w.t.Context(), position)
			w.must(err)
			w.want("the dead letter", []any{r.Position, r.Message.GetMessageId()}, []any{position, id})
		}
		for _, position := range []uint64{at[1], at[2], at[3] + 1, 1 << 50} {
			_, err := g.Get(w.t.Context(), position)
			w.wantError(err, deadletter.ErrNotFound)
		}
	})
}

func TestNewWorkspaceSeesNoDeadLetterOfTheDeletedOne(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.write(letter("first", to("ag::other::i::a")))
		old := w.write(letter("old", from(ulla, "other")), letter("old", to(ulla)))
		w.want("the count before the deletion", g.count(), 3)
		w.workspaces.Apply(store.Workspace{Name: "w", Generation: 1})
		w.write(letter("new", func(m *message) { m.WorkspaceEra = 1 }), letter("outside", from("sv::mail::1", ""), to(ulla)))

		w.want("the dead letters", g.listed(), []string{"first", "new", "outside"})
		w.want("the newest", g.newestFirst(10, deadletter.Filter{}), [][]string{{"outside", "new", "first"}})
		w.want("the count", g.count(), 3)
		w.want("the found dead letters", len(g.find("old")), 0)
		for _, position := range old {
			_, err := g.Get(w.t.Context(), position)
			w.wantError(err, deadletter.ErrNotFound)
			_, _, err = g.Replay(w.t.Context(), position)
			w.wantError(err, deadletter.ErrNotFound)
		}
	})
}

func TestDeadLettersBeyondTheIndexAreStillListedAndPurged(t *testing.T) {
	inVirtualTime(t, func(w *world, _ *gateway) {
		g, at := w.start(withSmallIndex), w.add(numbers(16)...)
		w.want("the count of a full index", g.count(), 16)
		w.add("16")
		w.want("the count beyond it", g.count(), 15)
		w.want("the dead letters", slices.Concat(g.oldestFirst(1, deadletter.Filter{})...), numbers(17))
		w.want("the purged dead letters", g.purge(at[1], at[2]), 2)
		w.want("the remaining ones", g.listed(), slices.Delete(numbers(17), 1, 3))
	})
}
