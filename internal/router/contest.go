package router

import (
	"math/rand/v2"
	"time"

	"github.com/aether-gateway/gateway/internal/claims"
	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/envelope"
)

const (
	// maxFreeAtOnce is how many messages that were given back are claimed at
	// once; each may cost a look into the log.
	maxFreeAtOnce = 64
	// freeDelay is how long a message that was given back is left to other
	// gateways.
	freeDelay = 50 * time.Millisecond
	// maxBeyond is how many looks, claimTouch apart, have to find the floor
	// beyond the end of the log.
	maxBeyond = 10
	// maxAcksAtOnce is how many acknowledgements go into one exchange.
	maxAcksAtOnce = 2000
	// maxPassed bounds what a group remembers of others' most recent claims;
	// past it the oldest are forgotten.
	maxPassed = 4096
	// loadDelay is how much later a gateway claims for each message that its
	// least loaded worker has, so that gateways with less to do come first;
	// maxLoadDelay is the most.
	loadDelay    = 200 * time.Microsecond
	maxLoadDelay = 5 * time.Millisecond
)

// contest is a group's part in the competition with the workers of other
// gateways (delivery rules T1 to T3). What the log shows waits in the group's
// queue; the claimer claims as many as the workers have credit for, and what is
// granted is handed out. The group's lock guards it, but for its place in the
// claimer's heap and the acknowledgements.
type contest struct {
	g *group
	c *claimer

	due   time.Time // under the claimer's lock, like index and away
	index int       // in the claimer's heap, -1 outside
	away  bool      // its round is not over

	acks acks

	// in is the incarnation of the claims in which the group has been entered,
	// empty if it has not. known says that cursor, up to where everything is
	// decided, means something there or in an earlier one.
	in     string
	known  bool
	cursor int64
	// joining is set from the first worker's arrival until the group has been
	// entered for it; placed says that the group has a place in the log.
	joining, placed bool
	stint           *stint
	open            bool  // candidates can be claimed
	told            bool  // the others know that nobody listens here
	tail            int64 // the tail's position when the first worker came, or the last left
	left, back      int64 // nobody listened here in between; none
	last            int64 // the last message that was seen
	backlog, read   bool  // something undecided may have been left behind; all of it was seen

	claimAt time.Time // not before
	dropped uint64    // the last message that the queue had no room for; 0: none

	owned   map[uint64]uint8 // attempts of the open claims of this gateway; at most claims.MaxOpen
	mine    []claims.Claim   // owned, waiting to be read and handed out; among owned
	freeing []claims.Claim   // owned, to be given back; among owned
	handing bool             // mine has its task

	others int // other gateways with workers
	free   int // messages that wait for a worker
	// Not before: what was given back here is left to others first.
	freeAt time.Time

	// Copies, for the loss of the claims (delivery rule T2).
	unsure bool // what the last exchange did is not known
	copyAt time.Time
	table  map[uint64]claims.Owned // others' open claims; at most claims.MaxCopy and what was freed since
	passed []uint64                // claimed by others since the copy; at most maxPassed
	peers  string
	doubt  []uint64 // candidates that an exchange may have granted
	tellOf bool     // the copies are to be told, when all have entered again
	// settled says that all have: what the last answer said counts.
	settled bool
	// vouched, if not none, is up to where gateways for which this one speaks may
	// have handed out messages.
	vouched int64

	beyond   int       // how many looks have found the floor beyond the log's end
	beyondAt time.Time // the last of them
	reset    bool
	rewound  bool  // the tail has found it out
	resets   int   // that are known of
	end      int64 // where to go on in the new log
}

func newContest(g *group, c *claimer) *contest {
	return &contest{
		g: g, c: c, index: -1, cursor: none, tail: none, left: none, back: none, last: none, vouched: none,
		owned: map[uint64]uint8{}, table: map[uint64]claims.Owned{},
	}
}

// join is called for the first worker. The partition's and the group's locks
// are held, here, in leave and in departed.
func (c *contest) join(tailAt int64) {
	c.joining, c.placed, c.open = true, false, false
	c.stint = &stint{c.g}
	c.tail = tailAt
	if c.left != none {
		c.back = tailAt
	}
	c.g.feeder = delivery.FedByNobody
	c.schedule(time.Now())
}

// leave is called when the last worker has left. What is undecided is left to
// others, or to the next worker.
func (c *contest) leave() {
	c.backlog, c.read = true, c.g.feeder == delivery.FedByTail
	c.joining, c.placed, c.open, c.told = false, false, false, false
	c.stint, c.dropped = nil, 0
	c.left, c.back = none, none
	c.g.work.Drop(c.g.work.Len())
	c.g.feeder = delivery.FedByNobody
	c.schedule(time.Now())
}

// departed is called when it is known where in the log the last worker has left.
func (c *contest) departed(at int64) {
	c.tail, c.left, c.back = at, at, none
	c.schedule(time.Now())
}

func (c *contest) schedule(at time.Time) { c.c.schedule(c, at) }

// offer makes a message wait to be claimed. It reports false if too many do. The
// group's lock is held.
func (c *contest) offer(v *envelope.View, position uint64) bool {
	if int64(position) <= c.cursor {
		return true
	}
	switch {
	case c.g.queue(v, position, delivery.FrameBound(v)):
		if c.last = max(c.last, int64(position)); c.g.work.Len() == 1 {
			c.soon(time.Now(), c.credit())
		}
	case c.g.drops:
		// A gateway that has room may still claim it; so nobody votes.
		c.g.p.r.stats.QueueDropped.Add(1)
		c.dropped = position
	default:
		return false
	}
	return true
}

// rewind is called when the tail begins anew behind a position, since the log
// is another one. The group's lock is held.
func (c *contest) rewind(at int64) {
	c.rewound, c.end, c.dropped = true, at, 0
	c.g.work.Drop(c.g.work.Len())
	c.schedule(time.Now())
}

// soon makes the next round claim, the later the busier the workers are.
func (c *contest) soon(now time.Time, credit delivery.Credit) {
	delay := time.Duration(0)
	if c.others > 0 && credit.Load > 0 {
		delay = min(time.Duration(credit.Load)*loadDelay, maxLoadDelay)
		delay = delay/2 + rand.N(delay)
	}
	if at := now.Add(delay); !c.claimAt.After(now) || at.Before(c.claimAt) {
		c.claimAt = at
	}
	c.schedule(c.claimAt)
}

// credit is what the workers would take together; its load is that of the
// least loaded one that would.
func (c *contest) credit() (sum delivery.Credit) {
	first := true
	c.g.members(func(m *member) {
		credit := m.Mailbox().Credit()
		if credit.Frames <= 0 {
			return
		}
		sum.Frames += credit.Frames
		sum.Bytes += credit.Bytes
		if first || credit.Load < sum.Load {
			sum.Load, first = credit.Load, false
		}
	})
	sum.Frames -= len(c.mine)
	return sum
}

// refill goes on when a worker has room again.
func (c *contest) refill() {
	c.g.mu.Lock()
	credit := c.credit()
	c.g.work.Spoken(min(credit.Frames, claims.MaxRound))
	if c.g.work.Len() > 0 || c.free > 0 {
		c.soon(time.Now(), credit)
	}
	feed := c.hungry()
	c.g.mu.Unlock()
	if feed != nil {
		c.g.p.feed(feed)
	}
}

// hungry returns what is to be fed, nil if nothing more of the log should be
// looked at. The group's lock is held.
func (c *contest) hungry() *stint {
	if c.placed && c.g.feeder == delivery.FedByNobody && c.g.work.Roomy() {
		return c.stint
	}
	return nil
}

// freed hears that some message waits for a worker.
func (c *contest) freed() {
	c.g.mu.Lock()
	defer c.g.mu.Unlock()
	c.free = max(c.free, 1)
	if c.g.present() > 0 {
		c.soon(time.Now(), c.credit())
	}
}

// ask makes the next round, nil if there is nothing to ask.
func (c *contest) ask(now time.Time) *claims.Round {
	c.g.mu.Lock()
	defer c.g.mu.Unlock()
	r := &claims.Round{
		Topic: c.g.topic, Incarnation: c.in, Listening: c.g.listening(), Tail: c.tail,
		Cursor: none, Left: none, Back: none,
		Done: c.someAcks(), Free: c.freeing[:min(len(c.freeing), maxAcksAtOnce)],
	}
	switch {
	case c.in == "" && c.known:
		r.Enter, r.Cursor, r.Left, r.Back = claims.Resume, c.cursor, c.left, c.back
		if c.vouched != none {
			r.Enter, r.Tail = claims.Vouch, c.vouched
		}
		// Not what is done and not told yet: it is done before it is owned.
		done := c.allAcks()
		for position, attempts := range c.owned {
			if _, ok := done[position]; !ok {
				r.Own = append(r.Own, claims.Claim{Position: position, Attempts: attempts})
			}
		}
	case c.in == "" || c.joining:
		if !r.Listening {
			return nil
		}
		r.Enter = claims.Begin
	}
	if r.Enter == claims.Stay && c.settled {
		if c.tellOf {
			r.Orphans = c.orphans()
		}
		if c.reset || c.rewound {
			r.Enter, r.Cursor, r.Resets = claims.Reset, c.end, c.resets
			return r
		}
	}
	r.Recall = c.unsure
	r.Copy = now.After(c.copyAt) && (c.others > 0 || c.free > 0 || len(c.table) > 0)
	if r.Enter != claims.Stay || !c.open {
		return r
	}
	if c.onlyDropped() {
		r.Dropped = c.dropped
	}
	credit := c.credit()
	if credit.Frames <= 0 {
		c.park()
		return r
	}
	if (c.free > 0 || r.Copy || r.Recall) && !now.Before(c.freeAt) {
		r.MaxFree = min(credit.Frames, maxFreeAtOnce)
	}
	if c.g.work.Len() > 0 && !now.Before(c.claimAt) {
		c.candidate(r, credit)
	}
	r.Max = min(r.Max+r.MaxFree, credit.Frames)
	return r
}

// onlyDropped reports whether nothing is undecided but what was dropped here. No
// claim moves the floor over that, and the first worker of another gateway would
// get it, however late.
func (c *contest) onlyDropped() bool {
	return c.open && c.dropped != 0 && int64(c.dropped) > c.cursor && c.g.work.Len() == 0
}

// candidate adds the candidates to a round. While other gateways have workers
// too, only a part of them is wanted at a time.
func (c *contest) candidate(r *claims.Round, credit delivery.Credit) {
	n := min(c.g.work.Len(), claims.MaxRound)
	wanted := min(credit.Frames, (n+c.others)/(c.others+1))
	bytes := 0
	r.Candidates = make([]uint64, n)
	for i := range n {
		x, size := c.g.work.At(i)
		r.Candidates[i] = x.position
		if bytes += size; i < wanted && (i == 0 || bytes <= credit.Bytes) {
			r.Max = i + 1
		}
	}
}

// park lets the workers' pumps tell when there is credit again. The group's
// lock is held.
func (c *contest) park() {
	c.g.hunger(0)
}

// orphans are the claims of others that this gateway knows of.
func (c *contest) orphans() []claims.Owned {
	list := make([]claims.Owned, 0, len(c.table)+len(c.passed)+len(c.doubt))
	for _, o := range c.table {
		if o.Owner == "" {
			o.Attempts = max(o.Attempts, 1) // a worker may have had it since
		}
		list = append(list, o)
	}
	if c.peers != "" {
		for _, position := range c.passed {
			list = append(list, claims.Owned{Claim: claims.Claim{Position: position}, Owner: c.peers})
		}
	}
	// These may have been granted to this gateway without its knowledge; the
	// others know only that they are claimed.
	for _, position := range c.doubt {
		list = append(list, claims.Owned{Claim: claims.Claim{Position: position, Attempts: 1}})
	}
	return list
}

// failed is called instead of answer after a failed exchange.
func (c *contest) failed(r *claims.Round, now time.Time) {
	c.g.mu.Lock()
	c.c.back(c)
	c.unsure = true
	if len(r.Candidates) > 0 {
		// A later round asks for what an earlier one has, and more.
		c.doubt = r.Candidates
	}
	c.g.mu.Unlock()
	c.schedule(now.Add(claimRetry/2 + rand.N(claimRetry)))
}
