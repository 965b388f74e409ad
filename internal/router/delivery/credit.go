package delivery

// Credit returns the number of tracked deliveries that the session holds, and the
// number of further pool jobs that its window has room for.
func (m *Mailbox) Credit() (load, free int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if load = m.load(); m.acceptsJob(0) {
		free = min(m.opts.MaxUnacked-load, maxQueueFrames-m.tracked.frames, maxRecords-m.ledger.len())
	}
	return load, free
}
