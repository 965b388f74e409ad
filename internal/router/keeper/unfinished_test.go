package keeper_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// fate is the history of one message.
type fate struct {
	// consumer is the key that could wait for the message.
	consumer string
	story    func(g *gateway) message
	// loss is what its removal without a copy is recorded as. It is empty if the message is finished.
	loss string
	// outstanding marks a retry or a claim, which no list has.
	outstanding bool
}

func sends(to string, then func(w *world, m message)) func(*gateway) message {
	return func(g *gateway) message {
		m := g.w.send(to)
		g.w.flush()
		then(g.w, m)
		return m
	}
}

func nothing(*world, message) {}

func expiresAfter(ttl, wait time.Duration) func(*gateway) message {
	return func(g *gateway) message {
		m := g.w.write(envelope.Envelope{Topic: alice, ExpiresAtMS: time.Now().Add(ttl).UnixMilli()})[0]
		pass(wait)
		return m
	}
}

func forwarded(then func(w *world, m message)) func(*gateway) message {
	return func(g *gateway) message {
		m := g.w.send(broadcast)
		g.list(route, broadcast)
		then(g.w, m)
		return m
	}
}

// secondOfTwo makes a list whose first message is finished, so that its row stays.
func secondOfTwo(to string, finishes bool) func(*gateway) message {
	return func(g *gateway) message {
		both := g.w.sendMany(2, only(to))
		g.w.flush()
		g.w.consume(to, both[0].position)
		if finishes {
			return both[0]
		}
		return both[1]
	}
}

func deletesWorkspace(w *world, _ message) { w.deleted["w"] = true }

var fates = map[string]fate{
	"unread":               {consumer: alice, story: sends(alice, nothing), loss: "unread/w=1"},
	"acknowledged":         {consumer: alice, story: sends(alice, func(w *world, m message) { w.consume(alice, m.position) })},
	"just after the ack":   {consumer: alice, story: secondOfTwo(alice, false), loss: "unread/w=1"},
	"queued job":           {consumer: jobs, story: secondOfTwo(jobs, false), loss: "unread/w=1"},
	"broadcast":            {consumer: broadcast, story: sends(broadcast, nothing)},
	"in its last moment":   {consumer: alice, story: expiresAfter(time.Second, time.Second), loss: "unread/w=1"},
	"expired":              {consumer: alice, story: expiresAfter(time.Second, time.Second+time.Millisecond)},
	"of a deleted agent":   {consumer: alice, story: sends(alice, deletesWorkspace)},
	"to a closed window":   {consumer: window, story: sends(window, nothing), loss: "closed_window/w=1"},
	"to an open window":    {consumer: window, story: sends(window, func(w *world, _ message) { w.online[window] = true }), loss: "unread/w=1"},
	"to an erased user":    {consumer: window, story: sends(window, func(w *world, _ message) { w.erased["ulla"] = time.Now() })},
	"deleted, to a window": {consumer: window, story: sends(window, deletesWorkspace)},
	"after her erasure": {consumer: window, loss: "closed_window/w=1", story: sends(window, func(w *world, _ message) {
		w.erased["ulla"] = time.Now().Add(-time.Millisecond)
	})},
	"deleted, to a service": {consumer: "sv::billing::1", story: sends("sv::billing::1", deletesWorkspace), loss: "unread/w=1"},
	"of a recreated workspace": {consumer: alice, loss: "unread/w=1", story: func(g *gateway) message {
		g.w.deleted["w"] = true
		return g.w.write(envelope.Envelope{Topic: alice, Era: 1})[0]
	}},
	"duplicate": {consumer: alice, story: func(g *gateway) message {
		g.w.consume(alice, g.w.write(envelope.Envelope{Topic: alice, MessageID: "id"})[0].position)
		return g.w.write(envelope.Envelope{Topic: alice, MessageID: "id"})[0]
	}},
	"event for an engine": {consumer: events, loss: "unread/w=1", story: sends(events, func(w *world, m message) { w.consume(events, m.position-1) })},
	"event for the engine of all": {consumer: events, loss: "unread/w=1", story: sends(events, func(w *world, m message) {
		w.consume(allEvents, m.position-1)
	})},
	"event that one engine has finished": {consumer: events, story: sends(events, func(w *world, m message) {
		w.consume(events, m.position-1)
		w.consume(allEvents, m.position)
	})},
	"for a lagging route":  {consumer: route.Key, story: forwarded(nothing), loss: "unread/w=1"},
	"forwarded":            {consumer: route.Key, story: forwarded(func(w *world, m message) { w.consume(route.Key, m.position) })},
	"deleted, for a route": {consumer: route.Key, story: forwarded(deletesWorkspace)},
	"retry":                {consumer: alice, outstanding: true, loss: "unread/w=1", story: sends(alice, func(w *world, m message) { w.nack(alice, m) })},
	"running job":          {consumer: jobs, outstanding: true, loss: "unread/w=1", story: sends(jobs, (*world).claim)},
	"finished retry": {consumer: alice, story: sends(alice, func(w *world, m message) {
		w.nack(alice, m)
		w.finishRetry(alice, m)
	})},
}

// One rule decides whether a message is counted, copied, and reported if it is lost.
func TestOnlyUnfinishedMessagesCountAndAreCopied(t *testing.T) {
	eachCase(t, fates, func(w *world, f fate) {
		g := w.start(withForwarders(route))
		m := f.story(g)
		var unfinished []message
		if f.loss != "" {
			unfinished = append(unfinished, m)
		}
		w.want("the count", g.recount(), sizeOf(unfinished...))
		g.list(route, "nothing")
		g.copyAll()
		w.wantCopies(f.consumer, unfinished...)
		w.removeAll()
		g.recordLosses()
		w.wantLosses()
		g.list(route, "nothing")
		w.want("the count of the copies", g.recount(), sizeOf(unfinished...))

		stored, err := keeper.StoredBytes(w.t.Context(), g.options, 2)
		w.must(err)
		if !f.outstanding {
			w.want("the count from the store alone", stored["w"], sizeOf(unfinished...))
		}
	})
}

func TestOnlyUnfinishedMessagesAreLost(t *testing.T) {
	eachCase(t, fates, func(w *world, f fate) {
		g := w.start(withForwarders(route))
		m := f.story(g)
		first := w.removeAll()
		g.recordLosses()
		lost := backlog.None
		if f.loss == "" {
			w.wantLosses()
		} else {
			w.wantLosses(f.loss)
			lost = m.position
		}
		g.list(route, "nothing")
		w.want("the count", g.recount(), 0)
		if f.outstanding || f.consumer == route.Key { // these do not read pages
			return
		}
		page, err := g.Read(w.t.Context(), f.consumer, backlog.None, first)
		w.must(err)
		w.want("the first lost position", page.Lost, lost)
	})
}

func TestAcknowledgedPartOfAListIsFinished(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := w.sendMany(3, only(alice))
		w.flush()
		w.consume(alice, all[1].position)
		w.want("the count", g.recount(), all[2].size)
		g.copyAll()
		w.wantCopies(alice, all[2])
	})
}

func TestMessageOfSeveralConsumersHasSeveralCopiesAndCountsOnce(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		audit := forwarder("audit")
		g := w.start(withForwarders(route, audit))
		retried, unread, unrouted := w.send(alice), w.send(alice), w.send(bob)
		w.nack(alice, retried)
		g.list(route, alice)
		g.list(audit, alice)
		w.want("the count", g.recount(), sizeOf(retried, unread, unrouted))
		w.want("the forwarded part", g.ForwardedBytes("w"), sizeOf(retried, unread))
		w.want("that of another workspace", g.ForwardedBytes("other"), 0)
		g.copyAll()
		for _, key := range []string{alice, route.Key, audit.Key} {
			w.wantCopies(key, retried, unread)
		}
	})
}

func TestEachPartitionKeepsItsOwnMessages(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		near, retried, unread := w.send(alice), w.send(far), w.send(far)
		w.consume(alice, near.position)
		w.nack(far, retried) // at the same position as near
		w.want("the count", g.recount(), sizeOf(retried, unread))
		g.copyAll()
		w.wantCopies(alice)
		w.wantCopies(far)
		w.removeAll()
		g.recordLosses()
		w.wantLosses()
		w.growIn(1, stream/2)
		g.do(copyJob)
		w.wantCopies(far, retried, unread)
	})
}

func TestMalformedListCostsOnlyItsOwnMessages(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.addMalformed(bob, 5, 6)
		m := w.send(alice)
		w.want("the count", g.recount(), m.size)
		g.wantLogged("malformed segment", 1)
		g.copyAll()
		w.wantCopies(alice, m)
	})
}

func TestListingThatWasCutShortHasOnlyTheMessagesWithinItsBounds(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := w.sendMany(5, only(broadcast))
		var described []backlog.Sized
		for _, m := range all {
			described = append(described, backlog.Sized{Message: backlog.Message{Position: m.position, TimeMS: time.Now().UnixMilli()}, Bytes: int(m.size), Workspace: "w"})
		}
		row := backlog.Encode(route.Key, described)
		row.First, row.Last = all[1].position, all[3].position
		w.must(w.store.AddListing(w.t.Context(), w.logRef(), row))
		g.copyAll()
		w.wantCopies(route.Key, all[1:4]...)
	})
}

func TestMessageExistsInTheLogOrAsACopyWithinTheRetention(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		first := w.removeAll()
		g.findFirst()
		oldest := time.Now().Add(-maxAge).UnixMilli()
		for m, want := range map[backlog.Message]bool{
			{Position: first, TimeMS: oldest - 1}:                   true,
			{Position: first - 1, TimeMS: oldest}:                   false,
			{Position: first - 1, TimeMS: oldest, Copied: true}:     true,
			{Position: first - 1, TimeMS: oldest - 1, Copied: true}: false,
		} {
			w.want("whether it exists", []any{m, g.Existing()(m)}, []any{m, want})
		}
		g.recordLosses()
		ageless := w.start(withMaxAge(0))
		w.want("without an age limit", ageless.Existing()(backlog.Message{TimeMS: 1, Copied: true}), true)
		w.want("what another gateway has found removed", ageless.Existing()(backlog.Message{Position: first - 1}), false)
	})
}

func TestRetryDoesNotRelyOnAForwardersCopy(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(alice)
		w.nack(alice, m)
		w.must(w.store.AddCopies(w.t.Context(), w.logRef(), []store.Copy{{Address: route.Key, Position: m.position, Envelope: m.raw}}))
		g.copyAll()
		w.wantCopies(alice, m)
	})
}
