package client

import (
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

// add registers a feed. The caller holds the lock.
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

// batchReader reads the events of a call across subscriptions and sessions. It belongs to one goroutine.
type batchReader struct {
	answer *Answer
	id     string
	// storedOnly makes the next subscription end when it has sent the stored events.
	storedOnly bool
	// skipOutput makes it omit text and data.
	skipOutput bool

	// The last event that next has returned.
	after    uint64
	passed   eventMark
	position *aetherv1.LivePosition

	feed  *feed
	taken []*aetherv1.TaskEventBatch
}

// batches returns a reader of the events after a seq, of this call or of one that has replaced it. The
// caller closes it.
func (a *Answer) batches(id string, after uint64) *batchReader {
	return &batchReader{answer: a, id: id, after: after, passed: a.passed, position: a.position}
}

// close ends the subscription. r may be nil.
func (r *batchReader) close() {
	if r != nil {
		r.answer.c.feeds.cancel(r.feed)
		r.feed = nil
	}
}

// next returns a batch, which may be empty. The last has the status with which the call ended or waits.
func (r *batchReader) next(ctx context.Context) (*aetherv1.TaskEventBatch, error) {
	for len(r.taken) == 0 {
		err := r.receive(ctx)
		if err != nil {
			return nil, err
		}
	}
	b := r.taken[0]
	r.taken = r.taken[1:]
	r.answer.noteQueueReason(b)
	for _, e := range b.GetEvents() {
		r.position = e.GetPosition()
		if e.GetSeq() != 0 {
			r.after, r.passed = e.GetSeq(), eventMark{e.GetSeq(), e.GetAtMs()}
		}
	}
	if b.GetEnd() != aetherv1.TaskEventBatch_END_UNSPECIFIED {
		r.close()
	}
	if b.GetEnd() == aetherv1.TaskEventBatch_END_ERROR {
		return nil, &Error{Code: Code(b.GetErrorCode()), Message: b.GetErrorMessage()}
	}
	return b, nil
}

// receive waits for batches, or for the end of the session.
func (r *batchReader) receive(ctx context.Context) error {
	if r.feed == nil {
		err := r.subscribe(ctx)
		if err != nil {
			return err
		}
	}
	select {
	case <-r.feed.ready:
		r.taken = r.answer.c.feeds.take(r.feed)
	case <-r.feed.link.ctx.Done():
		r.close()
	case <-ctx.Done():
		return gaveUp("the answer has not ended", ctx.Err())
	}
	return nil
}

func (r *batchReader) subscribe(ctx context.Context) error {
	a, c := r.answer, r.answer.c
	if ctx.Err() == nil {
		r.feed = a.takeEarly()
	}
	if r.feed != nil {
		return nil
	}
	until := aetherv1.SubscribeTaskEvents_UNTIL_WAITING
	if r.storedOnly {
		until = aetherv1.SubscribeTaskEvents_UNTIL_STORED
	}
	var id string
	// Each try has a subscription of its own, so that no event arrives twice.
	trying := func(l *link) {
		c.feeds.close(r.feed)
		r.feed = c.feeds.open(l)
		id = r.feed.id
	}
	_, err := c.persist(ctx, query{
		frame: func(request string) *aetherv1.UpstreamMessage {
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_SubscribeTaskEvents{SubscribeTaskEvents: &aetherv1.SubscribeTaskEvents{
				RequestId: request, SubscriptionId: id, TaskId: r.id, AfterSeq: r.after, Until: until,
				MaxBytes: feedBytes, OmitTask: true, EndUser: a.endUser, Live: a.live, Position: r.position,
				AfterAtMs: r.passed.timeOf(r.after), ExplainQueue: true, SkipOutput: r.skipOutput,
			}}}
		},
		trying: trying, idempotent: true, patient: true, concurrent: true,
	})
	return err
}
