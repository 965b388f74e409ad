package relay

import (
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/presence"
)

// heldKey names a question of another gateway.
type heldKey struct {
	from string
	id   uint64
}

// held is what is kept of it: first the parts, then, when it is answered, the
// answer.
type held struct {
	parts   parts
	running bool
	done    bool
	answer  []byte
	since   time.Time
}

func (h *held) size() int { return h.parts.bytes + len(h.answer) }

// asked takes a part of a question of another gateway, or its reminder. It returns
// at once.
func (r *Relay) asked(n presence.Notice) {
	head, part, ok := parseHead(n.Payload)
	if !ok {
		r.log.Warn("malformed RPC request from a gateway", "gateway", n.From)
		return
	}
	key := heldKey{n.From, head.id}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return
	}
	h := r.held[key]
	switch {
	case h != nil && h.running:
		return
	case h != nil && h.done:
		if head.what == reminder || head.part == 0 { // once for each time that it was asked
			r.sendAnswer(key, h.answer)
		}
		return
	case head.what != content:
		if h == nil {
			r.tell(key, anew)
		}
		return
	}
	if h == nil {
		if h = r.hold(key, len(part)); h == nil {
			return // there is no room; it comes again
		}
	}
	if !h.parts.add(head, part) {
		return
	}
	r.heldBytes += len(part)
	whole, complete := h.parts.whole()
	switch {
	case !complete:
		return
	case r.serving >= maxServing:
		r.forget(key)
		return
	}
	r.heldBytes -= h.parts.bytes
	h.parts, h.running = parts{}, true
	r.serving++
	r.tell(key, reminder)
	r.wg.Go(func() { r.serve(key, h, whole) })
}

// hold makes room for a question, or returns nil. What is too old goes, and of
// what is answered the oldest. The lock is held.
func (r *Relay) hold(key heldKey, size int) *held {
	now := r.now()
	for range r.order {
		key := r.order[0]
		oldest := r.held[key]
		full := len(r.order) >= maxOpen || r.heldBytes+size > maxHeldBytes
		if oldest != nil && !oldest.running && !full && now.Sub(oldest.since) < heldFor {
			break
		}
		r.order = append(r.order[:0], r.order[1:]...)
		if oldest != nil && oldest.running {
			r.order = append(r.order, key) // its turn comes again
			continue
		}
		r.drop(key)
	}
	if len(r.order) >= maxOpen || r.heldBytes+size > maxHeldBytes {
		return nil
	}
	h := &held{since: now}
	r.held[key] = h
	r.order = append(r.order, key)
	return h
}

// forget drops what is kept of a question. The lock is held.
func (r *Relay) forget(key heldKey) {
	r.drop(key)
	if i := slices.Index(r.order, key); i >= 0 {
		r.order = slices.Delete(r.order, i, i+1)
	}
}

// drop is forget for a key that is no longer in the order.
func (r *Relay) drop(key heldKey) {
	if h := r.held[key]; h != nil {
		r.heldBytes -= h.size()
		delete(r.held, key)
	}
}

func (r *Relay) serve(key heldKey, h *held, question []byte) {
	answer := r.answer(r.ctx, question)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.serving--
	h.running, h.done = false, true
	if len(answer) > MaxSize {
		r.forget(key)
		r.tell(key, tooLarge)
		return
	}
	h.answer = answer
	r.heldBytes += len(answer)
	r.sendAnswer(key, answer)
}

// sendAnswer sends an answer; one that is lost is asked for again.
func (r *Relay) sendAnswer(key heldKey, answer []byte) {
	r.complain(key, r.sendParts(key.from, kindAnswer, key.id, answer))
}

func (r *Relay) tell(key heldKey, w what) {
	r.complain(key, r.send(key.from, kindAnswer, head{id: key.id, what: w}.append(nil)))
}

func (r *Relay) complain(key heldKey, err error) {
	if err != nil && r.ctx.Err() == nil {
		r.log.Warn("responding to a gateway's RPC request failed", "gateway", key.from, "error", err)
	}
}
