//go:build integration

package sim

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	// burstScope is the scope of all programs of the workload.
	burstScope = "bursts"
	// liveLimit is shorter than the interval of appends to a live reader, and than the poll that
	// replaces a lost notice.
	liveLimit = 200 * time.Millisecond
)

// bursts is the workload of the short path of calls. A user makes several calls at once, so that they share
// frames and statements, and reads each live from its creation.
type bursts struct {
	*run

	mu      sync.Mutex
	byKey   map[string]*burstCall
	reading int
}

// burstCall is the ledger of one call. bursts.mu guards ids and wrote.
type burstCall struct {
	key, to, request string
	words            int
	created          time.Time
	ids              []string             // as the caller and the handlers saw them
	wrote            map[string]time.Time // by word; "" is the handler's return
}

func (c *burstCall) word(i int) string { return fmt.Sprintf("%s/%d ", c.key, i) }

func (c *burstCall) text() (text string) {
	for i := range c.words {
		text += c.word(i)
	}
	return text
}

func newBursts(r *run) workload { return &bursts{run: r, byKey: map[string]*burstCall{}} }

func (l *bursts) start() {
	for i := range 1 + l.plan.gateways {
		l.supervise(program{
			name: fmt.Sprint("quick", i), scope: burstScope, recovery: graceRecovery, pause: 5 * time.Second,
			options: func(*process) client.Options {
				return client.Options{Identity: client.Agent("w", "quick", fmt.Sprint(i))}
			},
			main: func(p *process) { _ = p.client.Serve(p.Context(), l.answer, client.ServeConcurrency(2)) },
		})
	}
	l.supervise(program{
		name: "burster", scope: burstScope, pause: 5 * time.Second, main: l.create,
		options: func(*process) client.Options { return client.Options{Identity: client.User("burster", "1")} },
	})
}

func (l *bursts) locked(f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f()
}

func (l *bursts) answer(ctx context.Context, call *client.Call) error {
	var c *burstCall
	l.locked(func() { c = l.byKey[strings.TrimSpace(call.Text)] })
	if c == nil || call.Text != c.request {
		l.violate("a handler gets the caller's text", "%s has %.20q", call.ID, call.Text)
		return nil
	}
	l.locked(func() { c.ids = append(c.ids, call.ID) })
	for i := range c.words {
		if i > 0 && !world.Sleep(ctx, 270*time.Millisecond) {
			return ctx.Err()
		}
		l.locked(func() { c.wrote[c.word(i)] = time.Now() })
		if _, err := call.WriteString(c.word(i)); err != nil {
			return err
		}
	}
	l.locked(func() { c.wrote[""] = time.Now() })
	return nil
}

func (l *bursts) create(p *process) {
	for d := l.dice(p.Name); world.Sleep(p.Context(), upTo(d, 20*time.Second)) && l.work.Err() == nil; {
		for range 1 + d.IntN(5) {
			c := &burstCall{to: oneOf(d, "ag::w::quick::0", "tb::w::quick", "tb::w::quick"), words: oneOf(d, 0, 1, 3, 12), created: time.Now(), wrote: map[string]time.Time{}}
			l.locked(func() {
				c.key = fmt.Sprint("b", len(l.byKey))
				c.request = c.key + strings.Repeat(" ", oneOf(d, 0, 0, 0, 20_000, 40_000))
				l.byKey[c.key] = c
				l.reading++
			})
			p.spawn(func() {
				defer l.locked(func() { l.reading-- })
				if err := l.call(p, c); err != nil && p.Alive() && !errors.Is(err, client.ErrClosed) && !l.timeline.rolledBack(c.created, time.Now()) {
					l.violate("a reader gets the exact output", "%s: %v", c.key, err)
				}
			})
		}
	}
}

// call makes a call and reads it. It reads a long answer again, when the gateway has packed that.
func (l *bursts) call(p *process, c *burstCall) error {
	answer, err := p.client.Call(p.Context(), c.to, c.request, client.WithLiveOutput(), client.WithCallAttempts(manyAttempts))
	if err != nil {
		return err
	}
	p.note("creates %s as %s", c.key, answer.ID)
	l.locked(func() { c.ids = append(c.ids, answer.ID) })
	text := ""
	for e, err := range answer.Events(p.Context()) {
		if err != nil {
			return err
		}
		if text += e.Text; e.Kind == client.EventReset {
			text = ""
		}
		for word := range strings.FieldsSeq(e.Text) {
			l.checkDelay(c, word+" ")
		}
	}
	if l.checkDelay(c, ""); text == c.text() && c.words > 3 && world.Sleep(p.Context(), 12*time.Second) {
		if answer, err = p.client.Attach(p.Context(), answer.ID); err == nil {
			text, err = answer.Text(p.Context())
		}
	}
	if err == nil && text != c.text() {
		return fmt.Errorf("the text is %q, want %q", text, c.text())
	}
	return err
}

func (l *bursts) checkDelay(c *burstCall, word string) {
	var wrote time.Time
	if l.locked(func() { wrote = c.wrote[word] }); !l.timeline.calm(c.created, time.Now(), burstScope) {
		return
	}
	if l.tally.add("bursts: timed events", 1); time.Since(wrote) > liveLimit {
		l.violate("a live reader waits for no timer", "%s wrote %q at %s, and it took %v", c.key, word, clock(wrote), time.Since(wrote))
	}
}

func (l *bursts) finished() (finished bool) {
	l.locked(func() { finished = l.reading == 0 })
	return finished && len(l.openTasks(func(t store.Task) bool { return t.Implementation == "quick" })) == 0
}

func (l *bursts) check() {
	if !l.finished() {
		l.violate("no call is stranded", "a call of a burst has not ended for its reader")
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range l.byKey {
		l.tally.add("bursts: calls", 1)
		if c.ids = slices.Compact(c.ids); len(c.ids) > 1 && !l.timeline.rolledBack(c.created, time.Now()) {
			l.violate("one key makes one call", "%s has the ids %v", c.key, c.ids)
		}
	}
}
