package client

import (
	"context"
	"iter"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

// query is a request that outlasts a session.
type query struct {
	// frame returns a new frame with the given request id.
	frame func(id string) *aetherv1.UpstreamMessage
	// failed reports whether an error frame with the reason follows a response; it may be nil.
	failed func(*aetherv1.DownstreamMessage) bool
	// rejection returns the error that an answer holds, or nil; it may be nil.
	rejection func(*aetherv1.DownstreamMessage) *Error
	// idempotent: a request that a session may have applied can be sent again.
	idempotent bool
	// final: the gateway's rejections are not retried, even if the request is
	// idempotent.
	final bool
	// patient: throttling is retried even with [Options.FailFast].
	patient bool
	// trying is called with the session of each try; it may be nil.
	trying func(*link)
	// concurrent: the gateway runs the request beside others, so the client writes it in no order; see [link.postFrame].
	concurrent bool
	// units is the share of each try in the [requestRoom], or 0 if the request does not need that.
	units int
	// place orders the tries of a task's creation among those of other creations; it is nil for any other query.
	place *creationPlace
}

// The backoff between two tries of a query that the gateway could not serve.
var queryBackoff = delay.Exponential{First: 100 * time.Millisecond, Max: 2 * time.Second, Jitter: 1}

// persist waits for a session, sends a query and returns its answer. It retries
// an idempotent query after a lost connection, a store outage or throttling,
// until ctx or the client ends.
func (c *Client) persist(ctx context.Context, q query) (*aetherv1.DownstreamMessage, error) {
	if _, down := c.connected(); down != nil { // a session checks the frame itself
		if e := checkFrame(q.frame("")); e != nil {
			return nil, e
		}
	}
	failures := 0
	var last *Error // of the try before
	for {
		if q.place != nil {
			// During a break, all unanswered creations return to their places. The next wait reports an error.
			_, _ = c.awaitLink(ctx)
			q.place.awaitTurn(ctx)
		}
		taken := c.room.enter(ctx, q.units) // awaitLink reports the end of ctx
		l, e := c.awaitLink(ctx)
		if e != nil {
			c.room.leave(taken)
			return nil, abandoned(last, e)
		}
		if q.trying != nil {
			q.trying(l)
		}
		send := l.sendFrame
		if q.concurrent {
			send = l.postFrame
		}
		answer, e := l.call(ctx, q.place.sender(send), q.frame, q.failed)
		c.room.leave(taken)
		if e == nil && q.rejection != nil {
			e = q.rejection(answer)
			c.order.observe(e)
		}
		if e == nil {
			return answer, nil
		}
		q.place.requeue()
		switch {
		case e.Code == CodeGaveUp:
			return nil, abandoned(last, e)
		case !q.idempotent || ctx.Err() != nil:
			return nil, e
		case e.Code == CodeUnknownOutcome:
		case q.final || !transient(e.Code) || c.opts.FailFast && !q.patient && e.Code != CodeUnavailable:
			return nil, e
		default:
			delay.Sleep(ctx, max(queryBackoff.Delay(failures), e.RetryAfter)) // awaitLink reports the end of ctx
			failures++
		}
		if last == nil || last.Code != CodeUnknownOutcome {
			last = e
		}
	}
}

// appRequest makes an idempotent, concurrent request. patient is as in [query].
func (c *Client) appRequest(ctx context.Context, patient bool, frame func(id string) *aetherv1.UpstreamMessage) (*aetherv1.DownstreamMessage, error) {
	return c.persist(ctx, query{frame: frame, idempotent: true, patient: patient, concurrent: true})
}

// paged yields the items of a list that fetch returns page by page. An error is the last pair.
func paged[T any](fetch func(page string) (items []T, next string, err error)) iter.Seq2[T, error] {
	return func(yield func(T, error) bool) {
		for page := ""; ; {
			items, next, err := fetch(page)
			if err != nil {
				yield(*new(T), err)
				return
			}
			for _, item := range items {
				if !yield(item, nil) {
					return
				}
			}
			if page = next; page == "" {
				return
			}
		}
	}
}

// transient reports whether a rejection with the code passes by itself.
func transient(code Code) bool {
	return code == CodeUnavailable || code == CodeRateLimited || code == CodeWorkspaceLimited
}

// abandoned is the error of a query that cannot be tried again. The error of an
// earlier try says more about the outcome than the reason to stop.
func abandoned(earlier, stop *Error) *Error {
	if earlier == nil {
		return stop
	}
	e := *earlier
	e.cause = stop
	return &e
}

// awaitLink returns the current session, or waits for the next one.
func (c *Client) awaitLink(ctx context.Context) (*link, *Error) {
	for {
		next := c.calls.nextSession()
		c.mu.Lock()
		l := c.current
		c.mu.Unlock()
		select {
		case <-c.done:
			return nil, c.endError()
		default:
		}
		usable := l != nil && l.ctx.Err() == nil && !l.draining.Load()
		switch err := ctx.Err(); {
		case usable && err == nil:
			return l, nil
		case usable:
			return nil, gaveUp("the request was not written", err)
		case err != nil:
			e := broken("not connected: %v", err)
			e.cause = err
			return nil, e
		}
		select {
		case <-next:
		case <-c.done:
		case <-ctx.Done():
		}
	}
}
