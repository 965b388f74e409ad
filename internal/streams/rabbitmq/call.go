package rabbitmq

import (
	"bytes"
	"context"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
)

// maxCalls bounds the concurrent calls into the client library, including abandoned ones. At the
// bound, callers wait until their context ends.
const maxCalls = 64

// abandonedCallTTL is how long an abandoned call counts towards maxCalls. The library waits forever
// if a connection ends at a certain point of the login. That costs only memory, and must not
// exhaust the calls over many broker restarts. A call that loops on the wrong node counts until it
// returns.
const abandonedCallTTL = time.Minute

// maxMismatches is how often a call may reach a node other than the one it wants, as behind a load
// balancer, before its caller abandons it.
const maxMismatches = 5

// libraryCall is the state of one call into the library.
type libraryCall struct {
	abandoned  atomic.Bool
	mismatches atomic.Int32
	tooMany    chan string // capacity 1: describes the mismatch that reached maxMismatches
}

// activeCalls maps a message in the library's log to its call, by goroutine id. The library takes
// no context, and only its log reveals its endless redialling of the wrong node.
var activeCalls sync.Map // goroutine id (string) → *libraryCall

// goroutineID returns the id of the calling goroutine.
func goroutineID() string {
	var buf [64]byte
	head := bytes.TrimPrefix(buf[:runtime.Stack(buf[:], false)], []byte("goroutine "))
	id, _, _ := bytes.Cut(head, []byte(" "))
	return string(id)
}

// recordMismatch counts that the current goroutine's call has reached the wrong node. The library
// itself slows down the attempts after maxMismatches.
func recordMismatch(text string) {
	v, ok := activeCalls.Load(goroutineID())
	if !ok {
		return
	}
	c := v.(*libraryCall)
	if c.mismatches.Add(1) == maxMismatches {
		c.tooMany <- text
	}
}

// endIfAbandoned ends the current goroutine's call if its caller has left. The library would dial an
// address that does not answer for as long as the process runs, and only a panic leaves that loop.
// [protect] recovers it.
func endIfAbandoned() {
	if v, ok := activeCalls.Load(goroutineID()); ok && v.(*libraryCall).abandoned.Load() {
		panic("the call was abandoned")
	}
}

// result holds the return values of a call.
type result[T any] struct {
	value T
	err   error
}

// call runs f, which may call the library, in a goroutine. It waits until f returns, ctx ends or
// the driver closes, and passes a late result to discard. It turns a panic into an error, because
// the library's type assertions fail when a connection ends at the wrong moment. op names the
// operation in the error for an abandoned call.
func call[T any](ctx context.Context, d *Driver, op string, f func() (T, error), discard func(T)) (T, error) {
	var none T
	host := d.endpoints[d.first.Load()].address()
	hung := func(kind, err error) error { return &Error{Op: op, Host: host, Kind: kind, Err: err} }
	if ctx.Err() != nil {
		return none, hung(ErrUnreachable, context.Cause(ctx))
	}
	select {
	case d.calls <- struct{}{}:
	case <-ctx.Done():
		return none, hung(ErrUnreachable, context.Cause(ctx))
	case <-d.ctx.Done():
		return none, streams.ErrClosed
	}
	if !d.begin() {
		<-d.calls
		return none, streams.ErrClosed
	}

	c := &libraryCall{tooMany: make(chan string, 1)}
	ended := make(chan result[T]) // unbuffered, so a result is either received or discarded
	abandoned := make(chan struct{})
	release := sync.OnceFunc(func() { <-d.calls })
	go func() {
		defer d.finish()
		defer release()
		id := goroutineID()
		activeCalls.Store(id, c)
		defer activeCalls.Delete(id)
		r := protect(f)
		select {
		case ended <- r:
		case <-abandoned:
			if r.err == nil && discard != nil {
				discard(r.value)
			}
		}
	}()
	abandon := func(err error) (T, error) {
		c.abandoned.Store(true)
		close(abandoned)
		time.AfterFunc(abandonedCallTTL, func() {
			if c.mismatches.Load() < maxMismatches {
				release()
			}
		})
		return none, err
	}
	select {
	case r := <-ended:
		return r.value, r.err
	case text := <-c.tooMany:
		return abandon(hung(ErrAdvertisedHost, fmt.Errorf("%s", text)))
	case <-ctx.Done():
		return abandon(hung(ErrUnreachable, context.Cause(ctx)))
	case <-d.ctx.Done():
		return abandon(streams.ErrClosed)
	}
}

// retryPause is the delay between the attempts of callWithRetry.
const retryPause = 100 * time.Millisecond

// callWithRetry repeats call while the stream is not ready. A starting broker accepts connections
// before its streams have leaders, and leaves some requests about them unanswered.
func callWithRetry[T any](ctx context.Context, d *Driver, op string, f func() (T, error), discard func(T)) (T, error) {
	for {
		value, err := call(ctx, d, op, f, discard)
		if err == nil || !notReady(err) || ctx.Err() != nil {
			return value, err
		}
		timer := time.NewTimer(retryPause)
		select {
		case <-timer.C:
		case <-ctx.Done():
		case <-d.ctx.Done():
		}
		timer.Stop()
		if ctx.Err() != nil {
			return value, err
		}
	}
}

func protect[T any](f func() (T, error)) (r result[T]) {
	defer func() {
		if p := recover(); p != nil {
			r.err = fmt.Errorf("the stream client panicked: %v", p)
		}
	}()
	r.value, r.err = f()
	return r
}
