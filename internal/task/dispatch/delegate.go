package dispatch

import (
	"context"
	"encoding/json"
	"time"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/base/version"
	"github.com/aether-gateway/gateway/internal/store"
)

// The gateway of a call's worker can store the call with its assignment and its claim (ahead.go), so the
// caller's gateway delegates the creation to it. If the outcome is unknown, the caller's gateway stores
// the call itself under another id. The idempotency key then admits only one, as for a client's retry.
// A pool's other tasks are delegated too, which saves the write of their assignment.

const (
	kindCreate      = "task.create"
	delegateTimeout = 500 * time.Millisecond
)

// delegated is the response to kindCreate. Stored is nil unless the gateway has created the call.
type delegated struct {
	Tried  bool        `json:"tried,omitempty"`
	Stored *store.Task `json:"stored,omitempty"`
}

// delegate returns a new call that another gateway has stored. Otherwise it returns nil, and may
// have changed the id of t.
func (d *Dispatcher) delegate(ctx context.Context, session string, t *store.Task, gateway string) (*Started, error) {
	defer permit.Yield(ctx)()
	ctx, cancel := context.WithTimeout(ctx, delegateTimeout)
	defer cancel()
	response, err := d.o.Peers.Call(ctx, gateway, kindCreate, encode(assignRequest{Row: t, Build: version.String()}))
	var r delegated
	if err != nil || json.Unmarshal(response, &r) != nil || r.Tried && r.Stored == nil {
		return nil, d.changeID(session, t)
	}
	if r.Stored == nil {
		return nil, nil
	}
	return &Started{Task: *r.Stored, Created: true, Elsewhere: true}, nil
}

// changeID gives a call that is not stored a new id.
func (d *Dispatcher) changeID(session string, t *store.Task) error {
	old := t.ID
	id, err := d.readers.NewID()
	for _, field := range []*string{&t.ID, &t.RootID, &t.TreeID} {
		if *field == old {
			*field = id
		}
	}
	if t.IsCall() {
		d.readers.Expect(session, id)
	}
	return err
}

// handleCreate stores a call to a local worker for another gateway, which reports any error by its own try.
func (d *Dispatcher) handleCreate(ctx context.Context, request []byte) []byte {
	var q assignRequest
	if json.Unmarshal(request, &q) != nil || q.Row == nil || q.Build != version.String() || d.restricted(q.Row) {
		return encode(delegated{})
	}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	started, err := d.createAssigned(ctx, q.Row)
	if started == nil || !started.Created {
		return encode(delegated{Tried: started != nil || err != nil})
	}
	started.Task.Payload = nil
	return encode(delegated{Tried: true, Stored: &started.Task})
}
