package acl_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
)

func TestWorkspaceSet(t *testing.T) {
	t.Parallel()
	given := []string{"b", "", "a", "b"}
	s := acl.Workspaces(given...)
	given[0] = "x"
	if got := s.String(); got != "a,b" {
		t.Errorf("set %q", got)
	}
	s.Names()[0] = "z"
	for ws, want := range map[string]bool{"a": true, "b": true, "": false, "z": false, "x": false, "*": false} {
		if s.Covers(ws) != want {
			t.Errorf("Covers(%q) is %v", ws, !want)
		}
	}
	if _, ok := s.Only(); ok {
		t.Error("two workspaces are one")
	}
	if _, ok := acl.All().Only(); ok {
		t.Error("all workspaces are one")
	}
	if ws, ok := acl.Workspaces("a").Only(); !ok || ws != "a" {
		t.Error("one workspace is not found")
	}
	if acl.All().Covers("") || !acl.All().Covers("x") || acl.All().String() != "*" || acl.All().Names() != nil || acl.All().IsEmpty() {
		t.Error("All is not all")
	}
	var zero acl.WorkspaceSet
	if !zero.IsEmpty() || zero.Covers("a") || acl.Workspaces("*").Covers("a") || !acl.Workspaces("").IsEmpty() {
		t.Error("an empty set covers something")
	}
	overlaps := []struct {
		a, b acl.WorkspaceSet
		want bool
	}{
		{zero, acl.All(), false},
		{acl.All(), zero, false},
		{acl.All(), acl.All(), true},
		{s, acl.All(), true},
		{s, acl.Workspaces("b", "c"), true},
		{s, acl.Workspaces("c"), false},
	}
	for _, c := range overlaps {
		if c.a.Overlaps(c.b) != c.want || c.b.Overlaps(c.a) != c.want {
			t.Errorf("%s and %s", c.a, c.b)
		}
	}
}
