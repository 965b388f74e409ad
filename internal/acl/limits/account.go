package limits

import "time"

// Account holds the buckets that one session's sends are charged to. One goroutine at a time may
// call its methods. A nil Account allows every send.
type Account struct {
	l                *Limiter
	identity, source *bucket            // nil without a limit
	workspace        *bucket            // for the session's own workspace; nil without a workspace or a limit
	workspaceName    string             // of workspace
	foreign          map[string]*bucket // other workspaces that the session sent to; at most maxForeign
	closed           bool

	sharesRounds bool // see [Party.Request]
}

// maxForeign bounds the workspace buckets that an account caches. At the bound, the account
// releases them all.
const maxForeign = 64

// Take charges one message of the given size to the identity, the source and the workspace: to all
// three, or to none. workspace is empty for a message without one. Take does not block, and
// allocates only for a workspace that is new to the session.
func (a *Account) Take(workspace string, bytes int) Verdict { return a.TakeShare(workspace, 1, bytes) }

// TakeShare is Take for a request that counts as a fraction of a message, at most 1.
func (a *Account) TakeShare(workspace string, fraction float64, bytes int) Verdict {
	if a == nil {
		return Verdict{}
	}
	workspaceBucket := a.workspace
	if workspace != a.workspaceName {
		workspaceBucket = a.foreignBucket(workspace)
	}
	c := cost{Messages: fraction, Bytes: float64(bytes)}
	now := a.l.o.Now()
	path := [scopes]*bucket{a.identity, a.source, workspaceBucket}
	for i, b := range path {
		if b == nil {
			continue
		}
		v := a.l.take(b, now, &c)
		if !v.Throttled {
			continue
		}
		for _, before := range path[:i] {
			if before != nil {
				before.mu.Lock()
				before.refund(&c)
				before.mu.Unlock()
			}
		}
		a.l.throttled[v.Scope].Add(1)
		return v
	}
	return Verdict{}
}

// take charges one bucket, and queues it for a report to the other gateways.
func (l *Limiter) take(b *bucket, now time.Time, c *cost) Verdict {
	b.mu.Lock()
	v := b.take(now, c)
	enqueue, wake := false, false
	if l.o.Counters != nil {
		enqueue = !b.queued
		b.queued = true
		if !b.reportSoon && b.needsEarlyReport() {
			b.reportSoon, wake = true, true
		}
	}
	b.mu.Unlock()
	if enqueue {
		l.enqueue(b)
	}
	if wake {
		l.requestRound()
	}
	return v
}

// foreignBucket returns the bucket of a workspace that is not the session's own.
func (a *Account) foreignBucket(workspace string) *bucket {
	if workspace == "" || a.l.o.Workspace.none() {
		return nil
	}
	if b, ok := a.foreign[workspace]; ok {
		return b
	}
	a.l.mu.Lock()
	defer a.l.mu.Unlock()
	if a.closed {
		return nil
	}
	if len(a.foreign) >= maxForeign {
		a.releaseForeign()
	}
	if a.foreign == nil {
		a.foreign = map[string]*bucket{}
	}
	b := a.l.acquire(Workspace, workspace, a.l.o.Workspace)
	a.foreign[workspace] = b
	return b
}

// releaseForeign releases the cached workspace buckets. The caller holds Limiter.mu.
func (a *Account) releaseForeign() {
	for _, b := range a.foreign {
		a.l.release(b, 0)
	}
	clear(a.foreign)
}

// Close releases the account's buckets; it refunds nothing. It is idempotent. Any goroutine may
// call it, once the session has stopped calling Take.
func (a *Account) Close() {
	if a == nil {
		return
	}
	a.l.mu.Lock()
	if a.closed {
		a.l.mu.Unlock()
		return
	}
	a.closed = true
	a.releaseForeign()
	for _, b := range []*bucket{a.identity, a.source, a.workspace} {
		if b != nil {
			a.l.release(b, 1)
		}
	}
	a.l.mu.Unlock()
	if a.l.o.Counters != nil && !a.sharesRounds {
		a.l.requestRound() // a client that reconnects to another gateway must find its usage there
	}
}
