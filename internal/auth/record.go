package auth

import (
	"cmp"
	"encoding/json"
	"time"
)

// record is the stored form of a credential. It has no secret, and cannot be presented.
type record struct {
	Type        Type      `json:"type"`
	KeyID       string    `json:"key_id,omitempty"`
	Fingerprint string    `json:"fingerprint,omitempty"`
	ID          string    `json:"id,omitempty"`
	Subject     string    `json:"subject,omitempty"`
	Kind        string    `json:"kind"`
	Workspaces  []string  `json:"workspaces,omitempty"`
	Impl        string    `json:"impl,omitempty"`
	Spec        string    `json:"spec,omitempty"`
	User        string    `json:"user,omitempty"`
	Roles       []string  `json:"roles,omitempty"`
	IssuedAt    time.Time `json:"issued_at,omitzero"`
	ExpiresAt   time.Time `json:"expires_at,omitzero"`
}

// Record returns what a later check of the credential's access to one workspace needs, for work that outlives a
// token. It keeps only the expiry of an API key. roles are those that the work keeps; see [acl.Roles.Kept].
func (c *Credential) Record(workspace string, roles []string) (json.RawMessage, error) {
	r := record{
		Type: c.Type, KeyID: c.KeyID, Fingerprint: c.Fingerprint, ID: c.ID, Subject: c.Subject,
		Kind: c.Kind, Impl: c.Impl, Spec: c.Spec, User: c.User, Roles: roles, IssuedAt: c.IssuedAt,
	}
	if c.scope.Covers(workspace) {
		r.Workspaces = []string{workspace}
	} else if c.Kind == KindBridge && len(c.Workspaces) > 0 {
		r.Workspaces = c.Workspaces[:1] // a bridge that names none would reach all
	}
	if c.Type == TypeAPIKey {
		r.ExpiresAt = c.ExpiresAt
	}
	return json.Marshal(r)
}

// RecordForCall returns the [Credential.Record] that a call stores, so that its handler can set a schedule. It is nil for
// an anonymous credential, which an operator could not revoke. A specifier that is not empty replaces the credential's pattern.
func (c *Credential) RecordForCall(workspace, specifier string, roles []string) json.RawMessage {
	if c.Type == TypeAnonymous {
		return nil
	}
	narrowed := *c
	narrowed.Spec = cmp.Or(specifier, c.Spec)
	encoded, _ := narrowed.Record(workspace, roles) // it is nil for a time beyond the year 9999, and the call still works
	return encoded
}

// RenewRoles returns a [Credential.Record] with the roles that renew makes of its stored ones. The record still names the
// same credential, so a revocation of that finds it. An API key has roles of its own, which stay.
func RenewRoles(encoded json.RawMessage, renew func(stored []string) []string) (json.RawMessage, error) {
	var r record
	if err := json.Unmarshal(encoded, &r); err != nil || r.Type == TypeAPIKey {
		return encoded, err
	}
	r.Roles = renew(r.Roles)
	return json.Marshal(r)
}

// FromRecord returns the credential of a [Credential.Record]. It verifies nothing, so the record must come
// from the gateway's own store. The result is never withdrawn, because providers rotate their keys.
func (v *Verifier) FromRecord(encoded json.RawMessage) (*Credential, error) {
	var r record
	if err := json.Unmarshal(encoded, &r); err != nil {
		return nil, err
	}
	claims := Claims{
		ID: r.ID, Subject: r.Subject, Kind: r.Kind, Workspaces: r.Workspaces, Impl: r.Impl, Spec: r.Spec, User: r.User,
		Roles: r.Roles, IssuedAt: r.IssuedAt, ExpiresAt: r.ExpiresAt,
	}
	c := v.credential(&claims, r.Type)
	c.KeyID, c.Fingerprint = r.KeyID, r.Fingerprint
	return c, nil
}
