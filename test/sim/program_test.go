//go:build integration

package sim

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	// silenceLimit is the time within which a gateway notices a client that has vanished.
	silenceLimit = 30 * time.Second
	// closeLimit is the time that a process gets to close its client.
	closeLimit = 10 * time.Second
)

// program is a client that runs in one process after another, as under a supervisor.
type program struct {
	name string
	// scope is what the program's absence disturbs: itself, or its pool.
	scope string
	// recovery is the time that the scope may take to work again after the loss of a process.
	recovery time.Duration
	// pause bounds the time between two processes.
	pause time.Duration
	// steady programs have no faults of their own, and keep their first process.
	steady bool
	// options returns the options of a process. Its handlers may use p.client after p.connected.
	options func(p *process) client.Options
	// main runs after the client has connected. It may be nil.
	main func(p *process)
}

// process is one run of a program.
type process struct {
	*world.Host
	run    *run
	client *client.Client
	// connected is closed when client is set.
	connected chan struct{}
	steady    bool
	// freezeNow asks the supervisor for a freeze.
	freezeNow chan struct{}
}

// inviteFreeze freezes the process, if it may have that fault now.
func (p *process) inviteFreeze() {
	if p.steady || !slices.Contains(p.run.plan.faults, clientFreezes) {
		return
	}
	select {
	case p.freezeNow <- struct{}{}:
	default:
	}
}

// note adds an event to the trace.
func (p *process) note(format string, args ...any) {
	p.run.trace.note(p.Name+" "+format, args...)
}

// spawn runs f beside the process's main function.
func (p *process) spawn(f func()) { p.run.clients.Go(f) }

// supervise runs a program until the run ends.
func (r *run) supervise(prog program) {
	absent := r.timeline.disturb(prog.scope)
	r.clients.Go(func() {
		d, recovery := r.dice(prog.name), time.Second
		for n := 1; r.ctx.Err() == nil; n++ {
			p := &process{
				Host: r.w.Host(fmt.Sprint(prog.name, ".", n)), run: r, steady: prog.steady,
				connected: make(chan struct{}), freezeNow: make(chan struct{}),
			}
			stop := context.AfterFunc(r.ctx, p.Crash)
			if p.connect(d, prog.options(p)) {
				absent(recovery)
				if prog.main != nil {
					p.spawn(func() { prog.main(p) })
				}
				absent, recovery = p.live(d, prog)
			}
			stop()
			p.Crash()
			world.Sleep(r.storm, upTo(d, prog.pause+time.Millisecond))
			world.Sleep(r.ctx, 100*time.Millisecond)
		}
	})
}

// connect tries the gateways in a random order, and reports whether the process has a client.
func (p *process) connect(d *rand.Rand, o client.Options) bool {
	gateways := slices.Clone(p.run.w.Gateways)
	d.Shuffle(len(gateways), func(i, j int) { gateways[i], gateways[j] = gateways[j], gateways[i] })
	o.WaitForIdentity = time.Minute
	began := time.Now()
	c, err := p.Connect(p.Context(), o, gateways...)
	if err != nil {
		p.note("cannot connect: %v", err)
		if p.Alive() && time.Now().After(p.run.timeline.deadline(began, silenceLimit+sessionRecovery)) {
			p.run.violate("the identity of a lost client is free within 30 s", "%s, since %s: %v", p.Name, clock(began), err)
		}
		return false
	}
	p.note("is connected")
	p.client = c
	close(p.connected)
	return true
}

// live injects the client's faults, and returns when the process must end. The program's scope is
// disturbed from then on.
func (p *process) live(d *rand.Rand, prog program) (absent func(time.Duration), recovery time.Duration) {
	r := p.run
	ends := []string{"close"}
	if slices.Contains(r.plan.faults, clientFaults) {
		ends = []string{"close", "crash", "vanish", "stall", "reset"}
	}
	if slices.Contains(r.plan.faults, clientFreezes) {
		ends = append(ends, "freeze")
	}
	for {
		how := oneOf(d, ends...)
		var due <-chan time.Time
		if r.storm.Err() == nil && !p.steady {
			due = time.After(upTo(d, oneOf(d, 10*time.Second, stormTime, 3*stormTime)))
		}
		select {
		case <-due:
		case <-p.freezeNow:
			how = "freeze"
		case <-p.client.Done():
			if p.Alive() {
				r.violate("an SDK client outlives every fault", "%s ended: %v", p.Name, p.client.Err())
			}
			return r.timeline.disturb(prog.scope), prog.recovery
		}
		if r.storm.Err() != nil {
			continue
		}
		end := r.timeline.disturb(prog.scope)
		p.note("FAULT %s", how)
		if how != "close" {
			r.countFault("client " + how)
		}
		switch how {
		case "close":
			ctx, cancel := context.WithTimeout(p.Context(), closeLimit)
			began, err := time.Now(), p.client.Close(ctx)
			cancel()
			if err == nil && r.timeline.calm(began, time.Now()) {
				time.Sleep(2 * world.Latency) // the operating system sends what is left
				return end, time.Second
			}
			return end, prog.recovery
		case "crash":
			return end, prog.recovery
		case "vanish":
			p.Vanish()
			return end, silenceLimit + prog.recovery
		case "stall":
			p.Stall(true)
			world.Sleep(r.ctx, upTo(d, oneOf(d, 3*time.Second, 40*time.Second)))
			p.Stall(false)
		case "freeze":
			// The longest ones outlast the session and the grace window.
			p.Freeze(true)
			world.Sleep(r.ctx, upTo(d, oneOf(d, 20*time.Second, 80*time.Second)))
			p.note("thaws")
			p.Freeze(false)
		case "reset":
			p.ResetConnections()
		}
		end(sessionRecovery + prog.recovery)
	}
}
