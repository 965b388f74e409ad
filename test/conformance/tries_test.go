//go:build integration

package conformance

import "strings"

// awaitExplanation waits until an operator reads all the texts about an address.
func (w *world) awaitExplanation(address string, texts ...string) {
	w.Helper()
	for _, text := range texts {
		waits.Await(w.T, "an operator to read "+text, func() bool {
			return strings.Contains(w.deployment.operate(w.T, "backlog", "explain", address), text)
		})
	}
}

func orderReportsItsTries(w *world) {
	sender, receiver := w.connectAt(w.drivers[golang], 0, w.agent("a")), w.connect(inOrder(w.agent("b")))
	sender.do("sendAll", Frame{To: receiver.address, Texts: []string{"hold: hopeless", "hold: malformed", "hold: slow"}})
	for attempt := 1; attempt <= 20; attempt++ {
		receiver.endTry(receiver.nextTry("hold: hopeless", attempt), failBriefly)
	}
	receiver.endTry(receiver.nextTry("hold: malformed", 1), failBriefly)
	receiver.endTry(receiver.nextTry("hold: malformed", 2), Frame{Outcome: "deadLetter", Reason: "no JSON"})
	receiver.endTry(receiver.nextTry("hold: slow", 1), failBriefly)
	receiver.endTry(receiver.nextTry("hold: slow", 2), Frame{Outcome: "fail", Reason: "the bank is closed", DelayMs: failForLong.DelayMs})
	first, second := sender.next("deadLetter").Attempt, sender.next("deadLetter").Attempt
	equal(w.T, "the attempts of the dead letters", []int{min(first, second), max(first, second)}, []int{2, 20})

	w.awaitExplanation(receiver.address, "failed tries: 2", "the bank is closed")
	receiver.reconnect() // the new session learns of the tries during the backoff
	w.awaitExplanation(receiver.address, "failed tries: 2")
}
