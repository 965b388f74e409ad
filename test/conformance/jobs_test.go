//go:build integration

package conformance

import (
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// settle is how long a scenario watches for something that must not happen.
const settle = 300 * time.Millisecond

func concurrency(w *world) {
	ann, bob := w.connect(w.user("ann", "tab")), w.connect(w.user("bob", "tab"))
	ordered := w.connect(Frame{Identity: w.agent("a").Identity, Concurrency: 3})
	ann.do("sendAll", Frame{To: ordered.address, Texts: []string{"hold", "ann's second"}})
	held := ordered.next("message")
	bob.do("send", Frame{To: ordered.address, Text: "bob's"})
	ordered.wantMessages("bob's")
	ordered.finish(held)
	ordered.wantMessages("ann's second")

	unordered := w.connect(Frame{Identity: w.agent("b").Identity, Concurrency: 3, Unordered: true})
	ann.do("sendAll", Frame{To: unordered.address, Texts: numbered("hold", 4)})
	running := []Frame{unordered.next("message"), unordered.next("message"), unordered.next("message")}
	if testwait.Within(settle, func() bool { return len(unordered.all("message")) > 3 }) {
		w.Fatal("four handlers run at once")
	}
	unordered.finish(running[1])
	unordered.wantMessages("hold3 ")
}

func retries(w *world) {
	sender, receiver := w.connect(w.agent("a")), w.connect(w.agent("b"))
	end := func(text string, attempt int, f Frame) {
		w.Helper()
		m := receiver.next("message")
		equal(w.T, "the delivery", Frame{Text: m.Text, Attempt: m.Attempt}, Frame{Text: text, Attempt: attempt})
		f.Handle = m.Handle
		receiver.do("finish", f)
	}
	sender.do("sendAll", Frame{To: receiver.address, Texts: []string{"hold: delayed", "hold: dropped", "hold: flaky"}})
	end("hold: delayed", 1, Frame{Outcome: "fail", Reason: "429", DelayMs: 3_600_000})
	end("hold: dropped", 1, Frame{Outcome: "drop", Reason: "malformed"})
	end("hold: flaky", 1, Frame{Outcome: "fail", Reason: "the model is down"})
	end("hold: flaky", 2, Frame{})

	sender.do("send", Frame{To: receiver.address, Text: "hold: hopeless", Key: "hopeless"})
	for attempt := 1; attempt <= 20; attempt++ {
		end("hold: hopeless", attempt, Frame{Outcome: "fail", Reason: "no GPU " + Invalid + strings.Repeat("é", 10_000), DelayMs: 1})
	}
	dead := sender.next("deadLetter")
	if !strings.Contains(dead.Reason, "no GPU ") || len(dead.Reason) > 16<<10 {
		w.Errorf("the last error has %d bytes: %.80q", len(dead.Reason), dead.Reason)
	}
	equal(w.T, "the notice", dead, Frame{Key: "hopeless", To: receiver.address, Kind: "rejected", Attempt: 20, Reason: dead.Reason, Source: receiver.address})
}

func longJob(w *world) {
	worker, jobs := w.connect(w.agent("b")), numbered("job", 20)
	w.produce(worker.address, append([]string{"hold"}, jobs...)...)
	long := worker.next("message")
	for range 3 {
		worker.reconnect()
	}
	worker.finish(long)
	worker.wantMessages(jobs...)
	equal(w.T, "the cancelled handlers", worker.all("cancelled"), nil)
}

func poisonMessage(w *world) {
	sender, to, jobs := w.connect(w.agent("a")), w.agent("b").Identity, numbered("job", 5)
	sender.do("sendAll", Frame{To: to, Texts: append([]string{"hold: poison"}, jobs...)})
	for range 4 { // the first crash only makes the messages suspects
		worker := w.connect(w.agent("b"))
		equal(w.T, "the first message", worker.next("message").Text, "hold: poison")
		worker.crash()
	}
	w.connect(w.agent("b")).wantMessages(jobs...)
	equal(w.T, "the reason", sender.next("deadLetter").Kind, "crashed")
}

// beginClose returns the result of a close that must wait for a handler.
func (p *peer) beginClose() <-chan Frame {
	p.t.Helper()
	closed := p.submit("close", Frame{})
	if testwait.Within(settle, func() bool { return len(closed) > 0 }) {
		p.t.Fatal("close did not wait for the handler")
	}
	return closed
}

// wantJobs waits until the workers have run the jobs, in any order. Each job must run once.
func (w *world) wantJobs(jobs []string, workers ...*peer) {
	w.Helper()
	var ran []string
	waits.Await(w.T, "the jobs", func() bool {
		ran = nil
		for _, worker := range workers {
			for _, m := range worker.all("message") {
				equal(w.T, "the attempt of "+m.Text, m.Attempt, 1)
				ran = append(ran, m.Text)
			}
		}
		return len(ran) >= len(jobs)
	})
	equal(w.T, "the jobs", slices.Sorted(slices.Values(ran)), slices.Sorted(slices.Values(jobs)))
}

func gracefulClose(w *world) {
	sender, old := w.connect(w.agent("a")), w.connect(w.agent("b"))
	jobs := append([]string{"hold"}, numbered("job", 10)...)
	sender.do("sendAll", Frame{To: old.address, Texts: jobs})
	long := old.next("message")
	closed := old.beginClose()
	old.finish(long)
	old.check("close", old.wait(closed))
	old.reject("send", Frame{To: sender.address}, "CLIENT_CLOSED")
	w.wantJobs(jobs, old, w.connect(w.agent("b")))
}

func poolSharesJobs(w *world) {
	busy := w.connect(w.worker())
	// Fast jobs deepen the prefetch, so the worker must return what it has not started.
	fast, rest := numbered("fast", 30), append([]string{"hold"}, numbered("short", 20)...)
	w.produce(w.pool(), fast...)
	w.wantJobs(fast, busy)
	w.produce(w.pool(), rest...)
	w.wantJobs(append(fast, "hold"), busy)
	w.wantJobs(append(fast, rest...), busy, w.connect(w.worker()))
}

func poolKeepsItsJob(w *world) {
	old := w.connect(w.worker())
	jobs := append([]string{"hold"}, numbered("job", 20)...)
	w.produce(w.pool(), jobs...)
	long := old.next("message")
	for range 3 {
		old.reconnect()
	}
	closed, next := old.beginClose(), w.connect(w.worker())
	w.wantJobs(jobs, old, next)
	old.finish(long)
	old.check("close", old.wait(closed))
	w.produce(w.pool(), "last")
	w.wantJobs(append(jobs, "last"), old, next)
}
