package tables

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/base/permit"
)

// maxSharedRuns is how many statements of a [sharedRead] run at once. With a second one, a slow
// connection does not hold up every reader.
const maxSharedRuns = 2

// sharedRead lets concurrent look-ups of one kind share a statement, as those for the children of a
// call do. It is no cache: a reader gets the result of a statement that began after its request.
type sharedRead[K comparable, V any] struct {
	// run looks up distinct keys.
	run func(ctx context.Context, keys []K) (map[K]V, error)

	mu      sync.Mutex
	running int
	next    *readRound[K, V] // nil unless a reader waits
}

// readRound is one statement for the readers that have waited. Their open requests bound it.
type readRound[K comparable, V any] struct {
	keys  map[K]struct{}
	done  chan struct{} // closed after found and err are set
	found map[K]V
	err   error
}

func (s *sharedRead[K, V]) get(ctx context.Context, key K) (value V, ok bool, err error) {
	round := s.join(key)
	if round == nil {
		defer s.release(ctx)
		found, err := s.run(ctx, []K{key})
		value, ok = found[key]
		return value, ok && err == nil, err
	}
	defer permit.Yield(ctx)()
	select {
	case <-round.done:
		value, ok = round.found[key]
		return value, ok && round.err == nil, round.err
	case <-ctx.Done():
		return value, false, ctx.Err()
	}
}

// join returns the round that will look up a key, or nil if the reader may run a statement itself.
func (s *sharedRead[K, V]) join(key K) *readRound[K, V] {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.running < maxSharedRuns {
		s.running++
		return nil
	}
	if s.next == nil {
		s.next = &readRound[K, V]{keys: map[K]struct{}{}, done: make(chan struct{})}
	}
	s.next.keys[key] = struct{}{}
	return s.next
}

// release follows a statement, and starts the next round in its place. The timeout of the
// database bounds that round, because its readers may leave one by one.
func (s *sharedRead[K, V]) release(ctx context.Context) {
	s.mu.Lock()
	defer s.mu.Unlock()
	round := s.next
	if round == nil {
		s.running--
		return
	}
	s.next = nil
	go func() {
		round.found, round.err = s.run(context.WithoutCancel(ctx), slices.Collect(maps.Keys(round.keys)))
		close(round.done)
		s.release(ctx)
	}()
}
