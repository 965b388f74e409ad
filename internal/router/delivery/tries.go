package delivery

// FailedTries is a client's report on a delivery that it retries in place.
type FailedTries struct {
	// Count omits the tries for which the message was not at fault, so it may be 0.
	Count     int
	LastError string
}

// reportedTries is the latest report of a session. One is enough, because a client that keeps the order retries only
// one message at a time.
type reportedTries struct {
	record uint64 // the ledger's id
	tries  *FailedTries
}

// of returns nil unless the report concerns a record.
func (r reportedTries) of(record uint64) *FailedTries {
	if r.record != record {
		return nil
	}
	return r.tries
}

// Tried records the failed tries of an open delivery, in place of the session's earlier report. id is the one on the
// wire. It ignores a broadcast, which has only one try.
func (m *Mailbox) Tried(id uint64, tries FailedTries) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	record, shared, err := m.resolve(id)
	if err == nil && shared == nil {
		m.tried = reportedTries{record, &tries}
	}
	return err
}

// RetriedInPlace returns the address of the open delivery on which the client has reported, or "".
func (m *Mailbox) RetriedInPlace() string {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.tried.tries == nil || m.tried.record < m.ledger.first {
		return ""
	}
	r := m.ledger.at(m.tried.record)
	if r.inbox == nil || r.flags&(recordNacked|recordDone) != 0 {
		return ""
	}
	return r.inbox.Address
}
