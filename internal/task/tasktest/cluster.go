// Package tasktest runs the task services of several gateways in virtual time, with sessions and
// faults that a test controls. Its functions must be called inside a synctest bubble.
package tasktest

import (
	"bytes"
	"context"
	"errors"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// ErrDown is the error of a store that is down.
var ErrDown = errors.New("the store is down")

// Cluster is the store, the presence and the network that gateways share.
type Cluster struct {
	// Store has no faults.
	Store *sqlite.Store
	// StoreDown fails the calls of nodes. ResponsesLost applies writes and then fails them.
	StoreDown, ResponsesLost, PresenceDown, NoticesLost atomic.Bool
	// PayloadsDown fails only the reads of payloads. RevisionsLost lists the assignments with revision 1, as
	// after a restore.
	PayloadsDown, RevisionsLost atomic.Bool
	// CallQueuesDown fails only the reads of the queues of calls.
	CallQueuesDown atomic.Bool
	// Notices counts the notices that nodes have received, including those of RPCs. Sent counts a notice
	// to all nodes once, as Redis counts its commands.
	Notices, Sent atomic.Int64
	// Configure changes the options of the nodes that start afterwards. It may be nil.
	Configure func(*task.Options)

	t       *testing.T
	mu      sync.Mutex
	nodes   map[string]*Node          // the live gateways
	entries map[string]presence.Entry // by identity
}

// NewCluster returns a cluster without gateways.
func NewCluster(t *testing.T) *Cluster {
	t.Helper()
	file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "aether.db"))
	t.Cleanup(func() { _ = file.Close() })
	db, err := sqlite.Open(context.Background(), file, sqlite.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	return &Cluster{Store: db, t: t, nodes: map[string]*Node{}, entries: map[string]presence.Entry{}}
}

// SetOnline records that an identity is connected to a node, or offline if that is nil.
func (c *Cluster) SetOnline(identity string, n *Node) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.entries, identity)
	if n != nil {
		c.entries[identity] = presence.Entry{Instance: n.id}
	}
}

// Node is one gateway. It is also the router and the presence of its task service.
type Node struct {
	Tasks       *task.Service
	Maintenance *maintenance.Runner
	// Store is the store with the cluster's faults.
	Store store.Tasks
	// Close stops the node. The end of the test does that too.
	Close func()

	c     *Cluster
	id    string
	dead  atomic.Bool
	inbox presence.Dispatcher
}

// Start adds a gateway. timeout is its grace window and start deadline, or 0 for the defaults.
func (c *Cluster) Start(id string, timeout time.Duration) *Node {
	n := &Node{c: c, id: id}
	c.mu.Lock()
	c.nodes[id] = n
	c.mu.Unlock()
	peers := rpc.NewPeers(n, nil)
	n.Store, n.Maintenance = faultyStore{c.Store, n}, maintenance.New(n, nil)
	o := task.Options{
		Store: n.Store, Router: n, Peers: peers, Presence: n, Maintenance: n.Maintenance, NewToken: auth.NewTaskToken,
		Accepting: func() bool { return !c.PresenceDown.Load() }, Grace: timeout, StartDeadline: timeout,
	}
	if c.Configure != nil {
		c.Configure(&o)
	}
	n.Tasks = task.New(o)
	n.Close = sync.OnceFunc(func() {
		c.mu.Lock()
		delete(c.nodes, id)
		c.mu.Unlock()
		n.Maintenance.Close()
		n.Tasks.Close()
		peers.Close()
		n.inbox.Close()
	})
	c.t.Cleanup(n.Close)
	return n
}

// Kill stops the node without a last write or notice.
func (n *Node) Kill() {
	n.dead.Store(true)
	n.Close()
}

// Decide allows every send.
func (n *Node) Decide(*acl.Principal, address.Address) acl.Decision {
	return acl.Decision{Allowed: true}
}

// MaxPayload implements [task.Router].
func (n *Node) MaxPayload() int { return 1 << 20 }

// Notify confirms every notice at once.
func (n *Node) Notify(_ *aetherv1.ProgressUpdate, stored func()) error {
	if stored != nil {
		stored()
	}
	return nil
}

// Self implements [dispatch.Presence].
func (n *Node) Self() presence.Instance { return presence.Instance{ID: n.id} }

// Lookup implements [dispatch.Presence].
func (n *Node) Lookup(name string) (presence.Entry, bool) {
	n.c.mu.Lock()
	defer n.c.mu.Unlock()
	e, ok := n.c.entries[name]
	return e, ok
}

// Held implements [dispatch.Presence].
func (n *Node) Held(name string) (held, certain bool) {
	_, held = n.Lookup(name)
	return held, !n.c.PresenceDown.Load()
}

// Instances implements [dispatch.Presence].
func (n *Node) Instances() (list []presence.Instance, certain bool) {
	n.c.mu.Lock()
	defer n.c.mu.Unlock()
	for id := range n.c.nodes {
		list = append(list, presence.Instance{ID: id})
	}
	return list, !n.c.PresenceDown.Load()
}

// Listen implements [dispatch.Presence].
func (n *Node) Listen(kind string, f func(presence.Notice)) (stop func()) {
	return n.inbox.Listen(kind, f)
}

// Send implements [dispatch.Presence].
func (n *Node) Send(to, kind string, payload []byte) error {
	if n.dead.Load() || n.c.NoticesLost.Load() || n.c.PresenceDown.Load() {
		return nil
	}
	n.c.mu.Lock()
	defer n.c.mu.Unlock()
	n.c.Sent.Add(1)
	for id, other := range n.c.nodes {
		if id == to || to == "" && other != n {
			n.c.Notices.Add(1)
			other.inbox.Put(presence.Notice{From: n.id, Kind: kind, Payload: bytes.Clone(payload)})
		}
	}
	return nil
}

// faultyStore is the store as one gateway reaches it.
type faultyStore struct {
	healthy
	n *Node
}

type healthy = store.Tasks

func (r faultyStore) down() bool { return r.n.dead.Load() || r.n.c.StoreDown.Load() }

func (r faultyStore) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	if r.down() {
		return ErrDown
	}
	err := r.healthy.SaveTasks(context.WithoutCancel(ctx), writes)
	if r.n.c.ResponsesLost.Load() {
		for _, w := range writes {
			w.Done = false
		}
		return ErrDown
	}
	return err
}

func (r faultyStore) CreateCall(ctx context.Context, c store.NewCall, decide store.ThreadDecision) ([]*store.TaskWrite, error) {
	if r.down() {
		return nil, ErrDown
	}
	return r.healthy.CreateCall(ctx, c, decide)
}

func (r faultyStore) ChangeThread(ctx context.Context, th store.Thread, decide store.ThreadDecision) ([]*store.TaskWrite, error) {
	if r.down() {
		return nil, ErrDown
	}
	return r.healthy.ChangeThread(ctx, th, decide)
}

func (r faultyStore) AssignedTasks(ctx context.Context, identities []string, limit int) ([]store.Task, error) {
	if r.down() {
		return nil, ErrDown
	}
	return r.healthy.AssignedTasks(ctx, identities, limit)
}

func (r faultyStore) DueTasks(ctx context.Context, now time.Time, limit int) ([]store.Task, error) {
	if r.down() {
		return nil, ErrDown
	}
	return r.healthy.DueTasks(ctx, now, limit)
}

func (r faultyStore) TaskAssignments(ctx context.Context, gateway string) ([]store.TaskAssignment, error) {
	if r.down() {
		return nil, ErrDown
	}
	assignments, err := r.healthy.TaskAssignments(ctx, gateway)
	for i := 0; i < len(assignments) && r.n.c.RevisionsLost.Load(); i++ {
		assignments[i].Rev = 1
	}
	return assignments, err
}

func (r faultyStore) TaskByToken(ctx context.Context, hash string) (store.Task, bool, error) {
	if r.down() {
		return store.Task{}, false, ErrDown
	}
	return r.healthy.TaskByToken(ctx, hash)
}

func (r faultyStore) TokenAttempts(ctx context.Context, ids []string) (map[string]int32, error) {
	if r.down() {
		return nil, ErrDown
	}
	return r.healthy.TokenAttempts(ctx, ids)
}

func (r faultyStore) Tasks(ctx context.Context, f store.TaskFilter, p store.TaskPage, limit int) ([]store.Task, error) {
	if r.down() {
		return nil, ErrDown
	}
	return r.healthy.Tasks(ctx, f, p, limit)
}

func (r faultyStore) QueuedTasks(ctx context.Context, f store.TaskFilter, limit int) ([]store.Task, error) {
	if r.down() {
		return nil, ErrDown
	}
	return r.healthy.QueuedTasks(ctx, f, limit)
}

func (r faultyStore) NextCalls(ctx context.Context, s store.CallSelection) (store.CallHeads, error) {
	if r.down() || r.n.c.CallQueuesDown.Load() {
		return store.CallHeads{}, ErrDown
	}
	return r.healthy.NextCalls(ctx, s)
}

func (r faultyStore) TaskPayload(ctx context.Context, id string) ([]byte, error) {
	if r.down() || r.n.c.PayloadsDown.Load() {
		return nil, ErrDown
	}
	return r.healthy.TaskPayload(ctx, id)
}

func (r faultyStore) SmallPayloads(ctx context.Context, ids []string, maxBytes int) (map[string][]byte, error) {
	if r.down() || r.n.c.PayloadsDown.Load() {
		return nil, ErrDown
	}
	return r.healthy.SmallPayloads(ctx, ids, maxBytes)
}
