package streams_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// tailFixture is a tail on an in-memory log. It records the callbacks.
type tailFixture struct {
	*streams.Tail
	t        *testing.T
	m        *streamstest.Memory
	clock    *streamstest.Clock
	producer streams.Producer
	id       uint64

	opens atomic.Int64

	mu     sync.Mutex
	events []string
	block  chan struct{} // Handle waits for it
}

func setupTail(t *testing.T, start streams.Start, wrap func(streams.Driver) streams.Driver) *tailFixture {
	t.Helper()
	f := &tailFixture{t: t, m: streamstest.NewMemory(1), clock: streamstest.NewClock()}
	f.reopenProducer()
	d := f.m.Driver()
	if wrap != nil {
		d = wrap(d)
	}
	d = &counting{d, &f.opens}
	f.Tail = streams.NewTail(streams.TailOptions{
		Driver: d, Start: start, Clock: f.clock,
		Up:   func() { f.record("up") },
		Down: func(err error) { f.record(fmt.Sprintf("down %v", err)) },
		Handle: func(e streams.Entry) {
			list, _, _ := decode(e.Data)
			f.record(list[0])
			f.mu.Lock()
			block := f.block
			f.mu.Unlock()
			if block != nil {
				<-block
				f.record("handled")
			}
		},
	})
	t.Cleanup(f.Close)
	return f
}

func (f *tailFixture) record(event string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.events = append(f.events, event)
}

func (f *tailFixture) all() []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.Clone(f.events)
}

// check waits for the events since the last check, and compares them.
func (f *tailFixture) check(want ...string) {
	f.t.Helper()
	testwait.Eventually(f.t, fmt.Sprint(want), func() bool { return len(f.all()) >= len(want) })
	f.mu.Lock()
	defer f.mu.Unlock()
	if !slices.Equal(f.events, want) {
		f.t.Errorf("events %q, want %q", f.events, want)
	}
	f.events = nil
}

func (f *tailFixture) reopenProducer() {
	f.t.Helper()
	p, err := f.m.Driver().OpenProducer(context.Background(), 0, "feed", func(uint64) {})
	if err != nil {
		f.t.Fatal(err)
	}
	f.producer = p
	f.t.Cleanup(func() { _ = p.Close() })
}

func (f *tailFixture) store(text string) {
	f.t.Helper()
	n := len(f.m.Entries(0))
	f.id++
	if err := f.producer.Send(f.id, encode(text)); err != nil {
		f.t.Fatal(err)
	}
	testwait.Eventually(f.t, text+" to be stored", func() bool { return len(f.m.Entries(0)) == n+1 })
}

// awaitReopen advances the clock through the backoff until the tail opens again.
func (f *tailFixture) awaitReopen() {
	f.t.Helper()
	before := f.opens.Load()
	f.clock.AdvanceUntil(f.t, maxBackoff, "the tail to open again", func() bool { return f.opens.Load() > before })
}

// counting counts the attempts to open a consumer.
type counting struct {
	streams.Driver
	opens *atomic.Int64
}

func (c *counting) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	c.opens.Add(1)
	return c.Driver.OpenConsumer(ctx, partition, from, handle)
}

func (f *tailFixture) drop() {
	f.t.Helper()
	f.m.Drop()
	f.reopenProducer()
}

const (
	downLost  = "down streams: closed"
	downReset = "down streams: connection was reset"
	downStop  = "down streams: stopped"
)

func TestTailContinuesAcrossReconnects(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setupTail(t, streams.Next(), nil)
		f.check("up")
		f.store("1")
		f.store("2")
		f.check("0:1", "0:2")
		f.drop()
		f.check(downLost)
		f.store("3")
		f.awaitReopen()
		f.check("up", "0:3")
		f.Reset()
		f.check(downReset)
		f.store("4")
		f.awaitReopen()
		f.check("up", "0:4")
		f.store("5")
		f.check("0:5")
		f.Close()
		f.check(downStop)
		f.store("6")
		f.Close()
		if got := f.all(); len(got) > 0 {
			t.Errorf("events after Close: %q", got)
		}
	})
}

func TestTailReopensAtStartUntilItHandlesAnEntry(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setupTail(t, streams.Next(), nil)
		f.check("up")
		f.drop()
		f.check(downLost)
		f.store("missed")
		f.awaitReopen()
		f.check("up")
		f.store("1")
		f.check("0:1")
		f.drop()
		f.check(downLost)
		f.store("2")
		f.awaitReopen()
		f.check("up", "0:2")
	})
}

func TestTailKeepsTrying(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setupTail(t, streams.First(), nil)
		f.check("up")
		f.store("1")
		f.check("0:1")
		f.m.Refuse(true)
		f.m.Drop()
		f.check(downLost)
		for range 20 {
			f.awaitReopen()
		}
		f.m.Refuse(false)
		f.reopenProducer()
		f.store("2")
		f.clock.AdvanceUntil(t, maxBackoff, "the tail to continue", func() bool { return len(f.all()) >= 2 })
		f.check("up", "0:2")
	})
}

// A reset while the tail is down does not drop the next connection.
func TestTailResetWhileDown(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setupTail(t, streams.First(), nil)
		f.check("up")
		f.drop()
		f.check(downLost)
		f.Reset()
		f.awaitReopen()
		f.store("1")
		f.check("up", "0:1")
		f.store("2")
		f.check("0:2")
	})
}

func TestTailClosesWhileHandling(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setupTail(t, streams.First(), nil)
		f.check("up")
		release := make(chan struct{})
		f.mu.Lock()
		f.block = release
		f.mu.Unlock()
		f.store("1")
		f.store("2")
		f.check("0:1")
		closed := make(chan struct{})
		go func() {
			f.Close()
			f.record("closed")
			close(closed)
		}()
		close(release)
		<-closed
		// The tail may have handled the second entry before Close was called.
		got := f.all()
		if got[0] != "handled" || got[len(got)-1] != "closed" || got[len(got)-2] != downStop {
			t.Errorf("events %q", got)
		}
	})
}

// The tail discards the entries of an abandoned consumer, and the next consumer reads them again.
func TestTailAbandonsHungDriver(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setupTail(t, streams.First(), nil)
		f.check("up")
		f.store("1")
		f.check("0:1")
		f.m.Hang(true)
		f.Reset()
		f.check(downReset)
		opens := f.opens.Load() // closing hangs, then opening
		f.clock.AdvanceUntil(t, time.Minute, "two more attempts", func() bool { return f.opens.Load() == opens+2 })
		f.m.Hang(false)
		f.store("2")
		f.clock.AdvanceUntil(t, time.Minute, "the tail to continue", func() bool { return len(f.all()) >= 2 })
		f.check("up", "0:2")
	})
}

func TestTailClosesOnHungDriver(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setupTail(t, streams.First(), nil)
		f.check("up")
		f.m.Hang(true)
		defer f.m.Hang(false)
		closed := make(chan struct{})
		go func() {
			f.Close()
			close(closed)
		}()
		f.clock.AdvanceUntil(t, time.Second, "Close", func() bool {
			select {
			case <-closed:
				return true
			default:
				return false
			}
		})
		f.check(downStop)
	})
}

// repeating is a driver whose consumers deliver any entries that the test chooses, also after
// Close.
type repeating struct {
	streams.Driver
	mu      sync.Mutex
	handles []func(streams.Entry)
	fail    error
}

type deadConsumer struct{ done chan struct{} }

func (c *deadConsumer) Done() <-chan struct{} { return c.done }
func (c *deadConsumer) Close() error          { return nil }

func (r *repeating) OpenConsumer(_ context.Context, _ int, _ streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.fail != nil {
		return nil, r.fail
	}
	r.handles = append(r.handles, handle)
	return &deadConsumer{make(chan struct{})}, nil
}

func (r *repeating) deliver(consumer int, offsets ...uint64) {
	r.mu.Lock()
	handle := r.handles[consumer]
	r.mu.Unlock()
	for _, o := range offsets {
		handle(streams.Entry{Offset: o, Data: encode(fmt.Sprint(o)), Unused: o}) // it explains every jump
	}
}

// The tail drops repeated entries, and those from a closed consumer.
func TestTailHandlesEachEntryOnce(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		r := &repeating{fail: errors.New("not yet")}
		f := setupTail(t, streams.First(), func(d streams.Driver) streams.Driver {
			r.Driver = d
			return r
		})
		testwait.Eventually(t, "the first attempt", func() bool { return f.opens.Load() == 1 })
		r.mu.Lock()
		r.fail = nil
		r.mu.Unlock()
		f.awaitReopen()
		f.check("up")
		r.deliver(0, 0, 0, 1, 3, 2, 3)
		f.check("0:0", "0:1", "0:3")
		f.Reset()
		f.check(downReset)
		r.deliver(0, 4)
		f.awaitReopen()
		f.check("up")
		r.deliver(0, 5)
		r.deliver(1, 0, 3, 4, 6)
		f.check("0:4", "0:6")
		f.Close()
		f.check(downStop)
		r.deliver(1, 7)
		r.deliver(0, 8)
		if got := f.all(); len(got) > 0 {
			t.Errorf("events after Close: %q", got)
		}
	})
}

// A log that has lost its end reuses offsets. The tail must not skip the new entries there
// (delivery rule C2).
func TestTailSeesARewrittenEntry(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		rewritten := make(chan struct{}, 1)
		m, clock := streamstest.NewMemory(1), streamstest.NewClock()
		var mu sync.Mutex
		var got []string
		tail := streams.NewTail(streams.TailOptions{
			Driver: m.Driver(), Start: streams.First(), Clock: clock,
			Rewritten: func(uint64) { rewritten <- struct{}{} },
			Handle: func(e streams.Entry) {
				list, _, _ := decode(e.Data)
				mu.Lock()
				defer mu.Unlock()
				got = append(got, list[0])
			},
		})
		t.Cleanup(tail.Close)
		handled := func(want ...string) {
			t.Helper()
			clock.AdvanceUntil(t, time.Second, fmt.Sprint(want), func() bool { mu.Lock(); defer mu.Unlock(); return slices.Equal(got, want) })
		}
		id := uint64(0)
		store := func(texts ...string) {
			t.Helper()
			stored := make(chan struct{}, len(texts))
			p, err := m.Driver().OpenProducer(context.Background(), 0, "p", func(uint64) { stored <- struct{}{} })
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = p.Close() }()
			for _, text := range texts {
				id++
				if err := p.Send(id, streams.AppendEnvelope(streams.BeginEntry(nil), []byte(text))); err != nil {
					t.Fatal(err)
				}
				<-stored
			}
		}
		store("1", "2", "3")
		handled("0:1", "0:2", "0:3")
		m.Drop()
		store("4")
		handled("0:1", "0:2", "0:3", "0:4") // an unchanged log: each entry once

		m.Lose(0, 2)
		store("x", "y", "z")
		clock.AdvanceUntil(t, time.Second, "the call of Rewritten", func() bool { return len(rewritten) == 1 })
		tail.Rewind(streams.From(m.Entries(0)[2].Offset))
		handled("0:1", "0:2", "0:3", "0:4", "0:x", "0:y", "0:z")
	})
}

// slowFirst is a driver that takes a second to find the first entry.
type slowFirst struct{ streams.Driver }

func (d slowFirst) First(ctx context.Context, partition int) (streams.Entry, error) {
	time.Sleep(time.Second)
	return d.Driver.First(ctx, partition)
}

// Retention has removed the last handled entry. The connection ends while the tail verifies that.
func TestTailIsResetWhileItChecksRetention(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := setupTail(t, streams.First(), func(d streams.Driver) streams.Driver { return slowFirst{d} })
		f.store("1")
		f.check("up", "0:1")
		f.drop()
		f.check(downLost)
		f.store("2")
		f.m.Trim(0, f.m.Entries(0)[1].Offset)
		f.awaitReopen()
		f.check("up")
		synctest.Wait()
		f.Reset()
		f.check(downReset)
		time.Sleep(2 * time.Second)
		f.awaitReopen()
		time.Sleep(2 * time.Second)
		f.check("up", "0:2")
	})
}
