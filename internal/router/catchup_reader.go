package router

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// readerIdle is how long a pass waits for an entry before it treats its connection as dead.
	readerIdle = 5 * time.Second
	// passSlice is how long a pass continues while a follower behind it waits.
	passSlice = 250 * time.Millisecond
	// readerPasses bounds the concurrent passes of a partition.
	readerPasses = 2
)

var (
	errReaderIdle  = errors.New("router: the log returned no entries")
	errReadersGone = errors.New("router: the entries that lagging consumers need were removed")
)

// catchUpReader reads a partition for the followers that are behind the cache (delivery rule C8).
// It runs at most two passes, each with one consumer. The first begins at the lowest waiting
// position, the second at the follower that has waited longest. A pass picks up every follower
// whose position it reaches. It ends when it has none left, or when its time slice is over and
// others wait.
type catchUpReader struct {
	p *partition

	mu        sync.Mutex
	followers map[follower]*assignment
	order     uint64
	passes    [readerPasses]*pass
	checked   time.Time // when the log's first position was last fetched
}

// assignment is the state of a follower in the reader.
type assignment struct {
	order uint64 // of arrival
	pass  *pass  // nil while it waits for one
}

// pass is one consumer's run over a part of the log.
type pass struct {
	at         int64 // its followers have been offered everything up to here
	entryEnd   int64 // the end of the current entry; none between entries
	lingers    bool
	began      time.Time
	done       chan struct{} // closed to end the pass
	wake       chan struct{} // capacity 1
	duplicates dedup.Scanner // owned by the consumer's goroutine
	// unchecked reports that the pass relies on the cached first position of the log.
	unchecked bool
	// The consumer's next offset, its number of entries, and how long it waited for the first entry
	// and for all others.
	next            uint64
	entries         int64
	opening, waited time.Duration
}

func newPass() *pass {
	return &pass{entryEnd: none, done: make(chan struct{}), wake: make(chan struct{}, 1)}
}

func (p *pass) end() {
	if !p.isDone() {
		close(p.done)
	}
}

// add makes the reader the feeder of a follower.
func (r *catchUpReader) add(f follower) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.followers == nil {
		r.followers = map[follower]*assignment{}
	}
	r.order++
	r.followers[f] = &assignment{order: r.order}
	at := f.at()
	for _, p := range r.passes {
		if p != nil && !p.isDone() && p.canServe(at) {
			p.signal()
			return // the pass picks it up before its next entry
		}
	}
	for i := range r.passes {
		if r.passes[i] == nil {
			r.passes[i] = newPass()
			if !r.p.r.spawn(func(ctx context.Context) { r.run(ctx, i) }) {
				r.passes[i] = nil
			}
			return
		}
	}
	for _, p := range r.passes {
		p.signal() // a lingering pass must make way
	}
}

func (r *catchUpReader) remove(f follower) {
	r.mu.Lock()
	delete(r.followers, f)
	r.mu.Unlock()
}

func (r *catchUpReader) size() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.followers)
}

// clear drops the followers and ends the passes, which may be reading another log.
func (r *catchUpReader) clear() {
	r.mu.Lock()
	defer r.mu.Unlock()
	clear(r.followers)
	r.checked = time.Time{}
	for _, p := range r.passes {
		if p != nil {
			p.end()
		}
	}
}

// run runs passes in slot i while followers wait.
func (r *catchUpReader) run(ctx context.Context, i int) {
	failures := 0
	for {
		p := r.begin(i)
		if p == nil {
			return
		}
		err := r.read(ctx, p)
		r.release(p)
		if err == nil {
			failures = 0
			continue
		}
		if ctx.Err() == nil {
			failures++
			r.mu.Lock()
			r.checked = time.Time{} // the log may be empty
			r.mu.Unlock()
			r.p.r.log.Warn("catch-up read of a partition failed", "partition", r.p.id, "error", err)
		}
		if !delay.Sleep(ctx, delay.Backoff(failures)) {
			r.mu.Lock()
			r.passes[i] = nil
			r.mu.Unlock()
			return
		}
	}
}

// begin returns a new pass for a waiting follower, or nil if none waits.
func (r *catchUpReader) begin(i int) *pass {
	r.mu.Lock()
	defer r.mu.Unlock()
	var first *assignment
	at := none
	for f, a := range r.followers {
		if a.pass != nil {
			continue
		}
		position := f.at()
		if first == nil || i == 0 && position < at || i != 0 && a.order < first.order {
			first, at = a, position
		}
	}
	if first == nil {
		r.passes[i] = nil
		return nil
	}
	p := newPass()
	p.at, p.began = at, r.p.r.now()
	p.unchecked = p.began.Sub(r.checked) < firstPositionTTL
	first.pass = p
	r.passes[i] = p
	r.p.r.stats.CatchUps.Add(1)
	return p
}

// release makes the unfinished followers of a pass wait for another.
func (r *catchUpReader) release(p *pass) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, a := range r.followers {
		if a.pass == p {
			r.order++
			a.pass, a.order = nil, r.order
		}
	}
}

// read runs one pass.
func (r *catchUpReader) read(ctx context.Context, p *pass) error {
	r.mu.Lock()
	start := streams.First()
	if p.at != none {
		p.next = streams.Position(p.at + 1).Offset()
		start = streams.From(p.next)
	}
	r.mu.Unlock()
	// Check retention while the consumer opens, because each takes several round trips. No entry is
	// offered before the check ends.
	checked := make(chan error, 1)
	go func() {
		some, err := r.checkRetention(ctx, p)
		if err == nil && !some {
			err = errReadersGone
		}
		checked <- err
	}()
	known, left := make(chan struct{}), make(chan struct{})
	alive := make(chan struct{}, 1)
	since := time.Now() // owned by the consumer's goroutine
	opening, cancel := context.WithTimeout(ctx, readerIdle)
	c, err := r.p.r.opts.Driver.OpenConsumer(opening, r.p.id, start, func(e streams.Entry) {
		select {
		case <-known:
		case <-left:
			return
		}
		select {
		case alive <- struct{}{}:
		default:
		}
		p.entries++
		if p.entries == 1 {
			p.opening = time.Since(since)
		} else {
			p.waited += time.Since(since)
		}
		r.onEntry(e, p)
		since = time.Now()
	})
	cancel()
	checkErr := <-checked
	if err == nil {
		defer func() {
			_ = c.Close()
			r.p.history.Seek.Measure(p.entries, p.opening, p.waited)
		}()
	}
	switch {
	case errors.Is(checkErr, errReadersGone):
		close(left)
		return nil
	case checkErr != nil || err != nil:
		close(left)
		return cmp.Or(err, checkErr)
	}
	// The broker may have lost the end of the log while it was away. The followers' positions apply
	// only when the tail has ruled that out (delivery rule C11).
	joined := r.p.tail.Joined()
	defer func() {
		if joined != nil {
			close(left)
		}
	}()
	idle := time.NewTimer(readerIdle)
	defer idle.Stop()
	for {
		select {
		case <-joined:
			joined = nil
			close(known)
			idle.Reset(readerIdle)
		case <-p.done:
			return nil
		case <-alive:
			idle.Reset(readerIdle)
		case <-c.Done():
			return streams.ErrClosed
		case <-idle.C:
			return errReaderIdle
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// onEntry offers an entry to the followers of a pass. A full follower leaves. One that needs
// nothing nearby waits for another pass. One that reaches the cache continues on a goroutine of its
// own, because its pump may be blocked by a slow client.
func (r *catchUpReader) onEntry(e streams.Entry, p *pass) {
	if r.mayHaveGap(p, e) {
		r.mu.Lock()
		p.end()
		r.mu.Unlock()
		return
	}
	end := history.EndOf(e.Offset)
	r.mu.Lock()
	p.entryEnd = end
	r.mu.Unlock()
	for r.repeatEntry(p, r.offer(e, p, end)) {
	}
}

// offer offers an entry to the followers of a pass, and reports whether one was full.
func (r *catchUpReader) offer(e streams.Entry, p *pass, end int64) (full bool) {
	list := r.followersOf(p, end)
	var has *history.Summary
	if len(list) > 1 {
		has = history.Summarise(e)
	}
	for _, f := range list {
		// Remove a follower before it falls behind: its pump may add it again at once.
		if r.p.beyondTail(end) && r.p.history.Cached(f.at()) {
			// The tail has yet to classify this entry (delivery rule P6), and will deliver it.
			r.remove(f)
			r.p.r.spawn(func(context.Context) { r.p.catchUp(f) })
			continue
		}
		if address, ok := f.addressHash(); ok && has.Lacks(address) {
			f.advance(end)
		} else if upTo, ok := r.p.offerEntry(f, e, &p.duplicates); !ok {
			r.remove(f)
			f.fallBehind(upTo)
			full = true
			continue
		}
		r.p.mu.Lock()
		at, planned := r.p.skipAhead(f)
		covered := r.p.cache.Covers(at)
		r.p.mu.Unlock()
		if covered || !planned || !r.p.history.Seek.Near(end, at) {
			r.remove(f)
			r.p.r.spawn(func(context.Context) { r.p.catchUp(f) })
		}
	}
	return full
}

// followersOf returns the followers for the entry that ends at end. It adds the waiting followers
// that the pass has reached.
func (r *catchUpReader) followersOf(p *pass, end int64) []follower {
	r.mu.Lock()
	defer r.mu.Unlock()
	if p.isDone() {
		return nil
	}
	var list []follower
	for f, a := range r.followers {
		at := f.at()
		if a.pass == nil && at >= p.at && at < end {
			a.pass = p
		}
		if a.pass != p || at >= end {
			continue
		}
		if !f.setFeeder(delivery.FedByReader) {
			delete(r.followers, f) // its session has ended
			continue
		}
		list = append(list, f)
	}
	return list
}

// beyondTail reports whether a position is beyond the tail.
func (p *partition) beyondTail(position int64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return position > p.tailAt
}
