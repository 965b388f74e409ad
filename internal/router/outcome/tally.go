package outcome

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// clockSlackMS is how long after a send's deadline its acks are still reported, because the
// gateways' clocks differ.
const clockSlackMS = 30_000

// sendRef identifies a tracked send of any gateway.
type sendRef struct {
	origin uint64
	key    Key
}

func refOf(partition int, v *envelope.View) sendRef { return sendRef{v.Origin, Key{partition, v.Seq}} }

// Receiver is a session's subscription to a shared address. The zero value is ready. The lock of
// the address's partition guards it.
type Receiver struct{ member tracker.Member }

// KindOf returns the mode of a tracked message's address. ok is false if the message is malformed
// or its tracking mode is unknown.
func KindOf(v *envelope.View) (kind address.Mode, ok bool) {
	to, err := address.Parse(string(v.Topic))
	return to.Mode(), err == nil && modeOf(aetherv1.TrackingMode(v.Tracking)) != 0
}

// CountReceivers opens this gateway's tally for a tracked broadcast that the tail reads. It reports
// the number of receivers to the origin, and returns the ballot of each.
func (t *Table) CountReceivers(partition int, v *envelope.View, receivers []*Receiver) []delivery.Ballot {
	at, eligible := refOf(partition, v), uint32(len(receivers))
	t.mu.Lock()
	defer t.mu.Unlock()
	if eligible == 0 {
		t.send(at, report{})
		return nil
	}
	members, ballots := make([]tracker.Member, eligible), make([]delivery.Ballot, eligible)
	ballot := delivery.Ballot{Box: (*tallyBox)(t), HidesErrors: t.HidesErrors(v)}
	for i, r := range receivers {
		if r.member == 0 {
			r.member = t.tallies.Join()
		}
		members[i], ballots[i] = r.member, ballot
	}
	ref, ok := t.tallies.Register(at, modeOf(aetherv1.TrackingMode(v.Tracking)), v.UntilMS+clockSlackMS)
	if !ok {
		t.send(at, report{eligible: eligible, state: stateNacked, reason: reasonOverload})
		return ballots
	}
	t.send(at, report{eligible: eligible})
	for i, vote := range t.tallies.Elect(ref, members, make([]tracker.Vote, 0, eligible)) {
		ballots[i].ID = uint64(vote)
	}
	t.arm()
	return ballots
}

// CountWorkers reports to the origin how many workers this gateway has for a tracked job that the
// tail reads.
func (t *Table) CountWorkers(partition int, v *envelope.View, workers int) {
	t.report(refOf(partition, v), report{eligible: uint32(workers)})
}

// Tailed records that the tail has read a tracked message and counted its receivers.
func (t *Table) Tailed(partition int, v *envelope.View) {
	if v.Origin != t.o.Origin {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if send := t.sends[Key{partition, v.Seq}]; send != nil && send.outcome == nil && !send.tailed && send.kind != address.Exclusive {
		send.tailed = true
		t.fixParticipants(send)
	}
}

// Leave removes a receiver from the tallies that still wait for it.
func (t *Table) Leave(r *Receiver) {
	if r.member == 0 {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.tallies.Leave(r.member, reasonLeft)
	r.member = 0
}

// tallyBox takes the acks and nacks of tracked broadcasts.
type tallyBox Table

// Vote implements [delivery.Ballots].
func (b *tallyBox) Vote(id uint64, v delivery.Verdict, reason string) {
	t, vote := (*Table)(b), tracker.Vote(id)
	t.mu.Lock()
	defer t.mu.Unlock()
	switch v {
	case delivery.VoteAck:
		t.tallies.Ack(vote)
		if at, acked, eligible, open := t.tallies.Count(vote); open {
			t.send(at, report{eligible: eligible, acked: acked})
		}
	case delivery.VoteNack:
		t.tallies.Nack(vote, reason)
	case delivery.VoteGone:
		t.tallies.Gone(vote, reason)
	}
}

// onTallied is the tracker's callback for a finished tally. The lock is held.
func (t *Table) onTallied(at sendRef, o tracker.Outcome) {
	rep := report{eligible: o.Eligible, acked: o.Acked, reason: o.Reason}
	switch {
	case o.State == tracker.Acked:
		rep.state = stateAcked
	case o.State == tracker.TimedOut:
		return // the origin has timed out too
	case o.Gone:
		rep.state = stateGone
	default:
		rep.state = stateNacked
	}
	t.send(at, rep)
}

// Ballot returns the ballot for a tracked message that has one receiver at a time: a direct
// message or a job.
func (t *Table) Ballot(partition int, v *envelope.View) delivery.Ballot {
	if t.nowMS() > v.UntilMS+clockSlackMS {
		return delivery.Ballot{}
	}
	return delivery.Ballot{Box: &soleBox{t, refOf(partition, v)}, AwaitsRetries: v.AwaitsReply, HidesErrors: t.HidesErrors(v)}
}

// Nack nacks a message that no receiver will get, if it is tracked.
func (t *Table) Nack(partition int, v *envelope.View, reason string) {
	if v.Tracking != 0 {
		t.Ballot(partition, v).Cast(delivery.VoteNack, reason)
	}
}

// Dropped reports whether the outcome of a request shows that no receiver is left to reply.
func Dropped(topic string, o tracker.Outcome) bool {
	switch o.Reason {
	case tracker.NoEligible, reasonGatewayLost, reasonLeft, reasonOverload:
		return false // a receiver may have the request, or get it later
	}
	return o.State == tracker.Nacked && !o.Gone && (o.Eligible <= 1 || address.IsPool(topic))
}

// soleBox takes the ack or nack of a message's only receiver.
type soleBox struct {
	t  *Table
	at sendRef
}

// Vote implements [delivery.Ballots].
func (b *soleBox) Vote(_ uint64, v delivery.Verdict, reason string) {
	rep := report{eligible: 1, state: stateNacked, reason: reason}
	switch v {
	case delivery.VoteAck:
		rep.state, rep.acked = stateAcked, 1
	case delivery.VoteGone:
		return // another receiver may get the message
	}
	b.t.report(b.at, rep)
}
