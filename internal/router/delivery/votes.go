package delivery

import (
	"sort"

	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Verdict is a receiver's vote in a tracked send: an ack, a nack, or the loss of the message.
type Verdict uint8

// The verdicts.
const (
	VoteAck Verdict = iota + 1
	VoteNack
	// VoteGone means that the receiver can no longer ack or nack the message.
	VoteGone
)

// Ballots collects votes. Vote is called with the mailbox's lock held, and must not call the mailbox.
type Ballots interface {
	Vote(id uint64, v Verdict, reason string)
}

// Ballot is the handle by which one receiver votes in one tracked send. Only the first vote
// counts. The zero value ignores votes.
type Ballot struct {
	Box Ballots
	ID  uint64
	// AwaitsRetries means that a nack with requeue is no vote. A later attempt may still answer a request.
	AwaitsRetries bool
	// HidesErrors means that the reason of a vote must not be the text of a handler's exception.
	HidesErrors bool
}

// Cast records the vote.
func (b Ballot) Cast(v Verdict, reason string) {
	if b.Box != nil {
		b.Box.Vote(b.ID, v, reason)
	}
}

const (
	// maxSharedVotes limits a session's unacknowledged shared deliveries of tracked sends.
	// Beyond it, a delivery is sent without an id, and its receiver counts as gone.
	maxSharedVotes = 4096

	reasonNacked         = "nacked"
	reasonExpired        = "expired"
	reasonLagged         = "lagged"
	reasonTooManyUnacked = "too_many_unacknowledged"
)

// votes holds a session's ballots, and maps wire ids to ledger ids. The zero value is ready,
// and costs nothing without tracked sends.
//
// Wire ids are consecutive across all lanes. An inbox's delivery gets its ledger id when it is
// queued. A shared delivery of a tracked send needs a wire id too, but gets it only when it is
// sent, because it may be dropped before that. Each one puts the wire ids one further ahead of
// the ledger's. Each skipped record puts them one further behind.
type votes struct {
	byRecord map[uint64]Ballot // the ballots of the records with recordVotes
	shared   queue[sharedVote] // by ascending id; at most maxSharedVotes
	trimmed  uint64            // the number of entries trimmed from shared
	skipped  skips             // the records without a wire id
}

type sharedVote struct {
	id     uint64 // on the wire
	ballot Ballot
	done   bool
}

// ahead returns the next wire id minus the next ledger id. It wraps around if negative.
func (s *votes) ahead() uint64 { return s.trimmed + uint64(s.shared.len()) - s.skipped.count() }

// from returns the index of the first shared vote whose id is at least id.
func (s *votes) from(id uint64) int {
	return sort.Search(s.shared.len(), func(i int) bool { return s.shared.at(i).id >= id })
}

// split maps a wire id to a shared vote or else a ledger id. A trimmed delivery maps to an id
// below the ledger's first.
func (s *votes) split(id uint64) (record uint64, vote *sharedVote) {
	i := s.from(id)
	if i < s.shared.len() && s.shared.at(i).id == id {
		return 0, s.shared.at(i)
	}
	return s.toLedger(id, s.trimmed+uint64(i)), nil
}

// upTo returns the ledger id of the last record whose wire id is at most id. If that was
// trimmed, the result is below the ledger's first id.
func (s *votes) upTo(id uint64) (record uint64) {
	return s.toLedger(id, s.trimmed+uint64(s.from(id+1)))
}

// toLedger maps a wire id to a ledger id, given the number of shared votes up to it.
func (s *votes) toLedger(id, shared uint64) uint64 {
	if id <= shared {
		return 0
	}
	return s.skipped.record(id - shared)
}

// takeVoted registers the ballot of the batch's last frame, which is a shared one. In Client
// mode it gives the frame a wire id.
func (m *Mailbox) takeVoted(b *Batch, ballot Ballot) {
	switch {
	case ballot.Box == nil:
	case m.opts.Mode == Auto:
		b.votes = append(b.votes, ballot)
	case m.votes.shared.len() >= maxSharedVotes:
		ballot.Cast(VoteGone, reasonTooManyUnacked)
	default:
		id := m.highest + m.votes.ahead() + 1
		m.votes.shared.push(sharedVote{id: id, ballot: ballot})
		last := len(b.Frames) - 1
		b.Frames[last] = envelope.Renumber(nil, b.Frames[last], id)
	}
}

// renumber corrects the wire id in the batch's last frame, if the offset has changed since r
// was queued.
func (m *Mailbox) renumber(b *Batch, r *record) {
	if ahead := m.votes.ahead(); r.ahead != uint32(ahead) {
		last := len(b.Frames) - 1
		b.Frames[last] = envelope.Renumber(nil, b.Frames[last], m.highest+ahead)
	}
}

// register stores the ballot of a queued record, if its send is tracked or is a request.
func (m *Mailbox) register(in *Inbox, v *envelope.View, id uint64) {
	if v.Tracking == 0 && !v.AwaitsReply || in.Ballot == nil {
		return
	}
	b := in.Ballot(v)
	if b.Box == nil {
		return
	}
	if m.votes.byRecord == nil {
		m.votes.byRecord = map[uint64]Ballot{}
	}
	m.votes.byRecord[id] = b
	m.ledger.at(id).flags |= recordVotes
}

// HidesErrors returns [Ballot.HidesErrors] for the delivery with a wire id. It is true unless that delivery is open.
func (m *Mailbox) HidesErrors(id uint64) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	record, shared, err := m.resolve(id)
	switch {
	case err != nil:
		return true
	case shared != nil:
		return shared.ballot.HidesErrors
	}
	return m.votes.byRecord[record].HidesErrors
}

// vote casts the vote of a record, if it has one.
func (m *Mailbox) vote(id uint64, v Verdict, reason string) {
	if m.ledger.at(id).flags&recordVotes != 0 {
		m.votes.byRecord[id].Cast(v, reason)
	}
}

// ackShared acks the open shared votes up to a wire id.
func (m *Mailbox) ackShared(upTo uint64) {
	for i := range m.votes.shared.len() {
		s := m.votes.shared.at(i)
		if s.id > upTo {
			break
		}
		if !s.done {
			s.done = true
			s.ballot.Cast(VoteAck, "")
		}
	}
}

// trim drops the done records and shared votes at the front. A shared vote stays while an
// earlier record is open, because mapping that record's wire id depends on it.
func (m *Mailbox) trim() {
	m.ledger.trim()
	s := &m.votes
	s.skipped.trim(m.ledger.first)
	for s.shared.len() > 0 {
		front := s.shared.at(0)
		if !front.done || m.ledger.first <= s.toLedger(front.id-1, s.trimmed) {
			return
		}
		s.shared.drop(1)
		s.trimmed++
	}
}

// castWritten acks the written frames of tracked sends, for a session in Auto mode.
func (m *Mailbox) castWritten(b *Batch) {
	for _, ballot := range b.votes {
		ballot.Cast(VoteAck, "")
	}
	if len(m.votes.byRecord) == 0 {
		return
	}
	for _, taken := range b.taken {
		if taken.id >= m.ledger.first {
			m.vote(taken.id, VoteAck, "")
		}
	}
}
