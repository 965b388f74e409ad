package auth

import (
	"fmt"
	"slices"
	"time"
)

// A credential names its workspaces, and a new customer can get the name of a deleted one. So a token, API key or
// certificate loses each workspace that is deleted after its issue. The verifier leaves those out. A credential that
// would have none left keeps them, and fails [Credential.CheckDeletions], because a bridge that names none reaches all.

// DeletedSince reports whether a workspace was deleted at or after a time. It must not block.
type DeletedSince func(workspace string, t time.Time) bool

// WithDeletions returns a copy of the Verifier whose credentials lack the workspaces that they have lost.
func (v *Verifier) WithDeletions(deleted DeletedSince) *Verifier {
	clone := *v
	clone.deleted = deleted
	return &clone
}

// issuedCredential returns the credential of a token, API key or certificate. It removes the lost workspaces from c too.
func (v *Verifier) issuedCredential(c *Claims, t Type) *Credential {
	if v.deleted != nil {
		if lost := c.lostWorkspaces(v.deleted); len(lost) > 0 && len(lost) < len(c.Workspaces) {
			c.Workspaces = slices.DeleteFunc(slices.Clone(c.Workspaces), func(name string) bool { return slices.Contains(lost, name) })
		}
	}
	credential := v.credential(c, t)
	credential.issued = true
	return credential
}

// lostWorkspaces counts a missing issue time as before every deletion.
func (c *Claims) lostWorkspaces(deleted DeletedSince) (lost []string) {
	for _, name := range c.Workspaces {
		if deleted(name, c.IssuedAt) {
			lost = append(lost, name)
		}
	}
	return lost
}

// CheckDeletions returns a [*DeletedError] if the credential covers a workspace that it has lost.
func (c *Credential) CheckDeletions(deleted DeletedSince) error {
	if !c.issued {
		return nil
	}
	lost := c.lostWorkspaces(deleted)
	if len(lost) == 0 {
		return nil
	}
	return &DeletedError{Workspaces: lost, Last: len(lost) == len(c.Workspaces), undated: c.IssuedAt.IsZero()}
}

// DeletedError reports that a credential covers workspaces that were deleted after its issue.
type DeletedError struct {
	Workspaces []string
	// Last reports that the credential has no other workspace. Otherwise it passes once it is verified again.
	Last    bool
	undated bool
}

func (e *DeletedError) Error() string {
	if e.undated {
		return fmt.Sprintf("%v: workspace %q was deleted, and the token has no issue time (iat) to show that it is newer", e.Unwrap(), e.Workspaces[0])
	}
	return fmt.Sprintf("%v: workspace %q was deleted after the credential was issued", e.Unwrap(), e.Workspaces[0])
}

// Unwrap returns ErrRevoked or ErrNarrowed.
func (e *DeletedError) Unwrap() error {
	if e.Last {
		return ErrRevoked
	}
	return ErrNarrowed
}
