//go:build integration

package conformance

import (
	"fmt"
	"strings"
)

func resumeAfterACrash(w *world) {
	caller, old := w.connect(w.user("ann", "tab")), w.scripted(w.agent("a"))
	var actions []Frame
	var names []string
	for i := range 10 {
		names = append(names, fmt.Sprint("model", i+1))
		actions = append(actions, step(names[i]))
	}
	actions[9].Script = []Frame{write("thinking "), hold("tenth")}
	call := caller.start(old.address, actions...)
	answer := caller.submit("read", call)
	old.held("tenth")
	caller.awaitOutput("thinking")
	old.crash()

	next := w.scripted(w.agent("a"))
	next.finish(next.held("tenth"))
	equal(w.T, "the answer", caller.wait(answer), Frame{Text: strings.Join(names[:9], " ") + " thinking model10 "})
	equal(w.T, "the resets", caller.resets(), 1)
	equal(w.T, "the side effects", effects(old, next), strings.Join(names, " ")+" model10")
	equal(w.T, "the step's key", next.next("effect").Key, old.all("effect")[9].Key)
	equal(w.T, "the attempt", next.next("run").Attempt, 1)
}

func deployAndSleep(w *world) {
	caller, old := w.connect(w.user("ann", "tab")), w.connect(w.replica())
	old.do("serve", Frame{Concurrency: 1, Scripted: true, Resumable: true})
	call := caller.start(w.pool(), write("start "), step("draft", hold("draft")), step("review"), Frame{Op: "sleep", DelayMs: 100}, step("mail"))
	drafting := old.held("draft")
	closed := old.beginDrain(caller, w.pool())
	old.finish(drafting)
	old.check("close", old.wait(closed))
	equal(w.T, "the side effects of the old version", effects(old), "draft")

	next := w.scripted(w.replica())
	caller.want("read", call, Frame{Text: "start draft review mail "})
	equal(w.T, "the resets", caller.resets(), 0)
	equal(w.T, "the side effects of the new version", effects(next), "review mail")
	run := next.next("run")
	equal(w.T, "the runs of the new version", next.all("run"), []Frame{run, run})
	equal(w.T, "the attempt", run.Attempt, 1)
}

func failedSteps(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.scripted(w.agent("a"))
	call := caller.do("call", Frame{To: agent.address, Attempt: 2, Text: script(step("charge"), step("mail", write("to all "), hold("mail")), write("."))})
	agent.do("finish", Frame{Handle: agent.held("mail").Handle, Outcome: "fail", Reason: "the server is down"})
	agent.finish(agent.held("mail"))
	caller.want("read", call, Frame{Text: "charge to all mail ."})
	equal(w.T, "the side effects", effects(agent), "charge mail mail")
}

func approvals(w *world) {
	ann, boss, agent := w.connect(w.user("ann", "tab")), w.connect(w.user("boss", "tab")), w.scripted(w.agent("a"))
	approval := Frame{Op: "ask", Text: "Pay?", Data: `{"eur":5}`, Texts: []string{"yes", "no"}, Approvers: []string{boss.userID()}}
	call := ann.start(agent.address, approval, step("pay"))
	ann.question(call, "Pay?")
	ann.reject("answer", reply(call, 0, "yes"), "ERR_PERMISSION_DENIED")
	boss.reject("attach", call, "ERR_NOT_FOUND")
	boss.reject("questions", Frame{Text: "maybe"}, "ERR_INVALID_ARGUMENT")
	equal(w.T, "the side effects before the approval", effects(agent), "")

	boss.want("questions", Frame{Text: "yes"}, Frame{Texts: []string{`Pay?|{"eur":5}|yes,no`}})
	ann.want("read", call, Frame{Text: "yespay "})
	boss.want("questions", Frame{}, Frame{})
}
