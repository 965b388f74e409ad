package router

import (
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/filter"
)

func takes(t *testing.T, list ...*aetherv1.TopicFilter) *filter.Set {
	t.Helper()
	f, err := filter.Parse(list)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

func only(prefix string, subjects ...string) *aetherv1.TopicFilter {
	return &aetherv1.TopicFilter{TopicPrefix: prefix, Subjects: subjects}
}

func (s *session) sendSubject(to, subject, text string) {
	s.w.t.Helper()
	m := &aetherv1.SendMessage{TargetTopic: to, Payload: []byte(text), Subject: subject}
	if strings.HasPrefix(to, "event::") {
		m.MessageType = aetherv1.MessageType_MESSAGE_TYPE_EVENT
	}
	if err := s.sender.Send(m); err != nil {
		s.w.t.Fatalf("send %q: %v", text, err)
	}
}

func (w *world) listener(spec string, filters ...*aetherv1.TopicFilter) *session {
	w.t.Helper()
	name := "ag::w::i::" + spec
	p := &acl.Principal{Kind: acl.Agent, Identity: name, Workspace: "w"}
	return w.join(p, name, delivery.Options{}, Reads{Exclusive: []string{name}, Shared: []string{"ga::w"}, Filters: takes(w.t, filters...)})
}

// A listener with filters gets each matching message once, and no other wakes it. One without
// filters gets everything.
func TestFiltersOfSharedAddresses(t *testing.T) {
	t.Parallel()
	w := setup(t)
	from := w.agent("from", client(0))
	all := w.listener("all")
	orders := w.listener("orders", only("ga", "orders.*.created", "orders.#"))
	others := w.listener("others", only("ga", "bills.#"), only("pg", "x"))
	for _, l := range []*session{all, orders, others} {
		for l.pump() { // until it sleeps
		}
	}
	from.sendSubject("ga::w", "orders.v1.created", "1")
	from.sendSubject("ga::w", "", "2")
	from.sendSubject("ga::w", "bill.v1", "3")
	w.settled()
	select {
	case <-others.box.Wake():
		t.Error("a message that matches no filter woke a subscriber")
	default:
	}
	others.wantsNothing()
	m := orders.message()
	if string(m.GetPayload()) != "1" || m.GetSubject() != "orders.v1.created" {
		t.Errorf("got %v", m)
	}
	orders.wantsNothing()
	all.wants("1", "2", "3")

	orders.sub.Filter(takes(t, only("ga", "bill.*")))
	others.sub.Filter(nil)
	from.sendSubject("ga::w", "orders.v1.created", "4")
	from.sendSubject("ga::w", "bill.v2", "5")
	w.settled()
	orders.wants("5")
	orders.wantsNothing()
	others.wants("4", "5")
	all.wants("4", "5")
}

func TestFilteredLossesCountMatchesOnly(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.Shared.RingBytes = 8 << 10 })
	from := w.agent("from", client(0))
	p := &acl.Principal{Kind: acl.Agent, Identity: "ag::w::i::slow", Workspace: "w"}
	slow := w.join(p, "ag::w::i::slow", delivery.Options{}, Reads{Shared: []string{"ga::w"}, Filters: takes(t, only("ga", "mine.#"))})
	text := strings.Repeat("x", 1000)
	for range 20 {
		from.sendSubject("ga::w", "mine.v1", text)
		from.sendSubject("ga::w", "foreign.v1", text)
	}
	w.settled()
	lost, got := uint64(0), 0
	for slow.pump() {
		for _, g := range slow.batch.Gaps {
			lost += g.Dropped
		}
		got += len(slow.batch.Frames)
	}
	if lost == 0 || lost+uint64(got) != 20 {
		t.Errorf("%d got, %d lost", got, lost)
	}
}

// The position passes filtered messages without an ack, but never an open one. A later filter does
// not bring them back. This holds live, at the tail and during a catch-up.
func TestFiltersOfEvents(t *testing.T) {
	t.Parallel()
	for name, set := range map[string]acl.WorkspaceSet{"one": acl.Workspaces("w"), "all": acl.All()} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := setup(t)
			from := w.agent("from", client(0))
			engine := func(filters ...*aetherv1.TopicFilter) *session {
				p := &acl.Principal{Kind: acl.WorkflowEngine, Workspaces: set}
				return w.join(p, "wfe::1", delivery.Options{Mode: delivery.Client}, Reads{Events: set, Filters: takes(t, filters...)})
			}
			next := func(e *session, want string) {
				t.Helper()
				m := e.message()
				if string(m.GetPayload()) != want {
					t.Fatalf("got %q, want %q", m.GetPayload(), want)
				}
				e.ack(m.GetDeliveryId())
			}
			e := engine(only("event", "order.#"))
			from.sendSubject("event::w", "order.v1", "1")
			from.sendSubject("event::w", "bill.v1", "2")
			from.sendSubject("event::w", "", "3")
			from.sendSubject("event::w", "order.v2", "4")
			from.sendSubject("event::w", "bill.v1", "5")
			w.settled()
			next(e, "1")
			e.wants("4") // and is not acknowledged
			e.wantsNothing()
			w.settled()
			e.leave()
			e = engine() // without a filter, it gets the filtered messages after 4
			next(e, "4")
			next(e, "5")
			e.sub.Filter(takes(t, only("event", "order.#")))
			from.sendSubject("event::w", "bill.v1", "6")
			from.sendSubject("event::w", "order.v1", "7")
			w.settled()
			next(e, "7")
			from.sendSubject("event::w", "bill.v1", "8")
			w.settled()
			e.leave()
			from.sendSubject("event::w", "bill.v1", "9") // while no engine is connected
			from.sendSubject("event::w", "order.v1", "10")
			from.sendSubject("event::w", "bill.v1", "11")
			w.settled()
			e = engine(only("event", "order.#"))
			next(e, "10")
			w.settled()
			e.wantsNothing()
			e.leave()
			e = engine()
			e.wantsNothing()
			from.sendSubject("event::w", "bill.v1", "12")
			next(e, "12")
		})
	}
}
