package client

import "strings"

// namesPoolWork reports whether a message id contains the key of a job, or the id of a pool's task, that this client is
// working on. Any worker of the pool may repeat that work, so such an id belongs to the pool. Other ids do not, because
// two replicas may choose the same id for different messages.
func (c *Client) namesPoolWork(id string) bool {
	return c.recv.hasJobIn(id) || c.served.hasPoolTaskIn(id)
}

func (r *receiver) hasJobIn(id string) bool {
	if !strings.Contains(id, " tb::") { // the key of a job has its address
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for m := r.prefetch.started.head; m != nil; m = m.next {
		if strings.Contains(id, m.Key()) {
			return true
		}
	}
	return false
}

func (s *taskServer) hasPoolTaskIn(id string) bool {
	if len(id) < len(noTask) { // all task ids have that length
		return false
	}
	return len(s.matching(func(t *servedTask) bool { return t.run != nil && t.run.Pool != "" && strings.Contains(id, t.id) })) > 0
}
