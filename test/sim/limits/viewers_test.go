//go:build integration

package limits

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func viewedTask() *newTask {
	return &newTask{Viewer: "alice", Payload: []byte("secret"), Metadata: map[string]string{"k": "secret"}, CorrelationId: "secret"}
}

func operatorsView(t *testing.T, w *world.World, id string) *adminv1.Task {
	t.Helper()
	shown, err := w.Operator(w.Gateways[0]).GetTask(t.Context(), &adminv1.GetTaskRequest{TaskId: id})
	check(t, err)
	return shown.GetTask()
}

func denySends(t *testing.T, w *world.World, from, to string) {
	t.Helper()
	rule := &adminv1.Rule{Effect: "deny", Grammar: "strict", Principal: from, Action: "send", Address: to}
	_, err := w.Operator(w.Gateways[0]).AddRule(t.Context(), &adminv1.AddRuleRequest{Rule: rule})
	check(t, err)
}

func TestViewerFollowsAndCancelsButReadsNoContent(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		id := c.start(c.boss, viewedTask())
		earlier := c.worker.create(&newTask{RootTaskId: id})
		wantEqual(t, "she may follow", c.alice.follow(id), true)
		later := c.worker.create(&newTask{RootTaskId: id})
		c.worker.report(&taskReport{TaskId: id, Summary: "row 3"}, &taskReport{TaskId: earlier, Recipient: c.boss.address}, &taskReport{TaskId: later, Recipient: c.boss.address})
		wantEqual(t, "her last report", c.alice.task(id).GetLastReport().GetMessage(), "row 3")
		wantEqual(t, "her plain list", len(c.alice.tasks(nil)), 0)
		wantEqual(t, "her list on request", len(c.alice.tasks(&aetherv1.TaskFilter{IncludeViewed: true})), 1)
		wantEqual(t, "the creator's metadata", c.boss.task(id).GetMetadata()["k"], "secret")
		wantEqual(t, "the viewer that an operator sees", operatorsView(t, w, id).GetViewer(), "alice")

		reader := w.Host("reader").MustConnect(client.Options{Identity: client.User("alice", "2")})
		answer, err := reader.Attach(t.Context(), id)
		check(t, err)
		ctx, cancel := context.WithTimeout(t.Context(), tick)
		defer cancel()
		_, err = answer.Text(ctx)
		wantEqual(t, "the stored events do not exist for her", strings.Contains(fmt.Sprint(err), "ERR_NOT_FOUND"), true)
		for op := range aetherv1.TaskOperation_OpType_name {
			if op := aetherv1.TaskOperation_OpType(op); op != gatewaytest.OpCancel {
				wantEqual(t, op.String(), c.alice.operate(&taskOp{Op: op, TaskId: id}).GetSuccess(), false)
			}
		}
		c.alice.apply(id, gatewaytest.OpCancel)
		time.Sleep(tick)
		for _, text := range []string{"row 3", "running", "cancelled"} {
			wantEqual(t, "the updates of the viewer and the creator with "+text, [2]int{c.alice.updates(text), c.boss.updates(text)}, [2]int{1, 1})
		}
		now(t).within(tick, "her subscription has the end", c.alice.got(func(f *down) bool {
			return f.GetTaskEvent().GetStatusChanged().GetToStatus() == aetherv1.TaskStatus_TASK_STATUS_CANCELLED
		}))
		c.alice.wantUnseen("secret", earlier, later)
	})
}

func TestUserWhoViewsHerOwnTaskGetsEachUpdateOnce(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		id := c.start(c.alice, viewedTask())
		c.worker.report(&taskReport{TaskId: id, Summary: "row 3"})
		wantEqual(t, "her notices and reports", [2]int{c.alice.updates("running"), c.alice.updates("row 3")}, [2]int{1, 1})
		wantEqual(t, "her metadata", c.alice.task(id).GetMetadata()["k"], "secret")
		c.boss.wantUnseen(id)
	})
}

// Bob even has a role in the parent of Alice's tasks, as the sender whose message has launched their creator would.
func TestSecondUserLearnsNothingOfATaskOrItsPrivateReports(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		own := c.start(c.bob, &newTask{})
		earlier := c.worker.create(&newTask{Viewer: "alice", RootTaskId: own})
		c.worker.report(&taskReport{TaskId: own, Summary: "secret", Recipient: "us::alice"})
		wantEqual(t, "he follows his own task", c.bob.follow(own), true)
		later := c.worker.create(&newTask{Viewer: "alice", RootTaskId: own})
		c.worker.report(&taskReport{TaskId: earlier, Summary: "secret"}, &taskReport{TaskId: later, Summary: "secret"})
		c.worker.apply(later, gatewaytest.OpFail)
		time.Sleep(10 * time.Second)
		wantEqual(t, "Alice's reports", c.alice.updates("secret"), 3)
		wantEqual(t, "his own task", c.bob.task(own).GetTaskId(), own)
		wantEqual(t, "his list", len(c.bob.tasks(&aetherv1.TaskFilter{IncludeViewed: true, RootTaskId: own})), 1)
		c.bob.wantUnseen("secret", "alice", earlier, later)

		wantEqual(t, "he gets her task", c.bob.task(earlier), nil)
		wantEqual(t, "he follows her task", c.bob.follow(earlier), false)
		cancel := func(id string) string { return c.bob.operate(&taskOp{Op: gatewaytest.OpCancel, TaskId: id}).GetError() }
		wantEqual(t, "he cancels her task", cancel(earlier), cancel("missing"))
	})
}

func TestPrivateReportIsTheLastReportUntilThereIsAPublicOne(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		id := c.start(c.boss, viewedTask())
		seen := func() [5]string {
			return [5]string{
				c.alice.task(id).GetLastReport().GetMessage(), c.alice.tasks(&aetherv1.TaskFilter{IncludeViewed: true})[0].GetLastReport().GetMessage(),
				c.boss.task(id).GetLastReport().GetMessage(), c.worker.task(id).GetLastReport().GetMessage(), operatorsView(t, w, id).GetLastReport().GetSummary(),
			}
		}
		c.worker.report(&taskReport{TaskId: id, Summary: "a", Recipient: c.alice.address})
		wantEqual(t, "to Alice", seen(), [5]string{"a", "a", "", "a", "a"})
		c.worker.report(&taskReport{TaskId: id, Summary: "b", Recipient: c.boss.address})
		wantEqual(t, "to the creator", seen(), [5]string{"", "", "b", "b", "b"})
		c.worker.report(&taskReport{TaskId: id, Summary: "c"}, &taskReport{TaskId: id, Summary: "d", Recipient: "us::alice"})
		wantEqual(t, "after a public one", seen(), [5]string{"c", "c", "c", "c", "c"})
	})
}

func TestExportAndErasureCoverViewedTasksAndPrivateReports(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c, operator := newTaskCast(t, w), w.Operator(w.Gateways[0])
		viewed, other := c.start(c.boss, viewedTask()), c.start(c.boss, &newTask{})
		c.worker.report(&taskReport{TaskId: viewed, Summary: "row 3"}, &taskReport{TaskId: other, Summary: "for her", Recipient: "us::alice"})
		c.worker.operate(&taskOp{Op: gatewaytest.OpComplete, TaskId: c.start(c.alice, &newTask{}), Result: []byte(`"her own result"`)})
		c.worker.operate(&taskOp{Op: gatewaytest.OpComplete, TaskId: c.start(c.boss, viewedTask()), Result: []byte(`"a secret result"`)})
		stream, err := operator.ExportUser(t.Context(), &adminv1.ExportUserRequest{User: "alice"})
		check(t, err)
		var archive strings.Builder
		for part, err := stream.Recv(); err == nil; part, err = stream.Recv() {
			archive.Write(part.GetData())
		}
		for text, want := range map[string]bool{viewed: true, "row 3": true, "for her": true, "her own result": true, "secret": false} {
			wantEqual(t, "the export has "+text, strings.Contains(archive.String(), text), want)
		}
		_, err = operator.EraseUser(t.Context(), &adminv1.EraseUserRequest{User: "alice"})
		check(t, err)
		c.worker.report(&taskReport{TaskId: other, Summary: "too late", Recipient: "us::alice"})
		wantEqual(t, "the viewed task", c.boss.task(viewed), nil)
		wantEqual(t, "the private report", operatorsView(t, w, other).GetLastReport(), nil)
	})
}

func TestHandlersErrorIsHiddenFromUsersAndTheAudit(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		for cause, x := range map[string]struct {
			creator *peer
			viewer  string
			failure *aetherv1.HandlerFailure
			shown   bool
		}{
			"an error for a viewer":  {c.boss, "alice", &aetherv1.HandlerFailure{}, false},
			"an error for a creator": {c.alice, "", &aetherv1.HandlerFailure{}, false},
			"an error for an agent":  {c.boss, "", &aetherv1.HandlerFailure{}, true},
			"a chosen reason":        {c.alice, "", nil, true},
		} {
			id := c.start(x.creator, &newTask{Viewer: x.viewer, Notify: true})
			c.worker.operate(&taskOp{Op: gatewaytest.OpFail, TaskId: id, Reason: cause, Failure: x.failure})
			time.Sleep(3 * tick)
			wantEqual(t, "the creator reads "+cause, x.creator.task(id).GetError() == cause, x.shown)
			wantEqual(t, "an operator reads", operatorsView(t, w, id).GetError(), cause)
			audit, err := w.Operator(w.Gateways[0]).ListAudit(t.Context(), &adminv1.ListAuditRequest{})
			check(t, err)
			wantEqual(t, "the audit has "+cause, strings.Contains(audit.String(), cause), x.failure == nil)
		}
		c.alice.wantUnseen("an error")
	})
}

func TestReportCountsOnlyForItsOwnAttempt(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c := newTaskCast(t, w)
		id := c.start(c.boss, &newTask{})
		// The next attempt begins while the session still has the lookup for this report.
		c.worker.write(&up{Payload: &aetherv1.UpstreamMessage_Progress{Progress: &taskReport{TaskId: id, Attempt: 1}}})
		time.Sleep(trip)
		c.boss.apply(id, gatewaytest.OpFail, gatewaytest.OpRetry)
		c.worker.apply(id, gatewaytest.OpClaim)
		late := &taskReport{TaskId: id, Attempt: 1, Summary: "late"}
		c.worker.report(late, &taskReport{TaskId: id, Attempt: 2}, late)
		wantEqual(t, "the attempt of the last report", c.boss.task(id).GetLastReport().GetAttempt(), 2)

		c.boss.apply(id, gatewaytest.OpFail, gatewaytest.OpRetry)
		c.worker.report(late)
		wantEqual(t, "the third attempt", c.boss.task(id).GetStatus(), aetherv1.TaskStatus_TASK_STATUS_QUEUED)
		wantEqual(t, "published late reports", c.boss.updates("late"), 0)
	})
}

func TestReportToAnAbsentUserIsAHeartbeat(t *testing.T) {
	t.Parallel()
	for cause, stored := range map[string]string{"expiry": "row 3", "rule": "", "removal": ""} {
		t.Run(cause, func(t *testing.T) {
			inWorldWith(t, world.Options{Settings: map[string]string{"workspaces.member_grace": "0s"}}, func(t *testing.T, w *world.World) {
				claims := world.ClaimsOf(client.User("carol", "1"))
				claims.ExpiresAt = time.Now().Add(10 * time.Second)
				connect(t, w, w.Gateways[0], client.User("carol", "1"), withToken(w.Token(claims)))
				c := newTaskCast(t, w)
				viewed, other := c.worker.create(&newTask{Viewer: "carol", ReportTimeoutMs: 5000}), c.worker.create(&newTask{ReportTimeoutMs: 5000})
				switch cause {
				case "rule":
					denySends(t, w, c.worker.address, "uw::carol::w")
				case "removal":
					_, err := w.Operator(w.Gateways[0]).RuleMember(t.Context(), &adminv1.RuleMemberRequest{Workspace: "w", User: "carol", Ruling: "out"})
					check(t, err)
				}
				time.Sleep(90 * time.Second)
				for range 6 {
					c.worker.report(&taskReport{TaskId: viewed, Summary: "row 3"}, &taskReport{TaskId: other, Summary: "row 3", Recipient: "us::carol"})
				}
				now(t).within(tick, "a denial", c.worker.got(func(f *down) bool { return f.GetError().GetCode() == "ERR_PERMISSION_DENIED" }))
				for _, id := range []string{viewed, other} {
					wantEqual(t, "the status", c.worker.task(id).GetStatus(), aetherv1.TaskStatus_TASK_STATUS_RUNNING)
					wantEqual(t, "the last report", c.worker.task(id).GetLastReport().GetMessage(), stored)
				}
			})
		})
	}
}
