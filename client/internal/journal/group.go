package journal

import (
	"context"
	"hash/crc32"
	"time"
)

// All runs a branch for each name, and returns when all have ended. The names are sorted.
func (r *Run) All(names []string, body func(name string) error) {
	r.group(r.currentBranch(), names, body, func(string, error) {})
}

// First is All, but it stores which branch ends first, and then calls stop, which must not block.
func (r *Run) First(names []string, body func(name string) error, stop func(winner string)) (winner string, err error) {
	b := r.currentBranch()
	decision := &Operation{Type: race, Name: Digest(names...)}
	decision.onEnd = func() { stop(string(decision.result.GetData())) }
	r.update(func() { r.begin(context.Background(), b, decision) })
	r.group(b, names, body, func(name string, err error) {
		if decision.result == nil && decision.phase != handed {
			decision.result = &Result{Data: []byte(name), Failed: err != nil} // without a time, it precedes other results
		}
	})
	r.update(func() { r.block(decision) })
	result, err := r.await(decision)
	return string(result.GetData()), err
}

// Limit runs body with a context that ends when a stored timer is due.
func (r *Run) Limit(ctx context.Context, key string, durationMS int64, body func(context.Context)) {
	r.limit(ctx, &Operation{Type: Timeout, Name: key, DurationMS: durationMS}, body)
}

func (r *Run) limit(ctx context.Context, timer *Operation, body func(context.Context)) {
	b := r.currentBranch()
	limited, expire := context.WithCancelCause(ctx)
	defer expire(nil)
	needed, met := context.WithCancel(context.Background())
	timer.onEnd = func() { expire(context.DeadlineExceeded) }
	r.yieldTimer(b, timer)
	r.update(func() { r.begin(needed, b, timer) })
	defer func() {
		r.update(func() {
			met()
			r.block(timer)
		})
		_, _ = r.await(timer) // the operations of body have had their own outcomes
	}()
	body(limited)
}

// group starts each branch when the one before it has blocked, so that they begin in the same order in
// each run. ended runs under the lock. The lock is not held.
func (r *Run) group(parent *branch, names []string, body func(string) error, ended func(string, error)) {
	bs := &r.branches
	left, allEnded := len(names)+1, make(chan struct{})
	leave := func(b *branch) {
		bs.pause(b)
		left--
		if left == 0 {
			bs.resume(parent)
			parent.since = time.Now()
			close(allEnded)
		}
	}
	for _, name := range names {
		paused := make(chan struct{})
		b := &branch{parent: parent, cause: parent.cause, since: parent.since, paused: paused}
		if b.cause != strayCause {
			b.cause = crc32.Update(parent.cause, crc32.IEEETable, []byte("/"+name))
		}
		r.update(func() {
			bs.add(b)
			bs.starting++
		})
		go func() {
			id := goroutineID()
			r.update(func() { bs.byID[id] = b })
			err := ErrInterrupted // body may call runtime.Goexit
			defer r.update(func() {
				delete(bs.byID, id)
				ended(name, err)
				leave(b)
			})
			err = body(name)
		}()
		select {
		case <-paused:
		case <-time.After(branchReaction):
		}
	}
	r.update(func() {
		bs.starting -= len(names)
		leave(parent)
	})
	<-allEnded
	r.update(func() { bs.woke(parent) })
}
