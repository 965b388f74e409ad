package client

// turns implements fair queuing of senders in front of the handler. The gateway's fair queuing
// alone is not enough: the receive loop keeps reading while the handler is busy, so a flood
// accumulates here.
//
// Each flow has one message in the receiver's queue, and its others are held back. The next one
// joins the end of the queue when that one leaves it. Held messages count towards SharedBuffer. The
// zero value is ready; receiver.mu guards it.
type turns struct {
	lines map[flow]*line
	held  int
}

// flow is a sender at an address: turns at one must not reorder another.
type flow struct{ source, topic string }

// line holds a sender's messages behind first, which is in the receiver's queue.
type line struct {
	first *Message
	rest  messageList
	n     int
}

// hold reports whether a shared message is held back. One that is not fair is, too,
// if its flow has a line: a change of filters must not let it overtake.
func (t *turns) hold(m *Message, fair bool) bool {
	l := t.lines[flow{m.Source, m.Topic}]
	switch {
	case l != nil:
		l.rest.push(m)
		l.n++
		t.held++
	case fair:
		if t.lines == nil {
			t.lines = map[flow]*line{}
		}
		t.lines[flow{m.Source, m.Topic}] = &line{first: m}
	}
	return l != nil
}

// after returns the message that joins the queue now that m has left it, or nil.
func (t *turns) after(m *Message) *Message {
	l := t.lines[flow{m.Source, m.Topic}]
	if l == nil || l.first != m {
		return nil
	}
	if l.n == 0 {
		delete(t.lines, flow{m.Source, m.Topic})
		return nil
	}
	l.first = t.pop(l)
	return l.first
}

// shed takes the oldest out of the longest line. Something must be held.
func (t *turns) shed() *Message {
	var longest *line
	for _, l := range t.lines {
		if longest == nil || l.n > longest.n {
			longest = l
		}
	}
	return t.pop(longest)
}

func (t *turns) pop(l *line) *Message {
	m := l.rest.head
	l.rest.remove(m)
	l.n--
	t.held--
	return m
}
