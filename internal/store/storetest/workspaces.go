package storetest

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/aether-gateway/gateway/internal/store"
)

var workspaceTests = []test{
	{"PoolsEndWithWorkspace", poolsEndWithWorkspace},
	{"NoWorkspace", noWorkspace},
	{"WorkspaceIsCreatedOnce", workspaceIsCreatedOnce},
	{"WorkspaceIsDeleted", workspaceIsDeleted},
	{"WorkspaceNameHasACooldown", workspaceNameHasACooldown},
	{"WorkspaceChanges", workspaceChanges},
	{"WorkspaceTexts", workspaceTexts},
	{"WorkspaceRejections", workspaceRejections},
	{"DeletionClearsMemberships", deletionClearsMemberships},
	{"DeletedWorkspaceRejectsOverrides", deletedWorkspaceRejectsOverrides},
	{"DeletionRemovesRules", deletionRemovesRules},
	{"DeletionRevokesTheWorkspace", deletionRevokesTheWorkspace},
	{"WorkspaceIsPurged", workspaceIsPurged},
	{"WorkspaceExpires", workspaceExpires},
	{"WorkspacesSurviveReopen", workspacesSurviveReopen},
	{"MembershipsInPages", membershipsInPages},
	{"RaceOfWorkspaces", raceOfWorkspaces},
}

func (b *fixture) create(name string, generation uint32) store.Workspace {
	b.t.Helper()
	before := b.now().Truncate(time.Millisecond)
	w, created, err := b.s.CreateWorkspace(context.Background(), name, "operator")
	if err != nil || !created {
		b.t.Fatalf("%q was not created: %v", name, err)
	}
	if w.Name != name || w.Generation != generation || w.CreatedBy != "operator" || w.CreatedAt.Before(before) || !w.Exists() {
		b.t.Errorf("created %+v", w)
	}
	return w
}

func (b *fixture) delete(name string, want bool) {
	b.t.Helper()
	if deleted, err := b.s.DeleteWorkspace(context.Background(), name); err != nil || deleted != want {
		b.t.Fatalf("DeleteWorkspace(%q) = %v, %v", name, deleted, err)
	}
}

func (b *fixture) wantWorkspaces(names ...string) {
	b.t.Helper()
	list, err := b.s.Workspaces(context.Background())
	if err != nil {
		b.t.Fatal(err)
	}
	var got []string
	for _, w := range list {
		got = append(got, w.Name)
	}
	if diff := cmp.Diff(names, got); diff != "" {
		b.t.Error(diff)
	}
}

// passCooldown advances the store's clock by WorkspaceCooldown.
func (b *fixture) passCooldown() { b.later.Add(int64(store.WorkspaceCooldown)) }

func noWorkspace(t *testing.T, b *fixture) {
	b.wantWorkspaces()
	b.delete("w", false)
	list, next, err := b.s.WorkspaceChanges(context.Background(), 0, 10)
	if err != nil || len(list) != 0 || next != 0 {
		t.Errorf("changes %v, next %d, %v", list, next, err)
	}
	if n, err := b.s.PurgeWorkspaces(context.Background()); n != 0 || err != nil {
		t.Errorf("%d, %v", n, err)
	}
}

func workspaceIsCreatedOnce(t *testing.T, b *fixture) {
	first := b.create("w", 0)
	b.create("v", 0)
	again, created, err := b.s.CreateWorkspace(context.Background(), "w", "another")
	if err != nil || created || again != first {
		t.Errorf("created again: %+v, %v, %v", again, created, err)
	}
	b.wantWorkspaces("v", "w")
}

func workspaceIsDeleted(_ *testing.T, b *fixture) {
	b.create("w", 0)
	b.create("v", 0)
	b.delete("w", true)
	b.delete("w", false)
	b.wantWorkspaces("v")
}

// After its cooldown, a name can be reused in a new generation.
func workspaceNameHasACooldown(t *testing.T, b *fixture) {
	ctx := context.Background()
	for generation := range uint32(3) {
		b.create("w", generation)
		b.delete("w", true)
		var cooldown *store.CooldownError
		if _, _, err := b.s.CreateWorkspace(ctx, "w", "o"); !errors.As(err, &cooldown) {
			t.Fatalf("%v, want CooldownError", err)
		} else if cooldown.Name != "w" || cooldown.After <= 0 || cooldown.After > store.WorkspaceCooldown {
			t.Errorf("%+v", cooldown)
		}
		b.wantWorkspaces()
		b.passCooldown()
	}
}

func workspaceChanges(t *testing.T, b *fixture) {
	ctx := context.Background()
	changes := func(after store.Cursor, limit int) ([]store.Workspace, store.Cursor) {
		t.Helper()
		list, next, err := b.s.WorkspaceChanges(ctx, after, limit)
		if err != nil {
			t.Fatal(err)
		}
		return list, next
	}
	v, w := b.create("v", 0), b.create("w", 0)
	list, first := changes(0, 10)
	if diff := cmp.Diff([]store.Workspace{v, w}, list); diff != "" {
		t.Error(diff)
	}
	if _, _, err := b.s.CreateWorkspace(ctx, "w", "o"); err != nil {
		t.Fatal(err)
	}
	if list, _ := changes(first, 10); len(list) != 0 {
		t.Errorf("creating an existing workspace was a change: %v", list)
	}
	b.delete("v", true)
	list, second := changes(first, 10)
	if len(list) != 1 || list[0].Name != "v" || list[0].Exists() || list[0].Generation != 0 {
		t.Errorf("the deletion is reported as %v", list)
	}
	b.passCooldown()
	b.create("v", 1)
	b.create("x", 0)
	page, third := changes(second, 1)
	if len(page) != 1 || page[0].Name != "v" || page[0].Generation != 1 || !page[0].Exists() {
		t.Errorf("the new generation is reported as %v", page)
	}
	if page, _ = changes(third, 1); len(page) != 1 || page[0].Name != "x" {
		t.Errorf("the next page is %v", page)
	}
	for _, bad := range []store.Cursor{-1, 1000} {
		if _, _, err := b.s.WorkspaceChanges(ctx, bad, 1); !errors.Is(err, store.ErrCursor) {
			t.Errorf("%d: %v, want ErrCursor", bad, err)
		}
	}
}

// Names shaped like SQL, patterns or paths are just names.
func workspaceTexts(t *testing.T, b *fixture) {
	names := append([]string{"'; drop table workspaces; --", "../../etc/passwd", "w%", "a:b"}, oddStrings...)
	for _, name := range names {
		b.create(name, 0)
	}
	if list, err := b.s.Workspaces(context.Background()); err != nil || len(list) != len(names) {
		t.Errorf("%d of %d, %v", len(list), len(names), err)
	}
	for _, name := range names {
		b.delete(name, true)
	}
	b.wantWorkspaces()
}

func workspaceRejections(t *testing.T, b *fixture) {
	ctx := context.Background()
	for _, bad := range []string{"a\x00b", "\xff"} {
		_, _, name := b.s.CreateWorkspace(ctx, bad, "o")
		_, _, by := b.s.CreateWorkspace(ctx, "w", bad)
		_, gone := b.s.DeleteWorkspace(ctx, bad)
		_, in := b.s.MembershipsIn(ctx, bad, "", 1)
		_, after := b.s.MembershipsIn(ctx, "w", bad, 1)
		for what, err := range map[string]error{"name": name, "by": by, "delete": gone, "in": in, "after": after} {
			if !errors.Is(err, store.ErrText) {
				t.Errorf("%s %q: %v, want ErrText", what, bad, err)
			}
		}
	}
	cancelled, cancel := context.WithCancel(ctx)
	cancel()
	_, _, create := b.s.CreateWorkspace(cancelled, "w", "o")
	_, remove := b.s.DeleteWorkspace(cancelled, "w")
	_, list := b.s.Workspaces(cancelled)
	_, _, changes := b.s.WorkspaceChanges(cancelled, 0, 1)
	_, purge := b.s.PurgeWorkspaces(cancelled)
	for what, err := range map[string]error{"create": create, "delete": remove, "list": list, "changes": changes, "purge": purge} {
		if !errors.Is(err, context.Canceled) {
			t.Errorf("%s: %v, want context.Canceled", what, err)
		}
	}
	b.wantWorkspaces()
}

// Deleting a workspace clears its memberships and overrides, and reports that as changes.
func deletionClearsMemberships(t *testing.T, b *fixture) {
	b.create("w", 0)
	b.learn("token", sec(5), "w", "other")
	b.override("in", "w", store.OverrideIn)
	b.override("out", "w", store.OverrideOut)
	b.override("out", "other", store.OverrideOut)
	_, next := b.changed(0, 10)
	b.delete("w", true)
	b.wantMemberships("token", in("token", "other", sec(5)), in("token", "w", time.Time{}))
	b.wantMemberships("out", overridden(in("out", "other", time.Time{}), store.OverrideOut), in("out", "w", time.Time{}))
	list, _ := b.changed(next, 10)
	if len(list) != 3 {
		t.Errorf("the changes are %v", list)
	}
	for _, m := range list {
		if m.Workspace != "w" || m.Member(sec(0)) || m.Override != store.NoOverride {
			t.Errorf("%+v is left", m)
		}
	}
}

func deletionRevokesTheWorkspace(t *testing.T, b *fixture) {
	b.delete("missing", false)
	before := b.create("w", 0).CreatedAt
	b.delete("w", true)
	list, _ := b.revoked(0, 10)
	if len(list) != 1 || list[0].What != store.RevokedWorkspace || list[0].ID != "w" || list[0].Before.Before(before) || !list[0].Until.IsZero() {
		t.Errorf("the revocations are %+v", list)
	}
}

// A deleted workspace accepts no override, which would otherwise survive into a new workspace
// of the same name.
func deletedWorkspaceRejectsOverrides(t *testing.T, b *fixture) {
	b.create("w", 0)
	b.delete("w", true)
	for _, r := range []store.Override{store.OverrideIn, store.OverrideOut, store.NoOverride} {
		if err := b.s.OverrideMembership(context.Background(), "u", "w", r); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("override %v: %v", r, err)
		}
	}
	b.wantMemberships("u")
	b.passCooldown()
	b.create("w", 1)
	b.override("u", "w", store.OverrideIn)
}

// Deleting a workspace deletes exactly the rules that name it.
func deletionRemovesRules(_ *testing.T, b *fixture) {
	b.create("w", 0)
	for _, address := range []string{"ag::w::i::s", "ga::w", "tb::w::*", "uw::u::w", "event::w", "metric::w", "ag::w"} {
		b.addRule(denies("*", address))
	}
	b.addRule(denies("ag::w::i::*", "sv::i::s"))
	keys := func(name string) store.Rule {
		r := denies("*", name)
		r.Action = "kv:read"
		return b.addRule(r)
	}
	for _, name := range []string{
		"workspace::w", "user_workspace::w::i::*", "workspace_exclusive::w::ag::w::i::s", "user_workspace_shared::w::u",
		"global_exclusive::ag::w::i::s", "checkpoint::tu::w::i::*",
	} {
		keys(name)
	}
	kept := []store.Rule{
		b.addRule(denies("sv::w::s", "ag::*::i::w")), b.addRule(denies("*", "ag::w:x::i::s")), b.addRule(denies("us::w::1", "us::w::w")),
		b.addRule(denies("ag::v::w::w", "uw::w::v")), b.addRule(denies("*", "ga::w2")), b.addRule(denies("*", "sv::w::w")),
		keys("workspace::v::w"), keys("global::w"), keys("user::w::w"), keys("checkpoint::sv::w::s"), keys("workspace::*::w"),
	}
	b.delete("w", true)
	b.wantRules(kept...)
}

func workspaceIsPurged(t *testing.T, b *fixture) {
	ctx := context.Background()
	gone := []string{"ag::w::i::s", "tu::w::i::s", "ta::w::i::s", "event::w"}
	kept := []string{"ag::w:x::i::s", "ag::v::w::w", "ag::w2::i::s", "us::w::1", "event::w2", "event::w:x", "sv::w::s", "event::*/0"}
	for _, name := range []string{"w", "v"} {
		b.create(name, 0)
	}
	fill := func(addresses []string) {
		t.Helper()
		for _, a := range addresses {
			session := store.Session{Identity: a, Address: a, Workspace: "w", Epoch: 1}
			if err := b.s.BeginSession(ctx, session); err != nil {
				t.Fatal(err)
			}
			b.commit(at(a, a, 7, 1))
			b.replay(a, 3, 1)
			b.index(segment(a, 8, 9))
		}
	}
	purge := func(want int64) {
		t.Helper()
		if n, err := b.s.PurgeWorkspaces(ctx); err != nil || n != want {
			t.Errorf("%d rows removed, %v, want %d", n, err, want)
		}
	}
	check := func(addresses []string, want bool) {
		t.Helper()
		for _, a := range addresses {
			_, position, err := b.s.Position(ctx, a, a)
			if index := b.indexed(a); err != nil || position != want || (index != "") != want {
				t.Errorf("%s: position %v, index %q, %v", a, position, index, err)
			}
		}
	}
	fill(gone)
	fill(kept)
	purge(0)
	check(gone, true)
	b.delete("w", true)
	purge(int64(4 * len(gone)))
	check(gone, false)
	check(kept, true)
	// A gateway that has not seen the deletion writes again.
	fill(gone[:1])
	b.passCooldown()
	purge(4)
	fill(gone[:1])
	purge(0) // the last purge followed the cooldown
	check(gone[:1], true)
	b.create("w", 1)
	check(gone[:1], false) // recreating the workspace purges the late rows
	fill(gone)
	purge(0)
	check(gone, true)
}

func workspaceExpires(t *testing.T, b *fixture) {
	ctx := context.Background()
	expire := func(before time.Time, want int64) {
		t.Helper()
		if n, err := b.s.ExpireWorkspaces(ctx, before); err != nil || n != want {
			t.Errorf("%d expired, %v, want %d", n, err, want)
		}
	}
	b.create("w", 0)
	b.create("v", 0)
	b.delete("w", true)
	far := b.now().Add(24 * time.Hour)
	expire(far, 0) // it is not purged yet
	b.passCooldown()
	if _, err := b.s.PurgeWorkspaces(ctx); err != nil {
		t.Fatal(err)
	}
	expire(b.now().Add(-time.Hour), 0)
	expire(far, 1)
	b.create("w", 0)
	b.wantWorkspaces("v", "w")
}

func workspacesSurviveReopen(t *testing.T, b *fixture) {
	b.create("w", 0)
	b.create("v", 0)
	b.delete("v", true)
	if err := b.s.Close(); err != nil {
		t.Fatal(err)
	}
	b.s = b.open()
	b.wantWorkspaces("w")
	b.passCooldown()
	b.create("v", 1)
}

func membershipsInPages(t *testing.T, b *fixture) {
	for i := range 5 {
		b.learn(fmt.Sprint("u", i), sec(1), "w", "v")
	}
	b.override("u2", "w", store.OverrideOut)
	var got []string
	for after := ""; ; {
		page, err := b.s.MembershipsIn(context.Background(), "w", after, 2)
		if err != nil || len(page) > 2 {
			t.Fatal(page, err)
		}
		for _, m := range page {
			if m.Workspace != "w" || (m.Override == store.OverrideOut) != (m.User == "u2") {
				t.Errorf("%+v", m)
			}
			got = append(got, m.User)
			after = m.User
		}
		if len(page) < 2 {
			break
		}
	}
	if diff := cmp.Diff([]string{"u0", "u1", "u2", "u3", "u4"}, got); diff != "" {
		t.Error(diff)
	}
}

// Of concurrent creations, and of concurrent deletions, exactly one succeeds. Concurrent
// membership writes do not fail.
func raceOfWorkspaces(t *testing.T, b *fixture) {
	ctx := context.Background()
	const gateways = 6
	for generation := range uint32(2) {
		made := make([]bool, gateways)
		fns := make([]func(), gateways)
		for g := range fns {
			fns[g] = func() {
				w, created, err := b.s.CreateWorkspace(ctx, "w", fmt.Sprint("g", g))
				if err != nil || w.Generation != generation {
					t.Errorf("%+v, %v", w, err)
				}
				made[g] = created
				if err := b.s.LearnMembership(ctx, fmt.Sprint("u", g), []string{"w", "v"}, sec(int64(generation))); err != nil {
					t.Error(err)
				}
			}
		}
		together(fns...)
		gone := make([]bool, gateways)
		for g := range fns {
			fns[g] = func() {
				var err error
				gone[g], err = b.s.DeleteWorkspace(ctx, "w")
				if err != nil {
					t.Error(err)
				}
				if err := b.s.LearnMembership(ctx, fmt.Sprint("v", g), []string{"w", "v"}, sec(int64(generation))); err != nil {
					t.Error(err)
				}
			}
		}
		together(fns...)
		creators, deleters := 0, 0
		for g := range gateways {
			if made[g] {
				creators++
			}
			if gone[g] {
				deleters++
			}
		}
		if creators != 1 || deleters != 1 {
			t.Errorf("%d created it, %d deleted it", creators, deleters)
		}
		b.passCooldown()
	}
}
