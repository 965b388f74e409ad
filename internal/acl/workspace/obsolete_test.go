package workspace

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// withDeletedWorkspace returns a registry in which w exists, and gone is deleted.
func withDeletedWorkspace(t *testing.T, grace Grace) *Registry {
	t.Helper()
	s := openStore(t)
	r := New(Options{Workspaces: s, AutoCreate: true, Grace: grace})
	created := errors.Join(r.Ensure(t.Context(), "w", "test"), r.Ensure(t.Context(), "gone", "test"))
	_, deleted := s.DeleteWorkspace(t.Context(), "gone")
	err := errors.Join(created, deleted, r.Refresh(t.Context()))
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestMessagesOfDeletedWorkspacesAndErasedUsersAreObsolete(t *testing.T) {
	t.Parallel()
	r := withDeletedWorkspace(t, Grace{})
	r.SetErased(func(user []byte, _ int64) bool { return string(user) == "erased" })
	if !r.ErasedSince("erased", time.Now()) || r.ErasedSince("ann", time.Now()) {
		t.Error("ErasedSince names the wrong user")
	}
	for _, c := range []struct {
		source, topic, workspace string
		want                     bool
	}{
		{"ag::w::i::1", "us::ann::1", "w", false},
		{"ag::gone::i::1", "us::ann::1", "gone", true},
		{"ag::w::i::1", "us::erased::1", "w", true},
		{"us::ann::1", "ag::w::i::1", "w", false},
		{"us::erased::1", "ag::w::i::1", "w", true},
		{"us::erased::1", "sv::i::1", "w", true},
		{"sv::i::1", "event::w", "w", false},
		{"sv::i::1", "event::gone", "gone", true},
	} {
		subscription := c.topic
		if strings.HasPrefix(c.topic, address.EventPrefix) {
			subscription = address.AllEvents
		}
		v := envelope.View{Source: []byte(c.source), Topic: []byte(c.topic), Workspace: []byte(c.workspace)}
		if got := r.Obsolete(subscription)(&v); got != c.want {
			t.Errorf("a message from %s to %s is obsolete: %t", c.source, c.topic, got)
		}
	}
}

func TestMembershipAndGraceEndWithTheWorkspaceOrARevocation(t *testing.T) {
	t.Parallel()
	revoked := false
	m := withDeletedWorkspace(t, Grace{Period: time.Hour, Revoked: func(string, time.Time) bool { return revoked }}).Members()
	both := []string{"w", "gone"}
	err := errors.Join(m.Learn(t.Context(), "ann", both, time.Now().Add(time.Hour)), m.Learn(t.Context(), "lapsed", both, time.Now()))
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range both {
		for check, got := range map[string]bool{
			"InWorkspace": m.InWorkspace("ann", name),
			"InAny":       m.InAny("ann", acl.Workspaces(name)),
			"MayEnter":    m.MayEnter("ann", name, acl.Workspaces(name)),
			"Lapse":       m.Lapse("lapsed", name) == acl.InGrace,
		} {
			if got != (name == "w") {
				t.Errorf("%s in workspace %s: %t", check, name, got)
			}
		}
	}
	revoked = true
	if m.Lapse("lapsed", "w") != acl.NoLapse {
		t.Error("a revoked user keeps her grace")
	}
}
