package local

import (
	"context"
	"crypto/rand"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// Leases is an in-process [presence.Gateway]. It keeps a record for each connected or recently
// ended session. It has no fence, because only a takeover can end a lease against its holder's
// will.
type Leases struct {
	now  func() time.Time
	self presence.Instance

	inbox presence.Dispatcher // notices that the gateway sends to itself

	mu       sync.Mutex
	handler  presence.Handler
	sessions map[string]*record      // by session id
	aliases  map[string]*record      // by the ids of predecessors that are still valid
	held     map[string]*record      // by name
	wild     map[string]*record      // wildcards, by prefix
	gone     map[string]endedSession // ended sessions by id; at most maxGone
	goneIDs  []string                // the keys of gone, oldest first
	epoch    uint64
	closed   bool
}

type record struct {
	lease     presence.Lease
	preds     []string // the ids of predecessors that are still valid
	watermark []byte
	exact     bool
	active    bool
	yielding  int  // the number of claims that wait to take over
	released  bool // the record is dropped when yielding reaches 0
}

type endedSession struct {
	holding   presence.SessionInfo
	watermark []byte
	until     time.Time
}

// The bounds on ended sessions and on a session's predecessors. The oldest is dropped first.
const (
	maxGone  = 1 << 16
	maxPreds = 8
)

var _ presence.Gateway = (*Leases)(nil)

// New returns an empty registry, which works without Start. now is the clock for epochs and expiry;
// nil is [time.Now].
func New(now func() time.Time) *Leases {
	if now == nil {
		now = time.Now
	}
	return &Leases{
		now: now, self: presence.Instance{ID: rand.Text(), Name: "local"},
		sessions: map[string]*record{}, aliases: map[string]*record{},
		held: map[string]*record{}, wild: map[string]*record{}, gone: map[string]endedSession{},
	}
}

// Start implements [presence.Gateway].
func (l *Leases) Start(_ context.Context, h presence.Handler) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.handler = h
	return nil
}

// Status implements [presence.Gateway].
func (l *Leases) Status() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.closed {
		return presence.ErrClosed
	}
	return nil
}

// Fence implements [presence.Gateway].
func (l *Leases) Fence() *presence.Fence { return nil }

// Close implements [presence.Gateway].
func (l *Leases) Close(context.Context) error {
	l.mu.Lock()
	l.closed = true
	for _, rec := range l.sessions {
		rec.lease.Hold.Drop()
		l.drop(rec)
	}
	l.mu.Unlock()
	l.inbox.Close()
	return nil
}

// Holder implements [presence.Leases].
func (l *Leases) Holder(name string) (string, bool) {
	e, held := l.Lookup(name)
	return e.SessionID, held
}

// Held implements [presence.Directory]; its answers are always certain.
func (l *Leases) Held(name string) (held, certain bool) {
	_, held = l.Lookup(name)
	return held, true
}

// Lookup implements [presence.Directory].
func (l *Leases) Lookup(name string) (presence.Entry, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	rec := l.holder(name)
	if rec == nil {
		return presence.Entry{}, false
	}
	return presence.Entry{SessionID: rec.lease.SessionID, Instance: l.self.ID, Epoch: rec.lease.Epoch, Active: rec.active}, true
}

// Self implements [presence.Directory].
func (l *Leases) Self() presence.Instance { return l.self }

// Instances implements [presence.Directory].
func (l *Leases) Instances() ([]presence.Instance, bool) {
	return []presence.Instance{l.self}, true
}

// Send implements [presence.Notices]. It discards notices for other gateways, as there are none.
func (l *Leases) Send(to, kind string, payload []byte) error {
	if err := presence.CheckNotice(kind, payload); err != nil {
		return err
	}
	if to == l.self.ID {
		l.inbox.Put(presence.Notice{From: to, Kind: kind, Payload: append([]byte(nil), payload...)})
	}
	return nil
}

// Listen implements [presence.Notices].
func (l *Leases) Listen(kind string, f func(presence.Notice)) (stop func()) {
	return l.inbox.Listen(kind, f)
}

// holder returns the record that holds name, or a wildcard that covers it. The caller holds l.mu,
// as for the methods below.
func (l *Leases) holder(name string) *record {
	if rec := l.held[name]; rec != nil {
		return rec
	}
	if prefix, ok := presence.Wildcard(name); ok {
		name = prefix
	}
	for prefix := range presence.Prefixes(name) {
		if rec := l.wild[prefix]; rec != nil {
			return rec
		}
	}
	return nil
}

// conflict returns a record other than except whose names overlap with name.
func (l *Leases) conflict(name string, except *record) *record {
	if rec := l.holder(name); rec != nil && rec != except {
		return rec
	}
	prefix, ok := presence.Wildcard(name)
	if !ok {
		return nil
	}
	for _, set := range []map[string]*record{l.held, l.wild} {
		for other, rec := range set {
			if rec != except && strings.HasPrefix(other, prefix) {
				return rec
			}
		}
	}
	return nil
}

func (l *Leases) nameMap(name string) (map[string]*record, string) {
	if prefix, ok := presence.Wildcard(name); ok {
		return l.wild, prefix
	}
	return l.held, name
}

// drop removes a record, and keeps what a resume needs for [presence.ResumeWindow].
func (l *Leases) drop(rec *record) {
	l.unlink(rec)
	lease := rec.lease
	now := l.now()
	for len(l.goneIDs) > 0 {
		oldest, ok := l.gone[l.goneIDs[0]]
		if ok && len(l.goneIDs) < maxGone && now.Before(oldest.until) {
			break
		}
		delete(l.gone, l.goneIDs[0])
		l.goneIDs = l.goneIDs[1:]
	}
	l.gone[lease.SessionID] = endedSession{
		holding:   presence.SessionInfo{SessionID: lease.SessionID, Names: lease.Names, Epoch: lease.Epoch, Ended: true},
		watermark: rec.watermark, until: now.Add(presence.ResumeWindow),
	}
	l.goneIDs = append(l.goneIDs, lease.SessionID)
}

func (l *Leases) unlink(rec *record) {
	for _, name := range rec.lease.Names {
		if set, key := l.nameMap(name); set[key] == rec {
			delete(set, key)
		}
	}
	delete(l.sessions, rec.lease.SessionID)
	for _, id := range rec.preds {
		if l.aliases[id] == rec {
			delete(l.aliases, id)
		}
	}
}
