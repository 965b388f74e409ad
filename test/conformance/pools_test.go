//go:build integration

package conformance

import "strings"

func durablePool(w *world) {
	sender := w.connect(w.agent("a"))
	sender.reject("send", Frame{To: w.pool(), Text: "lost", Key: "1"}, "ERR_NOT_FOUND")
	sender.want("send", Frame{To: w.pool(), Text: "lost", Key: "1", Track: true}, Frame{Key: "1", Outcome: "nacked", NoConsumers: true})
	sender.reject("request", Frame{To: w.pool(), Text: "lost"}, "CLIENT_NO_REPLY")

	only := w.connect(w.worker())
	sender.want("send", Frame{To: w.pool(), Text: "first", Key: "1", Track: true}, Frame{Key: "1", Outcome: "acked"})
	only.do("close", Frame{})
	sender.want("send", Frame{To: w.pool(), Text: "kept", Key: "2"}, Frame{Key: "2", Outcome: "stored"})
	w.connect(Frame{Identity: w.worker().Identity, Durable: true}).wantMessages("kept")
}

// sendsDuplicate sends a message with an id, and reports whether the gateway has had that id.
func (p *peer) sendsDuplicate(to *peer, id, text string) bool {
	p.t.Helper()
	return p.do("send", Frame{To: to.address, Key: id, Text: text}).Duplicate
}

func idsOfAJob(w *world) {
	billing, first := w.connect(w.agent("billing")), w.connect(w.worker())
	billing.do("send", Frame{To: w.pool(), Text: "hold", Subject: "keyed"})
	job := first.next("message")
	first.sendsDuplicate(billing, "bill/"+job.Name, "the bill")
	first.sendsDuplicate(billing, "1", "ann's own")
	first.do("abort", Frame{})

	second := w.connect(w.worker())
	again := second.next("message")
	equal(w.T, "the repeat is a duplicate", second.sendsDuplicate(billing, "bill/"+again.Name, "the bill, computed later"), true)
	equal(w.T, "another worker's id is a duplicate", second.sendsDuplicate(billing, "1", "bob's own"), false)

	// A worker that only knows the key does not work on the job.
	equal(w.T, "a bystander's id is a duplicate", w.connect(w.worker()).sendsDuplicate(billing, "bill/"+job.Name, "a copy"), false)
	second.finish(again)
	billing.wantMessages("the bill", "ann's own", "bob's own", "a copy")
}

func idsOfATask(w *world) {
	billing, first := w.connect(w.agent("billing")), w.connect(withTaskHandler(w.worker()))
	task := billing.do("createTask", Frame{Pool: "worker", Attempt: 2})
	first.nextRun(task, 1)
	first.sendsDuplicate(billing, "bill/"+task.Task, "the bill")
	first.wait(first.submit("close", Frame{DelayMs: 50}))

	second := w.connect(withTaskHandler(w.worker()))
	second.nextRun(task, 2)
	equal(w.T, "the repeat is a duplicate", second.sendsDuplicate(billing, "bill/"+task.Task, "the bill, computed later"), true)
}

func (p *peer) leaveUnhandled(run Frame) {
	p.t.Helper()
	p.do("finish", Frame{Handle: run.Handle, Outcome: "unhandled", Reason: "a new type"})
}

func unhandledWork(w *world) {
	sender, old := w.connect(w.agent("a")), w.connect(withTaskHandler(w.worker()))
	sender.do("send", Frame{To: w.pool(), Text: "hold"})
	task := sender.do("createTask", Frame{Pool: "worker", Kind: "new"})
	for range 2 {
		job := old.next("message")
		equal(w.T, "the job's attempt", job.Attempt, 1)
		old.leaveUnhandled(job)
		old.leaveUnhandled(old.nextRun(task, 1))
	}
	old.finish(old.next("message"))
	old.finish(old.nextRun(task, 1))
	sender.wantTaskEnd(task, "completed", 1, "")

	// No newer worker can help these in time.
	pending := sender.submit("request", Frame{To: w.pool(), Text: "hold"})
	old.leaveUnhandled(old.next("message"))
	sender.wantDropped(pending, "a new type")
	equal(w.T, "the request's dead letter", sender.next("deadLetter").To, w.pool())

	sender.do("send", Frame{To: old.address, Text: "hold"})
	old.leaveUnhandled(old.next("message"))
	equal(w.T, "the direct message's dead letter", sender.next("deadLetter").To, old.address)

	own, run := runTask(sender, old, Frame{Kind: "new", Attempt: 3})
	old.leaveUnhandled(run)
	sender.wantTaskEnd(own, "failed", 1, "a new type")
}

// wantDropped waits for a request to fail with the reason of a drop.
func (p *peer) wantDropped(pending <-chan Frame, reason string) {
	p.t.Helper()
	if result := p.wait(pending); result.Code != "CLIENT_NO_REPLY" || !strings.Contains(result.Reason, reason) {
		p.t.Errorf("the request has ended with %s, want the reason of the drop", show(result))
	}
}
