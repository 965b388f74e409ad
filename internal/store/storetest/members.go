package storetest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

var memberTests = []test{
	{"NoMembership", noMembership},
	{"LaterTokenWins", laterTokenWins},
	{"ConcurrentUsersGetTheirOwnState", concurrentUsers},
	{"OverridesBeatTokens", overridesBeatTokens},
	{"OverrideLists", overrideLists},
	{"MemberTexts", memberTexts},
	{"MemberRejections", memberRejections},
	{"ManyWorkspaces", manyWorkspaces},
	{"Changes", changes},
	{"ChangesInPages", changesInPages},
	{"ForeignCursor", foreignCursor},
	{"ExpireMemberships", expireMemberships},
	{"MembersSurviveReopen", membersSurviveReopen},
	{"MembersCancelled", membersCancelled},
	{"RaceOfTokens", raceOfTokens},
	{"RaceOfChanges", raceOfChanges},
}

// sec returns a time far in the future, because the store uses the real clock.
func sec(s int64) time.Time { return time.Unix(4_000_000_000+s, 0) }

var anyChangeTime = cmpopts.IgnoreFields(store.Membership{}, "ChangedAt", "EndedOverrides")

func in(user, workspace string, until time.Time) store.Membership {
	return store.Membership{User: user, Workspace: workspace, Until: until}
}

func overridden(m store.Membership, r store.Override) store.Membership {
	m.Override, m.CancelsTasks = r, r == store.OverrideOut
	return m
}

func (b *fixture) learn(user string, until time.Time, workspaces ...string) {
	b.t.Helper()
	if err := b.s.LearnMembership(context.Background(), user, workspaces, until); err != nil {
		b.t.Fatal(err)
	}
}

func (b *fixture) override(user, workspace string, r store.Override) {
	b.t.Helper()
	if err := b.s.OverrideMembership(context.Background(), user, workspace, r); err != nil {
		b.t.Fatal(err)
	}
}

func (b *fixture) wantMemberships(user string, want ...store.Membership) {
	b.t.Helper()
	got, err := b.s.MembershipsOf(context.Background(), user)
	if diff := cmp.Diff(want, got, cmpopts.EquateEmpty(), anyChangeTime); err != nil || diff != "" {
		b.t.Errorf("MembershipsOf(%q): %v %s", user, err, diff)
	}
}

// changed returns a page of membership changes and the next cursor.
func (b *fixture) changed(after store.Cursor, limit int) ([]store.Membership, store.Cursor) {
	b.t.Helper()
	list, next, err := b.s.MembershipChanges(context.Background(), after, limit)
	if err != nil {
		b.t.Fatal(err)
	}
	return list, next
}

func noMembership(t *testing.T, b *fixture) {
	b.learn("u", sec(1)) // no workspace
	b.learn("u", time.Time{}, "w")
	b.learn("u", time.UnixMilli(0), "w")
	b.wantMemberships("u")
	for _, r := range []store.Override{store.OverrideIn, store.OverrideOut, store.NoOverride} {
		if list, err := b.s.Overrides(context.Background(), r); err != nil || len(list) != 0 {
			t.Errorf("Overrides(%v): %v, %v", r, list, err)
		}
	}
	if list, next := b.changed(0, 10); len(list) != 0 || next != 0 {
		t.Errorf("changes %v, next %v", list, next)
	}
}

func laterTokenWins(_ *testing.T, b *fixture) {
	b.learn("u", sec(50), "w", "v")
	b.learn("u", sec(40), "w")
	b.wantMemberships("u", in("u", "v", sec(50)), in("u", "w", sec(50)))
	b.learn("u", sec(60), "w", "x", "w")
	b.learn("other", sec(10), "w")
	b.wantMemberships("u", in("u", "v", sec(50)), in("u", "w", sec(60)), in("u", "x", sec(60)))
	b.wantMemberships("other", in("other", "w", sec(10)))
	b.learn("u", sec(70).Add(1999*time.Microsecond), "x")
	b.wantMemberships("u", in("u", "v", sec(50)), in("u", "w", sec(60)), in("u", "x", sec(70).Add(time.Millisecond)))
}

// An override takes precedence over tokens until it is changed.
func overridesBeatTokens(t *testing.T, b *fixture) {
	b.learn("u", sec(50), "w")
	b.override("u", "w", store.OverrideOut)
	b.learn("u", sec(90), "w")
	b.wantMemberships("u", overridden(in("u", "w", sec(90)), store.OverrideOut))
	b.override("u", "w", store.OverrideIn)
	b.wantMemberships("u", overridden(in("u", "w", sec(90)), store.OverrideIn))
	b.override("u", "w", store.NoOverride)
	b.wantMemberships("u", in("u", "w", sec(90)))
	if got, err := b.s.MembershipsOf(t.Context(), "u"); err != nil || got[0].EndedOverrides != 2 {
		t.Errorf("got %v, %v, want two ended overrides", got, err)
	}
	// An override also works before the first token, and without any.
	b.override("v", "w", store.OverrideOut)
	b.override("v", "x", store.OverrideIn)
	b.learn("v", sec(1), "w")
	b.wantMemberships("v", overridden(in("v", "w", sec(1)), store.OverrideOut), overridden(in("v", "x", time.Time{}), store.OverrideIn))

	for _, test := range []struct {
		override store.Override
		at       time.Time
		want     bool
	}{
		{store.NoOverride, sec(49), true},
		{store.NoOverride, sec(50), false},
		{store.NoOverride, sec(51), false},
		{store.OverrideIn, sec(51), true},
		{store.OverrideOut, sec(49), false},
		{store.Override(9), sec(49), false},
	} {
		if got := overridden(in("u", "w", sec(50)), test.override).Member(test.at); got != test.want {
			t.Errorf("override %v at %v: %v", test.override, test.at, got)
		}
	}
}

func overrideLists(t *testing.T, b *fixture) {
	b.override("u", "w", store.OverrideOut)
	b.override("a", "w", store.OverrideOut)
	b.override("z", "v", store.OverrideOut)
	b.override("z", "w", store.OverrideIn)
	b.override("gone", "w", store.OverrideOut)
	b.override("gone", "w", store.NoOverride)
	b.learn("u", sec(5), "w")
	for r, want := range map[store.Override][]store.Membership{
		store.OverrideOut: {
			overridden(in("z", "v", time.Time{}), store.OverrideOut), overridden(in("a", "w", time.Time{}), store.OverrideOut),
			overridden(in("u", "w", sec(5)), store.OverrideOut),
		},
		store.OverrideIn: {overridden(in("z", "w", time.Time{}), store.OverrideIn)},
	} {
		got, err := b.s.Overrides(context.Background(), r)
		if diff := cmp.Diff(want, got, anyChangeTime); err != nil || diff != "" {
			t.Errorf("Overrides(%v): %v %s", r, err, diff)
		}
	}
}

func memberTexts(t *testing.T, b *fixture) {
	for n, text := range oddStrings {
		b.learn(text, sec(int64(n)), "w")
	}
	b.learn("u", sec(1), oddStrings...)
	for n, text := range oddStrings {
		b.wantMemberships(text, in(text, "w", sec(int64(n))))
	}
	list, err := b.s.MembershipsOf(context.Background(), "u")
	if err != nil || len(list) != len(oddStrings) {
		t.Errorf("%d of %d, %v", len(list), len(oddStrings), err)
	}
	if !slices.IsSortedFunc(list, func(a, b store.Membership) int { return strings.Compare(a.Workspace, b.Workspace) }) {
		t.Error("not by workspace")
	}
}

func memberRejections(t *testing.T, b *fixture) {
	ctx := context.Background()
	for _, bad := range []string{"a\x00b", "\xff"} {
		_, err := b.s.MembershipsOf(ctx, bad)
		for what, err := range map[string]error{
			"user":               b.s.LearnMembership(ctx, bad, []string{"w"}, sec(1)),
			"workspace":          b.s.LearnMembership(ctx, "u", []string{"w", bad}, sec(1)),
			"MembershipsOf":      err,
			"override user":      b.s.OverrideMembership(ctx, bad, "w", store.OverrideIn),
			"override workspace": b.s.OverrideMembership(ctx, "u", bad, store.OverrideIn),
		} {
			if !errors.Is(err, store.ErrText) {
				t.Errorf("%s %q: %v, want ErrText", what, bad, err)
			}
		}
	}
	for _, r := range []store.Override{-1, store.OverrideOut + 1} {
		if err := b.s.OverrideMembership(ctx, "u", "w", r); !errors.Is(err, store.ErrOverride) {
			t.Errorf("OverrideMembership %d: %v", r, err)
		}
		if _, err := b.s.Overrides(ctx, r); !errors.Is(err, store.ErrOverride) {
			t.Errorf("Overrides %d: %v", r, err)
		}
	}
	b.wantMemberships("u")
}

func manyWorkspaces(t *testing.T, b *fixture) {
	const n = 1200
	workspaces := make([]string, n)
	for i := range workspaces {
		workspaces[i] = fmt.Sprint("w", i)
	}
	b.learn("u", sec(1), workspaces...)
	list, err := b.s.MembershipsOf(context.Background(), "u")
	if err != nil || len(list) != n {
		t.Errorf("%d, %v", len(list), err)
	}
	seen := map[string]bool{}
	for cursor := store.Cursor(0); ; {
		page, next := b.changed(cursor, 500)
		for _, m := range page {
			seen[m.Workspace] = true
		}
		if cursor = next; len(page) < 500 {
			break
		}
	}
	if len(seen) != n {
		t.Errorf("%d changes", len(seen))
	}
}

func changes(t *testing.T, b *fixture) {
	b.learn("u", sec(5), "w")
	b.learn("v", sec(6), "w")
	list, first := b.changed(0, 10)
	if diff := cmp.Diff([]store.Membership{in("u", "w", sec(5)), in("v", "w", sec(6))}, list, anyChangeTime); diff != "" {
		t.Error(diff)
	}
	// A write without new information is no change.
	b.learn("u", sec(5), "w")
	b.learn("u", sec(4), "w")
	b.override("u", "w", store.NoOverride)
	if list, next := b.changed(first, 10); len(list) != 0 || next != first {
		t.Errorf("changes %v, next %v", list, next)
	}
	// Several changes of one membership appear once, at the position of the last.
	b.override("u", "w", store.OverrideOut)
	b.learn("v", sec(9), "w")
	b.override("u", "w", store.OverrideIn)
	list, second := b.changed(first, 10)
	want := []store.Membership{in("v", "w", sec(9)), overridden(in("u", "w", sec(5)), store.OverrideIn)}
	if diff := cmp.Diff(want, list, anyChangeTime); diff != "" {
		t.Error(diff)
	}
	if list, _ := b.changed(second, 10); len(list) != 0 {
		t.Errorf("changes %v", list)
	}
	// Clearing an override is a change.
	b.override("u", "w", store.NoOverride)
	if list, _ := b.changed(second, 10); !cmp.Equal(list, []store.Membership{in("u", "w", sec(5))}, anyChangeTime) {
		t.Errorf("changes %v", list)
	}
}

func changesInPages(t *testing.T, b *fixture) {
	for i := range 10 {
		b.learn(fmt.Sprint("u", i), sec(1), "v", "w")
	}
	for _, limit := range []int{-1, 0, 1, 3, 19, 20, 21} {
		seen := map[string]bool{}
		pages := 0
		for cursor := store.Cursor(0); ; pages++ {
			page, next := b.changed(cursor, limit)
			if len(page) > max(limit, 1) {
				t.Fatalf("%d in a page of %d", len(page), limit)
			}
			for _, m := range page {
				key := m.User + " " + m.Workspace
				if seen[key] {
					t.Errorf("%s twice", key)
				}
				seen[key] = true
			}
			if cursor = next; len(page) < max(limit, 1) {
				break
			}
		}
		if len(seen) != 20 || pages != 20/max(limit, 1) {
			t.Errorf("limit %d: %d in %d pages", limit, len(seen), pages)
		}
	}
}

func foreignCursor(t *testing.T, b *fixture) {
	ctx := context.Background()
	for _, bad := range []store.Cursor{1, -1} {
		if _, _, err := b.s.MembershipChanges(ctx, bad, 1); !errors.Is(err, store.ErrCursor) {
			t.Errorf("%d: %v, want ErrCursor", bad, err)
		}
	}
	b.learn("u", sec(1), "w")
	_, next := b.changed(0, 1)
	if _, _, err := b.s.MembershipChanges(ctx, next+1, 1); !errors.Is(err, store.ErrCursor) {
		t.Errorf("%v, want ErrCursor", err)
	}
	// A cursor stays valid after its last row has expired.
	b.learn("v", time.Unix(1000, 0), "w")
	_, next = b.changed(next, 1)
	if n, err := b.s.ExpireMemberships(ctx, time.Now().Add(time.Hour)); n != 1 || err != nil {
		t.Errorf("%d, %v", n, err)
	}
	if list, _ := b.changed(next, 1); len(list) != 0 {
		t.Errorf("changes %v", list)
	}
}

func expireMemberships(t *testing.T, b *fixture) {
	ctx := context.Background()
	past := time.Unix(1000, 0)
	b.learn("valid", sec(1), "w")
	b.learn("over", past, "w")
	b.learn("out", past, "w")
	b.override("out", "w", store.OverrideOut)
	b.override("in", "w", store.OverrideIn)
	b.override("cleared", "w", store.OverrideIn)
	b.override("cleared", "w", store.NoOverride)
	// A recent change is kept for the readers that have not seen it yet.
	if n, err := b.s.ExpireMemberships(ctx, time.Now().Add(-time.Hour)); n != 0 || err != nil {
		t.Errorf("%d, %v", n, err)
	}
	if n, err := b.s.ExpireMemberships(ctx, time.Now().Add(time.Hour)); n != 2 || err != nil {
		t.Errorf("%d, %v", n, err)
	}
	b.wantMemberships("over")
	b.wantMemberships("cleared")
	b.wantMemberships("valid", in("valid", "w", sec(1)))
	b.wantMemberships("out", overridden(in("out", "w", past), store.OverrideOut))
	b.wantMemberships("in", overridden(in("in", "w", time.Time{}), store.OverrideIn))
}

func membersSurviveReopen(t *testing.T, b *fixture) {
	b.learn("u", sec(1), "w")
	b.override("u", "v", store.OverrideOut)
	_, next := b.changed(0, 10)
	if err := b.s.Close(); err != nil {
		t.Fatal(err)
	}
	b.s = b.open()
	b.wantMemberships("u", overridden(in("u", "v", time.Time{}), store.OverrideOut), in("u", "w", sec(1)))
	b.learn("x", sec(1), "w")
	if list, _ := b.changed(next, 10); !cmp.Equal(list, []store.Membership{in("x", "w", sec(1))}, anyChangeTime) {
		t.Errorf("changes %v", list)
	}
}

func membersCancelled(t *testing.T, b *fixture) {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	_, ofErr := b.s.MembershipsOf(ctx, "u")
	_, overridesErr := b.s.Overrides(ctx, store.OverrideOut)
	_, _, changesErr := b.s.MembershipChanges(ctx, 0, 1)
	_, expireErr := b.s.ExpireMemberships(ctx, time.Now())
	for what, err := range map[string]error{
		"LearnMembership":    b.s.LearnMembership(ctx, "u", []string{"w"}, sec(1)),
		"OverrideMembership": b.s.OverrideMembership(ctx, "u", "w", store.OverrideIn),
		"MembershipsOf":      ofErr, "Overrides": overridesErr, "MembershipChanges": changesErr, "ExpireMemberships": expireErr,
	} {
		if !errors.Is(err, context.Canceled) {
			t.Errorf("%s: %v, want context.Canceled", what, err)
		}
	}
	b.wantMemberships("u")
}
