package router

import (
	"errors"
	"time"

	groups "github.com/aether-gateway/gateway/internal/delivery/group"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// returnedFor is how long an unfinished message waits for a worker.
	returnedFor = 10 * time.Minute
	// maxReturned bounds what a group keeps of messages that a worker left
	// unfinished; past it the newest are given up, counted.
	maxReturned = 10_000
	// leftRest is how long a message rests that two workers, one after the other,
	// have left unfinished.
	leftRest = 2 * time.Second
)

// leftAfter is when a message that a worker has left unfinished is given to
// another: the first time at once. Workers that lose the same network end one
// after the other, within moments; a message must not go from one to the next
// until its attempts are used up.
func (r *Router) leftAfter(attempts uint8) time.Duration {
	if attempts < 2 {
		return 0
	}
	return min(r.rest<<min(attempts-2, 8), redeliverMax)
}

// giveBack hands an unfinished message to another worker after a pause.
func (g *group) giveBack(position uint64, attempts uint8, after time.Duration) {
	now := time.Now()
	back := groups.Returned[work]{Item: work{position: position}, Attempts: int(attempts), Due: now.Add(after), Until: now.Add(returnedFor)}
	g.mu.Lock()
	fate := g.work.Return(back)
	first := fate == groups.Waits && !g.givingOut
	ahead := fate == groups.Waits && !first && g.work.Back()[0].Item.position == position
	g.givingOut = g.givingOut || first
	g.mu.Unlock()
	switch {
	case fate == groups.Dead:
		g.giveUp(position, attempts, DeadUnfinished)
	case fate == groups.Full:
		g.giveUp(position, attempts, DeadUnclaimed)
	case first:
		g.returned.add(after, g.giveOut)
	case ahead:
		g.returned.add(after, g.hurry) // what waits is to be given out later
	}
}

// giveOut hands returned messages to workers, and then what waits behind them. It
// says when to go on; 0 if none is left.
func (g *group) giveOut() time.Duration {
	after := g.handBack()
	if g.contest != nil {
		return after
	}
	g.mu.Lock()
	feed, _ := g.drain()
	g.mu.Unlock()
	if feed {
		g.p.feed(g)
	}
	return after
}

// hurry is giveOut ahead of its time, which goes on only as long as what is due
// finds nobody.
func (g *group) hurry() time.Duration {
	after := g.giveOut()
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.work.Due(g.dueBy()) {
		return after
	}
	return 0
}

// dueBy is the time by which what came back goes before the queue: now, or none
// while it cannot be read, so that workers are not kept idle. The lock is held.
func (g *group) dueBy() time.Time {
	if g.logAway || len(g.work.Back()) == 0 { // the usual case reads no clock
		return time.Time{}
	}
	return time.Now()
}

// handBack hands out what came back and is due. A message keeps its place while it
// is read, so that nothing passes it.
func (g *group) handBack() time.Duration {
	g.giveUpLate(time.Now())
	for {
		back, after, ok := g.nextReturned(time.Now())
		if !ok {
			return after
		}
		v, err := g.p.r.fetch(g.p, streams.Position(back.Item.position))
		gone, after := g.giveRead(back, &v, err)
		if gone {
			g.giveUp(back.Item.position, uint8(back.Attempts), DeadUnclaimed)
		}
		if after > 0 {
			return after
		}
	}
}

// giveRead gives a returned message to a worker, as far as its reading allows. It
// says whether the message is to be given up, and after how long to go on.
func (g *group) giveRead(back groups.Returned[work], v *envelope.View, err error) (gone bool, after time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	gone = errors.Is(err, errGone)
	g.logAway = err != nil && !gone
	switch list := g.work.Back(); {
	case g.logAway:
		return false, backoffAfter(1)
	case len(list) == 0 || list[0] != back:
		return false, 0 // it was freed for other gateways, or another is first by now
	case gone:
	case g.give(v, back.Item.position, uint8(back.Attempts)):
		g.p.r.stats.Redelivered.Add(1)
	default:
		return false, redeliverRetry
	}
	g.work.Pop()
	return gone, 0
}

// giveUpLate gives up what no worker has come for in time.
func (g *group) giveUpLate(now time.Time) {
	g.mu.Lock()
	late := g.work.Late(now)
	g.mu.Unlock()
	for _, back := range late {
		g.giveUp(back.Item.position, uint8(back.Attempts), DeadUnclaimed)
	}
}

// nextReturned names the next message for which there is a worker, or says
// after how long to look again.
func (g *group) nextReturned(now time.Time) (back groups.Returned[work], after time.Duration, ok bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for len(g.work.Back()) > 0 {
		if first := g.work.Back()[0]; !g.work.Due(now) {
			return back, first.Due.Sub(now), false
		} else if g.contest == nil || !g.contest.passOn(first) {
			break
		}
		g.work.Pop()
	}
	if len(g.work.Back()) == 0 {
		g.givingOut, g.logAway = false, false
		return back, 0, false
	}
	// While the log is away the queue takes all credit: only reading tells that it is back.
	if !g.work.Willing() && !g.logAway {
		return back, redeliverRetry, false
	}
	return g.work.Back()[0], 0, true
}

// giveUp puts a message into the dead-letter log; it is done when it is there
// (delivery rule S8). No lock is held.
func (g *group) giveUp(position uint64, attempts uint8, reason string) {
	g.p.r.giveUp(letter{g.p, g.topic, int64(position), attempts, reason}, func() {
		if g.contest != nil {
			g.contest.acked(position)
		}
	})
}
