package streams_test

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// scripted is a driver whose confirms the test sends.
type scripted struct {
	nullDriver
	mu   sync.Mutex
	open []*scriptedProducer
}

type scriptedProducer struct {
	confirmed func(uint64)
	mu        sync.Mutex
	sent      []uint64
	once      sync.Once
	done      chan struct{}
}

func (d *scripted) OpenProducer(_ context.Context, _ int, _ string, confirmed func(uint64)) (streams.Producer, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	p := &scriptedProducer{confirmed: confirmed, done: make(chan struct{})}
	d.open = append(d.open, p)
	return p, nil
}

func (p *scriptedProducer) LastID() uint64        { return 0 }
func (p *scriptedProducer) Done() <-chan struct{} { return p.done }

func (p *scriptedProducer) Send(id uint64, _ []byte) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.sent = append(p.sent, id)
	return nil
}

func (p *scriptedProducer) Close() error {
	p.once.Do(func() { close(p.done) })
	return nil
}

// producer waits until the n-th producer has sent the given number of entries.
func (d *scripted) producer(t *testing.T, n, sends int) *scriptedProducer {
	t.Helper()
	var p *scriptedProducer
	testwait.Eventually(t, "the producer to send", func() bool {
		d.mu.Lock()
		defer d.mu.Unlock()
		if len(d.open) < n {
			return false
		}
		p = d.open[n-1]
		p.mu.Lock()
		defer p.mu.Unlock()
		return len(p.sent) >= sends
	})
	return p
}

func setupScripted(t *testing.T) (*fixture, *scripted) {
	t.Helper()
	d := new(scripted)
	f := setup(t, func(o *streams.WriterOptions[send]) { o.Driver = d })
	return f.connected(), d
}

// A confirm applies only to its own entry, and outcomes keep the order of the entries.
func TestWriterTakesConfirmsOneByOne(t *testing.T) {
	t.Parallel()
	f, d := setupScripted(t)
	f.append("a1")
	p := d.producer(t, 1, 1)
	f.clock.Advance(timeout / 100)
	f.append("a2")
	d.producer(t, 1, 2)
	p.confirmed(7)
	p.confirmed(2)
	p.confirmed(2)
	if got := f.outcomes(); len(got) > 0 {
		t.Errorf("the confirm of another entry reported %q", got)
	}
	p.confirmed(1)
	f.checkOutcomes("a1 a2 stored")
}

// The writer is resending the entry, and must keep its bytes until the new producer confirms it.
func TestWriterIgnoresConfirmsOfOldProducers(t *testing.T) {
	t.Parallel()
	f, d := setupScripted(t)
	f.append("a1")
	first := d.producer(t, 1, 1)
	f.Reset()
	f.awaitReconnect()
	second := d.producer(t, 2, 1)
	first.confirmed(1)
	if got := f.outcomes(); len(got) > 0 {
		t.Errorf("an old producer's confirm reported %q", got)
	}
	second.confirmed(1)
	f.checkOutcomes("a1 stored")
}

func TestFlushWaitsForSettledToReturn(t *testing.T) {
	t.Parallel()
	reporting, release := make(chan struct{}), make(chan struct{})
	d := new(scripted)
	f := setup(t, func(o *streams.WriterOptions[send]) {
		o.Driver = d
		o.Settled = func([]send, streams.Outcome) {
			close(reporting)
			<-release
		}
	}).connected()
	f.append("a1")
	p := d.producer(t, 1, 1)
	go p.confirmed(1)
	<-reporting
	over, cancel := context.WithCancel(context.Background())
	cancel()
	if err := f.Flush(over); !errors.Is(err, context.Canceled) {
		t.Errorf("a flush while Settled runs: %v", err)
	}
	close(release)
	f.flush()
}

// A full entry gains nothing from the pace.
func TestWriterSendsFullEntriesAtOnce(t *testing.T) {
	t.Parallel()
	f := setup(t, nil).connected()
	f.entry(1, "x")
	large := strings.Repeat("x", streams.MaxEntryBytes)
	f.append("a"+large, "b"+large, "c"+large, "d")
	f.clock.AwaitTimer(t, 2*time.Millisecond)
	f.clock.Advance(2 * time.Millisecond)
	sends := f.awaitSends(4)
	if took := sends[3].at.Sub(sends[0].at); took > 2*time.Millisecond {
		t.Errorf("three full entries took %v", took)
	}
	f.flush()
}

// The log has lost confirmed entries or the producer's name. The writer logs an error and
// continues.
func TestWriterLogsLostEntries(t *testing.T) {
	t.Parallel()
	d := new(scripted) // its last id is always 0
	var mu sync.Mutex
	var logged strings.Builder
	f := setup(t, func(o *streams.WriterOptions[send]) {
		o.Driver = d
		o.Logger = slog.New(slog.NewTextHandler(writerFunc(func(p []byte) (int, error) {
			mu.Lock()
			defer mu.Unlock()
			return logged.Write(p)
		}), nil))
	}).connected()
	f.append("a1")
	d.producer(t, 1, 1).confirmed(1)
	f.checkOutcomes("a1 stored")
	f.Reset()
	f.awaitReconnect()
	f.append("a2")
	d.producer(t, 2, 1).confirmed(2)
	f.checkOutcomes("a2 stored")
	mu.Lock()
	defer mu.Unlock()
	if got := logged.String(); strings.Count(got, "lost confirmed entries") != 1 || !strings.Contains(got, "confirmed=1") {
		t.Errorf("logged %s", got)
	}
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(p []byte) (int, error) { return f(p) }
