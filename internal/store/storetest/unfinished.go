package storetest

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

func describeSegments(list []store.Segment, err error) (any, error) {
	var texts []string
	for _, s := range list {
		texts = append(texts, fmt.Sprintf("%s:%d-%d%s", s.Address, s.First, s.Last, s.Sizes))
	}
	slices.Sort(texts)
	return texts, err
}

func unfinishedMessagesAreFound(_ *testing.T, b *fixture) {
	row := func(key string, first, last int64) store.Segment {
		return store.Segment{Address: key, First: first, Last: last, Data: []byte("data")}
	}
	c := withIndex(b, row("a", 10, 19), row("a", 20, 29), row("a", 30, 39), row("event::w", 15, 15), row("event::x", 16, 16), row("event::*/0", 15, 16))
	c.prints(fmt.Sprint(c.mark))(c.s.IndexMark(c.ctx, 0))
	listing, sized := row("a", 10, 12), row("a", 20, 29)
	c.succeeds(c.s.AddListing(c.ctx, c.log, listing))
	listing.Listing, listing.Sizes, sized.Sizes = true, []byte("l"), []byte("s")
	c.succeeds(c.s.SetSizes(c.ctx, c.log, []store.Segment{listing, sized}))
	in := func(first, last int64, after store.Segment, limit int) (any, error) {
		return describeSegments(c.s.SegmentsIn(c.ctx, 0, store.Range{First: first, Last: last}, after, limit))
	}
	c.prints("[a:10-12l a:10-19]")(in(0, 99, store.Segment{}, 1))
	c.prints("[a:20-29s]")(in(0, 99, listing, 1))
	c.prints("[a:10-19 a:20-29s]")(describeSegments(c.s.SegmentsOf(c.ctx, "a", store.Range{First: 13, Last: 21}, 9)))
	c.commit(at("event::w", "event::w", 3, 1))
	c.prints("[a:10-19 event::w:15-15]")(in(13, 19, store.Segment{}, 9))
	c.commit(at("event::*/0", "event::*/0", 2, 1), at("forwarder", "route::0::r", 4, 1))
	c.prints("[a:10-19 event::w:15-15 event::x:16-16]")(in(13, 19, store.Segment{}, 9))

	state := store.PoolState{Floor: 5, Members: []store.PoolMember{{Gateway: "g", Claims: []byte{1}}}}
	c.succeeds(c.s.ChangePool(c.ctx, "tb::w::a", &state, func(*store.PoolState, store.PoolRetries) error { return nil }))
	c.succeeds(c.s.AnnounceForwarders(c.ctx, []store.Forwarder{{Key: "r", Identity: "forwarder", PositionKey: "route::0::r"}}))
	c.prints("map[event::w:3 event::x:2 r:4 tb::w::a:5]")(c.s.Consumed(c.ctx, 0, []string{"a", "event::w", "event::x", "r", "tb::w::a"}))

	many := make([]store.Retry, 5000)
	for i := range many {
		many[i] = store.Retry{Position: uint64(i), Nacks: 1}
	}
	c.succeeds(c.s.ChangeRetries(c.ctx, store.LogRef{}, "a", many, nil))
	c.succeeds(c.s.ChangeRetries(c.ctx, store.LogRef{}, "aa", []store.Retry{{Position: 1}, {Position: 2, DoneAhead: 1}}, nil))
	page, next, err := c.s.Outstanding(c.ctx, "", "z")
	c.prints("[1 5000 0]")([]int{len(page.Retries), len(page.Retries["a"]), len(page.Pools)}, err)
	page, next, err = c.s.Outstanding(c.ctx, next, "z")
	c.prints("[map[aa:[1]] 1 true]")([]any{page.Retries, len(page.Pools), next == ""}, err)
}

func listingsCoverEachPositionOnce(t *testing.T, b *fixture) {
	c := withIndex(b)
	holes := func(key string) (any, error) { return c.s.Unlisted(c.ctx, key, store.Range{First: 5, Last: 60}) }
	for _, s := range []store.Segment{{First: 10, Last: 19, Data: []byte{1}}, {First: 20, Last: 29}, {First: 40, Last: 49}, {First: 50, Last: 70, Data: []byte{1}}} {
		s.Address = "a"
		c.succeeds(c.s.AddListing(c.ctx, c.log, s))
	}
	if err := c.s.AddListing(c.ctx, c.log, store.Segment{Address: "a", First: 30, Last: 40}); !errors.Is(err, store.ErrMarkMoved) {
		t.Errorf("an overlapping listing: %v", err)
	}
	c.prints("[a:10-29 a:40-49 a:50-70]")(describeSegments(c.s.SegmentsOf(c.ctx, "a", store.Range{Last: 99}, 9)))
	c.prints("[{5 9 false} {30 39 false}]")(holes("a"))

	c.commit(at("a", "a", 44, 1))
	c.succeeds(c.s.ReplayPosition(c.ctx, at("a", "a", 4, 1), "w"))
	c.prints("map[a:{5 44 false}]")(c.s.Ranges(c.ctx))
	c.prints("[{5 44 false}]")(holes("a"))

	c.add(store.Copy{Address: "a"}, 1, 50)
	c.succeeds(c.s.RenameForwarder(c.ctx, "a", "b"))
	c.succeeds(c.s.DefineForwarder(c.ctx, store.Forwarder{Key: "b", Definition: "new"}, 55))
	c.succeeds(c.s.AnnounceForwarders(c.ctx, []store.Forwarder{{Key: "b"}}))
	c.prints("[{5 44 false} {55 60 false}]")(holes("b"))
	c.prints("[{b 0 49}]")(c.s.CopyHolders(c.ctx, "", 9))
	all, err := c.s.Forwarders(c.ctx)
	c.succeeds(err)
	c.prints("[new 54]")([]any{all[0].Definition, all[0].ListedUpTo}, nil)
	c.succeeds(c.s.RemoveForwarder(c.ctx, "b"))
	c.prints("[]")(c.s.CopyHolders(c.ctx, "", 9))
	c.prints("[]")(c.s.Forwarders(c.ctx))
}
