//go:build integration

package limits

import (
	"context"
	"fmt"
	"testing"
	"time"

	"google.golang.org/grpc/codes"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// changeLimit is the time within which an operator's change applies on every gateway.
const changeLimit = 2 * time.Second

const denied = "ERR_PERMISSION_DENIED"

func window(i int) client.Identity { return client.User("alice", fmt.Sprint(i)) }

// windows connects a window of one user to each gateway.
func windows(t *testing.T, w *world.World, options ...option) (list []*peer) {
	t.Helper()
	for i, g := range w.Gateways {
		list = append(list, connect(t, w, g, window(i), options...))
	}
	return list
}

func aliceToken(w *world.World) option {
	claims := world.ClaimsOf(window(0))
	claims.ID, claims.Subject = "token-1", "subject-1"
	return withToken(w.Token(claims))
}

func TestRevokedTokenEndsItsSessionsWithinTwoSeconds(t *testing.T) {
	t.Parallel()
	for what, id := range map[string]string{"token": "token-1", "subject": "subject-1", "user": "alice"} {
		t.Run(what, func(t *testing.T) {
			inWorld(t, 2, func(t *testing.T, w *world.World) {
				token := aliceToken(w)
				sessions, revoked := windows(t, w, token), now(t)
				_, err := w.Operator(w.Gateways[0]).Revoke(t.Context(), &adminv1.RevokeRequest{What: what, Id: id})
				check(t, err)
				wantRevoked(revoked, w, sessions, token)
			})
		})
	}
}

func wantRevoked(revoked moment, w *world.World, sessions []*peer, credential option) {
	revoked.t.Helper()
	for i, g := range w.Gateways {
		revoked.within(changeLimit, "the session ends on "+g.Name, sessions[i].endedWith(codes.Unauthenticated))
		revoked.within(changeLimit, g.Name+" rejects the credential", connects(revoked.t, w, g, codes.Unauthenticated, window(i), credential))
	}
}

func TestRevokedIdentityEndsItsSessionWithinTwoSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		session, revoked := connect(t, w, w.Gateways[1], agent("1")), now(t)
		_, err := w.Operator(w.Gateways[0]).Revoke(t.Context(), &adminv1.RevokeRequest{What: "identity", Id: session.address})
		check(t, err)
		revoked.within(changeLimit, "the session ends", session.endedWith(codes.Unauthenticated))
	})
}

func TestRevokedKeyEndsItsSessionsWithinTwoSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		operator := w.Operator(w.Gateways[0])
		made, err := operator.CreateKey(t.Context(), &adminv1.CreateKeyRequest{Key: &adminv1.Key{
			Name: "laptop", Kind: "user", User: "alice", Workspaces: []string{world.Workspace}, ExpiresAt: time.Now().Add(time.Hour).Unix(),
		}})
		check(t, err)
		key := func(i *aetherv1.InitConnection) { i.Credentials = map[string]string{"x-api-key": made.GetApiKey()} }
		sessions, revoked := windows(t, w, key), now(t)
		_, err = operator.RevokeKey(t.Context(), &adminv1.RevokeKeyRequest{Key: "laptop"})
		check(t, err)
		wantRevoked(revoked, w, sessions, key)
	})
}

func TestMissedRevocationAppliesWithinTwoSecondsOfTheDatabase(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		token := aliceToken(w)
		sessions := windows(t, w, token)
		w.Gateways[1].FailStore(world.StoreRefuses)
		_, err := w.Operator(w.Gateways[0]).Revoke(t.Context(), &adminv1.RevokeRequest{What: "user", Id: "alice"})
		check(t, err)
		time.Sleep(time.Minute)
		sessions[1].wantOpen()
		w.Gateways[1].FailStore(world.StoreHealthy)
		wantRevoked(now(t), w, sessions, token)
	})
}

func TestKickEndsASessionWithinTwoSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		for _, session := range windows(t, w) {
			kicked := now(t)
			_, err := w.Operator(w.Gateways[0]).KickSession(t.Context(), &adminv1.KickSessionRequest{Target: session.address})
			check(t, err)
			kicked.within(changeLimit, "the session ends", session.end.has(1))
		}
	})
}

func TestRuleAppliesWithinTwoSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		operator, sessions, to := w.Operator(w.Gateways[0]), windows(t, w), agent("1").Address()
		for _, session := range sessions {
			session.store(to, "allowed")
		}
		added := now(t)
		rule, err := operator.AddRule(t.Context(), &adminv1.AddRuleRequest{Rule: &adminv1.Rule{
			Effect: "deny", Principal: "us::alice::*", Action: "send", Address: to, Grammar: "strict",
		}})
		check(t, err)
		for _, session := range sessions {
			added.within(changeLimit, "the rule applies", session.sends(to, denied))
		}
		removed := now(t)
		_, err = operator.RemoveRule(t.Context(), &adminv1.RemoveRuleRequest{Id: rule.GetRule().GetId()})
		check(t, err)
		for _, session := range sessions {
			removed.within(changeLimit, "the rule ends", session.sends(to, ""))
		}
	})
}

func TestMembershipAppliesWithinTwoSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		override := func(user, ruling string) moment {
			changed := now(t)
			_, err := w.Operator(w.Gateways[0]).RuleMember(t.Context(), &adminv1.RuleMemberRequest{Workspace: world.Workspace, User: user, Ruling: ruling})
			check(t, err)
			return changed
		}
		const bob = "us::bob::1"
		senders := []*peer{connect(t, w, w.Gateways[0], agent("0")), connect(t, w, w.Gateways[1], agent("1"))}
		now(t).within(atOnce, "a user outside the workspace is unreachable", senders[1].sends(bob, denied))
		added := override("bob", "in")
		for _, sender := range senders {
			added.within(changeLimit, "the new member is reachable", sender.sends(bob, ""))
		}

		sessions := windows(t, w)
		removed := override("alice", "out")
		for i, session := range sessions {
			removed.within(changeLimit, "the session ends", session.endedWith(codes.PermissionDenied))
			removed.within(changeLimit, "the user is unreachable", senders[i].sends(session.address, denied))
		}
	})
}

func TestNewMemberIsReachableAtOnceAndWaitsAtMostOneAndAHalfSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		sender := connect(t, w, w.Gateways[1], agent("1"))
		sender.store(connect(t, w, w.Gateways[0], window(0)).address, "welcome")
		w.Gateways[1].Stall(true)
		now(t).within(1500*time.Millisecond+trip, "the handshake beside a frozen gateway", connects(t, w, w.Gateways[0], codes.OK, client.User("bob", "1")))
	})
}

func TestWorkspaceAppliesWithinTwoSeconds(t *testing.T) {
	o := world.Options{Gateways: 2, Settings: map[string]string{"workspaces.auto_create": "false"}}
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		operator := w.Operator(w.Gateways[0])
		now(t).within(atOnce, "an unknown workspace is rejected", connects(t, w, w.Gateways[1], codes.FailedPrecondition, agent("early")))
		created := now(t)
		_, err := operator.CreateWorkspace(t.Context(), &adminv1.CreateWorkspaceRequest{Name: world.Workspace})
		check(t, err)
		for _, g := range w.Gateways {
			created.within(changeLimit, g.Name+" knows the workspace", connects(t, w, g, codes.OK, agent(g.Name)))
		}

		sessions, deleted := windows(t, w), now(t)
		_, err = operator.DeleteWorkspace(t.Context(), &adminv1.DeleteWorkspaceRequest{Name: world.Workspace})
		check(t, err)
		for _, session := range sessions {
			deleted.within(changeLimit, "the session ends", session.endedWith(codes.PermissionDenied))
		}
		deleted.between(10*time.Second, 10*time.Second+trip, "the name is free", func() bool {
			_, err := operator.CreateWorkspace(t.Context(), &adminv1.CreateWorkspaceRequest{Name: world.Workspace})
			return err == nil
		})
	})
}

// grantFails returns the condition that a delegate can no longer send under a grant.
func grantFails(delegate *client.Client, grant client.Grant) func() bool {
	return func() bool {
		_, err := delegate.Send(context.Background(), agent("target").Address(), nil, client.WithGrant(grant.ID))
		return err != nil
	}
}

func TestRevokedGrantEndsWithinTwoSeconds(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		user := w.Host("user").MustConnect(client.Options{Identity: window(0)}, w.Gateways[0])
		for _, g := range w.Gateways {
			var reported inbox[client.GrantRevoked]
			delegate := w.Host("delegate").MustConnect(client.Options{Identity: agent(g.Name), OnNotice: notices(&reported)}, g)
			grant, err := user.IssueGrant(t.Context(), delegate.Address(), client.GrantTerms{})
			check(t, err)
			if grantFails(delegate, grant)() {
				t.Fatal("the grant is not valid")
			}
			revoked := now(t)
			_, err = user.RevokeGrant(t.Context(), grant.ID)
			check(t, err)
			revoked.within(changeLimit, g.Name+" rejects the grant", grantFails(delegate, grant))
			revoked.within(changeLimit, "the delegate gets a notice", reported.has(1))
		}
	})
}

func TestSessionGrantEndsWithinFifteenSecondsOfItsGateway(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		user := w.Host("user").MustConnect(client.Options{Identity: window(0)}, w.Gateways[0])
		delegate := connect(t, w, w.Gateways[1], agent("1"))
		time.Sleep(time.Second)
		grant, err := user.IssueSessionGrant(t.Context(), delegate.session, client.GrantTerms{WhileConnected: true})
		check(t, err)
		ended := func() bool {
			current, err := user.GetGrant(t.Context(), grant.ID)
			check(t, err)
			return !current.RevokedAt.IsZero()
		}
		time.Sleep(20 * time.Second)
		w.Gateways[1].Kill()
		now(t).between(time.Second, 15*time.Second, "the grant ends", ended)
	})
}
