package taskevent

import (
	"context"
	"sync"

	"github.com/aether-gateway/gateway/internal/store"
)

// One statement takes up to maxGroup batches, and no further one after
// maxGroupBytes. The ids of maxGroup tasks fit into a notice.
const (
	maxGroup      = 1024
	maxGroupBytes = 4 << 20
)

// pending is a batch that waits for its statement.
type pending struct {
	ctx    context.Context
	events []store.TaskEvent
	stored bool
	err    error
	done   chan struct{}
}

// commits is the group commit: the batches that arrive during one statement form
// the next one.
type commits struct {
	mu      sync.Mutex
	waiting []*pending // one for each task; the sessions' request limits bound it
	running bool
}

// commit stores a batch, and reports false if its first seq is taken. It waits for
// a statement that has begun even after ctx ends, so that no statement has two
// batches of one task.
func (l *Log) commit(ctx context.Context, events []store.TaskEvent) (bool, error) {
	p, c := &pending{ctx: ctx, events: events, done: make(chan struct{})}, &l.commits
	c.mu.Lock()
	c.waiting = append(c.waiting, p)
	if !c.running {
		c.running = true
		l.wg.Go(func() {
			for group := c.next(); len(group) > 0; group = c.next() {
				l.flush(group)
			}
		})
	}
	c.mu.Unlock()
	<-p.done
	return p.stored, p.err
}

// next takes the next group. After an empty one the goroutine must end.
func (c *commits) next() (group []*pending) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for bytes := 0; len(c.waiting) > 0 && len(group) < maxGroup && bytes < maxGroupBytes; {
		p := c.waiting[0]
		c.waiting[0], c.waiting = nil, c.waiting[1:]
		if p.err = p.ctx.Err(); p.err != nil {
			close(p.done)
			continue
		}
		group = append(group, p)
		for i := range p.events {
			bytes += size(&p.events[i])
		}
	}
	c.running = len(group) > 0
	return group
}

func (l *Log) flush(group []*pending) {
	batches := make([][]store.TaskEvent, len(group))
	for i, p := range group {
		batches[i] = p.events
	}
	ctx, cancel := context.WithTimeout(l.ctx, storeTimeout)
	defer cancel()
	stored, err := l.o.Store.AppendTaskEvents(ctx, batches)
	ids := make([]string, len(group))
	for i, p := range group {
		ids[i] = p.events[0].TaskID
		if p.stored, p.err = err == nil && stored[i], err; p.stored {
			l.hub.offer(p.events)
		} else {
			l.Wake(ids[i]) // an earlier try of the statement may have stored it
		}
		close(p.done)
	}
	l.notify(ids)
}
