//go:build integration

package limits

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/connector/launcher"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	customers = "ag::" + world.Workspace + "::support::"
	everyone  = customers + "*"
	fleetIdle = 8 * time.Second
)

// fleet is a launcher, whose agents behave as their specifiers say: "broken…" exits before it connects, "deaf…"
// serves no calls, and "busy…" never finishes one.
type fleet struct {
	w       *world.World
	host    *world.Host
	started inbox[*aetherv1.LauncherStatus_Start]
	exited  inbox[string]
	handled inbox[string]
}

func startFleet(t *testing.T, w *world.World, g *world.Gateway, name, scope string, room int) *fleet {
	f := &fleet{w: w, host: w.Host(name)}
	o := launcher.Options{
		Gateway: f.host.MustConnect(client.Options{Identity: client.Orchestrator("support", name)}, g),
		Address: scope, Pattern: strings.HasSuffix(scope, "*"), Max: room, Idle: fleetIdle,
		Process: f.run, Ready: func() {}, Logger: slog.New(slog.DiscardHandler),
	}
	go func() { _ = launcher.Run(t.Context(), o) }()
	time.Sleep(atOnce)
	return f
}

// run is a process that outlives its launcher, as a container can.
func (f *fleet) run(ctx context.Context, start *aetherv1.LauncherStatus_Start, exited func(launcher.Exit)) {
	f.started.add(start)
	err := f.serve(ctx, start)
	f.exited.add(start.GetIdentity())
	exited(launcher.Exit{Cause: "exit status 3", Success: err == nil})
}

func (f *fleet) serve(ctx context.Context, start *aetherv1.LauncherStatus_Start) error {
	a, err := address.Parse(start.GetIdentity())
	if err != nil || strings.HasPrefix(a.Specifier(), "broken") {
		return fmt.Errorf("%s is broken", a)
	}
	host := f.w.Host(start.GetId())
	defer host.Crash()
	o := client.Options{Identity: client.Agent(a.Workspace(), a.Implementation(), a.Specifier()), TaskToken: start.GetToken()}
	if a.Prefix() == address.PrefixUniqueTask {
		o.Identity = client.UniqueTask(a.Workspace(), a.Implementation(), a.Specifier())
	}
	o.OnNotice = func(n client.Notice) {
		if _, ok := n.(client.TaskAssigned); ok {
			f.handled.add(a.Specifier())
		}
	}
	o.Handler = func(context.Context, *client.Message) error {
		f.handled.add(a.Specifier())
		if strings.HasPrefix(a.Specifier(), "busy") {
			<-host.Context().Done()
		}
		return nil
	}
	c, err := host.Connect(host.Context(), o)
	if err != nil {
		return err
	}
	if !strings.HasPrefix(a.Specifier(), "deaf") {
		go func() {
			_ = c.Serve(host.Context(), func(_ context.Context, call *client.Call) error {
				_, err := fmt.Fprint(call, a.Specifier(), " at attempt ", call.Attempt)
				return err
			})
		}()
	}
	select {
	case <-c.Done():
		return c.Err()
	case <-ctx.Done():
	}
	if !f.host.Alive() {
		<-c.Done()
	}
	closing, cancel := context.WithTimeout(host.Context(), time.Second)
	defer cancel()
	return c.Close(closing)
}

// inVariant runs a subtest on two gateways.
func inVariant(t *testing.T, variant any, test func(*testing.T, *world.World)) {
	t.Run(fmt.Sprint(variant), func(t *testing.T) { inWorld(t, 2, test) })
}

// forAMinute bounds a wait, which would otherwise last for ever in virtual time.
func forAMinute(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	return ctx
}

func userAt(w *world.World, g *world.Gateway, name string) *client.Client {
	return w.Host(name).MustConnect(client.Options{Identity: client.User(name, "tab"), Workspace: world.Workspace}, g)
}

// sendTo sends a message to each of n customers, and returns the id of the last.
func sendTo(t *testing.T, user *client.Client, name string, n int) (id string) {
	t.Helper()
	for i := range n {
		receipt, err := user.Send(t.Context(), fmt.Sprint(customers, name, i), nil)
		check(t, err)
		id = receipt.MessageID
	}
	return id
}

func wantReasons(t *testing.T, w *world.World, messageID, want string) {
	t.Helper()
	operator := w.Operator(w.Gateways[len(w.Gateways)-1])
	found, err := operator.FindMessage(t.Context(), &adminv1.FindMessageRequest{MessageId: messageID})
	check(t, err)
	if got := found.GetMessages()[0].GetReason(); !strings.Contains(got, want) {
		t.Errorf("the message's reason is %q, want %q", got, want)
	}
	queued, err := operator.ListTasks(t.Context(), &adminv1.ListTasksRequest{Statuses: []string{"queued"}})
	check(t, err)
	for _, call := range queued.GetTasks() {
		if got := call.GetQueueReason(); !strings.Contains(got, want) {
			t.Errorf("the call's reason is %q, want %q", got, want)
		}
	}
	if len(queued.GetTasks()) == 0 {
		t.Error("no call is queued")
	}
}

func TestPatternLaunchesForAMessageACallAndATask(t *testing.T) {
	t.Parallel()
	for _, prefix := range []string{customers, "tu::" + world.Workspace + "::support::"} {
		inVariant(t, prefix, func(t *testing.T, w *world.World) {
			f := startFleet(t, w, w.Gateways[0], "launcher", prefix+"*", 16)
			boss := w.Host("boss").MustConnect(client.Options{Identity: agent("boss")}, w.Gateways[1])
			time.Sleep(time.Second)
			_, err := boss.Send(t.Context(), prefix+"message", nil)
			check(t, err)
			now(t).within(time.Second, "the message", f.handled.has(1))
			answer, err := boss.Call(t.Context(), prefix+"call", "work")
			check(t, err)
			now(t).within(time.Second, "the launch for the call", f.started.has(2))
			if text, err := answer.Text(forAMinute(t)); text != "call at attempt 1" {
				t.Errorf("the answer is %q, %v", text, err)
			}
			_, err = boss.CreateTask(t.Context(), client.TaskSpec{For: prefix + "task", Type: "work", Attempts: 1})
			check(t, err)
			assigned := now(t)
			assigned.within(time.Second, "the task", f.handled.has(2))
			assigned.between(fleetIdle-2*time.Second, fleetIdle+2*time.Second, "the idle processes stop", f.exited.has(2))
			time.Sleep(fleetIdle)
			if started, exited := f.started.all(), f.exited.all(); len(started) != 3 || len(exited) != 2 {
				t.Errorf("%d processes started, and %v exited; want all but the one with a task", len(started), exited)
			}
		})
	}
}

func TestIdentitiesTakeTurnsBySender(t *testing.T) {
	t.Parallel()
	for _, launcherFirst := range []bool{true, false} {
		inVariant(t, launcherFirst, func(t *testing.T, w *world.World) {
			var f *fleet
			if launcherFirst {
				f = startFleet(t, w, w.Gateways[0], "launcher", everyone, 1)
			}
			sendTo(t, userAt(w, w.Gateways[1], "ann"), "ann", 10)
			sendTo(t, userAt(w, w.Gateways[1], "bob"), "bob", 2)
			if !launcherFirst {
				f = startFleet(t, w, w.Gateways[0], "launcher", everyone, 1)
			}
			now(t).within(20*time.Second, "idle processes give way to all", f.handled.has(12))
			if order := f.handled.all(); slices.Index(order, "bob1") > 4 || len(f.started.all()) != 12 {
				t.Errorf("%d processes served %v", len(f.started.all()), order)
			}
		})
	}
}

func TestWaitingIdentitiesSayWhyAndLoseNoAttempt(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		f, ann := startFleet(t, w, w.Gateways[0], "launcher", everyone, 2), userAt(w, w.Gateways[0], "ann")
		sendTo(t, ann, "busy", 2)
		now(t).within(time.Second, "the launcher is full", f.handled.has(2))
		id := sendTo(t, ann, "late", 1)
		var answer *client.Answer
		for i := range 40 { // more than one request looks up
			var err error
			answer, err = ann.Call(t.Context(), fmt.Sprint(customers, "late", i), "work")
			check(t, err)
		}
		time.Sleep(65 * time.Second) // beyond the start deadline and --idle
		wantReasons(t, w, id, "waits for its turn: the launchers of "+everyone+" are at their limit of processes (2)")
		pool, _ := address.TaskBroadcast(world.Workspace, "support")
		if d, err := w.Gateways[1].Core().Orchestration.Demand(t.Context(), pool); d.Named != 41 || d.Total != 0 {
			t.Errorf("the demand is %+v, %v", d, err)
		}
		if len(f.started.all()) != 2 || len(f.exited.all()) != 0 {
			t.Errorf("%d processes started, and %v exited", len(f.started.all()), f.exited.all())
		}
		startFleet(t, w, w.Gateways[1], "second", everyone, 16)
		if text, err := answer.Text(forAMinute(t)); text != "late39 at attempt 1" {
			t.Errorf("the answer is %q, %v", text, err)
		}
	})
}

func TestLaunchersOfAPatternShareItsIdentities(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		a, b := startFleet(t, w, w.Gateways[0], "a", everyone, 3), startFleet(t, w, w.Gateways[1], "b", everyone, 3)
		sendTo(t, userAt(w, w.Gateways[0], "ann"), "ann", 6)
		time.Sleep(fleetIdle - time.Second)
		handled := slices.Concat(a.handled.all(), b.handled.all())
		slices.Sort(handled)
		if len(slices.Compact(handled)) != 6 || len(a.started.all()) != 3 || len(b.started.all()) != 3 || len(a.exited.all())+len(b.exited.all()) > 0 {
			t.Errorf("%d and %d processes served %v", len(a.started.all()), len(b.started.all()), handled)
		}
	})
}

func TestLauncherOfAnIdentityPrecedesItsPattern(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		all, ann := startFleet(t, w, w.Gateways[0], "all", everyone, 3), userAt(w, w.Gateways[0], "ann")
		sendTo(t, ann, "vip", 1)
		now(t).within(time.Second, "the first message", all.handled.has(1))
		own := startFleet(t, w, w.Gateways[1], "own", customers+"vip0", 1)
		now(t).within(4*time.Second, "the pattern's process makes room", all.exited.has(1))
		for i := range 3 {
			sendTo(t, ann, "vip", 1)
			now(t).within(time.Second, "the identity's own launcher", own.handled.has(i+1))
			time.Sleep(2 * fleetIdle)
		}
		if n := len(all.started.all()); n != 1 {
			t.Errorf("the pattern's launcher started %d processes", n)
		}
	})
}

func TestPatternPrecedesTheRegistry(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		_, err := w.Operator(w.Gateways[0]).RegisterImplementation(t.Context(), &adminv1.RegisterImplementationRequest{
			Implementation: &adminv1.Implementation{Implementation: "support", Profile: "unused"},
		})
		check(t, err)
		ann := userAt(w, w.Gateways[0], "ann")
		sendTo(t, ann, "before", 1)
		time.Sleep(time.Second)
		f := startFleet(t, w, w.Gateways[0], "launcher", everyone, 3)
		sendTo(t, ann, "after", 1)
		now(t).within(2*time.Second, "both messages", f.handled.has(2))
	})
}

func TestReplicaOfADeadLauncherLosesItsToken(t *testing.T) {
	t.Parallel()
	for _, scope := range []string{everyone, customers + "ann0", "tb::" + world.Workspace + "::support"} {
		inVariant(t, scope, func(t *testing.T, w *world.World) {
			host := w.Host("launcher")
			l := host.MustConnect(client.Options{Identity: client.Orchestrator("support", "1")}, w.Gateways[0])
			sendTo(t, userAt(w, w.Gateways[0], "ann"), "ann", 1)
			var start *aetherv1.LauncherStatus_Start
			now(t).within(time.Second, "a token", func() bool {
				status, err := l.ReportReplicas(t.Context(), &aetherv1.LauncherReport{Address: scope, Start: true})
				check(t, err)
				start = status.GetStart()
				return start != nil
			})
			var left inbox[client.Disconnected]
			o := client.Options{Identity: client.Agent(world.Workspace, "support", "ann0"), TaskToken: start.GetToken(), OnNotice: notices(&left)}
			if strings.HasPrefix(scope, "tb") {
				o.Identity = client.Task(world.Workspace, "support")
			}
			w.Host("container").MustConnect(o, w.Gateways[1])
			host.Crash()
			now(t).between(30*time.Second, 38*time.Second, "the container's session ends", left.has(1))
			if _, err := w.Host("restarted").Connect(t.Context(), o); client.CodeOf(err) != client.CodeUnauthenticated {
				t.Errorf("%s: connecting with the old token: %v", scope, err)
			}
		})
	}
}

func TestReplicasOutliveAnOutageOfTheGateway(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		f := startFleet(t, w, w.Gateways[0], "launcher", everyone, 1)
		sendTo(t, userAt(w, w.Gateways[0], "ann"), "busy", 1)
		now(t).within(time.Second, "the message", f.handled.has(1))
		w.Gateways[0].Kill()
		time.Sleep(45 * time.Second)
		w.Gateways[0].Start()
		time.Sleep(45 * time.Second)
		if len(f.started.all()) != 1 || len(f.exited.all()) != 0 {
			t.Errorf("%d processes started, and %v exited", len(f.started.all()), f.exited.all())
		}
	})
}

func TestFailingIdentityBacksOffAlone(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		f, ann := startFleet(t, w, w.Gateways[0], "launcher", everyone, 2), userAt(w, w.Gateways[0], "ann")
		id := sendTo(t, ann, "broken", 1)
		_, err := ann.Call(t.Context(), customers+"broken0", "work")
		check(t, err)
		time.Sleep(time.Minute)
		now(t).within(31*time.Second, "the next launch", f.exited.has(len(f.exited.all())+1))
		time.Sleep(time.Second)
		if n := len(f.started.all()); n < 8 || n > 14 {
			t.Errorf("%d launches", n)
		}
		wantReasons(t, w, id, "waits for its next launch, because the last ones failed: exit status 3")
		sendTo(t, ann, "sound", 1)
		now(t).within(3*time.Second, "another customer's message", f.handled.has(1))
	})
}

func TestIdentityThatTakesNoWorkBacksOff(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		f := startFleet(t, w, w.Gateways[0], "launcher", everyone, 1)
		_, err := userAt(w, w.Gateways[0], "ann").Call(t.Context(), customers+"deaf", "work")
		check(t, err)
		now(t).within(time.Minute, "five idle processes", f.exited.has(5))
		now(t).between(time.Second, 4*time.Second, "the sixth launch", f.started.has(6))
	})
}

func TestFloodOfSpecifiersForABrokenCommandStaysBounded(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		f := startFleet(t, w, w.Gateways[0], "launcher", everyone, 16)
		sendTo(t, userAt(w, w.Gateways[0], "ann"), "broken", 100)
		time.Sleep(5 * time.Second)
		before := len(f.started.all())
		time.Sleep(20 * time.Second)
		if n := len(f.started.all()) - before; n < 5 || n > 11 {
			t.Errorf("%d launches in 20 s, want one every 2 s", n)
		}
		sendTo(t, userAt(w, w.Gateways[0], "bob"), "bob", 1)
		now(t).within(6*time.Second, "another sender's message", f.handled.has(1))
	})
}

func TestPatternFindsWorkWhoseNoticeIsLost(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		f, ann := startFleet(t, w, w.Gateways[0], "launcher", everyone, 2), userAt(w, w.Gateways[1], "ann")
		time.Sleep(time.Second)
		w.Gateways[0].LoseNotices(true)
		w.Gateways[1].LoseNotices(true)
		sendTo(t, ann, "message", 1)
		_, err := ann.Call(t.Context(), customers+"call", "work")
		check(t, err)
		now(t).between(time.Second, 15*time.Second, "both launches", f.started.has(2))
	})
}

func TestHTTPCallLaunchesAnIdentityOfAPattern(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		startFleet(t, w, w.Gateways[0], "launcher", everyone, 2)
		a, _ := address.Parse(customers + "ann")
		check(t, w.Gateways[1].Core().Orchestration.LaunchAndWait(t.Context(), a, "us::ann::tab"))
	})
}
