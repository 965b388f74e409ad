package join

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"net/url"
	"time"
)

// TimeoutError reports a server that has accepted a request and does not respond.
type TimeoutError struct{ Limit time.Duration }

// Error implements error.
func (e *TimeoutError) Error() string { return fmt.Sprintf("no response within %s", e.Limit) }

// watchdog is a transport that limits the wait for the head of a response.
type watchdog struct {
	next  http.RoundTripper
	limit time.Duration
	// probe, if set, gets an OPTIONS request after each third of the limit without a response. The
	// wait continues as long as the server answers that within the rest of the limit.
	probe *url.URL
}

// RoundTrip implements [http.RoundTripper]. The request's context must end after the exchange.
func (w watchdog) RoundTrip(r *http.Request) (*http.Response, error) {
	ctx, abort := context.WithCancelCause(r.Context())
	// The first cause decides between the response and the timeout.
	waiting, decide := context.WithCancelCause(ctx)
	quiet := w.limit
	if w.probe != nil {
		quiet /= 3
	}
	var clock *time.Timer
	restart := func() {
		if waiting.Err() == nil {
			clock.Reset(quiet)
		}
	}
	clock = time.AfterFunc(math.MaxInt64, func() {
		if w.probe != nil && w.alive(waiting, w.limit-quiet) {
			restart()
			return
		}
		timeout := &TimeoutError{w.limit}
		if decide(timeout); errors.Is(context.Cause(waiting), timeout) {
			abort(timeout)
		}
	})
	defer clock.Stop()
	restart()
	if r = r.WithContext(ctx); r.Body != nil && r.Body != http.NoBody {
		r.Body = upload{r.Body, clock, restart}
	}
	response, err := w.next.RoundTrip(r)
	decide(nil)
	if timeout, ok := errors.AsType[*TimeoutError](context.Cause(waiting)); ok {
		if err == nil {
			response.Body.Close()
		}
		return nil, timeout
	}
	return response, err
}

// alive reports whether the server reacts to a probe. Any status counts. So does a refused
// connection, because a server that shuts down still finishes its requests.
func (w watchdog) alive(ctx context.Context, limit time.Duration) bool {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	response, err := w.next.RoundTrip((&http.Request{Method: http.MethodOptions, URL: w.probe, Header: http.Header{}}).WithContext(ctx))
	if err == nil {
		response.Body.Close()
		return true
	}
	if e, ok := errors.AsType[net.Error](err); ok && e.Timeout() {
		<-ctx.Done() // the timeout of a dial can be shorter than the limit
	}
	return ctx.Err() == nil
}

// upload is a request's body. The clock stands while the caller is slow, and restarts whenever the
// server has taken a piece.
type upload struct {
	io.ReadCloser
	clock   *time.Timer
	restart func()
}

func (u upload) Read(p []byte) (int, error) {
	u.clock.Stop()
	defer u.restart()
	return u.ReadCloser.Read(p)
}
