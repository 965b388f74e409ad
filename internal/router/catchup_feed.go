package router

import (
	"sync"

	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// feed is an inbox as a [follower], until its next rewind. A feeder works without the partition's
// lock, so it may still be reading the old log then. An ended feed ignores it. Its lock comes after
// the partition's and the reader's, and before the mailbox's.
type feed struct {
	*inbox
	cursor

	mu sync.Mutex
}

var _ follower = (*feed)(nil)

func newFeed(in *inbox) *feed { return &feed{inbox: in, cursor: cursor{key: in.Address}} }

func (f *feed) end() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.ended.Store(true)
}

// do calls change unless the feed has ended.
func (f *feed) do(change func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.ended.Load() {
		change()
	}
}

func (f *feed) take(v *envelope.View, position uint64, own bool) (ok bool) {
	f.do(func() { ok = f.Stored(v, position, own) })
	return ok
}

func (f *feed) setFeeder(who delivery.Feeder) (ok bool) {
	f.do(func() { ok = f.Feed(who) })
	return ok
}

func (f *feed) pass(position int64)       { f.do(func() { f.Pass(position) }) }
func (f *feed) advance(position int64)    { f.do(func() { f.Advance(position) }) }
func (f *feed) fallBehind(position int64) { f.do(func() { f.Starve(position) }) }
func (f *feed) skipRemoved(first int64)   { f.do(func() { f.inbox.skipRemoved(first) }) }

func (f *feed) join() {
	f.liveAfter = f.p.seq
	f.p.offline.Drop(f.topic)
}

func (f *feed) applyVerdict(v *envelope.View, position int64, own bool, found dedup.Verdict) (skip bool) {
	f.do(func() { skip = f.inbox.applyVerdict(v, position, own, found) })
	return skip
}
