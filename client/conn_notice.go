package client

import (
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Notice is an event for [Options.OnNotice]: one of the types below. New types may be
// added; ignore unknown ones.
type Notice interface{ notice() }

type (
	// Connected: a session started. No Disconnected precedes it if the client
	// reconnected only to replace an expired token from its TokenSource.
	Connected struct{ Session Session }

	// Disconnected: the connection broke. With Final the failure is permanent and
	// [Client.Err] returns it; otherwise the client is reconnecting.
	Disconnected struct {
		Err   error
		Final bool
	}

	// Gap: messages to Topic were lost. Notices and messages are delivered
	// concurrently, so the handler may get the next message before this notice.
	Gap struct {
		Topic   string // "" if it affects several
		Reason  string // "retention", "lagged", "recreated", "damaged", "reconnected"; "local" if this client was too slow
		Dropped uint64 // the number of lost messages; 0 if unknown
	}

	// Refused: the gateway rejected a Post, a raw frame or an acknowledgement. For a
	// Post, Err.To is the address and Err.MessageID the id that Post returned, if
	// the gateway reported them.
	Refused struct{ Err *Error }

	// CredentialExpiring: the gateway announced that the session ends At, unless
	// the credential is renewed. A client with a TokenSource renews it
	// automatically. Not all gateways announce it.
	CredentialExpiring struct{ At time.Time }

	// HandlerFailed: a handler returned an error or panicked.
	HandlerFailed struct {
		Message *Message
		Err     error
	}

	// DeadLettered: the gateway dead-lettered a message that this client sent. Only
	// a sender that is connected at that moment receives the notice.
	DeadLettered struct {
		MessageID string
		Topic     string // the address that the message was sent to
		Reason    string // "rejected", "unfinished" or "crashed"
		Attempts  int
		LastError string // the reason of the last nack
		FailedBy  string // the consumer that failed last
	}

	// LateReply: a reply to a [Client.Request] that has already ended. The client
	// acknowledges it and does not pass it to the handler.
	LateReply struct{ Message *Message }

	// Frame: a raw frame without a typed notice, such as a response to
	// [Client.SendFrame].
	Frame struct{ Frame *aetherv1.DownstreamMessage }

	// Missed: Count notices were dropped before the next one, because OnNotice was
	// too slow.
	Missed struct{ Count int }
)

// String includes the message id, if it is known.
func (r Refused) String() string {
	if r.Err == nil || r.Err.MessageID == "" {
		return fmt.Sprint(r.Err)
	}
	return fmt.Sprintf("%v (message id %s)", r.Err, r.Err.MessageID)
}

func (Connected) notice()          {}
func (Disconnected) notice()       {}
func (Gap) notice()                {}
func (Refused) notice()            {}
func (CredentialExpiring) notice() {}
func (HandlerFailed) notice()      {}
func (DeadLettered) notice()       {}
func (LateReply) notice()          {}
func (Frame) notice()              {}
func (Missed) notice()             {}

const maxNotices = 1024

// notices hands notices to OnNotice in order, from its own goroutine, so that
// user code never stops the receive loop. Bounded: the oldest are dropped and
// counted.
type notices struct {
	call func(Notice)
	wake chan struct{} // capacity 1
	done chan struct{} // closed: run has delivered the last notice

	withholdsTasks atomic.Bool // the program is stopping, and must not begin another task

	mu     sync.Mutex
	queue  []Notice
	missed int

	log   *slog.Logger
	taken []Notice // left the queue, and not yet delivered; only run uses it
}

func newNotices(call func(Notice), log *slog.Logger) *notices {
	return &notices{call: call, log: log, wake: make(chan struct{}, 1), done: make(chan struct{})}
}

func (n *notices) put(x Notice) {
	if n.call == nil {
		// A slow receiver of broadcasts, which are not kept for it, would flood the log.
		if gap, ok := x.(Gap); ok && gap.Reason != "lagged" && gap.Reason != "local" {
			n.log.Warn("stored messages may have been lost; set OnNotice to handle each Gap", "topic", gap.Topic, "reason", gap.Reason)
		}
		if refused, ok := x.(Refused); ok && refused.Err.MessageID != "" {
			n.log.Warn("a message has failed; set OnNotice to handle each Refused", "error", refused.Err)
		}
		return
	}
	n.mu.Lock()
	if len(n.queue) >= maxNotices {
		n.queue[0] = nil
		n.queue = n.queue[1:]
		n.missed++
	}
	n.queue = append(n.queue, x)
	n.mu.Unlock()
	select {
	case n.wake <- struct{}{}:
	default:
	}
}

// run calls OnNotice until stop is closed and all earlier notices are delivered. If OnNotice ends
// the goroutine, a new one continues with the next notice.
func (n *notices) run(stop <-chan struct{}) {
	stopped := false
	defer func() {
		if !stopped {
			_ = crashed(n.log, recover(), "notice handler") // a notice has no attempt to fail
			go n.run(stop)
		}
	}()
	for !stopped {
		last := isClosed(stop)
		n.drain()
		select {
		case <-n.wake:
		case <-stop:
			stopped = last
		}
	}
	close(n.done)
}

func (n *notices) drain() {
	for len(n.taken) > 0 || n.take() {
		x := n.taken[0]
		n.taken = n.taken[1:]
		switch x.(type) {
		case TaskAssigned, TaskInherited:
			if n.withholdsTasks.Load() {
				continue
			}
		}
		n.call(x)
	}
}

// take empties the queue, and reports whether it had notices.
func (n *notices) take() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.taken = n.queue
	if n.missed > 0 {
		n.taken = slices.Insert(n.taken, 0, Notice(Missed{Count: n.missed}))
	}
	n.queue, n.missed = nil, 0
	return len(n.taken) > 0
}
