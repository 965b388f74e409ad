//go:build integration

package hosts

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// orchestrator connects a plain orchestrator whose credential covers all specifiers, and records its launches.
func (s scene) orchestrator(implementation, profile string, launches *record, also func(*client.Assignment)) *client.Client {
	claims := auth.Claims{Kind: auth.KindOrchestrator, Subject: "plain", Workspaces: []string{world.Workspace}, Impl: implementation, Spec: "*"}
	return s.w.Host("plain").MustConnect(client.Options{
		Identity: client.Orchestrator(implementation, profile[:1]+"1", profile), Token: s.w.Token(claims),
		OnNotice: func(n client.Notice) {
			if assigned, ok := n.(client.Assigned); ok {
				launches.add(assigned.Assignment.Specifier)
				if also != nil {
					also(assigned.Assignment)
				}
			}
		},
	})
}

func TestOnlyACredentialThatCoversTheAgentGetsItsLaunch(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		var foreign record
		other := s.orchestrator("other", "cart", &foreign, nil)
		_, err := other.ReportReplicas(s.Context(), &aetherv1.LauncherReport{Host: &aetherv1.LauncherReport_Host{Free: 10}})
		if client.CodeOf(err) != client.CodeNotFound {
			s.Errorf("the report of another implementation: %v", err)
		}
		elsewhere := s.startHost("elsewhere", hostSetup{claims: func(c *auth.Claims) { c.Workspaces = []string{"elsewhere"} }})
		europe := s.startHost("europe", hostSetup{claims: func(c *auth.Claims) { c.Spec = "eu-*" }})
		id := s.send("add", "eu-1", "us-1")
		time.Sleep(10 * time.Second)
		s.want("the launches of another implementation's orchestrator", &foreign)
		s.want("the agents of another workspace's host", &elsewhere.created)
		s.want("the agents of the host for eu-*", &europe.handled, "eu-1")
		s.wantReason(id, "no host has taken it")
		s.within(atOnce, "a host for all specifiers", s.startHost("all", hostSetup{}).handled.has(1))
	})
}

func TestOtherRegistrationsKeepTheirRules(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		s.register(&adminv1.Implementation{Implementation: "sandbox", Profile: "cart"})
		h := s.startHost("host", hostSetup{})
		_, err := s.boss.Send(s.Context(), "ag::w::sandbox::ann", nil)
		s.check(err)
		time.Sleep(time.Second)
		var launches record
		s.orchestrator("other", "cart", &launches, nil)
		s.within(atOnce, "any orchestrator with the profile", launches.has(1))
		s.want("the host's agents", &h.created)
		if tasks, _, err := s.boss.Tasks(s.Context(), client.TaskFilter{}); len(tasks) != 1 {
			s.Errorf("the sender sees %d tasks, want her launch: %v", len(tasks), err)
		}
	})
}

func TestQueuedWorkFollowsANewRegistration(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		s.register(&adminv1.Implementation{Implementation: "cart", Profile: "process"})
		s.send("add", "ann")
		task := s.createTask("bob")
		time.Sleep(time.Second)
		s.register(&adminv1.Implementation{Implementation: "cart", Hosted: true})
		h := s.startHost("host", hostSetup{})
		s.within(atOnce, "the task", s.taskIs(task, client.TaskCompleted))
		time.Sleep(3 * time.Second)
		s.want("the work", &h.handled, "ann", "bob")
		if !s.online("bob") || len(s.launches()) != 2 {
			s.Errorf("the launches are %v", s.launches())
		}
	})
}

func TestSenderNeitherSeesNorCancelsTheLaunch(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("host", hostSetup{})
		s.send("add", "ann")
		s.within(atOnce, "the message", h.handled.has(1))
		if tasks, _, err := s.boss.Tasks(s.Context(), client.TaskFilter{}); len(tasks) != 0 || err != nil {
			s.Errorf("the sender sees %d tasks: %v", len(tasks), err)
		}
		if _, err := s.boss.CancelTask(s.Context(), s.launches()[0].GetTaskId(), ""); client.CodeOf(err) != client.CodeNotFound {
			s.Errorf("cancelling the launch: %v", err)
		}
	})
}

func TestLaunchCountsAgainstItsSendersBudget(t *testing.T) {
	inScene(t, world.Options{Settings: map[string]string{"tasks.starts_per_sender": "2"}}, func(s scene) {
		h := s.startHost("host", hostSetup{})
		var id string
		for _, specifier := range []string{"a", "b", "c"} {
			id = s.send("add", specifier)
			time.Sleep(atOnce)
		}
		s.createTask("d")
		s.send("add", "e")
		time.Sleep(atOnce)
		other := s.w.Host("other").MustConnect(client.Options{Identity: client.Agent(world.Workspace, "boss", "2")})
		_, err := agent.Send(s.Context(), other, carts+"e", "add", struct{}{})
		s.check(err)
		time.Sleep(5 * time.Second)
		s.want("within the budgets", &h.handled, "a", "b", "e", "e")
		s.wantReason(id, "tasks.starts_per_*")
		s.between(50*time.Second, 70*time.Second, "the deferred launches", h.handled.has(6))
	})
}

func TestFailedLaunchFailsNothingAndIsRetriedWithin30Seconds(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		var repaired atomic.Bool
		h := s.startHost("host", hostSetup{before: func(self agent.Address) {
			if self.Specifier == "ann" && !repaired.Load() {
				panic("the password is hunter2")
			}
		}})
		task, id := s.createTask("ann"), s.send("add", "ann")
		answer, err := s.boss.Call(s.Context(), carts+"ann", "work")
		s.check(err)
		for range 30 { // new messages do not end the backoff
			time.Sleep(2 * time.Second)
			s.send("add", "ann")
		}
		if n := h.created.count(); n < 8 || n > 10 {
			s.Errorf("%d launches in a minute", n)
		}
		s.within(30*time.Second+atOnce, "the next launch", h.created.has(h.created.count()+1))
		s.between(29*time.Second, 30*time.Second+atOnce, "the longest backoff", h.created.has(h.created.count()+1))
		time.Sleep(time.Second)
		s.wantReason(id, "because the last ones failed: the host's function that creates the agent panicked")
		if reason := s.launches()[0].String(); strings.Contains(reason, "hunter2") {
			s.Errorf("the gateway has stored the value of the panic: %s", reason)
		}
		if len(h.logged("hunter2")) == 0 {
			s.Error("the host has not logged the value of the panic")
		}
		s.send("add", "bob")
		s.within(atOnce, "another agent", h.handled.has(1))
		repaired.Store(true)
		s.within(30*time.Second, "the task", s.taskIs(task, client.TaskCompleted))
		if text, err := answer.Text(s.forAMinute()); text != "ag w ann" {
			s.Errorf("the answer is %q, %v", text, err)
		}
	})
}

func TestLaunchesWithoutProgressBeginNoCooldown(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		var launches record
		process := s.w.Host("deaf")
		s.orchestrator("cart", "cart", &launches, func(launch *client.Assignment) {
			c, err := process.Connect(s.Context(), client.Options{Identity: client.Agent(world.Workspace, "cart", "ann"), TaskToken: launch.Token})
			if err == nil {
				c.Close(s.Context())
			}
		})
		s.send("add", "ann")
		s.between(30*time.Second, 2*time.Minute, "eleven launches", launches.has(11))
	})
}

func TestEveryTaskHasASeparateLaunch(t *testing.T) {
	inScene(t, world.Options{Gateways: 2}, func(s scene) {
		h := s.startHost("host", hostSetup{})
		for range 3 {
			s.within(atOnce, "a task", s.taskIs(s.createTask("ann"), client.TaskCompleted))
			time.Sleep(3 * time.Second) // the gateway would revoke the token of a task that has ended
			if !s.online("ann") {
				s.Fatal("the end of a task has disconnected its agent")
			}
		}
		s.want("the launches", &h.created, "ann")
	})
}

func TestDelayedWorkLaunchesAnAgentThatHasClosed(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("host", hostSetup{})
		_, err := s.boss.CreateTask(s.Context(), client.TaskSpec{For: carts + "bob", Type: "work", StartAt: time.Now().Add(2 * idle)})
		s.check(err)
		s.send("later", "ann")
		s.between(2*idle-atOnce, 2*idle+time.Second+atOnce, "the delayed task", h.handled.has(2))
		s.want("the launches", &h.created, "ann", "bob")
		s.between(idle-2*time.Second, idle+4*time.Second, "the retry of the message", h.handled.has(3))
		s.want("the launches", &h.created, "ann", "bob", "ann")
	})
}

func TestHostsRunNoPool(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("host", hostSetup{})
		_, err := s.boss.Call(s.Context(), "tb::w::cart", "work")
		s.check(err)
		time.Sleep(10 * time.Second)
		list, err := s.w.Operator(s.w.Gateways[0]).ListTasks(s.Context(), &adminv1.ListTasksRequest{})
		s.check(err)
		if tasks := list.GetTasks(); len(tasks) != 1 || strings.Contains(tasks[0].GetQueueReason(), "launch") || h.created.count() > 0 {
			s.Errorf("the tasks are %v", tasks)
		}
	})
}

func TestAgentsOfAnOfflineHostLoseTheirTokens(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		var launches record
		process := s.w.Host("agents")
		host := s.orchestrator("cart", "cart", &launches, func(launch *client.Assignment) {
			process.Connect(s.Context(), client.Options{Identity: client.Agent(world.Workspace, "cart", "ann"), TaskToken: launch.Token})
		})
		s.send("add", "ann")
		time.Sleep(time.Minute)
		s.check(host.Close(s.Context()))
		s.between(grace, grace+8*time.Second, "the agent's session ends", s.offline("ann"))
	})
}

// The gateway assigns launches only to orchestrators with a profile, so this host would wait in silence.
func TestHostWithoutAProfileIsRejected(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		claims := auth.Claims{Kind: auth.KindOrchestrator, Subject: "plain", Workspaces: []string{world.Workspace}, Impl: "cart", Spec: "*"}
		host := s.w.Host("plain").MustConnect(client.Options{Identity: client.Orchestrator("cart", "1"), Token: s.w.Token(claims)})
		_, err := host.ReportReplicas(s.Context(), &aetherv1.LauncherReport{Host: &aetherv1.LauncherReport_Host{Free: 10}})
		if client.CodeOf(err) != client.CodeInvalidArgument {
			s.Errorf("the report: %v", err)
		}
	})
}

func TestHostCannotEndTheAgentOfAnother(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("host", hostSetup{})
		s.send("add", "ann")
		s.within(atOnce, "the message", h.handled.has(1))
		exit := &aetherv1.LauncherReport_Exit{Id: s.launches()[0].GetTaskId()}
		report := &aetherv1.LauncherReport{Host: &aetherv1.LauncherReport_Host{}, Exits: []*aetherv1.LauncherReport_Exit{exit}}
		_, err := s.orchestrator("cart", "cart", &record{}, nil).ReportReplicas(s.Context(), report)
		s.check(err)
		if _, err := s.boss.ReportReplicas(s.Context(), report); err == nil {
			s.Error("an agent has reported as a host")
		}
		time.Sleep(3 * time.Second)
		if !s.online("ann") {
			s.Error("the agent has been disconnected")
		}
	})
}

func TestLaunchesWithoutAHostDoNotBlockOtherWorkspaces(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("host", hostSetup{claims: func(c *auth.Claims) { c.Workspaces = []string{"other"} }})
		s.send("add", numbered("waiting", 260)...)
		time.Sleep(time.Second)
		sender := s.w.Host("sender").MustConnect(client.Options{Identity: client.Agent("other", "boss", "1")})
		_, err := agent.Send(s.Context(), sender, "ag::other::cart::ann", "add", struct{}{})
		s.check(err)
		s.within(atOnce, "the message", h.handled.has(1))
	})
}

func TestDelayedTasksLeaveAFifthOfTheBudget(t *testing.T) {
	for _, setting := range []string{"tasks.starts_per_workspace", "tasks.starts_per_implementation", "tasks.starts_per_sender"} {
		t.Run(setting, func(t *testing.T) {
			inScene(t, world.Options{Settings: map[string]string{setting: "50"}}, func(s scene) {
				h, due := s.startHost("host", hostSetup{}), time.Now().Add(time.Minute)
				for _, specifier := range numbered("monthly", 100) {
					_, err := s.boss.CreateTask(s.Context(), client.TaskSpec{For: carts + specifier, Type: "work", StartAt: due})
					s.check(err)
				}
				time.Sleep(time.Until(due) + 5*time.Second)
				launched := h.created.count()
				if launched < 40 || launched > 47 { // eight checks run at once
					s.Fatalf("the delayed tasks have made %d launches, want 40", launched)
				}
				waiting := slices.DeleteFunc(numbered("monthly", 100), s.online)
				s.send("add", "new", waiting[0])
				s.within(atOnce, "the customers who write meanwhile", h.created.has(launched+2))
				s.createTask(waiting[1])
				s.within(10*time.Second, "a task behind a delayed one", h.created.has(launched+3))
				s.within(3*time.Minute, "all delayed tasks", h.handled.has(103))
			})
		})
	}
}

func TestReusedCountsKeepTheBudgetOnTwoGateways(t *testing.T) {
	inScene(t, world.Options{Gateways: 2, Settings: map[string]string{"tasks.starts_per_workspace": "64"}}, func(s scene) {
		h := s.startHost("host", hostSetup{})
		other := s.w.Host("other").MustConnect(client.Options{Identity: client.Agent(world.Workspace, "boss", "2")}, s.w.Gateways[1])
		for _, specifier := range numbered("c", 40) {
			s.send("add", specifier)
			_, err := agent.Send(s.Context(), other, carts+specifier+"b", "add", struct{}{})
			s.check(err)
			time.Sleep(20 * time.Millisecond)
		}
		time.Sleep(5 * time.Second)
		if n := h.created.count(); n < 64 || n > 65 { // both gateways can take the last place
			s.Errorf("%d launches, want 64", n)
		}
	})
}
