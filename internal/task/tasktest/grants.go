package tasktest

import (
	"context"
	"sync"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Grants records what happens to the grant of a task.
type Grants struct {
	mu      sync.Mutex
	Log     []string
	Revoked bool
}

func (g *Grants) record(what string) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.Log = append(g.Log, what)
	return nil
}

// AssignTask logs the new worker's identity.
func (g *Grants) AssignTask(_ context.Context, _, identity string) error { return g.record(identity) }

// EndTask logs "ended".
func (g *Grants) EndTask(context.Context, string) error { return g.record("ended") }

// ForTask gives every task the grant "g", for the subject that the request names.
func (g *Grants) ForTask(_ context.Context, _ *access.Caller, a *aetherv1.AuthorizationContext, _ *store.Task, _ address.Address) (store.TaskGrant, *wireerr.Error) {
	return store.TaskGrant{GrantID: "g", SubjectType: a.GetSubject().GetPrincipalType(), SubjectID: a.GetSubject().GetPrincipalId()}, nil
}

// CheckTask fails if Revoked is set.
func (g *Grants) CheckTask(context.Context, string, string, address.Address) *wireerr.Error {
	if g.Revoked {
		return wireerr.New(wireerr.GrantInvalid, "revoked")
	}
	return nil
}

// SubjectOf returns the subject that the request names.
func (g *Grants) SubjectOf(_ context.Context, a *aetherv1.AuthorizationContext) (store.TaskGrant, *wireerr.Error) {
	return store.TaskGrant{SubjectType: a.GetSubject().GetPrincipalType(), SubjectID: a.GetSubject().GetPrincipalId()}, nil
}
