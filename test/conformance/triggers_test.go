package conformance

import "strings"

// joinTrigger is the setting for triggeredCalls, which has a gateway and a workspace of its own.
const joinTrigger = "AETHER_TRIGGERS=[{name: orders, from: 'event::shop', call: 'tb::shop::worker', key: subject.2, when_busy: join}]"

func triggeredCalls(w *world) {
	w.ws = "shop"
	sender := w.connect(w.agent("a"))
	owner := w.connectAt(w.drivers[python], 0, Frame{Identity: "sv::trigger::orders"}) // the other drivers connect services only as replicas
	worker := w.listening(w.driver, w.worker())
	send := func(subject, text string) { sender.do("send", Frame{To: "event::shop", Subject: subject, Text: text}) }
	origin := func(subject string) string { return "(orders " + sender.address + " " + subject + ")" }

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
	owner.want("read", owner.do("attach", Frame{Task: ids[2]}), Frame{Text: origin("order.7.new") + "[paid" + origin("order.7.paid") + "]pack [sent" + origin("order.7.sent") + "]"})
	for _, id := range ids[:2] {
		equal(w.T, "the status of an event that was read", owner.do("getTask", Frame{Task: id}).Status, "completed")
	}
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
