package storetest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var copyTests = []test{
	{"copies are read in bounded pages", copiesAreReadInPages},
	{"copies are released, expired and retired", copiesAreDeleted},
	{"an erasure withdraws earlier and later copies", erasureWithdrawsCopies},
	{"a reset drops copies and listings", resetDropsCopies},
	{"a copy mark records its losses once", copyMarkRecordsLossesOnce},
	{"unfinished messages are found in all their places", unfinishedMessagesAreFound},
	{"only an engine makes events unfinished", onlyAnEngineAwaitsEvents},
	{"finished messages leave a backlog", finishedMessagesArePruned},
	{"listings cover each position once", listingsCoverEachPositionOnce},
}

// copyPurgeTests need workspaces, which [Memory] lacks.
var copyPurgeTests = []test{{"the purge of a workspace drops its copies", purgeDropsCopies}}

// copyFixture is a store whose first partition has an index.
type copyFixture struct {
	*fixture
	ctx  context.Context
	mark store.IndexMark
	log  store.LogRef
}

func withIndex(b *fixture, segments ...store.Segment) copyFixture {
	c := copyFixture{b, b.t.Context(), store.IndexMark{Generation: 1, Position: 1000, Grown: 7}, store.LogRef{Generation: 1}}
	_, err := b.s.AdvanceIndex(c.ctx, store.IndexMark{}, c.mark, segments, nil, 1000)
	c.succeeds(err)
	return c
}

func (c copyFixture) succeeds(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

// prints returns a function that compares the printed result of a call.
func (c copyFixture) prints(want string) func(any, error) {
	return func(got any, err error) {
		c.t.Helper()
		if err != nil || fmt.Sprint(got) != want {
			c.t.Errorf("got %v (%v), want %s", got, err, want)
		}
	}
}

func (c copyFixture) add(like store.Copy, size int, positions ...int64) {
	c.t.Helper()
	var list []store.Copy
	for _, like.Position = range positions {
		like.Envelope = make([]byte, size)
		list = append(list, like)
	}
	c.succeeds(c.s.AddCopies(c.ctx, c.log, list))
}

// read returns the position and the size of each copy in a page.
func (c copyFixture) read(r store.CopyRange) (page []string, err error) {
	r.Below = cmp.Or(r.Below, 1000)
	list, err := c.s.ReadCopies(c.ctx, r)
	for _, found := range list {
		page = append(page, fmt.Sprint(found.Position, ":", len(found.Envelope)))
	}
	return page, err
}

func copiesAreReadInPages(_ *testing.T, b *fixture) {
	c := withIndex(b)
	c.add(store.Copy{Address: "ag::w::a::1", Workspace: "w"}, 600_000, 1, 2, 3)
	c.add(store.Copy{Address: "ag::w::a::1", Workspace: "w"}, 1, 3, 4) // one exists
	c.add(store.Copy{Address: "route::0::a", MessageID: "id"}, 1, 4, 5)
	c.prints("[1:600000 2:600000]")(c.read(store.CopyRange{}))
	c.prints("[3:600000 4:1 5:1]")(c.read(store.CopyRange{After: 2}))
	c.prints("[4:1]")(c.read(store.CopyRange{After: 3, Address: "ag::w::a::1"}))
	c.prints("[4:1]")(c.read(store.CopyRange{Below: 5, Prefix: "route::"}))
	c.prints("[]")(c.read(store.CopyRange{Partition: 1}))
	c.prints("[4 5]")(c.s.FindCopies(c.ctx, 0, "id", 10))
	c.prints("1800001")(c.s.CopyBytesOf(c.ctx, "w"))
	c.prints("1800003")(c.s.CopyBytes(c.ctx))
	found, err := c.s.CopiesAt(c.ctx, 0, []int64{4, 6})
	c.prints("2")(len(found), err)
}

func copiesAreDeleted(_ *testing.T, b *fixture) {
	c, now := withIndex(b), b.now().UnixMilli()
	c.add(store.Copy{Address: "a", SentMS: now}, 1, 1, 2, 3, 4)
	c.add(store.Copy{Address: "b", SentMS: now, ExpiresMS: now - 1}, 1, 5, 6)
	c.add(store.Copy{Address: "c", SentMS: now - 2}, 1, 7, 9)
	c.add(store.Copy{Address: "c", SentMS: now - 2}, 0, 8)
	c.succeeds(c.s.ChangeRetries(c.ctx, store.LogRef{}, "b", []store.Retry{{Position: 5, Nacks: 1}}, nil))
	c.prints("[{a 0 1} {b 0 6}]")(c.s.CopyHolders(c.ctx, "", 2))
	c.prints("[{c 0 7}]")(c.s.CopyHolders(c.ctx, "b", 2))
	c.succeeds(c.s.ReleaseCopies(c.ctx, "a", 3, map[int64]bool{2: true}))
	c.succeeds(c.s.ExpireCopies(c.ctx))
	c.prints("2")(c.s.RetireCopies(c.ctx, 0, 9, time.UnixMilli(now-1), func(lost []store.Copy) []store.Loss {
		return []store.Loss{{Kind: store.LostUnread, Messages: int64(len(lost))}}
	}))
	c.prints("[2:1 4:1 5:1 9:1]")(c.read(store.CopyRange{}))
	c.prints("1")(c.lost())
}

func (c copyFixture) lost() (messages int64, err error) {
	losses, err := c.s.Losses(c.ctx)
	for _, loss := range losses {
		messages += loss.Messages
	}
	return messages, err
}

func erasureWithdrawsCopies(_ *testing.T, b *fixture) {
	c := withIndex(b)
	c.add(store.Copy{Address: "a", Sender: "alice", SentMS: 1}, 1, 1)
	c.add(store.Copy{Address: "a", Receiver: "alice", SentMS: 1}, 1, 2)
	c.add(store.Copy{Address: "a", Sender: "bob", SentMS: 1}, 1, 3)
	c.succeeds(c.s.Revoke(c.ctx, store.Revocation{What: store.RevokedErased, ID: "alice", Before: time.UnixMilli(5)}))
	c.succeeds(c.s.EraseCopies(c.ctx, "alice"))
	c.add(store.Copy{Address: "a", Receiver: "alice", SentMS: 5}, 1, 4)
	c.add(store.Copy{Address: "a", Sender: "alice", SentMS: 6}, 1, 5) // she has returned
	c.prints("[1:0 2:0 3:1 4:0 5:1]")(c.read(store.CopyRange{}))
}

func resetDropsCopies(t *testing.T, b *fixture) {
	c := withIndex(b)
	c.add(store.Copy{Address: "a"}, 1, 1, 2, 3, 4, 5)
	c.succeeds(c.s.AddListing(c.ctx, c.log, store.Segment{Address: "a", First: 1, Last: 9}))
	reset := store.IndexMark{Generation: 2, Resetting: true, Position: 4, Gap: store.IndexGap{Reason: store.GapRecreated, First: 5, Last: 5}}
	_, err := c.s.AdvanceIndex(c.ctx, c.mark, reset, nil, nil, -1)
	c.succeeds(err)
	c.succeeds(c.s.ResetIndex(c.ctx, reset, func(string) bool { return true }, nil))
	if err := c.s.AddCopies(c.ctx, c.log, []store.Copy{{Address: "a", Position: 6}}); !errors.Is(err, store.ErrOtherLog) {
		t.Errorf("a copy from the old log: %v", err)
	}
	c.prints("[1:1 2:1 3:1 4:1]")(c.read(store.CopyRange{}))
	c.prints("[{5 9 false}]")(c.s.Unlisted(c.ctx, "a", store.Range{First: 1, Last: 9}))
}

func purgeDropsCopies(_ *testing.T, b *fixture) {
	c := withIndex(b)
	for i, to := range []string{"ag::w::a::1", "us::alice::1", "route::0::a", "ag::other::a::1"} {
		c.add(store.Copy{Address: to, Workspace: "w"}, 1, int64(i+1))
	}
	_, _, err := c.s.CreateWorkspace(c.ctx, "w", "test")
	c.succeeds(err)
	c.prints("true")(c.s.DeleteWorkspace(c.ctx, "w"))
	_, err = c.s.PurgeWorkspaces(c.ctx)
	c.succeeds(err)
	c.prints("[4:1]")(c.read(store.CopyRange{}))
}

func copyMarkRecordsLossesOnce(t *testing.T, b *fixture) {
	c, from := withIndex(b), store.CopyMark{}
	for _, first := range []int64{5, 6} {
		to := store.CopyMark{Generation: 1, Noted: store.Milestone{Position: 1, Grown: 2}, Copied: store.Milestone{Position: 3, Grown: 4}, RemovedBelow: first}
		losses := []store.Loss{{Kind: store.LostUnread, Messages: 2}}
		c.succeeds(c.s.ReplaceCopyMark(c.ctx, from, to, losses))
		if err := c.s.ReplaceCopyMark(c.ctx, from, to, losses); !errors.Is(err, store.ErrMarkMoved) {
			t.Errorf("the same change again: %v", err)
		}
		c.prints(fmt.Sprint(to))(c.s.CopyMark(c.ctx, 0))
		from = to
	}
	c.prints("4")(c.lost())
}
