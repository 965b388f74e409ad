//go:build integration

package conformance

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
)

// member is a client with a process of its own, which the test kills.
type member struct {
	*peer
	world   *world
	program program
	options Frame
	serves  bool
	lives   []*peer
}

// spawn starts the member's next process. Successive ones begin at alternating gateways.
func (m *member) spawn() {
	m.peer = m.world.connectAt(m.program.start(m.world.T), len(m.lives)%2, m.options)
	if m.lives = append(m.lives, m.peer); m.serves {
		m.serveScripts()
	}
}

func (m *member) killAndRespawn() {
	m.driver.Kill()
	m.spawn()
}

// interrupt kills the member inside a step, and returns the step's next run.
func (m *member) interrupt(step string) Frame {
	m.held(step)
	m.killAndRespawn()
	return m.held(step)
}

// treeSurvivesKills runs a tree three deep, whose agents use the given SDKs. The deepest one asks for
// an approval. Every agent, the caller and each gateway get SIGKILL.
func treeSurvivesKills(t *testing.T, d *deployment, drivers map[string]*driver, languages [3]string) {
	w := newWorld(t, d, drivers, golang)
	join := func(sdk string, options Frame, serves bool) *member {
		m := &member{world: w, program: drivers[sdk].program, options: options, serves: serves}
		m.spawn()
		return m
	}
	planner, researcher, mailer := join(languages[0], w.agent("planner"), true), join(languages[1], w.agent("researcher"), true), join(languages[2], w.agent("mailer"), true)
	caller := join(golang, w.user("ann", "tab"), false)
	killGateway := func(i int) {
		g := d.gateways[i%len(d.gateways)]
		g.Kill()
		g.Env = append(g.Env, fmt.Sprint("AETHER_INSTANCE_ID=", w.ws, "-", i)) // with the old id it would wait for that one's lease
		testgateway.StartAll(t, g)
	}
	slow := func(name string) Frame { return step(name, write("("+name+")"), hold(name)) }
	approval := Frame{Op: "ask", Text: "Mail all customers?", Texts: []string{"yes", "no"}, Approvers: []string{caller.userID()}}
	request := script(write("1 "), step("plan"),
		subcall(relayed, researcher.address, write("2 "), step("search"),
			subcall(relayed, mailer.address, write("3 "), slow("draft"), approval, step("mail"), slow("log"), write("3. ")),
			slow("summarise"), write("2. ")),
		slow("report"), write("1."))
	const want = "1 plan 2 search 3 (draft)draft yesmail (log)log 3. (summarise)summarise 2. (report)report 1."

	call := caller.do("call", Frame{To: planner.address, Text: request, Context: "campaign"})
	answer := caller.submit("read", call)
	caller.awaitOutput("(draft)") // this text has to be withdrawn on all three levels
	drafting := mailer.interrupt("draft")
	researcher.killAndRespawn()
	planner.killAndRespawn()
	killGateway(0)
	mailer.finish(drafting)
	equal(t, "the question", caller.wait(answer), Frame{Code: "CLIENT_NEEDS_INPUT", Reason: approval.Text})

	caller.killAndRespawn()
	killGateway(1)
	caller.want("questions", Frame{Text: "yes"}, Frame{Texts: []string{approval.Text + "||yes,no"}})
	answer = caller.submit("read", caller.do("attach", call))
	for _, next := range []struct {
		*member
		step string
	}{{mailer, "log"}, {researcher, "summarise"}, {planner, "report"}} {
		caller.awaitOutput("(" + next.step + ")")
		again := next.interrupt(next.step)
		next.finish(again)
	}

	equal(t, "the answer", caller.wait(answer), Frame{Text: want})
	equal(t, "the planner's side effects", effects(planner.lives...), "plan report report")
	equal(t, "the researcher's side effects", effects(researcher.lives...), "search summarise summarise")
	equal(t, "the mailer's side effects", effects(mailer.lives...), "draft draft mail log log")
	caller.want("getTask", call, Frame{Status: "completed", Attempt: 1})
	equal(t, "the conversation after the request", caller.do("conversation", Frame{Context: "campaign"}).Texts[1:], []string{
		"agent:1 plan 2 search 3 (draft)draft ", "agent:" + approval.Text,
		"caller:yes", "agent:yesmail (log)log 3. (summarise)summarise 2. (report)report 1.",
	})
}
