package rpc

import (
	"bytes"
	"sync"
	"testing"

	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// world is a set of gateways that exchange notices.
type world struct {
	mu    sync.Mutex
	nodes map[string]*node
	order []string
	lose  func(to, kind string) bool // nil: no loss
	sent  int
}

// node is a gateway's presence.
type node struct {
	w     *world
	id    string
	inbox presence.Dispatcher
}

func (w *world) node(t *testing.T, id string) *node {
	t.Helper()
	n := &node{w: w, id: id}
	w.mu.Lock()
	if w.nodes == nil {
		w.nodes = map[string]*node{}
	}
	w.nodes[id], w.order = n, append(w.order, id)
	w.mu.Unlock()
	t.Cleanup(n.inbox.Close)
	return n
}

func (w *world) peers(t *testing.T, id string) *Peers {
	p := NewPeers(w.node(t, id), nil)
	t.Cleanup(p.Close)
	return p
}

func (w *world) bulk(t *testing.T, id string, h Handler) *Bulk {
	r := NewBulk(w.node(t, id), h, nil)
	t.Cleanup(r.Close)
	return r
}

func (n *node) Send(to, kind string, payload []byte) error {
	if err := presence.CheckNotice(kind, payload); err != nil {
		return err
	}
	n.w.mu.Lock()
	defer n.w.mu.Unlock()
	n.w.sent++
	if n.w.lose != nil && n.w.lose(to, kind) {
		return nil
	}
	if peer := n.w.nodes[to]; peer != nil {
		peer.inbox.Put(presence.Notice{From: n.id, Kind: kind, Payload: bytes.Clone(payload)})
	}
	return nil
}

func (n *node) Listen(kind string, f func(presence.Notice)) func() { return n.inbox.Listen(kind, f) }

func (n *node) Self() presence.Instance { return presence.Instance{ID: n.id, Name: n.id} }

func (n *node) Instances() (list []presence.Instance, certain bool) {
	n.w.mu.Lock()
	defer n.w.mu.Unlock()
	for _, id := range n.w.order {
		list = append(list, presence.Instance{ID: id, Name: id})
	}
	return list, true
}
