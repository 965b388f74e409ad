package broadcast

import (
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/delivery/ring"
	"github.com/aether-gateway/gateway/internal/router/filter"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// Listener is one session's subscription to a shared address.
type Listener struct {
	// Metrics limits a listener of the metrics to those of some workspaces, unless it is empty.
	// It must not change after [Topic.Join].
	Metrics acl.WorkspaceSet
	// User is the principal of a user's listener, and nil for any other kind.
	User *acl.Principal
	// Recovers reports that the listener keeps a Bookmark, from which its client's next session continues.
	Recovers bool
	Bookmark Bookmark

	name   string
	box    *delivery.Mailbox
	cursor *delivery.Cursor
	source string // the session's identity
	echo   bool   // it receives its own messages
	filter *subject.Filter
	fair   bool // it has a fair queue in place of a reader of the ring

	// Set while it is a member of a topic.
	index    int // in the topic's members
	interest subject.Interest
	class    int
	receiver outcome.Receiver
}

// NewListener returns a listener for the session with an identity. [Topic.Join] activates it.
func NewListener(name string, box *delivery.Mailbox, identity string, echo bool, f *filter.Set) *Listener {
	l := &Listener{name: name, box: box, cursor: box.NewCursor(name), source: identity, echo: echo}
	l.setFilter(f)
	return l
}

// Address returns the address that the listener receives.
func (l *Listener) Address() string { return l.name }

// setFilter also selects the queue. Metrics are always queued fairly.
func (l *Listener) setFilter(f *filter.Set) {
	l.filter, l.fair = f.Of(l.name), false
	if a, err := address.Parse(l.name); err == nil {
		l.fair = a.Prefix() == address.PrefixMetric || f.Fair(a.Prefix())
	}
}

// covers reports whether the listener may receive a message of its address. The ring need not ask,
// because metrics are queued fairly.
func (l *Listener) covers(v *envelope.View) bool {
	return l.Metrics.IsEmpty() || l.Metrics.Covers(string(v.Workspace))
}

// Topic is a shared address with listeners on this gateway.
type Topic struct {
	hub        *Hub
	name       string
	obsolete   func(*envelope.View) bool // may be nil
	ring       *delivery.Ring
	disconnect bool // a listener that lags is disconnected
	members    []*Listener
	bySource   map[string]*Listener // the newest listener of each identity
	audience   audience
	receivers  []*Listener // of a tracked message, between Deliver and DeliverTracked
}

// NewTopic returns a topic without listeners.
func (h *Hub) NewTopic(name string) *Topic {
	t := &Topic{hub: h, name: name, obsolete: h.o.Workspaces.Obsolete(name), bySource: map[string]*Listener{}}
	t.ring, t.disconnect = h.newRing(name)
	return t
}

// Join adds a listener.
func (t *Topic) Join(l *Listener) {
	l.index = len(t.members)
	t.members = append(t.members, l)
	t.bySource[l.source] = l
	t.attach(l)
}

// attach connects a listener to the ring or to a fair queue.
func (t *Topic) attach(l *Listener) {
	t.audience.join(l)
	if l.fair {
		l.cursor.Queue(t.hub.fairQueueOptions(t.name), t.disconnect)
		return
	}
	l.cursor.Follow(t.ring, ring.Join{Class: l.class, Match: l.filter.Match, Disconnect: t.disconnect})
}

// SetFilter changes a listener's filter. Its queued messages stay.
func (t *Topic) SetFilter(l *Listener, f *filter.Set) {
	was := *l
	l.setFilter(f)
	l.Bookmark.Unordered = l.Bookmark.Unordered || l.fair
	if l.fair == was.fair && filterKey(l.filter) == filterKey(was.filter) {
		return
	}
	t.attach(l) // first, so that the patterns in both filters keep their class
	t.audience.leave(&was, l)
}

// Leave removes a listener, and reports whether the topic is now empty.
func (t *Topic) Leave(l *Listener) (empty bool) {
	i, last := l.index, len(t.members)-1
	if i > last || t.members[i] != l {
		return false
	}
	t.members[last].index = i
	t.members[i], t.members[last] = t.members[last], nil
	t.members = t.members[:last]
	if t.bySource[l.source] == l {
		delete(t.bySource, l.source)
	}
	t.audience.leave(l, l)
	t.hub.o.Outcomes.Leave(&l.receiver)
	l.cursor.Leave()
	return last == 0
}

// Deliver delivers a message to the listeners whose filter matches. For a tracked message it only
// selects them, and the caller continues with [Topic.DeliverTracked].
func (t *Topic) Deliver(v *envelope.View, position uint64) {
	t.receivers = t.receivers[:0]
	if v.ExpiresAtMS != 0 && v.Expired(t.hub.o.Now().UnixMilli()) {
		t.hub.o.Expired.Add(1)
		return
	}
	if t.obsolete != nil && t.obsolete(v) {
		return
	}
	if v.Tracking == 0 {
		t.publish(v, t.silentSender(v), nil, func() []byte { return frameOf(v, position) })
		return
	}
	matched := t.audience.classes.Match(v.Subject)
	for _, l := range t.members {
		if l.interest.Takes(matched) && l.covers(v) && (l.echo || string(v.Source) != l.source) {
			t.receivers = append(t.receivers, l)
		}
	}
}

// DeliverTracked opens the tally for the listeners that Deliver has selected, and delivers the
// message to them.
func (t *Topic) DeliverTracked(partition int, v *envelope.View, position uint64) {
	receivers := make([]*outcome.Receiver, len(t.receivers))
	for i, l := range t.receivers {
		receivers[i] = &l.receiver
	}
	list := t.hub.o.Outcomes.CountReceivers(partition, v, receivers)
	if len(list) == 0 {
		return
	}
	ballots := make(map[*delivery.Cursor]delivery.Ballot, len(list))
	for i, b := range list {
		ballots[t.receivers[i].cursor] = b
	}
	t.publish(v, t.silentSender(v), ballots, func() []byte { return frameOf(v, position) })
	clear(t.receivers)
	t.receivers = t.receivers[:0]
}

// silentSender returns the listener of a message's sender, unless that asked for an echo.
func (t *Topic) silentSender(v *envelope.View) *Listener {
	if l := t.bySource[string(v.Source)]; l != nil && !l.echo {
		return l
	}
	return nil
}

// publish delivers a message to every matching listener but except. It calls encode at most once.
func (t *Topic) publish(v *envelope.View, except *Listener, ballots map[*delivery.Cursor]delivery.Ballot, encode func() []byte) {
	matched := t.audience.classes.Match(v.Subject)
	classes, readers := t.audience.matching(matched)
	var own *ring.Reader[delivery.Shared]
	if except != nil && except.interest.Takes(matched) {
		if own = except.cursor.Reader(); own != nil {
			readers--
		}
	}
	var s delivery.Shared
	if readers > 0 {
		s = delivery.Shared{Frame: encode(), Ballots: ballots}
		t.ring.Publish(ring.Message[delivery.Shared]{
			Item: s, Size: len(s.Frame), Classes: classes, Subject: t.audience.subjectOf(v), Except: own, Tracked: ballots != nil,
		})
		t.hub.o.Delivered.Add(uint64(readers))
	}
	for _, l := range t.audience.fair {
		if l == except || !l.interest.Takes(matched) || !l.covers(v) {
			continue
		}
		if s.Frame == nil {
			s = delivery.Shared{Frame: encode(), Ballots: ballots}
		}
		l.cursor.Push(v.Source, len(v.Subject), s)
		t.hub.o.Delivered.Add(1)
	}
}

// publishTo delivers a frame to some listeners, whatever their filters are.
func (t *Topic) publishTo(v *envelope.View, frame []byte, to ...*Listener) {
	s := delivery.Shared{Frame: frame}
	readers := make([]*ring.Reader[delivery.Shared], 0, len(to))
	for _, l := range to {
		if rd := l.cursor.Reader(); rd != nil {
			readers = append(readers, rd)
		} else {
			l.cursor.Push(v.Source, len(v.Subject), s)
		}
	}
	if len(readers) > 0 {
		t.ring.Publish(ring.Message[delivery.Shared]{Item: s, Size: len(frame), Only: readers})
	}
	t.hub.o.Delivered.Add(uint64(len(to)))
}
