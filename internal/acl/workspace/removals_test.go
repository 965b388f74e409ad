package workspace

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestRemovalHoldsUntilAnOperatorEndsIt(t *testing.T) {
	t.Parallel()
	ctx, s := t.Context(), openStore(t)
	registry := New(Options{Members: s})
	members, lost := registry.Members(), 0
	registry.OnLoss(func(Loss) { lost++ })
	for _, override := range []store.Override{store.OverrideIn, store.OverrideOut, store.OverrideIn, store.OverrideOut, store.NoOverride} {
		lost = 0
		if err := errors.Join(s.OverrideMembership(ctx, "ann", "w", override), members.Refresh(ctx)); err != nil {
			t.Fatal(err)
		}
		want := override == store.OverrideOut
		got := []bool{members.Barred("ann", "w"), members.removed("ann", []byte("w")), len(members.Removals()) == 1, lost == 1}
		if slices.Contains(got, !want) || members.Added("ann", "w") != (override == store.OverrideIn) {
			t.Errorf("after the override %v, the signs of a removal are %v", override, got)
		}
		if members.removed("ann", []byte("v")) || members.removed("bob", []byte("w")) {
			t.Errorf("the override %v applies to another membership", override)
		}
	}
}

func TestRemovedUserIsBarredFromThoseWhoHaveNoOtherWorkspace(t *testing.T) {
	t.Parallel()
	ctx, s, now := t.Context(), openStore(t), time.Now()
	registry := New(Options{Workspaces: s, Members: s, Grace: Grace{Period: time.Hour}})
	for _, name := range []string{"v", "w"} {
		registry.Apply(store.Workspace{Name: name, CreatedAt: now})
	}
	members := registry.Members()
	if err := errors.Join(s.OverrideMembership(ctx, "ann", "w", store.OverrideOut), members.Refresh(ctx)); err != nil {
		t.Fatal(err)
	}
	members.users.set(store.Membership{User: "member", Workspace: "w", Until: now.Add(time.Hour)})
	for _, x := range []struct {
		name, workspace string
		validFor        time.Duration
		override        store.Override
		member, barred  bool
	}{
		{"a valid token", "v", time.Hour, store.NoOverride, true, false},
		{"an added user", "v", -2 * time.Hour, store.OverrideIn, true, false},
		{"the grace", "v", -time.Minute, store.NoOverride, false, false},
		{"an expired grace", "v", -2 * time.Hour, store.NoOverride, false, true},
		{"a missing workspace", "missing", time.Hour, store.NoOverride, false, true},
	} {
		members.users.deleteFunc(func(m store.Membership) bool { return m.Workspace != "w" })
		members.users.set(store.Membership{User: "member", Workspace: x.workspace, Until: now.Add(x.validFor), Override: x.override})
		if got := members.BarredFromUser("ann", "member"); got != x.barred {
			t.Errorf("%s: BarredFromUser is %v", x.name, got)
		}
		if got := members.WorkspacesOf("member"); slices.Contains(got, x.workspace) != x.member {
			t.Errorf("%s: the workspaces are %v", x.name, got)
		}
		if got := members.Awaited("member", acl.Workspaces(x.workspace), ""); (got == nil) != x.member {
			t.Errorf("%s: a message awaits %v", x.name, got)
		}
	}
}
