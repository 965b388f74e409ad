package workspace

import (
	"context"
	"errors"
	"path/filepath"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
)

func openStore(t *testing.T) *sqlite.Store {
	t.Helper()
	file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "gateway.db"))
	t.Cleanup(func() { _ = file.Close() })
	s, err := sqlite.Open(context.Background(), file, sqlite.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestMembers(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	s := openStore(t)
	now := time.UnixMilli(1_000_000_000_000)
	clock := func() time.Time { return now }
	o := Options{Members: s, Now: clock}
	here, there := New(o).Members(), New(o).Members()

	if here.InWorkspace("u", "w") || here.InAny("u", acl.All()) {
		t.Fatal("a user is a member of an unexpected workspace")
	}
	if err := here.Learn(ctx, "u", []string{"w", "v"}, now.Add(time.Minute)); err != nil {
		t.Fatal(err)
	}
	if err := here.Learn(ctx, "u", []string{"w"}, now.Add(time.Second)); err != nil {
		t.Fatal(err)
	}
	now = now.Add(2 * time.Second)
	if !here.InWorkspace("u", "w") || here.InWorkspace("u", "x") || !here.InAny("u", acl.Workspaces("v")) || here.InAny("u", acl.Workspaces("x")) {
		t.Fatal("the memberships differ from those of the first token")
	}
	if there.InWorkspace("u", "w") {
		t.Fatal("known to another gateway before its refresh")
	}
	if err := there.Refresh(ctx); err != nil || !there.InWorkspace("u", "w") {
		t.Fatalf("not known to another gateway: %v", err)
	}
	if err := s.OverrideMembership(ctx, "u", "w", store.OverrideOut); err != nil {
		t.Fatal(err)
	}
	if err := there.Refresh(ctx); err != nil || there.InWorkspace("u", "w") {
		t.Fatalf("an override does not beat the token: %v", err)
	}
	if err := there.Learn(ctx, "u", []string{"w"}, now.Add(time.Hour)); err != nil || there.InWorkspace("u", "w") {
		t.Fatalf("a new token beats the override: %v", err)
	}
	now = now.Add(time.Hour)
	if here.InWorkspace("u", "v") {
		t.Fatal("a membership outlives its token")
	}
	now = now.Add(rememberLapses)
	here.DropExpired()
	there.DropExpired()
	if len(here.users) != 0 || len(there.users["u"]) != 1 {
		t.Fatalf("remaining: %v and %v", here.users, there.users)
	}
}

func TestMembershipsExpireLongAfterTheirTokens(t *testing.T) {
	t.Parallel()
	s, now := openStore(t), time.Now()
	members := New(Options{Members: s, Now: func() time.Time { return now }}).Members()
	for workspace, until := range map[string]time.Time{"old": now, "recent": now.AddDate(0, 0, 2)} {
		if err := members.Learn(t.Context(), "u", []string{workspace}, until); err != nil {
			t.Fatal(err)
		}
	}
	now = now.AddDate(0, 0, 91)
	if err := members.Jobs()[0].Run(t.Context()); err != nil {
		t.Fatal(err)
	}
	if left, err := s.MembershipsOf(t.Context(), "u"); err != nil || len(left) != 1 || left[0].Workspace != "recent" {
		t.Errorf("the memberships are %v, %v", left, err)
	}
}

// Sessions keep their access until the version rises, so no loss of access may leave it unchanged.
func TestVersionRisesWithEachLossOfAccess(t *testing.T) {
	t.Parallel()
	ctx, s := t.Context(), openStore(t)
	registry := New(Options{Workspaces: s, Members: s, AutoCreate: true})
	members := registry.Members()
	if err := registry.Ensure(ctx, "w", "operator"); err != nil {
		t.Fatal(err)
	}
	override := func(user string, o store.Override) func() error {
		return func() error { return s.OverrideMembership(ctx, user, "w", o) }
	}
	for _, step := range []struct {
		name   string
		change func() error
		rises  bool
	}{
		{"an added user", override("added", store.OverrideIn), true},
		{"a user's token", func() error { return members.Learn(ctx, "user", []string{"w"}, time.Now().Add(time.Hour)) }, false},
		{"a removed user", override("user", store.OverrideOut), true},
		{"a withdrawn addition", override("added", store.NoOverride), true},
		{"a deleted workspace", func() error { _, err := s.DeleteWorkspace(ctx, "w"); return err }, true},
	} {
		before := registry.Version()
		if err := errors.Join(step.change(), registry.Refresh(ctx), members.Refresh(ctx)); err != nil {
			t.Fatal(step.name, err)
		}
		if rose := registry.Version() > before; rose != step.rises {
			t.Errorf("after %s, the version has risen: %v", step.name, rose)
		}
	}
}
