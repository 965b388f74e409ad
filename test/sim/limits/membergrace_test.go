//go:build integration

package limits

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	otherWorkspace = "other"
	alicesTab      = "us::alice::tab"
)

// formerMember is a world in which Alice's token for the usual workspace has expired.
type formerMember struct {
	*world.World
	t *testing.T
	// former is an agent of that workspace, and other an agent of another one.
	former, other *client.Client
	// got has the payloads of the messages and tasks that her tab has handled.
	got inbox[string]
}

func withFormerMember(t *testing.T, test func(*testing.T, *formerMember)) {
	t.Helper()
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		visit(t, w, "alice")
		time.Sleep(tokenLife + tick)
		test(t, &formerMember{
			World: w, t: t,
			former: w.Host("former").MustConnect(client.Options{Identity: agent("1")}, w.Gateways[0]),
			other:  w.Host("other").MustConnect(client.Options{Identity: client.Agent(otherWorkspace, "a", "1")}, w.Gateways[0]),
		})
	})
}

// signIn connects one of Alice's windows with a token for one workspace.
func (f *formerMember) signIn(window, workspace string, g *world.Gateway) *client.Client {
	id := client.User("alice", window)
	claims := world.ClaimsOf(id)
	claims.Workspaces = []string{workspace}
	return f.Host(window).MustConnect(client.Options{
		Identity: id, Workspace: workspace, Token: f.Token(claims),
		Handler: func(_ context.Context, m *client.Message) error {
			f.got.add(string(m.Payload))
			return nil
		},
		TaskHandler: func(_ context.Context, task *client.TaskRun) error {
			f.got.add(string(task.Payload))
			return nil
		},
	}, g)
}

func (f *formerMember) send(from *client.Client, text string) {
	f.t.Helper()
	_, err := from.Send(f.t.Context(), alicesTab, []byte(text), client.WithMessageID(text))
	check(f.t, err)
}

// wantHandled waits for a while, and then compares all that her tab has handled.
func (f *formerMember) wantHandled(want ...string) {
	f.t.Helper()
	time.Sleep(5 * tick)
	if got := f.got.all(); !slices.Equal(got, want) {
		f.t.Fatalf("her tab has handled %q, want %q", got, want)
	}
}

func TestAResultForAnAbsentUserWaitsForHer(t *testing.T) {
	withFormerMember(t, func(t *testing.T, f *formerMember) {
		wantEqual(t, "the grace", f.Config.Workspaces.MemberGrace, 7*24*time.Hour)
		f.send(f.former, "result")
		mustCreate(t, f.former, client.TaskSpec{Pool: "worker", Viewer: "alice"})
		f.signIn("tab", world.Workspace, f.Gateways[1])
		f.wantHandled("result")
	})
}

func TestATokenForAnotherWorkspaceOpensNoMessageOfTheGrace(t *testing.T) {
	for name, leave := range map[string]func(*formerMember, *client.Client){
		"she closes her tab": func(f *formerMember, tab *client.Client) { check(f.t, tab.Close(f.t.Context())) },
		"her gateway crashes": func(f *formerMember, tab *client.Client) {
			f.Gateways[0].Kill()
			_ = tab.Close(f.t.Context()) // it has no connection
			time.Sleep(10 * tick)
		},
	} {
		t.Run(name, func(t *testing.T) {
			withFormerMember(t, func(t *testing.T, f *formerMember) {
				f.send(f.former, "stored")
				tab := f.signIn("tab", otherWorkspace, f.Gateways[0])
				f.send(f.other, "first")
				f.send(f.former, "live")
				f.send(f.other, "second")
				f.wantHandled("first", "second")
				if reason := statusReason(t, f.Operator(f.Gateways[1]), "live"); !strings.Contains(reason, "membership has expired") {
					t.Errorf("the message's status says %q", reason)
				}
				leave(f, tab)

				tab = f.signIn("tab", otherWorkspace, f.Gateways[1])
				f.wantHandled("first", "second")
				check(t, tab.Close(t.Context()))

				for range 2 { // she gets each message once
					tab = f.signIn("tab", world.Workspace, f.Gateways[1])
					f.wantHandled("first", "second", "stored", "live")
					check(t, tab.Close(t.Context()))
				}
			})
		})
	}
}

func TestAnOpenWindowGetsItsWaitingMessagesWhenSheIsAMemberAgain(t *testing.T) {
	withFormerMember(t, func(t *testing.T, f *formerMember) {
		f.signIn("tab", otherWorkspace, f.Gateways[1])
		f.send(f.former, "first")
		f.send(f.former, "second")
		f.wantHandled()
		f.signIn("phone", world.Workspace, f.Gateways[0])
		f.wantHandled("first", "second")
	})
}

func TestARemovalVoidsTheMessagesThatWaitForAMembership(t *testing.T) {
	withFormerMember(t, func(t *testing.T, f *formerMember) {
		tab := f.signIn("tab", otherWorkspace, f.Gateways[0])
		f.send(f.former, "result")
		f.wantHandled()
		check(t, tab.Close(t.Context()))
		_, err := f.Operator(f.Gateways[0]).RuleMember(t.Context(), &adminv1.RuleMemberRequest{Workspace: world.Workspace, User: "alice", Ruling: "out"})
		check(t, err)
		f.signIn("tab", otherWorkspace, f.Gateways[0])
		f.wantHandled()
		rows, err := f.Database.Store().Retries(t.Context(), alicesTab)
		check(t, err)
		wantEqual(t, "the waiting messages", len(rows), 0)
	})
}

func TestAWindowHoldsABoundedNumberOfWaitingMessages(t *testing.T) {
	withFormerMember(t, func(t *testing.T, f *formerMember) {
		for i := range retry.MaxPending {
			_, err := f.former.SendAsync(t.Context(), alicesTab, nil)
			check(t, err)
			if i%100 == 0 {
				time.Sleep(tick / 5) // it stays below the rate limit
			}
		}
		f.send(f.former, "last")
		f.signIn("tab", otherWorkspace, f.Gateways[0])
		f.wantHandled()
		rows, err := f.Database.Store().Retries(t.Context(), alicesTab)
		check(t, err)
		wantEqual(t, "the waiting messages", len(rows), retry.MaxPending)

		f.signIn("phone", world.Workspace, f.Gateways[0])
		now(t).within(time.Minute, "all messages", f.got.has(retry.MaxPending+1))
	})
}

func TestATokenForAnotherWorkspaceOpensNoTaskOfTheGrace(t *testing.T) {
	withFormerMember(t, func(t *testing.T, f *formerMember) {
		create := func(creator *client.Client, text string) string {
			return mustCreate(t, creator, client.TaskSpec{For: alicesTab, Payload: []byte(text)})
		}
		queued := create(f.former, "queued")
		tab := f.signIn("tab", otherWorkspace, f.Gateways[0])
		time.Sleep(tick)
		direct := create(f.former, "direct")
		create(f.other, "passes")
		f.wantHandled("passes")
		for _, id := range []string{queued, direct} {
			task, err := f.former.Task(t.Context(), id)
			check(t, err)
			if task.Status != client.TaskQueued || !strings.Contains(task.QueueReason, "signs in") {
				t.Errorf("the task is %s: %s", task.Status, task.QueueReason)
			}
		}

		check(t, tab.Close(t.Context()))
		f.signIn("tab", world.Workspace, f.Gateways[1])
		now(t).within(5*tick, "both tasks", f.got.has(3))
	})
}

func TestTheGraceDoesNotRevealThatAUserIsInAnotherWorkspace(t *testing.T) {
	withFormerMember(t, func(t *testing.T, f *formerMember) {
		f.signIn("tab", otherWorkspace, f.Gateways[0])
		for workspace, want := range map[string]bool{world.Workspace: false, otherWorkspace: true} {
			asker := connect(t, f.World, f.Gateways[0], client.Agent(workspace, "asker", "1"))
			request := &aetherv1.ConnectionStatusRequest{Principal: &aetherv1.PrincipalRef{PrincipalType: "user", PrincipalId: alicesTab}}
			frame := &up{Payload: &aetherv1.UpstreamMessage_ConnectionStatusRequest{ConnectionStatusRequest: request}}
			if response := exchange(asker, frame, (*down).GetConnectionStatusResponse); !response.GetOk() || response.GetConnected() != want {
				t.Errorf("an agent of %s learns %v", workspace, response)
			}
		}
	})
}

func TestTheGraceAdmitsNothingForARemovedOrErasedUser(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		visit(t, w, "removed")
		visit(t, w, "erased")
		time.Sleep(tokenLife + tick)
		operator := w.Operator(w.Gateways[0])
		_, err := operator.RuleMember(t.Context(), &adminv1.RuleMemberRequest{Workspace: world.Workspace, User: "removed", Ruling: "out"})
		check(t, err)
		_, err = operator.EraseUser(t.Context(), &adminv1.EraseUserRequest{User: "erased"})
		check(t, err)
		time.Sleep(2 * tick)
		for i, g := range w.Gateways {
			creator := w.Host("creator").MustConnect(client.Options{Identity: agent(fmt.Sprint(i))}, g)
			for _, user := range []string{"removed", "erased"} {
				wantDenial(t, creator, user, "is not a member")
				for _, spec := range []client.TaskSpec{{Pool: "worker", Viewer: user}, {For: "us::" + user + "::tab"}} {
					_, err = creator.CreateTask(t.Context(), spec)
					wantEqual(t, "a task for "+user, client.CodeOf(err), client.CodePermissionDenied)
				}
			}
		}
	})
}

// upgradingStore is a store whose newest migrations are not final until final is set.
type upgradingStore struct {
	store.Store
	final *atomic.Bool
}

func (s upgradingStore) RequireFinal(_ context.Context, _ int64, feature string) error {
	if s.final.Load() {
		return nil
	}
	return &store.NotFinalError{Feature: feature}
}

func TestOnlyTheDefaultGraceWaitsUntilTheUpgradeIsFinal(t *testing.T) {
	for name, settings := range map[string]map[string]string{"default": nil, "set": {"workspaces.member_grace": "1d"}} {
		t.Run(name, func(t *testing.T) {
			var final atomic.Bool
			o := world.Options{Settings: settings, Tune: func(o *gateway.Options) { o.Store = upgradingStore{o.Store, &final} }}
			inWorldWith(t, o, func(t *testing.T, w *world.World) {
				visit(t, w, "alice")
				time.Sleep(tokenLife + tick)
				sender := w.Host("agent").MustConnect(client.Options{Identity: agent("1")})
				isAccepted := func() bool {
					_, err := sender.Send(t.Context(), alicesTab, nil)
					return err == nil
				}
				wantEqual(t, "accepted during the upgrade", isAccepted(), settings != nil)
				final.Store(true)
				now(t).within(time.Minute, "the grace", isAccepted)
			})
		})
	}
}
