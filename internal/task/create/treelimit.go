package create

import (
	"context"
	"sync"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// admitChild checks a new child against the limits of its tree. The caller calls done when it has
// stored the child or given up.
func (s *Service) admitChild(ctx context.Context, t *store.Task) (done func(), rejected *wireerr.Error) {
	if t.Spec.Depth > s.o.MaxTreeDepth {
		return nil, wireerr.New(wireerr.CallLimit, "the tree has reached its limit of %d levels below the root (tasks.max_tree_depth)", s.o.MaxTreeDepth)
	}
	return s.admit(ctx, t.TreeID, func() (int, *wireerr.Error) {
		children, err := s.o.Store.CountChildren(ctx, t.TreeID, s.o.MaxTreeCalls)
		if err != nil {
			return 0, s.o.Errors.StoreError(err)
		}
		room := s.o.MaxTreeCalls - 1 - children // the root counts too
		if room <= 0 {
			return 0, wireerr.New(wireerr.CallLimit, "the tree has reached its limit of %d calls (tasks.max_tree_calls)", s.o.MaxTreeCalls)
		}
		return room, nil
	})
}

// admit adds a call to a group with a limit. countRoom returns how many more fit, or an error if none does.
//
// Calls are created concurrently, so the count may lack some that are on their way. A call
// is admitted if it fits even then. Otherwise it waits for one of those, and counts again. So the limit is
// exact unless several gateways add to a group at the same moment.
func (s *Service) admit(ctx context.Context, id string, countRoom func() (int, *wireerr.Error)) (done func(), rejected *wireerr.Error) {
	tree := s.growing.join(id)
	if rejected := s.awaitRoom(ctx, tree, countRoom); rejected != nil {
		s.growing.leave(id)
		return nil, rejected
	}
	return func() {
		tree.finish()
		s.growing.leave(id)
	}, nil
}

// awaitRoom returns nil when the tree has admitted one more child.
func (s *Service) awaitRoom(ctx context.Context, tree *growingTree, countRoom func() (int, *wireerr.Error)) *wireerr.Error {
	for {
		finished, nextFinish := tree.progress()
		room, rejected := countRoom()
		if rejected != nil {
			return rejected
		}
		admitted := tree.admit(room, finished)
		if admitted {
			return nil
		}
		resume := permit.Yield(ctx)
		select {
		case <-nextFinish:
		case <-ctx.Done():
		}
		resume()
		if ctx.Err() != nil {
			return s.o.Errors.StoreError(ctx.Err())
		}
	}
}

// growingTrees holds the trees to which this gateway is adding children. The open requests of the
// sessions bound it. The calls of a workspace's triggers count as one more tree.
type growingTrees struct {
	mu    sync.Mutex
	trees map[string]*growingTree // by TreeID
}

// join returns a tree, which stays in memory until the matching call of leave.
func (g *growingTrees) join(id string) *growingTree {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.trees == nil {
		g.trees = map[string]*growingTree{}
	}
	tree := g.trees[id]
	if tree == nil {
		tree = &growingTree{nextFinish: make(chan struct{})}
		g.trees[id] = tree
	}
	tree.requests++
	return tree
}

func (g *growingTrees) leave(id string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.trees[id].requests--
	if g.trees[id].requests == 0 {
		delete(g.trees, id)
	}
}

// growingTree counts the creations of one tree's children on this gateway.
type growingTree struct {
	requests int // growingTrees.mu guards it

	mu                 sync.Mutex
	admitted, finished int
	nextFinish         chan struct{} // closed and replaced when finished rises
}

func (t *growingTree) progress() (finished int, nextFinish <-chan struct{}) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.finished, t.nextFinish
}

// admit counts one more creation if it certainly fits. room is what the store showed, in a read that began
// when the given number of creations had finished.
func (t *growingTree) admit(room, finished int) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	fits := t.admitted-finished < room
	if fits {
		t.admitted++
	}
	return fits
}

func (t *growingTree) finish() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.finished++
	close(t.nextFinish)
	t.nextFinish = make(chan struct{})
}
