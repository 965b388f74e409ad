package task

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"math"
	"sync"

	"golang.org/x/sync/semaphore"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// earlierChild returns the call that an earlier run of the parent's handler has made for the drafted
// child t. If there is none, it returns nil, and t has the idempotency key by which a later run finds it.
func (s *Service) earlierChild(ctx context.Context, r *aetherv1.CreateTaskRequest, parent, t *store.Task) (*store.Task, *wireerr.Error) {
	ownKey := t.IdempotencyKey != ""
	if !ownKey {
		var err error
		if t.IdempotencyKey, err = s.childKey(ctx, r.GetCall(), parent, t); err != nil {
			return nil, s.rejection(err)
		}
	}
	for {
		found, ok, err := s.o.Store.ExistingTask(ctx, t)
		if err != nil || !ok {
			return nil, s.rejection(err)
		}
		if ownKey {
			if err := s.sameCall(ctx, &found, t); err != nil {
				return nil, err
			}
		}
		if !found.IsChild() || found.ParentAttempt >= parent.Attempt {
			return &found, nil
		}
		child, err := s.update(ctx, found.ID, update{input: always(machine.CalledAgain{ParentAttempt: parent.Attempt}), cached: &found})
		if !errors.Is(err, machine.ErrFinal) {
			return &child, s.rejection(err)
		}
		t.IdempotencyKey = successorKey(found.ID)
	}
}

// childKey returns the idempotency key of a child whose request has none. A handler that is not resumable
// works on the last reply, so each reply begins a new set of keys. The form of the key must never change.
func (s *Service) childKey(ctx context.Context, r *aetherv1.CallRequest, parent, t *store.Task) (string, error) {
	var replySeq int64
	if !parent.Replay.Resumable && parent.Turn > 1 {
		reply, err := s.events.Reply(ctx, parent.ID)
		if err != nil {
			return "", err
		}
		if reply != nil {
			replySeq = reply.Seq
		}
	}
	h := sha256.New()
	fmt.Fprintf(h, "%s %d %d %q %q %q ", parent.ID, replySeq, r.GetParent().GetOrdinal(), t.Target, t.Implementation, r.GetMediaType())
	h.Write([]byte(file.Fingerprint(machine.FilesOf(t))))
	h.Write(t.Payload)
	return "child " + base64.RawURLEncoding.EncodeToString(h.Sum(nil)), nil
}

// admitChild checks a new child against the limits of its tree. The caller calls done when it has
// stored the child or given up.
//
// Children are created concurrently while all of them fit, and one at a time near the limit. So the
// limit is exact unless several gateways add to a tree at the same moment.
func (s *Service) admitChild(ctx context.Context, t *store.Task) (done func(), rejected *wireerr.Error) {
	if machine.SpecOf(t).Depth > s.o.MaxDepth {
		return nil, wireerr.New(wireerr.CallLimit, "the tree has reached its limit of %d levels below the root (tasks.max_tree_depth)", s.o.MaxDepth)
	}
	tree, pending := s.growing.join(t.TreeID)
	for _, try := range [...]struct {
		weight int64
		adds   int
	}{{1, pending}, {math.MaxInt64, 1}} {
		resume := permit.Yield(ctx)
		err := tree.creations.Acquire(ctx, try.weight)
		resume()
		if err != nil {
			rejected = s.storeError(err)
			break
		}
		children, err := s.o.Store.CountChildren(ctx, t.TreeID, s.o.MaxTreeCalls)
		if err == nil && 1+children+try.adds <= s.o.MaxTreeCalls {
			return func() {
				tree.creations.Release(try.weight)
				s.growing.leave(t.TreeID)
			}, nil
		}
		tree.creations.Release(try.weight)
		if err != nil {
			rejected = s.storeError(err)
			break
		}
		rejected = wireerr.New(wireerr.CallLimit, "the tree has reached its limit of %d calls (tasks.max_tree_calls)", s.o.MaxTreeCalls)
		if 1+children >= s.o.MaxTreeCalls {
			break
		}
	}
	s.growing.leave(t.TreeID)
	return nil, rejected
}

// growingTrees holds the trees to which this gateway is adding children. The open requests of the
// sessions bound it.
type growingTrees struct {
	mu    sync.Mutex
	trees map[string]*growingTree // by TreeID
}

type growingTree struct {
	pending int // the children that are being admitted or stored
	// creations is a readers-writer lock whose wait ends with its context.
	creations *semaphore.Weighted
}

// join counts one more pending child of a tree, and returns their number.
func (g *growingTrees) join(id string) (*growingTree, int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.trees == nil {
		g.trees = map[string]*growingTree{}
	}
	tree := g.trees[id]
	if tree == nil {
		tree = &growingTree{creations: semaphore.NewWeighted(math.MaxInt64)}
		g.trees[id] = tree
	}
	tree.pending++
	return tree, tree.pending
}

func (g *growingTrees) leave(id string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.trees[id].pending--; g.trees[id].pending == 0 {
		delete(g.trees, id)
	}
}
