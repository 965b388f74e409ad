package usage

import "strings"

// inFlight holds the messages that this gateway has sent to a partition and that its tail has not
// read. They count at once, so a burst cannot outrun the quota. Partition.mu guards it.
type inFlight struct {
	sends []send // in the order of seq; the log's writer bounds them
	// totals holds the workspaces of recent sends, so that a send does not take Usage.mu.
	totals map[string]*total
	// stale is the last seq at the previous expiry.
	stale uint64
}

type send struct {
	seq   uint64
	total *total
	bytes int64
}

// Sent counts an envelope of this process, by its sequence number, until [Partition.Arrived].
func (p *Partition) Sent(workspace string, seq uint64, bytes int) {
	if workspace == "" {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	f := &p.inFlight
	t := f.totals[workspace]
	if t == nil {
		if f.totals == nil {
			f.totals = map[string]*total{}
		}
		t = p.u.acquire(workspace, false)
		f.totals[strings.Clone(workspace)] = t
	}
	t.inFlight.Add(int64(bytes))
	f.sends = append(f.sends, send{seq, t, int64(bytes)})
}

// Arrived reports that the tail has read this process's envelopes up to a sequence number. The
// missing ones were not stored.
func (p *Partition) Arrived(seq uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.inFlight.drop(seq)
}

func (f *inFlight) drop(upTo uint64) {
	for len(f.sends) > 0 && f.sends[0].seq <= upTo {
		f.sends[0].total.inFlight.Add(-f.sends[0].bytes)
		f.sends = f.sends[1:]
	}
}

// expireSends drops the sends that were in flight at the previous call. They have failed, and no
// later envelope has arrived to show it.
func (p *Partition) expireSends() {
	p.mu.Lock()
	defer p.mu.Unlock()
	f := &p.inFlight
	f.drop(f.stale)
	used := map[*total]bool{}
	for _, s := range f.sends {
		used[s.total], f.stale = true, s.seq
	}
	for workspace, t := range f.totals {
		if !used[t] {
			delete(f.totals, workspace)
			p.u.release(t)
		}
	}
}
