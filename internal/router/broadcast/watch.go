package broadcast

import (
	"bytes"
	"slices"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/delivery/ring"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// A session may watch the jobs of pools without consuming them, where a rule allows it. The rules
// are checked for each job, so a change applies at once.

// maxWatched bounds the pools of a partition that have a ring of their own. The others share one,
// so their gaps name no pool.
const maxWatched = 256

var poolPrefix = []byte(address.PoolPrefix)

// Watcher is a session that watches the pools of one partition.
type Watcher struct {
	Box       *delivery.Mailbox
	Principal acl.Principal
	// OwnPool is the pool in which the session is a worker. It does not watch that one.
	OwnPool string

	interest subject.Interest
}

// Watchers are the watchers of one partition. The zero value is empty.
type Watchers struct {
	list    []*Watcher
	classes subject.Classes
	rings   map[string]*watchedPool // by address
}

// watchedPool is the ring of one pool. A watcher joins it with the first job that it may see.
type watchedPool struct {
	name       string
	ring       *delivery.Ring
	disconnect bool
	cursors    map[*Watcher]*delivery.Cursor
}

// Len returns the number of watchers.
func (ws *Watchers) Len() int { return len(ws.list) }

// Join adds a watcher, or changes its filter.
func (ws *Watchers) Join(w *Watcher, f *subject.Filter) {
	was := w.interest
	w.interest = ws.classes.Join(f)
	if slices.Contains(ws.list, w) {
		ws.classes.Leave(was)
	} else {
		ws.list = append(ws.list, w)
	}
}

// Leave removes a watcher.
func (ws *Watchers) Leave(w *Watcher) {
	if i := slices.Index(ws.list, w); i >= 0 {
		ws.list = slices.Delete(ws.list, i, i+1)
		ws.classes.Leave(w.interest)
	}
	for name, p := range ws.rings {
		if c := p.cursors[w]; c != nil {
			c.Leave()
			delete(p.cursors, w)
		}
		if len(p.cursors) == 0 {
			delete(ws.rings, name)
		}
	}
}

// DeliverJob delivers a message to the watchers that may see it, if it is a job.
func (h *Hub) DeliverJob(v *envelope.View, position uint64, ws *Watchers) {
	if !bytes.HasPrefix(v.Topic, poolPrefix) || v.Expired(h.o.Now().UnixMilli()) {
		return
	}
	to, err := address.Parse(string(v.Topic))
	if err != nil || h.o.Workspaces.Deleted([]byte(to.Workspace()), v.Era) || !h.o.Topics.Observable(to) {
		return
	}
	matched := ws.classes.Match(v.Subject)
	var readers []*ring.Reader[delivery.Shared]
	var p *watchedPool
	for _, w := range ws.list {
		if string(v.Topic) == w.OwnPool || !w.interest.Takes(matched) || !h.o.Rules.Allows(&w.Principal, acl.ActionObserve, to) {
			continue
		}
		if p == nil {
			p = ws.poolOf(to.String(), h)
		}
		if rd := p.cursorOf(w).Reader(); rd != nil {
			readers = append(readers, rd)
		}
	}
	if len(readers) == 0 {
		return
	}
	job := v.WithoutRoles() // a watcher may be a user
	s := delivery.Shared{Frame: frameOf(&job, position)}
	p.ring.Publish(ring.Message[delivery.Shared]{Item: s, Size: len(s.Frame), Only: readers})
	h.o.Delivered.Add(uint64(len(readers)))
}

func (ws *Watchers) poolOf(name string, h *Hub) *watchedPool {
	if ws.rings[name] == nil && len(ws.rings) >= maxWatched {
		name = address.PrefixTaskBroadcast.String()
	}
	p := ws.rings[name]
	if p == nil {
		if ws.rings == nil {
			ws.rings = map[string]*watchedPool{}
		}
		p = &watchedPool{name: name, cursors: map[*Watcher]*delivery.Cursor{}}
		p.ring, p.disconnect = h.newRing(name)
		ws.rings[name] = p
	}
	return p
}

func (p *watchedPool) cursorOf(w *Watcher) *delivery.Cursor {
	c := p.cursors[w]
	if c == nil {
		c = w.Box.NewCursor(p.name)
		c.Follow(p.ring, ring.Join{Class: ring.Every, Disconnect: p.disconnect})
		p.cursors[w] = c
	}
	return c
}
