//go:build integration

package sim

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine/machinetest"
	"github.com/aether-gateway/gateway/test/sim/world"
	"github.com/aether-gateway/gateway/test/tools/eventload"
)

// eventWorkloads are named after their triggers.
var eventWorkloads = []string{eventload.Queue, eventload.Join}

// lossyFaults destroy stored events or calls.
var lossyFaults = []string{"logend", "power", "restore", "failover"}

func (r *run) mayHave(faults ...string) bool {
	return slices.ContainsFunc(r.plan.faults, func(kind string) bool { return slices.Contains(faults, kind) })
}

// triggered is the workload of package eventload, for one of its triggers.
type triggered struct {
	*run
	trigger string
	sent    [3]atomic.Int64 // by key
	sending atomic.Int64
}

func newTriggered(trigger string) func(*run) workload {
	return func(r *run) workload { return &triggered{run: r, trigger: trigger} }
}

func (l *triggered) start() {
	for i := range 2 {
		l.supervise(program{
			name: fmt.Sprint(l.trigger, " worker ", i), scope: l.trigger, pause: 5 * time.Second,
			options: func(*process) client.Options {
				return client.Options{Identity: client.Task(eventload.Workspace, l.trigger)}
			},
			main: func(p *process) { _ = eventload.Serve(p.Context(), p.client, 2*time.Second) },
		})
	}
	l.supervise(program{
		name: l.trigger + " sender", scope: l.trigger, steady: true,
		options: func(*process) client.Options {
			return client.Options{Identity: client.Agent(eventload.Workspace, "sender", l.trigger)}
		},
		main: func(p *process) {
			for key := range l.sent {
				l.sending.Add(1)
				p.spawn(func() { l.send(p, key) })
			}
		},
	})
}

// send sends the events of a key in bursts, and repeats earlier ones.
func (l *triggered) send(p *process, key int) {
	defer l.sending.Add(-1)
	d := l.dice(fmt.Sprint(l.trigger, key))
	for n := 0; world.Sleep(l.work, upTo(d, oneOf(d, 50*time.Millisecond, 4*time.Second, 15*time.Second))); n++ {
		for _, number := range []int{n, d.IntN(n + 1)} {
			if eventload.Send(p.Context(), p.client, l.trigger, key, number) != nil {
				return
			}
		}
		l.sent[key].Add(1)
	}
}

func (l *triggered) finished() bool { return l.sending.Load() == 0 && len(l.openCalls(l.trigger)) == 0 }

func (l *triggered) check() {
	for _, t := range l.openCalls(l.trigger) {
		l.violate("no call is stranded", "%v", machinetest.Stranded{Task: t, Why: t.Reason + " " + t.Wait.Encode()})
	}
	lossy := l.mayHave(lossyFaults...)
	ctx, cancel := context.WithTimeout(l.ctx, 5*time.Minute)
	defer cancel()
	host := l.w.Host(l.trigger + " reader")
	defer host.Crash()
	reader := host.MustConnect(client.Options{Identity: client.Service("trigger", l.trigger)})
	for key := range l.sent {
		sent := int(l.sent[key].Load())
		l.tally.add("events for "+l.trigger, sent)
		calls, err := l.w.Database.Store().CountTasks(ctx, store.TaskFilter{Type: "trigger:" + l.trigger, ContextID: fmt.Sprint(key)}, 2*sent+1)
		if err != nil || calls > sent || calls < sent && !lossy {
			l.violate("each event makes one call", "%s has %d calls for the %d events of key %d: %v", l.trigger, calls, sent, key, err)
		}
		seen, err := eventload.Seen(ctx, reader, l.trigger, key)
		repeats := len(slices.Compact(slices.Sorted(slices.Values(seen)))) < len(seen)
		if err != nil || repeats || !lossy && !slices.Equal(seen, eventload.Numbers(sent)) {
			l.violate("one call gets each event, in order", "%s has got %v of the %d events of key %d: %v", l.trigger, seen, sent, key, err)
		}
	}
}
