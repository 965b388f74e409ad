package workspace

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestMembershipsAreFoundInAnyOrderOfArrival(t *testing.T) {
	t.Parallel()
	all := memberships{}
	for i, workspace := range []string{"d", "b", "f", "c", "b"} {
		all.set(store.Membership{User: "ann", Workspace: workspace, EndedOverrides: int64(i)})
	}
	all.set(store.Membership{User: "bob", Workspace: "c"})
	all.deleteFunc(func(m store.Membership) bool { return m.Workspace == "c" })

	want := []store.Membership{
		{User: "ann", Workspace: "b", EndedOverrides: 4},
		{User: "ann", Workspace: "d"},
		{User: "ann", Workspace: "f", EndedOverrides: 2},
	}
	if len(all) != 1 || !slices.Equal(all["ann"], want) {
		t.Fatalf("the memberships are %v", all)
	}
	for _, m := range want {
		if got, found := all.find("ann", m.Workspace); !found || got != m {
			t.Errorf("the membership in %s is %v", m.Workspace, got)
		}
	}
	for _, workspace := range []string{"", "a", "c", "g"} {
		if got, found := all.find("ann", workspace); found || got != (store.Membership{}) {
			t.Errorf("the unknown membership in %q is %v", workspace, got)
		}
	}
}
