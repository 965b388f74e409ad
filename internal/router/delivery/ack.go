package delivery

import (
	"cmp"
	"fmt"
)

// AckError reports a rejected acknowledgement. The ids before the offending one in the same
// frame have been processed.
type AckError struct {
	ID     uint64
	Reason AckReason
}

// AckReason is the cause of an [AckError].
type AckReason uint8

// The reasons.
const (
	AckNotDelivered AckReason = iota + 1
	AckTwice
	AckInAuto
	AckNoJob
)

func (r AckReason) String() string {
	switch r {
	case AckNotDelivered:
		return "was never delivered on this session"
	case AckTwice:
		return "is already acknowledged"
	case AckInAuto:
		return "needs ack_mode CLIENT"
	case AckNoJob:
		return "is not a pool job and cannot be released"
	}
	return "is rejected"
}

func (e *AckError) Error() string {
	return fmt.Sprintf("delivery %d %s", e.ID, e.Reason)
}

// Ack acknowledges all deliveries up to an id, except nacked ones, which are redelivered under
// a new id. An id at or below that of the last call is an error, because it shows that the
// client has mixed up its sessions.
func (m *Mailbox) Ack(upTo uint64) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.checkAckID(upTo); err != nil {
		return err
	}
	if upTo <= m.upTo {
		return &AckError{upTo, AckTwice}
	}
	m.ackShared(upTo)
	last := m.votes.upTo(upTo)
	m.deliveryArrived(last)
	for id := max(m.ledger.first, m.upToRec+1); id <= last; id++ {
		if m.ledger.at(id).flags&recordNacked == 0 {
			m.vote(id, VoteAck, "")
			m.done(id)
		}
	}
	m.upTo, m.upToRec = upTo, max(m.upToRec, last)
	m.trim()
	m.signal()
	return nil
}

// AckOne acknowledges a single delivery.
func (m *Mailbox) AckOne(id uint64) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	record, shared, err := m.resolve(id)
	switch {
	case err != nil:
		return err
	case shared != nil:
		shared.done = true
		shared.ballot.Cast(VoteAck, "")
	default:
		m.vote(record, VoteAck, "")
		m.done(record)
	}
	m.trim()
	m.signal()
	return nil
}

// Nacked is a delivery that its client has nacked.
type Nacked struct {
	Inbox *Inbox // nil for a broadcast
	// ID is the ledger's id, which may differ from the one on the wire.
	ID uint64
	// Position identifies the message after a nack without requeue. For a live delivery that the
	// tail has not read yet it is [NoPosition], and Seq identifies the message.
	Position int64
	Seq      uint64
	// Tries is the number of failed tries that the client has reported, or 0.
	Tries int
}

// Nack fails a delivery. With requeue it stays open, and the inbox's owner redelivers it (see
// [Inbox.Deliver]); otherwise it is done. The nack counts against a tracked send, except for a
// requeued job or request, which a later attempt may still finish. A broadcast is never redelivered.
func (m *Mailbox) Nack(id uint64, requeue bool, reason string) (Nacked, error) {
	return m.nack(id, requeue, !requeue, reason)
}

// NackLast is [Mailbox.Nack] for an attempt that no other follows, so it always counts against a
// tracked send. With requeue the delivery stays open until the inbox's owner has dead-lettered it.
func (m *Mailbox) NackLast(id uint64, requeue bool, reason string) (Nacked, error) {
	return m.nack(id, requeue, true, reason)
}

func (m *Mailbox) nack(id uint64, requeue, last bool, reason string) (Nacked, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	record, shared, err := m.resolve(id)
	if err != nil {
		return Nacked{}, err
	}
	reason = cmp.Or(reason, reasonNacked)
	if shared != nil {
		shared.done = true
		shared.ballot.Cast(VoteNack, reason)
		m.trim()
		return Nacked{}, nil
	}
	r := m.ledger.at(record)
	n := Nacked{Inbox: r.inbox, ID: record}
	if tries := m.tried.of(record); tries != nil {
		n.Tries = tries.Count
	}
	awaitsRetries := r.inbox != nil && r.inbox.Worker || m.votes.byRecord[record].AwaitsRetries
	if last || !awaitsRetries {
		m.vote(record, VoteNack, reason)
	}
	if requeue {
		r.flags |= recordNacked
		m.unacked--
	} else {
		n.Position = r.position
		if r.inbox != nil && r.position == none {
			n.Seq = r.inbox.liveSeq(record)
		}
		m.done(record)
		m.trim()
	}
	m.signal()
	return n, nil
}

func (m *Mailbox) checkAckID(id uint64) error {
	if m.opts.Mode != Client {
		return &AckError{id, AckInAuto}
	}
	if id == 0 || id > m.highest+m.votes.ahead() {
		return &AckError{id, AckNotDelivered}
	}
	return nil
}

// resolve maps an open wire id, which the client has named, to a ledger record or a shared delivery.
func (m *Mailbox) resolve(id uint64) (record uint64, shared *sharedVote, _ error) {
	if err := m.checkAckID(id); err != nil {
		return 0, nil, err
	}
	record, shared = m.votes.split(id)
	if shared != nil && shared.done ||
		shared == nil && (record < m.ledger.first || m.ledger.at(record).flags&(recordDone|recordNacked) != 0) {
		return 0, nil, &AckError{id, AckTwice}
	}
	if shared == nil {
		m.deliveryArrived(record)
	}
	return record, shared, nil
}

// done marks a delivery as done. The caller holds mu.
func (m *Mailbox) done(id uint64) {
	r := m.ledger.at(id)
	if r.flags&recordDone != 0 {
		return
	}
	if r.flags&recordSent != 0 && r.flags&recordNacked == 0 {
		m.unacked--
	}
	r.flags |= recordDone
	if r.flags&recordVotes != 0 {
		delete(m.votes.byRecord, id)
	}
	if r.inbox == nil {
		return
	}
	r.inbox.finish(r.position)
	if r.flags&(recordReported|recordNacked) == recordReported {
		r.inbox.Done(uint64(r.position))
	}
}

// Finish marks a nacked or abandoned delivery as done. id is the ledger's.
func (m *Mailbox) Finish(id uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if id >= m.ledger.first && id < m.ledger.next {
		m.done(id)
		m.trim()
	}
	m.signal()
}

// Release ends the delivery of a pool job that no handler has started, and returns the
// job's position. id is the one on the wire.
func (m *Mailbox) Release(id uint64) (position uint64, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	record, shared, err := m.resolve(id)
	if err != nil {
		return 0, err
	}
	if shared != nil || !m.ledger.at(record).inbox.Worker {
		return 0, &AckError{id, AckNoJob}
	}
	r := m.ledger.at(record)
	position = uint64(r.position)
	r.flags &^= recordReported
	m.done(record)
	m.trim()
	m.signal()
	return position, nil
}

// PositionOf returns the log position of an open delivery. known is false until the tail has
// read the message.
func (m *Mailbox) PositionOf(id uint64) (position uint64, known, open bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.closed || id < m.ledger.first || id >= m.ledger.next {
		return 0, false, false
	}
	r := m.ledger.at(id)
	if r.flags&recordDone != 0 {
		return 0, false, false
	}
	if r.position == none {
		return 0, false, true
	}
	return uint64(r.position), true, true
}

// OldestTaken returns the id of the oldest delivery that the pump has taken and that is not done, or 0.
func (m *Mailbox) OldestTaken() uint64 {
	m.mu.Lock()
	defer m.mu.Unlock()
	for id := m.ledger.first; id <= m.highest; id++ {
		if m.ledger.at(id).flags&recordDone == 0 {
			return id
		}
	}
	return 0
}

// SettleOne marks a result of [Mailbox.OldestTaken] as done in Auto mode, if it was written.
func (m *Mailbox) SettleOne(id uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.opts.Mode != Auto || id == 0 || id < m.ledger.first {
		return
	}
	if r := m.ledger.at(id); r.flags&recordDone == 0 && r.sentEnd != 0 {
		m.deliveryArrived(id)
		m.done(id)
		m.trim()
	}
}

// Settle marks written deliveries as done in Auto mode (delivery rule A). A delivery is done
// if more than window bytes were written after it, or if it was written at or before the time
// before, in ms of the gateway's uptime. That time also ends gap notices, in both modes.
// Nothing is done while the stream is blocked.
func (m *Mailbox) Settle(window uint64, before int64, blocked bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if blocked {
		return
	}
	m.endNotices(func(n *notice) bool { return n.written && n.sentAt <= before })
	if m.opts.Mode != Auto {
		return
	}
	for id := m.ledger.first; id <= m.highest; id++ {
		r := m.ledger.at(id)
		if r.flags&recordDone != 0 {
			continue
		}
		if r.sentEnd == 0 {
			break
		}
		if m.written-r.sentEnd <= window && r.sentAt > before {
			break
		}
		m.deliveryArrived(id)
		m.done(id)
	}
	m.trim()
	m.signal()
}
