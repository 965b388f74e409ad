//go:build integration

package conformance

import (
	"strings"
	"time"
)

func closingWorkerGetsNoTask(w *world) {
	creator, old := w.connect(w.agent("a")), w.connect(Frame{Identity: w.worker().Identity, TaskHandler: true, MaxTasks: 1})
	// Its own task occupies its handler, but none of the slots that the gateway counts.
	run := old.nextRun(old.do("createTask", Frame{}), 1)
	unclaimed := creator.do("createTask", Frame{Pool: "worker"})
	creator.wantQueued(unclaimed, "has not begun")
	next := w.connect(withTaskHandler(w.worker()))
	closed := old.beginClose()
	runs := []Frame{next.nextRun(unclaimed, 1)}
	// The closing worker is the less busy one.
	runs = append(runs, next.nextRun(creator.do("createTask", Frame{Pool: "worker"}), 1))
	old.reconnect()
	runs = append(runs, next.nextRun(creator.do("createTask", Frame{Pool: "worker"}), 1))
	old.finish(run)
	old.check("close", old.wait(closed))
	for _, run := range runs {
		next.finish(run)
	}
}

func closingClientKeepsItsTasks(w *world) {
	creator, worker := w.connect(w.agent("a")), w.connect(w.agent("b")).serve()
	kept := creator.do("createTask", Frame{To: worker.address})
	worker.next("assigned")
	creator.do("call", Frame{To: worker.address})
	call := worker.next("call")
	closed := worker.beginClose()
	waits.Await(w.T, "a task that stays in its queue", func() bool {
		late := creator.do("createTask", Frame{To: worker.address})
		defer creator.do("cancelTask", late)
		return strings.Contains(creator.do("getTask", late).QueueReason, "waits for a worker")
	})
	creator.wantQueued(kept, "has not begun")
	worker.answer(call, "yes")
	worker.check("close", worker.wait(closed))
}

func ownTaskOutlivesItsProcess(w *world) {
	orchestrator, ann := w.orchestrator(w.drivers[golang]), w.connect(w.user("ann", "tab"))
	ann.do("send", Frame{To: w.agent("reporter").Identity, Text: "wake up"})
	options := withTaskHandler(orchestrator.next("launch"))
	options.MaxTasks = 1
	first := w.connect(options)
	first.wantMessages("wake up")
	run := first.nextRun(first.do("createTask", Frame{}), 1)
	waiting := first.do("createTask", Frame{Text: "the report"})
	closed := first.beginClose()
	first.finish(run)
	first.check("close", first.wait(closed))

	next := w.connect(withTaskHandler(orchestrator.next("launch")))
	run = next.nextRun(waiting, 1)
	equal(w.T, "the payload", run.Text, "the report")
	next.finish(run)
	next.wantTaskEnd(waiting, "completed", 1, "")
}

func clampedCompletion(w *world) {
	const nineNinths = 1.0000000000000002
	creator, worker := w.connect(w.agent("a")), w.connect(withTaskHandler(w.agent("b")))
	task, run := runTask(creator, worker, Frame{})
	for state, completion := range map[string]float64{"rounded": nineNinths, "above": 1.5, "below": -1} {
		worker.do("report", Frame{Handle: run.Handle, Status: state, Completion: completion})
		equal(w.T, state, creator.awaitProgress(task.Task, state).Completion, min(max(completion, 0), 1))
	}
	worker.do("report", Frame{Task: task.Task, Status: "by hand", Completion: nineNinths})
	equal(w.T, "by hand", creator.awaitProgress(task.Task, "by hand").Completion, 1.0)
	worker.reject("report", Frame{Task: task.Task, Completion: 1.01}, invalidArgument)
	worker.finish(run)

	agent := w.oneSlotScripts(w.driver, w.agent("c"))
	creator.want("read", creator.start(agent.address, Frame{Op: "report", Completion: 1.5}), Frame{})
}

func delayedTask(w *world) {
	in := func(d time.Duration) int64 { return time.Now().Add(d).UnixMilli() }
	agent, replica := w.connect(withTaskHandler(w.agent("a"))), w.connect(withTaskHandler(w.worker()))
	agent.reject("createTask", Frame{StartAtMs: in(400 * 24 * time.Hour)}, invalidArgument)
	replica.reject("createTask", Frame{StartAtMs: in(time.Hour)}, invalidArgument)

	tomorrow := in(24 * time.Hour)
	waiting := agent.do("createTask", Frame{StartAtMs: tomorrow})
	reason := "it starts at " + time.UnixMilli(tomorrow).UTC().Format(time.RFC3339)
	agent.want("getTask", waiting, Frame{Status: "queued", Attempt: 1, StartAtMs: tomorrow, QueueReason: reason})
	agent.reject("claimTask", waiting, invalidArgument)
	agent.finish(agent.nextRun(agent.do("createTask", Frame{StartAtMs: -1000}), 1))

	soon := in(time.Second)
	for worker, task := range map[*peer]Frame{
		agent:   agent.do("createTask", Frame{Text: "later", StartAtMs: soon}),
		replica: replica.do("createTask", Frame{Text: "later", StartAtMs: soon, Pool: "worker"}),
	} {
		run := worker.nextRun(task, 1)
		if early := soon - in(0); early > 0 || run.Text != "later" {
			w.Errorf("the task starts %d ms early, with the payload %q", early, run.Text)
		}
		worker.finish(run)
		worker.wantTaskEnd(task, "completed", 1, "")
	}
	equal(w.T, "the status", agent.do("cancelTask", waiting).Status, "cancelled")
}
