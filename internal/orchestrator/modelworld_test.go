package orchestrator

import (
	"bytes"
	"context"
	"sync"
	"sync/atomic"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// cluster is the model's presence and network, with their faults.
type cluster struct {
	rows store.Tasks
	// storeDown fails every call. responsesLost applies writes and then fails them.
	storeDown, responsesLost, presenceDown, noticesLost atomic.Bool

	mu      sync.Mutex
	nodes   map[string]*node          // the live gateways
	entries map[string]presence.Entry // by identity
}

// node is one gateway of the model: the real task and orchestrator services.
type node struct {
	c     *cluster
	id    string
	dead  atomic.Bool
	peers *rpc.Peers
	tasks *task.Service
	orc   *Service

	inbox presence.Dispatcher
}

func (c *cluster) start(id string, registry store.Implementations, feed store.Feed, backlog Backlog) *node {
	n := &node{c: c, id: id}
	c.mu.Lock()
	c.nodes[id] = n
	c.mu.Unlock()
	rows := faultyStore{c.rows, n}
	n.peers = rpc.NewPeers(n, nil)
	n.tasks = task.New(task.Options{
		Store: rows, Router: n, Peers: n.peers, Presence: n, NewToken: auth.NewTaskToken,
		Accepting: func() bool { return !c.presenceDown.Load() }, Grace: modelGrace, StartDeadline: modelGrace,
	})
	n.orc = New(Options{
		Store: rows, Tasks: n.tasks, Registry: NewRegistry(registry, feed, nil), Presence: n, Backlog: backlog,
		Interrupted: n.tasks.Interrupted, GraceWindow: modelGrace, StartDeadline: modelGrace,
	})
	n.tasks.Use(n.orc, nil)
	return n
}

func (n *node) close() {
	n.c.mu.Lock()
	delete(n.c.nodes, n.id)
	n.c.mu.Unlock()
	n.orc.Close()
	n.tasks.Close()
	n.peers.Close()
	n.inbox.Close()
	n.orc.o.Registry.Close()
}

func (n *node) Decide(*acl.Principal, address.Address) acl.Decision {
	return acl.Decision{Allowed: true}
}

func (n *node) MaxPayload() int { return 1 << 20 }

func (n *node) Notify(_ *aetherv1.ProgressUpdate, stored func()) error {
	if stored != nil {
		stored()
	}
	return nil
}

func (n *node) Self() presence.Instance { return presence.Instance{ID: n.id} }

func (n *node) Lookup(name string) (presence.Entry, bool) {
	n.c.mu.Lock()
	defer n.c.mu.Unlock()
	e, ok := n.c.entries[name]
	return e, ok
}

func (n *node) Held(name string) (held, certain bool) {
	_, held = n.Lookup(name)
	return held, !n.c.presenceDown.Load()
}

func (n *node) Instances() (list []presence.Instance, certain bool) {
	n.c.mu.Lock()
	defer n.c.mu.Unlock()
	for id := range n.c.nodes {
		list = append(list, presence.Instance{ID: id})
	}
	return list, !n.c.presenceDown.Load()
}

func (n *node) Listen(kind string, f func(presence.Notice)) (stop func()) {
	return n.inbox.Listen(kind, f)
}

func (n *node) Send(to, kind string, payload []byte) error {
	if n.dead.Load() || n.c.noticesLost.Load() || n.c.presenceDown.Load() {
		return nil
	}
	n.c.mu.Lock()
	defer n.c.mu.Unlock()
	for id, other := range n.c.nodes {
		if id == to || to == "" && other != n {
			other.inbox.Put(presence.Notice{From: n.id, Kind: kind, Payload: bytes.Clone(payload)})
		}
	}
	return nil
}

// faultyStore is the store as one gateway reaches it.
type faultyStore struct {
	healthy
	n *node
}

type healthy = store.Tasks

func (r faultyStore) down() bool { return r.n.dead.Load() || r.n.c.storeDown.Load() }

func (r faultyStore) write(f func(context.Context, store.Task) (store.Task, bool, error), t store.Task) (store.Task, bool, error) {
	if r.down() {
		return store.Task{}, false, errDown
	}
	t, done, err := f(context.Background(), t)
	if r.n.c.responsesLost.Load() {
		return store.Task{}, false, errDown
	}
	return t, done, err
}

func (r faultyStore) CreateTask(_ context.Context, t store.Task) (store.Task, bool, error) {
	return r.write(r.healthy.CreateTask, t)
}

func (r faultyStore) UpdateTask(_ context.Context, t store.Task) (store.Task, bool, error) {
	return r.write(r.healthy.UpdateTask, t)
}

func (r faultyStore) AssignedTasks(ctx context.Context, identities []string, limit int) ([]store.Task, error) {
	if r.down() {
		return nil, errDown
	}
	return r.healthy.AssignedTasks(ctx, identities, limit)
}

func (r faultyStore) DueTasks(ctx context.Context, now time.Time, limit int) ([]store.Task, error) {
	if r.down() {
		return nil, errDown
	}
	return r.healthy.DueTasks(ctx, now, limit)
}

func (r faultyStore) TaskHolds(ctx context.Context, gateway string) ([]store.TaskHold, error) {
	if r.down() {
		return nil, errDown
	}
	return r.healthy.TaskHolds(ctx, gateway)
}
