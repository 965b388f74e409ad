package agentstate

import (
	"context"
	"errors"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// ownKey is in the agent's exclusive scope. With agent.ForUser, the key is userKeyPrefix and the agent's address,
	// in that user's scope.
	ownKey        = "aether.state"
	userKeyPrefix = ownKey + "/"

	exclusiveScope = uint8(aetherv1.KVOperation_SCOPE_GLOBAL_EXCLUSIVE)
	userScope      = uint8(aetherv1.KVOperation_SCOPE_USER_WORKSPACE)
	// ownedPage is small, because each key comes with its value.
	ownedPage = 16
	endsPage  = 10_000
)

var (
	// ErrNone reports that an agent has stored no state.
	ErrNone = errors.New("the agent has stored no state")
	// ErrChanged reports that the state does not have the expected revision.
	ErrChanged = errors.New("the state has changed since that revision")
)

// Stored is an agent's key.
type Stored struct {
	store.KVRow
	Space store.KVSpace
}

// User returns the user in whose scope the state is, or "".
func (s *Stored) User() string {
	if s.Space.Scope != userScope {
		return ""
	}
	return s.Space.Owner
}

// CountEnds returns how many ends of a group's tasks wait beside the record.
func (s *Stored) CountEnds(ctx context.Context, from store.KV, g Group) (n uint32, _ error) {
	for after := ""; ; {
		keys, more, err := from.ListKVKeys(ctx, s.Space, store.KVEndsPrefix+g.ID+"/", after, endsPage)
		n += uint32(len(keys))
		if err != nil || !more {
			return n, err
		}
		after = keys[len(keys)-1]
	}
}

// Find returns the key of an agent's state, or [ErrNone]. If the agent has a record in both scopes, the one with the
// latest change counts.
func Find(ctx context.Context, from store.KV, a address.Address) (Stored, error) {
	own := Stored{Space: ownSpace(a)}
	users := Stored{Space: store.KVSpace{Workspace: a.Workspace(), Scope: userScope, Implementation: a.Implementation()}}
	var hasOwn, hasUsers bool
	var err error
	if own.KVRow, hasOwn, err = from.GetKV(ctx, own.Space, ownKey); err != nil {
		return Stored{}, err
	}
	hasOwn = hasOwn && !hasMoved(own.Value)
	users.Space.Owner, users.KVRow, hasUsers, err = from.FindKV(ctx, users.Space, userKeyPrefix+a.String())
	switch {
	case err != nil:
		return Stored{}, err
	case hasUsers && (!hasOwn || users.ChangedAt.After(own.ChangedAt)):
		return users, nil
	case hasOwn:
		return own, nil
	}
	return Stored{}, ErrNone
}

// Replace gives a record another state, and returns the result. ifRevision may be nil.
func Replace(ctx context.Context, in store.KV, s Stored, state []byte, ifRevision *uint64) (Stored, error) {
	err := in.ChangeKV(ctx, s.Space, s.Key, accountOf(s.Space), func(now time.Time, current *store.KVRow) (store.KVChange, error) {
		if current == nil {
			return store.KVChange{}, ErrNone
		}
		r, err := Parse(current.Value)
		if err != nil {
			return store.KVChange{}, err
		}
		if ifRevision != nil && *ifRevision != r.Revision() {
			return store.KVChange{}, ErrChanged
		}
		s.ChangedAt = now
		s.Value, err = withState(current.Value, r.Writes, state)
		return store.KVChange{Verb: store.KVPut, Value: s.Value}, err
	})
	return s, err
}

// Supersede keeps an agent from moving the record in its own scope to a user's, where it would undo her erasure.
// It deletes no record, because any agent of the implementation can write the key that makes [AgentsOf] name this one.
func Supersede(ctx context.Context, in store.KV, a address.Address) error {
	space := ownSpace(a)
	return in.ChangeKV(ctx, space, ownKey, accountOf(space), func(_ time.Time, current *store.KVRow) (store.KVChange, error) {
		if current == nil {
			return store.KVChange{}, nil
		}
		return store.KVChange{Verb: store.KVPut, Value: superseded(current.Value), Form: current.Form, ExpiresAt: current.ExpiresAt}, nil
	})
}

func ownSpace(a address.Address) store.KVSpace {
	return store.KVSpace{Workspace: a.Workspace(), Scope: exclusiveScope, Owner: a.String()}
}

func accountOf(space store.KVSpace) store.KVAccount {
	return store.KVAccount{Name: store.KVWorkspaceAccount + space.Workspace, Writer: space.Workspace}
}

// AgentsOf returns the agents that keep their state in an owner's scope. It ignores a key that names an agent which
// cannot have written it.
func AgentsOf(ctx context.Context, from store.Reports, owner string) (agents []address.Address, err error) {
	for after := (store.OwnedKey{}); ; {
		keys, err := from.OwnedKeys(ctx, owner, after, ownedPage)
		for _, after = range keys {
			identity, isState := strings.CutPrefix(after.Key, userKeyPrefix)
			a, invalid := address.Parse(identity)
			if isState && invalid == nil && after.Scope == userScope && a.Workspace() == after.Workspace && a.Implementation() == after.Implementation {
				agents = append(agents, a)
			}
		}
		if len(keys) < ownedPage {
			return agents, err
		}
	}
}
