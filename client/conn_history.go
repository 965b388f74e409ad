package client

import "cmp"

// followHistory precedes a new session. If its store has another history, a restore may have undone what the client
// remembers as done, so the client forgets that. A gateway that names no history continues the last one.
func (c *Client) followHistory(l *link) {
	last := c.Session().History
	l.session.History = cmp.Or(l.session.History, last)
	if last == "" || last == l.session.History {
		return
	}
	c.opts.Logger.Info("the gateway's store may have been restored, so redelivered messages run again", "identity", c.opts.Identity.String())
	c.recv.forgetHistory()
	c.tasks.forgetEnded()
}

// forgetHistory makes each redelivery a new message, which keeps its place in the queue. The messages that the program
// still has are void: their results would describe the earlier history. It runs between two sessions.
func (r *receiver) forgetHistory() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for key, m := range r.own.working {
		m.void = true
		if m.handling {
			r.undone[key] = m
		}
	}
	r.own, r.nacks = newWindow(r.client.opts.DedupeWindow), nackLog{limit: r.nacks.limit}
	clear(r.unsentAcks)
}

// forgetEnded lets the tracker accept the tasks that a restore has opened again.
func (tr *taskTracker) forgetEnded() {
	tr.mu.Lock()
	defer tr.mu.Unlock()
	clear(tr.ended)
	tr.endedOrder = nil
}
