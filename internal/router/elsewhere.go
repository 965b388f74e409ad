package router

import (
	"context"
	"encoding/binary"
	"errors"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/delay"
	"github.com/aether-gateway/gateway/internal/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wireerr"
)

// KindOutcome is the question what became of a tracked send, asked by the gateway
// at which it is repeated; see [Router.TellOutcome].
const KindOutcome = "track.outcome"

const (
	// maxElsewhere bounds how many repeats wait for the outcome of a send that
	// another gateway has accepted; more are refused, to be sent once more.
	maxElsewhere = 256
	// elsewhereRetry is how often the other gateway is asked.
	elsewhereRetry = 200 * time.Millisecond
)

// elsewhere counts repeats that wait for another gateway.
type elsewhere struct{ waiting atomic.Int32 }

// repeatedElsewhere lets the repeat of a send have the outcome which the gateway
// has that accepted the first. The partition's lock is held.
func (p *partition) repeatedElsewhere(s *Sender, position int64, a answer, t *tracking) *wireerr.Error {
	e := &p.r.elsewhere
	if e.waiting.Add(1) > maxElsewhere {
		e.waiting.Add(-1)
		return wireerr.New(wireerr.RateLimited, "too many retries of tracked sends are waiting for their outcome")
	}
	s.owed.add()
	until := p.r.now().Add(t.timeout)
	if !p.r.spawn(func(ctx context.Context) {
		defer e.waiting.Add(-1)
		p.inquire(ctx, s, position, a, until)
	}) {
		e.waiting.Add(-1)
		s.owed.done()
		return errLost()
	}
	return nil
}

// inquire asks until the outcome is known, its time is over, or nobody can know
// it.
func (p *partition) inquire(ctx context.Context, s *Sender, position int64, a answer, until time.Time) {
	r := p.r
	v, err := r.fetch(p, streams.Position(position))
	for failures := 1; err != nil && !errors.Is(err, errGone) && r.now().Before(until) && delay.Sleep(ctx, delay.Backoff(failures)); failures++ {
		v, err = r.fetch(p, streams.Position(position))
	}
	if err == nil && v.Tracking == 0 {
		// The first asked for no outcome: there is none but that it is stored.
		s.settle(a, streams.Stored, true, false)
		s.returnPermit(a.topic)
		s.owed.done()
		return
	}
	outcome := tracker.Outcome{State: tracker.TimedOut}
	if err == nil {
		outcome = r.outcomeAt(ctx, v.Origin, pollKey{p.id, v.Seq}, until)
	}
	s.conclude(told{pollWaiter{s, a, true}, outcome})
}

// outcomeAt is what the gateway has that holds a poll. One that is gone has taken it
// with it.
func (r *Router) outcomeAt(ctx context.Context, origin uint64, key pollKey, until time.Time) tracker.Outcome {
	r.polls.mu.Lock()
	peers := r.polls.mail.peers
	r.polls.mu.Unlock()
	to := Boot(origin).String()
	question := binary.AppendUvarint(binary.AppendUvarint(nil, uint64(key.part)), key.seq)
	for {
		if peers == nil || !r.polls.mail.live(to) {
			return tracker.Outcome{State: tracker.TimedOut, Reason: reasonGatewayLost}
		}
		if b, err := peers.Call(ctx, to, KindOutcome, question); err == nil {
			if known, o, ok := readOutcome(b); ok && !known {
				return tracker.Outcome{State: tracker.TimedOut}
			} else if ok && o.State != 0 {
				return o
			}
		}
		if !r.now().Before(until) || !delay.Sleep(ctx, elsewhereRetry) {
			return tracker.Outcome{State: tracker.TimedOut}
		}
	}
}

// TellOutcome tells another gateway what became of a tracked send of this one.
func (r *Router) TellOutcome(_ context.Context, question []byte) []byte {
	part, n := binary.Uvarint(question)
	if n <= 0 || part > 1<<20 {
		return nil
	}
	seq, m := binary.Uvarint(question[n:])
	if m <= 0 {
		return nil
	}
	key := pollKey{int(part), seq}
	r.polls.mu.Lock()
	defer r.polls.mu.Unlock()
	if o, over := r.polls.past[key]; over {
		return appendOutcome(true, o)
	}
	return appendOutcome(r.polls.by[key] != nil, tracker.Outcome{})
}

func appendOutcome(known bool, o tracker.Outcome) []byte {
	b := []byte{0, byte(o.State)}
	if known {
		b[0] = 1
	}
	b = binary.AppendUvarint(binary.AppendUvarint(b, uint64(o.Acked)), uint64(o.Eligible))
	return appendText(b, o.Reason[:min(len(o.Reason), maxVoteReason)])
}

func readOutcome(b []byte) (known bool, o tracker.Outcome, ok bool) {
	if len(b) < 2 || b[0] > 1 || b[1] > byte(tracker.TimedOut) {
		return false, o, false
	}
	known, o.State = b[0] == 1, tracker.State(b[1])
	acked, n := binary.Uvarint(b[2:])
	if n <= 0 || acked > 1<<31 {
		return false, o, false
	}
	b = b[2+n:]
	eligible, n := binary.Uvarint(b)
	if n <= 0 || eligible > 1<<31 {
		return false, o, false
	}
	o.Acked, o.Eligible = uint32(acked), uint32(eligible)
	reason, _, ok := readText(b[n:])
	o.Reason = reason
	return known, o, ok && len(reason) <= maxVoteReason
}
