//go:build integration

package conformance

import (
	"fmt"
	"strings"
	"time"
)

var listSchedules = Frame{Op: "schedules"}

func remind(name, text string, at time.Time) Frame {
	return Frame{Op: "schedule", Name: name, Text: text, StartAtMs: at.UnixMilli()}
}

func unschedule(name string) Frame { return Frame{Op: "unschedule", Name: name} }

// chat calls a scripted handler in a conversation.
func (p *peer) chat(to string, actions ...Frame) Frame {
	p.t.Helper()
	return p.do("call", Frame{To: to, Context: "chat", Text: script(actions...)})
}

func schedulesSurviveCrashes(w *world) {
	caller, worker := w.connect(w.user("ann", "tab")), w.oneSlotScripts(w.driver, w.replica())
	replay := func(label string, next *driver) {
		worker.crash()
		worker = w.oneSlotScripts(next, w.replica())
		worker.finish(worker.held(label))
	}
	crashAt := func(label string, next *driver) {
		worker.held(label)
		replay(label, next)
	}
	at := time.Now().Add(time.Hour)
	once := func(text string) string { return fmt.Sprintf("(%s %d   chat)", text, at.UnixMilli()) }

	// Each method is a step, so a replay neither restores the removed schedule nor changes a result. Go replays the last turn.
	var actions []Frame
	for i, action := range []Frame{remind("tea", "first", at), listSchedules, unschedule("tea"), unschedule("tea")} {
		actions = append(actions, step(fmt.Sprint(i), hold(fmt.Sprint(i))), action)
	}
	call := caller.chat(w.pool(), append(actions, step("end", hold("end")), listSchedules, unschedule("tea"))...)
	for i := range 4 {
		crashAt(fmt.Sprint(i), w.driver)
	}
	// Another chat uses the name meanwhile. A replay that sent its requests again would replace and remove that schedule.
	worker.held("end")
	neighbour, second := w.oneSlotScripts(w.driver, w.replica()), fmt.Sprintf("(second %d   other)", at.UnixMilli())
	caller.want("read", caller.do("call", Frame{To: w.pool(), Context: "other", Text: script(remind("tea", "second", at))}), Frame{Text: second})
	neighbour.crash()
	replay("end", w.drivers[golang])
	caller.want("read", call, Frame{Text: "0 " + once("first") + "1 [" + once("first") + "]2 true3 falseend [" + second + "]true"})
	worker.crash()

	// A step is repeated as a whole, here by Go, which must derive the same keys.
	worker = w.oneSlotScripts(w.driver, w.replica())
	caller.want("read", caller.chat(w.pool(), remind("old", "old", at)), Frame{Text: once("old")})
	call = caller.chat(w.pool(), step("tool", remind("", "twin", at), remind("", "twin", at), unschedule("old"), listSchedules, hold("tool")))
	crashAt("tool", w.drivers[golang])
	twins := once("twin") + once("twin")
	caller.want("read", call, Frame{Text: twins + "false[" + twins + "]tool "})
	worker.crash()

	// The gateway has stored the schedule, but the worker dies without the response.
	worker = w.oneSlotScripts(w.driver, w.replica())
	call = caller.chat(w.pool(), hold("setting"), remind("", "unconfirmed", at), listSchedules)
	setting := worker.held("setting")
	for _, proxy := range worker.proxies {
		proxy.HoldDownFrom(at.UTC().Format("2006-01-02T15:04:05"))
	}
	worker.finish(setting)
	waits.Await(w.T, "the third schedule", func() bool {
		return strings.Count(w.deployment.operate(w.T, "schedules", "list", "--workspace", w.ws), w.pool()+"::") == 3
	})
	worker.crash()
	worker = w.oneSlotScripts(w.driver, w.replica())
	worker.finish(worker.held("setting"))
	caller.want("read", call, Frame{Text: once("unconfirmed") + "[" + twins + once("unconfirmed") + "]"})
}

func refusedSchedules(w *world) {
	caller, worker := w.connect(w.user("ann", "tab")), w.oneSlotScripts(w.driver, w.agent("a"))
	past, far := remind("", "past", time.Now().Add(-time.Hour)), remind("", "far", time.Now().AddDate(1, 0, 2))
	call := caller.chat(worker.address, past, far, step("tool", past), unschedule(""), Frame{Op: "ask", Text: "Go on?"}, listSchedules)
	caller.question(call, "Go on?")
	caller.do("answer", reply(call, 0, "ok"))
	const invalid = "ERR_INVALID_ARGUMENT"
	caller.want("read", call, Frame{Text: invalid + invalid + invalid + "tool " + invalid + "ok[]"})
	caller.want("read", caller.start(worker.address, listSchedules), Frame{Text: "ERR_PERMISSION_DENIED"})

	cron := Frame{Op: "schedule", Text: "news", Kind: "0 9 * * FRI", Subject: "Europe/Berlin"}
	withoutZone := Frame{Op: "schedule", Text: "news", Kind: cron.Kind}
	caller.want("read", caller.chat(worker.address, withoutZone), Frame{Text: invalid})
	if got := caller.do("read", caller.chat(worker.address, cron)).Text; !strings.HasSuffix(got, "00000 0 9 * * FRI Europe/Berlin chat)") {
		w.Errorf("the schedule is %s", got)
	}
}
