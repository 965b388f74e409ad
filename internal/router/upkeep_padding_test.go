package router

import (
	"bytes"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
)

const (
	// With this age, a third padding would come later than the promised time.
	quietAge     = 3 * time.Hour
	quietSegment = 256 << 10
	// The first padding is due after firstPadding, and the promised times are those of the manual.
	firstPadding   = quietAge + padGrace + padInterval + time.Minute
	messagesGoneBy = 2*quietAge + 2*time.Hour
	rowsGoneBy     = 2*quietAge + 5*time.Hour

	deadLetterStream = 1
)

// quietWorld is a world in virtual time whose log is a [broker], with one partition and the dead letters.
type quietWorld struct {
	*world
	broker *broker
	logged *sharedText
}

type sharedText struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (s *sharedText) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.text.Write(p)
}

func (s *sharedText) count(part string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Count(s.text.String(), part)
}

// onQuietBroker runs a test with streams that hold some segments. The test starts the routers.
func onQuietBroker(t *testing.T, segments int, test func(*testing.T, *quietWorld)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		log, kept := streamstest.NewMemory(2), storetest.NewMemory(time.Now)
		// An import of dead letters would write a barrier record to their stream.
		if _, err := kept.ImportDeadLetters(t.Context(), store.DeadLetterMark{}, store.DeadLetterMark{Complete: true}, nil); err != nil {
			t.Fatal(err)
		}
		test(t, &quietWorld{
			world: &world{t: t, log: log, store: kept}, logged: new(sharedText),
			broker: &broker{
				log: log, maxAge: quietAge, maxBytes: segments * quietSegment, segmentBytes: quietSegment,
				segments: map[int][]*brokerSegment{}, paddings: map[int][]padEntry{},
			},
		})
	})
}

// start starts a router whose configuration matches the broker.
func (w *quietWorld) start(change ...func(*Options)) {
	w.t.Helper()
	matching := func(o *Options) {
		o.Driver = &brokerDriver{Driver: o.Driver, b: w.broker, segmentBytes: int64(w.broker.segmentBytes)}
		o.Retention, o.RetentionBytes = quietAge, int64(w.broker.maxBytes)
		o.Logger = slog.New(slog.NewTextHandler(io.MultiWriter(w.logged, w.t.Output()), nil))
	}
	w.world.start(append([]func(*Options){matching}, change...)...)
}

// fill stores messages of about a segment for each of n.
func (w *quietWorld) fill(n float64) {
	w.t.Helper()
	const size = quietSegment / 8
	s := w.agent("filler", client(0))
	for range int(n * 8) {
		s.stores(absent, strings.Repeat("x", size-400))
	}
	s.leave()
}

func (w *quietWorld) addresses() int64 {
	w.t.Helper()
	counts, err := CountAddresses(w.t.Context(), w.store)
	if err != nil {
		w.t.Fatal(err)
	}
	return counts["w"]
}

// wantExpiry waits for the promised times, counted from the last message.
func (w *quietWorld) wantExpiry(sent time.Time) {
	w.t.Helper()
	if w.addresses() == 0 {
		w.t.Fatal("the store has no rows to begin with")
	}
	time.Sleep(time.Until(sent.Add(messagesGoneBy)))
	if n := w.broker.messages(0) + w.broker.messages(deadLetterStream); n > 0 {
		w.t.Errorf("%d messages remain after %v", n, messagesGoneBy)
	}
	time.Sleep(time.Until(sent.Add(rowsGoneBy)))
	if n := w.addresses(); n > 0 {
		w.t.Errorf("%d addresses remain after %v", n, rowsGoneBy)
	}
	w.wantNoEarlyRemoval()
}

func (w *quietWorld) wantNoEarlyRemoval() {
	w.t.Helper()
	w.broker.mu.Lock()
	defer w.broker.mu.Unlock()
	if n := w.broker.removedEarly; n > 0 {
		w.t.Errorf("%d messages were removed before their age", n)
	}
}

// wantPaddings expects n whole paddings of the partition, more than the retention age apart.
func (w *quietWorld) wantPaddings(n int) {
	w.t.Helper()
	size, ends := w.broker.padded(0)
	if len(ends) != n || size != n*w.broker.segmentBytes {
		w.t.Errorf("%d paddings have ended, with %d bytes; want %d of %d bytes each", len(ends), size, n, w.broker.segmentBytes)
	}
	for i := 1; i < len(ends); i++ {
		if gap := ends[i].Sub(ends[i-1]); gap <= quietAge {
			w.t.Errorf("padding %d follows the previous one after %v", i, gap)
		}
	}
}

// The worst time for a message is just after a padding.
func TestRowsAndMessagesExpireWithoutTraffic(t *testing.T) {
	for name, hourly := range map[string]bool{"RabbitMQ 3.10": false, "RabbitMQ 4": true} {
		t.Run(name, func(t *testing.T) {
			onQuietBroker(t, 8, func(t *testing.T, w *quietWorld) {
				if hourly {
					for hour := range time.Duration(16) {
						defer time.AfterFunc(hour*time.Hour, w.broker.retain).Stop()
					}
				}
				w.start()
				if _, err := w.r.dead.End(t.Context()); err != nil {
					t.Fatal(err)
				}
				time.Sleep(firstPadding)
				a, sent := w.agent("a", client(0)), time.Now()
				a.stores(absent, "unread")
				a.send(a.name, "poison", "")
				a.reject("poison")
				time.Sleep(time.Minute)
				a.leave()

				time.Sleep(quietAge - 2*time.Minute)
				letters, _ := w.deadLetters(0, 10)
				if got := [...]int{w.broker.messages(0), len(letters)}; got != [...]int{2, 1} {
					t.Errorf("just before their age, there are %v messages and dead letters, want 2 and 1", got)
				}
				w.wantExpiry(sent)
				if n, err := w.r.dead.Count(t.Context()); n != 0 || err != nil {
					t.Errorf("%d dead letters remain: %v", n, err)
				}
				if w.logged.count("cannot be padded")+w.logged.count("level=ERROR")+w.logged.count("job failed") > 0 {
					t.Error("the router has logged a fault")
				}
			})
		})
	}
}

// A partition with only barrier records holds back the rows of all others.
func TestRowsExpireBesideAStreamOfBarriers(t *testing.T) {
	onQuietBroker(t, 8, func(t *testing.T, w *quietWorld) {
		w.start()
		w.agent("a", client(0)).leave()
		w.wantExpiry(time.Now())
		if size, _ := w.broker.padded(deadLetterStream); size > 0 {
			t.Errorf("the empty stream of dead letters got %d bytes of padding", size)
		}
	})
}

// Padding would push the oldest messages out of a full stream. Once they are overdue, that no longer matters.
func TestFullStreamIsPaddedOnlyWhenItsMessagesAreOverdue(t *testing.T) {
	onQuietBroker(t, 8, func(t *testing.T, w *quietWorld) {
		w.start()
		time.Sleep(quietAge)
		sent := time.Now()
		w.fill(7.5)
		time.Sleep(quietAge - time.Minute)
		w.wantPaddings(0)
		if n := w.logged.count("cannot be padded"); n != 1 {
			t.Errorf("the router has read and reported the full stream %d times, want once", n)
		}
		w.wantExpiry(sent)
	})
}

func TestStreamWithRoomIsPaddedBesideRecentMessages(t *testing.T) {
	onQuietBroker(t, 8, func(t *testing.T, w *quietWorld) {
		w.start()
		time.Sleep(quietAge)
		w.fill(4.75)
		time.Sleep(firstPadding - quietAge)
		w.wantPaddings(1)
		w.wantNoEarlyRemoval()
	})
}

func TestStreamsThatAreNeverPadded(t *testing.T) {
	for name, c := range map[string]struct {
		segments int
		change   func(*Options)
		warning  string
	}{
		"too small": {2, func(*Options) {}, "not above three times"},
		"declared otherwise": {1, func(o *Options) {
			o.RetentionBytes, o.Driver.(*brokerDriver).unknown = 1<<30, true
		}, "is not in force"},
		"without a retention age": {8, func(o *Options) { o.Retention = 0 }, ""},
		"without segments":        {8, func(o *Options) { o.Driver = struct{ streams.Driver }{o.Driver} }, ""},
	} {
		t.Run(name, func(t *testing.T) {
			onQuietBroker(t, c.segments, func(t *testing.T, w *quietWorld) {
				w.start(c.change)
				time.Sleep(quietAge)
				w.fill(0.5)
				time.Sleep(2 * time.Hour)
				w.wantPaddings(0)
				w.wantNoEarlyRemoval()
				if n := w.logged.count(c.warning); c.warning != "" && n != 1 {
					t.Errorf("the router has logged %q %d times, want once", c.warning, n)
				}
			})
		})
	}
}

func TestBusyStreamIsNotPadded(t *testing.T) {
	onQuietBroker(t, 32, func(_ *testing.T, w *quietWorld) {
		w.start()
		for range 15 {
			w.fill(1)
			time.Sleep(20 * time.Minute)
		}
		w.wantPaddings(0)
	})
}

// candidate is a gateway that is elected when the test says so.
type candidate struct {
	oneOfTwo
	elected atomic.Bool
}

func (c *candidate) Instances() ([]presence.Instance, bool) { return nil, c.elected.Load() }

func TestOnePaddingForEachRetentionAge(t *testing.T) {
	onQuietBroker(t, 8, func(_ *testing.T, w *quietWorld) {
		first, second := new(candidate), new(candidate)
		startBoth := func() (stop func()) {
			other := &quietWorld{world: &world{t: w.t, log: w.log, store: w.store}, broker: w.broker, logged: w.logged}
			w.start(func(o *Options) { o.Presence = first })
			other.start(func(o *Options) { o.Presence = second })
			return func() {
				w.stop()
				other.stop()
			}
		}
		stop := startBoth()
		time.Sleep(firstPadding)
		w.wantPaddings(0)

		// Both believe that they are elected, and their jobs run at the same instant.
		first.elected.Store(true)
		second.elected.Store(true)
		time.Sleep(padInterval)
		w.wantPaddings(1)

		first.elected.Store(false)
		time.Sleep(time.Hour)
		stop()
		startBoth()
		time.Sleep(quietAge - time.Hour)
		w.wantPaddings(1)
		time.Sleep(2 * padInterval)
		w.wantPaddings(2)
	})
}

// awaitPadding returns while the first padding of the partition is in progress.
func (w *quietWorld) awaitPadding() {
	w.t.Helper()
	time.Sleep(quietAge + padGrace + time.Millisecond)
	if size, ends := w.broker.padded(0); size == 0 || len(ends) > 0 {
		w.t.Fatalf("no padding is in progress: %d bytes, %d ends", size, len(ends))
	}
}

func TestInterruptedPaddingIsContinued(t *testing.T) {
	onQuietBroker(t, 8, func(_ *testing.T, w *quietWorld) {
		w.start()
		w.awaitPadding()
		w.stop()
		w.start()
		time.Sleep(padInterval + time.Minute)
		w.wantPaddings(1)
	})
}

// The padding is twice as large as the cache, and larger than the quota.
func TestPaddingDisturbsNoTraffic(t *testing.T) {
	onQuietBroker(t, 0, func(t *testing.T, w *quietWorld) {
		const segment = 2 << 20
		w.broker.segmentBytes, w.broker.maxBytes = segment, 8*segment
		small := func(o *Options) { o.CacheBytes, o.ByteQuota = segment/2, segment/2 }
		w.start(small)
		a, b := w.agent("a", client(0)), w.agent("b", client(0))
		w.awaitPadding()
		began, p := time.Now(), w.r.parts[0]
		before := p.history.Tail()
		for i := range 40 { // between the entries of the padding
			a.storesWithID(b.name, fmt.Sprint(i))
			b.wants(fmt.Sprint(i))
			time.Sleep(4 * time.Millisecond)
		}
		w.wantPaddings(1)
		if _, ends := w.broker.padded(0); len(ends) == 1 && ends[0].Sub(began) < time.Second*segment/padRate*9/10 {
			t.Errorf("the padding took only %v", ends[0].Sub(began))
		}
		if !p.history.Cached(before) {
			t.Error("the padding has evicted messages from the cache")
		}
		buffers, held := map[*byte]bool{}, 0
		for _, e := range p.history.Recent(2 * segment) {
			if !buffers[&e.Data[0]] {
				buffers[&e.Data[0]], held = true, held+len(e.Data)
			}
		}
		if held > 2*padEntryKiB<<10 {
			t.Errorf("the cache holds %d bytes", held)
		}
		for name, size := range w.r.quotas.usage.All() {
			if name != "w" || size > 16<<10 {
				t.Errorf("workspace %q uses %d bytes", name, size)
			}
		}
		a.stores(absent, "indexed")
		w.flush()
		if counts, err := w.store.CountBacklogs(t.Context()); len(counts) != 1 || counts["w"] != 1 || err != nil {
			t.Errorf("the backlogs are %v, want one: %v", counts, err)
		}

		// A starting gateway reads the ids of the messages between the markers.
		a.leave()
		b.leave()
		w.stop()
		w.start(small)
		a = w.agent("a", client(0))
		a.sendsWithID(b.name, "0")
		if answer := a.answer(); !answer.GetReceipt().GetDuplicate() {
			t.Errorf("a repeated message got %v", answer)
		}
	})
}

// After a removal, the padding is the beginning of the stream.
func TestPaddingHasATimestampAndThePlacement(t *testing.T) {
	onQuietBroker(t, 8, func(t *testing.T, w *quietWorld) {
		w.start()
		w.awaitPadding()
		w.stop()
		entries := w.log.Entries(0)
		last := entries[len(entries)-1]
		if age := time.Since(time.UnixMilli(history.OldestTimestamp(last))); len(last.Data) < padEntryKiB<<10 || age > time.Minute {
			t.Errorf("the padding's entry has %d bytes, and is %v old", len(last.Data), age)
		}
		if !bytes.Contains(last.Data, []byte(w.r.readiness.fingerprint)) {
			t.Error("the padding lacks the fingerprint of the placement")
		}
	})
}
