package forward

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/subject"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// path returns a route of sv::router::main.
func path(t *testing.T, name, from, filter, to string) topology.Route {
	t.Helper()
	r := topology.Route{Name: name}
	var why string
	r.From, why = topology.ParseSource(from)
	if why != "" {
		t.Fatal(why)
	}
	var err error
	if filter != "" {
		r.Filter, err = subject.Compile(subject.Strict, filter)
		if err != nil {
			t.Fatal(err)
		}
	}
	r.To, err = address.Parse(to)
	if err != nil {
		t.Fatal(err)
	}
	r.Principal, err = address.Service("router", "main")
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// A route forwards the matching messages in order, as its principal. The metadata names the first
// sender, the hops and the route.
func TestRouteForwards(t *testing.T) {
	t.Parallel()
	route := path(t, "orders", "ag::w::i::in", "order.*", "ag::w::i::out")
	w := setup(t, route)
	a, out := w.agent("a"), w.agent("out")
	send := func(subject, text string) {
		t.Helper()
		err := a.sender.Send(&aetherv1.SendMessage{
			TargetTopic: "ag::w::i::in", Payload: []byte(text), Subject: subject, MessageType: aetherv1.MessageType_MESSAGE_TYPE_CHAT,
			Metadata: map[string]string{"correlation-id": "7"},
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	send("order.made", "1")
	send("order", "no")
	send("", "no")
	send("order.made.twice", "no")
	send("order.sent", "2")
	m := out.message()
	want := map[string]string{"correlation-id": "7", "aether-source": "ag::w::i::a", "aether-hops": "1", "aether-route": "orders"}
	if string(m.GetPayload()) != "1" || m.GetSourceTopic() != "sv::router::main" || m.GetSubject() != "order.made" || m.GetWorkspace() != "w" ||
		m.GetMessageType() != aetherv1.MessageType_MESSAGE_TYPE_CHAT || !maps.Equal(m.GetMetadata(), want) {
		t.Errorf("got %v", m)
	}
	out.wants("2")
	w.settled()
	out.quiet()
	w.count(&w.f.stats.Forwarded, 2)
	// A reply goes to the first sender, not to the principal.
	if err := out.sender.Send(&aetherv1.SendMessage{TargetTopic: m.GetSourceTopic()}); err == nil || err.Code != wireerr.PermissionDenied {
		t.Errorf("a reply to the route's principal: %v", err)
	}
	out.send(m.GetMetadata()["aether-source"], "answer", "")
	a.wants("answer")
	// A client cannot set this metadata.
	err := a.sender.Send(&aetherv1.SendMessage{TargetTopic: "ag::w::i::in", Metadata: map[string]string{"aether-hops": "0"}})
	if err == nil || err.Code != "ERR_INVALID_ARGUMENT" {
		t.Errorf("a client sets reserved metadata: %v", err)
	}
}

// A source may be all addresses with a prefix in a workspace. Each route forwards the message once.
func TestRouteFromWorkspace(t *testing.T) {
	t.Parallel()
	all := path(t, "all", "tb::w", "", "ag::w::i::out")
	one := path(t, "one", "tb::w::j", "", "ag::w::i::other")
	w := setup(t, all, one)
	a, out, other := w.agent("a"), w.agent("out"), w.agent("other")
	a.send("tb::w::i", "1", "")
	a.send("tb::w::j", "2", "")
	a.send("ag::w::i::b", "no", "")
	out.wants("1", "2")
	other.wants("2")
}

func TestHopsAreBounded(t *testing.T) {
	t.Parallel()
	var routes []topology.Route
	at := func(n int) string { return fmt.Sprint("ag::w::i::", n) }
	for i := range topology.MaxHops + 1 {
		routes = append(routes, path(t, fmt.Sprint(i), at(i), "", at(i+1)))
	}
	w := setup(t, routes...)
	a := w.agent("a")
	last, beyond := w.agent("8"), w.agent("9")
	a.send(at(0), "far", "")
	m := last.message()
	if m.GetMetadata()["aether-hops"] != "8" || m.GetMetadata()["aether-source"] != "ag::w::i::a" {
		t.Errorf("got %v", m)
	}
	w.count(&w.f.stats.Rejected, 1)
	w.settled()
	beyond.quiet()
}

// Each message needs permission. A denied one is counted and skipped.
func TestRoutesNeedPermission(t *testing.T) {
	t.Parallel()
	closed := path(t, "closed", "ag::w::i::in", "secret.*", "sv::vault::1")
	open := path(t, "open", "ag::w::i::in", "", "ag::w::i::out")
	w := setup(t, closed, open)
	a, out := w.agent("a"), w.agent("out")
	for i := range 3 {
		if err := a.sender.Send(&aetherv1.SendMessage{TargetTopic: "ag::w::i::in", Payload: fmt.Append(nil, i), Subject: "secret.x", MessageId: fmt.Sprint("m", i)}); err != nil {
			t.Fatal(err)
		}
	}
	out.wants("0", "1", "2")
	w.count(&w.f.stats.Rejected, 3)
	x := w.f.o.Router.Inspector()
	if got := x.Rejections("m1"); len(got) != 1 || got[0].Copy.Route != "closed" || got[0].Copy.Position != x.FindRecent("m1")[0].Position {
		t.Errorf("the rejections of the original's id: %+v", got)
	}
}

// An outage of the log causes no loss, no duplicate and no reordering.
func TestRoutesSurviveAnOutage(t *testing.T) {
	t.Parallel()
	route := path(t, "r", "ag::w::i::in", "", "ag::w::i::out")
	w := setup(t, route)
	a, out := w.agent("a"), w.agent("out")
	const n = 200
	var want []string
	for i := range n {
		a.send("ag::w::i::in", fmt.Sprint(i), fmt.Sprint(i))
		want = append(want, fmt.Sprint(i))
	}
	a.receipts(n)
	w.log.Refuse(true)
	w.log.Drop()
	w.log.Refuse(false)
	for _, text := range want {
		m := out.message()
		if string(m.GetPayload()) != text {
			t.Fatalf("got %q, want %q", m.GetPayload(), text)
		}
		out.ack(m.GetDeliveryId())
	}
	w.settled()
	out.quiet()
}

// The store, which knows whether a pool keeps jobs, is unavailable for a while.
func TestRoutesRetryInOrder(t *testing.T) {
	t.Parallel()
	route := path(t, "r", "ag::w::i::in", "", "tb::w::i")
	w := setup(t, route)
	a := w.agent("a")
	gone := w.worker("1")
	a.send("ag::w::i::in", "first", "r")
	a.receipts(1)
	w.count(&w.f.stats.Forwarded, 1)
	gone.ack(gone.message().GetDeliveryId())
	gone.leave()
	w.store.poolsUnreadable.Store(true)
	var want []string
	for i := range 20 {
		a.send("ag::w::i::in", fmt.Sprint(i), fmt.Sprint(i))
		want = append(want, fmt.Sprint(i))
	}
	a.receipts(20)
	testwait.Eventually(w.t, "a send fails", func() bool { return w.r.Stats().Failed.Load() > 0 })
	w.store.poolsUnreadable.Store(false)
	w.count(&w.f.stats.Forwarded, 21)
	w.worker("2").wants(want...)
}

// A gateway dies before it commits what it has forwarded. The next one forwards that again, and the
// messages sent in between. Each arrives once.
func TestNextForwarderResumesWithoutDuplicates(t *testing.T) {
	t.Parallel()
	route := path(t, "r", "ag::w::i::in", "", "ag::w::i::out")
	w1 := setup(t, route)
	before := w1.position(route)
	w1.store.commitsFail.Store(true)
	w2 := w1.second()
	a, out := w2.agent("a"), w2.agent("out")
	const n = 100
	take := func(from, to int) {
		t.Helper()
		for i := from; i < to; i++ {
			m := out.message()
			if string(m.GetPayload()) != fmt.Sprint(i) {
				t.Fatalf("got %q, want %d", m.GetPayload(), i)
			}
			out.ack(m.GetDeliveryId())
		}
	}
	for i := range n {
		a.send("ag::w::i::in", fmt.Sprint(i), "")
	}
	take(0, n)
	w1.f.Stop(t.Context())
	w1.store.commitsFail.Store(false)
	for i := n; i < 2*n; i++ {
		a.send("ag::w::i::in", fmt.Sprint(i), fmt.Sprint(i))
	}
	a.receipts(n)
	w3 := w1.second(route)
	take(n, 2*n)
	w3.settled()
	w2.settled()
	out.quiet()
	if d := w3.r.Stats().Duplicates.Load(); d != n {
		t.Errorf("%d messages were forwarded twice, want %d: the test shows nothing", d, n)
	}
	w3.f.Stop(t.Context())
	if at := w1.position(route); at <= before {
		t.Errorf("the position is %d at the end", at)
	}
}

// The log is recreated while no gateway forwards, and outgrows the route's position (delivery rule C11).
func TestRouteSkipsNothingInARecreatedLog(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		route := path(t, "r", "ag::w::i::in", "", "ag::w::i::out")
		store := func(w *world, prefix string, n int) (texts []string) {
			a := w.agent("a")
			defer a.leave()
			for i := range n {
				texts = append(texts, fmt.Sprint(prefix, i))
				a.send("ag::w::i::in", texts[i], "r")
				a.receipts(1)
			}
			return texts
		}
		w := setup(t, route)
		store(w, "old", 10)
		w.count(&w.f.stats.Forwarded, 10)
		w.f.Stop(t.Context())
		must(t, w.r.Close(t.Context()))
		w.log.Lose(0, 0)
		time.Sleep(time.Minute)

		want := store(w.second(), "new", 50)
		w.second(route).agent("out").wants(want...)
	})
}

// While commits fail, a route forwards at most one window.
func TestRoutesWaitForCommits(t *testing.T) {
	t.Parallel()
	route := path(t, "r", "ga::w", "", "ag::w::i::out")
	w := setup(t, route)
	a := w.agent("a")
	w.store.commitsFail.Store(true)
	const n = 2 * window
	for i := range n {
		if i%1000 == 999 {
			w.settled()
		}
		a.send("ga::w", fmt.Sprint(i), "")
	}
	testwait.Eventually(w.t, "a commit fails", func() bool { return w.f.stats.CommitFailures.Load() > 0 })
	if got := w.f.stats.Forwarded.Load(); got > window {
		t.Errorf("%d are forwarded and not committed", got)
	}
	w.store.commitsFail.Store(false)
	w.count(&w.f.stats.Forwarded, n)
}

// Gateways of different versions must derive the same id, or an upgrade would forward twice.
func TestMessageIDKeepsItsFormat(t *testing.T) {
	t.Parallel()
	sum := sha256.Sum256([]byte("1:r3:src2:to2:id7"))
	v := envelope.View{Source: []byte("src"), Topic: []byte("to"), MessageID: []byte("id"), Era: 7}
	if got, want := messageID("r", &v), "fw-"+hex.EncodeToString(sum[:16]); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestRouteToAPoolWithoutConsumersCountsARejection(t *testing.T) {
	t.Parallel()
	w := setup(t, path(t, "r", "ag::w::i::in", "", "tb::w::i"))
	w.agent("a").send("ag::w::i::in", "discarded", "")
	testwait.Eventually(t, "the copy has a result", func() bool { return w.f.stats.Rejected.Load()+w.f.stats.Forwarded.Load() > 0 })
	if w.f.stats.Forwarded.Load() > 0 {
		t.Error("the discarded copy counts as forwarded")
	}
}

// Each message is sent while no gateway forwards. The last name is that of a rollback.
func TestRenamedRouteSkipsAndRepeatsNothing(t *testing.T) {
	t.Parallel()
	named := func(name string) topology.Route { return path(t, name, "ag::w::i::in", "", "ag::w::i::out") }
	w := setup(t, named("old"))
	a, out := w.agent("a"), w.agent("out")
	for _, name := range []string{"new", "old"} {
		w.f.Stop(t.Context())
		a.send("ag::w::i::in", "before "+name, "r")
		a.receipts(1)
		before := w.position(named(name))
		w = w.second(named(name))
		testwait.Eventually(t, "the route has begun", func() bool { return w.position(named(name)) > before })
		a.send("ag::w::i::in", "after "+name, "")
		out.wants("before "+name, "after "+name)
		w.count(&w.f.stats.Forwarded, 2)
		// A stop before the batch is done would forward it again.
		end, err := w.r.Barrier(t.Context(), 0)
		must(t, err)
		testwait.Eventually(t, "the position is committed", func() bool { return int64(w.position(named(name))) >= end })
	}
}
