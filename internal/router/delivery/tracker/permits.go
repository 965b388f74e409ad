package tracker

import "sync/atomic"

// Permits limits a sender's open sends. It is safe for concurrent use. The zero value has no permits.
type Permits struct{ free atomic.Int64 }

// NewPermits returns n permits.
func NewPermits(n int) *Permits {
	p := &Permits{}
	p.free.Store(int64(n))
	return p
}

// Take takes a permit, and reports false if none is left.
func (p *Permits) Take() bool {
	for {
		n := p.free.Load()
		if n <= 0 {
			return false
		}
		if p.free.CompareAndSwap(n, n-1) {
			return true
		}
	}
}

// Return releases a permit, after its send has ended or was rejected.
func (p *Permits) Return() { p.free.Add(1) }

// Available returns the number of free permits.
func (p *Permits) Available() int { return int(p.free.Load()) }
