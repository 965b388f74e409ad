package acl

import (
	"slices"
	"strings"
)

// WorkspaceSet is the set of workspaces that a credential covers. It is
// immutable and safe for concurrent use; the zero value is the empty set.
type WorkspaceSet struct {
	all   bool
	names []string // sorted, without duplicates; empty if all is set
}

// All returns the set of all workspaces, including future ones.
func All() WorkspaceSet { return WorkspaceSet{all: true} }

// Workspaces returns the set of the named workspaces, without empty names. Names are literal:
// "*" is not a wildcard.
func Workspaces(names ...string) WorkspaceSet {
	own := slices.Clone(names)
	slices.Sort(own)
	own = slices.Compact(own)
	if len(own) > 0 && own[0] == "" {
		own = own[1:]
	}
	return WorkspaceSet{names: own}
}

// Covers reports whether ws is in the set. It is false for "". It does not allocate.
func (s WorkspaceSet) Covers(ws string) bool {
	if ws == "" {
		return false
	}
	if s.all {
		return true
	}
	_, found := slices.BinarySearch(s.names, ws)
	return found
}

// IsAll reports whether the set is All.
func (s WorkspaceSet) IsAll() bool { return s.all }

// IsEmpty reports whether the set covers no workspace.
func (s WorkspaceSet) IsEmpty() bool { return !s.all && len(s.names) == 0 }

// Names returns the sorted names, or nil for All. The caller owns the slice.
func (s WorkspaceSet) Names() []string { return slices.Clone(s.names) }

// Only returns the workspace of a set that has exactly one.
func (s WorkspaceSet) Only() (ws string, ok bool) {
	if len(s.names) != 1 {
		return "", false
	}
	return s.names[0], true
}

// Overlaps reports whether the sets share a workspace. It does not allocate.
func (s WorkspaceSet) Overlaps(other WorkspaceSet) bool {
	if s.all {
		return !other.IsEmpty()
	}
	return slices.ContainsFunc(s.names, other.Covers)
}

// String returns "*" or the comma-separated names, for logs.
func (s WorkspaceSet) String() string {
	if s.all {
		return "*"
	}
	return strings.Join(s.names, ",")
}
