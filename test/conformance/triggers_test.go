//go:build integration

package conformance

import (
	"regexp"
	"strings"
)

// joinTrigger is the setting for triggeredCalls, which has a gateway and a workspace of its own.
const joinTrigger = "AETHER_TRIGGERS=[{name: orders, from: 'event::shop', call: 'tb::shop::worker', key: subject.2, when_busy: join}]"

func triggeredCalls(w *world) {
	w.ws = "shop"
	sender := w.connect(w.agent("a"))
	owner := w.connectAt(w.drivers[python], 0, Frame{Identity: "sv::trigger::orders"}) // the other drivers connect services only as replicas
	worker := w.listening(w.driver, w.worker())
	send := func(subject, text string) {
		sender.do("send", Frame{To: "event::shop", Subject: subject, Key: "id-" + subject, Text: text})
	}

	// The last read is the handler's last operation, so only the completion stores it.
	send("order.7.new", script(Frame{Op: "trigger"}, Frame{Op: "messages", Kind: "wait"}, step("pack", hold("pack")), Frame{Op: "messages"}))
	send("order.7.paid", "paid")
	packing := worker.held("pack")
	send("order.7.sent", "sent")
	var ids []string // newest first
	waits.Await(w.T, "the three calls", func() bool {
		ids = nil
		for _, row := range strings.Split(strings.TrimSpace(w.deployment.operate(w.T, "tasks", "list", "--workspace", "shop")), "\n")[1:] {
			ids = append(ids, strings.Fields(row)[0])
		}
		return len(ids) == 3
	})
	worker.finish(packing)
	origin := func(call int, subject string) string {
		shown := w.deployment.operate(w.T, "tasks", "show", ids[call], "--output", "json")
		atMS := regexp.MustCompile(`"trigger":{"at_ms":"?(\d{13})`).FindStringSubmatch(shown)
		if atMS == nil {
			w.Fatalf("the call lacks its event's time: %s", shown)
		}
		return "(orders " + sender.address + " " + subject + " id-" + subject + " " + atMS[1] + ")"
	}
	owner.want("read", owner.do("attach", Frame{Task: ids[2]}), Frame{Text: origin(2, "order.7.new") + "[paid" + origin(1, "order.7.paid") + "]pack [sent" + origin(0, "order.7.sent") + "]"})
	for _, id := range ids[:2] {
		equal(w.T, "the status of an event that was read", owner.do("getTask", Frame{Task: id}).Status, "completed")
	}
	retriedEvents(w, owner, worker, send)
}

// retriedEvents lets two events fail after their worker has cached a journal with a read of the state.
func retriedEvents(w *world, owner, worker *peer, send func(subject, text string)) {
	var last Frame
	for _, item := range []string{"a", "b"} {
		send("order.8."+item, script(Frame{Op: "remember", Key: "basket", Text: item, Script: []Frame{{Op: "sleep", DelayMs: 1}, hold(item)}}))
		run := worker.held(item)
		worker.do("finish", Frame{Handle: run.Handle, Outcome: "drop", Reason: "the database is down"})
		last = Frame{Task: run.Task}
	}
	waits.Await(w.T, "the failure", func() bool { return owner.do("getTask", last).Status == "failed" })
	equal(w.T, "the calls that start again", strings.Count(w.deployment.operate(w.T, "calls", "retry", "--workspace", "shop", "--yes"), "starts again"), 2)
	worker.finish(worker.held("a"))
	worker.finish(worker.held("b"))
	waits.Await(w.T, "the retries", func() bool { return owner.do("getTask", last).Status == "completed" })
	equal(w.T, "the basket has both items", strings.Contains(w.deployment.operate(w.T, "tasks", "show", last.Task), "OUTPUT\nab\n"), true)
}

func stateAfterAWait(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.scripted(w.agent("a"))
	say := func(actions ...Frame) Frame {
		return caller.do("call", Frame{To: agent.address, Context: "c", Text: script(actions...)})
	}
	first := say(Frame{Op: "remember", Key: "opened"}, Frame{Op: "ask", Text: "Sure?"}, addItem("a"))
	caller.question(first, "Sure?")
	caller.want("read", say(addItem("b")), Frame{Text: "b"})
	caller.do("answer", reply(first, 0, "ok"))
	caller.do("read", first)
	caller.want("read", say(addItem("c")), Frame{Text: "bac"})
}

func exclusiveCalls(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.scripted(w.agent("a"))
	add := func(item string) Frame { return Frame{Op: "remember", Key: "basket", Text: item} }
	first := caller.do("call", Frame{To: agent.address, Context: "c", WhenBusy: "exclusive", Text: script(Frame{Op: "ask", Text: "Sure?"}, add("a"))})
	caller.question(first, "Sure?")
	second := caller.do("call", Frame{To: agent.address, Context: "c", Text: script(add("b"))})
	caller.do("answer", reply(first, 0, "ok"))
	caller.want("read", second, Frame{Text: "ab"})
}
