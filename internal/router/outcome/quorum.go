package outcome

import (
	"cmp"
	"slices"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// The participants of a broadcast or a job are the gateways that are live when the origin's tail
// reads the message. The table's lock is held throughout this file.

// fixParticipants fixes the participants of a send. If the list of live gateways is uncertain, a
// later sweep does so.
func (t *Table) fixParticipants(send *trackedSend) {
	list, certain := []presence.Instance{{ID: t.self}}, true
	if t.o.Gateways != nil {
		list, certain = t.o.Gateways.Instances()
	}
	if !certain {
		t.unfixed[send] = struct{}{}
		return
	}
	delete(t.unfixed, send)
	members := make([]tracker.Member, len(list))
	for i, g := range list {
		if t.participants[g.ID] == 0 {
			t.participants[g.ID] = t.open.Join()
		}
		members[i] = t.participants[g.ID]
	}
	send.votes = make(map[string]tracker.Vote, len(list)) // first: Elect may decide the send
	for i, v := range t.open.Elect(send.ref, members, nil) {
		send.votes[list[i].ID] = v
	}
	for id := range send.reports {
		t.apply(send, id)
	}
}

// record merges a gateway's report on a send of this gateway.
func (t *Table) record(key Key, from string, rep report) {
	send := t.sends[key]
	if send == nil || send.outcome != nil {
		return
	}
	if send.reports == nil {
		send.reports = map[string]report{}
	}
	send.reports[from] = send.reports[from].merge(rep)
	t.apply(send, from)
}

// apply passes a gateway's report to the tracker. A gateway that is not a participant has no vote,
// but its nack still fails the send.
func (t *Table) apply(send *trackedSend, from string) {
	rep, v := send.reports[from], send.votes[from]
	firstDecides := send.kind != address.Shared || send.mode == tracker.First
	if rep.state == stateGone && send.mode == tracker.All {
		rep.state = stateNacked
	}
	switch {
	case rep.state == stateNacked && (firstDecides || v == 0):
		t.open.Decide(send.ref, tracker.Outcome{State: tracker.Nacked, Reason: rep.reason})
	case rep.state == stateNacked:
		t.open.Nack(v, rep.reason)
	case rep.state == stateAcked && firstDecides:
		t.open.Decide(send.ref, tracker.Outcome{State: tracker.Acked})
	case send.kept && rep.eligible == 0: // a worker may still connect
	case rep.state == stateGone, rep.eligible == 0 && send.mode == tracker.First:
		t.open.Gone(v, cmp.Or(rep.reason, tracker.NoEligible))
	case rep.state == stateAcked, rep.eligible == 0:
		t.open.Ack(v)
	}
}

// sweep fixes the participants that were uncertain, and removes dead gateways.
func (t *Table) sweep() {
	if t.o.Gateways == nil || len(t.sends) == 0 {
		return
	}
	list, certain := t.o.Gateways.Instances()
	if !certain {
		return
	}
	for send := range t.unfixed {
		t.fixParticipants(send)
	}
	for id, m := range t.participants {
		if !contains(list, id) {
			delete(t.participants, id)
			t.open.Leave(m, reasonGatewayLost)
		}
	}
}

func contains(list []presence.Instance, id string) bool {
	return slices.ContainsFunc(list, func(i presence.Instance) bool { return i.ID == id })
}
