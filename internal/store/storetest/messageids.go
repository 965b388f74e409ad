package storetest

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func messageIDs(t *testing.T, b *fixture) {
	ctx := t.Context()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	advance := func(to store.IndexMark, ids string) {
		t.Helper()
		_, err := b.s.AdvanceIndex(ctx, b.indexMark(), to, nil, []byte(ids), farEnd)
		must(err)
	}
	want := func(partition int, hash string, since time.Time, want string) {
		t.Helper()
		list, err := b.s.FindID(ctx, partition, []byte(hash), since)
		must(err)
		slices.SortFunc(list, func(a, b store.IDRange) int { return cmp.Compare(a.First, b.First) })
		if got := fmt.Sprint(list); got != want {
			t.Errorf("hash %q is in %s, want %s", hash, got, want)
		}
	}
	const one, two = "\x00\xff\x00\x01", "\xc3\x28\x00\x00" // neither is text
	var always time.Time
	advance(store.IndexMark{Generation: 1, Position: -1}, "")
	advance(store.IndexMark{Generation: 1, Position: 9}, one+two)
	advance(store.IndexMark{Generation: 1, Position: 19}, "")
	advance(store.IndexMark{Generation: 1, Position: 29}, two)
	b.later.Store(int64(2 * time.Hour))
	advance(store.IndexMark{Generation: 1, Position: 39}, two+one)
	want(0, one, always, "[{0 9 false} {30 39 false}]")
	want(0, two, always, "[{0 9 false} {20 29 false} {30 39 false}]")
	want(0, two, time.Now().Add(time.Hour), "[{30 39 false}]")
	want(0, "none", always, "[]")
	want(1, one, always, "[]")

	reset := store.IndexMark{Generation: 2, Resetting: true, Position: 24, Gap: store.IndexGap{First: 25, Last: 25}}
	advance(reset, "")
	must(b.s.ResetIndex(ctx, reset, func(string) bool { return true }, lowerFloor))
	advance(store.IndexMark{Generation: 2, Position: 29}, one)
	want(0, one, always, "[{0 9 false} {25 29 false}]")
	want(0, two, always, "[{0 9 false} {20 24 false}]")

	must(b.s.TrimIDs(ctx, 0, 24))
	want(0, two, always, "[{20 24 false}]")
}
