package pool

import "sync"

// Defaults of a [Queue].
const (
	DefaultCapacity = 128
	DefaultBytes    = 4 << 20
)

// Queue is a bounded first-in, first-out queue of jobs that no gateway has claimed.
// The log holds the rest of the backlog. A Queue is safe for concurrent use; only one
// goroutine may remove items.
type Queue[T any] struct {
	capacity, maxBytes int

	mu     sync.Mutex
	items  []T
	sizes  []int
	bytes  int
	credit int
	need   int // the size of the last item that was not admitted
}

// NewQueue returns a queue for a number of items and bytes; 0 means the default. An
// empty queue admits one item of any size.
func NewQueue[T any](capacity, bytes int) *Queue[T] {
	if capacity <= 0 {
		capacity = DefaultCapacity
	}
	if bytes <= 0 {
		bytes = DefaultBytes
	}
	return &Queue[T]{capacity: capacity, maxBytes: bytes}
}

// Admit appends the result of item if there is room for size bytes.
func (q *Queue[T]) Admit(size int, item func() T) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if n := len(q.items); n > 0 && (n >= q.capacity+q.credit || q.bytes+size > q.maxBytes) {
		q.need = size
		return false
	}
	q.items, q.sizes, q.bytes = append(q.items, item()), append(q.sizes, size), q.bytes+size
	return true
}

// Items returns the items, oldest first. The slice is valid until the next Remove.
func (q *Queue[T]) Items() []T {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.items[:len(q.items):len(q.items)]
}

// Remove deletes the n oldest items. It also sets the credit: the number of items that
// workers have room for, which do not count against the capacity.
func (q *Queue[T]) Remove(n, credit int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, size := range q.sizes[:n] {
		q.bytes -= size
	}
	clear(q.items[:n])
	q.items, q.sizes, q.credit = q.items[n:], q.sizes[n:], credit
}

// Free returns the number of further small items that the queue admits.
func (q *Queue[T]) Free() int {
	q.mu.Lock()
	defer q.mu.Unlock()
	return max(0, q.capacity+q.credit-len(q.items))
}

// worthFilling reports whether the queue is half empty and has room for the next item.
func (q *Queue[T]) worthFilling() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.items) == 0 || len(q.items) <= (q.capacity+q.credit)/2 && q.bytes+max(q.need, q.maxBytes/2) <= q.maxBytes
}
