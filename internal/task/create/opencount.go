package create

import (
	"context"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	countEvery = 2 * time.Second
	maxCounted = 10_000
)

// countOpen returns a workspace's number of open tasks. It reads it again after countEvery, so a workspace can
// exceed MaxOpen by what the other gateways create in that time.
//
// Each local change can put the cached number off by one: the task may begin or end on another gateway, or the
// read may already include the change. So from half of MaxOpen on, where triggers stop, it also reads the number
// again after a few changes.
func (s *Service) countOpen(ctx context.Context, workspace string) (int, *wireerr.Error) {
	cached := s.open.get(workspace)
	doubt := cached.changes - cached.changesAtRead
	if cached.isRecent(s.o.Now()) && (doubt < s.fewCalls() || cached.n+doubt < s.o.MaxOpen/2) {
		return cached.n, nil
	}
	n, err := s.o.Store.OpenTasks(ctx, workspace)
	if err != nil {
		return 0, s.o.Errors.StoreError(err)
	}
	s.open.set(workspace, openCount{n: n, at: s.o.Now(), changesAtRead: cached.changes})
	return n, nil
}

// countSome returns the number of a workspace's open tasks that match a filter, which name identifies. That count reads
// each of them, so all requests share it for countEvery.
func (s *Service) countSome(ctx context.Context, workspace, name string, f store.TaskFilter) (int, *wireerr.Error) {
	key := workspace + " " + name
	_, err, _ := s.counting.Do(key, func() (any, error) {
		if s.someOpen.get(key).isRecent(s.o.Now()) {
			return nil, nil
		}
		f.Workspaces = []string{workspace}
		n, err := s.o.Store.CountTasks(ctx, f, MostOpen(s.o.MaxOpen))
		if err == nil {
			s.someOpen.set(key, openCount{n: n, at: s.o.Now()})
		}
		return nil, err
	})
	return s.someOpen.get(key).n, s.o.Errors.Rejection(err)
}

// openTasks caches each workspace's number of open tasks, and adjusts it for local changes.
type openTasks struct {
	mu sync.Mutex
	by map[string]openCount // at most maxCounted; a full map is cleared
}

type openCount struct {
	n  int
	at time.Time // zero before the first read
	// changes counts all local changes, and changesAtRead those before the last read began.
	changes, changesAtRead int
}

func (c openCount) isRecent(now time.Time) bool {
	return now.Sub(c.at) <= countEvery && !now.Before(c.at)
}

func (o *openTasks) add(workspace string)  { o.move(workspace, 1) }
func (o *openTasks) drop(workspace string) { o.move(workspace, -1) }

func (o *openTasks) move(workspace string, by int) {
	o.mu.Lock()
	defer o.mu.Unlock()
	c := o.by[workspace]
	c.n += by
	c.changes++
	o.put(workspace, c)
}

func (o *openTasks) get(workspace string) openCount {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.by[workspace]
}

// set stores the result of a read.
func (o *openTasks) set(workspace string, read openCount) {
	o.mu.Lock()
	defer o.mu.Unlock()
	read.changes = max(o.by[workspace].changes, read.changesAtRead)
	o.put(workspace, read)
}

// put needs the lock.
func (o *openTasks) put(workspace string, c openCount) {
	if o.by == nil || len(o.by) >= maxCounted {
		o.by = map[string]openCount{}
	}
	o.by[workspace] = c
}
