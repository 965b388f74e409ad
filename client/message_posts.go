package client

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
)

// A post exists only in memory until its receipt arrives. So the result of the work that has made it, such as an ack
// or the completion of a task, waits for that receipt. After a crash, the work then runs again.

// postSet counts the posts that have no outcome yet. It is safe for concurrent use, and its lock is a leaf.
type postSet struct {
	made atomic.Uint64 // counts all its posts

	mu      sync.Mutex
	newest  *postBatch // nil before the first post
	failure error      // of the first post that has failed
}

// postBatch has the posts of a set between two waits. The set's lock guards it.
type postBatch struct {
	set     *postSet
	pending int           // an unfinished batch before it counts as one
	done    chan struct{} // nil until a wait ends the batch
	next    *postBatch
}

// add counts a new post, whose end must call remove.
func (s *postSet) add() *postBatch {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.newest == nil {
		s.newest = &postBatch{set: s}
	}
	s.made.Add(1)
	s.newest.pending++
	return s.newest
}

// fail records the error of a post, before its removal.
func (b *postBatch) fail(err *Error) {
	b.set.mu.Lock()
	defer b.set.mu.Unlock()
	if b.set.failure == nil {
		b.set.failure = fmt.Errorf("a post has failed: %w", err)
	}
}

func (b *postBatch) remove() {
	set := b.set
	set.mu.Lock()
	defer set.mu.Unlock()
	for b.pending--; b.pending == 0 && b.done != nil; b.pending-- {
		close(b.done)
		b = b.next
	}
}

// await waits for the outcomes of the posts so far. Later ones do not prolong the wait.
func (s *postSet) await(ctx context.Context) error {
	s.mu.Lock()
	b := s.newest
	if b == nil || b.pending == 0 {
		s.mu.Unlock()
		return nil
	}
	b.done, b.next = make(chan struct{}), &postBatch{set: s, pending: 1}
	s.newest = b.next
	s.mu.Unlock()
	select {
	case <-b.done:
		return nil
	case <-ctx.Done():
		return gaveUp("earlier posts are still in flight", ctx.Err())
	}
}

// workPosts has the posts of one run of a handler or a step, and is the context by which Post finds them.
//
// The client cannot tell to which work a post with another context belongs. So the result also waits for these loose
// posts if the program has made one during the work, but their failure fails no work.
type workPosts struct {
	context.Context
	own         postSet
	loose       *postSet
	looseBefore uint64
	ended       atomic.Bool // the work has its result, so further posts are loose
}

type workPostsKey struct{}

// Value implements [context.Context].
func (w *workPosts) Value(key any) any {
	if key == (workPostsKey{}) {
		return w
	}
	return w.Context.Value(key)
}

func (c *Client) beginPosts(ctx context.Context) *workPosts {
	return &workPosts{Context: ctx, loose: &c.loosePosts, looseBefore: c.loosePosts.made.Load()}
}

// postsOf returns the set to which a post with a context belongs.
func (c *Client) postsOf(ctx context.Context) *postSet {
	if w, ok := ctx.Value(workPostsKey{}).(*workPosts); ok && !w.ended.Load() {
		return &w.own
	}
	return &c.loosePosts
}

func (w *workPosts) hasLoose() bool { return w.loose.made.Load() != w.looseBefore }

// await waits for the work's posts, and returns the first failure of its own ones.
func (w *workPosts) await(ctx context.Context) error {
	if w.hasLoose() {
		if err := w.loose.await(ctx); err != nil {
			return err
		}
	}
	if err := w.own.await(ctx); err != nil {
		return err
	}
	w.own.mu.Lock()
	defer w.own.mu.Unlock()
	return w.own.failure
}

// withPosts runs a function of the program, and waits for its posts. The function's own error takes precedence.
func (c *Client) withPosts(ctx context.Context, work func(context.Context) error) error {
	posts := c.beginPosts(ctx)
	defer posts.ended.Store(true)
	err := work(posts)
	failure := posts.await(ctx)
	if err != nil {
		return err
	}
	return failure
}

// holdForPosts reports whether a settlement must not be made now. If it is the message's first, it follows the
// message's posts, and a failed one turns an ack into a nack. Meanwhile the next handler can run.
func (c *Client) holdForPosts(m *Message, s settlement) bool {
	posts := m.posts
	switch {
	case posts == nil || s.verdict == open:
		return false
	case posts.ended.Swap(true):
		return true
	case !m.tracked || s.asksForRetry() || posts.own.made.Load() == 0 && !posts.hasLoose():
		return false
	}
	c.heldResults.Add(1)
	go func() {
		defer c.heldResults.Add(-1)
		err := posts.await(c.ctx)
		if err != nil && s.verdict == acked {
			s = messageFailureOf(err)
			if m.try == nil { // runTry reports the failure of a try
				c.reportFailure(m, err)
			}
		}
		m.settleNow(s)
	}()
	return true
}

// awaitHeldResults waits until the settlements of holdForPosts are made.
func (c *Client) awaitHeldResults() {
	awaitCondition(c.ctx, func() bool { return c.heldResults.Load() == 0 })
}
