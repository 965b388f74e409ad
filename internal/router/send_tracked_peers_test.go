//go:build integration || race

package router

import (
	"fmt"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// connectOutcomes lets the gateways exchange reports.
func (ps *peers) connectOutcomes() {
	for _, g := range ps.list {
		p := rpc.NewPeers(g.presence, nil)
		g.r.outcomes.Connect(p)
		g.t.Cleanup(p.Close)
	}
	// Each must know the others before the first send.
	for _, g := range ps.list {
		testwait.Eventually(g.t, "the gateways know each other", func() bool {
			list, certain := g.presence.Instances()
			return certain && len(list) == len(ps.list)
		})
	}
}

// heard waits until a gateway's tail has read what another has appended.
func (g *gateway) heard(other *gateway) {
	g.t.Helper()
	other.settled()
	p, q := g.r.parts[0], other.r.parts[0]
	q.mu.Lock()
	at := q.tailAt
	q.mu.Unlock()
	g.until(func() (bool, <-chan struct{}) {
		entryRead := p.nextEntry()
		p.mu.Lock()
		defer p.mu.Unlock()
		return p.tailAt >= at, entryRead
	})
}

// The receivers of broadcasts, jobs and direct messages may be on any gateway. A gateway that dies
// counts as a nack (delivery rule R1).
func TestOutcomeCountsAcksOnOtherGateways(t *testing.T) {
	t.Parallel()
	ps := together(t, 2)
	ps.connectOutcomes()
	a, b := ps.list[0], ps.list[1]
	from := a.agent("from", client(100))
	one, two, three := a.agent("1", client(100)), b.agent("2", client(100)), b.agent("3", client(100))
	to := []*session{one, two, three}
	ids := func(text string) (list []uint64) {
		t.Helper()
		for _, s := range to {
			list = append(list, s.id(text))
		}
		return list
	}
	from.tracked("ga::w", "acked by all", all, long)
	for i, id := range ids("acked by all") {
		to[i].ack(id)
	}
	from.outcome("acked by all ACKED 3/3 ")

	from.tracked("ga::w", "one nack", all, long)
	for i, id := range ids("one nack") {
		if i == 2 {
			to[i].nackFor(id, false, "full")
		} else {
			to[i].ack(id)
		}
	}
	from.outcomes("one nack NACKED 1/3 full", "one nack NACKED 2/3 full")

	from.tracked("ga::w", "first", first, long)
	two.ack(ids("first")[1])
	from.outcome("first ACKED 1/3 ")

	from.tracked("ga::w", "late", all, long)
	b.heard(a)
	late := b.agent("late", client(100))
	for i, id := range ids("late") {
		to[i].ack(id)
	}
	from.outcome("late ACKED 3/3 ")
	late.leave()

	from.tracked(three.name, "own", first, long)
	three.ack(three.id("own"))
	from.outcome("own ACKED 1/1 ")

	from.tracked(tasks, "no workers", first, long)
	from.outcome("no workers NACKED 0/0 no_eligible_subscribers")
	worker := b.worker("w", client(100))
	from.tracked(tasks, "work", first, long)
	worker.ack(worker.id("work"))
	from.outcome("work ACKED 1/1 ")

	from.tracked("ga::w", "killed", all, long)
	for i, id := range ids("killed") {
		if i < 2 {
			to[i].ack(id)
		}
	}
	_ = b.presence.Close(t.Context())
	// An ack that its gateway has not reported yet does not count.
	from.outcomes("killed NACKED 2/3 gateway_lost", "killed NACKED 1/3 gateway_lost", "killed NACKED 1/1 gateway_lost")

	one.leave()
	from.tracked("ga::w", "none", all, long)
	from.outcome("none NACKED 0/0 no_eligible_subscribers")
	if n := a.r.outcomes.Len(); n != 0 {
		t.Errorf("%d polls are left", n)
	}
}

// outcomes is outcome with several acceptable results.
func (s *session) outcomes(want ...string) {
	s.w.t.Helper()
	r := s.answer().GetReceipt()
	got := fmt.Sprintf("%s %s %d/%d %s", r.GetRequestId(), r.GetStatus().String()[len("STATUS_"):], r.GetAcked(), r.GetEligible(), r.GetReason())
	if !slices.Contains(want, got) {
		s.w.t.Fatalf("got %s, want one of %q", got, want)
	}
}
