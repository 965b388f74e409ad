//go:build integration

package sim

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine/machinetest"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// This file has the checks of the workload orders.

const (
	// claimLimit lets a call try each of the three replicas that may hang before it reaches the healthy one.
	claimLimit = 20 * time.Second
	// wakeLimit is the time by which a sleep may be too long.
	wakeLimit = 5 * time.Second
)

// faultsOfCalls returns the faults of gateways and backends in a period that may delay a call or move it
// to another worker. Those of the log must do neither.
func (l *orders) faultsOfCalls(from, to time.Time) []string {
	return slices.DeleteFunc(l.timeline.causes(from, to), isFaultOfLog)
}

func isFaultOfLog(kind string) bool {
	return slices.Contains([]string{"broker", "nolog", "confirms"}, kind)
}

// allAwaitTheLog reports whether the log is unavailable, and no gateway is left that has started before
// its outage. No worker can connect then, because a gateway needs the log once to start.
func (l *orders) allAwaitTheLog(now time.Time) bool {
	hasStarted := func(g *world.Gateway) bool { return g.AwaitReady(time.Nanosecond) }
	return slices.ContainsFunc(l.timeline.causes(now, now), isFaultOfLog) && !slices.ContainsFunc(l.w.Gateways, hasStarted)
}

// watchWaits checks every second that no call waits too long for a worker or for the end of its sleep.
// The faults of replicas are no excuse.
func (l *orders) watchWaits() {
	waitingSince := map[string]time.Time{}
	var reconnected time.Time // when the workers must be back, after all gateways have awaited the log
	for world.Sleep(l.ctx, time.Second) {
		now, stillWaiting := time.Now(), map[string]time.Time{}
		if l.allAwaitTheLog(now) {
			reconnected = now.Add(sessionRecovery)
		}
		overdue := func(since time.Time, limit time.Duration) bool {
			return now.Sub(since) > limit && now.After(reconnected) && len(l.faultsOfCalls(now.Add(-limit), now)) == 0
		}
		for _, t := range l.openCalls(shopName) {
			switch t.State {
			case store.TaskQueued, store.TaskAssigned:
				since, known := waitingSince[t.ID]
				if !known {
					since = now
				}
				stillWaiting[t.ID] = since
				if overdue(since, claimLimit) {
					l.violate("no call waits for a worker that hangs", "%s has waited since %s, and is %s to %q", t.ID, clock(since), t.State, t.AssignedTo)
					delete(stillWaiting, t.ID)
				}
			case store.TaskHibernated:
				if overdue(t.DueAt, wakeLimit) {
					l.violate("a sleep ends on time", "%s was due at %s, and sleeps at %s", t.ID, clock(t.DueAt), clock(now))
				}
			default:
			}
		}
		waitingSince = stillWaiting
	}
}

// stepRun is the last run of a step.
type stepRun struct {
	by    *process
	began time.Time
}

// checkRepeat checks that a step which the healthy replica began runs again only after a fault that
// can take the call from it. One frozen gateway of several is no such fault.
func (x checkout) checkRepeat(name string) {
	previous, repeated := x.stepsBegun.Swap(x.order.key+" "+name, stepRun{x.p, time.Now()})
	if !repeated {
		return
	}
	x.tally.add("orders: repeated steps", 1)
	last := previous.(stepRun)
	faults := x.faultsOfCalls(last.began, time.Now())
	oneFrozen := len(faults) == 1 && (faults[0] == "hang" || faults[0] == "stall") && x.plan.gateways > 1
	if last.by.steady && (len(faults) == 0 || oneFrozen) {
		x.violate("a healthy worker keeps its calls", "%s began %s of %s at %s, and %s repeats it", last.by.Name, name, x.order.key, clock(last.began), x.p.Name)
	}
}

// checkOutcome checks what a reader has at the end of an order. A restore may lose a whole call, but it
// must not fail one, or mix the output of two runs.
func (l *orders) checkOutcome(o *order, text string, err error) {
	switch code := client.CodeOf(err); {
	case err == nil:
		var price int
		_, _ = fmt.Sscanf(text, "quoted %d;", &price) // the comparison reports another text
		switch {
		case text == fmt.Sprintf("quoted %[1]d; charged %[1]d", price):
		case l.timeline.lostUnwitnessed(o.created, time.Now()):
			l.tally.add("lost commits that no gateway remembered: mixed texts", 1)
		default:
			l.violate("the text equals that of an undisturbed run", "%s has %q", o.key, text)
		}
	case code == client.CodeCallCancelled && o.stopAfter > 0:
	case code == client.CodeNotFound && l.timeline.rolledBack(o.created, time.Now()):
	case l.failedForLostChild(o.created, err):
		l.tally.add("lost commits that no gateway remembered: failed calls", 1)
	case code == client.CodeCallFailed && strings.Contains(err.Error(), "workers in a row") && !l.timeline.calm(o.created, time.Now(), shopPool):
	default:
		l.violate("a resumable call outlives every fault", "%s: %v", o.key, err)
	}
}

// failedForLostChild reports whether a call has failed because of a loss that no gateway remembered.
func (r *run) failedForLostChild(created time.Time, err error) bool {
	return client.CodeOf(err) == client.CodeCallFailed && strings.Contains(err.Error(), string(client.CodeNotFound)) &&
		r.timeline.lostUnwitnessed(created, time.Now())
}

func (l *orders) finished() bool { return l.reading.Load() == 0 && len(l.openCalls(shopName)) == 0 }

func (l *orders) check() {
	for _, t := range l.openCalls(shopName) {
		l.violate("no call is stranded", "%v", machinetest.Stranded{Task: t, Why: t.Reason + " " + t.Wait.Encode()})
	}
	if unread := l.reading.Load(); unread > 0 {
		l.violate("a reader gets a call to its end", "%s still reads %d orders", buyer, unread)
	}
	ctx, cancel := context.WithTimeout(l.ctx, time.Minute)
	defer cancel()
	host := l.w.Host("order reader")
	defer host.Crash()
	reader := host.MustConnect(client.Options{Identity: client.User(buyer, "reader")})
	for o, id := range l.ids.Range {
		l.tally.add("orders", 1)
		var text string
		answer, err := reader.Attach(ctx, id.(string))
		if err == nil {
			text, err = answer.Text(ctx)
		}
		l.checkOutcome(o.(*order), text, err)
	}
}
