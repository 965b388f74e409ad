package session

import (
	"bytes"
	"sync"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/aether-gateway/gateway/internal/wire/budget"
)

// replyTimeout is how long an upload waits for the responses to its frame. Later responses go on
// the stream, because the outcome of a tracked send may take an hour and a browser has few
// connections.
const replyTimeout = 10 * time.Second

// replyCollector collects the responses to one uploaded frame. It closes when its last holder
// releases it, or after replyTimeout. It is safe for concurrent use. A nil collector accepts
// nothing, so the responses go on the stream.
type replyCollector struct {
	mu     sync.Mutex
	reply  []byte // an encoded aether.v1.BrowserReply
	open   int    // holders that may still add a response
	closed bool
	done   chan struct{} // closed when the collector closes
	expiry *time.Timer

	memory  *budget.Claim // nil once the reply is no longer cached
	charged int64
}

// newReplyCollector returns a collector with one holder.
func newReplyCollector(memory *budget.Claim) *replyCollector {
	a := &replyCollector{memory: memory, open: 1, done: make(chan struct{})}
	a.expiry = time.AfterFunc(replyTimeout, a.end)
	return a
}

const fieldReplies = 1 // BrowserReply.replies

// add appends a copy of a frame. It reports false if the collector is nil or closed, or if the
// caller's cached replies hold its share of the memory.
func (a *replyCollector) add(frame []byte) bool {
	if a == nil {
		return false
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.closed {
		return false
	}
	if a.memory.Grow(int64(len(frame))) != nil {
		return false
	}
	a.charged += int64(len(frame))
	a.reply = protowire.AppendTag(a.reply, fieldReplies, protowire.BytesType)
	a.reply = protowire.AppendBytes(a.reply, frame)
	return true
}

// uncharge ends the charge of a reply that leaves the cache.
func (a *replyCollector) uncharge() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.memory.Adjust(-a.charged)
	a.memory = nil
}

// hold keeps the collector open until a matching release, or until its timeout.
func (a *replyCollector) hold() {
	if a == nil {
		return
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.open++
}

func (a *replyCollector) release() {
	if a == nil {
		return
	}
	a.mu.Lock()
	a.open--
	over := a.open == 0
	a.mu.Unlock()
	if over {
		a.end()
	}
}

func (a *replyCollector) end() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if !a.closed {
		a.closed = true
		a.expiry.Stop()
		close(a.done)
	}
}

// encoded returns a copy of the reply so far.
func (a *replyCollector) encoded() []byte {
	a.mu.Lock()
	defer a.mu.Unlock()
	return bytes.Clone(a.reply)
}

func (a *replyCollector) size() int {
	a.mu.Lock()
	defer a.mu.Unlock()
	return len(a.reply)
}
