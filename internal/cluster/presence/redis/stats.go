package redis

// Stats are counters since the start. Names and Leases are current values.
type Stats struct {
	Names          int    // in the directory
	Leases         int    // of this gateway
	Fences         uint64 // times that the fence tripped while the gateway had leases
	Scans          uint64 // completed scans of the directory
	Beats          uint64 // confirmed heartbeats
	BeatsFailed    uint64
	NoticesLost    uint64 // not sent, because Redis was unavailable
	NoticesDropped uint64 // received, but dropped because a listener was slow
}

// Stats returns the counts.
func (p *Presence) Stats() Stats {
	p.mu.RLock()
	s := p.stats
	s.Leases = len(p.own)
	p.mu.RUnlock()
	s.Names = p.dir.size()
	s.NoticesLost = p.out.lost.Load()
	s.NoticesDropped = p.inbox.Dropped()
	return s
}

func (p *Presence) count(n *uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	*n++
}
