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

func TestFindIncludesRemovedDeadLettersButNotThoseOfTriggers(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		sent := func(m *message) { m.TimestampMs = 5 }
		at := w.write(letter("m"), letter("other"), letter("m"), letter("m", failed("reason", deadletter.Trigger)), letter("m", sent))
		g.purge(at[4], at[4])
		g.replay(at[2])
		w.want("the positions", g.find("m"), []uint64{at[4], at[2], at[0]})
		w.want("those of an unknown id", len(g.find("unknown")), 0)
		found, err := g.Find(w.t.Context(), "m")
		w.must(err)
		m := found[0].Message
		w.want("the purged message", []any{m.GetMessageId(), m.GetSource(), m.GetTopic(), m.GetTimestampMs(), found[0].Original}, []any{"m", alice, bob, 5, 7})
	})
}

func TestFindReturnsTheNewestSixteenOfAnySize(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		var at []uint64
		for range 17 {
			at = append(at, w.write(letter("m", sized(300<<10)))...)
		}
		w.add(numbers(16)...)
		w.want("the positions", g.find("m"), reversed(at[1:]))
	})
}

func TestFindImportsAtMostOnceInTenSeconds(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.add("m")
		w.want("the first search", len(g.find("m")), 1)
		w.add("m")
		pass(9 * time.Second)
		w.want("a search soon after", len(g.find("m")), 1)
		pass(time.Second)
		w.want("a later search", len(g.find("m")), 2)
	})
}

func TestExistedNeedsTheIDTheTopicAndThePosition(t *testing.T) {
	inVirtualTime(t, func(w *world, g *gateway) {
		w.write(letter("m", failed("position", 1)), letter("m", failed("position", 2), failed("reason", deadletter.Trigger)))
		g.purge(0, math.MaxUint64)
		existed := func(id, topic string, original uint64) bool {
			found, err := g.Existed(w.t.Context(), id, topic, original)
			w.must(err)
			return found
		}
		w.want("a purged message", existed("m", bob, 1), true)
		w.want("another id", existed("other", bob, 1), false)
		w.want("another topic", existed("m", alice, 1), false)
		w.want("a trigger's dead letter", existed("m", bob, 2), false)
	})
}
