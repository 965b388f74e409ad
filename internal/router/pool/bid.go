package pool

import (
	"hash/crc32"
	"maps"
	"math/rand/v2"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// Every gateway with workers reads each job, but one round is enough to claim it. So gateways announce
// bids, from which each derives the same order for a job. The first gateway claims the job, and its next bid
// reports to the others that the job is gone.
//
// Bids only save rounds; the store still decides which gateway has a job. A gateway waits only for those whose bids it
// has, so one whose bids are lost competes for every job.

const (
	// noRoom is the load of a gateway that cannot start a job.
	noRoom = -1
	// patience is how long the others wait for the first gateway. They then forget its bid.
	patience = 25 * time.Millisecond
)

// Bid is a gateway's notice to the others that have workers of a pool.
type Bid struct {
	Address string `json:"address"`
	// Load is that of the gateway's least loaded worker with room. It is negative if there is none.
	Load int `json:"load"`
	// Floor is the stored floor if the bid follows a round, and otherwise 0.
	Floor int64 `json:"floor,omitempty"`
}

// bids is what a pool has announced and heard.
type bids struct {
	// The pool's lock guards these.
	loads map[string]int // of the other gateways with room; each round removes those without workers
	floor int64          // the highest that has been announced since the last step

	load      int   // of this gateway's last bid
	elsewhere int32 // the workers on other gateways at that time
	// position is the oldest queued job, which has waited for the first gateway since a time.
	position uint64
	since    time.Time
}

// OnBid receives the bid of another gateway. It does not block.
func (m *Manager) OnBid(gateway string, b Bid) {
	p := m.running(b.Address)
	if p == nil {
		return
	}
	p.mu.Lock()
	if b.Load < 0 {
		delete(p.bids.loads, gateway)
	} else {
		p.bids.loads[gateway] = b.Load
	}
	p.bids.floor = max(p.bids.floor, b.Floor)
	p.mu.Unlock()
	p.signal()
}

// loadToBid returns the load of this gateway, or noRoom.
func (p *Pool) loadToBid(pl *plan) int {
	if queued := p.queue.Items(); pl.free == 0 || len(queued) > 0 && !pl.takesAny(queued) {
		return noRoom
	}
	return pl.leastLoad()
}

func (p *Pool) bid(load int, floor int64) {
	p.bids.load, p.bids.elsewhere = load, p.elsewhere.Load()
	if p.bids.elsewhere > 0 {
		p.m.o.Announce(Bid{Address: p.address, Load: load, Floor: floor})
	}
}

// bidOnRoom announces that this gateway has become full, or has room again. Other changes of its load wait
// for the next round.
func (p *Pool) bidOnRoom(pl *plan) {
	if load := p.loadToBid(pl); (load == noRoom) != (p.bids.load == noRoom) {
		p.bid(load, 0)
	}
}

// bidAfterRound announces the result of a round, unless it has no news. moved reports a change of the floor.
func (p *Pool) bidAfterRound(pl *plan, state *store.PoolState, moved bool) {
	p.mu.Lock()
	maps.DeleteFunc(p.bids.loads, func(gateway string, _ int) bool { return memberOf(state, gateway).Workers == 0 })
	p.mu.Unlock()
	if load := p.loadToBid(pl); moved || load != p.bids.load || p.elsewhere.Load() != p.bids.elsewhere {
		p.bid(load, state.Floor)
	}
}

// dropClaimed removes the jobs up to an announced floor from the queue. If the store or the log has since
// lost that floor, the next round finds a lower one, and the pool reads the jobs again.
func (p *Pool) dropClaimed(credit int) {
	p.mu.Lock()
	floor := p.bids.floor
	p.bids.floor = 0
	p.mu.Unlock()
	claimed := 0
	if p.reader != nil && floor > max(p.known.floor, 0) {
		p.known.floor = floor
		p.reader.SkipTo(floor)
		claimed = countUpTo(p.queue.Items(), floor)
	}
	p.queue.Remove(claimed, credit)
}

// countUpTo returns the number of queued jobs at or below a position.
func countUpTo(queued []*job, position int64) (n int) {
	for n < len(queued) && int64(queued[n].Position) <= position {
		n++
	}
	return n
}

// claimDue returns when this gateway tries to claim the queued jobs, of which there must be one. As many
// gateways try at once as there are jobs.
func (p *Pool) claimDue(pl *plan, now time.Time) time.Time {
	b, queued := &p.bids, p.queue.Items()
	if b.position != queued[0].Position {
		b.position, b.since = queued[0].Position, now
	}
	load := b.load // the others know no later one
	if load == noRoom {
		load = pl.leastLoad()
	}
	own := rank(p.m.o.Gateway, load, b.position)
	p.mu.Lock()
	defer p.mu.Unlock()
	ahead, first, best := 0, "", own
	for gateway, load := range b.loads {
		r := rank(gateway, load, b.position)
		if r < own {
			ahead++
		}
		if r < best {
			first, best = gateway, r
		}
	}
	if ahead > 0 && now.Sub(b.since) >= patience {
		delete(b.loads, first)
		ahead, b.since = ahead-1, now
	}
	if ahead < len(queued) {
		return now
	}
	return b.since.Add(patience)
}

// rank orders the gateways for the job at a position: by load, and at equal load by a hash. The lowest is first.
func rank(gateway string, load int, position uint64) uint64 {
	hash := rand.NewPCG(uint64(crc32.ChecksumIEEE([]byte(gateway))), position).Uint64()
	return uint64(load)<<32 | hash>>32
}
