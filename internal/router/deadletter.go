package router

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// DeadLetters returns the dead-letter queue.
func (r *Router) DeadLetters() *deadletter.Queue { return r.dead }

// deadLetter moves an exhausted retry to the dead-letter queue, and calls done once it is stored
// there (delivery rule S8). It retries on q until that is closed. A message that the log no longer
// has is only reported. last is zero if the last attempt was a crash. Only q may use fetcher.
func (p *partition) deadLetter(topic string, row *store.Retry, reason string, last retry.Nack, q *delay.Queue, fetcher *history.Fetcher, done func()) {
	f := deadletter.Failure{Reason: reason, Original: row.Position, Attempts: retry.Failed(row), LastError: last.Error, FailedBy: row.Consumer}
	if last.Error == "" {
		f.Reason = deadletter.Crashed
	}
	p.r.stats.Exhausted.Add(1)
	failures, void := 0, p.watch(f.Original)
	var try func() time.Duration
	try = func() time.Duration {
		v, err := fetcher.Fetch(topic, f.Original)
		if void() { // v may be another message; if the log still has this one, it comes again
			done()
			return 0
		}
		if err == nil {
			err = p.r.dead.Append(&v, f, func(err error) {
				if err != nil {
					failures++
					q.Add(delay.Backoff(failures), try)
					return
				}
				p.r.stats.DeadLetters.Add(1)
				p.reportDeadLetter(topic, &v, &f, last.Chosen)
				done()
			})
		}
		switch {
		case err == nil:
		case errors.Is(err, history.ErrGone):
			p.reportDeadLetter(topic, &v, &f, last.Chosen)
			done()
		default:
			failures++
			return delay.Backoff(failures)
		}
		return 0
	}
	q.Add(0, try)
}

// reportDeadLetter nacks a tracked message or a request, notifies its sender and logs it. v is empty if the log
// no longer has the message. chosen is [retry.Nack.Chosen].
func (p *partition) reportDeadLetter(topic string, v *envelope.View, f *deadletter.Failure, chosen bool) {
	p.nack(v, f.Reason)
	if v.Seq != 0 {
		p.inspect.Dispose(v, inspect.DeadLettered)
	}
	p.r.notifySender(f, v, chosen)
	p.r.log.Warn("message dead-lettered", "topic", topic, "position", f.Original, "reason", f.Reason,
		"attempts", f.Attempts, "source", string(v.Source), "message_id", string(v.MessageID))
}

// replay implements [deadletter.Republisher]. It also checks that the sender may still act for the message's subject.
func (r *Router) replay(ctx context.Context, p *acl.Principal, to address.Address, e *envelope.Envelope) (duplicate bool, err error) {
	if len(e.OnBehalf) > 0 && r.authorities != nil {
		if denied := r.authorities.CheckReplay(ctx, p, e.OnBehalf, to, e.Workspace, time.UnixMilli(e.TimestampMS)); denied != nil {
			return false, denied
		}
	}
	return r.Publish(ctx, p, to, e)
}

// Publish stores one message for a principal without a session, and waits for the log.
func (r *Router) Publish(ctx context.Context, p *acl.Principal, to address.Address, e *envelope.Envelope) (duplicate bool, _ error) {
	results := make(chan Result, 1)
	x := r.NewRepublisher(RepublisherOptions{Source: e.Source, OnResult: func(_ uint64, res Result) {
		select {
		case results <- res:
		default:
		}
	}})
	x.Republish(0, p, to, e)
	select {
	case res := <-results:
		if res.Err != nil {
			return false, res.Err
		}
		return res.Duplicate, nil
	case <-ctx.Done():
		return false, ctx.Err()
	}
}
