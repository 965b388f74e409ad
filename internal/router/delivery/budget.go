package delivery

import "sync/atomic"

const (
	// budgetShare divides the free part of a budget to give the limit of one queue. Queues
	// therefore shrink as the budget fills, and stalled sessions leave room for the others.
	budgetShare = 4
	// minQueueBytes is what a session may queue even when the budget is spent, so that it
	// makes progress.
	minQueueBytes = 32 << 10
)

// Budget is the memory that the mailboxes of a process share. It counts all their buffers.
// A delivery that does not fit stays in the log. Responses and one oversize delivery count,
// but only [Options.ControlBytes] and [Shares] reject them. A nil Budget has no limit. It is
// safe for concurrent use.
type Budget struct {
	limit int64
	used  atomic.Int64
}

// NewBudget returns a budget of so many bytes, or nil if bytes is not positive.
func NewBudget(bytes int64) *Budget {
	if bytes <= 0 {
		return nil
	}
	return &Budget{limit: bytes}
}

// Used returns the bytes that mailboxes hold.
func (b *Budget) Used() int64 {
	if b == nil {
		return 0
	}
	return b.used.Load()
}

// Limit returns the size of the budget in bytes; 0 if there is none.
func (b *Budget) Limit() int64 {
	if b == nil {
		return 0
	}
	return b.limit
}

// allow reduces the limit of one queue to its share of the free budget.
func (b *Budget) allow(limit int) int {
	if b == nil {
		return limit
	}
	return int(min(int64(limit), max((b.limit-b.used.Load())/budgetShare, minQueueBytes)))
}

// queueLimit is the present limit of the tracked lane, in bytes.
func (m *Mailbox) queueLimit() int { return m.opts.Budget.allow(m.opts.QueueBytes) }

// account charges the budget and the shares for the buffers that the mailbox holds now. The lock
// is held.
func (m *Mailbox) account() {
	m.chargeShares()
	size := 0
	if !m.closed {
		size = m.urgent.capacity + m.replies.capacity + m.tracked.capacity + m.writing + m.fenced
	}
	if b := m.opts.Budget; b != nil && size != m.charged {
		b.used.Add(int64(size - m.charged))
		m.charged = size
	}
}
