//go:build integration

package conformance

import (
	"strings"
	"syscall"

	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// withTaskHandler adds the task handler to the options of a client.
func withTaskHandler(options Frame) Frame {
	options.TaskHandler = true
	return options
}

// nextRun waits for the next run of the task handler, which must be for an attempt of a task.
func (p *peer) nextRun(task Frame, attempt int) Frame {
	p.t.Helper()
	run := p.next("task")
	equal(p.t, "the run", Frame{Task: run.Task, Attempt: run.Attempt}, Frame{Task: task.Task, Attempt: attempt})
	return run
}

// runTask creates a task for a worker, and waits for its handler.
func runTask(creator, worker *peer, spec Frame) (task, run Frame) {
	creator.t.Helper()
	spec.To = worker.address
	task = creator.do("createTask", spec)
	return task, worker.nextRun(task, 1)
}

func (p *peer) wantNoFurtherRun() {
	p.t.Helper()
	if testwait.Within(settle, func() bool { return len(p.all("task")) > p.taken["task"] }) {
		p.t.Fatalf("the handler runs: %s", show(p.next("task")))
	}
}

func (p *peer) wantCancelledRun(run Frame) {
	p.t.Helper()
	equal(p.t, "the cancelled run", p.next("cancelled").Handle, run.Handle)
}

// wantTaskEnd waits for the end of a task, and checks its status, its attempt and a part of its reason.
func (p *peer) wantTaskEnd(task Frame, status string, attempt int, reason string) Frame {
	p.t.Helper()
	var got Frame
	waits.Await(p.t, "the end of the task", func() bool {
		got = p.do("getTask", task)
		return got.Status != "queued" && got.Status != "running"
	})
	if got.Status != status || got.Attempt != attempt || !strings.Contains(got.Reason, reason) {
		p.t.Fatalf("the task is %s, want %s in attempt %d with %q", show(got), status, attempt, reason)
	}
	return got
}

func (p *peer) awaitLastReport(task Frame, summary string) {
	p.t.Helper()
	waits.Await(p.t, "the stored report "+summary, func() bool { return p.do("lastReport", task).LastReport == summary })
}

func handlerResults(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.worker()))
	spec := Frame{Pool: "worker", Kind: "render", Text: "intro", Metadata: map[string]string{"size": "small"}, Attempt: 2}
	task := creator.do("createTask", spec)
	run := worker.next("task")
	equal(w.T, "the run", run, Frame{
		Handle: run.Handle, Task: task.Task, Kind: "render", Workspace: w.ws, Text: "intro", Metadata: spec.Metadata, Source: creator.address, Attempt: 1,
	})
	equal(w.T, "the status", creator.do("getTask", task).Status, "running")
	worker.do("report", Frame{Handle: run.Handle, Text: "frame 7"})
	creator.awaitLastReport(task, "frame 7")
	worker.do("finish", Frame{Handle: run.Handle, Outcome: "fail", Reason: "no disk"})
	run = worker.nextRun(task, 2)
	equal(w.T, "the last report", run.LastReport, "frame 7")
	worker.finish(run)
	creator.wantTaskEnd(task, "completed", 2, "")

	for outcome, attempts := range map[string]int{"fail": 1, "panic": 1, "drop": 3} {
		task = creator.do("createTask", Frame{Pool: "worker", Attempt: attempts})
		worker.do("finish", Frame{Handle: worker.nextRun(task, 1).Handle, Outcome: outcome, Reason: "no disk" + Invalid})
		creator.wantTaskEnd(task, "failed", 1, "no disk")
	}

	task = creator.do("createTask", Frame{Pool: "worker", Text: "stubborn", Attempt: 2})
	for attempt := 1; attempt <= 2; attempt++ {
		run = worker.nextRun(task, attempt)
		worker.do("failTask", Frame{Handle: run.Handle, Reason: "no such film"})
		worker.finish(run)
	}
	creator.wantTaskEnd(task, "failed", 2, "no such film")
}

func handlerHiddenErrors(w *world) {
	ann, worker := w.connect(w.user("ann", "tab")), w.connect(withTaskHandler(w.agent("b")))
	task, run := runTask(ann, worker, Frame{})
	worker.do("finish", Frame{Handle: run.Handle, Outcome: "fail", Reason: "a secret"})
	if got := ann.wantTaskEnd(task, "failed", 1, ""); strings.Contains(got.Reason, "secret") {
		w.Errorf("the user reads %q", got.Reason)
	}
	task, run = runTask(ann, worker, Frame{})
	worker.do("failTask", Frame{Handle: run.Handle, Reason: "no such film"})
	ann.wantTaskEnd(task, "failed", 1, "no such film")
}

func handlerOwnTasks(w *world) {
	worker := w.connect(Frame{Identity: w.agent("b").Identity, TaskHandler: true, MaxTasks: 1}).serve()
	spec := Frame{Text: "first", Key: "k"}
	first := worker.do("createTask", spec)
	run := worker.nextRun(first, 1)
	equal(w.T, "the payload", run.Text, "first")
	worker.want("createTask", spec, first)
	second := worker.do("createTask", Frame{Text: "second", Attempt: 2})

	ann := w.connect(w.user("ann", "tab"))
	ann.do("send", Frame{To: worker.address, Text: "hello"})
	worker.wantMessages("hello")
	call := ann.do("call", Frame{To: worker.address})
	worker.answer(worker.next("call"), "yes")
	ann.want("read", call, Frame{Text: "yes"})
	worker.wantNoFurtherRun()

	worker.finish(run)
	worker.wantTaskEnd(first, "completed", 1, "")
	worker.do("finish", Frame{Handle: worker.nextRun(second, 1).Handle, Outcome: "fail", Reason: "no disk"})
	run = worker.nextRun(second, 2)
	equal(w.T, "the payload", run.Text, "second")
	worker.do("pauseTask", second) // the gateway sends no notice of this
	worker.wantCancelledRun(run)
	worker.do("resumeTask", second)
	worker.finish(worker.nextRun(second, 2))
	worker.wantTaskEnd(second, "completed", 2, "")
}

func handlerCancelled(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	task, run := runTask(creator, worker, Frame{})
	creator.do("cancelTask", task)
	worker.wantCancelledRun(run)

	task, run = runTask(creator, worker, Frame{})
	worker.offline()
	creator.do("cancelTask", task)
	worker.online()
	worker.wantCancelledRun(run)
}

func handlerPaused(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	task, run := runTask(creator, worker, Frame{Text: "stubborn"})
	worker.do("report", Frame{Handle: run.Handle, Text: "frame 7"})
	creator.awaitLastReport(task, "frame 7")
	creator.do("pauseTask", task)
	worker.wantCancelledRun(run)
	creator.do("resumeTask", task)
	worker.reject("failTask", Frame{Handle: run.Handle, Reason: "late"}, "ERR_TURN_ENDED")
	worker.wantNoFurtherRun()
	worker.finish(run)

	run = worker.nextRun(task, 1)
	equal(w.T, "the last report", run.LastReport, "frame 7")
	worker.finish(run)
	creator.wantTaskEnd(task, "completed", 1, "")
}

func handlerResultMeetsAPause(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(Frame{Identity: w.agent("b").Identity, TaskHandler: true, MaxTasks: 1})
	for _, outcome := range []string{"", "fail"} {
		task, run := runTask(creator, worker, Frame{})
		worker.offline()
		worker.do("finish", Frame{Handle: run.Handle, Outcome: outcome})
		creator.do("pauseTask", task)
		worker.online()
		// The only slot is free once the worker has dealt with the result.
		own := worker.do("createTask", Frame{})
		worker.finish(worker.nextRun(own, 1))

		creator.do("resumeTask", task)
		worker.finish(worker.nextRun(task, 1))
		creator.wantTaskEnd(task, "completed", 1, "")
	}
}

func handlerTimedOut(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	task, run := runTask(creator, worker, Frame{Text: "stubborn", Attempt: 2, ReportTimeoutMs: 3000})
	worker.wantCancelledRun(run)
	worker.reject("report", Frame{Handle: run.Handle, Text: "late"}, "ERR_TURN_ENDED")
	worker.wantNoFurtherRun()
	worker.finish(run)
	creator.wantTaskEnd(task, "failed", 2, "report_timeout")
	worker.finish(worker.nextRun(task, 2))
}

func handlerInherits(w *world) {
	creator, old := w.connect(w.agent("a")), w.connect(w.agent("b"))
	running, paused, own := startTask(creator, old), startTask(creator, old), old.do("createTask", Frame{})
	creator.do("pauseTask", paused)
	old.crash()

	next := w.connect(withTaskHandler(w.agent("b")))
	creator.wantTaskEnd(running, "failed", 1, "restarted")
	next.finish(next.nextRun(own, 1))
	next.wantTaskEnd(own, "completed", 1, "")
	next.wantNoFurtherRun()
	creator.do("resumeTask", paused)
	run := next.nextRun(paused, 1)
	next.reconnect()
	next.finish(run)
	creator.wantTaskEnd(paused, "completed", 1, "")
}

func handlerDrains(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	task, run := runTask(creator, worker, Frame{})
	closed := worker.beginClose()
	must(w.T, w.deployment.gateways[0].Restart(syscall.SIGTERM))
	late := creator.do("createTask", Frame{To: worker.address})
	worker.do("report", Frame{Handle: run.Handle, Text: "frame 7"})
	creator.awaitLastReport(task, "frame 7")
	worker.wantNoFurtherRun()
	worker.finish(run)
	worker.check("close", worker.wait(closed))
	creator.want("getTask", task, Frame{Status: "completed", Attempt: 1})

	next := w.connect(withTaskHandler(w.agent("b")))
	next.finish(next.nextRun(late, 1))
	creator.wantTaskEnd(late, "completed", 1, "")
}

func handlerCutOff(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	task, run := runTask(creator, worker, Frame{})
	worker.wait(worker.submit("close", Frame{DelayMs: 50}))
	worker.wantCancelledRun(run)
	creator.wantTaskEnd(task, "failed", 1, "closed before the handler had finished")
}

func handlerOfALaunch(w *world) {
	orchestrator, creator := w.orchestrator(w.drivers[golang]), w.connect(w.user("ann", "tab"))
	launch := func() *peer { return w.connect(withTaskHandler(orchestrator.next("launch"))) }
	creator.do("send", Frame{To: w.agent("reader").Identity, Text: "wake up"})
	reader := launch()
	reader.wantMessages("wake up")
	reader.wantNoFurtherRun()

	// A task of the Go SDK is itself the launch of its offline worker.
	creator = w.connectAt(w.drivers[golang], 0, w.user("ann", "go"))
	task := creator.do("createTask", Frame{To: w.agent("quick").Identity})
	worker := launch()
	closed := worker.beginClose()
	worker.finish(worker.nextRun(task, 1))
	worker.wait(closed)
	creator.wantTaskEnd(task, "completed", 1, "")

	task = creator.do("createTask", Frame{To: w.agent("slow").Identity, Attempt: 2})
	worker = launch()
	worker.nextRun(task, 1)
	worker.wait(worker.submit("close", Frame{DelayMs: 50}))
	launch().nextRun(task, 2)

	// A supervisor restarts a crashed process with the same task token.
	task = creator.do("createTask", Frame{To: w.agent("restarted").Identity})
	sameToken := withTaskHandler(orchestrator.next("launch"))
	worker = w.connect(sameToken)
	worker.nextRun(task, 1)
	worker.crash()
	w.connect(sameToken)
	creator.wantTaskEnd(task, "failed", 1, "restarted")
}

func handlerAcrossABreak(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	unconfirmed, first := runTask(creator, worker, Frame{})
	completed, second := runTask(creator, worker, Frame{})
	failed, third := runTask(creator, worker, Frame{})
	worker.loseResponses()
	worker.finish(first)
	creator.wantTaskEnd(unconfirmed, "completed", 1, "")
	worker.offline()
	worker.finish(second)
	worker.do("finish", Frame{Handle: third.Handle, Outcome: "fail", Reason: "no disk"})
	worker.online()
	creator.wantTaskEnd(completed, "completed", 1, "")
	creator.wantTaskEnd(failed, "failed", 1, "no disk")
	worker.wantNoFurtherRun()
}
