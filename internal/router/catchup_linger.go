package router

import "time"

// readerLinger is how long a pass waits for a full follower to have room, if no other follower
// needs a pass. Opening a consumer for every drained queue would cost more than the reading.
const readerLinger = 100 * time.Millisecond

// canServe reports whether the current entry continues a follower at a position. The reader's lock
// is held, here and in the other methods of a pass.
func (p *pass) canServe(at int64) bool { return at >= p.at && at < p.entryEnd }

// repeatEntry reports whether a follower needs the rest of the current entry. If all followers are
// full, it lingers first. Otherwise it finishes the entry, and ends a pass that is no longer
// needed.
func (r *catchUpReader) repeatEntry(p *pass, full bool) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if full && r.idle(p) {
		r.linger(p)
	}
	sliceOver := r.p.r.now().Sub(p.began) > passSlice
	served, behind := false, false
	for f, a := range r.followers {
		if a.pass != p && a.pass != nil {
			continue
		}
		at := f.at()
		if p.canServe(at) && !p.isDone() && !(behind && sliceOver) {
			return true
		}
		served = served || a.pass == p || at >= p.entryEnd && r.p.history.Seek.Near(p.entryEnd, at)
		behind = behind || a.pass == nil && at < p.entryEnd
	}
	p.at, p.entryEnd = max(p.at, p.entryEnd), none
	if !served || behind && sliceOver {
		p.end()
	}
	return false
}

// idle reports whether no follower needs this pass or waits for one.
func (r *catchUpReader) idle(p *pass) bool {
	for _, a := range r.followers {
		if a.pass == nil || a.pass == p {
			return false
		}
	}
	return !p.isDone()
}

// linger releases the lock until a follower needs a pass, or for [readerLinger].
func (r *catchUpReader) linger(p *pass) {
	p.lingers = true
	r.mu.Unlock()
	limit := time.NewTimer(r.p.r.opts.readerLinger)
	select {
	case <-p.wake:
	case <-p.done:
	case <-limit.C:
	}
	limit.Stop()
	r.mu.Lock()
	p.lingers = false
}

// signal wakes a lingering pass.
func (p *pass) signal() {
	if p == nil || !p.lingers {
		return
	}
	select {
	case p.wake <- struct{}{}:
	default:
	}
}

func (p *pass) isDone() bool {
	select {
	case <-p.done:
		return true
	default:
		return false
	}
}
