package taskevent

import (
	"context"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/wireerr"
)

const (
	// recountEvery is how long a gateway adds to its own count before it reads the
	// store's. A workspace can exceed its quota by what other gateways write meanwhile.
	recountEvery = 2 * time.Second
	// maxCounted bounds the cached counts; beyond it all are read again.
	maxCounted = 10_000
)

// quota caches the size of each workspace's events.
type quota struct {
	mu sync.Mutex
	by map[string]*count
}

type count struct {
	bytes int64
	at    time.Time
}

// spend counts bytes against a workspace's storage quota, or rejects them.
func (l *Log) spend(ctx context.Context, workspace string, bytes int64) error {
	if l.o.StorageLeft == nil {
		return nil
	}
	left, limited := l.o.StorageLeft(workspace)
	if !limited {
		return nil
	}
	q, now := &l.quota, l.o.Now()
	q.mu.Lock()
	defer q.mu.Unlock()
	c := q.by[workspace]
	if c == nil || now.Sub(c.at).Abs() > recountEvery {
		if c != nil {
			c.at = now // concurrent writers use the old count meanwhile
		}
		q.mu.Unlock()
		stored, err := l.o.Store.TaskEventBytes(ctx, workspace)
		q.mu.Lock()
		if err != nil {
			return err
		}
		if q.by == nil || len(q.by) >= maxCounted {
			q.by = map[string]*count{}
		}
		c = &count{bytes: stored, at: now}
		q.by[workspace] = c
	}
	if c.bytes+bytes > left {
		return wireerr.New(wireerr.QuotaExceeded, "the workspace has reached its storage quota; the events are not stored").With("unit", "bytes")
	}
	c.bytes += bytes
	return nil
}
