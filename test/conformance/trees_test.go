//go:build integration

package conformance

import (
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// userID is the id of the user whose window the client is.
func (p *peer) userID() string { return strings.Split(p.address, "::")[1] }

func stopCancelsTheTree(w *world) {
	caller, planner, researcher := w.connect(w.user("ann", "tab")), w.scripted(w.agent("planner")), w.scripted(w.agent("researcher"))
	tool, mailer := w.scripted(w.agent("tool")), w.scripted(w.agent("mailer"))
	call := caller.start(planner.address,
		subcall(detached, mailer.address, hold("detached"), step("mail")),
		subcall(child, researcher.address, subcall(child, tool.address, hold("deepest"), step("charge"))),
	)
	outliving, deepest := mailer.held("detached"), tool.held("deepest")
	planner.crash() // the gateway needs no worker to pass the cancellation on

	stopped := time.Now()
	caller.do("cancelCall", call)
	equal(w.T, "the cancelled handler", tool.next("cancelled").Handle, deepest.Handle)
	testtier.Measure(w, "stopping the tree", time.Since(stopped), time.Second)
	caller.reject("read", call, "CLIENT_CALL_CANCELLED")

	mailer.finish(outliving)
	mailer.next("effect")
	equal(w.T, "the side effects", effects(tool, mailer), "mail")
}

func callsKnowTheirParent(w *world) {
	caller, planner, tool := w.connect(w.user("ann", "tab")), w.scripted(w.agent("planner")), w.scripted(w.agent("tool"))
	var calls, holds []Frame
	for _, kind := range []string{plain, child} {
		calls = append(calls, caller.start(planner.address, hold("both run"), subcall(kind, tool.address, write("done"))))
		holds = append(holds, planner.held("both run"))
	}
	for i, call := range calls {
		planner.finish(holds[i])
		run := tool.next("run")
		equal(w.T, "the sub-call", run, Frame{Task: run.Task, Attempt: 1, Parent: call.Task, User: caller.userID()})
		caller.want("read", call, Frame{Text: "done"})
		caller.reject("attach", run, "ERR_NOT_FOUND")
	}
}

func questionOfAChild(w *world) {
	caller, planner, tool := w.connect(w.user("ann", "tab")), w.scripted(w.agent("planner")), w.scripted(w.agent("tool"))
	call := caller.start(planner.address, step("plan"),
		subcall(relayed, tool.address, step("search"), Frame{Op: "ask", Text: "Which city?"}, write(" booked")), write("."),
	)
	caller.do("answer", reply(call, caller.question(call, "Which city?"), "Rome"))
	caller.want("read", call, Frame{Text: "plan search Rome booked."})
	equal(w.T, "the streamed text", caller.text(), "plan search Rome booked.")
	equal(w.T, "the resets", caller.resets(), 0)
	equal(w.T, "the side effects", effects(planner, tool), "plan search")
}

func relayOfARetriedChild(w *world) {
	caller, planner, tool := w.connect(w.user("ann", "tab")), w.scripted(w.agent("planner")), w.scripted(w.agent("tool"))
	relay := subcall(relayed, tool.address, write("first "), hold("model"), write("second"))
	relay.Attempt = 2
	call := caller.start(planner.address, write("<"), relay, write(">"))
	answer := caller.submit("read", call)
	caller.awaitOutput("first")
	tool.do("finish", Frame{Handle: tool.held("model").Handle, Outcome: "fail", Reason: "the model is down"})
	tool.finish(tool.held("model"))
	equal(w.T, "the answer", caller.wait(answer), Frame{Text: "<first second>"})

	call = caller.start(planner.address, subcall(child, tool.address, hold("model")))
	failing := tool.held("model")
	tool.do("finish", Frame{Handle: failing.Handle, Outcome: "fail", Reason: "the model is down"})
	for _, part := range []string{failing.Task, tool.address, "the model is down"} {
		caller.wantFailure(call, "CLIENT_CALL_FAILED", part)
	}
}

func poolCallsItself(w *world) {
	caller, workers := w.connect(w.user("ann", "tab")), []*peer{w.connect(w.worker()), w.connect(w.worker())}
	texts, kinds := numbered("answer", 16), []string{child, plain, relayed}
	for i, worker := range workers {
		worker.do("serve", Frame{Concurrency: len(texts) / 2, Scripted: true, Resumable: i == 1})
	}
	var calls, holds []Frame
	for i, text := range texts {
		calls = append(calls, caller.start(w.pool(), hold("full"), subcall(kinds[i%3], w.pool(), subcall(kinds[i/3%3], w.pool(), write(text)))))
	}
	for i := range texts {
		holds = append(holds, workers[i%2].held("full"))
	}
	for i, h := range holds {
		workers[i%2].finish(h)
	}
	for i, call := range calls {
		answer := caller.submit("read", call)
		// A resumable parent whose child stays queued for a second gives up its slot, and holds again in its replay.
		waits.Await(w.T, "the answer "+texts[i], func() bool {
			if resumable := workers[1]; len(resumable.all("hold")) > resumable.taken["hold"] {
				resumable.finish(resumable.held("full"))
			}
			return len(answer) > 0
		})
		equal(w.T, "the answer", caller.wait(answer), Frame{Text: texts[i]})
	}
}

func slotIsLentOnlyToDescendants(w *world) {
	caller, a, b := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")), w.connect(w.agent("b"))
	for _, p := range []*peer{a, b} {
		p.do("serve", Frame{Concurrency: 1, Scripted: true})
	}
	tree := caller.start(a.address, subcall(child, b.address, hold("between"), subcall(child, a.address, hold("grandchild"), write("deep"))), hold("root"))
	between := b.held("between")
	other := caller.start(a.address, hold("other"))
	caller.wantQueued(other, "busy")
	b.finish(between)
	for _, label := range []string{"grandchild", "root", "other"} {
		a.finish(a.held(label))
	}
	caller.want("read", tree, Frame{Text: "deep"})
	caller.do("read", other)
}

func drainingWorkerLendsItsSlot(w *world) {
	caller, worker := w.connect(w.user("ann", "tab")), w.connect(w.worker())
	worker.do("serve", Frame{Concurrency: 1, Scripted: true})
	call := caller.start(w.pool(), hold("parent"), subcall(child, w.pool(), write("child")))
	parent := worker.held("parent")
	closed := worker.beginDrain(caller, w.pool())
	worker.finish(parent)
	caller.want("read", call, Frame{Text: "child"})
	worker.check("close", worker.wait(closed))
}

func treesHoldEachOthersSlots(w *world) {
	caller, a, b := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")), w.connect(w.agent("b"))
	for _, p := range []*peer{a, b} {
		p.do("serve", Frame{Concurrency: 1, Scripted: true, Resumable: true})
	}
	first := caller.start(a.address, step("a", hold("full")), subcall(child, b.address, write("from b")))
	second := caller.start(b.address, step("b", hold("full")), subcall(child, a.address, write("from a")))
	inA, inB := a.held("full"), b.held("full")
	a.finish(inA)
	b.finish(inB)
	caller.want("read", first, Frame{Text: "a from b"})
	caller.want("read", second, Frame{Text: "b from a"})
	equal(w.T, "the side effects", effects(a, b), "a b")
}

func deadlines(w *world) {
	caller := w.connect(w.user("ann", "tab"))
	request := Frame{To: w.agent("shop").Identity, Text: script(step("browse"))}
	patient := caller.do("call", request)
	request.Text, request.DeadlineMs = script(step("buy")), 200
	caller.wantFailure(caller.do("call", request), "CLIENT_CALL_FAILED", "deadline")

	shop := w.scripted(w.agent("shop"))
	caller.want("read", patient, Frame{Text: "browse "})
	caller.want("read", caller.start(shop.address, step("later")), Frame{Text: "later "})
	equal(w.T, "the side effects", effects(shop), "browse later")
}
