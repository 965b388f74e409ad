package front

import (
	"context"
	"iter"
	"time"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wireerr"
)

// Update is an event of a call.
type Update struct {
	Event *aetherv1.StoredEvent
	// Last marks the status with which the call has ended or waits for its caller. Such a status
	// without the mark has been superseded.
	Last bool
}

// sink holds the batches of one subscription. While maxBatches are unread, further events stay in
// the store. The channel has room for one more, which ends the subscription with an error.
type sink chan *aetherv1.TaskEventBatch

const maxBatches = 2

func (s sink) Ready() bool { return len(s) < maxBatches }

func (s sink) Send(b *aetherv1.TaskEventBatch) { s <- b }

// Follow yields a call's events after a seq, up to one that is Last. That one comes even if its seq
// is not after the given one. Follow fails when the credential ends or the gateway stops.
func (c *Caller) Follow(ctx context.Context, id string, after uint64) iter.Seq2[Update, error] {
	return c.follow(ctx, &aetherv1.SubscribeTaskEvents{TaskId: id, AfterSeq: after})
}

func (c *Caller) follow(ctx context.Context, r *aetherv1.SubscribeTaskEvents) iter.Seq2[Update, error] {
	return func(yield func(Update, error) bool) {
		r.SubscriptionId, r.Until = uuid.NewString(), aetherv1.SubscribeTaskEvents_UNTIL_WAITING
		batches := make(sink, maxBatches+1)
		defer c.s.Tasks.UnsubscribeEvents(c.task.Session, r.GetSubscriptionId())
		err := c.subscribe(ctx, r, batches)
		for err == nil {
			select {
			case <-c.ended:
				err = c.why
			case <-ctx.Done():
				err = wireerr.New(wireerr.Unavailable, "the request has ended").Because(context.Cause(ctx))
			case b := <-batches:
				for _, e := range b.GetEvents() {
					if e.GetSeq() != b.GetStatus().GetSeq() && !yield(Update{Event: e}, nil) {
						return
					}
				}
				if b.GetStatus() != nil {
					yield(Update{Event: b.GetStatus(), Last: true}, nil)
					return
				}
				if b.GetEnd() == aetherv1.TaskEventBatch_END_ERROR {
					err = wireerr.New(wireerr.Code(b.GetErrorCode()), "%s", b.GetErrorMessage())
				}
			}
		}
		yield(Update{}, err)
	}
}

func (c *Caller) subscribe(ctx context.Context, r *aetherv1.SubscribeTaskEvents, to sink) error {
	ctx, cancel := forStore(ctx)
	defer cancel()
	response, err := c.s.Tasks.SubscribeEvents(ctx, c.task, r, to)
	if t := response.GetTask(); err == nil && (!t.GetCall() || t.GetWorkspace() != c.workspace) {
		return wireerr.New(wireerr.NotFound, "there is no such task")
	}
	return asError(err)
}

// Wait is [Caller.Read] after the call has settled or the limit has passed. 0 means no limit.
func (c *Caller) Wait(ctx context.Context, id string, limit time.Duration) (*Call, error) {
	waiting := ctx
	if limit > 0 {
		var cancel context.CancelFunc
		waiting, cancel = context.WithTimeout(ctx, limit)
		defer cancel()
	}
	for _, err := range c.follow(waiting, &aetherv1.SubscribeTaskEvents{TaskId: id, SkipOutput: true}) {
		if err != nil && (waiting.Err() == nil || ctx.Err() != nil) {
			return nil, err
		}
	}
	return c.Read(ctx, id)
}
