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

// tree is the ledger of a user's call and its descendants. applications.mu guards the fields from id on.
type tree struct {
	*handlerPlan
	user, conversation string
	// stopAfter is when the user cancels the call, and deadline when it fails; 0 is never.
	stopAfter, deadline time.Duration
	created             time.Time

	id   string
	runs []*handlerRun
	read bool // a window has read it to its end
}

// handlerRun is one run of a handler in a tree.
type handlerRun struct {
	by, key    string
	began, end time.Time
}

// applications is the workload of random resumable handlers in trees and conversations. The pools have
// few slots, so trees lend them and hold each other's.
type applications struct {
	*run
	// failed has the actions that have failed an attempt. childIDs has the id of each child, and
	// histories what each root has read first; both by key.
	failed, childIDs, histories sync.Map

	mu    sync.Mutex
	trees []*tree
	plans map[string]*handlerPlan
	roots map[string]*tree // by the key of any call
}

func newApplications(r *run) workload {
	return &applications{run: r, plans: map[string]*handlerPlan{}, roots: map[string]*tree{}}
}

func (l *applications) start() {
	for _, pool := range []string{plannerPool, helperPool} {
		name := pool[strings.LastIndex(pool, ":")+1:]
		for i := range 2 {
			l.supervise(program{
				name: fmt.Sprint(name, i), scope: pool, recovery: graceRecovery, pause: 10 * time.Second,
				options: func(*process) client.Options { return client.Options{Identity: client.AgentReplica("w", name)} },
				main: func(p *process) {
					handler := func(ctx context.Context, c *client.Call) error { return l.handle(ctx, p, c) }
					_ = p.client.Serve(p.Context(), handler, client.ServeResumable(), client.ServeConcurrency(1+i))
				},
			})
		}
	}
	for _, user := range []string{"dora", "emil", approver} {
		l.supervise(program{
			name: user + "-inbox", scope: user, pause: 5 * time.Second, main: l.answerQuestions,
			options: func(*process) client.Options { return client.Options{Identity: client.User(user, "inbox")} },
		})
		if user != approver {
			l.supervise(program{
				name: user + "-chat", scope: user, pause: 5 * time.Second, main: func(p *process) { l.chat(p, user) },
				options: func(*process) client.Options { return client.Options{Identity: client.User(user, "chat")} },
			})
		}
	}
}

// handle performs the plan of a call.
func (l *applications) handle(ctx context.Context, p *process, c *client.Call) (err error) {
	r := &handlerRun{by: p.Name, key: c.Text, began: time.Now()}
	l.mu.Lock()
	plan, root := l.plans[c.Text], l.roots[c.Text]
	if root != nil {
		root.runs = append(root.runs, r)
	}
	l.mu.Unlock()
	if root == nil || c.User != root.user {
		l.violate("a handler gets the request and the user at the root", "%s got %q of %q", p.Name, c.Text, c.User)
		return nil
	}
	l.turns.begin(c)
	l.tally.add("runs of resumable handlers", 1)
	p.note("begins %s (%s), attempt %d", plan.key, c.ID, c.Attempt)
	defer func() {
		p.note("ends %s: %v", plan.key, err)
		l.mu.Lock()
		defer l.mu.Unlock()
		r.end = time.Now()
	}()
	x := performance{l, p, c, root}
	if plan == root.handlerPlan {
		if err := x.checkConversation(ctx); err != nil {
			return err
		}
	}
	for _, a := range plan.actions {
		output, err := x.perform(ctx, a)
		if err == nil {
			_, err = c.WriteString(output)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// chat makes a user's calls, and follows those that no earlier process has read to the end.
func (l *applications) chat(p *process, user string) {
	d := l.dice(p.Name)
	l.mu.Lock()
	for _, t := range l.trees {
		if t.user == user && !t.read {
			p.spawn(func() { l.follow(p, t) })
		}
	}
	l.mu.Unlock()
	for world.Sleep(p.Context(), upTo(d, oneOf(d, time.Second, 25*time.Second, 25*time.Second))) && l.work.Err() == nil {
		t := l.newTree(d, user)
		p.spawn(func() { l.follow(p, t) })
	}
}

func (l *applications) newTree(d *rand.Rand, user string) *tree {
	l.mu.Lock()
	defer l.mu.Unlock()
	t := &tree{handlerPlan: newHandlerPlan(d, fmt.Sprint("t", len(l.trees)), 0), user: user, conversation: oneOf(d, "chat", "other"), created: time.Now()}
	switch limit := time.Millisecond + upTo(d, 10*time.Second); d.IntN(8) {
	case 0, 1:
		t.stopAfter = limit
	case 2:
		t.deadline = limit
	}
	t.walk(func(p *handlerPlan) { l.plans[p.key], l.roots[p.key] = p, t })
	l.trees = append(l.trees, t)
	return t
}

// follow makes a call or finds it by its key, and reads it to its end. It races with the inbox to reply.
func (l *applications) follow(p *process, t *tree) {
	ctx, cancel := context.WithCancel(p.Context())
	defer cancel()
	options := []client.CallOption{client.WithCallKey(t.key), client.InConversation(t.conversation), client.WithCallAttempts(manyAttempts)}
	if l.dice(p.Name+t.key+" live").IntN(2) == 0 {
		options = append(options, client.WithLiveOutput())
	}
	if t.deadline > 0 {
		options = append(options, client.WithCallDeadline(t.deadline))
	}
	answer, err := p.client.Call(ctx, t.to, t.key, options...)
	if err == nil {
		p.note("calls %s as %s: %q", t.key, answer.ID, t.text())
		l.update(func() { t.id = answer.ID })
		p.spawn(func() {
			if t.stopAfter > 0 && world.Sleep(ctx, t.stopAfter) && answer.Cancel(p.Context()) == nil && p.Alive() {
				p.note("cancels %s", t.key)
			}
		})
		err = l.readTree(ctx, p, t, answer)
	}
	switch code := client.CodeOf(err); {
	case !p.Alive() || errors.Is(err, client.ErrClosed):
		return
	case code == client.CodeNotFound && l.timeline.rolledBack(t.created, time.Now()):
	case err != nil && code != client.CodeCallFailed && code != client.CodeCallCancelled:
		l.violate("a reader gets a call to its end", "%s in %s: %v", p.Name, t.key, err)
	}
	l.update(func() { t.read = true })
}

func (l *applications) readTree(ctx context.Context, p *process, t *tree, answer *client.Answer) error {
	for d := l.dice(p.Name + t.key); ; {
		text, err := answer.Text(ctx)
		asks := client.CodeOf(err) == client.CodeNeedsInput
		exact := text == t.text() || asks && strings.HasPrefix(t.text(), text)
		if (err == nil || asks) && !exact {
			l.violate("the text equals that of an undisturbed run", "%s has %q (%v), want %q", p.Name, text, err, t.text())
		}
		problem, _ := errors.AsType[*client.Error](err)
		if !asks {
			return err
		}
		world.Sleep(ctx, 50*time.Millisecond+upTo(d, 2*time.Second))
		p.note("replies to %s in %s: error %v", problem.Message, t.key, answer.Reply(ctx, replyTo(problem.Message)))
	}
}

// answerQuestions replies to every question that the gateway lists for a user.
func (l *applications) answerQuestions(p *process) {
	for d := l.dice(p.Name); world.Sleep(p.Context(), 500*time.Millisecond+upTo(d, 2*time.Second)); {
		for q, err := range p.client.Questions(p.Context(), "") {
			if err != nil {
				break
			}
			if string(q.Data) != fmt.Sprintf("%q", q.Text) {
				l.violate("a reader gets the handler's question", "%s got %q with %s", p.Name, q.Text, q.Data)
			}
			p.note("replies to %s: error %v", q.Text, q.Reply(p.Context(), replyTo(q.Text)))
		}
	}
}

func (l *applications) update(change func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	change()
}
