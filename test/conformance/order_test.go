//go:build integration

package conformance

import (
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The ends of a try that ask for the next one at once, and in an hour.
var (
	failBriefly = Frame{Outcome: "fail", Reason: "busy", DelayMs: 1}
	failForLong = Frame{Outcome: "fail", Reason: "busy", DelayMs: 3_600_000}
)

func inOrder(options Frame) Frame {
	options.InOrder = true
	return options
}

// nextTry waits for the next run of the message handler, which must be the given try.
func (p *peer) nextTry(text string, attempt int) Frame {
	p.t.Helper()
	m := p.next("message")
	equal(p.t, "the try", Frame{Text: m.Text, Attempt: m.Attempt}, Frame{Text: text, Attempt: attempt})
	return m
}

func (p *peer) endTry(try, end Frame) {
	p.t.Helper()
	end.Handle = try.Handle
	p.do("finish", end)
}

// wantNoTry checks that the message handler does not run again for some time.
func (p *peer) wantNoTry(within time.Duration) {
	p.t.Helper()
	if testwait.Within(within, func() bool { return len(p.all("message")) > p.taken["message"] }) {
		p.t.Fatalf("a try has started: %s", show(p.next("message")))
	}
}

func orderAcrossRetries(w *world) {
	const text, delay = "hold: created", 1500 * time.Millisecond
	receiver := w.connect(inOrder(w.agent("a")))
	w.produce(receiver.address, text, "paid", "shipped")
	reasons := []string{"an error in " + w.ws + ".", "a delay in " + w.ws + ".", "a nack in " + w.ws + "."}
	receiver.endTry(receiver.nextTry(text, 1), Frame{Outcome: "panic"})
	receiver.endTry(receiver.nextTry(text, 2), Frame{Outcome: "exit"})
	receiver.endTry(receiver.nextTry(text, 3), Frame{Outcome: "fail", Reason: reasons[0]})
	nacked := receiver.nextTry(text, 4)
	receiver.do("nack", Frame{Handle: nacked.Handle, Reason: reasons[2]})
	receiver.finish(nacked)
	receiver.endTry(receiver.nextTry(text, 5), Frame{})
	receiver.wantMessages("paid", "shipped")

	w.produce(receiver.address, "hold: throttled", "last")
	throttled, failedAt := receiver.nextTry("hold: throttled", 1), time.Now()
	receiver.endTry(throttled, Frame{Outcome: "fail", Reason: reasons[1], DelayMs: int(delay.Milliseconds())})
	receiver.finish(receiver.nextTry("hold: throttled", 2))
	if waited := time.Since(failedAt); waited < delay {
		w.Errorf("the retry began after %v", waited)
	}
	receiver.wantMessages("last")
	for _, reason := range reasons {
		waits.Await(w.T, "the log to have "+reason, func() bool { return strings.Contains(receiver.driver.Log(), reason) })
	}
}

func orderAndFinalResults(w *world) {
	sender, receiver := w.connect(w.agent("a")), w.connect(inOrder(w.agent("b")))
	sender.do("sendAll", Frame{To: receiver.address, Texts: []string{"hold: dropped", "hold: hopeless", "hold: malformed", "hold: later"}})
	receiver.endTry(receiver.nextTry("hold: dropped", 1), failBriefly)
	receiver.endTry(receiver.nextTry("hold: dropped", 2), Frame{Outcome: "drop", Reason: "refused"})
	for attempt := 1; attempt <= 20; attempt++ {
		receiver.endTry(receiver.nextTry("hold: hopeless", attempt), Frame{Outcome: "fail", Reason: fmt.Sprint("failure ", attempt), DelayMs: 1})
	}
	if dead := sender.next("deadLetter"); dead.Kind != "rejected" || !strings.Contains(dead.Reason, "failure 20") {
		w.Errorf("the first dead letter is %s", show(dead))
	}
	receiver.endTry(receiver.nextTry("hold: malformed", 1), Frame{Outcome: "deadLetter", Reason: "no JSON"})
	equal(w.T, "the error of the second dead letter", sender.next("deadLetter").Reason, "no JSON")

	later := receiver.nextTry("hold: later", 1)
	sender.do("send", Frame{To: receiver.address, Text: "before the replay"})
	w.deployment.operate(w.T, "dead-letters", "replay", "--all", "--prefix", receiver.address)
	receiver.finish(later)
	receiver.wantMessages("before the replay")
	receiver.finish(receiver.nextTry("hold: hopeless", 1))
	receiver.finish(receiver.nextTry("hold: malformed", 1))

	for _, track := range []bool{false, true} {
		sent := sender.submit("send", Frame{To: "ga::" + w.ws, Text: "hold: news", Track: track})
		receiver.endTry(receiver.nextTry("hold: news", 1), failBriefly)
		sender.check("send", sender.wait(sent))
		sender.do("send", Frame{To: receiver.address, Text: "after the news"})
		receiver.wantMessages("after the news")
	}
}

func orderAcrossABreak(w *world) {
	receiver, responder := w.connect(inOrder(w.agent("a"))), w.connect(w.agent("b"))
	backlog := numbered("m", 300) // more than the default window of each SDK
	w.produce(receiver.address, append([]string{"hold"}, backlog...)...)
	receiver.endTry(receiver.nextTry("hold", 1), failBriefly)

	try := receiver.nextTry("hold", 2)
	receiver.offline()
	receiver.endTry(try, failBriefly)
	receiver.wantNoTry(settle)
	receiver.online()

	// This time the redelivery meets the running try.
	try = receiver.nextTry("hold", 2)
	receiver.reconnect()
	reply := receiver.submit("request", Frame{To: responder.address, Text: "hold: ping"})
	request := responder.next("message")
	responder.do("reply", Frame{Handle: request.Handle, Text: "pong"})
	responder.finish(request)
	equal(w.T, "the reply", receiver.wait(reply), Frame{Text: "pong", Source: responder.address})
	receiver.endTry(try, failBriefly)

	receiver.endTry(receiver.nextTry("hold", 2), failBriefly)
	receiver.finish(receiver.nextTry("hold", 3))
	receiver.wantMessages(backlog...)
}

func orderInAStoreOutage(w *world) {
	database, err := url.Parse(testservices.Postgres(w.T).URL())
	must(w.T, err)
	store := faultproxy.New(w.T, database.Host)
	database.Host = store.Addr()
	w.deployment = startOnDirectory(w.T, "AETHER_POSTGRES_URL="+database.String())
	receiver := w.connect(inOrder(w.agent("a")))
	w.produce(receiver.address, "hold", "later")

	try := receiver.nextTry("hold", 1)
	store.Refuse(true)
	store.Cut()
	if put := receiver.wait(receiver.submit("put", Frame{Key: "k", Text: "v"})); put.Code == "" {
		w.Fatal("a write has succeeded without the store")
	}
	store.Refuse(false)
	receiver.endTry(try, failBriefly)
	receiver.finish(receiver.nextTry("hold", 1))
	receiver.wantMessages("later")
	receiver.wantUnbrokenSession()
}

func orderAcrossProcesses(w *world) {
	sender, options := w.connect(w.agent("a")), inOrder(w.agent("b"))
	sender.do("sendAll", Frame{To: options.Identity, Texts: []string{"hold", "second", "third"}})
	for range 2 {
		receiver := w.connect(options)
		receiver.endTry(receiver.nextTry("hold", 1), failBriefly)
		receiver.endTry(receiver.nextTry("hold", 2), failForLong)
		receiver.do("close", Frame{})
		equal(w.T, "the tries", len(receiver.all("message")), 2)
	}
	for range 4 { // the first crash only makes the messages suspects
		receiver := w.connect(options)
		receiver.endTry(receiver.nextTry("hold", 1), failForLong)
		receiver.crash()
	}
	w.connect(options).wantMessages("second", "third")
	equal(w.T, "the reason", sender.next("deadLetter").Kind, "crashed")
}

// The old process hears nothing from its gateway, as a thawed one does until it has read its socket.
func orderAfterAFreeze(w *world) {
	old := w.connect(inOrder(w.agent("a")))
	w.produce(old.address, "hold", "prefetched")
	try := old.nextTry("hold", 1)
	old.wantNoTry(1100 * time.Millisecond) // a client trusts its session for a second
	old.loseResponses()
	old.endTry(try, failBriefly)
	w.deployment.operate(w.T, "sessions", "kick", old.address)

	successor := w.connect(inOrder(w.agent("a")))
	successor.finish(successor.nextTry("hold", 1))
	successor.wantMessages("prefetched")
	successor.do("close", Frame{})
	old.wantNoTry(settle)

	old.cut()
	old.next("disconnected") // on a slow machine, the silence has ended the session before the cut
	for _, proxy := range old.proxies {
		proxy.Refuse(false)
	}
	w.produce(old.address, "new")
	old.wantMessages("new")
}

func orderAcrossDeploys(w *world) {
	const deploys = 4 // three launches that ignore their work begin a cooldown
	orchestrator := w.orchestrator(w.drivers[golang])
	w.produce(w.agent("a").Identity, "hold")
	for range deploys {
		agent := w.connect(inOrder(orchestrator.next("launch")))
		agent.endTry(agent.nextTry("hold", 1), failForLong)
		agent.do("close", Frame{})
	}
	last := w.connect(inOrder(orchestrator.next("launch")))
	last.finish(last.nextTry("hold", 1))

	report := w.patternLauncher()
	w.produce(w.agent("b").Identity, "hold")
	for range deploys {
		var start *aetherv1.LauncherStatus_Start
		waits.Await(w.T, "a launch", func() bool {
			start = report(&aetherv1.LauncherReport{Start: true}).GetStart()
			return start != nil
		})
		agent := w.connect(inOrder(Frame{Identity: start.GetIdentity(), TaskToken: start.GetToken()}))
		agent.endTry(agent.nextTry("hold", 1), failForLong)
		replica := func() *aetherv1.LauncherStatus_Replica {
			return report(&aetherv1.LauncherReport{Running: []string{start.GetId()}}).GetReplicas()[0]
		}
		waits.Await(w.T, "the backoff to count as load", func() bool { return replica().GetLoad() > 0 })
		agent.do("close", Frame{})
		waits.Await(w.T, "the replica to end", func() bool { return replica().GetEnded() })
		equal(w.T, "the replica's failure", replica().GetFailure(), "")
		report(&aetherv1.LauncherReport{Exits: []*aetherv1.LauncherReport_Exit{{Id: start.GetId()}}})
	}
}

// patternLauncher connects a launcher for all agents of the workspace, and returns the function that sends its reports.
func (w *world) patternLauncher() func(*aetherv1.LauncherReport) *aetherv1.LauncherStatus {
	launcher, err := client.Connect(w.Context(), client.Options{
		Addr: w.deployment.gateways[0].GRPC, Identity: client.Orchestrator("agent", w.ws), ConnectTimeout: longestWait,
		Token: w.deployment.token(w.T, "orc::agent::*", w.ws, time.Now().Add(time.Hour)),
	})
	must(w.T, err)
	w.Cleanup(func() { _ = launcher.Close(w.Context()) })
	report := func(r *aetherv1.LauncherReport) *aetherv1.LauncherStatus {
		r.Address, r.MaxReplicas = w.agent("*").Identity, 1
		status, err := launcher.ReportReplicas(w.Context(), r)
		must(w.T, err)
		return status
	}
	report(&aetherv1.LauncherReport{})
	return report
}

func orderIsRejected(w *world) {
	explicit, concurrent := w.agent("a"), w.agent("b")
	explicit.ExplicitAcks, concurrent.Concurrency = true, 2
	for _, options := range []Frame{w.worker(), explicit, concurrent} {
		options.InOrder = true
		p := w.newPeer(w.driver, 0, &options)
		p.reject("connect", options, "ERR_INVALID_ARGUMENT")
	}
}
