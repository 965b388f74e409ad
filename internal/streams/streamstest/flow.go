package streamstest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// item identifies a sender's n-th send, counted from 1.
type item struct{ sender, n int }

// flow is traffic through Writers and Tails. Each sender sends numbered envelopes to its own
// address. The flow records all outcomes and reads, so that finish can check the delivery rules,
// with or without faults.
type flow struct {
	t         *testing.T
	log       Broker
	o         flowOptions
	placement streams.Placement
	driver    streams.Driver
	writers   []*streams.Writer[item]
	tails     []*streams.Tail
	stop      chan struct{}
	tasks     sync.WaitGroup

	mu         sync.Mutex
	changed    chan struct{}
	reported   map[item]streams.Outcome
	stored     int
	failed     int // NotStored, Unknown or rejected by Append
	sent       []int
	reads      map[item]int
	read       int
	lastOf     []int               // by sender: the last number read
	entries    [][]streams.Entry   // by partition
	violations map[string]struct{} // the distinct violations found
}

type flowOptions struct {
	partitions, senders int
	// each is the number of sends per sender; 0 is no limit.
	each int
	// size is the approximate size of an envelope.
	size int
	// timeout is the writers' Timeout. Default 10 s.
	timeout time.Duration
}

// window bounds a sender's sends without an outcome.
const window = 20

func startFlow(t *testing.T, log Broker, o flowOptions) *flow {
	t.Helper()
	if o.timeout == 0 {
		o.timeout = 10 * time.Second
	}
	f := &flow{
		t: t, log: log, o: o,
		placement:  streams.Placement{Partitions: o.partitions},
		driver:     open(t, log),
		stop:       make(chan struct{}),
		changed:    make(chan struct{}),
		reported:   make(map[item]streams.Outcome),
		sent:       make([]int, o.senders),
		reads:      make(map[item]int),
		lastOf:     make([]int, o.senders),
		entries:    make([][]streams.Entry, o.partitions),
		violations: make(map[string]struct{}),
	}
	name := newName()
	for i := range o.partitions {
		f.tails = append(f.tails, streams.NewTail(streams.TailOptions{
			Driver: f.driver, Partition: i, Start: streams.First(),
			Handle: func(e streams.Entry) { f.handle(i, e) },
		}))
		f.writers = append(f.writers, streams.NewWriter(streams.WriterOptions[item]{
			Driver: f.driver, Partition: i, Name: name, Timeout: o.timeout,
			Settled: f.settle,
			Follows: func(failed, later *item) bool { return failed.sender == later.sender },
		}))
	}
	for sender := range o.senders {
		f.tasks.Go(func() { f.send(sender) })
	}
	f.tasks.Go(f.watch)
	t.Cleanup(f.end)
	return f
}

// address returns the address that only this sender uses.
func (f *flow) address(sender int) string { return fmt.Sprintf("ag::flow::%d", sender) }

func (f *flow) partition(sender int) int { return f.placement.Of(f.address(sender)) }

func (f *flow) send(sender int) {
	w := f.writers[f.partition(sender)]
	padding := strings.Repeat("x", f.o.size)
	for n := 1; f.o.each == 0 || n <= f.o.each; n++ {
		i := item{sender, n}
		f.mu.Lock()
		f.sent[sender] = n
		f.mu.Unlock()
		if !f.waitFor(func() bool { return f.settledOf(sender) >= n-window }) {
			return
		}
		envelope := fmt.Appendf(nil, "%s %d %d %s", f.address(sender), sender, n, padding)
		for {
			err := w.Append(envelope, i)
			if err == nil {
				break
			}
			// A rejected envelope is not stored, so it is safe to retry.
			if !errors.Is(err, streams.ErrFull) && !errors.Is(err, streams.ErrUnavailable) {
				f.violation("append: %v", err)
				return
			}
			f.mu.Lock()
			f.failed++
			f.notify()
			f.mu.Unlock()
			select {
			case <-time.After(5 * time.Millisecond):
			case <-f.stop:
				return
			}
		}
	}
}

// settledOf returns the number up to which all of a sender's sends have an outcome.
func (f *flow) settledOf(sender int) int {
	n := max(f.sent[sender]-window-1, 0)
	for f.reported[item{sender, n + 1}] != 0 {
		n++
	}
	return n
}

func (f *flow) settle(items []item, outcome streams.Outcome) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, i := range items {
		before := f.reported[i]
		if before != 0 && !(before == streams.Unknown && outcome == streams.Stored) {
			f.violationLocked("send %v was reported as %v, then as %v", i, before, outcome)
		}
		f.reported[i] = outcome
		if outcome == streams.Stored {
			f.stored++
		} else {
			f.failed++
		}
	}
	f.notify()
}

func (f *flow) handle(partition int, e streams.Entry) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if list := f.entries[partition]; len(list) > 0 && list[len(list)-1].Offset >= e.Offset {
		f.violationLocked("offset %d was handled after %d", e.Offset, list[len(list)-1].Offset)
	}
	f.entries[partition] = append(f.entries[partition], e)
	it := streams.Open(e.Data)
	for it.Next() {
		var i item
		var address string
		if isName(string(it.Bytes())) {
			continue // the end marker of readAll
		}
		if _, err := fmt.Sscan(string(it.Bytes()), &address, &i.sender, &i.n); err != nil {
			f.violationLocked("envelope %.60q: %v", it.Bytes(), err)
			continue
		}
		f.reads[i]++
		if f.reads[i] > 1 {
			f.violationLocked("send %v was read %d times", i, f.reads[i])
			continue
		}
		f.read++
		if i.n <= f.lastOf[i.sender] {
			f.violationLocked("sender %d: %d was read after %d", i.sender, i.n, f.lastOf[i.sender])
		}
		f.lastOf[i.sender] = i.n
	}
	if it.Damaged() || it.Skipped() > 0 {
		f.violationLocked("the entry at %d is damaged", e.Offset)
	}
	f.notify()
}

// watch resets the tails when stored entries do not arrive. A tail cannot detect that itself.
func (f *flow) watch() {
	ticker := time.NewTicker(500 * time.Millisecond)
	defer ticker.Stop()
	read, still := 0, 0
	for {
		select {
		case <-f.stop:
			return
		case <-ticker.C:
		}
		f.mu.Lock()
		missing := f.read < f.stored
		if f.read != read || !missing {
			still = 0
		} else {
			still++
		}
		read = f.read
		f.mu.Unlock()
		if still >= 4 {
			still = 0
			for _, t := range f.tails {
				t.Reset()
			}
		}
	}
}

func (f *flow) notify() {
	close(f.changed)
	f.changed = make(chan struct{})
}

func (f *flow) violation(format string, args ...any) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.violationLocked(format, args...)
}

// violationLocked records a violation. The caller holds f.mu.
func (f *flow) violationLocked(format string, args ...any) {
	if len(f.violations) < 20 {
		f.violations[fmt.Sprintf(format, args...)] = struct{}{}
	}
}

// waitFor waits until cond holds, and reports false if the flow ends first. cond runs under f.mu.
func (f *flow) waitFor(cond func() bool) bool { return f.wait(cond, nil) }

func (f *flow) wait(cond func() bool, expired <-chan time.Time) bool {
	for {
		f.mu.Lock()
		ok, changed := cond(), f.changed
		f.mu.Unlock()
		if ok {
			return true
		}
		select {
		case <-changed:
		case <-f.stop:
			return false
		case <-expired:
			return false
		}
	}
}

// await waits until cond holds, and fails the test after limit.
func (f *flow) await(what string, limit time.Duration, cond func() bool) {
	f.t.Helper()
	if !f.wait(cond, time.After(limit)) {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.t.Fatalf("timed out after %v waiting for %s: stored %d, failed %d, read %d, violations %v",
			limit, what, f.stored, f.failed, f.read, f.violations)
	}
}

func (f *flow) awaitStored(n int) {
	f.t.Helper()
	f.await(fmt.Sprintf("%d stored sends", n), hangGuard, func() bool { return f.stored >= n })
}

func (f *flow) awaitRead(n int) {
	f.t.Helper()
	f.await(fmt.Sprintf("%d read sends", n), hangGuard, func() bool { return f.read >= n })
}

// awaitFailure waits until another send fails.
func (f *flow) awaitFailure() {
	f.t.Helper()
	f.mu.Lock()
	failed := f.failed
	f.mu.Unlock()
	f.await("a send to fail", hangGuard, func() bool { return f.failed > failed })
}

// awaitRecovery waits until every sender has a new send stored and read.
func (f *flow) awaitRecovery(expected time.Duration) {
	f.t.Helper()
	f.mu.Lock()
	before := append([]int(nil), f.sent...)
	f.mu.Unlock()
	begin := time.Now()
	for sender, n := range before {
		f.await(fmt.Sprintf("sender %d to recover", sender), expected+testtier.HangGuard, func() bool {
			for i := f.sent[sender]; i > n; i-- {
				if it := (item{sender, i}); f.reported[it] == streams.Stored && f.reads[it] > 0 {
					return true
				}
			}
			return false
		})
	}
	testtier.Measure(f.t, "the recovery", time.Since(begin), expected)
}

// finish stops the senders, closes the writers and checks the results. A Stored send is read
// exactly once, an Unknown one at most once, and a NotStored one never. Each sender's order holds,
// and a new consumer reads the same entries as the tails.
func (f *flow) finish() {
	f.t.Helper()
	f.stopSending()
	for _, w := range f.writers {
		if err := w.Close(boundedContext(f.t)); err != nil {
			f.t.Errorf("closing a writer: %v", err)
		}
	}
	f.mu.Lock()
	for sender, n := range f.sent {
		// Append may have rejected the last send.
		for i := 1; i < n; i++ {
			if f.reported[item{sender, i}] == 0 {
				f.violationLocked("send %v has no outcome", item{sender, i})
			}
		}
	}
	f.mu.Unlock()
	fresh := f.readWithNewDriver()
	for _, tail := range f.tails {
		tail.Close()
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	counts := map[streams.Outcome]int{}
	for i, outcome := range f.reported {
		counts[outcome]++
		switch reads := f.reads[i]; {
		case outcome == streams.Stored && reads != 1:
			f.violationLocked("send %v is stored and was read %d times", i, reads)
		case outcome == streams.NotStored && reads > 0:
			f.violationLocked("send %v is not stored and was read", i)
		}
	}
	for i := range f.reads {
		if f.reported[i] == 0 {
			f.violationLocked("send %v was read and has no outcome", i)
		}
	}
	for p, list := range fresh {
		tailed := map[uint64]string{}
		for _, e := range f.entries[p] {
			tailed[e.Offset] = string(e.Data)
		}
		for _, e := range list {
			if tailed[e.Offset] != string(e.Data) {
				f.violationLocked("the tail missed the entry at %d of partition %d, or the entry has changed", e.Offset, p)
			}
		}
	}
	for what := range f.violations {
		f.t.Error(what)
	}
	f.t.Logf("outcomes: %v, read %d", counts, f.read)
}

// readWithNewDriver reads all partitions, and waits until the tails have caught up.
func (f *flow) readWithNewDriver() [][]streams.Entry {
	f.t.Helper()
	d := open(f.t, f.log)
	defer func() { _ = d.Close() }()
	fresh := make([][]streams.Entry, f.o.partitions)
	expired := time.After(hangGuard)
	for i, tail := range f.tails {
		fresh[i] = readAll(f.t, d, i)
		for n := len(fresh[i]); n > 0; {
			f.mu.Lock()
			list, changed := f.entries[i], f.changed
			f.mu.Unlock()
			if len(list) > 0 && list[len(list)-1].Offset >= fresh[i][n-1].Offset {
				break
			}
			select {
			case <-changed:
			case <-time.After(2 * time.Second):
				tail.Reset() // as in watch
			case <-expired:
				f.t.Fatalf("the tail of partition %d does not reach the end", i)
			}
		}
	}
	return fresh
}

func (f *flow) stopSending() {
	select {
	case <-f.stop:
	default:
		close(f.stop)
	}
	f.tasks.Wait()
}

// end cleans up, also after a failed case.
func (f *flow) end() {
	f.stopSending()
	cancelled, cancel := context.WithCancel(context.Background())
	cancel()
	for _, w := range f.writers {
		_ = w.Close(cancelled)
	}
	for _, tail := range f.tails {
		tail.Close()
	}
}
