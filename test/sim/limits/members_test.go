//go:build integration

package limits

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const tokenLife = 10 * time.Second

// visit connects a user with a short token, and closes her window.
func visit(t *testing.T, w *world.World, name string) {
	t.Helper()
	id := client.User(name, "tab")
	claims := world.ClaimsOf(id)
	claims.ExpiresAt = time.Now().Add(tokenLife)
	c := w.Host(name).MustConnect(client.Options{Identity: id, Workspace: world.Workspace, Token: w.Token(claims)}, w.Gateways[0])
	check(t, c.Close(t.Context()))
}

func wantDenial(t *testing.T, sender *client.Client, user, want string) {
	t.Helper()
	_, err := sender.Send(t.Context(), "us::"+user+"::tab", nil)
	if client.CodeOf(err) != client.CodePermissionDenied || !strings.Contains(err.Error(), want) {
		t.Errorf("a send to %s: got %v, want a denial with %q", user, err, want)
	}
}

func TestDenialSaysThatAMembershipHasExpired(t *testing.T) {
	inWorldWith(t, world.Options{Settings: map[string]string{"workspaces.member_grace": "1m"}}, func(t *testing.T, w *world.World) {
		visit(t, w, "alice")
		time.Sleep(2 * time.Minute) // the gateway tidies its cache
		sender := w.Host("agent").MustConnect(client.Options{Identity: agent("1")})
		wantDenial(t, sender, "alice", "has expired")
		wantDenial(t, sender, "alice", "workspaces.member_grace")
		wantDenial(t, sender, "stranger", "is not a member")
	})
}

func TestMessagesAreStoredDuringTheMemberGrace(t *testing.T) {
	o := world.Options{Gateways: 2, Settings: map[string]string{"workspaces.member_grace": "30s"}}
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		visit(t, w, "alice")
		visit(t, w, "bob")
		sender := w.Host("agent").MustConnect(client.Options{Identity: agent("1")}, w.Gateways[1])
		time.Sleep(tokenLife + 28*time.Second)
		_, err := sender.Send(t.Context(), "us::alice::tab", nil)
		check(t, err)
		err = sender.Keys(client.KeySpace{Scope: client.ScopeUserShared, User: "alice"}).Put(t.Context(), "k", nil, 0)
		if client.CodeOf(err) != client.CodePermissionDenied {
			t.Errorf("her shared keys: %v", err)
		}
		time.Sleep(3 * time.Second)
		wantDenial(t, sender, "bob", "has expired")

		var got inbox[*client.Message]
		w.Host("laptop").MustConnect(client.Options{
			Identity: client.User("alice", "tab"), Workspace: world.Workspace,
			Handler: func(_ context.Context, m *client.Message) error {
				got.add(m)
				return nil
			},
		})
		now(t).within(time.Second, "the stored message", got.has(1))
	})
}

func TestRevocationEndsTheMemberGrace(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		sender := w.Host("agent").MustConnect(client.Options{Identity: agent("1")}, w.Gateways[1])
		for user, revocation := range map[string]*adminv1.RevokeRequest{
			"ann": {What: "user", Id: "ann"}, "bob": {What: "subject", Id: "bob"}, "eve": {What: "identity", Id: "us::eve"},
		} {
			visit(t, w, user)
			_, err := w.Operator(w.Gateways[0]).Revoke(t.Context(), revocation)
			check(t, err)
			time.Sleep(tokenLife)
			wantDenial(t, sender, user, "is not a member")

			visit(t, w, user) // a later token has its own grace
			time.Sleep(tokenLife)
			_, err = sender.Send(t.Context(), "us::"+user+"::tab", nil)
			check(t, err)
		}
	})
}

func TestTheQueuedTaskOfARemovedUserDoesNotStart(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		ids := map[string]string{}
		for _, name := range []string{"alice", "bob"} {
			ids[name] = mustCreate(t, listen(w, w.Gateways[0], client.User(name, "tab")).Client, client.TaskSpec{Pool: "importer"})
		}
		_, err := w.Operator(w.Gateways[1]).RuleMember(t.Context(), &adminv1.RuleMemberRequest{Workspace: world.Workspace, User: "alice", Ruling: "out"})
		check(t, err)
		time.Sleep(4 * time.Second)
		var runs inbox[string]
		w.Host("worker").MustConnect(client.Options{Identity: importer, TaskHandler: slowTasks(&runs, 0)})
		time.Sleep(time.Minute)
		wantEqual(t, "the runs", len(runs.all()), 1)
		wantPastItsDelay(t, w, "of Alice", ids["alice"], "cancelled", "removed from the workspace")
		wantPastItsDelay(t, w, "of Bob", ids["bob"], "completed", "")
	})
}
