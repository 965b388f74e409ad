//go:build integration

package conformance

import "time"

// crashes are the outcomes in which a handler ends as abruptly as its language allows.
var crashes = []string{"panic", "exit"}

func crashingHandlers(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.connect(w.agent("a"))
	agent.do("serve", Frame{Concurrency: 2})
	bystander := caller.do("call", Frame{To: agent.address})
	running := agent.next("call")
	for _, outcome := range crashes {
		call := caller.do("call", Frame{To: agent.address})
		agent.do("finish", Frame{Handle: agent.next("call").Handle, Outcome: outcome})
		caller.wantFailure(call, "CLIENT_CALL_FAILED", "")

		w.produce(agent.address, "hold")
		agent.do("finish", Frame{Handle: agent.next("message").Handle, Outcome: outcome})
		retry := agent.next("message")
		equal(w.T, "the attempt after "+outcome, retry.Attempt, 2)
		agent.finish(retry)
	}
	agent.answer(running, "unharmed")
	caller.want("read", bystander, Frame{Text: "unharmed"})
	agent.wantUnbrokenSession()
}

// linger leaves a worker with a handler that ignores the cancellation of its call.
func linger(caller, worker *peer, to string, meanwhile func()) Frame {
	call := caller.do("call", Frame{To: to, Text: "stubborn"})
	run := worker.next("call")
	meanwhile()
	caller.do("cancelCall", call)
	worker.next("cancelled")
	return run
}

func lingeringHandler(w *world) {
	caller, busy := w.connect(w.user("ann", "tab")), w.connect(w.worker()).serve()
	var queued Frame
	run := linger(caller, busy, w.pool(), func() { queued = caller.do("call", Frame{To: w.pool()}) })
	idle := w.connect(w.worker()).serve()
	next := idle.next("call")
	equal(w.T, "the attempt", next.Attempt, 1)

	later := caller.do("call", Frame{To: w.pool()}) // both workers are full
	busy.finish(run)
	busy.answer(busy.next("call"), "later")
	caller.want("read", later, Frame{Text: "later"})
	idle.answer(next, "queued")
	caller.want("read", queued, Frame{Text: "queued"})
}

func lingeringIsLoad(w *world) {
	caller := w.connect(w.user("ann", "tab"))
	// Of two idle workers on one gateway, the first by name gets the call.
	first, second := w.connectAt(w.driver, 0, w.agent("a")), w.connectAt(w.driver, 0, w.agent("b"))
	for _, worker := range []*peer{first, second} {
		worker.do("serve", Frame{Concurrency: 16})
	}
	run := linger(caller, first, first.address, func() {})
	waits.Await(w.T, "a call to reach the idle worker", func() bool { // the announcements may be in flight
		before := len(first.all("call"))
		call := caller.do("call", Frame{To: "tb::" + w.ws + "::agent"})
		waits.Await(w.T, "the call to start", func() bool { return len(first.all("call"))+len(second.all("call")) > before })
		if runs := first.all("call"); len(runs) > before {
			first.finish(runs[before])
			caller.do("read", call)
		}
		return len(second.all("call")) > 0
	})
	first.finish(run)
}

func callRetryAfterAndDrop(w *world) {
	const delay = 3 * time.Second // the default is 1 s
	caller, agent := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")).serve()
	call := caller.do("call", Frame{To: agent.address, Attempt: 3})
	run, failed := agent.next("call"), time.Now()
	agent.do("finish", Frame{Handle: run.Handle, Outcome: "fail", DelayMs: int(delay.Milliseconds())})
	run = agent.next("call")
	if waited := time.Since(failed); waited < delay || run.Attempt != 2 {
		w.Errorf("attempt %d began after %v", run.Attempt, waited)
	}
	agent.do("finish", Frame{Handle: run.Handle, Outcome: "drop", Reason: "no such account"})
	caller.wantFailure(call, "CLIENT_CALL_FAILED", "no such account")
	caller.want("getTask", call, Frame{Status: "failed", Attempt: 2, Reason: "no such account"})
}

func closeAbandonsCalls(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")).serve()
	call := caller.do("call", Frame{To: agent.address, Text: "stubborn"})
	run := agent.next("call")
	closed := agent.submit("abort", Frame{})
	caller.wantFailure(call, "CLIENT_CALL_FAILED", "the worker stopped")
	agent.next("cancelled")
	agent.finish(run)
	agent.wait(closed)
}
