package httpapi

import (
	"context"
	"iter"
	"sync"
	"time"

	"github.com/google/uuid"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Update is an event of a call.
type Update struct {
	Event *aetherv1.StoredEvent
	// Last marks the status with which the call has ended or waits for its caller. Such a status
	// without the mark has been superseded.
	Last bool
	// Links has the download URLs of the event's files, by id.
	Links map[string]string
	// Position is that of a live reader after the event.
	Position *aetherv1.LivePosition
	// QueueReason says why the call has not started; see [Caller.Stream].
	QueueReason string
}

const (
	// maxBatches is how many batches may be unread. Further events stay in the store.
	maxBatches = 2
	// A follower whose batch does not fit into its caller's memory subscribes again after memoryBackoff.
	// It fails after maxBackoffs without an event.
	memoryBackoff = 500 * time.Millisecond
	maxBackoffs   = 60
)

// charged is a batch with its cost, or the reason why it did not fit.
type charged struct {
	*aetherv1.TaskEventBatch
	cost int64
	full *wireerr.Error
}

// sink holds the batches of one subscription, and charges the request for them.
type sink struct {
	charge *charge
	// batches has room for one more than maxBatches, which ends the subscription with an error.
	batches chan charged

	mu     sync.Mutex
	closed bool // further batches are dropped
}

func (s *sink) Ready() bool { return len(s.batches) < maxBatches }

func (s *sink) Send(b *aetherv1.TaskEventBatch) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return
	}
	cost := s.charge.costOf(b.GetEvents()...)
	if full := s.charge.unread.Grow(cost); full != nil {
		s.closed = true
		s.batches <- charged{full: full}
		return
	}
	s.batches <- charged{TaskEventBatch: b, cost: cost}
}

// close ends the charge for the unread batches.
func (s *sink) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.closed = true; len(s.batches) > 0; {
		s.charge.unread.Adjust(-(<-s.batches).cost)
	}
}

// Follow yields a call's events after a seq, up to one that is Last. That one comes even if its seq
// is not after the given one. Follow fails when the credential ends or the gateway stops. live is as in
// [aetherv1.SubscribeTaskEvents].
func (c *Caller) Follow(ctx context.Context, id string, after uint64, live bool) iter.Seq2[Update, error] {
	return c.follow(ctx, &aetherv1.SubscribeTaskEvents{TaskId: id, AfterSeq: after, Live: live, Until: aetherv1.SubscribeTaskEvents_UNTIL_WAITING})
}

// FollowToEnd is [Caller.Follow] across the call's questions. Only the end is Last.
func (c *Caller) FollowToEnd(ctx context.Context, id string, after uint64, live bool) iter.Seq2[Update, error] {
	return c.follow(ctx, &aetherv1.SubscribeTaskEvents{TaskId: id, AfterSeq: after, Live: live})
}

// Stream is a live [Caller.Follow] from a position. It also yields updates without an event: one when the
// gateway has accepted the position, and one for each new QueueReason.
func (c *Caller) Stream(ctx context.Context, id string, from *aetherv1.LivePosition) iter.Seq2[Update, error] {
	return c.follow(ctx, &aetherv1.SubscribeTaskEvents{
		TaskId: id, AfterSeq: from.GetSeq(), Position: from, Live: true, ExplainQueue: true, Until: aetherv1.SubscribeTaskEvents_UNTIL_WAITING,
	})
}

func (c *Caller) follow(ctx context.Context, r *aetherv1.SubscribeTaskEvents) iter.Seq2[Update, error] {
	return func(yield func(Update, error) bool) {
		if !r.GetSkipOutput() {
			c.charge.streams.Store(true)
		}
		for backoffs := 0; ; backoffs++ {
			before, position := r.GetAfterSeq(), r.GetPosition()
			full, err := c.followOnce(ctx, r, c.completing(ctx, yield))
			if r.GetAfterSeq() != before || r.GetPosition() != position {
				backoffs = 0
			}
			if !full || backoffs == maxBackoffs {
				if err != nil {
					yield(Update{}, err)
				}
				return
			}
			if !delay.Sleep(ctx, memoryBackoff) { // the next subscription reports it
				backoffs = maxBackoffs - 1
			}
		}
	}
}

// followOnce yields the events of one subscription, and advances r past them. full reports that the
// error is a lack of memory, which may pass.
func (c *Caller) followOnce(ctx context.Context, r *aetherv1.SubscribeTaskEvents, yield func(Update, error) bool) (full bool, err error) {
	r.SubscriptionId = uuid.NewString()
	to := &sink{charge: c.charge, batches: make(chan charged, maxBatches+1)}
	defer to.close()
	defer c.s.Tasks.Queries.UnsubscribeEvents(c.task.Session, r.GetSubscriptionId())
	if err := c.subscribe(ctx, proto.CloneOf(r), to); err != nil {
		return false, err
	}
	if r.GetExplainQueue() {
		wanted := yield(Update{}, nil)
		if !wanted {
			return false, nil
		}
	}
	for {
		select {
		case <-c.ended:
			return false, c.why
		case <-ctx.Done():
			return false, wireerr.New(wireerr.Unavailable, "the request has ended").Because(context.Cause(ctx))
		case b := <-to.batches:
			if b.full != nil {
				return b.full.Code == wireerr.RateLimited, b.full
			}
			if why := c.check(); why != nil { // a removal also cancels the call, and that may arrive first
				return false, why
			}
			more := yieldBatch(b.TaskEventBatch, r, yield)
			if c.charge.unread.Adjust(-b.cost); !more {
				return false, nil
			}
			if b.GetEnd() == aetherv1.TaskEventBatch_END_ERROR {
				return false, wireerr.New(wireerr.Code(b.GetErrorCode()), "%s", b.GetErrorMessage())
			}
		}
	}
}

// yieldBatch advances r past a batch, and reports whether further ones are wanted.
func yieldBatch(b *aetherv1.TaskEventBatch, r *aetherv1.SubscribeTaskEvents, yield func(Update, error) bool) bool {
	if b.GetQueueReason() != "" && !yield(Update{QueueReason: b.GetQueueReason()}, nil) {
		return false
	}
	for _, e := range b.GetEvents() {
		r.AfterSeq, r.Position = e.GetSeq(), e.GetPosition()
		last := b.GetStatus() != nil && e.GetSeq() == b.GetStatus().GetSeq()
		if !last && !yield(Update{Event: e, Position: r.GetPosition()}, nil) {
			return false
		}
	}
	if b.GetStatus() != nil {
		yield(Update{Event: b.GetStatus(), Last: true, Position: r.GetPosition()}, nil)
	}
	return b.GetStatus() == nil
}

func (c *Caller) subscribe(ctx context.Context, r *aetherv1.SubscribeTaskEvents, to *sink) error {
	ctx, cancel := forStore(ctx)
	defer cancel()
	response, err := c.s.Tasks.Queries.SubscribeEvents(ctx, c.task, r, to)
	if t := response.GetTask(); err == nil && (!t.GetCall() || t.GetWorkspace() != c.workspace) {
		return wireerr.New(wireerr.NotFound, "there is no such task")
	}
	return asError(err)
}

// Wait is [Caller.Read] after the call has settled or the limit has passed. 0 means no limit.
func (c *Caller) Wait(ctx context.Context, id string, limit time.Duration) (*Call, error) {
	waiting, read := ctx, c.keepAnswer(id)
	if limit > 0 {
		var cancel context.CancelFunc
		waiting, cancel = context.WithTimeout(ctx, limit)
		defer cancel()
	}
	for _, err := range c.follow(waiting, &aetherv1.SubscribeTaskEvents{TaskId: id, SkipOutput: true, Until: aetherv1.SubscribeTaskEvents_UNTIL_WAITING}) {
		if err != nil && (waiting.Err() == nil || ctx.Err() != nil) {
			return nil, err
		}
	}
	return read(ctx, id)
}

// EndsAt reports whether a position is at the last stored event of a call.
func (c *Caller) EndsAt(ctx context.Context, id string, position *aetherv1.LivePosition) (bool, error) {
	if _, err := c.Outline(ctx, id); err != nil {
		return false, err
	}
	ctx, cancel := forStore(ctx)
	defer cancel()
	last, _, err := c.s.Events.LastTaskEvent(ctx, id, "")
	if err != nil {
		return false, errUnreadable(err)
	}
	// A database that has lost commits may have given the seq to another event.
	sameTime := position.GetAtMs() == 0 || position.GetAtMs() == last.At.UnixMilli()
	return uint64(last.Seq) == position.GetSeq() && sameTime, nil
}
