//go:build integration

package conformance

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// runPairs lets each SDK serve the calls of each SDK. It ends by killing a gateway.
func runPairs(t *testing.T, d *deployment, drivers map[string]*driver) {
	t.Run("cancel", func(t *testing.T) {
		for _, worker := range sdks {
			for _, caller := range sdks {
				t.Run(worker+" serves "+caller, func(t *testing.T) {
					t.Parallel()
					cancelReachesTheHandler(newWorld(t, d, drivers, worker), drivers[caller])
				})
			}
		}
	})
	t.Run("question", func(t *testing.T) {
		for _, worker := range sdks {
			t.Run(worker+" serves all", func(t *testing.T) {
				t.Parallel()
				questionsOutliveTheirWorkers(newWorld(t, d, drivers, worker))
			})
		}
	})
	t.Run("exact answer", func(t *testing.T) { answersAreExact(t, d, drivers) })
}

func cancelReachesTheHandler(w *world, callers *driver) {
	agent, caller := w.connectAt(w.driver, 0, w.agent("a")).serve(), w.connectAt(callers, 1, w.user("ann", "tab"))
	call := caller.do("call", Frame{To: agent.address})
	answer, run := caller.submit("read", call), agent.next("call")
	agent.do("write", Frame{Handle: run.Handle, Text: "so far"})
	caller.awaitText()

	cancelled := caller.submit("cancelCall", call)
	equal(w.T, "the cancelled handler", agent.next("cancelled").Handle, run.Handle)

	caller.check("cancelCall", caller.wait(cancelled))
	equal(w.T, "the outcome", caller.wait(answer).Code, "CLIENT_CALL_CANCELLED")
	equal(w.T, "the output", caller.text(), "so far")
}

// Each caller has a launched worker of its own. The three share a process, and then a second one.
func questionsOutliveTheirWorkers(w *world) {
	orchestrator := w.orchestrator(w.drivers[golang])
	callers, calls := map[string]*peer{}, map[string]Frame{}

	first := w.driver.program.start(w.T)
	for _, sdk := range sdks {
		caller := w.connectAt(w.drivers[sdk], 1, w.user(sdk, "tab"))
		call := caller.do("call", Frame{To: w.agent(sdk).Identity, Text: "What do I owe?"})
		worker := w.connectAt(first, 0, orchestrator.next("launch")).serve()
		run := worker.next("call")
		worker.do("write", Frame{Handle: run.Handle, Text: "One moment. "})
		worker.do("finish", Frame{Handle: run.Handle, Outcome: "ask", Text: "Which account?"})
		caller.wantFailure(call, "CLIENT_NEEDS_INPUT", "Which account?")
		worker.do("close", Frame{})
		callers[sdk], calls[sdk] = caller, call
	}
	first.exit(w.T)

	second := w.driver.program.start(w.T)
	for _, sdk := range sdks {
		caller, call := callers[sdk], calls[sdk]
		caller.do("answer", Frame{Task: call.Task, Text: "Savings"})
		worker := w.connectAt(second, 1, orchestrator.next("launch")).serve()
		run := worker.next("call")
		equal(w.T, "the second turn", run, Frame{Handle: run.Handle, Task: call.Task, Source: caller.address, Text: "Savings", Attempt: 1, Resumed: true})
		worker.want("history", Frame{Handle: run.Handle}, Frame{Texts: []string{"caller:What do I owe?", "agent:One moment. ", "agent:Which account?"}})
		worker.answer(run, "Nothing.")
		caller.want("read", call, Frame{Text: "One moment. Nothing."})
	}
}

// stream is the running call of a pair.
type stream struct {
	name          string
	world         *world
	agent, reader *peer
	call, run     Frame
	answer        <-chan Frame
	tokens        []string
	written       int
}

// write writes the next n tokens, one by one.
func (s *stream) write(n int) {
	s.agent.do("write", Frame{Handle: s.run.Handle, Texts: s.tokens[s.written : s.written+n]})
	s.written += n
}

func (s *stream) awaitReader() {
	want := len(strings.Join(s.tokens[:s.written], ""))
	waits.Await(s.world.T, "the reader of "+s.name, func() bool { return len(s.reader.text()) >= want })
}

// answersAreExact takes the calls of all pairs through each fault together. It kills gateway 0.
func answersAreExact(t *testing.T, d *deployment, drivers map[string]*driver) {
	var streams []*stream
	for _, worker := range sdks {
		for _, caller := range sdks {
			w := newWorld(t, d, drivers, worker)
			s := &stream{name: worker + " serves " + caller, world: w, tokens: numbered(w.ws+"ö✓𝄞", 2000)}
			s.agent, s.reader = w.connectAt(w.driver, 0, w.agent("a")).serve(), w.connectAt(drivers[caller], 1, w.user("ann", "tab"))
			s.call = s.reader.do("call", Frame{To: s.agent.address})
			s.answer, s.run = s.reader.submit("read", s.call), s.agent.next("call")
			streams = append(streams, s)
		}
	}
	all := func(step func(*stream)) {
		for _, s := range streams {
			step(s)
		}
	}
	write := func(n int) {
		for range n / 100 {
			all(func(s *stream) { s.write(100) })
		}
	}
	write(400)
	all((*stream).awaitReader)

	// The readers lose events in flight, and move to gateway 0.
	all(func(s *stream) { s.reader.loseResponses() })
	write(200)
	all(func(s *stream) { s.reader.offline(); s.reader.proxies[0].Refuse(false) })
	write(200)
	all(func(s *stream) { s.reader.next("resumed"); s.awaitReader() })

	// Gateway 0 dies with all workers and readers, and with output that it has stored but not
	// confirmed. A worker that still waits for an earlier confirmation stores nothing more.
	all(func(s *stream) { s.reader.proxies[1].Refuse(false); s.agent.proxies[0].HoldDown(true) })
	write(400)
	all(func(s *stream) {
		testwait.Within(settle, func() bool { return strings.Contains(s.reader.text(), s.tokens[800]) })
	})
	d.gateways[0].Kill()
	killed := time.Now()
	all(func(s *stream) { s.agent.proxies[0].HoldDown(false) })
	write(800)
	all(func(s *stream) { s.agent.finish(s.run) })

	all(func(s *stream) {
		want := strings.Join(s.tokens, "")
		equal(t, s.name+": the answer", s.reader.wait(s.answer), Frame{Text: want})
		equal(t, s.name+": the streamed text", s.reader.text(), want)
		for i, e := range s.reader.all("output") {
			equal(t, s.name+": the seq of an event", e.Number, int64(i+1))
		}
		equal(t, s.name+": the runs of the handler", len(s.agent.all("call")), 1)
	})
	t.Logf("all answers were complete %v after the kill", time.Since(killed).Round(time.Millisecond))

	time.Sleep(testtier.Size(0, time.Minute))
	all(func(s *stream) {
		later := s.world.connectAt(s.reader.driver, 1, s.world.user("ann", "later"))
		equal(t, s.name+": the stored answer", later.do("read", later.do("attach", s.call)), Frame{Text: strings.Join(s.tokens, "")})
	})
}
