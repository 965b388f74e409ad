// Package fifo provides a map that evicts its oldest key, and a queue. Both are bounded.
package fifo

import "iter"

// Map holds at most a fixed number of keys. It allocates on the first Put, and is not safe for
// concurrent use.
type Map[K comparable, V any] struct {
	limit  int
	values map[K]V
	order  []K // a ring once it is full
	oldest int
}

// New returns an empty map for up to limit keys. limit must be positive.
func New[K comparable, V any](limit int) Map[K, V] { return Map[K, V]{limit: limit} }

// Put sets the value of a key. A new key evicts the oldest one if the map is full. A known key
// keeps its age.
func (m *Map[K, V]) Put(key K, value V) {
	if m.values == nil {
		m.values = map[K]V{}
	}
	switch _, known := m.values[key]; {
	case known:
	case len(m.order) < m.limit:
		m.order = append(m.order, key)
	default:
		delete(m.values, m.order[m.oldest])
		m.order[m.oldest] = key
		m.oldest = (m.oldest + 1) % m.limit
	}
	m.values[key] = value
}

// Get returns the value of a key.
func (m *Map[K, V]) Get(key K) (V, bool) {
	value, ok := m.values[key]
	return value, ok
}

// DeleteFunc removes the keys for which remove reports true.
func (m *Map[K, V]) DeleteFunc(remove func(K) bool) {
	kept := New[K, V](m.limit)
	for i := range m.order {
		if key := m.order[(m.oldest+i)%len(m.order)]; !remove(key) {
			kept.Put(key, m.values[key])
		}
	}
	*m = kept
}

// Len returns the number of keys.
func (m *Map[K, V]) Len() int { return len(m.values) }

// Values yields the values, oldest first.
func (m *Map[K, V]) Values() iter.Seq[V] {
	return func(yield func(V) bool) {
		for i := range m.order {
			if !yield(m.values[m.order[(m.oldest+i)%len(m.order)]]) {
				return
			}
		}
	}
}
