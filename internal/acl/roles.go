package acl

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// MaxRoles is the number of roles that a message, a task or a schedule keeps. [Roles.Kept] drops the others.
	MaxRoles = 64
	// MaxRoleBytes is the maximum length of a role's name, including a provider's namespace.
	MaxRoleBytes = address.MaxSegmentBytes
)

// Roles are the roles of a user's credential, with the workspaces in which each counts. Only the size of the
// credential limits their number. They are immutable, and a nil pointer has none.
type Roles struct {
	scope       WorkspaceSet
	common      []string
	byWorkspace map[string][]string // each list includes common
}

// NewRoles returns roles that count only in the workspaces of scope: common in all of them, and byWorkspace in
// one each. It skips duplicates, and the names that [ValidRole] rejects.
func NewRoles(scope WorkspaceSet, common []string, byWorkspace map[string][]string) *Roles {
	if len(common) == 0 && len(byWorkspace) == 0 {
		return nil
	}
	r := &Roles{scope: scope, common: distinctRoles(common), byWorkspace: map[string][]string{}}
	for workspace, names := range byWorkspace {
		r.byWorkspace[workspace] = distinctRoles(slices.Concat(names, r.common))
	}
	return r
}

// RolesIn returns roles that count in one workspace, such as those that stored work has kept.
func RolesIn(workspace string, names []string) *Roles {
	if len(names) == 0 {
		return nil
	}
	return NewRoles(Workspaces(workspace), names, nil)
}

func distinctRoles(names []string) (valid []string) {
	seen := make(map[string]bool, len(names))
	for _, name := range names {
		if ValidRole(name) && !seen[name] {
			seen[name] = true
			valid = append(valid, name)
		}
	}
	return valid
}

// ValidRole reports whether a name is a line of text with 1 to [MaxRoleBytes] bytes. It rejects U+FFFD, into which
// JSON decoding turns different invalid names.
func ValidRole(name string) bool {
	invalid := func(r rune) bool { return r == utf8.RuneError || unicode.IsControl(r) }
	return name != "" && len(name) <= MaxRoleBytes && !strings.ContainsFunc(name, invalid)
}

// In returns the roles that count in a workspace. It does not allocate, and the caller must not modify the result.
func (r *Roles) In(workspace string) []string {
	if r == nil || !r.scope.Covers(workspace) {
		return nil
	}
	if names, ok := r.byWorkspace[workspace]; ok {
		return names
	}
	return r.common
}

// Kept returns the roles of a workspace that a message, a task or a schedule for an address stores. If there are
// more than [MaxRoles], it prefers the role after which the address is named, then those that a call rule allows
// the address, and then those that any call rule names, because the work's child calls may need them. The address
// may be zero, and rules may be nil. The caller must not modify the result.
func (r *Roles) Kept(workspace string, to address.Address, rules Rules) []string {
	all := r.In(workspace)
	if len(all) <= MaxRoles {
		return all
	}
	var own, opening, named, others []string
	for _, role := range all {
		switch {
		case role == to.Specifier():
			own = append(own, role)
		case rules == nil || !rules.NamesRole(role, address.Address{}):
			others = append(others, role)
		case rules.NamesRole(role, to):
			opening = append(opening, role)
		default:
			named = append(named, role)
		}
	}
	return slices.Clone(slices.Concat(own, opening, named, others)[:MaxRoles])
}

// ReachesUsers reports whether users receive what is sent to a. They do not get the sender's roles.
func ReachesUsers(a address.Address) bool { return users.has(a.Prefix()) }
