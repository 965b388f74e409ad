package client

import (
	"context"
	"strconv"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// calls tracks the requests other than sends that wait for a typed response, by request id. If the
// session ends first, a request fails with an unknown outcome, and [Client.persist] decides whether
// to retry it. It is safe for concurrent use, and holds one entry for each waiting caller.
type calls struct {
	mu      sync.Mutex
	waiting map[string]*waitingCall
	next    chan struct{} // closed when the next session begins
}

type waitingCall struct {
	link   *link
	answer chan *aetherv1.DownstreamMessage // capacity 1
	failed chan *Error                      // capacity 1
}

func newCalls() *calls {
	return &calls{waiting: make(map[string]*waitingCall), next: make(chan struct{})}
}

func (cs *calls) nextSession() <-chan struct{} {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	return cs.next
}

func (cs *calls) sessionBegan() {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	close(cs.next)
	cs.next = make(chan struct{})
}

func (cs *calls) open(id string, l *link) *waitingCall {
	w := &waitingCall{link: l, answer: make(chan *aetherv1.DownstreamMessage, 1), failed: make(chan *Error, 1)}
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.waiting[id] = w
	return w
}

func (cs *calls) close(id string) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	delete(cs.waiting, id)
}

func (cs *calls) find(id string) *waitingCall {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	return cs.waiting[id]
}

// answered hands an answer to the call that waits for it, and reports whether
// there is one.
func (cs *calls) answered(id string, frame *aetherv1.DownstreamMessage) bool {
	w := cs.find(id)
	if w == nil {
		return false
	}
	select {
	case w.answer <- frame:
	default: // a second one
	}
	return true
}

// refused hands an error to the request that waits for a response, and reports whether there is one.
func (cs *calls) refused(id string, e *Error) bool {
	w := cs.find(id)
	if w == nil {
		return false
	}
	select {
	case w.failed <- e:
	default:
	}
	return true
}

// detach fails the open requests of a session.
func (cs *calls) detach(l *link) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	for _, w := range cs.waiting {
		if w.link == l {
			select {
			case w.failed <- &Error{Code: CodeUnknownOutcome, Message: "the session ended before the response arrived", Retryable: true}:
			default:
			}
		}
	}
}

// frameSender writes or queues a frame in one session.
type frameSender func(context.Context, *aetherv1.UpstreamMessage) error

// explainFor is how long the error that explains a failed answer may take to
// follow on it.
const explainFor = time.Second

// call sends a request in the current session, and waits for its response. It fails between two sessions.
func (c *Client) call(ctx context.Context, make func(id string) *aetherv1.UpstreamMessage, failed func(*aetherv1.DownstreamMessage) bool) (*aetherv1.DownstreamMessage, error) {
	l, err := c.connected()
	if err != nil {
		return nil, err
	}
	answer, e := l.call(ctx, l.sendFrame, make, failed)
	if e != nil {
		return nil, e
	}
	return answer, nil
}

// call sends the request that make builds for an id, and waits for its response. A response for
// which failed is true is followed by an error frame with the reason.
func (l *link) call(ctx context.Context, send frameSender, make func(id string) *aetherv1.UpstreamMessage, failed func(*aetherv1.DownstreamMessage) bool) (*aetherv1.DownstreamMessage, *Error) {
	c := l.c
	id := "c" + strconv.FormatUint(c.requestSeq.Add(1), 36)
	w := c.calls.open(id, l)
	defer c.calls.close(id)
	if err := send(ctx, make(id)); err != nil {
		if e := asError(err); e.notStored || e.Code == CodeGaveUp {
			return nil, e
		}
		// The stream is broken, perhaps after the frame has left. The receive loop
		// ends the session.
	}
	var explained <-chan time.Time
	for {
		select {
		case frame := <-w.answer:
			if failed == nil || !failed(frame) {
				return frame, nil
			}
			timer := time.NewTimer(explainFor)
			defer timer.Stop()
			explained = timer.C
		case e := <-w.failed:
			return nil, e
		case <-explained:
			return nil, &Error{Code: CodeInternal, Message: "the gateway reported a failure without a reason"}
		case <-l.ctx.Done():
			// The response may have been among the session's last frames.
			select {
			case frame := <-w.answer:
				if failed == nil || !failed(frame) {
					return frame, nil
				}
			case e := <-w.failed:
				return nil, e
			default:
			}
			return nil, &Error{Code: CodeUnknownOutcome, Message: "the session ended before the response arrived", Retryable: true}
		case <-ctx.Done():
			return nil, &Error{Code: CodeUnknownOutcome, Message: "no response: " + ctx.Err().Error(), Retryable: true, cause: ctx.Err()}
		}
	}
}
