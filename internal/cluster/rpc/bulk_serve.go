package rpc

import (
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// Bounds on the requests of other gateways. A request beyond them is dropped, and its caller
// resends it.
const (
	maxServing   = 256 // running handlers
	maxHeld      = 1024
	maxHeldBytes = 64 << 20
	heldFor      = 20 * time.Second
)

// heldRequest is a request of another gateway: first its parts, later its response.
type heldRequest struct {
	parts    parts
	running  bool
	done     bool
	response []byte
	since    time.Time
}

// onRequest takes a part of a request, or a poll for its response. It does not block.
func (r *Bulk) onRequest(n presence.Notice) bool {
	head, part, ok := parseHeader(n.Payload)
	if !ok {
		return false
	}
	key := requestKey{n.From, head.id}
	r.mu.Lock()
	defer r.mu.Unlock()
	switch h := r.held[key]; {
	case r.closed, h != nil && h.running:
	case h != nil && h.done:
		if head.typ == typePending || head.part == 0 { // once per resend
			r.respond(key, h.response)
		}
	case head.typ == typePart:
		r.addPart(key, head, part)
	case h == nil:
		r.signal(key, typeUnknown)
	}
	return true
}

// addPart stores a part, and starts the handler after the last one. The lock is held, here and
// in hold, forget and drop.
func (r *Bulk) addPart(key requestKey, head header, part []byte) {
	h := r.held[key]
	if h == nil {
		h = r.hold(key, len(part))
	}
	if h == nil || !h.parts.add(head, part) {
		return
	}
	r.heldBytes += len(part)
	request, complete := h.parts.join()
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
	r.signal(key, typePending)
	r.handlers.Go(func() { r.serve(key, h, request) })
}

// hold adds a request, or returns nil if there is no room. It evicts expired requests, and the
// oldest ones whose handler is not running.
func (r *Bulk) hold(key requestKey, size int) *heldRequest {
	now := time.Now()
	full := func() bool { return len(r.order) >= maxHeld || r.heldBytes+size > maxHeldBytes }
	for range r.order {
		key := r.order[0]
		oldest := r.held[key]
		if oldest != nil && !oldest.running && !full() && now.Sub(oldest.since) < heldFor {
			break
		}
		r.order = append(r.order[:0], r.order[1:]...)
		if oldest != nil && oldest.running {
			r.order = append(r.order, key)
			continue
		}
		r.drop(key)
	}
	if full() {
		return nil
	}
	h := &heldRequest{since: now}
	r.held[key] = h
	r.order = append(r.order, key)
	return h
}

func (r *Bulk) forget(key requestKey) {
	r.drop(key)
	if i := slices.Index(r.order, key); i >= 0 {
		r.order = slices.Delete(r.order, i, i+1)
	}
}

// drop is forget for a key that has already left the order.
func (r *Bulk) drop(key requestKey) {
	if h := r.held[key]; h != nil {
		r.heldBytes -= h.parts.bytes + len(h.response)
		delete(r.held, key)
	}
}

func (r *Bulk) serve(key requestKey, h *heldRequest, request []byte) {
	response := r.handler(r.ctx, request)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.serving--
	h.running, h.done = false, true
	if len(response) > MaxBulkPayload {
		r.forget(key)
		r.signal(key, typeTooLarge)
		return
	}
	h.response = response
	r.heldBytes += len(response)
	r.respond(key, response)
}

func (r *Bulk) respond(key requestKey, response []byte) {
	r.logResponse(key.from, r.sendParts(key.from, r.responseKind, key.id, response))
}

// signal sends a notice without a payload to the caller.
func (r *Bulk) signal(key requestKey, typ noticeType) {
	r.logResponse(key.from, r.send(key.from, r.responseKind, header{id: key.id, typ: typ}.append(nil)))
}
