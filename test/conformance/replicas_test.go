//go:build integration

package conformance

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// replica joins the pool with a credential for every specifier of an agent.
func (w *world) replica() Frame { return Frame{Identity: "ag::" + w.ws + "::worker"} }

// service is a replica of a service.
func (w *world) service() Frame { return Frame{Identity: "sv::" + w.ws + "-web"} }

func replicasShareKeys(w *world) {
	caller, bank, first := w.connect(w.user("ann", "tab")), w.scripted(w.agent("bank")), w.connect(w.replica())
	first.do("serve", Frame{Concurrency: 1, Scripted: true})
	charge := subcall(plain, bank.address, step("charge"))
	charge.Key = "order/charge"
	call := caller.do("call", Frame{To: w.pool(), Attempt: 2, Text: script(charge, subcall(child, bank.address, step("book")), hold("charged"))})
	first.held("charged")
	first.crash()

	second := w.connect(w.replica())
	second.do("serve", Frame{Concurrency: 1, Scripted: true})
	second.finish(second.held("charged"))
	caller.want("read", call, Frame{Text: "charge book "})
	equal(w.T, "the side effects", effects(bank), "charge book")
}

func serviceReplicasShareCalls(w *world) {
	one, two, agent := w.connect(w.service()), w.connect(w.service()), w.connect(w.agent("a")).serve()
	for _, endUser := range []string{"", "ann"} {
		request := Frame{To: agent.address, Text: "hello " + endUser, Context: "chat", Key: "k", EndUser: endUser}
		call := one.do("call", request)
		agent.answer(agent.next("call"), "hi")
		two.want("call", request, call)
		two.want("read", two.do("attach", Frame{Task: call.Task, EndUser: endUser}), Frame{Text: "hi"})
		two.want("conversation", Frame{Workspace: w.ws, Context: "chat", EndUser: endUser}, Frame{Texts: []string{"caller:" + request.Text, "agent:hi"}})
		two.reject("attach", Frame{Task: call.Task, EndUser: "bob"}, "ERR_NOT_FOUND")
		if endUser != "" {
			two.reject("attach", Frame{Task: call.Task}, "ERR_NOT_FOUND")
		}
	}
	two.want("conversation", Frame{Workspace: w.ws, Context: "chat", EndUser: "bob"}, Frame{})
}

func callersTakeTurns(w *world) {
	ann, bob, worker := w.connect(w.user("ann", "tab")), w.connect(w.user("bob", "tab")), w.connect(w.worker()).serve()
	for _, text := range numbered("batch", 240) {
		ann.do("call", Frame{To: w.pool(), Text: text})
	}
	worker.finish(worker.next("call"))
	running := worker.next("call")
	call := bob.do("call", Frame{To: w.pool(), Text: "urgent"})
	bob.wantQueued(call, "busy")
	// Each gateway keeps its own order of the callers, so either may give Ann one more turn before Bob's.
	var started []string
	for range 3 {
		worker.finish(running)
		running = worker.next("call")
		started = append(started, running.Text)
	}
	ofAnn := slices.DeleteFunc(started, func(text string) bool { return text == "urgent" })
	equal(w.T, "the next three calls, without Bob's", ofAnn, []string{"batch2 ", "batch3 "})
}

// backlogDelaysNoOtherUser queues 2,000 calls of one user through both gateways, for a pool with a
// worker on each. Another user's call must take one of the next two slots that become free.
func backlogDelaysNoOtherUser(t *testing.T, d *deployment, drivers map[string]*driver) {
	const backlog, atOnce = 2000, 20
	w := newWorld(t, d, drivers, golang)
	windows := []*peer{w.connect(w.user("ann", "tab")), w.connect(w.user("ann", "phone"))}
	workers := []*peer{w.connectAt(drivers[python], 0, w.worker()).serve(), w.connectAt(drivers[typescript], 1, w.worker()).serve()}
	for range backlog / atOnce {
		var results [atOnce]<-chan Frame
		for i := range results {
			results[i] = windows[i%2].submit("call", Frame{To: w.pool(), Text: "batch"})
		}
		for i, result := range results {
			windows[i%2].check("call", windows[i%2].wait(result))
		}
	}
	running := []Frame{workers[0].next("call"), workers[1].next("call")}

	// The first call is made at the gateway of the worker that finishes first, and the second at the other.
	for _, name := range []string{"bob", "eve"} {
		w.connect(w.user(name, "tab")).do("call", Frame{To: w.pool(), Text: name})
		var started []string
		for _, i := range []int{1, 0} {
			workers[i].finish(running[i])
			running[i] = workers[i].next("call")
			started = append(started, running[i].Text)
		}
		slices.Sort(started)
		equal(t, "the next two calls", started, []string{"batch", name})
	}
}

// wantQueued waits until a call is queued for a reason that contains part.
func (p *peer) wantQueued(call Frame, part string) {
	p.t.Helper()
	var task Frame
	defer func() {
		if p.t.Failed() {
			p.t.Logf("the task is %s", show(task))
		}
	}()
	waits.Await(p.t, "the reason "+part, func() bool {
		task = p.do("getTask", call)
		return task.Status == "queued" && strings.Contains(task.QueueReason, part)
	})
}

func floodOfOneCaller(w *world) {
	ann, bob, agent := w.connect(w.user("ann", "tab")), w.connect(w.user("bob", "tab")), w.connect(w.agent("a")).serve()
	mistyped := Frame{To: "tb::" + w.ws + "::mistyped"}
	first, queued := ann.do("call", mistyped), 1
	ann.wantQueued(first, "unknown")
	var burst []<-chan Frame
	for range openCalls - 1 {
		burst = append(burst, ann.submit("call", mistyped))
	}
	for _, call := range burst {
		if ann.wait(call).Code == "" {
			queued++
		}
	}
	for ; ann.wait(ann.submit("call", mistyped)).Code == ""; queued++ {
		if queued > 2*openCalls {
			w.Fatal("the workspace's limit does not hold")
		}
	}
	ann.reject("call", mistyped, "ERR_QUOTA_EXCEEDED")

	call := bob.do("call", Frame{To: agent.address})
	run := agent.next("call")
	printed := w.deployment.operate(w.T, "calls", "cancel", "--workspace", w.ws, "--user", ann.userID(), "--yes")
	if !strings.Contains(printed, fmt.Sprint(queued)) {
		w.Errorf("the command printed %q for %d calls", printed, queued)
	}
	ann.reject("read", first, "CLIENT_CALL_CANCELLED")
	waits.Await(w.T, "the gateway to count the open calls again", func() bool { return ann.wait(ann.submit("call", mistyped)).Code == "" })
	agent.answer(run, "unaffected")
	bob.want("read", call, Frame{Text: "unaffected"})
}
