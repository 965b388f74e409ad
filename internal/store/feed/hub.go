// Package feed implements the part of [store.Feed] that the engines share: a hub that signals
// the followers in one process.
package feed

import (
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/store"
)

// Hub signals changes to followers. The zero value is ready. It is safe for concurrent use and
// never blocks on a follower.
type Hub struct {
	mu        sync.Mutex
	followers map[*follower]struct{}
}

var _ store.Feed = (*Hub)(nil)

// follower is one reader. Its channel has capacity 1, because signals have no content.
type follower struct {
	subjects []store.Subject // empty: all
	changed  chan struct{}
}

func (f *follower) signal() {
	select {
	case f.changed <- struct{}{}:
	default: // a signal is already pending
	}
}

// Follow implements [store.Feed].
func (h *Hub) Follow(subjects ...store.Subject) (changed <-chan struct{}, stop func()) {
	f := &follower{subjects: slices.Clone(subjects), changed: make(chan struct{}, 1)}
	f.signal()
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.followers == nil {
		h.followers = map[*follower]struct{}{}
	}
	h.followers[f] = struct{}{}
	return f.changed, func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.followers, f)
	}
}

// Changed signals the followers of the subjects. The change must already be visible.
func (h *Hub) Changed(subjects ...store.Subject) {
	if len(subjects) == 0 {
		return
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	for f := range h.followers {
		if len(f.subjects) == 0 || slices.ContainsFunc(f.subjects, func(s store.Subject) bool { return slices.Contains(subjects, s) }) {
			f.signal()
		}
	}
}

// Missed signals all followers, because changes may have gone unreported.
func (h *Hub) Missed() {
	h.mu.Lock()
	defer h.mu.Unlock()
	for f := range h.followers {
		f.signal()
	}
}
