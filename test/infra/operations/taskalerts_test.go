//go:build release

package operations

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// alertWithin is the time in which a failure must raise its alert.
const alertWithin = 15 * time.Minute

// Healthy agents work beside those that fail, and must never raise an alert. A run at full size leaves the rules
// unchanged, and takes twelve minutes.
func TestAlertsOfTasksAndLaunches(t *testing.T) {
	t.Parallel()
	s := devSite(t)
	check(t, s.Start())
	p := startPrometheus(t, s, testtier.Size(hurriedRules(t), read(t, alertsFile)))
	p.await("aether_ready == 1")
	p.awaitFiring() // with hurried rules, the wait for the first scrape raises an alert
	watched := time.Now()
	boss := s.connect(client.Agent("demo", "boss", "1"), "agent", "boss", client.Options{})
	create := func(n int, spec client.TaskSpec) {
		for range n {
			_, err := boss.CreateTask(guarded(t), spec)
			check(t, err)
		}
	}
	send := func(to string) {
		_, err := boss.Send(guarded(t), to, nil, client.WithSubject("hello"))
		check(t, err)
	}

	for _, pool := range []string{"healthy", "failing", "retrying", "busy"} {
		s.connect(client.Task("demo", pool), "task", pool, client.Options{TaskHandler: runAsTyped, MaxTasks: 1})
	}
	s.launch("tb::demo::worker", testservices.Program(t, "./examples/app"), "worker")
	create(1, client.TaskSpec{Pool: "worker", Type: "import", Payload: []byte(`{"invoices":1}`)})
	s.host("cart", func(agent.Address) *agent.Agent {
		a := agent.New()
		agent.OnMessage(a, "#", func(context.Context, *client.Message, struct{}) error { return nil })
		return a
	})
	send("ag::demo::cart::ann")
	create(20, client.TaskSpec{Pool: "healthy"})
	create(3, client.TaskSpec{Pool: "healthy", Type: "fail", Attempts: 2})
	create(1, client.TaskSpec{Pool: "later", StartAt: time.Now().Add(time.Hour)})
	create(2, client.TaskSpec{Pool: "busy", Type: "hold"})
	p.await(`aether_agent_task_outcomes_total{outcome="failed"} == 3`)
	p.await("aether_tasks_queued_oldest_age_seconds > 25") // longer than any wait of the hurried rules
	if fired := p.firedSince(watched); len(fired) > 0 {
		t.Fatalf("a healthy run has raised %q", fired)
	}

	began := time.Now()
	create(5, client.TaskSpec{Pool: "failing", Type: "fail"})
	create(3, client.TaskSpec{Pool: "retrying", Type: "fail", Attempts: 100})
	s.launch("tb::demo::crashing", "false")
	create(1, client.TaskSpec{Pool: "crashing"})
	s.gateway("impl", "register", "--impl", "declined", "--profile", "docker")
	s.declineLaunches("docker")
	create(1, client.TaskSpec{For: "ag::demo::declined::1"})
	s.gateway("impl", "register", "--impl", "orphaned", "--profile", "absent")
	send("ag::demo::orphaned::1")
	s.host("broken", func(agent.Address) *agent.Agent { return nil })
	send("ag::demo::broken::ann")
	s.gateway("impl", "register", "--impl", "hostless", "--hosted")
	send("ag::demo::hostless::ann")
	create(1, client.TaskSpec{Pool: "unstaffed"})
	send("ag::demo::unlaunched::ann")
	want := []string{
		"AetherLaunchesFailing tb::demo::broken", "AetherLaunchesFailing tb::demo::crashing", "AetherLaunchesFailing tb::demo::declined",
		"AetherTasksFailing tb::demo::failing", "AetherTasksRetrying tb::demo::retrying",
		"AetherWorkUnserved tb::demo::broken", "AetherWorkUnserved tb::demo::hostless", "AetherWorkUnserved tb::demo::orphaned",
		"AetherWorkUnserved tb::demo::unlaunched", "AetherWorkUnserved tb::demo::unstaffed",
	}
	var fired []string
	for len(fired) < len(want) && time.Since(began) < testtier.Size(2*testtier.HangGuard, alertWithin) {
		time.Sleep(time.Second)
		if now := p.firedSince(watched); len(now) > len(fired) {
			fired = now
			t.Logf("after %v: %q", time.Since(began).Round(time.Second), fired)
		}
	}
	if !slices.Equal(fired, want) {
		t.Errorf("the alerts are\n%q, want\n%q", fired, want)
	}
	if status := s.gateway("status"); testtier.Long() && !strings.Contains(status, "tb::demo::unstaffed: for 1") {
		t.Errorf("the status does not name the unserved pool:\n%s", status)
	}
	p.checkDashboard()
	checkRuleHealth(t, p.addr)
}

// runAsTyped fails a task or keeps it running, as its type says.
func runAsTyped(ctx context.Context, task *client.TaskRun) error {
	switch task.Type {
	case "fail":
		return errors.New("the database is down")
	case "hold":
		<-ctx.Done()
	}
	return nil
}

// firedSince returns the sorted alerts that have fired since a time, each with its agent.
func (p prometheus) firedSince(since time.Time) (fired []string) {
	alerts, err := p.query(fmt.Sprintf(`last_over_time(ALERTS{alertstate="firing"}[%dms])`, time.Since(since).Milliseconds()))
	check(p.t, err)
	for _, a := range alerts {
		fired = append(fired, a["alertname"]+" "+a["agent"])
	}
	slices.Sort(fired)
	return fired
}

// connect connects a client of an implementation in the workspace demo, until the test ends.
func (s *site) connect(id client.Identity, kind, implementation string, o client.Options) *client.Client {
	args := []string{"token", "create", "--kind", kind, "--workspace", "demo", "--impl", implementation}
	if kind != "task" {
		args = append(args, "--spec", "*")
	}
	o.Addr, o.Identity, o.Token = s.GRPC, id, s.gateway(args...)
	c, err := client.Connect(guarded(s.t), o)
	check(s.t, err)
	s.t.Cleanup(func() { _ = c.Close(s.t.Context()) }) // that context has ended, so the handlers are cut off
	return c
}

// launch runs a command under `gateway run`.
func (s *site) launch(scope string, command ...string) {
	testservices.Background(s.t, s.Command(append([]string{"run", "--as", scope, "--replicas", "0..1", "--timeout", "1m", "--"}, command...)...))
}

// host registers an implementation, and hosts its agents until the test ends.
func (s *site) host(implementation string, create func(agent.Address) *agent.Agent) {
	s.gateway("impl", "register", "--impl", implementation, "--hosted")
	token := s.gateway("token", "create", "--kind", "orchestrator", "--workspace", "demo", "--impl", implementation, "--spec", "*")
	options := agent.HostOptions{Client: client.Options{Addr: s.GRPC, Token: token, Logger: slog.New(slog.DiscardHandler)}}
	var hosting sync.WaitGroup
	s.t.Cleanup(hosting.Wait)
	hosting.Go(func() {
		err := agent.Host(s.t.Context(), implementation, options, create)
		if err != nil {
			s.t.Error(err)
		}
	})
}

// declineLaunches connects an orchestrator that can start nothing.
func (s *site) declineLaunches(profile string) {
	assigned := make(chan *client.Assignment, 16)
	orchestrator := s.connect(client.Orchestrator("starter", "1", profile), "orchestrator", "starter", client.Options{OnNotice: func(n client.Notice) {
		if a, ok := n.(client.Assigned); ok {
			assigned <- a.Assignment
		}
	}})
	go func() {
		for ctx := s.t.Context(); ctx.Err() == nil; {
			select {
			case a := <-assigned:
				_ = orchestrator.RejectStart(ctx, a, "the image does not exist") // the alert shows whether it has arrived
			case <-ctx.Done():
			}
		}
	}()
}
