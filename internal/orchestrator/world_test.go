package orchestrator

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

// world is a cluster of gateways with launchers, and the backlogs of their identities.
type world struct {
	*tasktest.Cluster
	t *testing.T

	mu      sync.Mutex
	unread  map[string]bool
	waiting []string
	read    map[string]uint64
}

// newWorld returns a world without gateways, in which the implementation echo is registered.
func newWorld(t *testing.T) *world {
	t.Helper()
	w := &world{Cluster: tasktest.NewCluster(t), t: t, unread: map[string]bool{}, read: map[string]uint64{}}
	echo := store.Implementation{Name: "echo", Profile: "process", Params: map[string]string{"model": "m"}, Overridable: []string{"model"}}
	if _, err := w.Store.PutImplementation(t.Context(), echo); err != nil {
		t.Fatal(err)
	}
	return w
}

// gateway is a node with its launcher.
type gateway struct {
	*Service
	node *tasktest.Node
}

// oneGateway returns a world with one gateway and an orchestrator for echo.
func oneGateway(t *testing.T, budgets Budgets) (*world, gateway, *tasktest.Session) {
	t.Helper()
	w := newWorld(t)
	s := w.gateway("a", budgets)
	return w, s, s.node.Orchestrator("1")
}

// gateway adds a gateway, which closes with the test.
func (w *world) gateway(id string, budgets Budgets) gateway {
	n, r := w.Start(id, 0), NewRegistry(w.Store, w.Store, nil)
	s := New(Options{
		Store: n.Store, Writer: n.Tasks.Writer, Creation: n.Tasks.Creation, Dispatcher: n.Tasks.Dispatcher(), Controls: n.Tasks.Controls(),
		Registry: r, Presence: n, Backlog: w, Maintenance: n.Maintenance, Budgets: budgets,
	})
	w.t.Cleanup(func() {
		n.Maintenance.Close()
		s.Close()
		r.Close()
	})
	synctest.Wait()
	return gateway{s, n}
}

func (w *world) setBacklog(identity string, pending bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.unread[identity] = pending
	if pending {
		w.waiting = append(w.waiting, identity)
	}
}

// addUnlistedBacklog gives an identity a backlog that no scan lists.
func (w *world) addUnlistedBacklog(identity string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.unread[identity] = true
}

// Unread implements [Backlog].
func (w *world) Unread(_ context.Context, list []string) (unread, unknown map[string]bool, err error) {
	if w.StoreDown.Load() {
		return nil, nil, tasktest.ErrDown
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	unread = map[string]bool{}
	for _, identity := range list {
		if w.unread[identity] {
			unread[identity] = true
		}
	}
	return unread, nil, nil
}

// Waiting implements [Backlog].
func (w *world) Waiting(_ context.Context, prefix, after string, _ int) ([]string, error) {
	if w.StoreDown.Load() {
		return nil, tasktest.ErrDown
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if prefix != "ag::" || after != "" {
		return nil, nil
	}
	return append([]string(nil), w.waiting...), nil
}

// ReadAt implements [Backlog].
func (w *world) ReadAt(_ context.Context, identity string) (position uint64, ok bool, err error) {
	if w.StoreDown.Load() {
		return 0, false, tasktest.ErrDown
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	position, ok = w.read[identity]
	return position, ok, nil
}

func (l *checkQueue) size() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.by)
}

func (*world) Losses(context.Context, string) (int, error) { return 0, nil }
