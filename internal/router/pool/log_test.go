package pool_test

import (
	"context"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// memoryLog is the log of a pool. Its jobs have the positions 1, 2 and so on. A job with the text
// "expired" is obsolete.
type memoryLog struct {
	mu         sync.Mutex
	jobs       []*envelope.View
	generation int64
	readers    []*reader
	fetchErr   error
	discarded  int
	dead       []deadLetter
}

type deadLetter struct {
	store.Retry
	lastError string
	done      func()
}

// gatewayLog is a gateway's view of the log.
type gatewayLog struct {
	*memoryLog
	start int64
}

func (l *gatewayLog) Start() int64 { return l.start }

func (l *memoryLog) locked(f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f()
}

func (l *memoryLog) append(source string, texts ...string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, text := range texts {
		e, v := envelope.Envelope{Source: source, Topic: address, Payload: []byte(text)}, &envelope.View{}
		if err := v.Parse(e.Append(nil)); err != nil {
			panic(err)
		}
		l.jobs = append(l.jobs, v)
	}
	for _, r := range l.readers {
		if !r.paused {
			r.offer()
		}
	}
}

func (l *memoryLog) Tail() (tail int64) {
	l.locked(func() { tail = int64(len(l.jobs)) })
	return tail
}

func (l *memoryLog) End(context.Context) (int64, error)        { return l.Tail(), nil }
func (l *memoryLog) FirstFloor(context.Context) (int64, error) { return l.Tail(), nil }

func (l *memoryLog) Ref() (ref store.LogRef, _ error) {
	l.locked(func() {
		ref = store.LogRef{Generation: l.generation, Witness: store.Witness{Reader: l.generation, Position: int64(len(l.jobs))}}
	})
	return ref, nil
}

func (l *memoryLog) AwaitRef(context.Context) (store.LogRef, error) { return l.Ref() }

func (l *memoryLog) Fetch(_ context.Context, position uint64) (*envelope.View, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.fetchErr != nil {
		return nil, l.fetchErr
	}
	return l.jobs[position-1], nil
}

func (*memoryLog) MayRepeat(*envelope.View, uint64) bool { return false }

func (*memoryLog) Obsolete(v *envelope.View) bool { return string(v.Payload) == "expired" }

func (l *memoryLog) Discard(*envelope.View) bool {
	l.locked(func() { l.discarded++ })
	return true
}

// DeadLetter leaves the call of done to the test.
func (l *memoryLog) DeadLetter(job store.Retry, last retry.Nack, done func()) {
	l.locked(func() { l.dead = append(l.dead, deadLetter{job, last.Error, done}) })
}

func (l *memoryLog) deadLetters() (list []deadLetter) {
	l.locked(func() { list = slices.Clone(l.dead) })
	return list
}

func (l *memoryLog) Read(p *pool.Pool, state *store.PoolState) pool.Reader {
	r := &reader{log: l, pool: p, at: state.Floor, skipFrom: state.SkipFrom, skipTo: state.SkipTo}
	l.locked(func() {
		l.readers = append(l.readers, r)
		r.offer()
	})
	return r
}

// reader offers the jobs of a log. The log's lock guards it.
type reader struct {
	log                  *memoryLog
	pool                 *pool.Pool
	at, skipFrom, skipTo int64
	paused               bool
}

func (r *reader) offer() {
	for r.paused = false; r.at < int64(len(r.log.jobs)); r.at++ {
		skipped := r.at >= r.skipFrom && r.at < r.skipTo
		if !skipped && !r.pool.Offer(r.log.jobs[r.at], uint64(r.at+1)) {
			r.paused = true
			r.pool.Wake()
			return
		}
	}
}

func (r *reader) Resume()               { r.log.locked(r.offer) }
func (r *reader) SkipTo(position int64) { r.log.locked(func() { r.at = max(r.at, position) }) }

func (r *reader) Position() (at int64) {
	r.log.locked(func() { at = r.at })
	return at
}

func (r *reader) Close() {
	r.log.locked(func() {
		r.log.readers = slices.DeleteFunc(r.log.readers, func(other *reader) bool { return other == r })
	})
}
