package delivery_test

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery/ring"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

func TestBroadcastVectors(t *testing.T) {
	t.Parallel()
	runScenarios(t, "broadcast", newTopics)
}

func TestBalancedVectors(t *testing.T) {
	t.Parallel()
	runScenarios(t, "balanced", newTopics)
}

func TestMixedVectors(t *testing.T) {
	t.Parallel()
	runScenarios(t, "mixed", newTopics)
}

// votes decides the outcomes of tracked messages.
type votes interface {
	// why is the nack reason for the votes that a leaving subscriber owes.
	join(sub *subscriber)
	leave(sub *subscriber, why string)
	// register starts a tracked message. With all, every eligible subscriber must ack.
	register(m string, publisher string, timeoutMS int, all bool, eligible []*subscriber)
	// missed reports that the ring evicted a message before sub read it. dead reports that a
	// message has used up its attempts.
	missed(sub *subscriber, m string)
	dead(m string)
	vote(sub *subscriber, m string, ack bool, reason string) (result string)
	outcome(m string) any
	advance(ms int)
}

// topics builds in-process topics from the parts of package delivery, as a gateway does, but
// without a log.
type topics struct {
	byName     map[string]*testTopic
	subs       map[string]*subscriber
	publishers map[string]*publisher
	calls      map[string]*call
	// waiting lists the blocked calls, oldest first.
	waiting []*call
	votes   votes
}

type testTopic struct {
	name, mode string
	s          step
	ring       *ring.Ring[*published]
	groups     []*consumerGroup
	classes    []*subject.Pattern // by class
	dropped    int
	closed     bool
	members    []*subscriber
}

// consumerGroup is a group of competing workers. A message goes to all groups or to none.
type consumerGroup struct {
	name string
	*pool.Queue[*published]
	returned []held // a gateway keeps these in the store
}

// held is a message with the number of its attempts.
type held struct {
	item     *published
	attempts int
}

// vectorAttempts is the limit of attempts that the vectors assume.
const vectorAttempts = 3

type published struct {
	m, subject string
	tracked    bool
}

type subscriber struct {
	name    string
	topic   *testTopic
	pattern *subject.Pattern
	reader  *ring.Reader[*published]
	group   *consumerGroup // of a worker
	holds   []held
	// pending holds the messages read after a lag, and lag is the unreported loss in mode bus.
	// closed takes effect after both.
	pending []*published
	lag     int
	closed  bool
	left    bool
}

type publisher struct {
	name    string
	free    int
	timeout int
}

// call is a publish that may block.
type call struct {
	topic     *testTopic
	item      *published
	publisher *publisher
	result    string
}

func newTopics(*testing.T, step) machine {
	m := &topics{
		byName: map[string]*testTopic{}, subs: map[string]*subscriber{}, publishers: map[string]*publisher{},
		calls: map[string]*call{},
	}
	m.votes = newVotes(m.decided)
	return m
}

// decided gives a publisher its permit back.
func (m *topics) decided(publisher string) { m.publishers[publisher].free++ }

func (m *topics) do(t *testing.T, op string, s step) map[string]any {
	sub := m.subs[s.str("sub")]
	topic := m.byName[s.str("topic")]
	switch op {
	case "topic_open":
		m.open(s)
	case "subscribe":
		if code := m.subscribe(t, topic, s); code != "" {
			return map[string]any{"error": code}
		}
	case "publisher":
		m.publishers[s.str("publisher")] = &publisher{s.str("publisher"), s.num("max_in_flight", 0), s.num("timeout_ms", 0)}
	case "publish":
		return map[string]any{"result": m.publish(topic, s)}
	case "status":
		return map[string]any{"result": m.calls[s.str("h")].result}
	case "cancel":
		m.cancel(m.calls[s.str("h")])
	case "recv", "try_recv":
		return map[string]any{"item": m.receive(sub)}
	case "recv_n":
		var order []any
		for range s.num("n", 0) {
			item := m.receive(sub)
			if got, ok := item.(map[string]any); ok && got["message"] != nil {
				item = got["message"]
			}
			order = append(order, item)
		}
		return map[string]any{"order": order}
	case "drain_lagged":
		n := sub.lag
		sub.lag = 0
		return map[string]any{"count": n}
	case "leave":
		m.leave(sub)
	case "ack", "nack":
		return map[string]any{"result": m.vote(sub, s, op == "ack")}
	case "outcome":
		return map[string]any{"outcome": m.votes.outcome(s.str("m"))}
	case "permits":
		return map[string]any{"available": m.publishers[s.str("publisher")].free}
	case "group_permits":
		free := map[string]any{}
		for _, g := range topic.groups {
			free[g.name] = g.Free()
		}
		return free
	case "advance":
		m.votes.advance(s.num("ms", 0))
	case "close":
		topic.closed = true
		topic.ring.Close()
	case "state":
		return map[string]any{"ring_capacity": topic.ring.Capacity(), "counters": map[string]any{"dropped_on_full": topic.dropped}}
	case "drop_receipt":
	default:
		t.Fatalf("unknown operation %q", op)
	}
	return nil
}

func (m *topics) open(s step) {
	o := &testTopic{name: s.str("topic"), mode: s.str("mode"), s: s}
	o.ring = ring.New(ring.Options[*published]{Capacity: s.num("broadcast_capacity", 0), Missed: func(rd *ring.Reader[*published], item *published) {
		m.votes.missed(rd.Data.(*subscriber), item.m)
	}})
	m.byName[o.name] = o
}

func (m *topics) subscribe(t *testing.T, o *testTopic, s step) string {
	mode := s.str("mode")
	switch {
	case o.closed:
		return "topic_closed"
	case mode == "balanced" && (o.mode == "broadcast" || o.mode == "bus"):
		return "balanced_not_supported"
	case mode == "broadcast" && o.mode == "balanced":
		return "broadcast_not_supported"
	}
	if mode == "balanced" && o.mode == "balanced" {
		other := false
		for _, g := range o.groups {
			other = other || g.name != s.str("group")
		}
		if other {
			return "single_group_violation"
		}
	}
	sub := &subscriber{name: s.str("sub"), topic: o}
	m.subs[sub.name] = sub
	o.members = append(o.members, sub)
	m.votes.join(sub)
	if mode == "balanced" {
		sub.group = o.group(s.str("group"))
		return ""
	}
	class := ring.Every
	if s["filter"] != nil {
		grammar := subject.Segmented
		if s["dialect"] != nil {
			grammar, _ = subject.ParseGrammar(s.str("dialect"))
		}
		p, err := subject.Compile(grammar, s.str("filter"))
		if err != nil {
			t.Fatal(err)
		}
		sub.pattern = p
		if o.mode != "bus" { // mode bus filters after receiving
			class = len(o.classes)
			o.classes = append(o.classes, p)
		}
	}
	sub.reader = o.ring.Join(ring.Join{Class: class, Disconnect: o.s.str("on_lag") == "disconnect", Wake: func() {}})
	sub.reader.Data = sub
	return ""
}

// group returns the named group, creating it if needed.
func (o *testTopic) group(name string) *consumerGroup {
	for _, g := range o.groups {
		if g.name == name {
			return g
		}
	}
	g := &consumerGroup{name: name, Queue: pool.NewQueue[*published](o.s.num("balanced_capacity", 0), 0)}
	o.groups = append(o.groups, g)
	return g
}

// take hands the next message of its group to a worker.
func (s *subscriber) take() (item *published, ok bool) {
	var next held
	switch g := s.group; {
	case len(g.returned) > 0:
		next, g.returned = g.returned[0], g.returned[1:]
	case len(g.Items()) > 0:
		next.item = g.Items()[0]
		g.Remove(1, 0)
	default:
		return nil, false
	}
	next.attempts++
	s.holds = append(s.holds, next)
	return next.item, true
}

func (m *topics) publish(o *testTopic, s step) string {
	c := &call{topic: o, item: &published{s.str("m"), s.str("subject"), s.flag("tracked")}}
	if s["h"] != nil {
		m.calls[s.str("h")] = c
	}
	if o.closed {
		return "error:topic_closed"
	}
	if c.item.tracked {
		c.publisher = m.publishers[s.str("publisher")]
		if c.publisher.free == 0 {
			return "max_in_flight_reached"
		}
		c.publisher.free--
	}
	switch {
	case m.admit(c):
	case s.flag("nonblocking") || o.s.str("on_full") == "drop_newest":
		o.dropped++
		c.result = "dropped_on_full"
		m.giveBack(c)
	default:
		c.result = "blocked"
		m.waiting = append(m.waiting, c)
	}
	return c.result
}

func (m *topics) giveBack(c *call) {
	if c.publisher != nil {
		c.publisher.free++
	}
}

// admit publishes to the groups and then to the ring, if all groups have room.
func (m *topics) admit(c *call) bool {
	o := c.topic
	if slices.ContainsFunc(m.waiting, func(w *call) bool { return w.topic == o && w != c && w.result == "blocked" }) && c.result == "" {
		return false // earlier calls are blocked
	}
	if slices.ContainsFunc(o.groups, func(g *consumerGroup) bool { return g.Free() == 0 }) {
		return false
	}
	for _, g := range o.groups {
		g.Admit(1, func() *published { return c.item })
	}
	if c.item.tracked {
		m.votes.register(c.item.m, c.publisher.name, c.publisher.timeout, o.s.str("ack_mode") == "all", o.eligible())
	}
	var classes uint64
	for i, p := range o.classes {
		if p.Match(c.item.subject) {
			classes |= 1 << i
		}
	}
	o.ring.Publish(ring.Message[*published]{Item: c.item, Size: 1, Classes: classes, Tracked: c.item.tracked})
	c.result = "published"
	return true
}

// eligible lists the subscribers that vote. On a mixed topic, only workers do.
func (o *testTopic) eligible() (list []*subscriber) {
	for _, sub := range o.members {
		if !sub.left && (o.mode != "mixed" || sub.group != nil) {
			list = append(list, sub)
		}
	}
	return list
}

// unblock admits blocked calls in order, while there is room.
func (m *topics) unblock() {
	for len(m.waiting) > 0 && m.admit(m.waiting[0]) {
		m.waiting = m.waiting[1:]
	}
}

func (m *topics) cancel(c *call) {
	c.result = "cancelled"
	m.waiting = slices.DeleteFunc(m.waiting, func(w *call) bool { return w == c })
	m.giveBack(c)
}

func (m *topics) receive(sub *subscriber) any {
	if sub.group != nil {
		item, ok := sub.take()
		if !ok {
			return "empty"
		}
		m.unblock()
		return map[string]any{"message": item.m}
	}
	for {
		if len(sub.pending) > 0 {
			item := sub.pending[0]
			sub.pending = sub.pending[1:]
			if sub.topic.mode == "bus" && sub.pattern != nil && !sub.pattern.Match(item.subject) {
				continue
			}
			return map[string]any{"message": item.m}
		}
		if sub.closed {
			return "closed"
		}
		items, lag, _, closed := sub.reader.Read(nil, 1, 1)
		sub.pending, sub.closed = items, closed
		if closed && sub.topic.s.str("on_lag") == "disconnect" && !sub.topic.closed {
			m.votes.leave(sub, "lagged")
		}
		if sub.topic.mode == "bus" {
			sub.lag += int(lag.Raw)
		} else if lag.Missed > 0 {
			return map[string]any{"lagged": lag.Missed}
		}
		if len(items) == 0 && !closed {
			return "empty"
		}
	}
}

func (m *topics) leave(sub *subscriber) {
	sub.left = true
	if sub.group != nil {
		for _, h := range sub.holds {
			if h.attempts >= vectorAttempts {
				m.votes.dead(h.item.m)
			} else {
				sub.group.returned = append(sub.group.returned, h)
			}
		}
	} else {
		sub.reader.Leave()
	}
	m.votes.leave(sub, "left")
}

func (m *topics) vote(sub *subscriber, s step, ack bool) string {
	if sub.group == nil && sub.topic.mode == "mixed" {
		return "not_voting"
	}
	sub.holds = slices.DeleteFunc(sub.holds, func(h held) bool { return h.item.m == s.str("m") })
	return m.votes.vote(sub, s.str("m"), ack, s.str("reason"))
}
