// Package loglimit decides how often a repeated warning is logged. It does not log.
package loglimit

import (
	"hash/maphash"
	"sync"
	"time"
)

// maxKeys bounds the keys of a limiter. Beyond that, a new key replaces an arbitrary one. That may repeat
// a warning early, but never hides one.
const maxKeys = 1024

// Rate allows Burst warnings at once, and then one in each period of Every. A Burst of 0 means 1.
type Rate struct {
	Every time.Duration
	Burst int
}

// ForRequests is the rate for a warning that any request can cause.
var ForRequests = Rate{Every: time.Minute, Burst: 10}

// Limiter gives each key an allowance of its own. The zero value is ready, and is safe for concurrent use.
type Limiter struct {
	mu    sync.Mutex
	byKey map[uint64]allowance // by hash, so that a long key costs no more memory
}

type allowance struct {
	fullAt  time.Time // when the whole burst is available again
	leftOut int
}

// Allow reports whether a warning is to be logged now, and if so, how many with its key were left out since the last.
// The key names the cause, such as the client, so that one client cannot hide another's warning. It should
// contain nothing that a client can change with each request.
func (l *Limiter) Allow(rate Rate, now time.Time, key ...string) (leftOut int, ok bool) {
	id := hash(key)
	l.mu.Lock()
	defer l.mu.Unlock()
	a, known := l.byKey[id]
	if !known {
		l.makeRoom()
	}
	debt := max(a.fullAt.Sub(now), 0)
	if debt > time.Duration(max(rate.Burst-1, 0))*rate.Every {
		a.leftOut++
		l.byKey[id] = a
		return 0, false
	}
	l.byKey[id] = allowance{fullAt: now.Add(debt + rate.Every)}
	return a.leftOut, true
}

// Forget restores the whole allowance of a key.
func (l *Limiter) Forget(key ...string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.byKey, hash(key))
}

func (l *Limiter) makeRoom() {
	if l.byKey == nil {
		l.byKey = map[uint64]allowance{}
	}
	for id := range l.byKey {
		if len(l.byKey) < maxKeys {
			return
		}
		delete(l.byKey, id)
	}
}

// seed is random, so that a client cannot choose a key that collides with another's.
var seed = maphash.MakeSeed()

func hash(key []string) (sum uint64) {
	for _, part := range key {
		sum = maphash.Comparable(seed, [2]uint64{sum, maphash.String(seed, part)})
	}
	return sum
}
