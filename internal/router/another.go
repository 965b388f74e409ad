package router

import (
	"time"

	"github.com/aether-gateway/gateway/internal/claims"
)

// A worker that fails at once always has the least to do: by load alone it would
// get back what it has refused until the attempts are used up (ADR 42). The group's
// lock is held in all of this file.

const (
	// maxNacks is how many of a worker's refusals are remembered at least, and half
	// of how many at most.
	maxNacks = 4096
	// sparedFor is how long a last attempt is left to the workers of other gateways.
	sparedFor = time.Minute
)

// nacks is what a worker has refused, by position. The zero value is empty.
type nacks struct{ recent, older map[uint64]nack }

type nack struct {
	times int
	last  time.Time
}

func (n *nacks) of(position uint64) nack {
	if k, ok := n.recent[position]; ok {
		return k
	}
	return n.older[position]
}

func (n *nacks) add(position uint64, now time.Time) {
	k := nack{n.of(position).times + 1, now}
	if n.recent == nil || len(n.recent) >= maxNacks {
		n.older, n.recent = n.recent, map[uint64]nack{}
	}
	n.recent[position] = k
}

// another returns, if workers have refused a message, the least loaded of those who
// have not and have credit; else nil. For the last attempt a busy one will do: the
// message waits in its mailbox, where it holds up nobody else.
func (g *group) another(position uint64, size int, attempts uint8) *member {
	var (
		free, busy         *member
		freeLoad, busyLoad int
		refused            bool
	)
	g.members(func(m *member) {
		switch load, willing := m.Load(size); {
		case m.nacks.of(position).times > 0:
			refused = true
		case willing && (free == nil || load < freeLoad):
			free, freeLoad = m, load
		case !willing && (busy == nil || load < busyLoad):
			busy, busyLoad = m, load
		}
	})
	switch {
	case !refused:
		return nil
	case free == nil && g.work.Dead(int(attempts)+1):
		return busy
	}
	return free
}

// spared reports whether a message's last attempt is left to other gateways: all
// workers here have refused it, and not each of those can have had it.
func (c *contest) spared(m claims.Claim) bool {
	if c.others == 0 || !c.g.work.Dead(int(m.Attempts)+1) {
		return false
	}
	now, all, elsewhere := c.g.p.r.now(), true, int(m.Attempts)
	c.g.members(func(w *member) {
		k := w.nacks.of(m.Position)
		all = all && k.times > 0 && now.Sub(k.last) < sparedFor
		elsewhere -= k.times
	})
	return all && elsewhere < c.others
}
