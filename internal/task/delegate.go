package task

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/version"
	"github.com/aether-gateway/gateway/internal/store"
)

// The gateway of a call's worker can store the call with its assignment and its claim (ahead.go), so the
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

// createAtTarget is [Service.createAssigned] on the gateway of the task's worker. If tried is false, it may have
// changed the id of t.
func (s *Service) createAtTarget(ctx context.Context, c *Caller, r *aetherv1.CreateTaskRequest, t *store.Task) (stored store.Task, created, tried bool, err error) {
	if startsQueued(r, t) {
		return stored, false, false, nil
	}
	gateway, done := s.gatewayFor(ctx, t)
	defer done()
	switch {
	case gateway == s.o.Presence.Self().ID:
		if stored, created, tried, err = s.createAssigned(ctx, t); !errors.Is(err, errNeedsAdmission) {
			return stored, created, tried, err
		}
		err = s.changeID(c, t) // the worker may have an assignment with the old one
	case gateway != "" && carriable(t) && t.IdempotencyKey != "" && t.Launch == "":
		var remote *store.Task
		if remote, err = s.delegate(ctx, c, t, gateway); remote != nil {
			return *remote, true, true, nil
		}
	}
	return store.Task{}, false, err != nil, err
}

// gatewayFor is [Service.placeInPool] for any new task.
func (s *Service) gatewayFor(ctx context.Context, t *store.Task) (gateway string, done func()) {
	if t.Mode == store.TaskPool {
		return s.placeInPool(ctx, t.Queue().Pool)
	}
	entry, _ := s.o.Presence.Lookup(t.Target)
	return cmp.Or(entry.Instance, s.o.Presence.Self().ID), func() {}
}

// delegate returns a new call that another gateway has stored. Otherwise it returns nil, and may
// have changed the id of t.
func (s *Service) delegate(ctx context.Context, c *Caller, t *store.Task, gateway string) (*store.Task, error) {
	defer yield(ctx)()
	ctx, cancel := context.WithTimeout(ctx, delegateTimeout)
	defer cancel()
	response, err := s.o.Peers.Call(ctx, gateway, kindCreate, encode(assignRequest{Row: t, Build: version.String()}))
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
	stored, created, tried, err := s.createAssigned(ctx, q.Row)
	if err != nil || !created {
		return encode(delegated{Tried: tried})
	}
	stored.Payload = nil
	return encode(delegated{Tried: true, Stored: &stored})
}
