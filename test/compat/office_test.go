//go:build integration

package compat

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The office has retries with their last errors, the claims of a quiet pool,
// an agent's own tasks, a task's viewer and private report, and the message about a task's end.

// The grace window outlasts the upgrade, so that the workers return in time.
var officeSettings = []string{"AETHER_TASKS_GRACE_WINDOW=12h"}

var officeFixture = openFixtureKind{
	name: "office", release: "0.8.0", fill: leaveOfficeOpen, finish: finishOffice, before: officeSettings, after: officeSettings,
}

const lastError = "the ledger № 7 is locked"

// leaveOfficeOpen fills a gateway of the release, and returns the manifest.
func leaveOfficeOpen(t *testing.T, _ *release, g *gateway) any {
	t.Helper()
	open := openCalls{IDs: map[string]string{}}
	g.leaveMessagesOpen(t)
	g.leaveOwnTasksOpen(t, open)
	time.Sleep(5 * time.Second) // The release commits positions and indexes the backlog in the background.
	g.leaveViewedTasks(t, open)
	open.Written = time.Now().UTC().Truncate(time.Second)
	return open
}

func TestReleasedRetriesOwnTasksAndViewersContinue(t *testing.T) {
	slow(t)
	officeFixture.expectContinues(t, "dev")
}

func finishOffice(t *testing.T, g *gateway, open openCalls) {
	t.Run("messages", g.finishOpenMessages)
	t.Run("own tasks", func(t *testing.T) { g.finishOwnTasks(t, open) })
	t.Run("viewed tasks", func(t *testing.T) { g.finishViewedTasks(t, open) })
}

// leaveMessagesOpen gives an agent and a pool each a done message, a dead letter and a retry. The pool's
// worker keeps a job, and the agent gets two messages while it is offline.
func (g *gateway) leaveMessagesOpen(t *testing.T) {
	t.Helper()
	sender, clerk := g.agent(t, "sender"), g.agent(t, "clerk")
	options := client.Options{Identity: client.Task(workspace, "printer"), Token: g.token(t, workerClaims("printer")), Durable: true}
	printer := try(g.connect(t, options)).or(t)
	for address, consumer := range map[string]*peer{clerk.Address(): clerk, poolOf("printer"): printer} {
		deliver := func(payload string) *client.Message {
			sender.send(t, address, payload)
			return try(consumer.Receive(consumer.ctx())).or(t)
		}
		deliver("done").Ack()
		deliver("malformed").DeadLetter("not an invoice")
		deliver("retried").NackAfter(lastError, upgradeTime/2)
		g.awaitLastError(t, address)
	}
	sender.send(t, poolOf("printer"), "claimed")
	try(printer.Receive(printer.ctx())).or(t)
	check(t, clerk.Close(clerk.ctx()))
	sender.send(t, agentAddress("clerk"), "unread 1", "unread 2")
}

func (g *gateway) awaitLastError(t *testing.T, address string) {
	t.Helper()
	testwait.Eventually(t, "the retry of "+address+" has its last error", func() bool {
		return strings.Contains(g.operate(t, "backlog explain --output json "+address), lastError)
	})
}

func (g *gateway) finishOpenMessages(t *testing.T) {
	g.awaitLastError(t, agentAddress("clerk"))
	g.awaitLastError(t, poolOf("printer"))
	g.expectJobs(t, "printer", "claimed", "retried")

	clerk := g.agent(t, "clerk")
	byAttempt := map[int][]string{}
	for range 3 {
		m := clerk.next(t)
		byAttempt[m.Attempt] = append(byAttempt[m.Attempt], string(m.Payload))
	}
	equal(t, "messages of the agent, by attempt", byAttempt, map[int][]string{1: {"unread 1", "unread 2"}, 2: {"retried"}})
	equal(t, "further messages of the agent", clerk.backlog(t, clerk, clerk.Address()), nil)
	equal(t, "dead letters", len(g.list(t, "dead-letters list")), 2)
}

// leaveOwnTasksOpen has an agent create two tasks for itself, and begin one of them.
func (g *gateway) leaveOwnTasksOpen(t *testing.T, open openCalls) {
	t.Helper()
	author := g.agent(t, "author")
	for _, name := range []string{"begun", "planned"} {
		open.IDs[name] = try(author.CreateTask(author.ctx(), client.TaskSpec{Type: name, Payload: []byte("chapter 1")})).or(t)
	}
	try(author.ClaimTask(author.ctx(), open.IDs["begun"])).or(t)
	author.reportAndWait(t, frameReport(open.IDs["begun"], 1))
}

func (g *gateway) finishOwnTasks(t *testing.T, open openCalls) {
	t.Helper()
	author := g.agent(t, "author")
	inherited := await[client.TaskInherited](t, author)
	equal(t, "inherited task", []any{inherited.Task.ID, inherited.Status, string(inherited.Task.Payload)}, []any{open.IDs["begun"], client.TaskRunning, "chapter 1"})
	for _, name := range []string{"begun", "planned"} {
		try(author.ClaimTask(author.ctx(), open.IDs[name])).or(t)
		task := try(author.CompleteTask(author.ctx(), open.IDs[name])).or(t)
		equal(t, "end of the "+name+" task", []any{task.Status, task.Attempt}, []any{client.TaskCompleted, 1})
	}
}

// leaveViewedTasks leaves two tasks of an offline creator. One runs, and has a report for its viewer alone.
// The other ends last, so that a killed gateway still has that end in its outbox.
func (g *gateway) leaveViewedTasks(t *testing.T, open openCalls) {
	t.Helper()
	viewer, creator, worker := try(g.user(t, "vera")).or(t), g.agent(t, "importer"), g.agent(t, "scanner")
	for _, name := range []string{"viewed", "cancelled"} {
		spec := client.TaskSpec{For: worker.Address(), Type: name, Viewer: "vera", Notify: true}
		open.IDs[name] = try(creator.CreateTask(creator.ctx(), spec)).or(t)
		worker.claimNext(t, open.IDs[name])
	}
	check(t, creator.Close(creator.ctx()))
	worker.reportAndWait(t, client.Progress{TaskID: open.IDs["viewed"], Summary: "for Vera only", Recipient: "us::vera"})
	try(viewer.CancelTask(viewer.ctx(), open.IDs["cancelled"], "")).or(t)
}

func (g *gateway) finishViewedTasks(t *testing.T, open openCalls) {
	t.Helper()
	id := open.IDs["viewed"]
	viewer, stranger, creator := try(g.user(t, "vera")).or(t), try(g.user(t, "oscar")).or(t), g.agent(t, "importer")
	equal(t, "the end from before the upgrade", creator.awaitEnd(t, open.IDs["cancelled"]), "task.cancelled")

	last := try(viewer.Task(viewer.ctx(), id)).or(t).LastReport
	if last == nil || last.Summary != "for Vera only" || last.Age < upgradeTime-time.Minute || last.Age > 2*upgradeTime {
		t.Errorf("the viewer's report: got %+v, want the one from before the upgrade", last)
	}
	equal(t, "the creator's report", try(creator.Task(creator.ctx(), id)).or(t).LastReport, nil)
	_, err := stranger.Task(stranger.ctx(), id)
	equal(t, "the task for another user", client.CodeOf(err), client.CodeNotFound)

	worker := g.agent(t, "scanner")
	try(worker.CompleteTask(worker.ctx(), id)).or(t)
	equal(t, "the end after the upgrade", creator.awaitEnd(t, id), "task.completed")
}
