//go:build integration

package conformance

import (
	"fmt"
	"slices"
	"strings"
)

// postingWork begins one kind of work on a new worker. It returns the handler's run, and a wait for the work's success.
type postingWork func(w *world, boss *peer) (worker *peer, run Frame, awaitSuccess func())

var postingWorks = []postingWork{
	func(w *world, boss *peer) (*peer, Frame, func()) {
		worker := w.connect(withTaskHandler(w.agent("task")))
		task, run := runTask(boss, worker, Frame{})
		return worker, run, func() { boss.wantTaskEnd(task, "completed", 1, "") }
	},
	func(w *world, boss *peer) (*peer, Frame, func()) {
		worker := w.connect(w.agent("message"))
		sent := boss.submit("send", Frame{To: worker.address, Text: "hold", Track: true})
		return worker, worker.next("message"), func() { equal(w.T, "the outcome", boss.wait(sent).Outcome, "acked") }
	},
	func(w *world, boss *peer) (*peer, Frame, func()) {
		worker := w.oneSlotScripts(w.driver, w.agent("call"))
		call := boss.start(worker.address, hold("posting"))
		return worker, worker.held("posting"), func() { boss.want("read", call, Frame{}) }
	},
	func(w *world, boss *peer) (*peer, Frame, func()) {
		worker := w.oneSlotScripts(w.driver, w.agent("step"))
		boss.start(worker.address, step("post", hold("posting")), hold("stored"))
		return worker, worker.held("posting"), func() { worker.held("stored") }
	},
}

func resultsWaitForPosts(w *world) {
	for i, begin := range postingWorks {
		boss := w.connectAt(w.drivers[golang], 0, w.agent(fmt.Sprint("boss", i)))
		worker, run, awaitSuccess := begin(w, boss)
		texts := numbered("post", 60) // the rate limit lets 40 pass at once
		worker.do("finish", Frame{Handle: run.Handle, To: boss.address, Texts: texts})
		awaitSuccess()
		worker.crash()
		boss.wantMessages(texts...)
	}
}

func failedPosts(w *world) {
	postInVain := func(worker *peer, run Frame) {
		worker.do("finish", Frame{Handle: run.Handle, To: "event::elsewhere", Texts: []string{"denied"}})
	}
	boss, worker := w.connect(w.agent("boss")), w.connect(withTaskHandler(w.agent("worker")))
	task, run := runTask(boss, worker, Frame{})
	other, otherRun := runTask(boss, worker, Frame{})
	postInVain(worker, run)
	boss.wantTaskEnd(task, "failed", 1, "a post has failed")
	worker.finish(otherRun)
	boss.wantTaskEnd(other, "completed", 1, "")

	options := w.agent("ordered")
	options.InOrder = true
	ordered := w.connect(options)
	for _, receiver := range []*peer{worker, ordered} {
		w.produce(receiver.address, "hold", "later")
		postInVain(receiver, receiver.next("message"))
		if receiver == worker {
			receiver.wantMessages("later")
		}
		again := receiver.next("message")
		equal(w.T, "the retry", Frame{Text: again.Text, Attempt: again.Attempt}, Frame{Text: "hold", Attempt: 2})
		receiver.finish(again)
	}
	ordered.wantMessages("later")

	server := w.oneSlotScripts(w.driver, w.agent("server"))
	for _, action := range []Frame{hold("posting"), step("post", hold("posting"))} {
		call := boss.start(server.address, action)
		postInVain(server, server.held("posting"))
		if result := boss.wait(boss.submit("read", call)); !strings.Contains(result.Reason, "a post has failed") {
			w.Errorf("the call with a %s has ended with %s", action.Op, show(result))
		}
	}
}

func usersRecoverBroadcasts(w *world) {
	sender, user := w.connect(w.agent("a")), w.connect(w.user("ann", "tab"))
	for _, to := range []string{"gu::" + w.ws, "uw::" + w.ws + "-ann::" + w.ws} {
		sender.do("send", Frame{To: to, Text: "before"})
		user.wantMessages("before")
		user.offline()
		sender.do("sendAll", Frame{To: to, Texts: []string{"missed 1", "missed 2"}})
		user.online()
		sender.do("send", Frame{To: to, Text: "after"})
		user.wantMessages("missed 1", "missed 2", "after")
	}
}

// wantCreationOrder creates tasks without waiting, and checks that the gateway lists them in that order.
func (w *world) wantCreationOrder(creator string, count, size int) {
	w.Helper()
	p := w.connect(w.agent(creator))
	ids := p.do("createTasks", Frame{Pool: "worker", Text: strings.Repeat("x", size), Number: int64(count)}).Texts
	listed := p.do("listTasks", Frame{}).Texts
	slices.Reverse(listed)
	equal(w.T, "the tasks, oldest first", listed[max(len(listed)-count, 0):], ids)
}

func creationOrder(w *world) {
	w.wantCreationOrder("many", 400, 0)
	w.wantCreationOrder("large", 24, 400_000)
}

func throttledCreationOrder(w *world) {
	w.wantCreationOrder("a", 300, 0)
}

func agentsRecoverBroadcasts(w *world) {
	sender, receiver := w.connect(w.agent("a")), w.connect(w.agent("b"))
	to := "ga::" + w.ws
	receiver.offline()
	sender.do("send", Frame{To: to, Text: "new prices"})
	receiver.online()
	sender.do("send", Frame{To: to, Text: "after"})
	receiver.wantMessages("new prices", "after")
}
