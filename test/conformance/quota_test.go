package conformance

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
	// The write may return before the gateway has rejected it.
	agent.wait(agent.submit("write", Frame{Handle: longRun, Text: "x", Repeat: large}))
	agent.wait(agent.submit("finish", Frame{Handle: longRun}))
	caller.wantFailure(long, "CLIENT_CALL_FAILED", quotaExceeded)

	agent.do("delete", Frame{Key: "a"})
	agent.do("put", Frame{Key: "c", Text: "x", Repeat: 100_000})
	agent.wantUnbrokenSession()
	caller.wantUnbrokenSession()
}
