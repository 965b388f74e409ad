package taskevent

import (
	"bytes"
	"encoding/json"
	"slices"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// kindUpdates is the notice of updates. Its payload is their JSON, one after another.
	kindUpdates = "task.updates"
	// maxCarried bounds the bytes of events in an update. The receiver reads larger ones from the store.
	maxCarried = 4 << 10
)

// update is news about a task for another gateway.
type update struct {
	ID         string      `json:"id"`
	Transition *Transition `json:"transition,omitempty"`
	// Stored reports new events. Events has them if they are known and small.
	Stored bool              `json:"stored,omitempty"`
	Events []store.TaskEvent `json:"events,omitempty"`
	Piece  *piece            `json:"piece,omitempty"`
	// Invalid reports that the database has lost some of the events.
	Invalid bool `json:"invalid,omitempty"`
	// Assumed are the receiver's readers as the sender knows them. The receiver corrects them with a watch.
	Assumed *readers `json:"assumed,omitempty"`
}

// outbox collects updates, so that each gateway gets them in few notices. A nil outbox drops them.
type outbox struct {
	s        *Service
	gateways []presence.Instance
	// informed reports that this gateway knows the others, and has run long enough to have their watches.
	informed bool
	payloads map[string][]byte // by gateway; "" is all
}

// newOutbox returns nil if this gateway is certainly the only one.
func (s *Service) newOutbox() *outbox {
	list, certain := s.o.Presence.Instances()
	if certain && len(list) < 2 {
		return nil
	}
	s.watchers.mu.Lock()
	defer s.watchers.mu.Unlock()
	return &outbox{s: s, gateways: list, informed: certain && s.watchers.now > 1}
}

// watching returns a task's home and the gateways with readers, without this one.
func (o *outbox) watching(id string) map[string]readers {
	ws, found := &o.s.watchers, map[string]readers{}
	ws.mu.Lock()
	defer ws.mu.Unlock()
	for gateway, w := range ws.tasks[id] {
		if w.readers != 0 || isHome(gateway, id) {
			found[gateway] = w.readers
		}
	}
	for _, g := range o.gateways {
		if _, known := found[g.ID]; !known && g.ID != o.s.self && isHome(g.ID, id) {
			found[g.ID] = unknownReaders
		}
	}
	return found
}

// addPiece addresses a piece to the gateways with live readers.
func (o *outbox) addPiece(id string, p *piece) {
	if o == nil {
		return
	}
	for gateway, r := range o.watching(id) {
		if r&liveReaders != 0 {
			o.put(gateway, &update{ID: id, Piece: p})
		}
	}
}

// addAppend addresses a worker's stored output, and checks the readers of the gateways that get it.
func (o *outbox) addAppend(u *update) {
	if o == nil {
		return
	}
	o.add(u)
	for gateway, r := range o.watching(u.ID) {
		o.put(gateway, &update{ID: u.ID, Assumed: &r})
	}
}

// add addresses an update to the gateways that watch its task, and to further ones, of which "" means all.
func (o *outbox) add(u *update, further ...string) {
	if o == nil {
		return
	}
	if Size(u.Events) > maxCarried {
		u.Events = nil
	}
	// A home that is not listed has stopped, or has only just started.
	hasHome := slices.ContainsFunc(o.gateways, func(g presence.Instance) bool { return isHome(g.ID, u.ID) })
	if !o.informed || !hasHome || slices.Contains(further, "") {
		o.put("", u)
		return
	}
	ws := &o.s.watchers
	ws.mu.Lock()
	ws.recent[u.ID] = ws.now
	for gateway := range ws.following {
		if u.Transition != nil {
			further = append(further, gateway)
		}
	}
	ws.mu.Unlock()
	to := o.watching(u.ID)
	for _, gateway := range further {
		to[gateway] = 0
	}
	delete(to, o.s.self)
	for gateway := range to {
		o.put(gateway, u)
	}
}

func (o *outbox) put(gateway string, u *update) {
	encoded, _ := json.Marshal(u) // it has only strings, numbers and times
	if len(o.payloads[gateway])+len(encoded) > presence.MaxNotice {
		o.send()
	}
	if o.payloads == nil {
		o.payloads = map[string][]byte{}
	}
	o.payloads[gateway] = append(o.payloads[gateway], encoded...)
}

// send empties the outbox. It does not block.
func (o *outbox) send() {
	if o == nil {
		return
	}
	for gateway, payload := range o.payloads {
		_ = o.s.o.Presence.Send(gateway, kindUpdates, payload) // the poll replaces a lost notice
	}
	clear(o.payloads)
}

func (s *Service) onUpdates(n presence.Notice) {
	corrected := map[string]readers{}
	for decoder := json.NewDecoder(bytes.NewReader(n.Payload)); ; {
		var u update
		if decoder.Decode(&u) != nil {
			break
		}
		if u.Transition != nil {
			s.o.OnRemote(u.Transition)
		}
		s.apply(&u, nil)
		if u.Assumed != nil && *u.Assumed != s.hub.readers(u.ID) {
			corrected[u.ID] = s.hub.readers(u.ID)
		}
	}
	if len(corrected) > 0 {
		s.sendWatch(n.From, watch{Readers: corrected})
	}
}

// apply passes an update to this gateway's subscribers and followers. t is the task after it, or nil.
func (s *Service) apply(u *update, t *store.Task) {
	if u.Invalid {
		s.tails.drop(u.ID)
	}
	if c := u.Transition; c != nil {
		if _, h := s.tails.find(u.ID); h != nil && h.task.Rev < c.Rev {
			s.tails.drop(u.ID)
		}
		s.followers.dispatch(c)
	}
	switch {
	case u.Piece != nil:
		s.hub.show(u.ID, u.Piece)
	case len(u.Events) > 0:
		s.hub.offer(t, u.Events)
	case u.Stored:
		s.wake(u.ID)
	}
}

// publish passes an update to the subscribers and followers on all gateways; see [outbox.add].
func (s *Service) publish(u *update, t *store.Task, further ...string) {
	s.apply(u, t)
	out := s.newOutbox()
	out.add(u, further...)
	out.send()
}

// Announce wakes a task's subscribers on all gateways. It does not block.
func (s *Service) Announce(id string) { s.publish(&update{ID: id, Stored: true}, nil) }
