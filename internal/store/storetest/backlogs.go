package storetest

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/aether-gateway/gateway/internal/store"
)

var backlogTests = []test{
	{"IndexMarkMovesConditionally", indexMarkMovesConditionally},
	{"OneIndexerWins", oneIndexerWins},
	{"BacklogPages", backlogPages},
	{"ConsumedSegmentsAreOmitted", consumedSegmentsAreOmitted},
	{"ProgressPrunesTheIndex", progressPrunesTheIndex},
	{"ReplayAddsARange", replayAddsARange},
	{"ResetIndex", resetIndex},
	{"CommitOfAnEarlierGeneration", commitOfAnEarlierGeneration},
	{"PositionsStoreTheirWitness", positionsStoreTheirWitness},
	{"EarlierGenerationChangesNothing", earlierGenerationChangesNothing},
	{"ResetLowersPoolsAndRetries", resetLowersPoolsAndRetries},
	{"BacklogTotals", backlogTotals},
	{"ExpireBacklogs", expireBacklogs},
	{"MessageIDs", messageIDs},
}

// farEnd is a log's end beyond all positions of these tests.
const farEnd = 1 << 30

func segment(address string, first, last int64) store.Segment {
	return store.Segment{Address: address, Workspace: "w", First: first, Last: last, Messages: last - first + 1, Data: []byte{0, byte(last), 0xff}}
}

func (b *fixture) indexMark() store.IndexMark {
	b.t.Helper()
	mark, err := b.s.IndexMark(b.t.Context(), 0)
	if err != nil {
		b.t.Fatal(err)
	}
	return mark
}

// index advances the mark of partition 0, and returns the addresses of the stored segments.
func (b *fixture) index(segments ...store.Segment) []string {
	b.t.Helper()
	from := b.indexMark()
	to := from
	to.Generation, to.Position = max(from.Generation, 1), from.Position+1
	stored, err := b.s.AdvanceIndex(b.t.Context(), from, to, segments, nil, farEnd)
	if err != nil {
		b.t.Fatal(err)
	}
	slices.Sort(stored)
	return stored
}

// indexed describes the index of an address, for example "range 1-4, 5-9".
func (b *fixture) indexed(address string) string {
	b.t.Helper()
	backlog, err := b.s.Backlog(b.t.Context(), 0, address, -1, 100)
	if err != nil {
		b.t.Fatal(err)
	}
	var parts []string
	if r := backlog.Range; r != nil {
		parts = append(parts, fmt.Sprintf("range %d-%d", r.First, r.Last))
	}
	for _, s := range backlog.Segments {
		parts = append(parts, fmt.Sprintf("%d-%d", s.First, s.Last))
	}
	return strings.Join(parts, ", ")
}

func (b *fixture) wantIndexed(address, want string) {
	b.t.Helper()
	if got := b.indexed(address); got != want {
		b.t.Errorf("the index of %s is %q, want %q", address, got, want)
	}
}

func (b *fixture) replay(address string, position, epoch uint64) {
	b.t.Helper()
	if err := b.s.ReplayPosition(b.t.Context(), at(address, address, position, epoch), "w"); err != nil {
		b.t.Fatal(err)
	}
}

func (b *fixture) setFloor(address string, floor int64) {
	b.t.Helper()
	err := b.s.ChangePool(b.t.Context(), address, &store.PoolState{Workspace: "w"}, func(p *store.PoolState, _ store.PoolRetries) error {
		p.Floor = floor
		return nil
	})
	if err != nil {
		b.t.Fatal(err)
	}
}

func indexMarkMovesConditionally(t *testing.T, b *fixture) {
	ctx := t.Context()
	first := store.IndexMark{Generation: 1, Position: -1}
	next := store.IndexMark{Generation: 1, Position: 9, Checksum: 1 << 50, EntryMS: 3, Origin: 4, Gap: store.IndexGap{Reason: store.GapRetention, First: 5, Last: 6, AtMS: 7}}
	for i, step := range []struct {
		from, to store.IndexMark
		want     error
	}{
		{first, next, store.ErrMarkMoved},
		{store.IndexMark{}, first, nil},
		{store.IndexMark{}, next, store.ErrMarkMoved},
		{store.IndexMark{Generation: 2, Position: -1}, next, store.ErrMarkMoved},
		{store.IndexMark{Generation: 1, Position: -1, Checksum: 1}, next, store.ErrMarkMoved},
		{first, next, nil},
		{first, first, store.ErrMarkMoved},
	} {
		if _, err := b.s.AdvanceIndex(ctx, step.from, step.to, []store.Segment{segment("a", int64(i), int64(i))}, nil, farEnd); !errors.Is(err, step.want) {
			t.Errorf("step %d: got %v, want %v", i, err, step.want)
		}
	}
	if _, err := b.s.AdvanceIndex(ctx, next, first, []store.Segment{segment("\xff", 1, 1)}, nil, farEnd); !errors.Is(err, store.ErrText) {
		t.Errorf("an address with invalid text: %v", err)
	}
	if err := b.s.Close(); err != nil {
		t.Fatal(err)
	}
	b.s = b.open()
	if got := b.indexMark(); got != next {
		t.Errorf("the mark is %+v, want %+v", got, next)
	}
	if got, err := b.s.IndexMark(ctx, 1); got != (store.IndexMark{}) || err != nil {
		t.Errorf("another partition has the mark %+v, %v", got, err)
	}
	b.wantIndexed("a", "1-1, 5-5")
}

func oneIndexerWins(t *testing.T, b *fixture) {
	for range rounds {
		from := b.indexMark()
		var winner, winners atomic.Int64
		indexers := make([]func(), 4)
		for i := range indexers {
			to := store.IndexMark{Generation: 1, Position: from.Position + int64(i) + 1}
			indexers[i] = func() {
				_, err := b.s.AdvanceIndex(t.Context(), from, to, []store.Segment{segment("a", from.Position+1, to.Position)}, nil, farEnd)
				if err == nil {
					winner.Store(to.Position)
					winners.Add(1)
				} else if !errors.Is(err, store.ErrMarkMoved) {
					t.Error(err)
				}
			}
		}
		together(indexers...)
		got, err := b.s.Backlog(t.Context(), 0, "a", from.Position, 10)
		if err != nil || winners.Load() != 1 || got.Mark.Position != winner.Load() || len(got.Segments) != 1 || got.Segments[0].Last != winner.Load() {
			t.Fatalf("%d indexers won and left %+v, %v", winners.Load(), got, err)
		}
	}
}

func backlogPages(t *testing.T, b *fixture) {
	b.index(segment("a", 30, 39), segment("a", 0, 9), segment("b", 10, 10), segment("a", 11, 19), segment("a", 20, 29))
	got, err := b.s.Backlog(t.Context(), 0, "a", 12, 2)
	want := store.Backlog{Mark: b.indexMark(), Segments: []store.Segment{
		{First: 11, Last: 19, Data: []byte{0, 19, 0xff}}, {First: 20, Last: 29, Data: []byte{0, 29, 0xff}},
	}}
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("%v %s", err, diff)
	}
	if _, err := b.s.Backlog(t.Context(), 0, "a\x00", 0, 1); !errors.Is(err, store.ErrText) {
		t.Errorf("an address with invalid text: %v", err)
	}
}

func consumedSegmentsAreOmitted(t *testing.T, b *fixture) {
	b.commit(at("done", "done", 9, 1), at("partly", "partly", 8, 1), at("beyond", "beyond", farEnd+1, 1), at("zero", "zero", 0, 1), at("x", "other", 9, 1))
	b.setFloor("tb::w::done", 9)
	b.setFloor("tb::w::partly", 8)
	b.setFloor("tb::w::beyond", farEnd+1)
	want := []string{"beyond", "new", "other", "partly", "tb::w::beyond", "tb::w::new", "tb::w::partly", "zero"}
	segments := []store.Segment{segment("done", 5, 9), segment("tb::w::done", 5, 9), segment("zero", 0, 0)}
	for _, address := range want[:len(want)-1] {
		segments = append(segments, segment(address, 5, 9))
	}
	if got := b.index(segments...); !slices.Equal(got, want) {
		t.Errorf("stored %q, want %q", got, want)
	}
	b.wantIndexed("done", "")
	b.wantIndexed("partly", "5-9")
}

func progressPrunesTheIndex(_ *testing.T, b *fixture) {
	for _, address := range []string{"a", "b", "tb::w::i"} {
		b.index(segment(address, 1, 4), segment(address, 5, 9), segment(address, 10, 14))
	}
	b.commit(at("a", "a", 4, 2))
	b.wantIndexed("a", "5-9, 10-14")
	b.commit(at("a", "a", 14, 1)) // fenced
	b.wantIndexed("a", "5-9, 10-14")
	b.commit(at("a", "a", 13, 2))
	b.wantIndexed("a", "10-14")
	b.setFloor("tb::w::i", 9)
	b.wantIndexed("tb::w::i", "10-14")
	b.wantIndexed("b", "1-4, 5-9, 10-14")
}

func replayAddsARange(_ *testing.T, b *fixture) {
	b.replay("a", 3, 1)
	b.wantNone("a", "a")
	b.commit(at("a", "a", 20, 2))
	b.replay("a", 3, 1)  // fenced
	b.replay("a", 25, 2) // not lower
	b.wantIndexed("a", "")
	b.replay("a", 9, 2)
	b.want("a", "a", 9, 2)
	b.wantIndexed("a", "range 10-20")
	b.commit(at("a", "a", 15, 2))
	b.replay("a", 4, 2)
	b.wantIndexed("a", "range 5-20")
	b.commit(at("a", "a", 20, 2))
	b.wantIndexed("a", "")
}

func resetIndex(t *testing.T, b *fixture) {
	ctx := t.Context()
	const many = 1100 // more than one step
	commits := []store.Commit{at("low", "low", 3, 1), at("foreign", "foreign", 50, 1)}
	segments := []store.Segment{segment("low", 4, 6), segment("low", 8, 12), segment("low", 13, 19), segment("new", 20, 20), segment("whole", 7, 7), segment("tb::w::i", 21, 21)}
	for i := range many {
		name := fmt.Sprint("high", i)
		commits, segments = append(commits, at(name, name, 50, 1)), append(segments, segment(name, 51, 52))
	}
	b.commit(commits...)
	b.index(segments...)
	if _, err := b.s.AdvanceIndex(ctx, store.IndexMark{}, store.IndexMark{Partition: 1, Generation: 1}, []store.Segment{segment("foreign", 51, 52)}, nil, farEnd); err != nil {
		t.Fatal(err)
	}
	owns := func(address string) bool { return address != "foreign" }
	mark := store.IndexMark{Generation: 2, Resetting: true, Position: 10, Gap: store.IndexGap{Reason: store.GapRecreated, First: 11, Last: 11}}
	if err := b.s.ResetIndex(ctx, mark, owns, lowerFloor); !errors.Is(err, store.ErrMarkMoved) {
		t.Errorf("a reset that has not begun: %v", err)
	}
	if _, err := b.s.AdvanceIndex(ctx, b.indexMark(), mark, nil, nil, farEnd); err != nil {
		t.Fatal(err)
	}
	if _, err := b.s.AdvanceIndex(ctx, mark, mark, nil, nil, farEnd); !errors.Is(err, store.ErrMarkMoved) {
		t.Errorf("indexing during the reset: %v", err)
	}
	if err := b.s.ResetIndex(ctx, mark, owns, lowerFloor); err != nil || b.indexMark().Resetting {
		t.Fatalf("the reset left %+v, %v", b.indexMark(), err)
	}
	b.want("low", "low", 3, 1)
	b.wantIndexed("low", "range 8-10, 4-6")
	b.want("new", "new", 0, 0)
	b.wantNone("whole", "whole")
	b.wantNone("tb::w::i", "tb::w::i")
	b.wantIndexed("tb::w::i", "")
	b.want("foreign", "foreign", 50, 1)
	b.wantIndexed("foreign", "51-52")
	if left, err := b.s.WaitingAddresses(ctx, "high", "", 1); len(left) > 0 || err != nil {
		t.Errorf("%q still has a segment, %v", left, err)
	}
	for _, p := range b.under("high") {
		if p.Position != 10 {
			t.Fatalf("%+v was not lowered", p)
		}
	}
	b.commit(at("high0", "high0", 30, 1))
	if err := b.s.ResetIndex(ctx, mark, owns, lowerFloor); !errors.Is(err, store.ErrMarkMoved) {
		t.Errorf("a reset that has ended: %v", err)
	}
	b.want("high0", "high0", 30, 1)
}

func commitOfAnEarlierGeneration(t *testing.T, b *fixture) {
	if _, err := b.s.AdvanceIndex(t.Context(), store.IndexMark{}, store.IndexMark{Partition: 1, Generation: 2}, nil, nil, farEnd); err != nil {
		t.Fatal(err)
	}
	under := func(address string, partition int, generation int64) store.Commit {
		return store.Commit{Identity: address, Address: address, Position: 5, Epoch: 1, Log: store.LogRef{Partition: partition, Generation: generation}}
	}
	b.commit(under("earlier", 1, 1), under("same", 1, 2), under("later", 1, 3), under("unguarded", 1, 0), under("elsewhere", 0, 1))
	b.wantNone("earlier", "earlier")
	for _, address := range []string{"same", "later", "unguarded", "elsewhere"} {
		b.want(address, address, 5, 1)
	}
}

func backlogTotals(t *testing.T, b *fixture) {
	other := segment("d", 1, 1)
	other.Workspace = "v"
	b.index(segment("a", 1, 2), segment("a", 3, 5), segment("b", 1, 4), segment("tb::w::i", 1, 9), segment("known", 1, 1), other)
	b.begin("known", "known", 1)
	b.commit(at("c", "c", 5, 1))
	b.replay("c", 1, 1)
	got, err := b.s.CountBacklogs(t.Context())
	if diff := cmp.Diff(map[string]int64{"w": 3, "v": 1}, got); diff != "" || err != nil {
		t.Errorf("%v %s", err, diff)
	}
}

func expireBacklogs(t *testing.T, b *fixture) {
	b.commit(at("a", "a", 5, 1))
	b.replay("a", 1, 1)
	b.index(segment("a", 6, 7))
	b.later.Store(int64(2 * time.Hour))
	b.index(segment("a", 8, 9))
	if n, err := b.s.ExpireBacklogs(t.Context(), time.Now().Add(time.Hour)); n != 2 || err != nil {
		t.Errorf("%d rows expired, %v", n, err)
	}
	b.wantIndexed("a", "8-9")
}
