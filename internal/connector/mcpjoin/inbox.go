package mcpjoin

import (
	"context"
	"slices"
	"sync"
)

// maxUnread bounds the bytes that wait for one host. Further notifications are dropped, and further
// requests refused. A response always fits.
const maxUnread = 1 << 20

var logLevels = []string{"debug", "info", "notice", "warning", "error", "critical", "alert", "emergency"}

// host describes the sender of a request. The zero value is the connector itself.
type host struct {
	owner, caller string
	person        string // a user's id or an end user; may be empty
	approver      string // set only in the request of an approved tool
	session       string // a digest of the owner and the session's id
	modern        bool
	capabilities  object
	level         string // the lowest of its log messages; empty if it has set none
}

// takes reports whether the host accepts a request or a notification of the server.
func (h host) takes(m message) bool {
	switch {
	case m.ID != nil:
		capability := h.capabilities.child(capabilityFor(m.Method))
		return capability != nil && (m.Params.text("mode") != "url" || capability["url"] != nil)
	case m.Method == methodLog && h.level == "":
		return !h.modern
	case m.Method == methodLog:
		return slices.Index(logLevels, m.Params.text("level")) >= slices.Index(logLevels, h.level)
	}
	return true
}

// delivery is a message of a server.
type delivery struct {
	message
	from *link
	size int
}

// inbox holds a server's messages for one host, in their order. It has one reader.
type inbox struct {
	host  host
	ready chan struct{}

	mu     sync.Mutex
	queue  []delivery
	unread int
}

func newInbox(h host) *inbox { return &inbox{host: h, ready: make(chan struct{}, 1)} }

// put reports whether the message fits. It does not block.
func (b *inbox) put(from *link, m message, size int) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if size > 0 && b.unread >= maxUnread {
		return false
	}
	b.queue, b.unread = append(b.queue, delivery{m, from, size}), b.unread+size
	select {
	case b.ready <- struct{}{}:
	default:
	}
	return true
}

func (b *inbox) pop() (d delivery, ok bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.queue) == 0 {
		return d, false
	}
	d, b.queue[0] = b.queue[0], d
	b.queue, b.unread = b.queue[1:], b.unread-d.size
	return d, true
}

// take waits for the next message. gone is closed when no more can arrive.
func (b *inbox) take(ctx context.Context, gone <-chan struct{}) (delivery, error) {
	for ended := false; ; {
		if d, ok := b.pop(); ok {
			return d, nil
		} else if ended {
			return d, errGone
		}
		select {
		case <-b.ready:
		case <-gone:
			ended = true
		case <-ctx.Done():
			return delivery{}, context.Cause(ctx)
		}
	}
}

// refuseRest answers the server's requests that the host will not read.
func (b *inbox) refuseRest() {
	for d, ok := b.pop(); ok; d, ok = b.pop() {
		d.from.refuse(d.message, "the host has gone")
	}
}
