//go:build integration

package conformance

import (
	"fmt"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
)

var hidingErrors = []string{"AETHER_TASKS_HIDE_ERRORS=true", "AETHER_RETRY_MAX_ATTEMPTS=1"}

// ending is a way in which a handler fails.
type ending struct {
	Frame
	// chosen means that the user must read the reason. These endings are the controls.
	chosen bool
}

var endings = map[string]ending{
	"exception":   {Frame: Frame{Outcome: "fail"}},
	"panic":       {Frame: Frame{Outcome: "panic"}},
	"retryAfter":  {Frame: Frame{DelayMs: 1}},
	"wrappedDrop": {Frame: Frame{Outcome: "wrappedDrop"}},
	"drop":        {Frame: Frame{Outcome: "drop"}, chosen: true},
	"deadLetter":  {Frame: Frame{Outcome: "deadLetter"}, chosen: true},
	"nack":        {Frame: Frame{Outcome: "nack"}, chosen: true},
}

// apply ends the next run of a kind of handler.
func (e ending) apply(p *peer, event string) {
	e.Handle = p.next(event).Handle
	if e.Outcome == "nack" {
		p.do("nack", e.Frame)
	}
	p.do("finish", e.Frame)
}

// handlerKind makes a handler fail at a user's request, and lets the user ask for all that she can learn of it.
type handlerKind struct {
	fail func(u *witness, id string, e ending)
	// skips lists the endings that do not apply to this kind of handler.
	skips string
}

func messageHandler(receiver *peer, to string, isRequest bool) handlerKind {
	return handlerKind{fail: func(u *witness, id string, e ending) {
		options := []client.SendOption{client.WithMessageID(id), client.WithFirst(time.Hour)}
		ended := make(chan Frame, 1)
		go func() {
			defer close(ended)
			if isRequest {
				_, _ = u.Request(u.w.Context(), to, []byte("hold"), options...)
				return
			}
			for range 2 { // the duplicate asks for the outcome again
				_, _ = u.Send(u.w.Context(), to, []byte("hold"), options...)
			}
		}()
		e.apply(receiver, "message")
		receiver.wait(ended)
		u.await("STATUS_NACKED", id)
		if !strings.HasPrefix(to, "ga::") && e.Outcome != "drop" && e.Outcome != "wrappedDrop" {
			equal(u.w.T, "the notice has the reason of "+id, strings.Contains(u.await("dead_letter:", id), e.Reason), e.chosen)
		}
		u.askAboutMessage(id)
	}}
}

func taskHandler(worker *peer) handlerKind {
	return handlerKind{skips: "nack", fail: func(u *witness, _ string, e ending) {
		task, err := u.CreateTask(u.w.Context(), client.TaskSpec{For: worker.address, Attempts: 1})
		u.check(err)
		e.apply(worker, "task")
		u.askAboutTask(task)
	}}
}

// callHandler calls an address with a script, whose action "hold" fails in the worker.
func callHandler(worker *peer, to, skips string, actions ...Frame) handlerKind {
	return handlerKind{skips: "nack " + skips, fail: func(u *witness, id string, e ending) {
		answer, err := u.Call(u.w.Context(), to, script(actions...), client.InConversation(id), client.WithCallAttempts(1))
		u.check(err)
		e.apply(worker, "hold")
		u.askAboutTask(answer.ID)
		u.get("/calls/" + answer.ID)
		_, _, err = u.Conversation(u.w.Context(), client.ConversationFilter{ContextID: id})
		u.check(err)
		_ = answer.Cancel(u.w.Context()) // it ends the events of a held call
		u.get("/calls/" + answer.ID + "/events")
		u.get("/conversations/" + id)
	}}
}

// exceptionsStayHidden combines each kind of handler with each ending.
func exceptionsStayHidden(w *world) {
	agent, member := w.connect(withTaskHandler(w.agent("a"))).serveScripts(), w.connect(w.worker())
	holding := w.connect(Frame{Identity: "ta::" + w.ws + "::holding"}).serveRelease(Frame{OnError: "hold"})
	failingStep, newTurn := step("charge", hold("")), Frame{Op: "sleep", DelayMs: 1}
	replayedStep := Frame{Op: "cleanUp", Script: []Frame{failingStep}, Next: []Frame{newTurn}}
	kinds := map[string]handlerKind{
		"message":      messageHandler(agent, agent.address, false),
		"request":      messageHandler(agent, agent.address, true),
		"broadcast":    messageHandler(agent, "ga::"+w.ws, false),
		"job":          messageHandler(member, w.pool(), false),
		"task":         taskHandler(agent),
		"call":         callHandler(agent, agent.address, "", hold("")),
		"step":         callHandler(agent, agent.address, "retryAfter", failingStep),
		"replayedStep": callHandler(agent, agent.address, "retryAfter panic", replayedStep),
		"child":        callHandler(agent, agent.address, "drop deadLetter", subcall(relayed, agent.address, hold(""))),
		"heldCall":     callHandler(holding, "tb::"+w.ws+"::holding", "panic", newTurn, hold("")), // a panic in a log fails the suite
	}
	for kindName, kind := range kinds {
		for name, e := range endings {
			if strings.Contains(kind.skips, name) {
				continue
			}
			id := kindName + "-" + name
			e.Reason = fmt.Sprintf("password=%s.", id)
			user := w.witness(id)
			kind.fail(user, id, e)
			if record := user.find(e.Reason); (record != "") != e.chosen {
				w.Errorf("%s: the reason is chosen: %t, and the user finds it in %q", id, e.chosen, record)
			}
		}
	}
	if list := w.deployment.operate(w.T, "dead-letters", "list", "-o", "json"); !strings.Contains(list, "password=job-exception") {
		w.Errorf("the operator does not read the exception: %s", list)
	}
}
