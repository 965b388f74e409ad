//go:build integration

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

// launchOnDemand registers an implementation, and starts the orchestrators of its agent with the specifier 1.
// options returns those of a launched process, which must include a message handler.
func (r *run) launchOnDemand(implementation string, options func(*process) client.Options) {
	agent := "ag::w::" + implementation + "::1"
	_, err := r.w.Operator(r.w.Gateways[0]).RegisterImplementation(r.ctx, &adminv1.RegisterImplementationRequest{
		Implementation: &adminv1.Implementation{Implementation: implementation, Profile: implementation},
	})
	if err != nil {
		r.t.Fatal(err)
	}
	var launches atomic.Int64
	for i := range 2 {
		name := fmt.Sprint(implementation, "-orchestrator", i)
		r.supervise(program{name: name, scope: agent, recovery: launchRecovery, pause: 10 * time.Second, options: func(p *process) client.Options {
			return client.Options{Identity: client.Orchestrator("sim", name, implementation), OnNotice: func(n client.Notice) {
				if assigned, ok := n.(client.Assigned); ok && p.Alive() {
					name := fmt.Sprint(implementation, ".", launches.Add(1))
					p.note("launches %s for %s", name, assigned.Assignment.TaskID)
					p.spawn(func() { r.runLazy(name, agent, assigned.Assignment, options) })
				}
			}}
		}})
	}
	// A failed launch can put the agent into a cooldown, which only a new message ends.
	waker := implementation + "-waker"
	r.supervise(program{
		name: waker, scope: waker,
		options: func(*process) client.Options { return client.Options{Identity: client.Agent("w", "sender", waker)} },
		main: func(p *process) {
			for world.Sleep(p.Context(), time.Minute) {
				if r.work.Err() != nil {
					_, _ = p.client.Send(p.Context(), agent, []byte("wake up"))
				}
			}
		},
	})
}

// runLazy is the process of one launch.
func (r *run) runLazy(name, agent string, a *client.Assignment, options func(*process) client.Options) {
	p := &process{Host: r.w.Host(name), run: r, connected: make(chan struct{})}
	defer p.Crash()
	defer context.AfterFunc(r.ctx, p.Crash)()
	r.tally.add("launches", 1)
	d, o := r.dice(name+" start"), options(p)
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
		r.timeline.disturb(agent)(launchRecovery)
		return
	}
	p.client = c
	close(p.connected)
	for idle := false; !idle; {
		select {
		case <-active:
		case <-c.Done():
			p.note("has ended: %v", c.Err())
			r.timeline.disturb(agent)(launchRecovery)
			return
		case <-time.After(upTo(d, lazyIdle)):
			idle = true
		}
	}
	p.note("closes")
	ctx, cancel := context.WithTimeout(p.Context(), closeLimit)
	defer cancel()
	began := time.Now()
	if err := c.Close(ctx); err != nil || !r.timeline.calm(began, time.Now()) {
		r.timeline.disturb(agent)(launchRecovery)
	}
	time.Sleep(2 * world.Latency) // the operating system sends what is left
}
