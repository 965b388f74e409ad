package deadletter

import (
	"cmp"
	"context"
	"iter"
	"math"
	"time"
	"unique"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// readIdle bounds the wait for each record, for a caller without an earlier deadline.
const readIdle = time.Minute

// admit waits for the running operation. Unless it fails, the caller calls done.
func (q *Queue) admit(ctx context.Context) (done func(), err error) {
	if !q.exists() {
		return nil, ErrNoQueue
	}
	select {
	case q.operation <- struct{}{}:
		return func() { <-q.operation }, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// reread makes [Queue.begin] update the index in any case, as an operation that changes the queue must.
const reread time.Duration = math.MinInt64

// begin waits for the running operation, updates the index unless it is younger than stale, and
// returns the end of the queue. The age counts from the call, so callers that wait together share
// one update. Unless begin fails, the caller calls done.
func (q *Queue) begin(ctx context.Context, stale time.Duration) (end uint64, done func(), err error) {
	called := q.o.Now()
	if done, err = q.admit(ctx); err != nil {
		return 0, nil, err
	}
	if now := q.o.Now(); called.Sub(q.index.readAt) >= stale {
		if err := q.refresh(ctx); err != nil {
			done()
			return 0, nil, err
		}
		q.index.readAt = now
	}
	return q.index.read, done, nil
}

// refresh adds the new records to the index.
func (q *Queue) refresh(ctx context.Context) error {
	barrierMS := q.o.Now().UnixMilli()
	end, err := q.findEnd(ctx)
	if err != nil {
		return err
	}
	x := &q.index
	if x.hasRead() {
		intact := false
		err = q.read(ctx, x.last.position, end.position, func(position uint64, e *aetherv1.MessageEnvelope) bool {
			intact = stampOf(position, e) == x.last
			return false
		})
		if err == nil && !intact {
			err = q.resume(ctx)
		}
		if err != nil {
			return err
		}
	}
	err = q.read(ctx, x.read, end.position, func(position uint64, e *aetherv1.MessageEnvelope) bool {
		if s, ok := spanOf(e); ok && s.first < position {
			s.last = min(s.last, position-1) // a tombstone hides only earlier records
			x.applyTombstone(s, q.o.MaxIndexed/4)
		} else if e.GetKind() == aetherv1.MessageEnvelope_KIND_DEAD_LETTER {
			x.add(position, e, q.o.MaxIndexed)
		}
		x.read, x.last = position+1, stampOf(position, e)
		return true
	})
	if err == nil {
		x.read, x.last, x.barrierMS = end.position, end, barrierMS
	}
	return err
}

// resume prepares the index for a stream that lacks the last record that was read. If the stream has lost its end or
// was recreated, the index starts again. If retention has removed the record, the indexed dead letters are gone too.
// The index keeps them for now, because a tombstone that is still unread may show that they are no loss.
func (q *Queue) resume(ctx context.Context) error {
	first, err := q.firstPosition(ctx)
	if err != nil {
		return err
	}
	x := &q.index
	if first <= x.last.position {
		*x = index{}
		return nil
	}
	nextEntry := uint64(streams.At(streams.Position(x.last.position).Offset()+1, 0))
	if unread := max(nextEntry, x.read); unread < first {
		// Retention has also removed records that were never read. They count as one dead letter.
		q.noteLost(indexed{position: unread, atMS: x.barrierMS, workspace: unique.Make("")}, first)
	}
	x.read, x.former = first, nil
	x.removed.forgetBelow(first)
	return nil
}

// firstPosition returns the position before which retention has removed all records.
func (q *Queue) firstPosition(ctx context.Context) (uint64, error) {
	oldest, err := q.o.Driver.First(ctx, q.o.Partition)
	return uint64(streams.At(oldest.Offset, 0)), err
}

// remove writes a tombstone and waits until it is stored.
func (q *Queue) remove(ctx context.Context, s span) error {
	q.index.readAt = time.Time{}
	outcomes := make(chan streams.Outcome, 2) // Unknown, then Stored
	_, err := q.writeControl(s.metadata(), func(o streams.Outcome) { outcomes <- o })
	if err != nil {
		return err
	}
	for {
		select {
		case o := <-outcomes:
			switch o {
			case streams.Stored:
				return nil
			case streams.NotStored:
				return errUnavailable
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// End writes a barrier record and returns its position.
func (q *Queue) End(ctx context.Context) (int64, error) {
	end, err := q.findEnd(ctx)
	return int64(end.position), err
}

// findEnd writes a barrier record and returns it (delivery rule M1).
func (q *Queue) findEnd(ctx context.Context) (end stamp, err error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var seq uint64
	reading := q.reading(streams.Next())
	reading.Opened = func() (err error) {
		seq, err = q.writeControl(nil, func(o streams.Outcome) {
			if o == streams.NotStored {
				cancel(errUnavailable)
			}
		})
		return err
	}
	err = reading.Each(ctx, func(e streams.Entry) bool {
		var v envelope.View
		for it := streams.Open(e.Data); it.Next(); {
			if v.Parse(it.Bytes()) == nil && v.Origin == q.o.Origin && v.Seq >= seq {
				end = stamp{uint64(streams.At(e.Offset, it.Index())), v.Origin, v.Seq}
				return false
			}
		}
		return true
	})
	if err != nil {
		return stamp{}, cmp.Or(context.Cause(ctx), err)
	}
	return end, nil
}

func (q *Queue) reading(from streams.Start) streams.Reading {
	return streams.Reading{Driver: q.o.Driver, Partition: q.o.Partition, From: from, Idle: readIdle}
}

// read passes the envelopes from a position up to end, exclusive, to visit until that returns false.
func (q *Queue) read(ctx context.Context, from, end uint64, visit func(uint64, *aetherv1.MessageEnvelope) bool) error {
	if from >= end {
		return nil
	}
	return q.reading(streams.From(streams.Position(from).Offset())).Each(ctx, func(e streams.Entry) bool {
		for position, m := range records(e, from) {
			if position >= end || !visit(position, m) {
				return false
			}
		}
		return true
	})
}

// records returns the envelopes of an entry from a position on. It skips those that cannot be decoded.
func records(e streams.Entry, from uint64) iter.Seq2[uint64, *aetherv1.MessageEnvelope] {
	return func(yield func(uint64, *aetherv1.MessageEnvelope) bool) {
		for it := streams.Open(e.Data); it.Next(); {
			position := uint64(streams.At(e.Offset, it.Index()))
			m := new(aetherv1.MessageEnvelope)
			if position < from || proto.Unmarshal(it.Bytes(), m) != nil {
				continue
			}
			if !yield(position, m) {
				return
			}
		}
	}
}
