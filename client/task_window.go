package client

import (
	"cmp"
	"context"
	"slices"
	"sync"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const extensionOrder = "urn:aether:order"

// creationWindow writes the creations of tasks in the order of their calls, and only as many at a time as fit into an
// empty [requestRoom]. One that waits for a retry holds the later ones back. The zero value is empty. It is safe for
// concurrent use.
type creationWindow struct {
	mu      sync.Mutex
	newest  *creationPlace
	waiting []*creationPlace // by number; one for each waiting caller
	writing *creationPlace   // it has its turn, and is not written yet
	used    int              // units
}

// creationPlace is a creation from its call until its outcome. sender and requeue accept nil.
type creationPlace struct {
	window        *creationWindow
	number, units int
	key           string
	turn          chan struct{} // capacity 1
	follows       string        // CreateTaskRequest.follows_key of this try; only the caller uses it

	// The window's lock guards the rest.
	previous              *creationPlace
	ready, admitted, left bool
}

func (w *creationWindow) enter(r *aetherv1.CreateTaskRequest) *creationPlace {
	p := &creationPlace{window: w, units: unitsOf(r), key: r.GetIdempotencyKey(), turn: make(chan struct{}, 1)}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.newest != nil {
		p.number = w.newest.number + 1
	}
	p.previous, w.newest, w.waiting = w.newest, p, append(w.waiting, p)
	return p
}

// change applies a change, and admits the oldest waiting creation if it may then be written.
func (w *creationWindow) change(apply func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	apply()
	if w.writing != nil || len(w.waiting) == 0 {
		return
	}
	if p := w.waiting[0]; p.ready && w.used+p.units <= roomUnits {
		w.waiting, w.writing, w.used = w.waiting[1:], p, w.used+p.units
		p.ready, p.admitted = false, true
		p.turn <- struct{}{}
	}
}

// awaitTurn waits until the next try may be written, or ctx ends.
func (p *creationPlace) awaitTurn(ctx context.Context) {
	p.window.change(func() { p.ready = true })
	select {
	case <-p.turn:
	case <-ctx.Done():
	}
}

// follow names the previous creation in a try, if that is still open.
func (p *creationPlace) follow(l *link) {
	p.window.mu.Lock()
	defer p.window.mu.Unlock()
	p.follows = ""
	if p.previous != nil && !p.previous.left && !l.c.opts.FailFast && l.supports(extensionOrder) {
		p.follows = p.previous.key
	}
}

// sender returns a function that passes the turn on when it has sent its frame.
func (p *creationPlace) sender(send frameSender) frameSender {
	if p == nil {
		return send
	}
	return func(ctx context.Context, frame *aetherv1.UpstreamMessage) error {
		defer p.window.change(func() { p.window.writing = nil })
		return send(ctx, frame)
	}
}

// requeue puts a creation back into its place after a failed try.
func (p *creationPlace) requeue() {
	if p == nil {
		return
	}
	w := p.window
	w.change(func() {
		p.withdraw()
		w.waiting = slices.Insert(w.waiting, p.index(), p)
	})
}

func (p *creationPlace) leave() {
	p.window.change(func() {
		p.withdraw()
		p.left, p.previous = true, nil
	})
}

// withdraw takes a creation out of the window, or out of the waiting ones. The lock is held.
func (p *creationPlace) withdraw() {
	w := p.window
	if w.writing == p {
		w.writing = nil
	}
	if p.admitted {
		p.admitted, w.used = false, w.used-p.units
		return
	}
	i := p.index()
	w.waiting = slices.Delete(w.waiting, i, i+1)
}

func (p *creationPlace) index() int {
	i, _ := slices.BinarySearchFunc(p.window.waiting, p.number, func(q *creationPlace, number int) int { return cmp.Compare(q.number, number) })
	return i
}
