package router

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// withDeadLetters is setup with the stream in which release 1.0.0 keeps its dead letters.
func withDeadLetters(t *testing.T, change ...func(*Options)) *world {
	t.Helper()
	w := &world{t: t, log: streamstest.NewMemory(2), store: storetest.NewMemory(time.Now)}
	w.start(change...)
	return w
}

func (s *session) nack(id uint64) {
	s.w.t.Helper()
	n, err := s.box.Nack(id, true, "")
	if err != nil {
		s.w.t.Fatal(err)
	}
	s.w.r.Nacked(n, retry.Nack{})
}

// reject nacks a message until its last attempt.
func (s *session) reject(text string) (last *aetherv1.IncomingMessage) {
	s.w.t.Helper()
	for range maxAttempts {
		last = s.message()
		if string(last.GetPayload()) != text {
			s.w.t.Fatalf("got %q", last.GetPayload())
		}
		s.nack(last.GetDeliveryId())
	}
	return last
}

func (w *world) deadLetters(from uint64, limit int) ([]deadletter.Record, uint64) {
	w.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), hangGuard)
	defer cancel()
	list, next, err := w.r.dead.List(ctx, from, limit, deadletter.Filter{})
	if err != nil {
		w.t.Fatal(err)
	}
	return list, next
}

// The position passes a message only once it is in the dead-letter queue (delivery rule S8).
func TestLastAttemptDeadLetters(t *testing.T) {
	t.Parallel()
	w := withDeadLetters(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	if list, next := w.deadLetters(0, 10); len(list) != 0 || next != 0 {
		t.Fatalf("a new log has %v", list)
	}
	err := a.sender.Send(&aetherv1.SendMessage{
		TargetTopic: b.name, Payload: []byte("bad"), MessageId: "id1", Metadata: map[string]string{"k": "v"}, Subject: "s.t",
	})
	if err != nil {
		t.Fatal(err)
	}
	last := b.reject("bad")
	testwait.Eventually(w.t, "the dead letters are stored", func() bool { return w.r.stats.DeadLetters.Load() == 1 })
	w.settled()
	testwait.Eventually(w.t, "the delivery is closed", func() bool { _, _, open := b.box.PositionOf(last.GetDeliveryId()); return !open })
	at := w.inLog(b.name)[0]
	testwait.Eventually(w.t, "the position is committed", func() bool {
		w.r.commit(context.Background())
		row := w.committed(b.name)
		return row != nil && row.Position >= at
	})
	list, _ := w.deadLetters(0, 10)
	if len(list) != 1 {
		t.Fatalf("the log has %v", list)
	}
	d := list[0]
	if d.Reason != deadletter.Rejected || d.Attempts != maxAttempts || d.Original != at || d.At.IsZero() {
		t.Errorf("got %+v", d)
	}
	if m := d.Message; m.GetTopic() != b.name || m.GetSource() != a.name || m.GetMessageId() != "id1" || m.GetSubject() != "s.t" ||
		string(m.GetPayload()) != "bad" || len(m.GetMetadata()) != 1 || m.GetMetadata()["k"] != "v" || m.GetTimestampMs() == 0 {
		t.Errorf("got %v", m)
	}
}

// While the dead-letter queue is unavailable, the next session gets the message again (delivery
// rule S8).
func TestDeliveryStaysOpenUntilItsDeadLetterIsStored(t *testing.T) {
	t.Parallel()
	w := withDeadLetters(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	a.send(b.name, "bad", "r")
	a.receipts(1)
	w.settled()
	// Nack the last attempt while the store takes no dead letter.
	for range maxAttempts - 1 {
		b.nack(b.message().GetDeliveryId())
	}
	last := b.message()
	var writes atomic.Int64
	w.store.SetFault(storetest.Only("AddDeadLetters", func(string, func() error) error {
		writes.Add(1)
		return storetest.ErrFault
	}))
	b.nack(last.GetDeliveryId())
	testwait.Eventually(w.t, "the gateway tries again", func() bool { return writes.Load() > 1 })
	if _, _, open := b.box.PositionOf(last.GetDeliveryId()); !open {
		t.Fatal("the delivery is done before its dead letter is stored")
	}
	b.leave()
	w.store.SetFault(nil)
	b = w.agent("b", client(0))
	b.wants("bad")
}

// Delivery rule S8.
func TestDeadLetterOfWorkers(t *testing.T) {
	t.Parallel()
	w := withDeadLetters(t)
	a, one := w.agent("a", client(0)), w.worker("1", client(0))
	a.send("tb::w::i", "bad", "")
	for range maxAttempts {
		one.nack(one.message().GetDeliveryId())
	}
	testwait.Eventually(w.t, "the dead letters are stored", func() bool { return w.r.stats.DeadLetters.Load() == 1 })
	if list, _ := w.deadLetters(0, 10); len(list) != 1 || list[0].Reason != deadletter.Unfinished || list[0].Message.GetTopic() != "tb::w::i" {
		t.Fatalf("the log has %v", list)
	}
}

func TestListReplayAndPurgeDeadLetters(t *testing.T) {
	t.Parallel()
	w := withDeadLetters(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	const n = 7
	for i := range n {
		a.send(b.name, fmt.Sprint(i), "")
	}
	for range n * maxAttempts { // all together, because the backoff is long
		b.nack(b.message().GetDeliveryId())
	}
	testwait.Eventually(w.t, "the dead letters are stored", func() bool { return w.r.stats.DeadLetters.Load() == n })
	var all []deadletter.Record
	for from, pages := uint64(0), 0; ; pages++ {
		list, next := w.deadLetters(from, 3)
		all = append(all, list...)
		if from = next; next == 0 {
			if pages != 2 {
				t.Errorf("%d pages", pages+1)
			}
			break
		}
	}
	if len(all) != n {
		t.Fatalf("%d are listed", len(all))
	}
	ctx, cancel := context.WithTimeout(context.Background(), hangGuard)
	defer cancel()

	// A replay to an offline address joins its backlog.
	b.leave()
	if id, original, err := w.r.dead.Replay(ctx, all[3].Position); err != nil || id == "" || original != all[3].Message.GetMessageId() {
		t.Fatal(err)
	}
	if _, _, err := w.r.dead.Replay(ctx, all[3].Position); !errors.Is(err, deadletter.ErrReplayed) {
		t.Errorf("replayed twice: %v", err)
	}
	b = w.agent("b", client(0))
	m := b.message()
	if !bytes.Equal(m.GetPayload(), all[3].Message.GetPayload()) || m.GetSourceTopic() != a.name || m.GetMessageId() == all[3].Message.GetMessageId() ||
		m.GetMetadata()[envelope.ReplayOf] != all[3].Message.GetMessageId() || !m.GetRedelivered() {
		t.Errorf("got %v", m)
	}
	if n, err := w.r.dead.Purge(ctx, all[1].Position, all[4].Position); err != nil || n != 3 {
		t.Fatalf("purged %d: %v", n, err)
	}
	list, _ := w.deadLetters(0, 100)
	if left, want := payloads(list), payloads([]deadletter.Record{all[0], all[5], all[6]}); left != want {
		t.Errorf("left are %v, want %v", left, want)
	}
	for position, want := range map[uint64]error{
		all[2].Position: deadletter.ErrNotFound, all[3].Position: deadletter.ErrReplayed, all[6].Position + 1: deadletter.ErrNotFound, 1 << 50: deadletter.ErrNotFound,
	} {
		if _, _, err := w.r.dead.Replay(ctx, position); !errors.Is(err, want) {
			t.Errorf("replay of %d: %v, want %v", position, err, want)
		}
	}
	if list, next, err := w.r.dead.List(ctx, 1<<50, 10, deadletter.Filter{}); len(list) != 0 || next != 0 || err != nil {
		t.Errorf("beyond the end: %v, %d, %v", list, next, err)
	}

	// A replay that fails becomes a new dead letter, and still names the first message.
	for attempt := range maxAttempts {
		if attempt > 0 {
			m = b.message()
		}
		b.nack(m.GetDeliveryId())
	}
	testwait.Eventually(w.t, "the dead letters are stored", func() bool { return w.r.stats.DeadLetters.Load() == n+1 })
	again, _ := w.deadLetters(all[6].Position+1, 10)
	if len(again) != 1 || again[0].Message.GetMetadata()[envelope.ReplayOf] != all[3].Message.GetMessageId() {
		t.Fatalf("replayed and nacked: %v", again)
	}
	if _, _, err := w.r.dead.Replay(ctx, again[0].Position); err != nil {
		t.Error(err)
	}
	if again := b.message(); !bytes.Equal(again.GetPayload(), m.GetPayload()) || again.GetMetadata()[envelope.ReplayOf] != all[3].Message.GetMessageId() {
		t.Errorf("got %v", again)
	}

	// A purge of everything does not affect later dead letters.
	if n, err := w.r.dead.Purge(ctx, 0, math.MaxUint64); err != nil || n != 3 {
		t.Errorf("purged %d: %v", n, err)
	}
	a.send(b.name, "later", "")
	b.reject("later")
	testwait.Eventually(w.t, "the dead letters are stored", func() bool { return w.r.stats.DeadLetters.Load() == n+2 })
	for filter, want := range map[deadletter.Filter]int{
		{}: 1, {Prefix: "ag::w"}: 1, {Prefix: "tb::"}: 0, {Reason: deadletter.Rejected}: 1, {Reason: deadletter.Unclaimed}: 0,
	} {
		if list, _, err := w.r.dead.List(ctx, 0, 10, filter); err != nil || len(list) != want {
			t.Errorf("%+v: %v, %v", filter, list, err)
		}
	}
}

func payloads(list []deadletter.Record) string {
	texts := make([]string, len(list))
	for i, d := range list {
		texts[i] = string(d.Message.GetPayload())
	}
	return fmt.Sprint(texts)
}

// Two concurrent replays store one message (delivery rule P6). Neither gateway lists the dead
// letter afterwards.
func TestReplayOnTwoGateways(t *testing.T) {
	t.Parallel()
	w := withDeadLetters(t)
	other := w.second()
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	a.send(b.name, "bad", "")
	b.reject("bad")
	testwait.Eventually(w.t, "the dead letters are stored", func() bool { return w.r.stats.DeadLetters.Load() == 1 })
	list, _ := w.deadLetters(0, 10)
	if len(list) != 1 {
		t.Fatalf("the log has %v", list)
	}
	ctx, cancel := context.WithTimeout(context.Background(), hangGuard)
	defer cancel()
	var both sync.WaitGroup
	errs := make([]error, 2)
	for i, r := range []*Router{w.r, other.r} {
		both.Go(func() { _, _, errs[i] = r.dead.Replay(ctx, list[0].Position) })
	}
	both.Wait()
	for _, err := range errs {
		if err != nil && !errors.Is(err, deadletter.ErrReplayed) {
			t.Errorf("got %v", errs)
		}
	}
	if m := b.message(); string(m.GetPayload()) != "bad" {
		t.Errorf("got %v", m)
	}
	a.send(b.name, "end", "")
	b.wants("end")
	for _, r := range []*Router{w.r, other.r} {
		if list, _, err := r.dead.List(ctx, 0, 10, deadletter.Filter{}); len(list) != 0 || err != nil {
			t.Errorf("listed are %v, %v", list, err)
		}
	}
}

// countingLog counts the entries that are picked.
type countingLog struct {
	streams.Driver
	picked atomic.Int64
}

func (l *countingLog) Pick(ctx context.Context, p int, offset uint64, visit streams.Picker) error {
	return l.Driver.Pick(ctx, p, offset, func(e streams.Entry) (uint64, bool) {
		l.picked.Add(1)
		return visit(e)
	})
}

// An ending session waits only briefly for its dead letters, so they must not cost a read each.
func TestDeadLettersOfOneEntryShareItsRead(t *testing.T) {
	t.Parallel()
	const n = 200
	log := new(countingLog)
	w := withDeadLetters(t, func(o *Options) { log.Driver, o.Driver, o.CacheBytes, o.Retry.MaxAttempts = o.Driver, log, 2000, 1 })
	a := w.agent("a", client(0))
	w.log.Stall(true) // the sends gather in few entries
	for range n {
		a.send("ag::w::i::b", "bad", "")
	}
	w.log.Stall(false)
	for range 4 { // until they have left the cache
		a.send("ag::w::i::other", strings.Repeat("x", 1000), "")
		w.settled()
	}
	b := w.agent("b", client(n))
	var ids []uint64
	for range n {
		ids = append(ids, b.message().GetDeliveryId())
	}
	before := log.picked.Load()
	for _, id := range ids {
		b.nack(id)
	}
	testwait.Eventually(w.t, "the dead letters are stored", func() bool { return w.r.stats.DeadLetters.Load() == n })
	if picked := log.picked.Load() - before; picked == 0 || picked > n/2 {
		t.Errorf("%d dead letters read %d entries", n, picked)
	}
}

// The largest message and the longest error do not fit into one entry of the log, but the table keeps both.
func TestLargestMessageWithALongErrorBecomesADeadLetter(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, b := w.agent("a", client(0)), w.consumer(consumerAgent, "one")
		err := a.sender.Send(&aetherv1.SendMessage{
			TargetTopic: b.name, Payload: make([]byte, 1_000_000), Metadata: map[string]string{"k": strings.Repeat("v", 16<<10-1)},
		})
		if err != nil {
			t.Fatal(err)
		}
		for range 20 {
			b.nackWith(b.message(), retry.Nack{After: time.Millisecond, Error: strings.Repeat("e", 16<<10)})
		}
		time.Sleep(time.Second)
		list, _ := w.deadLetters(0, 10)
		if len(list) != 1 || len(list[0].Message.GetPayload()) != 1_000_000 || len(list[0].LastError) != 16<<10 {
			t.Errorf("the queue has %d dead letters, or an incomplete one", len(list))
		}
	})
}

// oneGrant authorises every send for the user u. It permits a replay once it is stored.
type oneGrant struct{ stored bool }

func (*oneGrant) Authorize(*acl.Principal, string, *aetherv1.AuthorizationContext, address.Address, string) (onBehalf []byte, unknown bool, err *wireerr.Error) {
	return []byte("\x0a\x04user\x12\x01u"), false, nil
}

func (g *oneGrant) CheckReplay(context.Context, *acl.Principal, []byte, address.Address, string, time.Time) *wireerr.Error {
	if !g.stored {
		return wireerr.New(wireerr.PermissionDenied, "no grant")
	}
	return nil
}

func (*oneGrant) Lookup(context.Context) error { return nil }

func TestReplayNeedsAValidGrant(t *testing.T) {
	t.Parallel()
	w, grant := withDeadLetters(t, func(*Options) {}), &oneGrant{}
	w.r.SetAuthorities(grant)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	m := &aetherv1.SendMessage{TargetTopic: b.name, Payload: []byte("bad"), Authorization: &aetherv1.AuthorizationContext{GrantId: "g"}}
	if err := a.sender.Send(m); err != nil {
		t.Fatal(err)
	}
	b.reject("bad")
	testwait.Eventually(t, "the dead letter is stored", func() bool { return w.r.stats.DeadLetters.Load() == 1 })
	list, _ := w.deadLetters(0, 1)
	if _, _, err := w.r.dead.Replay(t.Context(), list[0].Position); err == nil || !strings.Contains(err.Error(), "no grant") {
		t.Fatalf("the replay without a grant: %v", err)
	}
	grant.stored = true
	if _, _, err := w.r.dead.Replay(t.Context(), list[0].Position); err != nil {
		t.Errorf("the replay under a new grant: %v", err)
	}
}
