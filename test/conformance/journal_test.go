//go:build integration

package conformance

import "slices"

// These scenarios interrupt a handler, or deploy another version of it, at a point where a replay could guess.

func block(actions ...Frame) Frame { return Frame{Op: "block", Script: actions} }
func ask(text string) Frame        { return Frame{Op: "ask", Text: text} }

// silent is a step whose result is not written.
func silent(name string, actions ...Frame) Frame {
	return Frame{Op: "step", Name: name, Script: actions}
}

func try(action Frame, fallback ...Frame) Frame {
	return Frame{Op: "try", Script: []Frame{action}, Next: fallback}
}

// stage returns a user and an agent that serves scripts.
func (w *world) stage() (caller, agent *peer) {
	w.Helper()
	return w.connect(w.user("ann", "tab")), w.scripted(w.agent("a"))
}

// deploy starts a replica whose scripts have a text in place of {version}.
func (w *world) deploy(version string) *peer {
	w.Helper()
	p := w.connect(w.replica())
	p.do("serve", Frame{Concurrency: 16, Scripted: true, Resumable: true, Text: version})
	return p
}

// replyAt expects a question, and replies to it.
func (p *peer) replyAt(call Frame, question, text string) {
	p.t.Helper()
	p.do("answer", reply(call, p.question(call, question), text))
}

func (p *peer) failHold(label string) {
	p.t.Helper()
	p.do("finish", Frame{Handle: p.held(label).Handle, Outcome: "fail", Reason: "it is down"})
}

func (p *peer) awaitEffect(name string) {
	p.t.Helper()
	waits.Await(p.t, "the step "+name, func() bool { return p.timesRun(name) > 0 })
}

func (p *peer) timesRun(step string) int {
	return len(slices.DeleteFunc(slices.Clone(p.all("effect")), func(e Frame) bool { return e.Name != step }))
}

func equalQuestions(w *world) {
	caller, agent := w.stage()
	tool := func(action string, check ...Frame) Frame {
		approval := Frame{Op: "ask", Text: "Go ahead?", Next: []Frame{silent(action)}}
		return block(silent("check "+action, check...), Frame{Op: "lock", Script: []Frame{write(" " + action + ": "), approval}})
	}
	call := caller.start(agent.address, Frame{Op: "all", Script: []Frame{tool("drop", hold("slow")), tool("read")}})
	reading := caller.submit("read", call)
	caller.awaitOutput("read:")
	agent.finish(agent.held("slow"))
	caller.wait(reading)
	caller.replyAt(call, "Go ahead?", "yes")
	caller.replyAt(call, "Go ahead?", "no")
	caller.want("read", call, Frame{Text: " read: yes drop: no"})
	equal(w.T, "the runs of read and drop", []int{agent.timesRun("read"), agent.timesRun("drop")}, []int{1, 0})
}

func raceKeepsItsWinner(w *world) {
	caller, agent := w.stage()
	offers := []Frame{silent("costly", hold("costly")), silent("quick", hold("quick"))}
	call := caller.start(agent.address, Frame{Op: "first", Script: offers, Next: []Frame{silent("book"), {Op: "sleep", DelayMs: 1}}})
	holds := map[string]Frame{}
	for range offers {
		held := agent.next("hold")
		holds[held.Text] = held
	}
	agent.finish(holds["quick"])
	agent.awaitEffect("book")
	agent.finish(holds["costly"])
	caller.want("read", call, Frame{Text: "quick"})
	equal(w.T, "the number of side effects", len(agent.all("effect")), 3)
}

func timeoutStays(w *world) {
	caller, agent := w.stage()
	stock := w.scripted(w.agent("stock"))
	order := subcall(child, stock.address, hold("stock"))
	order.DelayMs = 50
	call := caller.start(agent.address, Frame{Op: "try", Kind: "quiet", Script: []Frame{order, step("ship")}, Next: []Frame{step("refund")}}, ask("More?"))
	caller.question(call, "More?")
	stock.finish(stock.held("stock"))
	stock.do("close", Frame{})
	caller.replyAt(call, "More?", "no")
	caller.want("read", call, Frame{Text: "refund no"})
	equal(w.T, "the side effects", effects(agent), "refund")
}

func rejectedChild(w *world) {
	caller, agent := w.stage()
	shop := w.scripted(w.agent("shop"))
	first, order := subcall(detached, shop.address, hold("first")), subcall(child, shop.address, step("order"))
	first.Context, order.Context = "busy", "busy"
	impatient := order
	impatient.WhenBusy = "reject"
	call := caller.start(agent.address, first, try(impatient, silent("note")), order, ask("More?"))
	agent.awaitEffect("note")
	shop.finish(shop.held("first"))
	caller.replyAt(call, "More?", "no")
	caller.want("read", call, Frame{Text: "ERR_CONVERSATION_BUSY order no"})
	equal(w.T, "the side effects of the children", effects(shop), "order")
}

func changedGreeting(w *world) {
	caller, old := w.connect(w.user("ann", "tab")), w.deploy("One moment please. ")
	verdict := write(". Do not pay this invoice.")
	keyed := caller.start(w.pool(), write("{version}"), Frame{Op: "ask", Text: "Read it?", Key: "read"}, verdict)
	unkeyed := caller.start(w.pool(), write("{version}"), ask("Read it?"), verdict)
	caller.question(keyed, "Read it?")
	caller.question(unkeyed, "Read it?")
	old.do("close", Frame{})

	w.deploy("One moment. ")
	caller.do("answer", reply(keyed, 0, "old"))
	caller.do("answer", reply(unkeyed, 0, "old"))
	caller.want("read", keyed, Frame{Text: "One moment. old. Do not pay this invoice."})
	caller.replyAt(unkeyed, "Read it?", "new")
	caller.want("read", unkeyed, Frame{Text: "One moment. new. Do not pay this invoice."})
}

func handledFailure(w *world) {
	caller, agent := w.stage()
	call := caller.do("call", Frame{To: agent.address, Attempt: 3, Text: script(try(step("card", hold("card")), step("wallet")), step("mail", hold("mail")))})
	agent.failHold("card")
	agent.failHold("mail")
	agent.finish(agent.held("mail"))
	caller.want("read", call, Frame{Text: "wallet CLIENT_STEP_FAILED mail "})
	equal(w.T, "the side effects", effects(agent), "card wallet mail mail")
}

// The user replies while the call is awake, and the handler abandons the question before it can get the reply.
func replyBeforeAFailure(w *world) {
	caller, agent := w.stage()
	stock := w.scripted(w.agent("stock"))
	check := block(subcall(child, stock.address, hold("stock")), silent("check", hold("check")))
	call := caller.do("call", Frame{To: agent.address, Attempt: 2, Text: script(Frame{Op: "first", Script: []Frame{ask("Go?"), check}})})
	question := caller.question(call, "Go?")
	stock.finish(stock.held("stock"))
	checking := agent.held("check")
	caller.do("answer", reply(call, question, "yes"))
	agent.do("finish", Frame{Handle: checking.Handle, Outcome: "fail", Reason: "it is down"})
	caller.want("read", call, Frame{Text: "yes0"}) // the reply, and the name of the branch that has won
}

func unstorableResult(w *world) {
	caller, agent := w.stage()
	call := caller.do("call", Frame{To: agent.address, Attempt: 3, Text: script(Frame{Op: "step", Name: "charge", Kind: "unstorable"})})
	caller.wantFailure(call, "CLIENT_CALL_FAILED", map[string]string{golang: "chan int", typescript: "BigInt"}[w.driver.program.sdk])
	equal(w.T, "the side effects", effects(agent), "charge")
	equal(w.T, "the runs", len(agent.all("run")), 1)
}

func typedResult(w *world) {
	caller, agent := w.stage()
	call := caller.start(agent.address, Frame{Op: "step", Name: "charge", Kind: "date", Text: "2031-05-06T07:08:09Z"}, ask("More?"))
	caller.replyAt(call, "More?", " no")
	caller.want("read", call, Frame{Text: "2031 no"})
	equal(w.T, "the side effects", effects(agent), "charge")
}

func stepRetryAfter(w *world) {
	caller, agent := w.stage()
	call := caller.start(agent.address, step("draft"), step("model", hold("model")))
	agent.do("finish", Frame{Handle: agent.held("model").Handle, DelayMs: 10, Reason: "too many requests"})
	agent.finish(agent.held("model"))
	caller.want("read", call, Frame{Text: "draft model "})
	equal(w.T, "the side effects", effects(agent), "draft model model")
}

func varyingSleeps(w *world) {
	const day = 24 * 3600 * 1000
	caller, agent := w.stage()
	random := Frame{Op: "sleep", Kind: "random", DelayMs: 100}
	call := caller.start(agent.address, random, random, random, Frame{Op: "sleep", DelayMs: -5}, step("awake"), Frame{Op: "sleep", DelayMs: 31 * day})
	agent.awaitEffect("awake")
	waits.Await(w.T, "the long sleep", func() bool { return caller.do("getTask", call).Status == "hibernated" })
	if runs := len(agent.all("run")); runs > 5 {
		w.Errorf("four sleeps took %d runs", runs)
	}
}

// The short sleep ends while seven that began before it go on.
func concurrentSleeps(w *world) {
	caller, agent := w.stage()
	branches := append(slices.Repeat([]Frame{{Op: "sleep", DelayMs: 3_600_000}}, 7), block(Frame{Op: "sleep", DelayMs: 10}, step("awake")))
	caller.start(agent.address, Frame{Op: "all", Script: branches})
	agent.awaitEffect("awake")
}

func stateOfAFailedStep(w *world) {
	caller, agent := w.stage()
	remember := Frame{Op: "remember", Key: "items", Text: "x"}
	call := caller.do("call", Frame{To: agent.address, Attempt: 2, Text: script(remember, write(" "), silent("add", remember, hold("add")))})
	agent.failHold("add")
	agent.finish(agent.held("add"))
	caller.want("read", call, Frame{Text: "x xx"})
}

func rewordedChild(w *world) {
	caller, old, writer := w.connect(w.user("ann", "tab")), w.deploy("old"), w.scripted(w.agent("writer"))
	draft := subcall(child, writer.address, step("{version}"))
	draft.Key = "draft"
	call := caller.start(w.pool(), draft, ask("Send it?"))
	caller.question(call, "Send it?")
	old.do("close", Frame{})

	w.deploy("new")
	caller.replyAt(call, "Send it?", "yes")
	caller.want("read", call, Frame{Text: "old yes"})
	equal(w.T, "the side effects of the children", effects(writer), "old")
}

// The SDK under test begins the call. Each SDK gets one reply, and dies in a step that the next one repeats.
func oneCallInThreeSDKs(w *world) {
	caller, helper := w.connect(w.user("ann", "tab")), w.scripted(w.agent("helper"))
	const question = "Pay <5 €> & 🎁?"
	var actions []Frame
	for _, name := range []string{"ä", "b", "c"} {
		actions = append(actions,
			subcall(relayed, helper.address, step("help")), Frame{Op: "remember", Key: "rounds", Text: "x"}, Frame{Op: "sleep", DelayMs: 1},
			Frame{Op: "ask", Text: question, Data: `{"to":"Zoë","eur":[5,0.5]}`, Texts: []string{"yes", "no"}}, step(name, write("-"), hold("pay")),
		)
	}
	worker := w.scripted(w.agent("a"))
	call := caller.start(worker.address, actions...)
	first := slices.Index(sdks, w.driver.program.sdk)
	for i, text := range []string{"yes", "no", "yes"} {
		caller.replyAt(call, question, text)
		worker.held("pay")
		interrupted := worker.next("effect")
		worker.crash()
		worker = w.connectAt(w.drivers[sdks[(first+i+1)%len(sdks)]], 0, w.agent("a")).serveScripts()
		equal(w.T, "the step and its key", worker.next("effect"), interrupted)
		worker.finish(worker.held("pay"))
	}
	caller.want("read", call, Frame{Text: "help xyes-ä help xxno-b help xxxyes-c "})
	equal(w.T, "the side effects of the children", effects(helper), "help help help")
}

func rejectedQuestion(w *world) {
	caller, agent := w.stage()
	call := caller.start(agent.address, write("start "), try(Frame{Op: "ask", Text: "Refund?", Approvers: []string{"no::user"}}, step("escalate")), ask("More?"))
	caller.replyAt(call, "More?", "no")
	caller.want("read", call, Frame{Text: "start escalate ERR_INVALID_ARGUMENT no"})
}

func failureType(w *world) {
	caller, agent := w.stage()
	call := caller.start(agent.address, try(step("card", hold("card"))), ask("More?"))
	agent.failHold("card")
	caller.replyAt(call, "More?", "no")
	first := agent.next("caught")
	equal(w.T, "the failure's type", first.Kind, map[string]string{golang: "*errors.errorString", typescript: "Error"}[w.driver.program.sdk])
	equal(w.T, "the failure in the replay", agent.next("caught"), first)
}

func largeState(w *world) {
	caller, agent := w.stage()
	outside, inside := Frame{Op: "fill", Key: "a", Number: 1_200_000}, Frame{Op: "fill", Key: "b", Number: 2_200_000}
	call := caller.start(agent.address, outside, silent("fill", inside), Frame{Op: "measure", Key: "a"}, ask("More?"), Frame{Op: "measure", Key: "b"})
	caller.replyAt(call, "More?", " and ")
	caller.want("read", call, Frame{Text: "1200000 and 2200000"})
}
