package workspace

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

type denyAll struct{ acl.Rules }

func (denyAll) Effect(*acl.Principal, acl.Action, address.Address) acl.Effect { return acl.Deny }

func TestGraceOnlyLetsOthersReachAUser(t *testing.T) {
	t.Parallel()
	ctx, s, now := t.Context(), openStore(t), time.Now()
	members := New(Options{Members: s, Grace: Grace{Period: time.Hour}}).Members()
	err := errors.Join(
		members.Learn(ctx, "recent", []string{"w"}, now),
		members.Learn(ctx, "old", []string{"w"}, now.Add(-2*time.Hour)),
		members.Learn(ctx, "elsewhere", []string{"v"}, now),
		members.Learn(ctx, "removed", []string{"w"}, now),
		s.OverrideMembership(ctx, "removed", "w", store.OverrideOut),
		members.Refresh(ctx),
	)
	if err != nil {
		t.Fatal(err)
	}
	members.DropExpired()
	for user, want := range map[string]acl.Reason{
		"recent": acl.ReasonNone, "old": acl.ReasonExpired, "elsewhere": acl.ReasonNotMember, "removed": acl.ReasonNotMember,
	} {
		to, _ := address.User(user, "tab")
		for _, p := range []*acl.Principal{{Kind: acl.Agent, Workspace: "w"}, {Kind: acl.WorkflowEngine, Workspaces: acl.Workspaces("w")}} {
			if send, report := acl.DecideWith(p, to, members, nil), acl.DecideRecipient(p, to, "w", members, nil); send.Reason != want || report != send {
				t.Errorf("%s: a send gets %q and a report %q, want %q", user, send.Reason, report.Reason, want)
			}
			if d := acl.DecideRecipient(p, to, "w", members, denyAll{}); d.Allowed || d.Reason == acl.ReasonExpired {
				t.Errorf("%s: a report against a rule gets %q", user, d.Reason)
			}
		}
		if members.InAny(user, acl.All()) || members.InWorkspace(user, "w") {
			t.Errorf("%s is a member", user)
		}
	}
}

func TestAMessageAwaitsOnlyTheFormerWorkspacesThatItsSenderReaches(t *testing.T) {
	t.Parallel()
	ctx, now := t.Context(), time.Now()
	members := New(Options{Members: openStore(t), Grace: Grace{Period: time.Hour}}).Members()
	err := errors.Join(
		members.Learn(ctx, "absent", []string{"u", "v", "w"}, now),
		members.Learn(ctx, "moved", []string{"w"}, now),
		members.Learn(ctx, "moved", []string{"v"}, now.Add(time.Hour)),
	)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		user  string
		reach acl.WorkspaceSet
		own   string
		want  []string
	}{
		{"absent", acl.Workspaces("v", "w"), "w", []string{"w"}},
		{"absent", acl.Workspaces("v", "w"), "", []string{"v", "w"}},
		{"absent", acl.All(), "w", []string{"w"}},
		{"absent", acl.All(), "", nil},
		{"moved", acl.Workspaces("w"), "w", []string{"w"}},
		{"moved", acl.Workspaces("v", "w"), "w", nil},
	} {
		if got := members.Awaited(c.user, c.reach, c.own); !slices.Equal(got, c.want) {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
