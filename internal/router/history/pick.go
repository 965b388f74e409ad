package history

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// pickLinger is how long the picker keeps its connection after a request, and pickTimeout how long it waits for an entry.
	pickLinger, pickTimeout = 2 * time.Second, 5 * time.Second
	// pickAttempts allows for a lingering connection that has broken.
	pickAttempts = 2
)

// pickRequest asks for one entry. result has room for the answer.
type pickRequest struct {
	offset uint64
	result chan picked
}

type picked struct {
	entry streams.Entry
	err   error
}

// Entry reads the entry at an offset, from the cache or over a connection that all callers share. It returns
// [ErrGone] only if the log has shown that it lacks the entry.
func (l *Log) Entry(ctx context.Context, offset uint64) (e streams.Entry, err error) {
	l.o.Lock.Lock()
	e, cached := l.o.Cache.entry(offset)
	tail := *l.o.TailAt
	l.o.Lock.Unlock()
	if cached {
		return e, nil
	}
	if EndOf(offset) < l.First() {
		return e, ErrGone
	}
	denials := 0
	for range pickAttempts {
		var shared bool
		e, shared, err = l.pick(ctx, offset)
		denied := errors.Is(err, streams.ErrNoEntry)
		if err == nil || ctx.Err() != nil || !shared && !denied {
			return e, err
		}
		if denied {
			if l.removed(ctx, offset) {
				return e, ErrGone
			}
			denials++
		}
	}
	// A connection that breaks can skip entries, so one denial proves nothing.
	if denials == pickAttempts && EndOf(offset) <= tail {
		return e, ErrGone
	}
	return e, err
}

// pick gets an entry from the log's picker, which it starts if none runs. shared reports that one did.
func (l *Log) pick(ctx context.Context, offset uint64) (e streams.Entry, shared bool, err error) {
	request := pickRequest{offset, make(chan picked, 1)}
	select {
	case l.picks <- request:
		shared = true
	case l.picking <- struct{}{}:
		started := l.o.Spawn(func(ctx context.Context) { l.runPicker(ctx, request) })
		if !started {
			<-l.picking
			return e, false, streams.ErrClosed
		}
	case <-ctx.Done():
	}
	select {
	case result := <-request.result:
		return result.entry, shared, result.err
	case <-ctx.Done():
		return e, shared, ctx.Err()
	}
}

// runPicker serves a request, and those that follow it soon. It ends at a rewind, because it may have read ahead.
func (l *Log) runPicker(ctx context.Context, request pickRequest) {
	defer func() { <-l.picking }()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	hung := time.AfterFunc(pickTimeout, func() { cancel(ErrIdle) })
	defer hung.Stop()
	rewinds, answered := l.rewinds.Load(), false
	err := l.o.Driver.Pick(ctx, l.o.Partition, request.offset, func(e streams.Entry) (next uint64, more bool) {
		hung.Stop()
		request.result <- picked{entry: e}
		select {
		case request = <-l.picks:
			hung.Reset(pickTimeout)
			return request.offset, l.rewinds.Load() == rewinds
		case <-time.After(pickLinger):
		case <-ctx.Done():
		}
		answered = true
		return 0, false
	})
	if !answered {
		request.result <- picked{err: cmp.Or(context.Cause(ctx), err, errRewound)}
	}
}
