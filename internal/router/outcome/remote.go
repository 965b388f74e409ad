package outcome

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxRemote bounds the retries that wait for the outcome of another gateway's send.
const maxRemote = 256

// Original reads the first send of a retried message from the log. gone reports that the error is
// permanent.
type Original func() (v envelope.View, gone bool, err error)

// JoinRemote makes a retry wait for the outcome of an original that another gateway accepted. If it
// succeeds, the table owns the request's permit.
func (t *Table) JoinRemote(partition int, original Original, s *Session, req *Request, w Waiter) *wireerr.Error {
	if t.remote.Add(1) > maxRemote {
		t.remote.Add(-1)
		return wireerr.New(wireerr.RateLimited, "too many retries of tracked sends are waiting for their outcome")
	}
	s.expect()
	retry, deadline := waiter{Waiter: w, session: s, topic: req.topic, duplicate: true}, t.o.Now().Add(req.timeout)
	if !t.o.Spawn(func(ctx context.Context) {
		defer t.remote.Add(-1)
		t.resolve(ctx, partition, original, retry, deadline)
	}) {
		t.remote.Add(-1)
		s.answered()
		return wireerr.New(wireerr.Unavailable, "the gateway is stopping; retry with the same message_id")
	}
	return nil
}

// resolve answers a retry with its original's outcome, or with a timeout.
func (t *Table) resolve(ctx context.Context, partition int, original Original, w waiter, deadline time.Time) {
	v, gone, err := original()
	for failures := 1; err != nil && !gone && t.o.Now().Before(deadline) && delay.Sleep(ctx, delay.Backoff(failures)); failures++ {
		v, gone, err = original()
	}
	switch {
	case err != nil:
		conclusion{w, tracker.Outcome{State: tracker.TimedOut}}.deliver()
	case v.Tracking == 0:
		w.Settle(streams.Stored)
		w.session.release(w.topic)
		w.session.answered()
	default:
		conclusion{w, t.pollOrigin(ctx, refOf(partition, &v), deadline)}.deliver()
	}
}

// pollOrigin asks a send's origin for the outcome until it has one. The outcome dies with the origin.
func (t *Table) pollOrigin(ctx context.Context, at sendRef, deadline time.Time) tracker.Outcome {
	t.mu.Lock()
	peers := t.peers
	t.mu.Unlock()
	to, request := t.o.InstanceOf(at.origin), appendKey(nil, at.key)
	for {
		if peers == nil || !t.mayBeLive(to) {
			return tracker.Outcome{State: tracker.TimedOut, Reason: reasonGatewayLost}
		}
		if b, err := peers.Call(ctx, to, kindOutcome, request); err == nil {
			if known, o, ok := readOutcome(b); ok && !known {
				return tracker.Outcome{State: tracker.TimedOut}
			} else if ok && o.State != 0 {
				return o
			}
		}
		if !t.o.Now().Before(deadline) || !delay.Sleep(ctx, rpcRetry) {
			return tracker.Outcome{State: tracker.TimedOut}
		}
	}
}

// serveOutcome returns the state of one of this gateway's sends.
func (t *Table) serveOutcome(_ context.Context, request []byte) []byte {
	key, _, ok := readKey(request)
	if !ok {
		return nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	o, concluded := t.concluded.Get(key)
	return appendOutcome(concluded || t.sends[key] != nil, o)
}
