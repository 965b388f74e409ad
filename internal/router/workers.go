package router

import (
	"math"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/delivery"
	groups "github.com/aether-gateway/gateway/internal/delivery/group"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wiring"
)

// reasonQueueFull is why a message is voted against that is dropped because the
// queue of its workers is full.
const reasonQueueFull = "queue_full"

// group is the workers of one implementation, who compete for its messages
// (delivery rule T1: a message is given out only up to the credit of local
// workers). Without credit messages wait in its queue; when that is full, the
// group stands still in the log and is fed again when there is room, or, where it
// is declared so, the message is dropped.
//
// With other gateways beside this one the group first claims what it gives
// out, see [contest].
//
// A group outlives its last worker as long as messages of its time wait for
// the next one: returned ones, and those that nobody had credit for.
type group struct {
	p     *partition
	topic string
	// contest is nil if this gateway is alone.
	contest *contest

	// drops says that what finds no room in the queue is dropped.
	drops bool

	mu sync.Mutex
	// work is who competes, what waits for them, and what came back.
	work      *groups.Group[work]
	feeder    delivery.Feeder
	position  int64 // up to where it has been fed
	need      int   // the size of the last message that nobody had room for
	leaving   int   // workers that are not members any more and not settled yet
	givingOut bool  // returned has its task
	returned  *backlog
	logAway   bool // the last reading of a returned message failed
	// What came after leftAt and up to backAt came while nobody listened; it
	// is not kept.
	leftAt, backAt int64
	leftOn         time.Time
	// departing says that it is not known yet where that begins; it is changed
	// under the partition's lock, too.
	departing bool
}

// work is a message for workers. Without a view it is to be read first.
type work struct {
	position uint64
	view     *envelope.View
}

// member is one worker of a group.
type member struct {
	*delivery.Inbox
	group *group
	nacks nacks // under the group's lock
}

var (
	_ reading             = (*group)(nil)
	_ groups.Worker[work] = (*member)(nil)
)

// Load implements [groups.Worker].
func (m *member) Load(size int) (load int, willing bool) { return m.Mailbox().Load(size) }

// Give implements [groups.Worker].
func (m *member) Give(x work, attempts int) bool {
	return m.Return(x.view, x.position, uint8(min(attempts, math.MaxUint8)))
}

// members calls f for each worker. The lock is held.
func (g *group) members(f func(*member)) {
	for _, w := range g.work.Workers() {
		f(w.(*member))
	}
}

func (g *group) size() int {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.present()
}

// present is how many workers there are. The lock is held.
func (g *group) present() int { return len(g.work.Workers()) }

func (g *group) fed() delivery.Feeder {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.feeder
}

func (g *group) at() int64 {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.position
}

func (g *group) wants(topic []byte) bool { return string(topic) == g.topic }

// take gives the message to the least loaded worker that has credit, or queues it.
func (g *group) take(v *envelope.View, position uint64, _ bool) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.takeIt(v, position)
}

func (g *group) takeIt(v *envelope.View, position uint64) bool {
	at := int64(position)
	switch {
	case at <= g.position:
		return true // a reader that was ahead of the tail has handed it on (S1)
	case at > g.leftAt && at <= g.backAt:
		return true
	case g.present() == 0:
		return g.feeder == delivery.FedByTail && !g.departing
	}
	taken := false
	if g.contest != nil {
		taken = g.contest.offer(v, position)
	} else {
		taken = g.offer(v, position)
	}
	if taken {
		// Whoever feeds the group next must not give it out as new once more.
		g.position = at
	}
	return taken
}

// offer gives a message to a worker, or queues it; a queue that is full says what
// then. The lock is held.
func (g *group) offer(v *envelope.View, position uint64) bool {
	size := delivery.FrameBound(v)
	if g.work.Len() == 0 && !g.work.Due(g.dueBy()) && g.work.Give(work{position, v}, size, 0) {
		return true
	}
	switch {
	case g.queue(v, position, size):
		if g.work.Len() == 1 {
			g.hunger(size)
		}
	case g.drops:
		g.p.r.stats.QueueDropped.Add(1)
		g.p.refuseTracked(v, reasonQueueFull)
	default:
		g.need = size
		return false
	}
	return true
}

// queue makes a message wait, if there is room: a copy, since the entry that it
// came in may be large. The lock is held.
func (g *group) queue(v *envelope.View, position uint64, size int) bool {
	if !g.work.Room(size) {
		return false
	}
	kept := v.Clone()
	return g.work.Admit(work{position, &kept}, size)
}

// hunger has the workers' pumps tell when one of them would take a message of a
// size. The lock is held.
func (g *group) hunger(size int) {
	g.members(func(m *member) { m.StarveFor(size) })
}

// needed is what a worker must have room for. The lock is held.
func (g *group) needed() int {
	if g.work.Len() == 0 {
		return g.need
	}
	_, size := g.work.At(0)
	return size
}

// refill hands out what waits when a worker has room again, and has the group fed
// when there is room for more.
func (g *group) refill() {
	if g.contest != nil {
		g.contest.refill()
		return
	}
	g.mu.Lock()
	feed, back := g.drain()
	g.mu.Unlock()
	if back {
		g.returned.add(0, g.hurry)
	}
	if feed {
		g.p.feed(g)
	}
}

// drain hands out what waits as far as workers have credit, but after what came
// back and is due. It says whether the group is to be fed, and whether
// there is something of the latter. The lock is held.
func (g *group) drain() (feed, back bool) {
	now := g.dueBy()
	for g.work.Next(now) {
	}
	if g.work.Len() > 0 {
		if g.work.Due(now) && g.work.Willing() {
			return false, true
		}
		g.hunger(g.needed())
	}
	return g.feeder == delivery.FedByNobody && g.work.Roomy() && g.present() > 0, false
}

// give hands a message to a worker. The lock is held.
func (g *group) give(v *envelope.View, position uint64, attempts uint8) bool {
	size := delivery.FrameBound(v)
	if attempts > 0 {
		if m := g.another(position, size, attempts); m != nil && m.Return(v, position, attempts) {
			return true
		}
	}
	if g.work.Give(work{position, v}, size, int(attempts)) {
		return true
	}
	g.need = size
	return false
}

// giveAgain gives a returned message to a worker.
func (g *group) giveAgain(v *envelope.View, position uint64, attempts uint8) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.give(v, position, attempts)
}

func (g *group) advance(position int64) {
	g.mu.Lock()
	g.position = max(g.position, position)
	g.mu.Unlock()
}

func (g *group) starve(position int64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.starveAt(position)
}

func (g *group) starveAt(position int64) {
	g.position = max(g.position, position)
	g.feeder = delivery.FedByNobody
	if g.contest != nil {
		return // the contest feeds it again
	}
	g.hunger(g.needed())
}

// claim lets one feeder work at a time: several workers may get room at once.
// A group without workers has none until the next one comes.
func (g *group) claim(who delivery.Feeder) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.claimFor(who)
}

func (g *group) claimFor(who delivery.Feeder) bool {
	if who == delivery.FedByPump && g.feeder != delivery.FedByNobody {
		return false
	}
	if g.present() == 0 {
		g.feeder = delivery.FedByNobody
		return false
	}
	g.feeder = who
	return true
}

func (g *group) join() {}

func (g *group) leapOver(streams.Entry) {}

func (g *group) tellDamaged(uint64) {}

// newWork makes the queue of an address: as is declared of it, else as the runtime
// has it. drops says that what finds no room is dropped.
func (r *Router) newWork(name string) (queue *groups.Group[work], drops bool) {
	o := groups.Options{Capacity: r.grouped.Messages, Bytes: r.grouped.Bytes, MaxAttempts: r.grouped.MaxAttempts, Returned: maxReturned}
	if a, err := address.Parse(name); err == nil {
		if s := r.topics.Of(a); s != nil {
			o.Capacity, o.Bytes, drops = s.Queue, int(s.Bytes), s.OnFull == wiring.DropNewest
		}
	}
	return groups.New[work](o), drops
}

// group returns the group of an address, a new one if there is none. The lock is
// held.
func (p *partition) group(name string) *group {
	t := p.targets[name]
	if t == nil {
		g := &group{p: p, topic: name, feeder: delivery.FedByTail, position: p.tailAt, leftAt: none, backAt: none}
		g.work, g.drops = p.r.newWork(name)
		g.returned = newBacklog(p.r, g.tidyNow)
		if p.r.claimer != nil {
			g.contest = newContest(g, p.r.claimer)
		}
		t = &target{workers: g}
		p.targets[name] = t
	}
	return t.workers
}

func (p *partition) work(name string, m *member) {
	p.mu.Lock()
	defer p.mu.Unlock()
	g := p.group(name)
	m.group = g
	g.mu.Lock()
	defer g.mu.Unlock()
	if p.cancelDeparture(g) {
		g.leftOn = time.Time{} // nothing is passed over
	}
	if c := g.contest; c != nil {
		if m.Done = c.acked; g.present() == 0 {
			c.join(p.tailAt)
		}
		g.work.Join(m)
		c.schedule(time.Now())
		return
	}
	if g.present() == 0 && !g.leftOn.IsZero() {
		g.backAt, g.leftOn = p.tailAt, time.Time{}
	}
	g.work.Join(m)
	if g.feeder == delivery.FedByNobody || g.work.Len() > 0 {
		m.StarveFor(0)
	}
}

// unwork removes a worker, who gets nothing more. Its session is to settle
// what it has been given, and then to call [group.settled].
func (p *partition) unwork(m *member) {
	g := m.group
	p.mu.Lock()
	defer p.mu.Unlock()
	g.mu.Lock()
	defer g.mu.Unlock()
	g.work.Leave(m)
	g.leaving++
	switch {
	case g.present() == 0:
		g.leftOn = p.r.now()
		p.depart(g)
		if g.contest != nil {
			g.contest.leave()
		}
	case g.contest != nil:
	case g.feeder == delivery.FedByNobody || g.work.Len() > 0:
		// The one that left may have been the one that was to feed the group.
		g.hunger(0)
	}
}

// settled hands what a worker that has left did not finish to another.
func (g *group) settled(m *member, orderly bool) {
	for _, u := range m.Abandon(orderly) {
		g.giveBack(u.Position, u.Attempts, g.p.r.leftAfter(u.Attempts))
	}
	g.mu.Lock()
	g.leaving--
	g.mu.Unlock()
	g.tidyNow()
}

func (g *group) tidyNow() {
	g.p.mu.Lock()
	defer g.p.mu.Unlock()
	g.mu.Lock()
	defer g.mu.Unlock()
	g.tidy(g.p.r.now())
}

// tidy forgets a group that nothing waits for. Both locks are held.
func (g *group) tidy(now time.Time) {
	if g.listening() || g.leaving > 0 || g.givingOut {
		return
	}
	if g.contest != nil {
		if !g.contest.over(now) {
			return
		}
	} else if g.position > g.p.tailAt || (g.feeder != delivery.FedByTail || g.work.Len() > 0) && now.Sub(g.leftOn) < returnedFor {
		return // the tail would show the next group of the address what this one has had
	}
	if t := g.p.targets[g.topic]; t != nil && t.workers == g {
		delete(g.p.targets, g.topic)
	}
	if g.contest != nil {
		g.contest.c.remove(g.contest)
	}
}

// tidyGroups forgets the groups that nothing waits for.
func (p *partition) tidyGroups(now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, t := range p.targets {
		if g := t.workers; g != nil {
			g.mu.Lock()
			g.tidy(now)
			g.mu.Unlock()
		}
	}
}
