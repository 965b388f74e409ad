//go:build integration

package conformance

import (
	"encoding/json"
	"slices"
	"strings"
	"syscall"

	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// awaitProgress skips progress events up to the one with a state of a task.
func (p *peer) awaitProgress(task, state string) Frame {
	p.t.Helper()
	for {
		if f := p.next("progress"); f.Task == task && f.Status == state {
			return f
		}
	}
}

// startTask creates a task, and lets the worker claim it.
func startTask(creator, worker *peer) Frame {
	creator.t.Helper()
	task := creator.do("createTask", Frame{To: worker.address})
	equal(creator.t, "the assigned task", worker.next("assigned").Task, task.Task)
	worker.do("claimTask", task)
	return task
}

func taskAttempts(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(w.agent("b"))
	spec := Frame{To: worker.address, Text: "render", Metadata: map[string]string{"size": "small"}, Key: "k", Attempt: 2}
	task := creator.do("createTask", spec)
	creator.want("createTask", spec, task)
	for attempt := 1; attempt <= 2; attempt++ {
		equal(w.T, "the assignment", worker.next("assigned"), Frame{Task: task.Task, Text: "render", Metadata: spec.Metadata, Attempt: attempt})
		equal(w.T, "the claimed task", worker.do("claimTask", task).Status, "running")
		worker.do("failTask", Frame{Task: task.Task, Reason: "trace " + Invalid + strings.Repeat("é", 10_000)})
	}
	failed := creator.do("getTask", task)
	if failed.Status != "failed" || failed.Attempt != 2 || !strings.HasPrefix(failed.Reason, "trace ") || len(failed.Reason) > 16<<10 {
		w.Errorf("the task is %s, with a reason of %d bytes", show(failed), len(failed.Reason))
	}

	task = startTask(creator, worker)
	worker.want("completeTask", task, Frame{Status: "completed", Attempt: 1})
	creator.awaitProgress(task.Task, "completed")
	w.connect(w.user("eve", "tab")).reject("getTask", task, "ERR_NOT_FOUND")
}

func cancellingAnEndedTask(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(w.agent("b"))
	for _, end := range []struct{ command, status string }{{"completeTask", "completed"}, {"failTask", "failed"}, {"cancelTask", "cancelled"}} {
		task := startTask(creator, worker)
		worker.do(end.command, task)
		ended := creator.do("getTask", task)
		equal(w.T, "the result of the cancellation", creator.do("cancelTask", Frame{Task: task.Task, Reason: "too late"}).Status, end.status)
		creator.want("getTask", task, ended)
	}
}

func taskLimit(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(Frame{Identity: w.agent("b").Identity, MaxTasks: 1})
	first := startTask(creator, worker)
	second := creator.do("createTask", Frame{To: worker.address})
	if testwait.Within(settle, func() bool { return len(worker.all("assigned")) > 1 }) {
		w.Fatal("the worker holds two tasks")
	}
	worker.do("completeTask", first)
	equal(w.T, "the next task", worker.next("assigned").Task, second.Task)
}

func tasksAcrossABreak(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(w.agent("b"))
	unconfirmed, late, cancelled := startTask(creator, worker), startTask(creator, worker), startTask(creator, worker)

	worker.loseResponses()
	results := []<-chan Frame{worker.submit("completeTask", unconfirmed)}
	creator.awaitProgress(unconfirmed.Task, "completed")
	worker.offline()
	results = append(results, worker.submit("completeTask", late))
	creator.do("cancelTask", cancelled)
	creator.offline()

	worker.online()
	for _, result := range results {
		equal(w.T, "the completed task", worker.wait(result), Frame{Status: "completed", Attempt: 1})
	}
	worker.awaitProgress(cancelled.Task, "cancelled")
	creator.online()
	creator.awaitProgress(late.Task, "completed")
}

func gatewayRestart(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(w.worker()).serve()
	task, call := creator.do("createTask", Frame{Pool: "worker"}), creator.do("call", Frame{To: w.pool()})
	jobs := append([]string{"hold"}, numbered("job", 20)...)
	w.produce(w.pool(), jobs...)
	worker.do("claimTask", Frame{Task: worker.next("assigned").Task})
	answer, run, long := creator.submit("read", call), worker.next("call"), worker.next("message")
	worker.do("write", Frame{Handle: run.Handle, Text: "before, "})

	must(w.T, w.deployment.gateways[0].Restart(syscall.SIGTERM))
	worker.want("completeTask", task, Frame{Status: "completed", Attempt: 1})
	creator.awaitProgress(task.Task, "completed")
	worker.answer(run, "after")
	equal(w.T, "the answer", creator.wait(answer), Frame{Text: "before, after"})
	worker.finish(long)
	w.wantJobs(jobs, worker)
}

func takeover(w *world) {
	creator, old := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")).serve()
	task, call := startTask(creator, old), creator.do("call", Frame{To: old.address})
	old.next("call")
	old.crash()

	next := w.connect(w.agent("a"))
	equal(w.T, "the notice", next.next("inherited"), Frame{Task: task.Task, Status: "running"})
	next.want("completeTask", task, Frame{Status: "completed", Attempt: 1})
	creator.wantFailure(call, "CLIENT_CALL_FAILED", "a new process")
}

func progress(w *world) {
	creator, worker := w.connect(w.user("ann", "tab")), w.connect(w.agent("a"))
	report := Frame{Task: startTask(creator, worker).Task, Status: "drawing", Text: "half döne", Completion: 0.5}
	worker.do("report", report)
	report.Source = worker.address
	equal(w.T, "the report", creator.awaitProgress(report.Task, "drawing"), report)
}

func privateReports(w *world) {
	ann, eve := w.connect(w.user("ann", "tab")), w.connect(w.user("eve", "tab"))
	worker := w.connect(withTaskHandler(w.agent("a")))
	task, run := runTask(ann, worker, Frame{})
	worker.do("report", Frame{Handle: run.Handle, Status: "private"})
	ann.awaitProgress(task.Task, "private")
	worker.do("report", Frame{Task: task.Task, Status: "for all"})
	equal(w.T, "the first report to another user", eve.next("progress").Status, "for all")

	worker.offline()
	worker.do("report", Frame{Task: task.Task, Status: "repeated for all"})
	worker.online()
	eve.awaitProgress(task.Task, "repeated for all")

	worker.offline()
	worker.do("report", Frame{Handle: run.Handle, Status: "repeated"})
	worker.online()
	ann.awaitProgress(task.Task, "repeated")
	worker.do("report", Frame{Status: "last"})
	eve.awaitProgress("", "last")
	if slices.ContainsFunc(eve.all("progress"), func(f Frame) bool { return f.Status == "repeated" }) {
		w.Error("another user got the handler's report after a network break")
	}
}

func orchestration(w *world) {
	orchestrator := w.orchestrator(w.driver)
	w.connect(w.user("ann", "tab")).do("send", Frame{To: w.agent("lazy").Identity, Text: "wake up"})
	launch := orchestrator.next("launch")
	equal(w.T, "the identity", launch.Identity, w.agent("lazy").Identity)
	w.connect(launch).wantMessages("wake up")
}

// orchestrator registers the agents' implementation, and connects its orchestrator. A
// "launch" event has the options of the worker.
func (w *world) orchestrator(d *driver) *peer {
	w.Helper()
	w.deployment.operate(w.T, "impl", "register", "--impl", "agent", "--workspace", w.ws, "--profile", w.ws)
	return w.connectAt(d, 0, Frame{Identity: "orc::test::" + w.ws})
}

func namedAttempts(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(w.agent("b"))
	task := creator.do("createTask", Frame{To: worker.address, Attempt: 2})
	first := Frame{Task: task.Task, Attempt: worker.next("assigned").Attempt}
	worker.do("failTask", first)
	second := Frame{Task: task.Task, Attempt: worker.next("assigned").Attempt}
	worker.do("claimTask", task)
	worker.reject("completeTask", first, "ERR_INVALID_ARGUMENT")
	worker.reject("failTask", first, "ERR_INVALID_ARGUMENT")
	worker.reject("report", first, "ERR_NOT_FOUND")
	worker.reject("completeTask", Frame{Task: task.Task, Attempt: -1}, "ERR_INVALID_ARGUMENT")
	worker.do("report", Frame{Task: second.Task, Attempt: second.Attempt, Text: "frame 7"})
	creator.awaitLastReport(task, "frame 7")
	worker.want("completeTask", second, Frame{Status: "completed", Attempt: 2})
}

func keptReports(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(w.agent("b"))
	task := startTask(creator, worker)
	worker.offline()
	worker.do("report", Frame{Task: task.Task, Status: "drawing", Text: "older"})
	worker.do("report", Frame{Task: task.Task, Status: "drawing", Text: "newer"})
	worker.online()
	equal(w.T, "the report", creator.awaitProgress(task.Task, "drawing").Text, "newer")
	creator.awaitLastReport(task, "newer")
}

func followedTask(w *world) {
	creator, worker := w.connect(w.user("ann", "tab")), w.connect(w.agent("b"))
	task := startTask(creator, worker)
	awaitChange := func(want Frame) {
		waits.Await(w.T, show(want), func() bool { return encode(creator.next("changed")) == encode(want) })
	}
	creator.do("followTask", task)
	worker.do("report", Frame{Task: task.Task, Text: "frame 7"})
	awaitChange(Frame{Task: task.Task, Text: "frame 7"})
	creator.offline()
	worker.do("completeTask", task)
	creator.online()
	awaitChange(Frame{Task: task.Task, Status: "completed"})
}

func sharedKey(w *world) {
	first, second, worker := w.connect(w.worker()), w.connect(w.worker()), w.connect(withTaskHandler(w.agent("b")))
	request := Frame{To: worker.address, Key: "order-7", Text: "march"}
	task, run := runTask(first, worker, request)
	second.want("createTask", request, task)
	second.awaitProgress(task.Task, "running")
	worker.finish(run)
	second.awaitProgress(task.Task, "completed")
	restarted := w.connect(w.worker())
	restarted.want("createTask", request, task)
	restarted.awaitProgress(task.Task, "completed")
	worker.wantNoFurtherRun()
}

func watchedTask(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	w.connect(w.user("ann", "tab"))
	bob, viewer, watchers := w.connect(w.user("bob", "tab")), w.ws+"-ann", []string{w.ws + "-bob", "role::staff"}
	creator.reject("createTask", Frame{Viewer: viewer, Watchers: slices.Repeat(watchers, 9)}, "ERR_INVALID_ARGUMENT")
	task, run := runTask(creator, worker, Frame{Viewer: viewer, Watchers: watchers})
	creator.want("getTask", task, Frame{Status: "running", Attempt: 1, Viewer: viewer, Watchers: watchers})
	bob.want("getTask", task, Frame{Status: "running", Attempt: 1, Viewer: viewer})
	bob.want("listTasks", Frame{IncludeViewed: true}, Frame{})
	bob.reject("cancelTask", task, "ERR_PERMISSION_DENIED")
	bob.do("followTask", task)
	worker.finish(run)
	equal(w.T, "the change that the watcher gets", bob.next("changed"), Frame{Task: task.Task, Status: "completed"})
	equal(w.T, "the notices to the watcher", len(bob.all("progress")), 0)
}

func viewedTask(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	ann, eve, viewer := w.connect(w.user("ann", "tab")), w.connect(w.user("eve", "tab")), w.ws+"-ann"
	task, run := runTask(creator, worker, Frame{Viewer: viewer})
	worker.do("report", Frame{Handle: run.Handle, Status: "drawing"})
	ann.awaitProgress(task.Task, "drawing")
	ann.want("getTask", task, Frame{Status: "running", Attempt: 1, Viewer: viewer})
	ann.want("listTasks", Frame{}, Frame{})
	ann.want("listTasks", Frame{IncludeViewed: true}, Frame{Texts: []string{task.Task}})
	ann.do("cancelTask", task)
	worker.wantCancelledRun(run)
	ann.awaitProgress(task.Task, "cancelled")

	eve.reject("getTask", task, "ERR_NOT_FOUND")
	eve.want("listTasks", Frame{IncludeViewed: true}, Frame{})
	equal(w.T, "the reports to another user", len(eve.all("progress")), 0)
}

func notifiedCreator(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	task, run := runTask(creator, worker, Frame{Kind: "render", Notify: true})
	creator.want("getTask", task, Frame{Status: "running", Attempt: 1, Notify: true})
	creator.do("close", Frame{})
	worker.do("failTask", Frame{Handle: run.Handle, Reason: "no such film"})

	message := w.connect(w.agent("a")).next("message")
	var end map[string]string
	must(w.T, json.Unmarshal([]byte(message.Text), &end))
	equal(w.T, "the subject", message.Subject, "task.failed")
	delete(end, "key") // the SDK has drawn it
	equal(w.T, "the end", end, map[string]string{"task_id": task.Task, "task_type": "render", "status": "failed", "reason": "no such film"})
}

func claimedAttempt(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(w.agent("b"))
	task := creator.do("createTask", Frame{To: worker.address, Attempt: 3})
	worker.next("assigned")
	worker.do("claimTask", task)
	creator.do("failTask", task)
	equal(w.T, "the next attempt", worker.next("assigned").Attempt, 2)

	worker.reject("completeTask", task, "ERR_INVALID_ARGUMENT")
	worker.reject("failTask", task, "ERR_INVALID_ARGUMENT")
	worker.do("claimTask", task)
	worker.do("failTask", task)

	// The worker has ended the attempt that it had claimed, so its next result is for the one that is assigned.
	equal(w.T, "the last attempt", worker.next("assigned").Attempt, 3)
	worker.want("completeTask", task, Frame{Status: "completed", Attempt: 3})
}
