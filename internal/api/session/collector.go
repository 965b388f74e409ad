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
	c := &replyCollector{memory: memory, open: 1, done: make(chan struct{})}
	c.expiry = time.AfterFunc(replyTimeout, c.end)
	return c
}

const fieldReplies = 1 // BrowserReply.replies

// add appends a copy of a frame. It reports false if the collector is nil or closed, or if the
// caller's cached replies hold its share of the memory.
func (c *replyCollector) add(frame []byte) bool {
	if c == nil {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return false
	}
	if c.memory.Grow(int64(len(frame))) != nil {
		return false
	}
	c.charged += int64(len(frame))
	c.reply = protowire.AppendTag(c.reply, fieldReplies, protowire.BytesType)
	c.reply = protowire.AppendBytes(c.reply, frame)
	return true
}

// uncharge ends the charge of a reply that leaves the cache.
func (c *replyCollector) uncharge() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.memory.Adjust(-c.charged)
	c.memory = nil
}

// hold keeps the collector open until a matching release, or until its timeout.
func (c *replyCollector) hold() {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.open++
}

func (c *replyCollector) release() {
	if c == nil {
		return
	}
	c.mu.Lock()
	c.open--
	last := c.open == 0
	c.mu.Unlock()
	if last {
		c.end()
	}
}

func (c *replyCollector) end() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closed {
		c.closed = true
		c.expiry.Stop()
		close(c.done)
	}
}

// encoded returns a copy of the reply so far.
func (c *replyCollector) encoded() []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	return bytes.Clone(c.reply)
}

func (c *replyCollector) size() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.reply)
}
