package deadletter_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
)

// operation calls the queue that [fill] has prepared, and returns a result to compare.
type operation func(ctx context.Context, g *gateway, at []uint64) (any, error)

// fill stores the dead letters a, b, c and d, purges b, and returns their positions. g has read only a and b.
func fill(w *world, g *gateway) []uint64 {
	at := w.write(letter("a"), letter("b"))
	g.listed()
	at = append(at, w.write(letter("c"), tombstone(at[1], at[1]))[0])
	return append(at, w.add("d")...)
}

// failEachRead lets each read of the log that an operation makes fail once, at its start and after each of its first
// entries. The operation must fail or have the right result, and a retry after a failure must have that result.
// remaining is the number of dead letters afterwards.
func failEachRead(t *testing.T, prepare func(*world, *gateway) []uint64, run operation, want any, remaining int) {
	t.Helper()
	for read, reached := 1, true; reached; read++ {
		for entries := atOpening; entries <= 2 && reached; entries++ {
			inVirtualTime(t, func(w *world, g *gateway) {
				at := prepare(w, g)
				g.log.failRead(read, entries)
				got, err := run(w.t.Context(), g, at)
				reached = g.log.reads >= g.log.failingRead
				when := fmt.Sprintf(" after read %d has failed at entry %d", read, entries)
				if reached && entries == atOpening {
					w.want("it fails"+when, err != nil, true)
				}
				g.log.failingRead = 0
				if err != nil {
					got, err = run(w.t.Context(), g, at)
					w.must(err)
				}
				w.want("the result"+when, got, want)
				w.want("the count"+when, g.count(), remaining)
				w.want("the open consumers"+when, g.log.consumers.Load(), 0)
			})
		}
	}
}

func TestListingSurvivesAFailedRead(t *testing.T) {
	failEachRead(t, fill, func(ctx context.Context, g *gateway, _ []uint64) (any, error) {
		pages, err := readPages(ctx, g.List, 0, 10, deadletter.Filter{})
		return slices.Concat(pages...), err
	}, []string{"a", "c", "d"}, 3)
}

func TestReverseListingSurvivesAFailedRead(t *testing.T) {
	failEachRead(t, fill, func(ctx context.Context, g *gateway, _ []uint64) (any, error) {
		pages, err := readPages(ctx, g.ListNewest, math.MaxUint64, 10, deadletter.Filter{})
		return slices.Concat(pages...), err
	}, []string{"d", "c", "a"}, 3)
}

func TestGetSurvivesAFailedRead(t *testing.T) {
	failEachRead(t, fill, func(ctx context.Context, g *gateway, at []uint64) (any, error) {
		r, err := g.Get(ctx, at[3])
		if errors.Is(err, deadletter.ErrNotFound) {
			return "not found", nil
		}
		return r.Message.GetMessageId(), err
	}, "d", 3)
}

func TestFindSurvivesAFailedRead(t *testing.T) {
	failEachRead(t, fill, func(ctx context.Context, g *gateway, _ []uint64) (any, error) {
		records, err := g.Find(ctx, "c", 0)
		return idsOf(records), err
	}, []string{"c"}, 3)
}

func TestRemovedSurvivesAFailedRead(t *testing.T) {
	withAnotherTopic := func(w *world, g *gateway) []uint64 {
		at := fill(w, g)
		other := w.write(letter("other", to(alice)))[0]
		w.write(tombstone(other, other))
		return at
	}
	failEachRead(t, withAnotherTopic, func(ctx context.Context, g *gateway, _ []uint64) (any, error) {
		return g.Removed(ctx, bob, 7, 0)
	}, true, 3)
}

func TestCountSurvivesAFailedRead(t *testing.T) {
	failEachRead(t, fill, func(ctx context.Context, g *gateway, _ []uint64) (any, error) { return g.Count(ctx) }, 3, 3)
}

func TestPurgeSurvivesAFailedRead(t *testing.T) {
	failEachRead(t, fill, func(ctx context.Context, g *gateway, at []uint64) (any, error) { return g.Purge(ctx, 0, at[2]) }, 2, 1)
}

func TestReplaySurvivesAFailedRead(t *testing.T) {
	failEachRead(t, fill, func(ctx context.Context, g *gateway, at []uint64) (any, error) {
		_, _, err := g.Replay(ctx, at[2])
		return len(g.w.sends), err
	}, 1, 2)
}

func TestReportSurvivesAFailedRead(t *testing.T) {
	trimmed := func(w *world, g *gateway) []uint64 {
		at := fill(w, g)
		w.trim(at[3]) // c and the tombstone of b are removed unread
		return at
	}
	failEachRead(t, trimmed, func(ctx context.Context, g *gateway, _ []uint64) (any, error) {
		err := g.report(ctx)
		return g.w.totals(), err
	}, totals{"w": 2, "": 1}, 1)
}
