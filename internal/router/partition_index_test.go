package router

import (
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const absent = "ag::w::i::absent"

func smallCache(o *Options) { o.CacheBytes = 500 }

// inLog returns the positions of an address's messages.
func (w *world) inLog(address string) (positions []uint64) {
	for _, e := range w.log.Entries(0) {
		history.ScanEntry(e, 0, func(v *envelope.View, position int64) bool {
			if string(v.Topic) == address && v.Kind == envelope.Message {
				positions = append(positions, uint64(position))
			}
			return true
		})
	}
	return positions
}

// flush stores the index of everything that this gateway has sent.
func (w *world) flush() {
	w.t.Helper()
	w.settled()
	if err := w.r.FlushIndex(w.t.Context()); err != nil {
		w.t.Fatal(err)
	}
}

// stop closes the router.
func (w *world) stop() {
	w.t.Helper()
	if err := w.r.Close(w.t.Context()); err != nil {
		w.t.Fatal(err)
	}
}

// stores sends messages, each in an entry of its own.
func (s *session) stores(to string, texts ...string) {
	s.w.t.Helper()
	for _, text := range texts {
		s.send(to, text, "r")
		s.receipts(1)
	}
}

// catchesUp expects exactly these messages before the session is live, and acknowledges them.
func (s *session) catchesUp(texts ...string) {
	s.w.t.Helper()
	for _, text := range texts {
		m := s.message()
		if string(m.GetPayload()) != text {
			s.w.t.Fatalf("%s got %q, want %q", s.name, m.GetPayload(), text)
		}
		s.ack(m.GetDeliveryId())
	}
	testwait.Eventually(s.w.t, "the session is live", func() bool { s.pump(); return s.live() })
	s.wantsNothing()
}

func (s *session) wantsNoGap() {
	s.w.t.Helper()
	if gaps := s.reportedGaps(); len(gaps) != 0 {
		s.w.t.Fatalf("%s got the gaps %v", s.name, gaps)
	}
}

func parsed(t *testing.T, text string) address.Address {
	t.Helper()
	a, err := address.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func (w *world) backlogOf(text string) inspect.Backlog {
	w.t.Helper()
	found, err := w.r.inspector.Backlogs(w.t.Context(), []address.Address{parsed(w.t, text)})
	if err != nil {
		w.t.Fatal(err)
	}
	return found[text]
}

func TestSendToAnOfflineAddressNeedsNoStore(t *testing.T) {
	t.Parallel()
	w := setup(t, smallCache)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.store.SetFault(storetest.Unavailable)
	a.stores(absent, "1", "2")
	w.traffic(a, b, 20)
	if w.r.FlushIndex(t.Context()) == nil {
		t.Fatal("the store works: the test shows nothing")
	}
	w.store.SetFault(nil)
	w.agent("absent", client(0)).catchesUp("1", "2")
}

// shown counts the entries that a follower is offered.
type shown struct {
	follower
	entries atomic.Int64
}

func (s *shown) addressHash() (uint64, bool) {
	s.entries.Add(1)
	return s.follower.addressHash()
}

// A consumer with a sparse backlog once read all foreign traffic after its first message.
func TestSparseBacklogIsReadDirectly(t *testing.T) {
	t.Parallel()
	w := setup(t, smallCache)
	a := w.agent("a", client(0))
	// The reader measures what a seek costs, so only this distance makes it seek on any machine.
	const foreign = history.MaxSeekCost + 1 // entries between two messages
	filler := envelope.Envelope{Source: "us::u::1", Topic: "ga::w", Origin: 7, TimestampMS: w.r.nowMS()}
	for i := range 3 {
		a.stores(absent, fmt.Sprint(i))
		for range foreign {
			filler.Seq++
			w.foreign(streams.AppendEnvelope(streams.BeginEntry(nil), filler.Append(nil)))
		}
		if i == 1 {
			w.flush() // the rest is only in memory
		}
	}
	a.stores(absent, "3")
	w.settled()
	c := w.agent("absent", client(0))
	rd := &shown{follower: c.sub.inboxes[0].feed.Load()}
	w.r.parts[0].startCatchUp(rd)
	testwait.Eventually(w.t, "the session is live", c.live)
	if n := rd.entries.Load(); n >= foreign {
		t.Errorf("the consumer was offered %d entries for 4 messages", n)
	}
	c.sub.inboxes[0].Starve(c.sub.inboxes[0].At())
	c.catchesUp("0", "1", "2", "3")
}

func TestBacklogOfManySegments(t *testing.T) {
	t.Parallel()
	w := setup(t, smallCache)
	a := w.agent("a", client(0))
	var texts []string
	for i := range 150 { // more than two pages
		texts = append(texts, fmt.Sprint(i))
		a.stores(absent, texts[i])
		w.flush()
	}
	if b := w.backlogOf(absent); b.Count != 150 || !b.Exact {
		t.Errorf("the backlog is %+v", b)
	}
	if list, _, whole, err := w.r.inspector.Peek(t.Context(), parsed(t, absent), -1, 1000); len(list) != 150 || !whole || err != nil {
		t.Errorf("peeked at %d messages, whole: %v, %v", len(list), whole, err)
	}
	c := w.agent("absent", client(0))
	c.wants(texts[0])
	w.store.SetFault(storetest.Unavailable) // the next pages cannot be read
	c.catchesUp(texts[1:]...)
	w.store.SetFault(nil)
	c.leave()
	if stored, err := w.store.Backlog(t.Context(), 0, absent, none, 1); len(stored.Segments) > 0 || err != nil {
		t.Errorf("segments remain: %v, %v", stored.Segments, err)
	}
}

// A store that lost its newest commits once lost the only record of these messages.
func TestRestoredStoreLosesNoMessage(t *testing.T) {
	t.Parallel()
	for name, after := range map[string]func(w *world){
		"the consumer comes before the indexer": func(*world) {},
		"the indexer comes first":               func(w *world) { w.flush() },
		"another gateway":                       func(w *world) { w.start(smallCache) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := setup(t, smallCache)
			a, b, c := w.agent("a", client(0)), w.agent("b", client(0)), w.agent("known", client(0))
			a.stores(c.name, "consumed")
			c.catchesUp("consumed")
			c.leave()
			w.flush()
			restore := w.store.Backup()
			a.stores(absent, "1", "2")
			a.stores(c.name, "3")
			w.traffic(a, b, 20)
			w.flush()
			restore()
			after(w)
			if got := w.backlogOf(absent); got.Count != 2 || !got.Exact {
				t.Errorf("the backlog is %+v", got)
			}
			for spec, texts := range map[string][]string{"absent": {"1", "2"}, "known": {"3"}} {
				s := w.agent(spec, client(0))
				s.catchesUp(texts...)
				s.wantsNoGap()
			}
		})
	}
}

func TestRebuiltIndexLaunchesConsumers(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	restore := w.store.Backup()
	a.stores(absent, "1")
	w.flush()
	launcher := &launches{}
	w.r.SetLauncher(launcher)
	restore()
	w.flush()
	if _, ok := launcher.Load(absent); !ok {
		t.Error("the launcher was not notified")
	}
}

func TestRebuildReportsItsEnd(t *testing.T) {
	t.Parallel()
	var rebuilt atomic.Int32
	count := func(_ []string, a slog.Attr) slog.Attr {
		if a.Key == slog.MessageKey && a.Value.String() == "backlog index rebuilt from the log" {
			rebuilt.Add(1)
		}
		return a
	}
	synctest.Test(t, func(t *testing.T) {
		w := setup(t, func(o *Options) {
			o.Logger = slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{ReplaceAttr: count}))
		})
		a, x := w.agent("a", client(0)), w.r.Inspector()
		w.flush()
		restore := w.store.Backup()
		a.stores(absent, "1", "2", "3")
		w.settled()
		if lag, unstored := x.IndexLag(), x.Unstored(); lag < 3 || !slices.Contains(unstored, absent) {
			t.Errorf("before the flush: lag %d, unstored %q", lag, unstored)
		}
		w.flush()
		before := rebuilt.Load()
		restore()
		w.flush()
		if lag, unstored := x.IndexLag(), x.Unstored(); lag != 0 || len(unstored) > 0 {
			t.Errorf("after the rebuild: lag %d, unstored %q", lag, unstored)
		}
		if n := rebuilt.Load() - before; n != 1 {
			t.Errorf("the end of the rebuild was logged %d times", n)
		}
	})
}

type launches struct{ sync.Map }

func (*launches) Enabled() bool          { return true }
func (l *launches) Trigger(to, _ string) { l.Store(to, true) }

// An entry that is resent after an outage lies behind much newer ones. A consumer that had
// closed cleanly once skipped it.
func TestEntryStoredLateIsDelivered(t *testing.T) {
	t.Parallel()
	w := setup(t, smallCache)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.agent("absent", client(0)).leave()
	w.traffic(a, b, 20)
	w.stamped(absent, "late", time.Now().Add(-time.Hour))
	w.traffic(a, b, 20)
	w.flush()
	w.agent("absent", client(0)).catchesUp("late")
}

func TestBacklogsAreCountedWithoutTheLog(t *testing.T) {
	t.Parallel()
	clock := newClock()
	w := setup(t, smallCache, func(o *Options) { o.Now = clock.now })
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.worker("1", client(0)).leave()
	a.stores(absent, "consumed")
	clock.add(time.Second)
	oldest := clock.now().Truncate(time.Millisecond)
	a.stores(absent, "1", "2")
	if err := a.sender.Send(&aetherv1.SendMessage{TargetTopic: absent, TtlMs: 500}); err != nil {
		t.Fatal(err)
	}
	a.stores("ag::w::i::small", "1")
	a.stores("tb::w::i", "1", "2")
	w.traffic(a, b, 20)
	b.leave()
	w.flush()
	clock.add(time.Second)
	a.stores(absent, "3") // only in memory
	w.settled()
	c := w.agent("absent", client(0))
	c.ack(c.message().GetDeliveryId())
	testwait.Eventually(w.t, "the session is live", func() bool { c.pump(); return c.live() })
	c.sub.Leave(t.Context(), Leaving{Hurry: true})
	c.left = true

	w.log.Refuse(true)
	to, _ := address.Parse(absent)
	found, err := w.r.inspector.Backlogs(t.Context(), []address.Address{to})
	if got := found[absent]; err != nil || got.Count != 3 || !got.Exact || !got.Oldest.Equal(oldest) {
		t.Errorf("the backlog is %+v, %v; want 3 messages since %v", got, err, oldest)
	}
	pools, err := w.r.inspector.Pools(t.Context(), "", "", 10)
	if err != nil || len(pools) != 1 || pools[0].Address != "tb::w::i" || pools[0].Backlog != 2 || !pools[0].Exact {
		t.Errorf("the pools are %+v, %v", pools, err)
	}
}

// The index has dropped consumed messages, so a replay reads them from the log.
func TestReplayBelowTheIndex(t *testing.T) {
	t.Parallel()
	w := setup(t, smallCache)
	a, b, c := w.agent("a", client(0)), w.agent("b", client(0)), w.agent("absent", client(0))
	a.stores(absent, "0", "1", "2")
	c.catchesUp("0", "1", "2")
	c.leave()
	a.stores(absent, "3")
	w.traffic(a, b, 20)
	w.flush()
	if err := w.r.inspector.Replay(t.Context(), parsed(t, absent), presence.Lease{Epoch: w.epoch.Add(1)}, w.inLog(absent)[1]); err != nil {
		t.Fatal(err)
	}
	if got := w.backlogOf(absent); got.Count != 3 || !got.Exact {
		t.Errorf("the backlog is %+v", got)
	}
	w.agent("absent", client(0)).catchesUp("1", "2", "3")
}

// A follower that seeks may not read both the original and its duplicate.
func TestIndexRemembersDuplicates(t *testing.T) {
	t.Parallel()
	w := setup(t, smallCache)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	for seq := range uint64(2) {
		e := envelope.Envelope{Source: "us::u::1", Topic: absent, MessageID: "id", Payload: []byte("once"), Origin: 7, Seq: seq + 1, TimestampMS: w.r.nowMS()}
		w.foreign(streams.AppendEnvelope(streams.BeginEntry(nil), e.Append(nil)))
		w.traffic(a, b, 100)
	}
	w.flush()
	w.start(smallCache, func(o *Options) { o.Now = func() time.Time { return time.Now().Add(time.Hour) } }) // it reads nothing back
	if got := w.backlogOf(absent); got.Count != 1 {
		t.Errorf("the backlog is %+v", got)
	}
	w.agent("absent", client(0)).catchesUp("once")
}

// An identity that was offline while its stream was recreated kept its position. Once the new
// log had outgrown it, the identity missed messages without notice.
func TestStreamRecreatedWhileOffline(t *testing.T) {
	t.Parallel()
	for name, recreate := range map[string]func(w *world, b *session){
		"under a running gateway": func(w *world, b *session) {
			w.log.Lose(0, 0)
			b.send(b.name, "probe", "")
			b.recreated()
			b.leave()
		},
		"without a gateway": func(w *world, b *session) {
			b.leave()
			w.stop()
			w.log.Lose(0, 0)
			for range 100 { // the new log outgrows the mark before the indexer sees it
				w.stamped("ga::w", "filler", time.Now())
			}
			w.start(smallCache)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := setup(t, smallCache)
			a, b, c := w.agent("a", client(0)), w.agent("b", client(0)), w.agent("absent", client(0))
			w.traffic(a, b, 10)
			c.catchesUp()
			c.leave()
			a.stores(absent, "lost")
			a.stores("ag::w::i::new", "lost")
			w.flush()
			a.stores("ag::w::i::unindexed", "lost")
			w.settled()
			a.leave()
			old := w.committed(absent).Position
			recreate(w, b)

			w.stamped(absent, "kept", time.Now())
			a, b = w.agent("a2", client(0)), w.agent("b2", client(0))
			w.traffic(a, b, 40)
			w.flush()
			if end := uint64(w.r.parts[0].history.Tail() + 1); end <= old {
				t.Fatalf("the log ends at %d, below %d: the test shows nothing", end, old)
			}
			for spec, texts := range map[string][]string{"absent": {"kept"}, "new": nil, "unindexed": nil} {
				c = w.agent(spec, client(0))
				c.catchesUp(texts...)
				c.wantsOneGap(store.GapRecreated, c.name)
				c.readToTheEnd()
				c = w.agent(spec, client(0))
				c.catchesUp()
				c.wantsNoGap()
			}
			w.expectNoGapForNewcomers()
		})
	}
}

// A broker that loses its last entries must not make consumers repeat the whole log.
func TestLostEndKeepsEarlierPositions(t *testing.T) {
	t.Parallel()
	clock := newClock()
	clock.add(-time.Minute)
	ticking := func(o *Options) { o.Now = clock.now }
	w := setup(t, smallCache, ticking)
	a, c := w.agent("a", client(0)), w.agent("absent", client(0))
	a.stores(absent, "old")
	c.catchesUp("old")
	w.settled()
	kept := w.entries()
	clock.add(30 * time.Second)
	a.stores(absent, "lost", "lost too")
	c.catchesUp("lost", "lost too")
	a.leave()
	c.leave()
	w.stop()
	w.log.Lose(0, kept)
	clock.add(30 * time.Second)
	for range 5 {
		w.stamped(absent, "new", clock.now())
	}
	w.start(smallCache, ticking)
	c = w.agent("absent", client(0))
	c.catchesUp("new", "new", "new", "new", "new")
	c.wantsOneGap(store.GapRecreated, absent)
}

func TestRetentionOvertakesTheMark(t *testing.T) {
	t.Parallel()
	w := setup(t, smallCache)
	w.agent("known", client(0)).leave()
	w.stop()
	for _, text := range []string{"lost", "lost too", "kept"} {
		w.stamped(absent, text, time.Now())
	}
	w.trimTo(w.inLog(absent)[2])
	w.start(smallCache)
	w.flush()
	for spec, texts := range map[string][]string{"absent": {"kept"}, "known": nil} {
		c := w.agent(spec, client(0))
		c.catchesUp(texts...)
		c.wantsOneGap(store.GapRetention, c.name)
		c.readToTheEnd()
		c = w.agent(spec, client(0))
		c.catchesUp()
		c.wantsNoGap()
	}
	w.worker("1", delivery.Options{}).wantsNoGap()
	w.expectNoGapForNewcomers()
}

func TestDamageConcernsOnlyAddressesThatWereInUse(t *testing.T) {
	t.Parallel()
	w := setup(t, smallCache)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.agent("known", client(0)).leave()
	a.stores(absent, "kept")
	w.foreign([]byte{0xff})
	w.traffic(a, b, 20)
	w.flush()
	for spec, texts := range map[string][]string{"absent": {"kept"}, "known": nil} {
		c := w.agent(spec, client(0))
		c.catchesUp(texts...)
		if gaps := c.reportedGaps(); len(gaps) == 0 || gaps[0].Reason != store.GapDamaged {
			t.Errorf("%s got the gaps %v", spec, gaps)
		}
	}
	w.expectNoGapForNewcomers()
}

// expectNoGapForNewcomers checks that an earlier loss is not reported to identities that did not
// exist then, with or without a backlog, in their first session or their second.
func (w *world) expectNoGapForNewcomers() {
	w.t.Helper()
	w.stamped("ag::w::i::later", "first", time.Now().Add(time.Second))
	w.agent("sender", client(0)).stores("ag::w::i::other", "x") // the tail has read both
	w.flush()
	for spec, texts := range map[string][]string{"later": {"first"}, "unaddressed": nil} {
		for _, texts := range [][]string{texts, nil} {
			c := w.agent(spec, client(0))
			c.catchesUp(texts...)
			c.wantsNoGap()
			c.leave()
		}
	}
}

// A store from before the index has only a pointer to each address's first unread message. It shows that retention has
// removed messages.
func TestPointerFromBeforeTheIndex(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	a.stores(absent, "lost")
	a.stores("ag::w::i::whole", "kept")
	a.stores(absent, "kept")
	w.hasPosition("idle")
	a.leave()
	w.stop()
	pointers := map[string]int64{}
	for _, to := range []string{absent, "ag::w::i::whole"} {
		pointers[to] = int64(w.inLog(to)[0])
	}
	w.store.ReplaceIndex(pointers)
	w.trimTo(w.inLog("ag::w::i::whole")[0])
	w.start(smallCache)
	w.flush()
	c, whole, idle := w.agent("absent", client(0)), w.agent("whole", client(0)), w.agent("idle", client(0))
	c.catchesUp("kept")
	c.wantsOneGap(store.GapRetention, absent)
	whole.catchesUp("kept")
	whole.wantsNoGap()
	idle.catchesUp()
	idle.wantsNoGap()
}

func TestBothKindsOfEngineShareTheBacklog(t *testing.T) {
	t.Parallel()
	w := setup(t, smallCache)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	for i, set := range []acl.WorkspaceSet{acl.All(), acl.Workspaces("w"), acl.All()} {
		text := fmt.Sprint(i)
		err := a.sender.Send(&aetherv1.SendMessage{TargetTopic: "event::w", Payload: []byte(text), MessageType: aetherv1.MessageType_MESSAGE_TYPE_EVENT})
		if err != nil {
			t.Fatal(err)
		}
		w.traffic(a, b, 10)
		w.flush()
		if got := w.backlogOf("event::w"); got.Count != 1 {
			t.Errorf("before engine %d the backlog is %+v", i, got)
		}
		engine := w.engine(set)
		engine.catchesUp(text)
		engine.leave()
	}
}

// clock is a wall clock that is moved by hand.
type clock struct {
	mu sync.Mutex
	at time.Time
}

func newClock() *clock { return &clock{at: time.Now()} }

func (c *clock) now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.at
}

func (c *clock) add(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.at = c.at.Add(d)
}
