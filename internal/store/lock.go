package store

import (
	"context"
	"sync"
)

// Lock orders calls to the store. Unlike a sync.Mutex, it lets a waiter give up when its context
// ends, and waiting for it does not stop the virtual clock of testing/synctest. The zero value is
// unlocked.
type Lock struct {
	once sync.Once
	held chan struct{}
}

// Acquire takes the lock, or returns the error of ctx if that ends while another caller holds it.
func (l *Lock) Acquire(ctx context.Context) error {
	l.once.Do(func() { l.held = make(chan struct{}, 1) })
	select {
	case l.held <- struct{}{}:
		return nil
	default:
	}
	select {
	case l.held <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Release frees the lock. The caller holds it.
func (l *Lock) Release() { <-l.held }
