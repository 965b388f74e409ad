package router

import (
	"context"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

// sharedBarrierEvery is the shortest time between the barrier records that clients' queries cause in one partition.
const sharedBarrierEvery = 50 * time.Millisecond

// DoneBefore returns a time in Unix milliseconds, before which each message that was stored for the session's
// exclusive addresses is finished. It is 0 while an inbox has yet to read its oldest unfinished message.
func (s *Subscription) DoneBefore(ctx context.Context) (int64, error) {
	doneBefore := s.r.nowMS()
	for _, in := range s.inboxes {
		ms, err := in.doneBefore(ctx)
		if err != nil {
			return 0, err
		}
		doneBefore = min(doneBefore, ms)
	}
	return doneBefore, nil
}

// doneBefore relies on the order of the log: a message gets its timestamp before it is stored, so the messages that
// were stored before that time have lower positions.
func (in *inbox) doneBefore(ctx context.Context) (int64, error) {
	asked := in.p.r.now()
	oldest, found := in.oldestUnfinished(math.MaxInt64)
	if !found {
		end, err := in.p.endAfter(ctx, asked)
		if err != nil {
			return 0, err
		}
		if oldest, found = in.oldestUnfinished(end); !found {
			return 0, nil
		}
		if oldest > end {
			return asked.UnixMilli(), nil
		}
	}
	return in.timestampAt(oldest)
}

// oldestUnfinished returns the position of the oldest message that is open or waits for a retry. If all messages up
// to end are finished, it returns a later position. found is false if the inbox has not read that far.
func (in *inbox) oldestUnfinished(end int64) (oldest int64, found bool) {
	// A nack stores the retry before it finishes the delivery, so this order cannot miss a message.
	done := in.watermark()
	oldest, found = done+1, done >= end
	for _, open := range in.Unfinished() {
		found = found || int64(open.Position) == oldest
	}
	for position := range in.retries.Pending() {
		if int64(position) <= oldest {
			oldest, found = int64(position), true
		}
	}
	return oldest, found
}

// stampedMessage is the position and the timestamp of a message.
type stampedMessage struct{ position, ms int64 }

// timestampAt remembers its last result, because a client asks repeatedly while one message holds it up.
func (in *inbox) timestampAt(position int64) (int64, error) {
	if last := in.lastStamped.Load(); last != nil && last.position == position {
		return last.ms, nil
	}
	fetcher := in.p.history.NewFetcher()
	v, err := fetcher.Fetch(in.topic, uint64(position))
	if err != nil {
		return 0, err
	}
	in.lastStamped.Store(&stampedMessage{position, v.TimestampMS})
	return v.TimestampMS, nil
}

// endAfter is [partition.end] for a time that has passed. Concurrent callers share a barrier record, so that clients
// cannot fill the log with them.
func (p *partition) endAfter(ctx context.Context, t time.Time) (int64, error) {
	for {
		var seq uint64
		var wait time.Duration
		written := true
		p.locked(func() {
			switch wait = sharedBarrierEvery - p.r.now().Sub(p.barrierAt); {
			case p.barrierAt.After(t):
				wait = 0
			case wait <= 0:
				written = p.writeBarrier()
			}
			seq = p.barrierSeq
		})
		switch {
		case !written:
			return 0, ErrUnready
		case wait <= 0:
			return p.awaitSeq(ctx, seq)
		case !delay.Sleep(ctx, wait):
			return 0, ctx.Err()
		}
	}
}
