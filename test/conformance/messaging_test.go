//go:build integration

package conformance

import (
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func messageFields(w *world) {
	sender, to := w.connect(w.user("ann", "tab")), w.agent("a").Identity
	message := Frame{To: to, Key: "id-1", Text: "grüße 𝄞", Subject: "order.created", Metadata: map[string]string{"trace": "é1"}}
	sender.want("send", message, Frame{Key: "id-1", Outcome: "stored"})
	sender.want("send", message, Frame{Key: "id-1", Outcome: "stored", Duplicate: true})
	sender.do("send", Frame{To: to})

	receiver := w.connect(w.agent("a"))
	message.Source, message.Attempt = sender.address, 1
	equal(w.T, "the message", receiver.next("message"), message)
	sender.do("send", Frame{To: to, Text: "live"})
	receiver.wantMessages("", "live")
}

func trackedSends(w *world) {
	sender, receiver := w.connect(w.agent("a")), w.connect(w.agent("b"))
	for ending, outcome := range map[string]string{"": "acked", "drop": "nacked"} {
		receipt := sender.submit("send", Frame{To: receiver.address, Text: "hold", Key: outcome, Track: true})
		receiver.do("finish", Frame{Handle: receiver.next("message").Handle, Outcome: ending, Reason: "no"})
		equal(w.T, "the receipt", sender.wait(receipt), Frame{Key: outcome, Outcome: outcome})
	}
}

func filters(w *world) {
	sender, receiver := w.connect(w.agent("a")), w.connect(w.agent("b"))
	receiver.do("setFilter", Frame{Kind: "ga", Texts: []string{"order.*"}})
	receiver.reconnect() // the filter belongs to the client, not to its session
	for _, subject := range []string{"user.created", "order.created", "order.item.added", "order.paid"} {
		sender.do("send", Frame{To: "ga::" + w.ws, Subject: subject, Text: subject})
	}
	receiver.wantMessages("order.created", "order.paid")
}

func reconnects(w *world) {
	sender, receiver := w.connect(w.agent("a")), w.connect(w.user("ann", "tab"))
	texts := numbered("m", testtier.Size(80, 2000))
	first, second := texts[:len(texts)/2], texts[len(texts)/2:]

	// The sender resends what was stored without a receipt.
	sender.loseResponses()
	sent := sender.submit("sendAll", Frame{To: receiver.address, Texts: first})
	receiver.wantMessages(first[0])
	sender.reconnect()
	sender.check("sendAll", sender.wait(sent))
	receiver.wantMessages(first[1:]...)

	// The receiver gets the messages again whose handlers ran while it was offline.
	sender.do("sendAll", Frame{To: receiver.address, Texts: append([]string{"hold"}, second...)})
	held := receiver.next("message")
	receiver.offline()
	receiver.finish(held)
	receiver.online()
	sender.do("send", Frame{To: receiver.address, Text: "last"})
	receiver.wantMessages(second...)
	receiver.wantMessages("last")
}

func failover(w *world) {
	sender, receiver := w.connectAt(w.driver, 0, w.agent("a")), w.connectAt(w.driver, 0, w.agent("b"))
	for _, p := range []*peer{sender, receiver} {
		p.proxies[0].Close()
	}
	texts := numbered("m", 10)
	sender.do("sendAll", Frame{To: receiver.address, Texts: texts})
	receiver.wantMessages(texts...)
	receiver.next("resumed")
}

func tokenRenewal(w *world) {
	options := w.agent("a")
	options.TokenSource = true
	p := w.newPeer(w.driver, 0, &options)
	connected, expires := p.submit("connect", options), time.Time{}
	for _, lifetime := range []time.Duration{5 * time.Second, time.Hour} {
		request := p.next("token")
		if expires.IsZero() {
			expires = time.Now().Add(lifetime)
		}
		p.do("finish", Frame{Handle: request.Handle, Text: w.deployment.token(w.T, options.Identity, w.ws, time.Now().Add(lifetime))})
	}
	// A renewal that comes too late, as on a busy machine, needs a further token for a new session.
	token := w.deployment.token(w.T, options.Identity, w.ws, time.Now().Add(time.Hour))
	renew := func() {
		for len(p.all("token")) > p.taken["token"] {
			p.do("finish", Frame{Handle: p.next("token").Handle, Text: token})
		}
	}
	waits.Await(w.T, "the first token to expire", func() bool { renew(); return time.Now().After(expires) })
	w.connect(w.agent("b")).do("send", Frame{To: options.Identity, Text: "after the expiry"})
	waits.Await(w.T, "the message", func() bool { renew(); return len(p.all("message")) > 0 })
	p.connected(p.wait(connected))
	if testtier.Bounds() {
		equal(w.T, "the number of further sessions", len(p.all("resumed")), 0)
	}
}

func throttling(w *world) {
	sender, receiver, texts := w.connect(w.agent("a")), w.connect(w.agent("b")), numbered("m", 70)
	sender.do("sendAll", Frame{To: receiver.address, Texts: texts})
	receiver.wantMessages(texts...)
	sender.wantUnbrokenSession()
}

func requestBehindABacklog(w *world) {
	requester, responder := w.connect(w.agent("a")), w.connect(w.agent("b"))
	backlog := numbered("m", 300) // more than the default window of each SDK
	w.produce(requester.address, append([]string{"hold"}, backlog...)...)
	busy := requester.next("message")
	for _, offline := range []bool{false, true} {
		reply := requester.submit("request", Frame{To: responder.address, Text: "hold: ping"})
		request := responder.next("message")
		if offline {
			requester.offline()
		}
		responder.do("reply", Frame{Handle: request.Handle, Text: "pong"})
		responder.finish(request)
		if offline {
			requester.online()
		}
		equal(w.T, "the reply", requester.wait(reply), Frame{Text: "pong", Source: responder.address})
	}
	requester.finish(busy)
	responder.do("send", Frame{To: requester.address, Text: "last"})
	requester.wantMessages(append(backlog, "last")...) // without the replies
}
