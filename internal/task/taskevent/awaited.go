package taskevent

import "slices"

// Await records that a subscription reads a child of the call parent, whose handler thus waits.
func (s *Service) Await(session, subscriptionID, parent string) {
	h := &s.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	if x := h.sessions[session][subscriptionID]; x != nil {
		x.parent = parent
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
