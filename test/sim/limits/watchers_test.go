//go:build integration

package limits

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func asStaff(c *auth.Claims) { c.Roles = []string{"staff"} }

// lab has the worker of a pool, and one client for each relation to the tasks that a backend creates for Alice.
type lab struct {
	t      *testing.T
	worker *listener
	actors map[string]*listener
	tasks  int
}

func newLab(t *testing.T, w *world.World) *lab {
	_, err := w.Operator(w.Gateways[0]).CreateWorkspace(t.Context(), &adminv1.CreateWorkspaceRequest{Name: "elsewhere"})
	check(t, err)
	time.Sleep(2 * tick)
	defer time.Sleep(2 * tick) // the memberships spread
	near, far, backend := w.Gateways[0], w.Gateways[1], client.Task(world.Workspace, "backend")
	return &lab{t: t, worker: listen(w, near, importer), actors: map[string]*listener{
		"creator":        listen(w, near, backend),
		"second creator": listen(w, far, backend),
		"sibling":        listen(w, far, backend),
		"viewer":         listen(w, far, client.User("alice", "1")),
		"watcher":        listen(w, far, client.User("bob", "1")),
		"staff":          listen(w, near, client.User("carol", "1"), asStaff),
		"foreign staff":  listen(w, far, client.User("dan", "1"), asStaff, func(c *auth.Claims) { c.Workspaces = []string{"elsewhere"} }),
		"stranger":       listen(w, far, client.User("eve", "1")),
		"another pool":   listen(w, far, client.Task(world.Workspace, "other")),
	}}
}

// start returns a new task that runs.
func (l *lab) start() string {
	l.tasks++
	spec := keyedImport()
	spec.Key, spec.Metadata = fmt.Sprint(l.tasks), map[string]string{"result": "secret"}
	spec.Viewer, spec.Watchers = "alice", []string{"bob", "role::staff"}
	id := mustCreate(l.t, l.actors["creator"].Client, spec)
	wantEqual(l.t, "the task of the second creator", mustCreate(l.t, l.actors["second creator"].Client, spec), id)
	l.worker.claim(l.t, id)
	return id
}

// What an actor gets from a request.
const (
	whole   = "the whole task"
	state   = "only its state"
	barred  = string(client.CodePermissionDenied)
	missing = string(client.CodeNotFound)
	nothing = "nothing"
)

func shown(task *client.TaskInfo, err error) string {
	switch {
	case err != nil:
		return string(client.CodeOf(err))
	case task == nil:
		return nothing
	case task.Metadata["result"] == "secret" && len(task.Watchers) == 2:
		return whole
	case len(task.Metadata) == 0 && len(task.Watchers) == 0 && task.Status != "":
		return state
	}
	return fmt.Sprintf("%+v", task)
}

func TestEachActorMayDoExactlyItsOperationsOnATask(t *testing.T) {
	type request func(ctx context.Context, l *lab, actor *listener, id string) string
	list := func(filter client.TaskFilter) request {
		return func(ctx context.Context, _ *lab, a *listener, id string) string {
			tasks, _, err := a.Tasks(ctx, filter)
			if i := slices.IndexFunc(tasks, func(task *client.TaskInfo) bool { return task.ID == id }); i >= 0 {
				return shown(tasks[i], err)
			}
			return shown(nil, err)
		}
	}
	withReason := func(operate func(*client.Client, context.Context, string, string) (*client.TaskInfo, error)) request {
		return func(ctx context.Context, _ *lab, a *listener, id string) string {
			return shown(operate(a.Client, ctx, id, ""))
		}
	}
	plain := func(operate func(*client.Client, context.Context, string) (*client.TaskInfo, error)) request {
		return func(ctx context.Context, _ *lab, a *listener, id string) string {
			return shown(operate(a.Client, ctx, id))
		}
	}
	after := func(first, then request) request {
		return func(ctx context.Context, l *lab, a *listener, id string) string {
			wantEqual(l.t, "the worker's operation", first(ctx, l, l.worker, id), whole)
			return then(ctx, l, a, id)
		}
	}
	follow := func(ctx context.Context, l *lab, a *listener, id string) string {
		if _, err := a.FollowTask(ctx, id, false); err != nil {
			return shown(nil, err)
		}
		l.worker.report(l.t, id, "row 3")
		l.worker.complete(l.t, id)
		return a.followed(id)
	}
	await := func(_ context.Context, l *lab, a *listener, id string) string {
		l.worker.report(l.t, id, "row 3")
		l.worker.complete(l.t, id)
		return cmp.Or(a.heard(id), nothing)
	}
	readEvents := func(ctx context.Context, l *lab, a *listener, id string) string {
		l.worker.complete(l.t, id)
		answer, err := a.Attach(ctx, id)
		if err == nil {
			_, err = answer.Text(ctx)
		}
		return cmp.Or(string(client.CodeOf(err)), whole)
	}
	const changes, updates, taken = "row 3, completed", "running, row 3, completed", string(client.CodeInvalidArgument)
	columns := map[string]int{"creator": 0, "second creator": 1, "sibling": 2, "viewer": 3, "watcher": 4, "staff": 4, "foreign staff": 5, "stranger": 5, "another pool": 5}
	for name, row := range map[string]struct {
		request request
		want    [6]string // of the creator, a second creator, a sibling, the viewer, a watcher and a stranger
	}{
		"get":         {plain((*client.Client).Task), [...]string{whole, whole, state, state, state, missing}},
		"follow":      {follow, [...]string{changes, changes, changes, changes, changes, missing}},
		"notices":     {await, [...]string{updates, updates, nothing, updates, nothing, nothing}},
		"events":      {readEvents, [...]string{whole, whole, missing, missing, missing, missing}},
		"list":        {list(client.TaskFilter{}), [...]string{whole, nothing, nothing, nothing, nothing, nothing}},
		"list viewed": {list(client.TaskFilter{IncludeViewed: true}), [...]string{whole, nothing, nothing, state, nothing, nothing}},
		"cancel":      {withReason((*client.Client).CancelTask), [...]string{whole, whole, state, state, barred, missing}},
		"complete":    {plain((*client.Client).CompleteTask), [...]string{whole, whole, barred, barred, barred, missing}},
		"fail":        {withReason((*client.Client).FailTask), [...]string{whole, whole, barred, barred, barred, missing}},
		"pause":       {withReason((*client.Client).PauseTask), [...]string{whole, whole, barred, barred, barred, missing}},
		"resume":      {after(withReason((*client.Client).PauseTask), plain((*client.Client).ResumeTask)), [...]string{whole, whole, barred, barred, barred, missing}},
		"retry":       {after(withReason((*client.Client).FailTask), plain((*client.Client).RetryTask)), [...]string{whole, whole, barred, barred, barred, missing}},
		"reject":      {withReason((*client.Client).RejectTask), [...]string{barred, barred, barred, barred, barred, missing}},
		"claim":       {plain((*client.Client).ClaimTask), [...]string{taken, taken, missing, missing, missing, missing}},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 2, func(t *testing.T, w *world.World) {
				l := newLab(t, w)
				for actor, column := range columns {
					id := l.start()
					wantEqual(t, actor, row.request(t.Context(), l, l.actors[actor], id), row.want[column])
					_, _ = l.actors["creator"].CancelTask(t.Context(), id, "") // it frees the slot, unless the task has ended
				}
			})
		})
	}
}

// A task without a viewer is not guarded, which hides it from a follower who only views its parent.
func TestSiblingFollowsATaskWithoutAViewer(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		worker, creator := listen(w, w.Gateways[0], importer), listen(w, w.Gateways[0], client.ServiceReplica("backend"))
		id := mustCreate(t, creator.Client, client.TaskSpec{Workspace: world.Workspace, Pool: "importer"})
		worker.claim(t, id)
		creator.host.Crash()
		sibling := listen(w, w.Gateways[1], client.ServiceReplica("backend"))
		_, err := sibling.FollowTask(t.Context(), id, true)
		check(t, err)
		worker.complete(t, id)
		wantEqual(t, "its changes", sibling.followed(id), "completed")
	})
}

func TestWorkerThatHasLostASiblingsTaskCannotEndIt(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		creator := w.Host("creator").MustConnect(client.Options{Identity: importer})
		id := mustCreate(t, creator, client.TaskSpec{Pool: "importer", Key: "round-2", Attempts: 2, Metadata: map[string]string{"round": "2"}})
		time.Sleep(atOnce)
		stale := listen(w, w.Gateways[0], importer)
		_, err := creator.RejectTask(t.Context(), id, "")
		check(t, err)
		stale.claim(t, id)
		failed, err := stale.FailTask(t.Context(), id, "")
		check(t, err)
		wantEqual(t, "the metadata in the response to its failure", failed.Metadata["round"], "2")
		_, err = stale.CompleteTask(t.Context(), id)
		wantEqual(t, "its completion", client.CodeOf(err), client.CodePermissionDenied)
	})
}

func declaringWatchers(i *aetherv1.InitConnection) {
	i.Extensions = append(i.Extensions, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:watchers"})
}

func TestWatcherSeesOnlyTheDescendantsThatNameHer(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		boss := connect(t, w, w.Gateways[1], agent("lab"), declaringWatchers)
		watched := func(root string) *newTask {
			r := viewedTask()
			r.Watchers, r.RootTaskId = []string{"bob"}, root
			return r
		}
		id := c.start(boss, watched(""))
		hidden := []string{"secret", boss.create(&newTask{RootTaskId: id}), boss.create(&newTask{RootTaskId: id, Viewer: "alice"})}
		wantEqual(t, "he may follow", c.bob.follow(id), true)
		hidden = append(hidden, boss.create(&newTask{RootTaskId: id}), boss.create(&newTask{RootTaskId: id, Viewer: "alice"}))
		for _, child := range hidden[1:] {
			boss.apply(child, gatewaytest.OpCancel)
		}
		named := boss.create(watched(id))
		now(t).within(tick, "he learns of a descendant that names him", c.bob.got(func(f *down) bool { return f.GetTaskEvent().GetTaskId() == named }))
		c.worker.report(&taskReport{TaskId: id, Summary: "secret", Recipient: "us::alice"})
		wantEqual(t, "the task", c.bob.task(id).GetTaskId(), id)
		c.bob.wantUnseen(hidden...)
	})
}

func TestSubscriptionEndsWithTheWatchersRole(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		token := func(roles ...string) string {
			claims := world.ClaimsOf(client.User("carol", "1"))
			claims.Roles = roles
			return w.Token(claims)
		}
		carol := connect(t, w, w.Gateways[0], client.User("carol", "1"), withToken(token("staff")))
		id := c.start(connect(t, w, w.Gateways[0], agent("lab"), declaringWatchers), &newTask{Viewer: "alice", Watchers: []string{"role::staff"}})
		wantEqual(t, "she may follow", carol.follow(id), true)
		for _, role := range []string{"staff", "former"} {
			renewal := &aetherv1.Reauthenticate{Credentials: map[string]string{"bearer_token": token(role)}}
			exchange(carol, &up{Payload: &aetherv1.UpstreamMessage_Reauthenticate{Reauthenticate: renewal}}, (*down).GetReauthenticated)
			c.worker.report(&taskReport{TaskId: id, Summary: "for " + role})
		}
		wantEqual(t, "she has a report from her time with the role", strings.Contains(fmt.Sprint(carol.frames.all()), "for staff"), true)
		wantEqual(t, "the task", carol.task(id), nil)
		carol.wantUnseen("for former")
	})
}

func TestWatchersNeedTheirExtensionAndOutlastAnErasure(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c, request := newTaskCast(t, w), &newTask{Viewer: "alice", Watchers: []string{"bob"}, RequestId: "create"}
		rejected := exchange(c.boss, &up{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: request}}, (*down).GetError)
		wantEqual(t, "the error", rejected.GetMessage(), "watchers need the extension urn:aether:watchers")

		id := c.start(connect(t, w, w.Gateways[0], agent("lab"), declaringWatchers), request)
		report, err := w.Operator(w.Gateways[0]).EraseUser(t.Context(), &adminv1.EraseUserRequest{User: "bob"})
		check(t, err)
		wantEqual(t, "the report names the watchers", strings.Contains(report.String(), "among the watchers"), true)
		wantEqual(t, "the watchers that an operator sees", fmt.Sprint(operatorsView(t, w, id).GetWatchers()), "[bob]")
	})
}

func TestAWatcherNeedsAMembershipOnlyWhenSheReads(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		g, ctx := w.Gateways[0], t.Context()
		operator := w.Operator(g)
		visit(t, w, "lapsed")
		_, err := operator.RuleMember(ctx, &adminv1.RuleMemberRequest{Workspace: world.Workspace, User: "removed", Ruling: "out"})
		check(t, err)
		time.Sleep(2 * tokenLife)
		listen(w, g, client.User("alice", "1"))
		spec := client.TaskSpec{Pool: "importer", Viewer: "alice", Watchers: []string{"lapsed", "newcomer", "removed", "foreigner"}}
		id := mustCreate(t, listen(w, g, agent("lab")).Client, spec)

		elsewhere := func(c *auth.Claims) { c.Workspaces = []string{"elsewhere"} }
		for _, name := range []string{"lapsed", "newcomer"} {
			wantEqual(t, name, shown(listen(w, g, client.User(name, "1")).Task(ctx, id)), state)
		}
		for _, name := range []string{"removed", "foreigner"} {
			wantEqual(t, name, shown(listen(w, g, client.User(name, "1"), elsewhere).Task(ctx, id)), missing)
		}
	})
}
