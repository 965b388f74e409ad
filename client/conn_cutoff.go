package client

import (
	"context"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// handOverTimeout bounds the round trip in which Close reports interrupted handlers.
const handOverTimeout = time.Second

// cutOff ends the client without waiting for its handlers. An interrupted
// handler has not failed, so its error is discarded, and the gateway learns that
// the end of the session is no crash.
func (c *Client) cutOff() {
	defer c.cancel()
	l := c.recv.interrupt()
	c.cancelHandlers()
	if c.leaving() {
		return
	}
	var abandoning sync.WaitGroup
	defer abandoning.Wait()
	abandoning.Go(c.abandonCalls)
	abandoning.Go(c.served.abandon)
	if l == nil {
		return
	}
	// Cancelling a stream discards its buffered frames. The gateway answers a
	// heartbeat after it has read the frames before it.
	ctx, cancel := context.WithTimeout(l.ctx, handOverTimeout)
	defer cancel()
	select {
	case <-l.heartbeats:
	default:
	}
	heartbeat := &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{}}}
	select {
	case l.raw <- &rawFrame{frame: heartbeat, afterAcks: true, done: make(chan error, 1)}:
	case <-ctx.Done():
	}
	select {
	case <-l.heartbeats:
	case <-ctx.Done():
	}
}

// interrupt releases the started jobs and ignores all later nacks. It returns
// the link on which deliveries are left to report, or nil.
func (r *receiver) interrupt() *link {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.interrupted = true
	if r.link == nil || r.acks.open == 0 && r.acks.fresh == 0 {
		return nil
	}
	for r.prefetch.started.head != nil {
		r.settleLocked(r.prefetch.started.head, settlement{verdict: released})
	}
	r.acks.closing = true
	return r.link
}
