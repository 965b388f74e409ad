package client

import (
	"cmp"
	"context"
	"strconv"
	"strings"
	"sync"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// feedBytes is how much a subscription may send before the program has read it.
	feedBytes = 1 << 20
	// feedPrefix distinguishes the SDK's subscriptions from those made with [Client.SendFrame].
	feedPrefix = "sdk-"
)

// feed buffers the batches of one subscription to task events. The gateway ends the
// subscription after feedBytes, which bounds the buffer.
type feed struct {
	id      string
	link    *link
	last    *aetherv1.TaskEventBatch   // guarded by feeds.mu
	batches []*aetherv1.TaskEventBatch // guarded by feeds.mu
	ready   chan struct{}              // capacity 1
}

// feeds are a client's subscriptions to task events, by id.
type feeds struct {
	mu sync.Mutex
	by map[string]*feed
	// unknown has the reasons of unknown targets that were logged; it is emptied at maxUnknown.
	unknown map[string]bool
}

func (fs *feeds) open(l *link) *feed {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	return fs.add(l)
}

// add needs the lock.
func (fs *feeds) add(l *link) *feed {
	if fs.by == nil {
		fs.by = map[string]*feed{}
	}
	f := &feed{id: feedPrefix + strconv.FormatUint(l.c.requestSeq.Add(1), 36), link: l, ready: make(chan struct{}, 1)}
	fs.by[f.id] = f
	return f
}

// close forgets a feed, which may be nil. It reports whether the subscription may still run.
func (fs *feeds) close(f *feed) bool {
	if f == nil {
		return false
	}
	fs.mu.Lock()
	defer fs.mu.Unlock()
	delete(fs.by, f.id)
	return f.last.GetEnd() == aetherv1.TaskEventBatch_END_UNSPECIFIED
}

// cancel closes a feed and ends its subscription.
func (fs *feeds) cancel(f *feed) {
	if fs.close(f) {
		go f.link.unsubscribe(f.id)
	}
}

// put buffers a batch, and reports false if its subscription is unknown.
func (fs *feeds) put(b *aetherv1.TaskEventBatch) bool {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	f := fs.by[b.GetSubscriptionId()]
	if f != nil {
		f.batches, f.last = append(f.batches, b), b
		signalOnce(f.ready)
	}
	return f != nil
}

func (fs *feeds) take(f *feed) []*aetherv1.TaskEventBatch {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	batches := f.batches
	f.batches = nil
	return batches
}

// signalOnce fills a channel of capacity 1, unless it is full.
func signalOnce(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// eventBatch passes a batch to its reader. It does not block.
func (l *link) eventBatch(b *aetherv1.TaskEventBatch, frame *aetherv1.DownstreamMessage) {
	switch id := b.GetSubscriptionId(); {
	case l.c.feeds.put(b):
	case !strings.HasPrefix(id, feedPrefix):
		l.c.notices.put(Frame{Frame: frame})
	case b.GetEnd() == aetherv1.TaskEventBatch_END_UNSPECIFIED: // its reader left before the response
		go l.unsubscribe(id)
	}
}

// unsubscribe returns when the frame is written or the session has ended.
func (l *link) unsubscribe(id string) {
	_ = l.sendFrame(l.ctx, &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_UnsubscribeTaskEvents{ // subscriptions end with the session
		UnsubscribeTaskEvents: &aetherv1.UnsubscribeTaskEvents{SubscriptionId: id},
	}})
}

// eventMark identifies a stored event, so that the gateway can tell whether the database has lost it.
type eventMark struct {
	seq  uint64
	atMS int64
}

// timeOf returns the time of an event if it is the marked one, and otherwise 0.
func (m eventMark) timeOf(seq uint64) int64 {
	if seq != m.seq {
		return 0
	}
	return m.atMS
}

// readEvents yields the events of the call after a seq, and returns the status with which
// the call ended or waits. Both results are nil if yield stopped it.
func (a *Answer) readEvents(ctx context.Context, after uint64, yield func(AnswerEvent) bool) (*aetherv1.StoredEvent, error) {
	for stopped := false; !stopped; {
		var unfetched error
		end, err := a.readFeed(ctx, after, func(e *aetherv1.StoredEvent) bool {
			var event AnswerEvent
			if event, unfetched = (transfers{c: a.c, endUser: a.endUser}).event(ctx, e); unfetched != nil {
				return false
			}
			after, a.position = cmp.Or(e.GetSeq(), after), e.GetPosition()
			if e.GetSeq() != 0 {
				a.passed = eventMark{e.GetSeq(), e.GetAtMs()}
			}
			stopped = !yield(event)
			return !stopped
		})
		switch err = cmp.Or(unfetched, err); {
		case err != nil:
			return nil, err
		case end.GetStatus() != nil:
			return end.GetStatus(), nil
		case end.GetEnd() == aetherv1.TaskEventBatch_END_ERROR:
			return nil, &Error{Code: Code(end.GetErrorCode()), Message: end.GetErrorMessage()}
		}
	}
	return nil, nil
}

// subscribe returns a feed of the events after a seq. The caller cancels it, also after an error.
func (a *Answer) subscribe(ctx context.Context, after uint64) (f *feed, err error) {
	if ctx.Err() == nil {
		if f = a.takeEarly(); f != nil {
			return f, nil
		}
	}
	c := a.c
	var id string
	// Each try has a subscription of its own, so that no event arrives twice.
	trying := func(l *link) {
		c.feeds.close(f)
		f = c.feeds.open(l)
		id = f.id
	}
	_, err = c.persist(ctx, query{
		frame: func(request string) *aetherv1.UpstreamMessage {
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_SubscribeTaskEvents{SubscribeTaskEvents: &aetherv1.SubscribeTaskEvents{
				RequestId: request, SubscriptionId: id, TaskId: a.ID, AfterSeq: after, Until: aetherv1.SubscribeTaskEvents_UNTIL_WAITING,
				MaxBytes: feedBytes, OmitTask: true, EndUser: a.endUser, Live: a.live, Position: a.position,
				AfterAtMs: a.passed.timeOf(after), ExplainQueue: true,
			}}}
		},
		trying: trying, idempotent: always, patient: true, extension: callExtension(a.endUser != ""),
	})
	return f, err
}

// readFeed reads one subscription and returns its last batch. That is nil if the
// session ended or yield stopped it.
func (a *Answer) readFeed(ctx context.Context, after uint64, yield func(*aetherv1.StoredEvent) bool) (*aetherv1.TaskEventBatch, error) {
	f, err := a.subscribe(ctx, after)
	defer a.c.feeds.cancel(f)
	for err == nil {
		select {
		case <-f.ready:
		case <-f.link.ctx.Done():
			return nil, nil
		case <-ctx.Done():
			return nil, gaveUp("the answer has not ended", ctx.Err())
		}
		for _, b := range a.c.feeds.take(f) {
			a.noteQueueReason(b)
			for _, e := range b.GetEvents() {
				if !yield(e) {
					return nil, nil
				}
			}
			if b.GetEnd() != aetherv1.TaskEventBatch_END_UNSPECIFIED {
				return b, nil
			}
		}
	}
	return nil, err
}
