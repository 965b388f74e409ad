package router

// What is sent to workers while none is connected is not kept. That time does not
// begin where the tail is when the last one leaves: the tail may lag, and what it
// has yet to show was sent in the worker's time. It begins at a marker that is
// written then (delivery rule M1); until that comes back the group is departing,
// and counts as listening.

// depart is called when the last worker of a group has left. The partition's and
// the group's locks are held, here and in cancelDeparture.
func (p *partition) depart(g *group) {
	if p.departing == nil {
		p.departing = map[*group]uint64{}
	}
	g.departing, p.departing[g] = true, p.seq
	p.mark() // or the router's clock does
}

// cancelDeparture reports whether a group was departing; it is not any more.
func (p *partition) cancelDeparture(g *group) bool {
	was := g.departing
	g.departing = false
	delete(p.departing, g)
	return was
}

// departed is called when the tail shows an envelope of this gateway. The
// partition's lock is held.
func (p *partition) departed(seq uint64, position int64) {
	for g, before := range p.departing {
		if seq <= before {
			continue
		}
		g.mu.Lock()
		p.cancelDeparture(g)
		if g.contest != nil {
			g.contest.departed(position)
		} else {
			g.leftAt, g.backAt = position, none
			g.tidy(p.r.now())
		}
		g.mu.Unlock()
	}
}

// listening reports whether other gateways are to keep what comes. The group's
// lock is held.
func (g *group) listening() bool { return g.present() > 0 || g.departing }

// passBy is called for a message that the tail shows and does not feed the group.
// The partition's lock is held.
func (g *group) passBy(position int64) {
	if g.departing && g.contest != nil {
		g.mu.Lock()
		g.contest.last = max(g.contest.last, position)
		g.mu.Unlock()
	}
}
