package client

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// idPrefix is the length of the part that all correlation ids of one client share.
	// The client recognises a late reply by it, however old the request is.
	idPrefix = 13
	// maxResumed is the number of pending requests that the gateway registers per session.
	maxResumed = 16_384
	// cancelBatch is the number of stale registrations that the client cancels at once.
	cancelBatch = 64
	// maxCopied bounds the remembered copies whose original may still be in the backlog.
	// The original of a forgotten copy becomes a LateReply.
	maxCopied = 65_536
)

// requests matches replies to pending requests. A reply arrives as a delivery, and
// also as a copy outside the window; the earlier one answers the
// request. It is safe for concurrent use. Its lock is taken inside the receiver's.
type requests struct {
	notices *notices
	self    func() string // this principal's address
	prefix  string
	logOnce sync.Once

	mu       sync.Mutex
	waiting  map[string]pendingRequest // by correlation id
	copies   window                    // replies that a copy has delivered
	attached bool                      // a session has begun
	resume   bool                      // the session has not registered the waiting requests yet
	stale    map[string]struct{}       // ended requests that the gateway may still have registered
}

type pendingRequest struct {
	answer chan requestEnd // capacity 1
	began  time.Time
}

// requestEnd has the reply to a request, or else the reason why the request was dropped.
type requestEnd struct {
	reply      *Message
	dropReason string
}

func newRequests(n *notices, self func() string) *requests {
	return &requests{
		notices: n, self: self, prefix: uuid.NewString()[:idPrefix],
		waiting: make(map[string]pendingRequest), copies: newWindow(maxCopied), stale: make(map[string]struct{}),
	}
}

// open starts a request and returns its correlation id.
func (r *requests) open() (string, <-chan requestEnd) {
	id, answer := r.prefix+uuid.NewString()[idPrefix:], make(chan requestEnd, 1)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.waiting[id] = pendingRequest{answer, time.Now()}
	return id, answer
}

// close ends a request. A reply that the caller did not take is late.
func (r *requests) close(id string, answer <-chan requestEnd) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.end(id)
	select {
	case end := <-answer:
		if end.reply != nil {
			r.late(end.reply)
		}
	default:
	}
}

// end removes a waiting request and returns its channel, or nil. The lock is held.
func (r *requests) end(id string) chan<- requestEnd {
	p, ok := r.waiting[id]
	if ok {
		r.stale[id] = struct{}{}
	}
	delete(r.waiting, id)
	return p.answer
}

// claim takes a delivery that answers a request of this client, waiting or ended.
func (r *requests) claim(m *Message) bool {
	id := m.Metadata[CorrelationID]
	if !strings.HasPrefix(id, r.prefix) || m.Metadata[ReplyTo] != "" && m.Source == r.self() { // or it is a request to oneself
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if answer := r.end(id); answer != nil {
		answer <- requestEnd{reply: m}
	} else if _, v := r.copies.find(m.key); v == open {
		r.late(m)
	}
	return true
}

// copied takes the copy of a reply. If the request has ended, it ignores the copy: the
// original has arrived or will be a LateReply.
func (r *requests) copied(m *Message) {
	id := m.Metadata[CorrelationID]
	r.mu.Lock()
	defer r.mu.Unlock()
	if answer := r.end(id); answer != nil {
		r.copies.finish(m.key, acked)
		answer <- requestEnd{reply: m}
	}
	delete(r.stale, id)
}

// dropped ends a request that no receiver will answer.
func (r *requests) dropped(d *aetherv1.DroppedRequest) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if answer := r.end(d.GetCorrelationId()); answer != nil {
		answer <- requestEnd{dropReason: d.GetReason()}
	}
	delete(r.stale, d.GetCorrelationId())
}

// late reports a reply that no request takes. Without OnNotice it logs the first one,
// to the default logger if the client has none.
func (r *requests) late(m *Message) {
	if r.notices.call != nil {
		r.notices.put(LateReply{Message: m})
		return
	}
	r.logOnce.Do(func() {
		m.client.opts.failureLog().Warn("dropped a reply to a request that has ended; a request takes one reply, so stream with Call, or set OnNotice to get each LateReply",
			"source", m.Source, "message_id", m.ID)
	})
}

// attach begins a session, which has no registrations yet.
func (r *requests) attach() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.resume, r.attached = r.attached && len(r.waiting) > 0, true
	clear(r.stale)
}

// registrations returns the frame that updates the gateway's registrations, or nil if
// none is due.
func (r *requests) registrations() *aetherv1.UpstreamMessage {
	r.mu.Lock()
	defer r.mu.Unlock()
	resume := r.resume && len(r.waiting) > 0
	r.resume = false
	if !resume && len(r.stale) < cancelBatch {
		return nil
	}
	f := &aetherv1.AwaitReplies{}
	if resume {
		ids := slices.SortedFunc(maps.Keys(r.waiting), func(a, b string) int { return r.waiting[a].began.Compare(r.waiting[b].began) })
		f.Resume, f.AgeMs = ids[:min(len(ids), maxResumed)], elapsed(r.waiting[ids[0]].began).Milliseconds()
	}
	for id := range r.stale {
		if len(f.Cancel) == maxResumed {
			break
		}
		f.Cancel = append(f.Cancel, id)
		delete(r.stale, id)
	}
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_AwaitReplies{AwaitReplies: f}}
}
