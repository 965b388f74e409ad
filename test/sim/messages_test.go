//go:build integration

package sim

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	jobPool = "tb::w::jobs"
	// poolRecovery covers the suspects of a lost worker, which wait 5 s for the same process and
	// then up to a minute for a worker without other jobs.
	poolRecovery = 70 * time.Second
	// maxUnconfirmed is the number of sends that a sender has in flight.
	maxUnconfirmed = 8
	// resendPause is the time after which a sender repeats a send that has failed.
	resendPause = time.Second
)

// messageID finds the messages in the entries of the log. The payload of a message is its id in
// angle brackets.
var messageID = regexp.MustCompile(`<(s\d+-\d+)>`)

// message is the ledger of one direct message or job. messages.mu guards it.
type message struct {
	id, sender, to string
	n              int // its number among the sender's messages
	// nacks is the number of deliveries that fail. A poison message fails in all.
	nacks  int
	poison bool

	sent, lastSent time.Time
	failed         time.Time // the first error
	confirmed      bool      // its last send has a final answer
	receipts       []time.Time
	// cuts are the losses of a copy.
	cuts       []*cut
	deliveries []*delivery
}

// delivery is one run of a handler.
type delivery struct {
	by         string
	began, end time.Time
	acked      bool
}

func (m *message) firstAck() *delivery {
	if i := slices.IndexFunc(m.deliveries, func(d *delivery) bool { return d.acked }); i >= 0 {
		return m.deliveries[i]
	}
	return nil
}

// messages is the workload of direct messages and pool jobs. Its receivers are agents that are
// mostly online, mostly offline, new at the end, or launched on demand, and a durable pool.
type messages struct {
	*run
	targets []string

	mu   sync.Mutex
	all  []*message
	byID map[string]*message
	// arrivals lists the messages of each address in the order of their first deliveries.
	arrivals map[string][]*message
	// known is the first connection of each address, and gaps the times of its gap notices.
	known map[string]time.Time
	gaps  map[string][]time.Time
	// earlierDeadLetters are those from before a restore, which loses them if their gateway has stopped too.
	earlierDeadLetters map[*message]bool
}

func newMessages(r *run) workload {
	return &messages{
		run: r, byID: map[string]*message{}, arrivals: map[string][]*message{},
		known: map[string]time.Time{}, gaps: map[string][]time.Time{}, earlierDeadLetters: map[*message]bool{},
	}
}

func (l *messages) start() {
	l.timeline.watchLog(l.logLost)
	l.timeline.watchRestores(func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.earlierDeadLetters = l.deadLetters()
	})
	for i, pause := range []time.Duration{0, 10 * time.Second, 60 * time.Second} {
		l.supervise(l.receiver(fmt.Sprint("r", i), pause))
	}
	late := l.receiver("late", 0)
	l.clients.Go(func() {
		end := l.timeline.disturb(late.scope)
		<-l.work.Done()
		l.supervise(late)
		end(0)
	})
	for i := range 3 {
		l.supervise(program{name: fmt.Sprint("worker", i), scope: jobPool, recovery: poolRecovery, pause: 10 * time.Second, options: func(p *process) client.Options {
			o := l.receiving(p, jobPool)
			o.Identity, o.Durable = client.Task("w", "jobs"), true
			return o
		}})
	}
	l.launchOnDemand("lazy", func(p *process) client.Options { return l.receiving(p, lazyAgent) })
	l.targets = append(l.targets, jobPool, jobPool, lazyAgent)
	for i := range 3 {
		name := fmt.Sprint("s", i)
		l.supervise(program{
			name: name, scope: name, pause: 3 * time.Second, main: func(p *process) { l.send(p, name) },
			options: func(*process) client.Options { return client.Options{Identity: client.Agent("w", "sender", name)} },
		})
	}
}

func (l *messages) receiver(name string, pause time.Duration) program {
	id := client.Agent("w", "receiver", name)
	l.targets = append(l.targets, id.Address())
	return program{name: name, scope: id.Address(), recovery: 10 * time.Second, pause: pause, options: func(p *process) client.Options {
		o := l.receiving(p, id.Address())
		o.Identity = id
		return o
	}}
}

// receiving returns the options of a process that reads an address. The SDK's deduplication is off,
// so that the ledger sees what the gateway delivers.
func (l *messages) receiving(p *process, address string) client.Options {
	d := l.dice(p.Name)
	return client.Options{
		DedupeWindow: -1, MaxUnacked: oneOf(d, 0, 0, 1, 8),
		Handler: func(ctx context.Context, m *client.Message) error {
			return l.handle(ctx, p, address, m, upTo(d, oneOf(d, time.Millisecond, 40*time.Millisecond)))
		},
		OnNotice: func(n client.Notice) {
			if !p.Alive() {
				return
			}
			l.mu.Lock()
			defer l.mu.Unlock()
			switch n := n.(type) {
			case client.Connected:
				if l.known[address].IsZero() {
					l.known[address] = time.Now()
				}
			case client.Gap:
				p.note("gets a gap: %+v", n)
				if n.Reason != "reconnected" { // that one concerns only broadcasts, and excuses no loss
					l.gaps[address] = append(l.gaps[address], time.Now())
				}
			}
		},
	}
}

var errNack = errors.New("the handler fails this delivery")

func (l *messages) handle(ctx context.Context, p *process, address string, got *client.Message, takes time.Duration) error {
	l.mu.Lock()
	m := l.byID[got.ID]
	if m == nil || m.to != address || string(got.Payload) != "<"+m.id+">" || got.Source != "ag::w::sender::"+m.sender {
		l.mu.Unlock()
		if got.Source != "ag::w::sender::lazy-waker" {
			l.violate("a receiver gets only its own messages, unchanged", "%s got %q with id %q from %s", p.Name, got.Payload, got.ID, got.Source)
		}
		return nil
	}
	if !p.Alive() {
		l.mu.Unlock()
		return errNack
	}
	if len(m.deliveries) == 0 {
		l.arrivals[address] = append(l.arrivals[address], m)
	}
	d, fails := &delivery{by: p.Name, began: time.Now()}, m.poison || len(m.deliveries) < m.nacks
	m.deliveries = append(m.deliveries, d)
	l.mu.Unlock()

	position, _ := got.Position()
	p.note("gets %s at %d, attempt %d, fails %t", m.id, position, got.Attempt, fails)
	fails = !world.Sleep(ctx, takes) || fails
	l.mu.Lock()
	defer l.mu.Unlock()
	d.end, d.acked = time.Now(), !fails && p.Alive()
	switch {
	case m.poison:
		return client.RetryAfter(errNack, 100*time.Millisecond)
	case fails:
		return errNack
	}
	return nil
}

// send is the main function of a sender. It keeps its messages in an outbox that outlives the process.
func (l *messages) send(p *process, name string) {
	d := l.dice(p.Name)
	slots := make(chan struct{}, maxUnconfirmed)
	submit := func(m *message) {
		select {
		case slots <- struct{}{}:
		case <-p.Context().Done():
			return
		}
		wait := l.transmit(p, m)
		p.spawn(func() {
			defer func() { <-slots }()
			for !wait() && world.Sleep(p.Context(), resendPause) {
				wait = l.transmit(p, m)
			}
		})
	}
	for _, m := range l.outbox(name, func(m *message) bool { return !m.confirmed }) {
		submit(m)
	}
	for checked := time.Now(); world.Sleep(p.Context(), upTo(d, oneOf(d, 2*time.Millisecond, 2*time.Second))) && l.work.Err() == nil; {
		// The first sender repeats its recent messages after a loss of the log, as the manual advises.
		for _, loss := range l.timeline.logLossesSince(checked) {
			checked = loss.at
			for _, m := range l.outbox(name, func(m *message) bool { return name == "s0" && m.confirmed && m.sent.After(loss.from) }) {
				submit(m)
			}
		}
		m := &message{sender: name, to: oneOf(d, l.targets...), nacks: oneOf(d, 0, 0, 0, 0, 0, 0, 0, 0, 1, 2), poison: d.IntN(200) == 0, sent: time.Now()}
		if l.add(p, m) {
			submit(m)
		}
	}
}

func (l *messages) add(p *process, m *message) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	m.n = len(l.all)
	m.id = fmt.Sprint(m.sender, "-", m.n)
	if p.Alive() {
		l.all, l.byID[m.id] = append(l.all, m), m
	}
	return p.Alive()
}

// outbox marks some messages of a sender as unconfirmed, and returns them in their order.
func (l *messages) outbox(sender string, pick func(*message) bool) (picked []*message) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, m := range l.all {
		if m.sender == sender && pick(m) {
			m.confirmed, picked = false, append(picked, m)
		}
	}
	return picked
}

// transmit sends a message once. wait records the answer, and reports whether it is final.
func (l *messages) transmit(p *process, m *message) (wait func() (final bool)) {
	p.note("sends %s to %s", m.id, m.to)
	l.mu.Lock()
	m.lastSent = time.Now()
	l.mu.Unlock()
	pending, err := p.client.SendAsync(p.Context(), m.to, []byte("<"+m.id+">"), client.WithMessageID(m.id))
	return func() bool {
		var receipt client.Receipt
		if err == nil {
			receipt, err = pending.Wait(p.Context())
		}
		if !p.Alive() || errors.Is(err, client.ErrClosed) {
			return true
		}
		p.note("has the answer for %s: duplicate %t, no consumers %t, error %v", m.id, receipt.Duplicate, receipt.NoConsumers, err)
		l.mu.Lock()
		defer l.mu.Unlock()
		if err != nil && m.failed.IsZero() {
			m.failed = time.Now()
		}
		switch {
		case client.SafeToRetry(err):
			return false
		case receipt.NoConsumers:
		case err != nil:
			l.violate("a valid send fails only with an error that is safe to retry", "%s: %v", m.id, err)
		default:
			m.receipts = append(m.receipts, time.Now())
		}
		m.confirmed = true
		return true
	}
}

func (l *messages) logLost(c *cut) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for m := range l.within(c.entries) {
		m.cuts = append(m.cuts, c)
	}
}

// within returns the messages that entries of the log contain. The caller holds mu.
func (l *messages) within(entries []streams.Entry) map[*message]bool {
	found := map[*message]bool{}
	for _, e := range entries {
		for _, match := range messageID.FindAllSubmatch(e.Data, -1) {
			found[l.byID[string(match[1])]] = true
		}
	}
	return found
}

// stored returns the messages in the partitions from first to last. The caller holds mu.
func (l *messages) stored(first, last int) map[*message]bool {
	var entries []streams.Entry
	for partition := first; partition <= last; partition++ {
		entries = append(entries, l.w.Log.Entries(partition)...)
	}
	return l.within(entries)
}

// deadLetters returns the messages that were dead-lettered. The caller holds mu.
func (l *messages) deadLetters() map[*message]bool {
	page, err := l.w.Database.Store().DeadLetters(context.Background(), store.DeadLetterQuery{To: math.MaxUint64, Limit: math.MaxInt32, Brief: true})
	if err != nil {
		l.violate("the dead letters can be read", "%v", err)
	}
	dead := maps.Clone(l.earlierDeadLetters)
	for _, letter := range page.Letters {
		if m := l.byID[letter.MessageID]; m != nil {
			dead[m] = true
		}
	}
	return dead
}
