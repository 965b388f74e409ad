package query_test

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestListHasOnlyTheCallersTasksPageByPage(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		first, second, third := tasktest.CreateTask(t, boss, &request{}), tasktest.CreateTask(t, boss, &request{}), tasktest.CreateTask(t, boss, &request{})
		other := tasktest.CreateTask(t, boss.Node.Connect(echo), &request{})
		_ = tasktest.Operate(t, boss, aetherv1.TaskOperation_OP_TYPE_COMPLETE, second)

		page, r := tasktest.List(t, boss, &aetherv1.TaskFilter{Limit: 2})
		rest, last := tasktest.List(t, boss, &aetherv1.TaskFilter{Limit: 2, PageToken: r.GetNextPageToken()})
		if !slices.Equal(append(page, rest...), []string{third, second, first}) || r.GetTotalCount() != 3 || last.GetNextPageToken() != "" {
			t.Errorf("the pages are %v and %v", r, last)
		}
		if uncounted, r := tasktest.List(t, boss, &aetherv1.TaskFilter{Limit: 2, OmitTotalCount: true}); !slices.Equal(uncounted, page) ||
			r.GetTotalCount() != 0 || r.GetNextPageToken() == "" {
			t.Errorf("without a count, the page is %v", r)
		}
		completed := []aetherv1.TaskStatus{aetherv1.TaskStatus_TASK_STATUS_COMPLETED}
		if ids, _ := tasktest.List(t, boss, &aetherv1.TaskFilter{Statuses: completed}); !slices.Equal(ids, []string{second}) {
			t.Errorf("the completed tasks are %v", ids)
		}
		if ids, _ := tasktest.List(t, boss, &aetherv1.TaskFilter{ExcludeStatuses: completed, Offset: 1}); !slices.Equal(ids, []string{first}) {
			t.Errorf("the open tasks after the first are %v", ids)
		}
		for cause, f := range map[string]*aetherv1.TaskFilter{
			"another list": {Statuses: completed, PageToken: r.GetNextPageToken()}, "negative": {Limit: -1}, "use page_token": {Offset: 10_001},
			"status 99": {Status: 99}, "class 99": {TaskClass: 99}, "priority": {MinPriority: 99}, "zero byte": {TaskType: "\x00"},
		} {
			if _, r := tasktest.List(t, boss, f); !strings.Contains(r.GetError(), cause) {
				t.Errorf("want an error about %q, got %v", cause, r)
			}
		}
		for id, visible := range map[string]bool{first: true, other: false} {
			r := boss.Node.Tasks.Queries.Query(t.Context(), &boss.Caller, &aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: id})
			if info, _ := boss.Node.Tasks.Operator.Find(t.Context(), id); r.GetSuccess() != visible || info.GetTaskId() != id {
				t.Errorf("the creator reads %v, and an operator %v", r, info)
			}
		}
	})
}

func TestListWithoutAWorkspaceCoversThoseOfTheCaller(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		const identity = "sv::web::1"
		a, _ := address.Parse(identity)
		service := boss.Node.NewSession(identity)
		service.Principal = acl.Principal{Kind: acl.Service, Address: a, Workspaces: acl.All()}
		here, there := tasktest.CreateTask(t, service, &request{Workspace: "w"}), tasktest.CreateTask(t, service, &request{Workspace: "other"})
		for name, c := range map[string]struct {
			workspaces acl.WorkspaceSet
			want       []string
		}{
			"all":  {acl.All(), []string{there, here}},
			"one":  {acl.Workspaces("w"), []string{here}},
			"none": {acl.Workspaces(), nil},
		} {
			service.Principal.Workspaces = c.workspaces
			if ids, r := tasktest.List(t, service, &aetherv1.TaskFilter{}); !r.GetSuccess() || !slices.Equal(ids, c.want) {
				t.Errorf("%s: got %v, want %v", name, r, c.want)
			}
		}
	})
}

// unsearchable is a store whose searches fail.
type unsearchable struct{ otherMethods }

type otherMethods = store.Tasks

func (unsearchable) SearchTasks(context.Context, store.TaskFilter, store.TaskPage, int, int) ([]store.Task, int, error) {
	return nil, 0, tasktest.ErrDown
}

func TestListOfAClosingWorkerNeedsNoStore(t *testing.T) {
	tasktest.WithBoss(t, func(o *task.Options) { o.Store = unsearchable{o.Store} }, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		none, id := uuid.Nil.String(), tasktest.CreateTask(t, boss, &request{})
		if ids, r := tasktest.List(t, boss, &aetherv1.TaskFilter{TaskIds: []string{none}}); !r.GetSuccess() || len(ids) > 0 {
			t.Errorf("the list of no task is %v", r)
		}
		if _, r := tasktest.List(t, boss, &aetherv1.TaskFilter{TaskIds: []string{none, id}}); r.GetSuccess() {
			t.Errorf("a list with a real id has not searched the store: %v", r)
		}
	})
}

func TestSnapshotsShowACallersCallsToOneTarget(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		call := func(to, text string) string {
			return tasktest.CreateTask(t, boss, &request{AssignmentMode: targeted, TargetAgentId: to, Payload: []byte(text), Call: &aetherv1.CallRequest{}})
		}
		tasks, older, newer := boss.Node.Tasks, call(echo, "older"), call(echo, "newer")
		call("ag::w::echo::2", "to another")
		_ = tasktest.Operate(t, boss, aetherv1.TaskOperation_OP_TYPE_CANCEL, older)

		to, _ := address.Parse(echo)
		page, err := tasks.Queries.Calls(t.Context(), &boss.Caller, query.CallFilter{Target: to, Events: true, Limit: 1})
		if err != nil || page.Total != 2 || len(page.Calls) != 1 || page.Next == "" {
			t.Fatalf("%+v, %v", page, err)
		}
		if x := page.Calls[0]; string(x.Request.GetData()) != "older" || !x.Settled() || x.Question() != nil || x.Text() != "" {
			t.Errorf("the last changed call is %+v", x)
		}
		if x, err := tasks.Queries.Outline(t.Context(), &boss.Caller, newer); err != nil || x.Settled() || !x.Offline || x.Launchable {
			t.Errorf("the queued call is %+v, %v", x, err)
		}
		if _, err := tasks.Queries.Outline(t.Context(), &boss.Caller, tasktest.CreateTask(t, boss, &request{})); err == nil {
			t.Error("a task that is no call has an outline")
		}
	})
}

// A progress report begins an assigned task, counts as a heartbeat and reaches the subscribers.
func TestProgressBeginsATaskAndReachesItsSubscribers(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		remote := c.Start("b", 0).Connect(echo).Node.Tasks
		id := tasktest.CreateTask(t, boss, &request{AssignmentMode: targeted, TargetAgentId: echo})
		summaries := make(chan string, 8)
		boss.Node.Tasks.Queries.Subscribe(t.Context(), &boss.Caller, &aetherv1.TaskSubscriptionOperation{Op: aetherv1.TaskSubscriptionOperation_OP_TYPE_SUBSCRIBE, TaskId: id}, func(e *aetherv1.TaskEvent) {
			if p := e.GetProgress(); p != nil {
				summaries <- p.GetMessage()
			}
		})
		if _, ok, _ := remote.Turns.Owned(t.Context(), id, boss.Identity, 0); ok {
			t.Error("the creator owns the task")
		}
		owned, _, _ := remote.Turns.Owned(t.Context(), id, echo, 0)
		remote.Turns.Report(&aetherv1.ProgressReport{TaskId: id, Summary: "replaced"}, owned)
		remote.Turns.Report(&aetherv1.ProgressReport{TaskId: id, Summary: "half"}, owned)
		remote.Turns.Report(&aetherv1.ProgressReport{TaskId: id, Summary: "private", Recipient: "us::u::1"}, owned)
		time.Sleep(2 * time.Second)
		if x := tasktest.Stored(t, c, id); x.State != store.TaskRunning || x.HeartbeatAt.IsZero() || len(summaries) != 1 || <-summaries != "half" {
			t.Errorf("%+v", x)
		}
	})
}
