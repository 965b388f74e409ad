//go:build integration

package sim

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/task/machine/machinetest"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	wideName = "wide"
	widePool = "tb::w::" + wideName
)

// wideTrees is the workload of calls that make many children at once, in their own pool. Each child calls
// a tool, which is a further call, and may sleep.
type wideTrees struct {
	*run
	roots, width, replicas int
	toolSleep              time.Duration
	// childIDs has the id of each descendant, by its request.
	childIDs sync.Map
	read     atomic.Int64
}

func newWideTrees(r *run) workload {
	d := r.dice("wide")
	// The usual width exceeds the 64 dependencies of a task's wait.
	l := &wideTrees{run: r, roots: 1, width: 70, replicas: oneOf(d, 1, 2), toolSleep: oneOf(d, 0, 10*time.Second)}
	if r.seed%32 == 1 && r.seed > 2*usualRuns {
		l.roots, l.width = 3, 400 // more children than a session has subscriptions
	}
	return l
}

func (l *wideTrees) start() {
	for i := range l.replicas {
		l.supervise(program{
			name: fmt.Sprint(wideName, i), scope: widePool, recovery: graceRecovery, pause: 5 * time.Second,
			options: func(*process) client.Options { return client.Options{Identity: client.AgentReplica("w", wideName)} },
			main:    func(p *process) { _ = p.client.Serve(p.Context(), l.handle, client.ServeResumable()) },
		})
	}
	l.supervise(program{
		name: "gina", scope: "gina", steady: true,
		options: func(*process) client.Options { return client.Options{Identity: client.User("gina", "1")} },
		main: func(p *process) {
			world.Sleep(l.storm, upTo(l.dice(p.Name), stormTime))
			for i := range l.roots {
				p.spawn(func() { l.callRoot(p, fmt.Sprint("w", i)) })
			}
		},
	})
}

// handle answers the requests ROOT, ROOT/N and ROOT/N/tool. A tool returns its request, and the others
// return the answers of their children.
func (l *wideTrees) handle(ctx context.Context, c *client.Call) (err error) {
	l.tally.add("wide trees: runs of handlers", 1)
	text := c.Text + " "
	switch strings.Count(c.Text, "/") {
	case 0:
		text, err = l.gather(ctx, c)
		l.trace.note("the root %s ends turn %d: %.200v", c.Text, c.Turn(), err)
	case 1:
		text, err = l.child(ctx, c, c.Text+"/tool")
	default:
		err = c.Sleep(ctx, l.toolSleep)
		world.Sleep(ctx, 300*time.Millisecond)
	}
	if err == nil {
		_, err = c.WriteString(text)
	}
	return err
}

func (l *wideTrees) gather(ctx context.Context, c *client.Call) (string, error) {
	texts, errs := make([]string, l.width), make([]error, l.width)
	var all sync.WaitGroup
	for i := range l.width {
		all.Go(func() { texts[i], errs[i] = l.child(ctx, c, fmt.Sprint(c.Text, "/", i)) })
	}
	all.Wait()
	return strings.Join(texts, ""), errors.Join(errs...)
}

func (l *wideTrees) child(ctx context.Context, c *client.Call, request string) (string, error) {
	answer, err := c.Call(ctx, widePool, request)
	if err != nil {
		return "", err
	}
	first, _ := l.childIDs.LoadOrStore(request, answer.ID)
	if first != answer.ID && !l.timeline.rolledBack(time.Time{}, time.Now()) {
		l.violate("a replay finds its children", "%s is %s and %s", request, first, answer.ID)
	}
	return answer.Text(ctx)
}

func (l *wideTrees) callRoot(p *process, request string) {
	defer l.read.Add(1)
	var text, want string
	for i := range l.width {
		want += fmt.Sprint(request, "/", i, "/tool ")
	}
	created := time.Now()
	answer, err := p.client.Call(p.Context(), widePool, request)
	if err == nil {
		p.note("calls %s as %s", request, answer.ID)
		text, err = answer.Text(p.Context())
	}
	switch code := client.CodeOf(err); {
	case err == nil && text == want:
		l.tally.add(fmt.Sprintf("wide trees: completed with %d children", l.width), 1)
	case !p.Alive():
	case l.failedForLostChild(created, err):
		l.tally.add("lost commits that no gateway remembered: failed calls", 1)
	case code == client.CodeNotFound && l.timeline.rolledBack(created, time.Now()):
	case code == client.CodeCallFailed && strings.Contains(err.Error(), "workers in a row") && !l.timeline.calm(created, time.Now(), widePool):
	default:
		l.violate("a wide tree ends with the text of an undisturbed run", "%s has %.200q, error %.300v", request, text, err)
	}
}

func (l *wideTrees) finished() bool {
	return int(l.read.Load()) == l.roots && len(l.openCalls(wideName)) == 0
}

func (l *wideTrees) check() {
	for _, t := range l.openCalls(wideName) {
		l.violate("no call of a wide tree is stranded", "%v", machinetest.Stranded{Task: t, Why: t.Reason})
	}
	if read := int(l.read.Load()); read < l.roots {
		l.violate("a reader gets a call to its end", "%d of %d wide trees have ended", read, l.roots)
	}
}
