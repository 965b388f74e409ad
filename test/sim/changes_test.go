//go:build integration

package sim

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
	"github.com/aether-gateway/gateway/test/tools/eventload"
)

// changes is the workload of the trigger whose definition changes in rolling restarts.
type changes struct {
	*run
	sent    [3]atomic.Int64 // by key
	sending atomic.Int64
	// witnesses has, by event, a process with the wide filter that was ready before the event was sent.
	// owed has the events whose witness still ran when the next event was handled.
	witnesses, owed sync.Map
}

type keyedEvent struct{ key, number int }

func newChanges(r *run) workload { return &changes{run: r} }

// addChangingTrigger gives a starting gateway the definition that is being rolled out.
func (r *run) addChangingTrigger(o *gateway.Options) {
	if !slices.Contains(r.plan.workloads, eventload.Changes) {
		return
	}
	definition := append([]string{eventload.Original}, eventload.Rollouts...)[r.rollouts.Load()]
	parsed, err := config.Load(config.Options{Mode: config.Dev, Flags: map[string]string{"triggers": definition}})
	if err != nil {
		r.t.Error(err)
	}
	o.Triggers = append(parsed.Triggers, o.Triggers...)
}

func (l *changes) start() {
	l.supervise(program{
		name: "changes worker", scope: eventload.Changes, pause: 5 * time.Second,
		options: func(*process) client.Options {
			return client.Options{Identity: client.Task(eventload.Workspace, eventload.Changes)}
		},
		main: func(p *process) { _ = eventload.ServeChanges(p.Context(), p.client, 100, l.handled) },
	})
	l.supervise(program{
		name: "changes sender", scope: eventload.Changes, steady: true,
		options: func(*process) client.Options {
			return client.Options{Identity: client.Agent(eventload.Workspace, "sender", eventload.Changes)}
		},
		main: func(p *process) {
			for key := range l.sent {
				l.sending.Add(1)
				p.spawn(func() { l.send(p, key) })
			}
		},
	})
	l.faults.Go(l.rollOut)
}

func (l *changes) rollOut() {
	d := l.dice("rollouts")
	for range eventload.Rollouts {
		l.rollouts.Add(1)
		for _, g := range l.w.Gateways {
			for taken := true; taken; _, taken = l.occupied.LoadOrStore(g.Name, true) {
				if !world.Sleep(l.storm, time.Second+upTo(d, 10*time.Second)) {
					return
				}
			}
			l.trace.note("ROLLOUT %d restarts %s", l.rollouts.Load(), g.Name)
			f := &fault{run: l.run, kind: "stop", dice: d, gateway: g, duration: time.Millisecond + upTo(d, 2*time.Second)}
			f.restart(f.stopGateway)
			g.AwaitReady(10 * time.Second)
			l.occupied.Delete(g.Name)
		}
	}
}

// wideProcesses returns the ready processes that have the wide filter.
func (l *changes) wideProcesses() (list []*gateway.Gateway) {
	for _, g := range l.w.Gateways {
		core := g.Core()
		_, stopping := l.stopped.Load(core)
		if core != nil && !stopping && core.Triggers[0].Filter.String() == "changes.#" && g.AwaitReady(time.Nanosecond) {
			list = append(list, core)
		}
	}
	return list
}

func (l *changes) send(p *process, key int) {
	defer l.sending.Add(-1)
	d := l.dice(fmt.Sprint(eventload.Changes, key))
	for n := 0; world.Sleep(l.work, upTo(d, oneOf(d, 50*time.Millisecond, 6*time.Second))); n++ {
		if wide := l.wideProcesses(); len(wide) > 0 {
			l.witnesses.Store(keyedEvent{key, n}, wide[0])
		}
		if eventload.Send(p.Context(), p.client, eventload.Changes, key, n) != nil {
			return
		}
		l.sent[key].Add(1)
	}
}

func (l *changes) handled(key, number int) error {
	previous := keyedEvent{key, number - 1}
	if witness, ok := l.witnesses.Load(previous); ok && slices.Contains(l.wideProcesses(), witness.(*gateway.Gateway)) {
		l.owed.Store(previous, true)
	}
	return nil
}

func (l *changes) finished() bool {
	return l.sending.Load() == 0 && len(l.openCalls(eventload.Changes)) == 0
}

func (l *changes) check() {
	lossy := l.mayHave(lossyFaults...)
	stayedReady := !l.mayHave("stall", "hang", "redis") // a process without a heartbeat is not ready
	ctx, cancel := context.WithTimeout(l.ctx, 5*time.Minute)
	defer cancel()
	host := l.w.Host("changes reader")
	defer host.Crash()
	reader := host.MustConnect(client.Options{Identity: client.Service("trigger", eventload.Changes)})
	for key := range l.sent {
		sent := int(l.sent[key].Load())
		l.tally.add("events for changes", sent)
		calls, countErr := l.w.Database.Store().CountTasks(ctx, store.TaskFilter{Implementation: eventload.Changes, ContextID: fmt.Sprint(key)}, 2*sent+1)
		seen, err := eventload.Seen(ctx, reader, eventload.Changes, key)
		distinct := len(slices.Compact(slices.Sorted(slices.Values(seen))))
		if err != nil || countErr != nil || distinct < len(seen) || !lossy && calls != distinct {
			l.violate("no event has two calls", "the %d calls of key %d have got %v: %v, %v", calls, key, seen, err, countErr)
		}
		for n := range sent {
			_, owed := l.owed.Load(keyedEvent{key, n})
			if !lossy && (!eventload.IsExtra(n) || owed && stayedReady) && !slices.Contains(seen, fmt.Sprint(n)) {
				l.violate("an event has a call if a matching definition stayed ready", "key %d lacks event %d: %v", key, n, seen)
			}
		}
	}
}
