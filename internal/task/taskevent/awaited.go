package taskevent

import "slices"

// Await records that a subscription reads a child of the call parent, whose handler thus waits.
func (s *Service) Await(session, subscriptionID, parent string) {
	h := &s.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	if x := h.sessions[session][subscriptionID]; x != nil {
		x.parent = parent
		h.tryExempt(x)
	}
}

// mayExempt reports whether a subscription reads a linked call for which its session has no exempt one.
// The caller holds h.mu, as it does for tryExempt.
func (h *hub) mayExempt(x *subscription) bool {
	if x.parent == "" {
		return false
	}
	for other := range h.tasks[x.request.GetTaskId()] {
		if other.session == x.session && other.exempt {
			return false
		}
	}
	return true
}

func (h *hub) tryExempt(x *subscription) {
	if h.mayExempt(x) {
		x.exempt = true
		h.exempt[x.session]++
	}
}

// Awaited returns the children that a session is reading, by parent and oldest first.
func (s *Service) Awaited(session string) map[string][]string {
	h, children := &s.hub, map[string][]string{}
	h.mu.Lock()
	for _, x := range h.sessions[session] {
		if x.parent != "" {
			children[x.parent] = append(children[x.parent], x.request.GetTaskId())
		}
	}
	h.mu.Unlock()
	for _, ids := range children {
		slices.Sort(ids)
	}
	return children
}

// Awaits reports whether a session is reading a child.
func (s *Service) Awaits(session, child string) bool {
	h := &s.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	for x := range h.tasks[child] {
		if x.session == session && x.parent != "" {
			return true
		}
	}
	return false
}
