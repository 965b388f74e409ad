package agent

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// If a release adds ForUser, the agent moves its record from its own scope to the user's:
//
//  1. It replaces the record with a marker that contains it. No process can write the record after that.
//  2. It copies the record, its batches and the ends of its tasks. If the user's scope has another record, that one stays the state.
//  3. It removes the record from the marker. Only then does a handler run.
//
// Any process that finds a marker finishes these steps, and follows it. The marker stays, so that a release without
// ForUser does not begin from zero. An SDK that does not know markers refuses their version.

const (
	// markerVersion is no version of a record.
	markerVersion = 2
	// supersededKey, a slash and the agent's address name a record that is kept only for operators.
	supersededKey = "aether.superseded"
)

// marker is the value of the agent's own key once its state belongs to a user.
type marker struct {
	Version int             `json:"version"`
	User    string          `json:"user"`
	Moving  json.RawMessage `json:"moving,omitempty"`
	// Superseded is set by the erasure of a user in whose scope the agent had a state, also in a record.
	Superseded bool `json:"superseded,omitempty"`
}

// place is where a record is stored.
type place struct {
	user string // "" in the agent's own scope
	keys *client.Keys
	key  string
}

func placeOf(c *client.Client, user string) place {
	if user == "" {
		return place{keys: c.Keys(client.KeySpace{Scope: client.ScopeExclusive}), key: stateKey}
	}
	return place{user: user, keys: c.Keys(client.KeySpace{Scope: client.ScopeUserWorkspace, User: user}), key: stateKey + "/" + c.Address()}
}

func (p place) read(ctx context.Context) ([]byte, error) { return p.keys.Get(ctx, p.key) }

// locate sets the record's place, after any move, and returns the record. It is safe to repeat after a failure.
func (cm *committer) locate(ctx context.Context) ([]byte, error) {
	own := placeOf(cm.client, "")
	stored, err := own.read(ctx)
	if cm.config.user != "" && client.CodeOf(err) == client.CodePermissionDenied {
		err = nil // a rule keeps the agent out of that scope, so it has stored nothing there
	}
	for err == nil {
		m := parts[marker](stored)
		isMarker := m.Version == markerVersion && m.User != ""
		switch {
		case isMarker && m.Moving != nil:
			stored, err = cm.finishMove(ctx, stored, m)
		case isMarker:
			cm.place = placeOf(cm.client, cmp.Or(cm.config.user, m.User))
			return cm.read(ctx)
		case cm.config.user == "":
			cm.place = own
			return stored, nil
		case len(stored) == 0:
			cm.place = placeOf(cm.client, cm.config.user)
			return cm.read(ctx)
		default:
			stored, err = cm.beginMove(ctx, stored, m.Superseded)
		}
	}
	return nil, err
}

// beginMove takes step 1, and returns the value of the agent's own key.
func (cm *committer) beginMove(ctx context.Context, record []byte, superseded bool) ([]byte, error) {
	if _, err := parseRecord(record); err != nil {
		return nil, err
	}
	// A marker for a scope that the gateway rejects would stop the previous release too.
	if _, err := placeOf(cm.client, cm.config.user).read(ctx); err != nil {
		return nil, err
	}
	m := marker{User: cm.config.user}
	if !superseded {
		m.Moving = record
	}
	return cm.mark(ctx, record, m)
}

// finishMove takes steps 2 and 3, and returns the value of the agent's own key.
func (cm *committer) finishMove(ctx context.Context, stored []byte, m marker) ([]byte, error) {
	r, err := parseRecord(m.Moving)
	if err != nil {
		return nil, err
	}
	target := placeOf(cm.client, m.User)
	copied, found, err := target.keys.Swap(ctx, target.key, nil, m.Moving, r.ttl())
	if err != nil {
		return nil, err
	}
	if !copied && !bytes.Equal(found, m.Moving) {
		name := supersededKey + "/" + cm.client.Address()
		if err := target.keys.Put(ctx, name, m.Moving, r.ttl()); err != nil {
			return nil, err
		}
		cm.client.Logger().Error("the agent has stored a state both with and without ForUser; the one with ForUser stays its state, and the other is kept in the user's scope",
			"identity", cm.client.Address(), "key", name)
	}
	if err := cm.moveKeys(ctx, target, batchPrefix(cm.client.Address()), replyLifetime); err != nil {
		return nil, err
	}
	for _, g := range r.Groups {
		if err := cm.moveKeys(ctx, target, endsPrefix(g.ID), 0); err != nil {
			return nil, err
		}
	}
	return cm.mark(ctx, stored, marker{User: m.User})
}

func (cm *committer) moveKeys(ctx context.Context, target place, prefix string, ttl time.Duration) error {
	own := placeOf(cm.client, "").keys
	for entry, err := range own.List(ctx, prefix) {
		if err != nil {
			return err
		}
		if err := target.keys.Put(ctx, entry.Key, entry.Value, ttl); err != nil {
			return err
		}
		if err := own.Delete(ctx, entry.Key); err != nil {
			return err
		}
	}
	return nil
}

// mark stores a marker in the agent's own key, unless that has changed. It returns the key's value.
func (cm *committer) mark(ctx context.Context, former []byte, m marker) ([]byte, error) {
	m.Version = markerVersion
	own, value := placeOf(cm.client, ""), assemble(m)
	swapped, found, err := own.keys.Swap(ctx, own.key, former, value, 0)
	if swapped {
		return value, err
	}
	return found, err
}
