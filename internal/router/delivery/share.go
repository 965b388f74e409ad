package delivery

import "github.com/aether-gateway/gateway/internal/wire/budget"

// freeResponseBytes is the buffer space for responses that a mailbox has without a charge. It
// holds one chunk in a lane and one in the pump's batch, so a client that reads stays within it.
const freeResponseBytes = 2 * chunkSize

// Shares charge a session's caller for the buffers that [Budget] cannot deny. A mailbox bounds
// only its own session, and one caller can have thousands. The zero value has no limit.
type Shares struct {
	// Responses is charged for urgent frames and replies beyond freeResponseBytes. If the caller
	// has exhausted it, a further one overflows the mailbox.
	Responses *budget.Claim
	// Oversize is charged for a delivery above the limit of the tracked lane, which only an empty
	// lane accepts. While the caller has crowded it, such a delivery stays in the log.
	Oversize *budget.Claim
}

// charges is a mailbox's use of its [Shares], in bytes. The mailbox's lock guards it.
type charges struct {
	responses       int // charged to Shares.Responses
	takenResponses  int // the capacity of the response chunks in the pump's batch
	oversize        int // charged to Shares.Oversize
	queuedOversize  int // the oversize delivery at the head of the tracked lane
	takenOversize   int // the oversize delivery in the pump's batch
	oversizeWaiting bool
}

// responseBytes returns the capacity of the buffers that hold urgent frames and replies.
func (m *Mailbox) responseBytes() int {
	return m.urgent.capacity + m.replies.capacity + m.charges.takenResponses
}

// responseRoom reports whether an urgent frame or a reply fits.
func (m *Mailbox) responseRoom(size int) bool {
	if m.urgent.bytes+m.replies.bytes+size > m.opts.ControlBytes {
		return false
	}
	// A caller may always hold as much as one of its sessions.
	return m.responseBytes()+size <= freeResponseBytes || !m.opts.Shares.Responses.Exhausted(int64(m.opts.ControlBytes))
}

// oversizeRoom reports whether the empty tracked lane accepts a delivery above its limit.
func (m *Mailbox) oversizeRoom() bool {
	m.charges.oversizeWaiting = m.opts.Shares.Oversize.Crowded()
	return !m.charges.oversizeWaiting
}

// RetryOversize wakes the pump if a delivery waits for [Shares.Oversize]. Call it periodically,
// because other mailboxes free that share without a signal.
func (m *Mailbox) RetryOversize() {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.charges.oversizeWaiting {
		m.charges.oversizeWaiting = false
		m.signal()
	}
}

// chargeShares brings the charges up to date. Small frames to a client that reads change neither,
// so they take no lock here.
func (m *Mailbox) chargeShares() {
	c := &m.charges
	responses, oversize := 0, 0
	if !m.closed {
		responses, oversize = max(m.responseBytes()-freeResponseBytes, 0), c.queuedOversize+c.takenOversize
	}
	m.opts.Shares.Responses.Adjust(int64(responses - c.responses))
	m.opts.Shares.Oversize.Adjust(int64(oversize - c.oversize))
	c.responses, c.oversize = responses, oversize
}
