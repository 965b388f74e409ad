package tracker

// Mode selects the votes that decide a send.
type Mode uint8

// The modes.
const (
	// First lets the first ack or nack of any member decide.
	First Mode = iota + 1
	// All requires an ack from every member.
	All
)

// State is the final state of a send.
type State uint8

// The states.
const (
	Acked State = iota + 1
	Nacked
	TimedOut
)

// NoEligible is the nack reason of a send without members.
const NoEligible = "no_eligible_subscribers"

// Outcome is the result of a send.
type Outcome struct {
	State State
	// Reason explains a nack. Gone means that no member nacked, but the members whose votes
	// were needed have left or lost the message.
	Reason string
	Gone   bool
	// Acked counts the acks, and Eligible the members. Both are 0 if the send has no members.
	Acked, Eligible uint32
}

// Result reports whether a vote found an open send.
type Result uint8

// The results.
const (
	// OK means that the send was open. A member's repeated vote has no effect.
	OK Result = iota
	// NotTracked means that the send has ended or never existed.
	NotTracked
)

// Ref identifies an open send. The zero value is invalid, and a Ref becomes invalid when its
// send ends.
type Ref uint64

// Vote is one member's handle in one send. Like a [Ref], it is valid until the send ends.
type Vote uint64

// Member is a receiver that can take part in sends. The zero value is invalid.
type Member uint32

// Tracker holds the open sends, up to a limit. It is not safe for concurrent use. It reuses
// its memory and never shrinks.
type Tracker[T any] struct {
	limit   int
	decided func(tag T, o Outcome)
	open    int
	sends   []send[T]
	freed   []int32 // free indexes of sends
	edges   []edge
	spare   int32 // the first free edge, linked by ofSend, or none
	members []member
	left    []Member // free members
	wheel   wheel
}

type send[T any] struct {
	tag      T
	gen      uint32
	mode     Mode
	open     bool
	elected  bool
	first    int32 // of its edges
	owed     uint32
	acked    uint32
	eligible uint32
}

// edge links a send to one of its members. It is in the member's list while the member owes its vote.
type edge struct {
	gen        uint32
	send       int32
	ofSend     int32 // the next of the same send
	member     Member
	next, prev int32 // of the same member
	owed       bool
}

type member struct {
	head int32
	owes int
}

const none = int32(-1)

// New returns a tracker for at most limit open sends. It calls decided once for each send that
// ends and was not cancelled. decided must not call the tracker.
func New[T any](limit int, decided func(tag T, o Outcome)) *Tracker[T] {
	return &Tracker[T]{limit: limit, decided: decided, spare: none, members: make([]member, 1)}
}

// Len returns the number of open sends.
func (t *Tracker[T]) Len() int { return t.open }

// Owes returns the number of votes that a member owes.
func (t *Tracker[T]) Owes(m Member) int { return t.members[m].owes }

// Join returns a new member. The caller must later pass it to Leave.
func (t *Tracker[T]) Join() Member {
	if n := len(t.left); n > 0 {
		m := t.left[n-1]
		t.left = t.left[:n-1]
		return m
	}
	t.members = append(t.members, member{head: none})
	return Member(len(t.members) - 1)
}

// Leave removes a member, which must not be used again. Its open votes count as gone: a send
// in mode All fails, and one in mode First fails if no other member can vote.
func (t *Tracker[T]) Leave(m Member, reason string) {
	for t.members[m].head != none {
		t.gone(t.members[m].head, reason)
	}
	t.left = append(t.left, m)
}

// Register opens a send that times out at deadline, in the milliseconds of Advance. It reports
// false if the limit is reached.
func (t *Tracker[T]) Register(tag T, mode Mode, deadline int64) (Ref, bool) {
	if t.open >= t.limit {
		return 0, false
	}
	var i int32
	if n := len(t.freed); n > 0 {
		i, t.freed = t.freed[n-1], t.freed[:n-1]
	} else {
		t.sends = append(t.sends, send[T]{})
		i = int32(len(t.sends) - 1)
	}
	s := &t.sends[i]
	*s = send[T]{tag: tag, gen: s.gen + 1, mode: mode, open: true, first: none}
	t.wheel.add(i, deadline)
	t.open++
	return Ref(handle(i, s.gen)), true
}

// Elect fixes the members of a send, which must be distinct. Only the first call has an
// effect. It appends their votes to votes, in the same order. A send without members fails at
// once with [NoEligible].
func (t *Tracker[T]) Elect(r Ref, members []Member, votes []Vote) []Vote {
	i, ok := t.find(r)
	if !ok || t.sends[i].elected {
		return votes
	}
	s := &t.sends[i]
	s.elected = true
	if len(members) == 0 {
		t.end(i, Outcome{State: Nacked, Reason: NoEligible})
		return votes
	}
	for _, m := range members {
		e := t.newEdge()
		at := &t.edges[e]
		at.send, at.ofSend, at.member, at.owed = i, s.first, m, true
		s.first = e
		t.link(e)
		votes = append(votes, Vote(handle(e, at.gen)))
	}
	s.owed, s.eligible = uint32(len(members)), uint32(len(members))
	return votes
}

// Ack records a member's ack.
func (t *Tracker[T]) Ack(v Vote) Result {
	e, ok := t.edge(v)
	if !ok {
		return NotTracked
	}
	at := &t.edges[e]
	if !at.owed {
		return OK
	}
	s := &t.sends[at.send]
	t.unlink(e)
	s.acked++
	s.owed--
	if s.mode == First || s.owed == 0 {
		t.end(at.send, Outcome{State: Acked})
	}
	return OK
}

// Nack fails the send, unless the member has already voted.
func (t *Tracker[T]) Nack(v Vote, reason string) Result {
	e, ok := t.edge(v)
	if !ok {
		return NotTracked
	}
	if t.edges[e].owed {
		t.end(t.edges[e].send, Outcome{State: Nacked, Reason: reason})
	}
	return OK
}

// Gone records that a member will not vote on one send, for example because it lagged.
func (t *Tracker[T]) Gone(v Vote, reason string) Result {
	e, ok := t.edge(v)
	if !ok {
		return NotTracked
	}
	if t.edges[e].owed {
		t.gone(e, reason)
	}
	return OK
}

// gone withdraws a vote that is still owed.
func (t *Tracker[T]) gone(e int32, reason string) {
	i := t.edges[e].send
	t.unlink(e)
	s := &t.sends[i]
	s.owed--
	if s.mode == All || s.owed == 0 {
		t.end(i, Outcome{State: Nacked, Reason: reason, Gone: true})
	}
}

// Count returns the progress of a vote's send, while it is open.
func (t *Tracker[T]) Count(v Vote) (tag T, acked, eligible uint32, ok bool) {
	e, ok := t.edge(v)
	if !ok {
		return tag, 0, 0, false
	}
	s := &t.sends[t.edges[e].send]
	return s.tag, s.acked, s.eligible, true
}

// Decide ends a send with the given outcome, regardless of open votes.
func (t *Tracker[T]) Decide(r Ref, o Outcome) Result {
	i, ok := t.find(r)
	if !ok {
		return NotTracked
	}
	t.sends[i].acked += o.Acked
	t.sends[i].eligible = max(t.sends[i].eligible, o.Eligible)
	t.end(i, o)
	return OK
}

// Cancel removes a send without an outcome.
func (t *Tracker[T]) Cancel(r Ref) {
	if i, ok := t.find(r); ok {
		t.release(i)
	}
}

// Advance sets the time, and ends the sends whose deadline has come.
func (t *Tracker[T]) Advance(now int64) {
	t.wheel.advance(now, func(i int32) { t.end(i, Outcome{State: TimedOut}) })
}

// Next returns the latest time at which to call Advance, which may be before the first
// deadline. ok is false if no send is open.
func (t *Tracker[T]) Next() (at int64, ok bool) {
	_, _, at, ok = t.wheel.next()
	return at, ok
}

func (t *Tracker[T]) end(i int32, o Outcome) {
	s := &t.sends[i]
	tag := s.tag
	o.Acked, o.Eligible = s.acked, s.eligible
	t.release(i)
	t.decided(tag, o)
}

func (t *Tracker[T]) release(i int32) {
	s := &t.sends[i]
	for e := s.first; e != none; {
		next := t.edges[e].ofSend
		if t.edges[e].owed {
			t.unlink(e)
		}
		t.edges[e] = edge{gen: t.edges[e].gen, send: none, ofSend: t.spare}
		t.spare = e
		e = next
	}
	t.wheel.remove(i)
	*s = send[T]{gen: s.gen}
	t.freed = append(t.freed, i)
	t.open--
}

func (t *Tracker[T]) newEdge() int32 {
	e := t.spare
	if e == none {
		t.edges = append(t.edges, edge{})
		e = int32(len(t.edges) - 1)
	} else {
		t.spare = t.edges[e].ofSend
	}
	t.edges[e].gen++
	return e
}

func (t *Tracker[T]) link(e int32) {
	m := &t.members[t.edges[e].member]
	t.edges[e].next, t.edges[e].prev = m.head, none
	if m.head != none {
		t.edges[m.head].prev = e
	}
	m.head = e
	m.owes++
}

func (t *Tracker[T]) unlink(e int32) {
	at := &t.edges[e]
	m := &t.members[at.member]
	if at.next != none {
		t.edges[at.next].prev = at.prev
	}
	if at.prev != none {
		t.edges[at.prev].next = at.next
	} else {
		m.head = at.next
	}
	at.owed = false
	m.owes--
}

// handle packs an index and its generation into a non-zero value.
func handle(i int32, gen uint32) uint64 { return uint64(i+1)<<32 | uint64(gen) }

func (t *Tracker[T]) find(r Ref) (int32, bool) {
	i := int(r>>32) - 1
	if i < 0 || i >= len(t.sends) || !t.sends[i].open || t.sends[i].gen != uint32(r) {
		return 0, false
	}
	return int32(i), true
}

func (t *Tracker[T]) edge(v Vote) (int32, bool) {
	e := int(v>>32) - 1
	if e < 0 || e >= len(t.edges) || t.edges[e].send == none || t.edges[e].gen != uint32(v) {
		return 0, false
	}
	return int32(e), true
}
