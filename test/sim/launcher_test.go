package sim

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	// lazyAgent is launched on demand, and exits when it has been idle for lazyIdle.
	lazyAgent = "ag::w::lazy::1"
	lazyIdle  = 2 * time.Second
	// launchRecovery is the deadline of a launch whose assignment was lost, and a grace window.
	launchRecovery = 90 * time.Second
)

// startLauncher registers the lazy agent and starts its orchestrators.
func (l *messages) startLauncher() {
	_, err := l.w.Operator(l.w.Gateways[0]).RegisterImplementation(l.ctx, &adminv1.RegisterImplementationRequest{
		Implementation: &adminv1.Implementation{Implementation: "lazy", Profile: "sim"},
	})
	if err != nil {
		l.t.Fatal(err)
	}
	var launches atomic.Int64
	for i := range 2 {
		name := fmt.Sprint("orchestrator", i)
		l.supervise(program{name: name, scope: lazyAgent, recovery: launchRecovery, pause: 10 * time.Second, options: func(p *process) client.Options {
			return client.Options{Identity: client.Orchestrator("sim", name, "sim"), OnNotice: func(n client.Notice) {
				if assigned, ok := n.(client.Assigned); ok && p.Alive() {
					name := fmt.Sprint("lazy.", launches.Add(1))
					p.note("launches %s for %s", name, assigned.Assignment.TaskID)
					p.spawn(func() { l.runLazy(name, assigned.Assignment) })
				}
			}}
		}})
	}
	// A failed launch can put the agent into a cooldown, which only a new message ends.
	l.supervise(program{
		name: "waker", scope: "waker",
		options: func(*process) client.Options { return client.Options{Identity: client.Agent("w", "sender", "waker")} },
		main: func(p *process) {
			for world.Sleep(p.Context(), time.Minute) {
				if l.work.Err() != nil {
					_, _ = p.client.Send(p.Context(), lazyAgent, []byte("wake up"))
				}
			}
		},
	})
}

// runLazy is the process of one launch.
func (l *messages) runLazy(name string, a *client.Assignment) {
	p := &process{Host: l.w.Host(name), run: l.run, connected: make(chan struct{})}
	defer p.Crash()
	defer context.AfterFunc(l.ctx, p.Crash)()
	l.tally.add("launches", 1)
	d, o := l.dice(name+" start"), l.receiving(p, lazyAgent)
	handle, active := o.Handler, make(chan struct{}, 1)
	o.Identity, o.TaskToken = client.Agent(a.Workspace, a.Implementation, a.Specifier), a.Token
	o.Handler = func(ctx context.Context, m *client.Message) error {
		select {
		case active <- struct{}{}:
		default:
		}
		return handle(ctx, m)
	}
	world.Sleep(p.Context(), upTo(d, 300*time.Millisecond))
	c, err := p.Connect(p.Context(), o)
	if err != nil {
		p.note("cannot connect: %v", err)
		l.timeline.disturb(lazyAgent)(launchRecovery)
		return
	}
	for idle := false; !idle; {
		select {
		case <-active:
		case <-c.Done():
			p.note("has ended: %v", c.Err())
			l.timeline.disturb(lazyAgent)(launchRecovery)
			return
		case <-time.After(upTo(d, lazyIdle)):
			idle = true
		}
	}
	p.note("closes")
	ctx, cancel := context.WithTimeout(p.Context(), closeLimit)
	defer cancel()
	began := time.Now()
	if err := c.Close(ctx); err != nil || !l.timeline.calm(began, time.Now()) {
		l.timeline.disturb(lazyAgent)(launchRecovery)
	}
	time.Sleep(2 * world.Latency) // the operating system sends what is left
}
