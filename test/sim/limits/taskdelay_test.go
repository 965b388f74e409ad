//go:build integration

package limits

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// tasksOfAbsentUsers are delayed tasks by and for a user whose membership lapses, and one whom an operator has removed.
type tasksOfAbsentUsers struct {
	worker *client.Client
	due    time.Time
	ids    map[string]string
}

func newTasksOfAbsentUsers(t *testing.T, w *world.World) tasksOfAbsentUsers {
	var runs inbox[string]
	worker := w.Host("worker").MustConnect(client.Options{Identity: agent("1"), TaskHandler: slowTasks(&runs, 0)})
	at, ids := time.Now().Add(90*time.Second), map[string]string{}
	for _, name := range []string{"lapsed", "removed"} {
		identity := client.User(name, "tab")
		claims := world.ClaimsOf(identity)
		claims.ExpiresAt = time.Now().Add(5 * time.Second)
		user := w.Host(name).MustConnect(client.Options{Identity: identity, Workspace: world.Workspace, Token: w.Token(claims)})
		ids["by "+name] = mustCreate(t, user, client.TaskSpec{For: worker.Address(), StartAt: at})
		ids["for "+name] = mustCreate(t, worker, client.TaskSpec{For: user.Address(), StartAt: at})
		check(t, user.Close(t.Context()))
	}
	operator := w.Operator(w.Gateways[0])
	_, err := operator.RuleMember(t.Context(), &adminv1.RuleMemberRequest{Workspace: world.Workspace, User: "removed", Ruling: "out"})
	check(t, err)
	time.Sleep(4 * time.Second) // the removal cancels her own task
	return tasksOfAbsentUsers{worker: worker, due: at, ids: ids}
}

func (x tasksOfAbsentUsers) wantOnlyTheRemovedEnded(t *testing.T, w *world.World) {
	t.Helper()
	for name, want := range map[string][2]string{
		"by lapsed": {"completed", ""}, "for lapsed": {"queued", ""}, "by removed": {"cancelled", "was removed"}, "for removed": {"failed", "denied"},
	} {
		wantPastItsDelay(t, w, name, x.ids[name], want[0], want[1])
	}
}

func wantPastItsDelay(t *testing.T, w *world.World, name, id, state, reason string) {
	t.Helper()
	task, _, err := w.Database.Store().Task(t.Context(), id)
	if err != nil || string(task.State) != state || !strings.Contains(task.Reason, reason) || task.Delayed() {
		t.Errorf("the task %s is %s (%s), want %s (%s); %v", name, task.State, task.Reason, state, reason, err)
	}
}

func TestADelayedTaskEndsForARemovedUserButNotForALapsedOne(t *testing.T) {
	o := world.Options{Settings: map[string]string{"workspaces.member_grace": "0s"}}
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		tasks := newTasksOfAbsentUsers(t, w)
		time.Sleep(time.Until(tasks.due) - time.Second)
		_, err := tasks.worker.Send(t.Context(), "us::lapsed::tab", nil)
		if client.CodeOf(err) != client.CodePermissionDenied {
			t.Fatalf("the membership has not lapsed: %v", err)
		}
		time.Sleep(4 * time.Second)
		tasks.wantOnlyTheRemovedEnded(t, w)
	})
}

// lateStore fails to load one of a gateway's caches while late is set.
type lateStore struct {
	store.Store
	cache string
	late  *atomic.Bool
}

var errLate = errors.New("the query has timed out")

func (s lateStore) Rules(ctx context.Context) ([]store.Rule, int64, error) {
	if s.cache == "rules" && s.late.Load() {
		return nil, 0, errLate
	}
	return s.Store.Rules(ctx)
}

func (s lateStore) MembershipChanges(ctx context.Context, after store.Cursor, limit int) ([]store.Membership, store.Cursor, error) {
	if s.cache == "members" && s.late.Load() {
		return nil, 0, errLate
	}
	return s.Store.MembershipChanges(ctx, after, limit)
}

func (s lateStore) RevocationChanges(ctx context.Context, after store.Cursor, limit int) ([]store.Revocation, store.Cursor, error) {
	if s.cache == "revocations" && s.late.Load() {
		return nil, 0, errLate
	}
	return s.Store.RevocationChanges(ctx, after, limit)
}

func TestAStartingGatewayJudgesNoDelayedTaskUntilItsCachesHaveLoaded(t *testing.T) {
	for _, cache := range []string{"rules", "members", "revocations"} {
		t.Run(cache, func(t *testing.T) {
			var late atomic.Bool
			o := world.Options{
				Settings: map[string]string{"workspaces.member_grace": "0s"},
				Tune:     func(o *gateway.Options) { o.Store = lateStore{o.Store, cache, &late} },
			}
			inWorldWith(t, o, func(t *testing.T, w *world.World) {
				tasks := newTasksOfAbsentUsers(t, w)
				w.Gateways[0].Kill()
				time.Sleep(time.Until(tasks.due))
				late.Store(true)
				w.Gateways[0].Start()
				time.Sleep(20 * time.Second)
				late.Store(false)
				time.Sleep(time.Minute)
				tasks.wantOnlyTheRemovedEnded(t, w)
			})
		})
	}
}

func TestAStartTimeMustLieWithinTheGrant(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		boss := connect(t, w, w.Gateways[0], agent("boss"), func(i *aetherv1.InitConnection) {
			i.Extensions = append(i.Extensions, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:delays"})
		})
		ann := w.Host("ann").MustConnect(client.Options{Identity: client.User("ann", "tab"), Workspace: world.Workspace})
		expires := time.Now().Add(20 * time.Second).Truncate(time.Second)
		grant, err := ann.IssueGrant(t.Context(), boss.address, client.GrantTerms{Expires: expires, RenewableUntil: expires.Add(time.Hour)})
		check(t, err)
		startingAt := func(at time.Time) *newTask {
			return &newTask{RequestId: "create", StartAtMs: at.UnixMilli(), Authorization: &aetherv1.AuthorizationContext{GrantId: grant.ID}}
		}
		// The task's own grant cannot be renewed, so only the present expiry counts.
		for _, at := range []time.Time{expires, expires.Add(time.Minute), expires.Add(2 * time.Hour)} {
			response := exchange(boss, &up{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: startingAt(at)}}, (*down).GetCreateTask)
			if response.GetErrorCode() != string(client.CodeInvalidArgument) || !strings.HasPrefix(response.GetErrorMessage(), "start_at") {
				t.Errorf("%v after the expiry: %v", at.Sub(expires), response)
			}
		}
		wantEqual(t, "the number of tasks", len(boss.tasks(nil)), 0)
		id := boss.create(startingAt(expires.Add(-10 * time.Second)))
		time.Sleep(time.Until(expires))
		wantPastItsDelay(t, w, "within its grant", id, "assigned", "")
	})
}

func TestTheTasksOfALimitedBridgeAreCheckedWithItsWorkspaces(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		operator := w.Operator(w.Gateways[0])
		rule, err := operator.AddRule(t.Context(), &adminv1.AddRuleRequest{Rule: &adminv1.Rule{
			Effect: "allow", Principal: "br::chat::limited", Action: "send", Address: "sv::mail::1", Grammar: "strict",
		}})
		check(t, err)
		delayed, cancelled := map[string]string{}, map[string]string{}
		for name, workspaces := range map[string][]string{"limited": {world.Workspace}, "everywhere": {auth.AllWorkspaces}, "unnamed": nil} {
			token := w.Token(auth.Claims{Kind: auth.KindBridge, Impl: "chat", Spec: name, Workspaces: workspaces})
			bridge := w.Host(name).MustConnect(client.Options{Identity: client.Bridge("chat", name), Token: token})
			spec := client.TaskSpec{For: "sv::mail::1", Workspace: world.Workspace}
			cancelled[name] = mustCreate(t, bridge, spec)
			_, err = operator.MoveTask(t.Context(), &adminv1.MoveTaskRequest{TaskId: cancelled[name], Action: "cancel"})
			check(t, err)
			spec.StartAt = time.Now().Add(5 * time.Second)
			delayed[name] = mustCreate(t, bridge, spec)
		}
		_, err = operator.RemoveRule(t.Context(), &adminv1.RemoveRuleRequest{Id: rule.GetRule().GetId()})
		check(t, err)
		time.Sleep(8 * time.Second)
		for name := range delayed {
			denied := name == "limited"
			if denied {
				wantPastItsDelay(t, w, name, delayed[name], "failed", "denied")
			} else {
				wantPastItsDelay(t, w, name, delayed[name], "queued", "")
			}
			_, err = operator.MoveTask(t.Context(), &adminv1.MoveTaskRequest{TaskId: cancelled[name], Action: "retry"})
			if (err != nil) != denied {
				t.Errorf("the retry of the task of the %s bridge: %v", name, err)
			}
		}
	})
}

func TestADelayedTaskForAUserOutsideItsWorkspaceIsRejected(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		_, err := w.Operator(w.Gateways[0]).CreateWorkspace(t.Context(), &adminv1.CreateWorkspaceRequest{Name: "other"})
		check(t, err)
		ann := w.Host("ann").MustConnect(client.Options{Identity: client.User("ann", "tab"), Workspace: world.Workspace})
		token := w.Token(auth.Claims{Kind: auth.KindWorkflowEngine, Spec: "1", Workspaces: []string{world.Workspace, "other"}})
		engine := w.Host("engine").MustConnect(client.Options{Identity: client.WorkflowEngine("1"), Token: token})
		spec := client.TaskSpec{For: ann.Address(), Workspace: "other"}
		mustCreate(t, engine, spec) // this is permitted without a delay
		spec.StartAt = time.Now().Add(time.Minute)
		_, err = engine.CreateTask(t.Context(), spec)
		if client.CodeOf(err) != client.CodePermissionDenied || !strings.Contains(err.Error(), "start_at") {
			t.Errorf("in a workspace of which the user is no member: %v", err)
		}
		spec.Workspace = world.Workspace
		mustCreate(t, engine, spec)
	})
}
