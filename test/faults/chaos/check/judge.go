package check

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// Rule names a promise.
type Rule string

// The promises that are judged.
const (
	// Lost: a message with a receipt was not processed by its receiver, or a poison job is not
	// among the dead letters.
	Lost Rule = "lost"
	// DeadLettered: a message that is not poison is among the dead letters.
	DeadLettered Rule = "dead-lettered"
	// Duplicated: a message was processed twice by a receiver that deduplicates, arrived twice
	// within a session, reached two workers unflagged, or came from two positions in the log.
	Duplicated Rule = "duplicated"
	// Reordered: a message arrived after a later one from its sender to its address.
	Reordered Rule = "reordered"
	// Foreign: a receiver got a message that was not for it, or was never sent.
	Foreign Rule = "foreign"
	// Unflagged: a process delivered a message again without the redelivered flag.
	Unflagged Rule = "unflagged"
	// Stale: a session still got messages long after another one had replaced it.
	Stale Rule = "stale"
	// Positions: the positions within a session do not rise.
	Positions Rule = "positions"
	// Unfinished: a task that was created has not ended.
	Unfinished Rule = "unfinished"
	// Stranded: a task that has not ended has no live holder, no deadline, no
	// place in a queue, and waits for nothing that it names.
	Stranded Rule = "stranded"
	// TwoHolders: two workers had one attempt of a task, or one completed an
	// attempt that was another's.
	TwoHolders Rule = "two holders"
	// Revived: an ended task continued, or ended differently than was confirmed.
	Revived Rule = "revived"
	// Attempts: a task was attempted, or a launch assigned, more often than allowed.
	Attempts Rule = "attempts"
	// TwoStarts: an identity had two concurrent launches.
	TwoStarts Rule = "two starts"
	// Untold: a connected creator was not notified of its task's end.
	Untold Rule = "untold"
)

// Violation is a broken promise.
type Violation struct {
	Rule    Rule
	Message Message
	Task    string // "": it is about a message
	Who     string
	Event   int // index of the event that shows it; of the first attempt for Lost
	Text    string
}

func (v Violation) String() string {
	if v.Task != "" {
		return fmt.Sprintf("%s: task %s, %s: %s", v.Rule, v.Task, v.Who, v.Text)
	}
	return fmt.Sprintf("%s: %s, receiver %s: %s", v.Rule, v.Message, v.Who, v.Text)
}

// mode is how an address is read.
type mode uint8

const (
	nobody mode = iota // no receiver of the history has it
	exclusive
	workers
	shared
)

// address describes the receivers of an address in a history.
type address struct {
	mode      mode
	class     string
	receivers []*reader
}

// reader is a receiver and the messages that it has received.
type reader struct {
	Receiver
	session   string
	joined    time.Duration
	stays     []*span // its sessions, which do not overlap
	processed map[Message]int
	position  map[string]int64 // by address, of the session
	came      map[pair]*seqs   // of the session, shared and workers
}

// pair is a sender and an address.
type pair struct{ sender, to string }

// seqs holds the sequence numbers that arrived for one pair.
type seqs struct {
	list    []int
	highest int
}

// message is the judge's state for one message.
type message struct {
	Message
	attempts    []int         // indexes of the events
	failed      time.Duration // when its first failure was recorded; -1: never
	answered    bool
	stored      bool
	maybe       bool // a failure left open whether it is stored
	storedAt    time.Duration
	joins       int  // sessions of its sender before the first attempt
	repeated    bool // its sender, or its client, has sent it again
	got         []delivery
	position    int64 // the first one reported; NoPosition: none
	processed   bool
	dead        bool // it is among the dead letters
	poison      bool
	noConsumers bool // a receipt reported no consumers
}

type delivery struct {
	who, session, gateway string
	flagged               bool
	at                    time.Duration
}

type judge struct {
	h         History
	addresses map[string]*address
	readers   map[string]*reader
	messages  map[Message]*message
	order     []*message     // by first attempt
	first     map[pair]*seqs // of first deliveries to exclusive addresses
	joins     map[string]int
	began     map[string]time.Duration // sessions of readers
	histories map[string]string        // of those sessions
	newest    map[string]time.Duration // by session: the send time of its latest message
	open      map[string]*span         // of readers, by session
	faults    []*span
	suspects  []suspect
	late      []late
	tasks     map[string]*taskStory
	result    *Result
}

// span is the time of a session or a fault; to is -1 while it lasts.
type span struct {
	from, to time.Duration
	gaps     map[string]bool // of a session: the addresses with a gap notice; "" is all
	fault    Event           // of a fault
}

// close ends an open span.
func (s *span) close(at time.Duration) {
	if s != nil && s.to < 0 {
		s.to = at
	}
}

// Judge compares a history with the promises.
func Judge(h History) *Result {
	j := &judge{
		h: h, addresses: map[string]*address{}, readers: map[string]*reader{}, messages: map[Message]*message{},
		first: map[pair]*seqs{}, joins: map[string]int{}, began: map[string]time.Duration{}, newest: map[string]time.Duration{}, open: map[string]*span{},
		histories: map[string]string{},
		tasks:     map[string]*taskStory{},
		result:    &Result{Rows: map[string]*Row{}, Faults: map[string]int{}},
	}
	for _, r := range h.Receivers {
		j.add(r)
	}
	for i, e := range h.Events {
		j.event(i, e)
	}
	j.end()
	slices.SortStableFunc(j.result.Violations, func(a, b Violation) int { return cmp.Compare(a.Event, b.Event) })
	return j.result
}

func (j *judge) add(r Receiver) {
	rd := &reader{
		Receiver: r, processed: map[Message]int{}, position: map[string]int64{}, came: map[pair]*seqs{},
	}
	j.readers[r.Name] = rd
	join := func(name string, m mode, class string) {
		if name == "" {
			return
		}
		a := j.addresses[name]
		if a == nil {
			a = &address{mode: m, class: class}
			j.addresses[name] = a
		}
		a.receivers = append(a.receivers, rd)
	}
	join(r.Exclusive, exclusive, cmp.Or(r.Class, "exclusive"))
	join(r.Workers, workers, cmp.Or(r.Class, "workers"))
	for _, s := range r.Shared {
		join(s, shared, "shared")
	}
}

func (j *judge) violate(rule Rule, m Message, who string, event int, format string, args ...any) {
	j.result.Violations = append(j.result.Violations, Violation{Rule: rule, Message: m, Who: who, Event: event, Text: fmt.Sprintf(format, args...)})
	row := j.row(m.To)
	switch rule {
	case Lost:
		row.Lost++
	case DeadLettered:
		row.DeadLettered++
	case Duplicated:
		row.Duplicated++
	case Reordered:
		row.Reordered++
	case Foreign:
		row.Foreign++
	case Unflagged:
		row.Unflagged++
	case Stale:
		row.Stale++
	case Positions:
		row.Positions++
	}
}

// row returns the table's row for an address.
func (j *judge) row(to string) *Row {
	class := "other"
	if a := j.addresses[to]; a != nil {
		class = a.class
	}
	r := j.result.Rows[class]
	if r == nil {
		r = &Row{}
		j.result.Rows[class] = r
	}
	return r
}

func (j *judge) event(i int, e Event) {
	switch e.Kind {
	case Attempt, Stored, Refused, Unknown:
		j.send(i, e)
	case Joined:
		j.joins[e.Sender]++
		j.join(e)
	case Left:
		j.leave(e)
	case Delivered:
		j.delivered(i, e)
	case Processed:
		j.process(i, e)
	case Long:
		j.result.Jobs.Long++
	case Failed:
		j.result.Jobs.Failures++
	case Crashed:
		j.result.Jobs.Crashes++
	case Dead:
		j.deadLetter(i, e)
	case Gap:
		j.result.Gaps++
		if s := j.open[e.Session]; s != nil {
			s.gaps[e.Text] = true
		}
	case Garbled:
		j.violate(Foreign, Message{}, e.Who, i, "what came is no message of the workload: %s", e.Text)
	case Fault:
		j.result.Faults[e.Who]++
		j.faults = append(j.faults, &span{from: e.At, to: -1, fault: e})
	case Healed:
		j.heal(e)
	case Created, Handed, Began, Ended, Told, Is, Stuck:
		j.task(i, e)
	}
}

func (j *judge) join(e Event) {
	r := j.readers[e.Who]
	if r == nil {
		return
	}
	j.open[r.session].close(e.At) // its stream may still bring frames
	r.session, r.joined = e.Session, e.At
	r.position, r.came = map[string]int64{}, map[pair]*seqs{}
	s := &span{from: e.At, to: -1, gaps: map[string]bool{}}
	j.open[e.Session], j.began[e.Session] = s, e.At
	j.histories[e.Session] = e.History
	r.stays = append(r.stays, s)
}

func (j *judge) leave(e Event) {
	if r := j.readers[e.Who]; r != nil && r.session == e.Session {
		r.session = ""
	}
	j.open[e.Session].close(e.At)
	delete(j.open, e.Session)
}

func (j *judge) send(i int, e Event) {
	m := j.messages[e.Message()]
	if m == nil {
		if e.Kind != Attempt {
			j.violate(Foreign, e.Message(), e.Who, i, "a send that was never made was answered: %s", e.Kind)
			return
		}
		m = &message{Message: e.Message(), failed: -1, position: NoPosition, joins: j.joins[e.Sender], poison: e.Poison}
		j.messages[m.Message] = m
		j.order = append(j.order, m)
		j.row(m.To).Sent++
	}
	switch e.Kind {
	case Attempt:
		j.result.answer(e)
		m.attempts = append(m.attempts, i)
		m.repeated = m.repeated || len(m.attempts) > 1
		m.answered = false
		return
	case Stored:
		j.result.answer(e)
		if !m.stored {
			m.stored, m.storedAt = true, e.At
		}
		m.noConsumers = m.noConsumers || e.NoConsumers
		if e.Duplicate {
			j.row(m.To).DuplicateReceipts++
		}
	case Refused, Unknown:
		m.maybe = m.maybe || e.Kind == Unknown
		if m.failed < 0 {
			m.failed = e.At
		}
	}
	m.repeated = m.repeated || j.joins[e.Sender] > m.joins
	m.answered = true
}

// sentAt returns the time of a message's first attempt.
func (j *judge) sentAt(m *message) time.Duration { return j.h.Events[m.attempts[0]].At }

// again reports whether the message may have been handed to gateways more than
// once by its sender, or by the sender's client after a broken connection.
func (j *judge) again(m *message) bool {
	return m.repeated || !m.answered && j.joins[m.Sender] > m.joins
}

// process records that a receiver has processed a message.
func (j *judge) process(i int, e Event) {
	r, m := j.readers[e.Who], j.messages[e.Message()]
	if r == nil || m == nil {
		return // delivered has reported it
	}
	if r.Remembers && r.processed[m.Message] >= j.allowedRuns(r, m) {
		j.violate(Duplicated, m.Message, e.Who, i, "it was processed before")
	}
	r.processed[m.Message]++
	m.processed = true
}

// allowedRuns returns how often a receiver that deduplicates may process a message. The SDK may do so once in each
// history in which the message has arrived.
func (j *judge) allowedRuns(r *reader, m *message) int {
	histories := map[string]bool{}
	for _, d := range m.got {
		if r.InSDK && d.who == r.Name {
			histories[j.histories[d.session]] = true
		}
	}
	return max(1, len(histories))
}

// deadLetter judges a dead letter: only a poison job may become one.
func (j *judge) deadLetter(i int, e Event) {
	m := j.messages[e.Message()]
	if m == nil {
		j.violate(Foreign, e.Message(), e.Who, i, "a message that was never sent is among the dead letters")
		return
	}
	m.dead = true
	if !m.poison {
		j.violate(DeadLettered, m.Message, e.Who, i, "it is no poison; the reason is %q after %d attempts", e.Text, e.Attempt)
	}
}
