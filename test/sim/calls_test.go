//go:build integration

package sim

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// The targets of calls: one agent, and a pool of replicas.
const (
	soloAgent   = "ag::w::solo::1"
	replicaPool = "tb::w::replica"
)

// script is what the agent and the user do in one call. It does not change.
type script struct {
	key, user, to string
	// words is the number of words in each turn. Every turn but the last ends with a question.
	words []int
	// failingTurn fails once, in the middle of its output; -1 is none.
	failingTurn int
	// attempts is the caller's choice; 0 is the default of one attempt.
	attempts int
	// stopAt is the question at which the user cancels the call, and stopAfter the time after which
	// the user cancels it in any state. -1 and 0 are never. A retry may follow.
	stopAt    int
	stopAfter time.Duration
	retry     bool
}

func newScript(d *rand.Rand, key, user string) script {
	s := script{key: key, user: user, to: oneOf(d, soloAgent, replicaPool), failingTurn: -1, stopAt: -1, attempts: oneOf(d, 0, manyAttempts, manyAttempts)}
	for range 1 + d.IntN(3) {
		s.words = append(s.words, d.IntN(7))
	}
	if s.attempts > 0 && d.IntN(3) == 0 {
		s.failingTurn = d.IntN(len(s.words))
	}
	switch s.retry = d.IntN(4) > 0; d.IntN(5) {
	case 0:
		s.stopAt = d.IntN(len(s.words))
	case 1:
		s.stopAfter = time.Millisecond + upTo(d, 4*time.Second)
	}
	return s
}

func (s script) word(turn, i int) string { return fmt.Sprintf("%s/%d/%d ", s.key, turn, i) }

func (s script) question(turn int) string { return fmt.Sprintf("%s question %d", s.key, turn) }

func replyTo(question string) string { return "yes to " + question }

// text is the output of an undisturbed call, up to the end of a turn.
func (s script) text(lastTurn int) string {
	var b strings.Builder
	for turn, words := range s.words[:lastTurn+1] {
		for i := range words {
			b.WriteString(s.word(turn, i))
		}
	}
	return b.String()
}

// call is the ledger of one call. calls.mu guards all but its script.
type call struct {
	script
	id             string
	created        time.Time
	turns          []*turn
	failed         bool // the failing turn has run
	stopping       bool // a window has begun to cancel the call
	stopped        time.Time
	retryClaimed   bool
	retried        bool // the window that claimed the retry has finished
	readers, reads int  // the windows that follow it now, and the readings that reached its end
}

// turn is one run of the handler.
type turn struct {
	by              string
	number, attempt int
	began, end      time.Time
}

// calls is the workload of streamed answers with questions. Each user has two windows, which both
// read every call and reply to every question.
type calls struct {
	*run

	mu    sync.Mutex
	all   []*call
	byKey map[string]*call
}

func newCalls(r *run) workload { return &calls{run: r, byKey: map[string]*call{}} }

func (l *calls) start() {
	agent := func(name, scope string, id client.Identity) {
		l.supervise(program{
			name: name, scope: scope, recovery: graceRecovery, pause: 10 * time.Second,
			options: func(*process) client.Options { return client.Options{Identity: id} },
			main: func(p *process) {
				_ = p.client.Serve(p.Context(), func(ctx context.Context, c *client.Call) error { return l.answer(ctx, p, c) })
			},
		})
	}
	agent("solo", soloAgent, client.Agent("w", "solo", "1"))
	agent("replica0", replicaPool, client.Task("w", "replica"))
	agent("replica1", replicaPool, client.Task("w", "replica"))
	for _, user := range []string{"alice", "bob"} {
		for window := range 2 {
			l.supervise(program{
				name: fmt.Sprint(user, window), scope: user, pause: 5 * time.Second,
				options: func(*process) client.Options { return client.Options{Identity: client.User(user, fmt.Sprint(window))} },
				main: func(p *process) {
					if window == 0 {
						p.spawn(func() { l.create(p, user) })
					}
					l.watch(p, user)
				},
			})
		}
	}
}

// answer is the agents' handler. It learns its turn from the reply, so a reply that reaches another
// question than its own repeats or skips output.
func (l *calls) answer(ctx context.Context, p *process, c *client.Call) error {
	key, number := c.Text, 0
	if c.Resumed {
		_, _ = fmt.Sscanf(c.Text, replyTo("%s question %d"), &key, &number)
		number++
	}
	t := &turn{by: p.Name, number: number, attempt: c.Attempt, began: time.Now()}
	l.mu.Lock()
	known := l.byKey[key]
	fails := false
	if known != nil {
		fails = known.failingTurn == number && !known.failed
		known.turns, known.failed = append(known.turns, t), known.failed || fails
	}
	l.mu.Unlock()
	if known == nil || number >= len(known.words) {
		l.violate("a handler gets the caller's text", "%s got %q", p.Name, c.Text)
		return nil
	}
	p.note("begins turn %d of %s, attempt %d", number, key, c.Attempt)
	defer func() {
		p.note("ends turn %d of %s: %v", number, key, context.Cause(ctx))
		l.mu.Lock()
		defer l.mu.Unlock()
		t.end = time.Now()
	}()

	d := l.dice(fmt.Sprint(key, number, c.Attempt))
	for i := range known.words[number] {
		if _, err := c.WriteString(known.word(number, i)); err != nil {
			return err
		}
		if !world.Sleep(ctx, upTo(d, oneOf(d, 20*time.Millisecond, 300*time.Millisecond, 3*time.Second))) {
			return ctx.Err()
		}
		if fails && d.IntN(2) == 0 {
			break
		}
	}
	switch {
	case fails:
		return errors.New("the handler fails this attempt")
	case number < len(known.words)-1:
		return c.NeedsInput(known.question(number))
	}
	return nil
}

// create makes a user's calls. A new process repeats the call whose id the last one did not learn.
func (l *calls) create(p *process, user string) {
	d := l.dice(p.Name)
	for c := l.next(p, d, user); c != nil; c = l.next(p, d, user) {
		options := []client.CallOption{client.WithCallKey(c.key), client.InConversation(c.key)}
		if c.attempts > 0 {
			options = append(options, client.WithCallAttempts(c.attempts))
		}
		answer, err := p.client.Call(p.Context(), c.to, c.key, options...)
		if !p.Alive() || errors.Is(err, client.ErrClosed) {
			return
		}
		if err != nil {
			l.violate("the SDK retries a valid call until it is stored", "%s: %v", c.key, err)
			return
		}
		p.note("creates %s: %+v", answer.ID, c.script)
		l.mu.Lock()
		c.id = answer.ID
		l.mu.Unlock()
		world.Sleep(p.Context(), upTo(d, 8*time.Second))
	}
}

// next returns the user's call without an id, or a new one, or nil if the work has ended.
func (l *calls) next(p *process, d *rand.Rand, user string) *call {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range l.all {
		if c.user == user && c.id == "" {
			return c
		}
	}
	if l.work.Err() != nil || !p.Alive() {
		return nil
	}
	c := &call{script: newScript(d, fmt.Sprint("c", len(l.all)), user), created: time.Now()}
	l.all, l.byKey[c.key] = append(l.all, c), c
	return c
}
