package router

import "sync"

// readiness tracks the steps of the start: one per partition, one per cache of the store, and the
// check of the placement.
type readiness struct {
	fingerprint string // of this gateway's placement
	ready       chan struct{}
	serving     chan struct{} // nil without a keeper
	misplaced   chan struct{}

	mu      sync.Mutex // a leaf
	pending int
	err     *PlacementError
}

// add adds steps. Another step must still be pending.
func (x *readiness) add(steps int) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.pending += steps
}

func (x *readiness) done() {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.pending--
	if x.pending == 0 && x.err == nil {
		close(x.ready)
	}
}

// Ready is closed when every partition has been written and read once, and the caches are loaded.
func (r *Router) Ready() <-chan struct{} { return r.readiness.ready }

// Serving is closed when the router is ready, and has counted the unfinished messages if a quota depends on that.
// No session may begin earlier, because its sends could be rejected for messages that are finished.
func (r *Router) Serving() <-chan struct{} {
	if r.readiness.serving == nil {
		return r.Ready()
	}
	return r.readiness.serving
}

// Misplaced is closed if the log was written with another placement. The router then never becomes
// ready.
func (r *Router) Misplaced() <-chan struct{} { return r.readiness.misplaced }

// PlacementError returns the mismatch once [Router.Misplaced] is closed, and nil before.
func (r *Router) PlacementError() *PlacementError {
	r.readiness.mu.Lock()
	defer r.readiness.mu.Unlock()
	return r.readiness.err
}

func (r *Router) failPlacement(fingerprint string) {
	x := &r.readiness
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.err == nil {
		x.err = &PlacementError{Log: fingerprint, Own: x.fingerprint}
		r.log.Error("the log was written with another placement; this gateway will not serve", "log", fingerprint, "own", x.fingerprint)
		close(x.misplaced)
	}
}
