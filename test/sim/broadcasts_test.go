//go:build integration

package sim

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	broadcastWorkload = "broadcasts"
	// newsWorkspace keeps the broadcasts from the clients of other workloads.
	newsWorkspace = "news"
)

var newsAddresses = []string{"ga::" + newsWorkspace, "gu::" + newsWorkspace}

// broadcasts is the workload of a sender that numbers its broadcasts, and of agents and users that recover them.
type broadcasts struct {
	*run

	mu            sync.Mutex
	confirmed     map[string][]period // by address and number: from the first send to the receipt
	subscriptions []*subscription
	sending       int
}

type period struct{ from, to time.Time }

// subscription is the ledger of one process.
type subscription struct {
	*process
	address string
	scope   string
	began   time.Time
	numbers []int
	times   []time.Time // of numbers
	gaps    []time.Time
}

func newBroadcasts(r *run) workload {
	return &broadcasts{run: r, confirmed: map[string][]period{}, sending: len(newsAddresses)}
}

func (l *broadcasts) start() {
	for i := range 2 {
		name := fmt.Sprint("subscriber", i)
		l.subscribe(client.Options{Identity: client.Agent(newsWorkspace, name, "1")}, newsAddresses[0])
		user := client.User(name, "tab")
		claims := world.ClaimsOf(user)
		claims.Workspaces = []string{newsWorkspace}
		l.subscribe(client.Options{Identity: user, Token: l.w.Token(claims)}, newsAddresses[1])
	}
	l.supervise(program{
		name: "announcer", scope: "announcer", steady: true,
		options: func(*process) client.Options {
			return client.Options{Identity: client.Agent(newsWorkspace, "announcer", "1")}
		},
		main: func(p *process) {
			for _, address := range newsAddresses {
				p.spawn(func() { l.announce(p, address) })
			}
		},
	})
}

// announce repeats each send until it has a receipt.
func (l *broadcasts) announce(p *process, address string) {
	for n := 0; world.Sleep(l.work, 300*time.Millisecond); n++ {
		began, text := time.Now(), strconv.Itoa(n)
		for {
			if _, err := p.client.Send(p.Context(), address, []byte(text), client.WithMessageID(text)); err == nil {
				break
			}
			if !world.Sleep(p.Context(), resendPause) {
				return
			}
		}
		l.locked(func() { l.confirmed[address] = append(l.confirmed[address], period{began, time.Now()}) })
	}
	l.locked(func() { l.sending-- })
}

func (l *broadcasts) locked(f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f()
}

func (l *broadcasts) subscribe(o client.Options, address string) {
	name := o.Identity.String()
	o.DedupeWindow = -1 // the SDK must not hide a duplicate
	l.supervise(program{name: name, scope: name, options: func(p *process) client.Options {
		s := &subscription{process: p, address: address, scope: name, began: forever}
		l.locked(func() { l.subscriptions = append(l.subscriptions, s) })
		o.Handler = func(_ context.Context, m *client.Message) error {
			n, err := strconv.Atoi(string(m.Payload))
			l.locked(func() { s.numbers, s.times = append(s.numbers, n), append(s.times, time.Now()) })
			return err
		}
		o.OnNotice = func(n client.Notice) {
			l.mu.Lock()
			defer l.mu.Unlock()
			if _, ok := n.(client.Connected); ok && s.began.Equal(forever) {
				s.began = time.Now()
			}
			if gap, ok := n.(client.Gap); ok && gap.Topic == address {
				p.note("gets a gap: %s", gap.Reason)
				s.gaps = append(s.gaps, time.Now())
			}
		}
		return o
	}})
}

// finished also waits for the subscribers, whose freezes can outlast the other faults.
func (l *broadcasts) finished() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.sending == 0 && !slices.ContainsFunc(l.subscriptions, func(s *subscription) bool {
		return s.Alive() && !l.timeline.calm(time.Now(), time.Now(), s.scope)
	})
}

func (l *broadcasts) check() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range l.subscriptions {
		l.tally.add("received broadcasts", len(s.numbers))
		l.tally.add("gaps in broadcasts", len(s.gaps))
		l.checkSubscription(s, l.confirmed[s.address])
	}
}

// checkSubscription requires a gap notice between any two messages whose numbers are not consecutive.
func (l *broadcasts) checkSubscription(s *subscription, sent []period) {
	next := slices.IndexFunc(sent, func(p period) bool { return p.from.After(s.began) })
	if next < 0 {
		return
	}
	numbers, times, since := s.numbers, s.times, s.began
	if s.Alive() { // it must also have the last message
		numbers, times = append(numbers, len(sent)), append(times, time.Now())
	}
	for i, n := range numbers {
		notified := slices.ContainsFunc(s.gaps, func(at time.Time) bool { return !at.Before(since) && !at.After(times[i]) })
		switch {
		case notified:
		case n > next && !l.lostWithTheLog(sent[next:n]):
			l.violate("every message or a gap", "%s got %d at %s, and lacks %d", s.Name, n, clock(times[i]), next)
		case n < next && i > 0:
			l.violate("broadcasts arrive once and in order", "%s got %d after %d, at %s", s.Name, n, next-1, clock(times[i]))
		}
		next, since = n+1, times[i]
	}
}

// lostWithTheLog reports whether the log may have lost all of these messages. It can do that before any gateway has read them.
func (l *broadcasts) lostWithTheLog(sends []period) bool {
	for _, send := range sends {
		if !slices.ContainsFunc(l.timeline.logLossesSince(send.from), func(x dataLoss) bool { return !x.from.After(send.to) }) {
			return false
		}
	}
	return true
}
