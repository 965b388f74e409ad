package task

import (
	"context"
	"encoding/json"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/version"
	"github.com/aether-gateway/gateway/internal/store"
)

// The gateway of a call's target can store the call with its assignment and its claim (ahead.go), so the
// caller's gateway delegates the creation to it. If the outcome is unknown, the caller's gateway stores
// the call itself under another id. The idempotency key then admits only one, as for a client's retry.

const (
	kindCreate      = "task.create"
	delegateTimeout = 500 * time.Millisecond
)

// delegated is the response to kindCreate. Stored is nil unless the gateway has created the call.
type delegated struct {
	Tried  bool        `json:"tried,omitempty"`
	Stored *store.Task `json:"stored,omitempty"`
}

// createAtTarget is [Service.createAssigned] on the gateway of the call's target.
func (s *Service) createAtTarget(ctx context.Context, c *Caller, r *aetherv1.CreateTaskRequest, t *store.Task) (stored store.Task, created, tried bool, err error) {
	switch remote, err := s.delegate(ctx, c, t); {
	case err != nil:
		return stored, false, true, err
	case remote != nil:
		return *remote, true, true, nil
	}
	return s.createAssigned(ctx, r, t)
}

// delegate returns a new call that its target's gateway has stored. Otherwise it returns nil, and may
// have changed the id of t.
func (s *Service) delegate(ctx context.Context, c *Caller, t *store.Task) (*store.Task, error) {
	// A tree, a grant and a file refer to the id.
	if !carriable(t) || t.IdempotencyKey == "" || t.Link != "" || t.Launch != "" || t.Grant.GrantID != "" || filesOf(t) != "" {
		return nil, nil
	}
	entry, ok := s.o.Presence.Lookup(t.Target)
	if !ok || entry.Instance == s.o.Presence.Self().ID {
		return nil, nil
	}
	defer yield(ctx)()
	ctx, cancel := context.WithTimeout(ctx, delegateTimeout)
	defer cancel()
	response, err := s.o.Peers.Call(ctx, entry.Instance, kindCreate, encode(newAssignRequest(offerOf(t), t.Target)))
	var r delegated
	if err != nil || json.Unmarshal(response, &r) != nil || r.Tried && r.Stored == nil {
		return nil, s.changeID(c, t)
	}
	if r.Stored != nil {
		s.open.add(t.Workspace)
		s.events.Created(r.Stored)
	}
	return r.Stored, nil
}

// changeID gives a call that is not stored a new id.
func (s *Service) changeID(c *Caller, t *store.Task) error {
	old := t.ID
	id, err := s.events.NewID()
	for _, field := range []*string{&t.ID, &t.RootID, &t.TreeID} {
		if *field == old {
			*field = id
		}
	}
	s.events.Expect(c.Session, id)
	return err
}

// handleCreate stores a call to a local worker for another gateway, which reports any error by its own try.
func (s *Service) handleCreate(ctx context.Context, request []byte) []byte {
	var q assignRequest
	if json.Unmarshal(request, &q) != nil || q.Row == nil || q.Build != version.String() {
		return encode(delegated{})
	}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	stored, created, tried, err := s.createAssigned(ctx, nil, q.Row) // only other tasks need the request
	if err != nil || !created {
		return encode(delegated{Tried: tried})
	}
	stored.Payload = nil
	return encode(delegated{Tried: true, Stored: &stored})
}
