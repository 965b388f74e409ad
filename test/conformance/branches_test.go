//go:build integration

package conformance

import "time"

// In these scenarios, the branches of one handler share a key of the state. Python has them in its own suite.

func addItem(item string) Frame    { return Frame{Op: "remember", Key: "items", Text: item} }
func all(branches ...Frame) Frame  { return Frame{Op: "all", Script: branches} }
func locked(action ...Frame) Frame { return Frame{Op: "lock", Script: action} }

// serveVersionZero begins calls in which a running step may share a key, as 1.0.0 did without strict.
func (p *peer) serveVersionZero() *peer {
	p.t.Helper()
	p.do("serve", Frame{Concurrency: 16, Scripted: true, Resumable: true, VersionZero: true})
	return p
}

// A step adds an item and goes on. Another step or the handler adds one more, and then the first step runs again
// in the other SDK.
func sharedStateKey(w *world) {
	other := map[string]string{golang: typescript, typescript: golang}
	caller := w.connect(w.user("ann", "tab"))
	for name, second := range map[string]Frame{"step": silent("second", addItem("b")), "handler": addItem("b")} {
		agent := w.connect(w.agent(name)).serveVersionZero()
		others := block(silent("gate", hold("gate")), second, silent("last", hold("last")))
		call := caller.start(agent.address, all(silent("first", addItem("a"), hold("first")), others), write(" "), addItem("c"))
		agent.finish(agent.heldAll(2)["gate"])
		agent.held("last")
		agent.crash()

		agent = w.connectAt(w.drivers[other[agent.driver.program.sdk]], 0, w.agent(name)).serveScripts()
		for _, held := range agent.heldAll(2) {
			agent.finish(held)
		}
		caller.want("read", call, Frame{Text: "aba abc"}) // "ab" of the second, and "a" of the first
	}
}

// The worker dies between the handler's read of a running step's item and its change.
func crashBeforeASharedChange(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")).serveVersionZero()
	second := addItem("b")
	second.Script = []Frame{silent("price", hold("price"))}
	first := silent("first", hold("start"), addItem("a"), hold("first"))
	call := caller.start(agent.address, all(first, block(silent("gate", hold("gate")), second, step("added"))), addItem("c"))
	holds := agent.heldAll(2)
	agent.finish(holds["start"])
	agent.held("first")
	agent.finish(holds["gate"])
	agent.held("price")
	agent.crash()

	agent = w.scripted(w.agent("a"))
	holds = agent.heldAll(2)
	agent.finish(holds["price"])
	reading := caller.submit("read", call)
	caller.awaitOutput("added")
	agent.finish(holds["start"])
	agent.finish(agent.held("first"))
	equal(w.T, "the answer", caller.wait(reading), Frame{Text: "abadded aabc"})
}

// The question is overdue, so the SDK holds back new work. A step needs the lock of a branch that uses the state.
func workBesideAQuestion(w *world) {
	const patience = 5 * time.Second
	caller, agent := w.stage()
	waiting := silent("waiting", hold("waiting"), locked(addItem("a")))
	work := block(all(waiting, locked(silent("holding", hold("holding")), addItem("b"))), step("last"))
	work.Name = "work"
	call := caller.start(agent.address, Frame{Op: "first", Script: []Frame{ask("Abort?"), work}})
	holds := agent.heldAll(2)
	<-time.After(patience + time.Second)
	agent.finish(holds["waiting"])
	agent.finish(holds["holding"])

	waits.Await(w.T, "the end of the call", func() bool { return caller.do("getTask", call).Status == "completed" })
	caller.want("read", call, Frame{Text: "bbalast work"})
}
