//go:build integration

package conformance

import "strings"

const quotaExceeded = "ERR_QUOTA_EXCEEDED"

// fullWorkspace needs a storage quota of 1 MB.
func fullWorkspace(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.connect(w.agent("a"))
	agent.do("serve", Frame{Concurrency: 3})
	begin := func() (call Frame, handle int) {
		return caller.do("call", Frame{To: agent.address}), agent.next("call").Handle
	}
	short, shortRun := begin()
	long, longRun := begin()
	question, questionRun := begin()
	agent.do("finish", Frame{Handle: questionRun, Outcome: "ask", Text: "Which?"})
	caller.wantFailure(question, "CLIENT_NEEDS_INPUT", "Which?")

	const large = 450_000
	for _, key := range []string{"a", "b"} {
		agent.do("put", Frame{Key: key, Text: "x", Repeat: large})
	}
	for _, op := range []string{"send", "call", "createTask"} {
		agent.reject(op, Frame{To: w.agent("b").Identity, Text: "x", Repeat: large}, quotaExceeded)
	}
	for _, op := range []string{"put", "saveCheckpoint"} {
		agent.reject(op, Frame{Key: "c", Text: "x", Repeat: large}, quotaExceeded)
	}
	caller.reject("answer", Frame{Task: question.Task, Text: "x", Repeat: large}, quotaExceeded)
	caller.do("cancelCall", question)

	agent.answer(Frame{Handle: shortRun}, "done")
	caller.want("read", short, Frame{Text: "done"})
	written := agent.submit("write", Frame{Handle: longRun, Text: "x", Repeat: large})
	caller.wantWaitForRoom(long)
	caller.do("cancelCall", long)
	agent.wait(written)
	agent.wait(agent.submit("finish", Frame{Handle: longRun}))

	agent.do("delete", Frame{Key: "a"})
	agent.do("put", Frame{Key: "c", Text: "x", Repeat: 100_000})
	agent.wantUnbrokenSession()
	caller.wantUnbrokenSession()
}

func (p *peer) wantWaitForRoom(call Frame) {
	p.t.Helper()
	waits.Await(p.t, "the wait for room", func() bool {
		task := p.do("getTask", call)
		if task.Status == "failed" || task.Status == "completed" {
			p.t.Fatalf("the call has not waited: %s", show(task))
		}
		return strings.HasPrefix(task.QueueReason, "it waits for room")
	})
}

// callsWaitForRoom needs a storage quota of 2 MB.
func callsWaitForRoom(w *world) {
	caller, receiver := w.connect(w.user("ann", "tab")), w.connect(w.agent("receiver"))
	helper, large := w.scripted(w.agent("helper")), strings.Repeat("x", 30_000)
	mail := Frame{Op: "send", To: receiver.address, Key: "mail", Text: "paid"}
	bill := Frame{Op: "step", Name: "bill", Text: large}
	cases := []struct {
		action Frame
		answer string // empty: the caller cancels the call
	}{
		{mail, "pay "},
		{bill, "pay " + large},
		{write(large), "pay " + large},
		{Frame{Op: "remember", Key: "k", Text: large}, "pay " + large},
		{subcall(child, helper.address, write(large)), "pay " + large},
		{subcall(detached, helper.address), "pay "},
		{mail, ""},
		{bill, ""},
	}
	worker := w.connect(w.agent("worker"))
	var calls []Frame
	for _, c := range cases {
		calls = append(calls, caller.start(worker.address, step("pay"), c.action))
	}
	// Checkpoints fill the reserve too, except for 28 kB.
	keys := numbered("k", 40)
	receiver.do("saveCheckpoint", Frame{Key: "spare", Text: "x", Repeat: 27_000})
	filled := 0
	for size := 512_000; size >= 1000; size /= 2 {
		for receiver.wait(receiver.submit("saveCheckpoint", Frame{Key: keys[filled], Text: "x", Repeat: size})).Code == "" {
			filled++
		}
	}
	receiver.do("saveCheckpoint", Frame{Key: "spare", Text: "x"})
	worker.serveScripts()
	for i, call := range calls {
		caller.wantWaitForRoom(call)
		if cases[i].answer == "" {
			caller.do("cancelCall", call)
		}
	}
	for _, key := range keys[:filled] {
		receiver.do("saveCheckpoint", Frame{Key: key, Text: "x"})
	}
	for i, call := range calls {
		if answer := cases[i].answer; answer != "" {
			caller.want("read", call, Frame{Text: answer})
		} else {
			equal(w.T, "the status", caller.do("getTask", call).Status, "cancelled")
		}
	}
	equal(w.T, "the payments", strings.Count(effects(worker), "pay"), len(calls))
	equal(w.T, "the bills", strings.Count(effects(worker), "bill"), 2)
	w.produce(receiver.address, "last")
	receiver.wantMessages("paid", "last")
}
