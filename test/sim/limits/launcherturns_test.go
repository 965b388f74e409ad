//go:build integration

package limits

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestIdleProcessGivesWayAtOnce(t *testing.T) {
	t.Parallel()
	for _, launchers := range []int{1, 2} {
		inVariant(t, launchers, func(t *testing.T, w *world.World) {
			var fleets []*fleet
			for i := range launchers {
				fleets = append(fleets, startFleet(t, w, w.Gateways[i], fmt.Sprint("launcher", i), everyone, 16/launchers))
			}
			count := func(of func(*fleet) []string) (n int) {
				for _, f := range fleets {
					n += len(of(f))
				}
				return n
			}
			handled := func(n int) func() bool {
				return func() bool { return count(func(f *fleet) []string { return f.handled.all() }) == n }
			}
			ann := userAt(w, w.Gateways[1], "ann")
			sendTo(t, ann, "early", 16)
			now(t).within(2*time.Second, "the first customers", handled(16))
			time.Sleep(1500 * time.Millisecond)
			for i := range 4 { // at different times between two reports
				began := now(t)
				sendTo(t, ann, fmt.Sprint("late", i), 1)
				began.within(290*time.Millisecond, "a further customer", handled(17+i))
				time.Sleep(570 * time.Millisecond)
			}
			wantEqual(t, "the processes that gave way", count(func(f *fleet) []string { return f.exited.all() }), 4)
		})
	}
}

func TestNoProcessGivesWayWhileALauncherHasRoom(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		full, ann := startFleet(t, w, w.Gateways[0], "a", everyone, 2), userAt(w, w.Gateways[0], "ann")
		sendTo(t, ann, "early", 2)
		time.Sleep(2 * time.Second)
		other := startFleet(t, w, w.Gateways[1], "b", everyone, 4)
		sendTo(t, ann, "late", 4)
		time.Sleep(2 * time.Second)
		wantEqual(t, "the processes that gave way", len(full.exited.all()), 0)
		wantEqual(t, "the other launcher's customers", len(other.handled.all()), 4)
	})
}

// Each customer writes five times a second, except that the process of "busy0" never finishes its one message.
func TestProcessThatIsNeverIdleGivesWayAfterTenSeconds(t *testing.T) {
	const room = 4
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		f, ann := startFleet(t, w, w.Gateways[0], "launcher", everyone, room), userAt(w, w.Gateways[1], "ann")
		sendTo(t, ann, "busy", 1)
		now(t).within(time.Second, "the oldest process", f.handled.has(1))
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		var sent inbox[string]
		chat := func(name string) {
			for ; ctx.Err() == nil; time.Sleep(200 * time.Millisecond) {
				if _, err := ann.Send(t.Context(), customers+name, nil); err == nil {
					sent.add(name)
				}
			}
		}
		for i := range room - 1 {
			go chat(fmt.Sprint("chatty", i))
		}
		time.Sleep(12 * time.Second)
		go chat("late")
		now(t).between(9*time.Second, 11*time.Second, "the waiting customer", func() bool { return slices.Contains(f.handled.all(), "late") })
		wantEqual(t, "the processes that gave way", len(f.exited.all()), 1)
		now(t).between(9*time.Second, 12*time.Second, "the next turn", f.exited.has(2))
		if exited := f.exited.all(); exited[0] == exited[1] || slices.Contains(exited, customers+"busy0") {
			t.Errorf("%v gave way", exited)
		}
		stop()
		time.Sleep(5 * time.Second)
		if got, want := len(f.handled.all()), len(sent.all())+1; got != want {
			t.Errorf("%d of %d messages were handled", got, want)
		}
	})
}

func TestReplicasOutliveRestartsInQuickSuccession(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		g := w.Gateways[0]
		f := startFleet(t, w, g, "launcher", everyone, 2)
		sendTo(t, userAt(w, g, "ann"), "busy", 2)
		now(t).within(time.Second, "the messages", f.handled.has(2))
		for range 5 {
			check(t, g.Stop())
			time.Sleep(time.Second)
			g.Start()
			g.AwaitReady(time.Minute)
			now(t).within(time.Minute, "the launcher's report", func() bool { return len(g.Core().Orchestration.Launchers(everyone)) == 1 })
			time.Sleep(trip)
		}
		time.Sleep(45 * time.Second)
		if len(f.started.all()) != 2 || len(f.exited.all()) != 0 {
			t.Errorf("%d processes started, and %v exited", len(f.started.all()), f.exited.all())
		}
	})
}

func TestRestartedLauncherLogsWhyItWaits(t *testing.T) {
	t.Parallel()
	for _, scope := range []string{everyone, customers + "ann0"} {
		inVariant(t, scope, func(t *testing.T, w *world.World) {
			p := &concierge{w: w}
			ann, killed := userAt(w, w.Gateways[0], "ann"), p.launch(t, "killed", scope, 1)
			sendTo(t, ann, "ann", 1)
			time.Sleep(time.Second)
			warnings := func() int { return strings.Count(strings.Join(p.log.all(), ""), "tasks.grace_window") }
			p.launch(t, "restarted", scope, 1)
			time.Sleep(3 * time.Second)
			wantEqual(t, "the warnings beside a healthy launcher", warnings(), 0)

			killed.Crash()
			p.hosts.all()[0].Crash()
			began := now(t)
			sendTo(t, ann, "ann", 1)
			began.within(3*time.Second, "the warning", func() bool { return warnings() > 0 })
			began.between(29*time.Second, 42*time.Second, "the successor", p.started.has(2))
			wantEqual(t, "the warnings", warnings(), 1)
		})
	}
}
