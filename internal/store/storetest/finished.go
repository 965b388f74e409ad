package storetest

import (
	"errors"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func onlyAnEngineAwaitsEvents(_ *testing.T, b *fixture) {
	const own, all = "event::w", "event::*/0"
	c := withIndex(b, segment(own, 15, 15), segment("event::x", 16, 16))
	want := func(segments, ranges string) {
		c.t.Helper()
		c.prints(segments)(describeSegments(c.s.SegmentsIn(c.ctx, 0, store.Range{Last: 99}, store.Segment{}, 9)))
		c.prints(ranges)(c.s.Ranges(c.ctx))
	}
	operate := func(address string, epoch uint64) {
		session := store.Session{Identity: address, Address: address, Epoch: epoch}
		c.succeeds(c.s.KeepUnread(c.ctx, session))
		c.succeeds(c.s.BeginSession(c.ctx, session))
		c.commit(at(address, address, 9, epoch))
		c.replay(address, 4, epoch)
	}
	c.commit(at(all, all, 0, 0)) // as a reset does
	operate(own, 1)
	operate(own, 2)
	operate("event::x", 2)
	want("[]", "map[]")

	c.succeeds(c.s.BeginSession(c.ctx, store.Session{Identity: own, Address: own, Epoch: 3}))
	operate(own, 4)
	want("[event::w:15-15]", "map[event::w:{5 9 false}]")

	c.succeeds(c.s.BeginSession(c.ctx, store.Session{Identity: all, Address: all, Epoch: 5}))
	want("[event::w:15-15 event::x:16-16]", "map[event::w:{5 9 false} event::x:{5 9 false}]")
}

func finishedMessagesArePruned(t *testing.T, b *fixture) {
	first, second := segment("a", 10, 19), segment("a", 20, 29)
	second.Sizes = []byte("s")
	c := withIndex(b, first, second, segment("a", 30, 39))
	c.add(store.Copy{Address: "a"}, 1, 10, 19, 20)
	c.commit(at("a", "a", 9, 2))
	b.later.Add(int64(time.Minute))
	began := b.now()
	c.prints("false")(c.s.PrunedSince(c.ctx, []string{"a", "b"}, time.UnixMilli(0)))

	rest := store.Segment{Address: "a", First: 10, Last: 12, Messages: 2, Data: []byte("rest"), Sizes: []byte("r")}
	list := []store.Pruning{{Stored: first, Rest: rest, Copied: []int64{19}}, {Stored: second, Copied: []int64{20}}}
	outdated := []store.Pruning{list[0], {Stored: segment("a", 20, 29)}}
	if err := c.s.PruneBacklog(c.ctx, at("a", "a", 29, 1), list); !errors.Is(err, store.ErrFenced) {
		t.Errorf("an older epoch: %v", err)
	}
	if err := c.s.PruneBacklog(c.ctx, at("a", "a", 29, 2), outdated); !errors.Is(err, store.ErrMarkMoved) {
		t.Errorf("a segment whose sizes have changed: %v", err)
	}
	c.succeeds(c.s.PruneBacklog(c.ctx, at("a", "a", 29, 2), list))
	c.prints("[a:10-12r a:30-39]")(describeSegments(c.s.SegmentsOf(c.ctx, "a", store.Range{Last: 99}, 9)))
	c.prints("[10:1]")(c.read(store.CopyRange{}))
	c.want("a", "a", 9, 2)
	c.prints("true")(c.s.PrunedSince(c.ctx, []string{"b", "a"}, began))
	c.prints("false")(c.s.PrunedSince(c.ctx, []string{"a"}, b.now().Add(time.Second)))

	replay := at("a", "a", 14, 2)
	replay.Log.Position = 1000
	c.succeeds(c.s.ReplayPosition(c.ctx, replay, "w"))
	c.prints("map[a:{15 29 false}]")(c.s.Ranges(c.ctx))
	c.want("a", "a", 9, 2)
}
