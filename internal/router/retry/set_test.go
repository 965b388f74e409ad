package retry_test

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// want compares the printed forms of two values.
func want(t *testing.T, what string, got, wanted any) {
	t.Helper()
	if fmt.Sprintf("%+v", got) != fmt.Sprintf("%+v", wanted) {
		t.Errorf("%s: got %+v, want %+v", what, got, wanted)
	}
}

func nacked(position uint64) store.Retry { return store.Retry{Position: position, Nacks: 1} }

// loaded returns a set with rows that the store already has.
func loaded(rows ...store.Retry) *retry.Set {
	s := new(retry.Set)
	for _, row := range rows {
		s.Load(row)
	}
	return s
}

func inOrder(rows []store.Retry) []store.Retry {
	return slices.SortedFunc(slices.Values(rows), func(a, b store.Retry) int { return cmp.Compare(a.Position, b.Position) })
}

func pending(s *retry.Set) []uint64 { return slices.Sorted(maps.Keys(s.Pending())) }

func removed(s *retry.Set) []uint64 { return slices.Compact(slices.Sorted(slices.Values(s.Removed()))) }

func TestGetReturnsTheLatestRetryOrAnEmptyHistory(t *testing.T) {
	t.Parallel()
	s, again := loaded(nacked(1), nacked(2), nacked(3)), store.Retry{Position: 2, Nacks: 2}
	s.Put(again, nil)
	s.Remove(3)
	for position, wanted := range map[uint64]store.Retry{1: nacked(1), 2: again, 3: {Position: 3}, 4: {Position: 4}} {
		row, found := s.Get(position)
		want(t, "the retry", row, wanted)
		want(t, "it is found", found, position <= 2)
	}
}

func TestRemoveAboveKeepsTheRetryAtItsPosition(t *testing.T) {
	t.Parallel()
	for position, kept := range map[int64][]uint64{-1: {}, 0: {0}, 4: {0}, 5: {0, 5}, 6: {0, 5, 6}} {
		s := loaded(nacked(0), nacked(5), nacked(6))
		s.RemoveAbove(position)
		want(t, fmt.Sprint("the retries up to ", position), pending(s), kept)
		want(t, "the removals", removed(s), []uint64{0, 5, 6}[len(kept):])
	}
}

func TestPositionPassesTheRetriesAtOrBelowIt(t *testing.T) {
	t.Parallel()
	s := loaded(nacked(5), nacked(9))
	for position, passed := range map[int64]bool{-1: false, 4: false, 5: true, 6: true} {
		want(t, fmt.Sprint(position, " passes a retry"), s.PassedBy(position), passed)
	}
}

func TestRowsForAPositionAreItsPassedRetriesAndAllDoneMarks(t *testing.T) {
	t.Parallel()
	s := loaded(nacked(4), nacked(5), nacked(6), retry.Done(7, 5))
	want(t, "the rows", inOrder(s.RowsFor(5)), []store.Retry{nacked(4), nacked(5), retry.Done(7, 5)})
	want(t, "the pending retries", pending(s), []uint64{4, 5, 6})
}

func TestOnlyNackedRetriesFillTheSet(t *testing.T) {
	t.Parallel()
	s := new(retry.Set)
	for position := range uint64(retry.MaxPending - 1) {
		s.Load(nacked(position))
	}
	const last = retry.MaxPending
	s.Put(store.Retry{Position: 0, Nacks: 5}, nil)
	s.Put(store.Retry{Position: last, Crashes: 1}, nil)
	want(t, "full with room for one", s.Full(), false)
	s.Put(nacked(last), nil)
	want(t, "full at the limit", s.Full(), true)
	s.Remove(last + 1)
	want(t, "full after the removal of an unknown retry", s.Full(), true)
	s.Remove(0)
	want(t, "full after a removal", s.Full(), false)
}
