//go:build integration

package hosts

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestOneHostServesAllWorkspacesAndBothKinds(t *testing.T) {
	inScene(t, world.Options{Gateways: 2}, func(s scene) {
		s.startHost("host", hostSetup{})
		for _, a := range []agent.Address{{Kind: "ag", Workspace: "w"}, {Kind: "tu", Workspace: "w"}, {Kind: "ag", Workspace: "other"}} {
			caller := s.w.Host("caller").MustConnect(client.Options{Identity: client.Agent(a.Workspace, "caller", a.Kind)})
			began := time.Now()
			answer, err := caller.Call(s.Context(), a.Kind+"::"+a.Workspace+"::cart::ann", "work")
			s.check(err)
			if text, err := answer.Text(s.forAMinute()); text != a.Kind+" "+a.Workspace+" ann" || time.Since(began) > atOnce {
				s.Errorf("the answer is %q, %v, after %v", text, err, time.Since(began))
			}
		}
	})
}

func TestHostsAtTwoGatewaysShareTheAgentsOfOneSender(t *testing.T) {
	inScene(t, world.Options{Gateways: 2}, func(s scene) {
		near, far := s.startHost("near", hostSetup{gateway: s.w.Gateways[0]}), s.startHost("far", hostSetup{})
		s.send("add", numbered("c", 60)...)
		s.within(atOnce, "all messages", func() bool { return near.handled.count()+far.handled.count() == 60 })
		if a, b := near.created.count(), far.created.count(); a < 10 || b < 10 || a+b != 60 {
			s.Errorf("the hosts have %d and %d agents", a, b)
		}
	})
}

// kindsOfWork gives an agent each kind of work. The handler does what the text says.
var kindsOfWork = map[string]func(s scene, do string){
	"message": func(s scene, do string) { s.send(do, "ann") },
	"task": func(s scene, do string) {
		_, err := s.boss.CreateTask(s.Context(), client.TaskSpec{For: carts + "ann", Type: "work", Metadata: map[string]string{"do": do}})
		s.check(err)
	},
	"call": func(s scene, do string) {
		_, err := s.boss.Call(s.Context(), carts+"ann", do)
		s.check(err)
	},
	"HTTP": func(s scene, do string) {
		ann, _ := address.Parse(carts + "ann")
		s.check(s.w.Gateways[0].Core().Orchestration.LaunchAndWait(s.Context(), ann, s.boss.Address())) // as for an MCP request
		go func() {
			response, err := (&http.Client{Transport: s.boss.HTTPTransport(carts + "ann")}).Get("http://cart/" + do)
			if err != nil {
				s.Error(err)
				return
			}
			io.Copy(io.Discard, response.Body)
			response.Body.Close()
		}()
	},
}

func TestWorkKeepsAnAgentOpenUntilItIsIdle(t *testing.T) {
	t.Parallel()
	for kind, give := range kindsOfWork {
		t.Run(kind, func(t *testing.T) {
			inScene(t, world.Options{}, func(s scene) {
				h := s.startHost("host", hostSetup{})
				for i := range 3 {
					give(s, "add")
					s.within(atOnce, "the work", h.handled.has(i+1))
					time.Sleep(idle - 2*time.Second)
				}
				give(s, "block")
				time.Sleep(2 * idle)
				close(h.release)
				s.between(idle, idle+atOnce, "the agent closes", s.offline("ann"))
				time.Sleep(idle)
				s.want("the launches", &h.created, "ann")
				give(s, "add")
				s.within(atOnce, "the work for the closed agent", h.handled.has(5))
			})
		})
	}
}

func TestBroadcastsForTheHostsOwnHandlerAreActivity(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		var setup hostSetup
		setup.Client.Handler = func(context.Context, *client.Message) error { return nil }
		s.startHost("host", setup)
		s.send("add", "ann")
		for range 3 {
			time.Sleep(idle / 2)
			_, err := agent.Send(s.Context(), s.boss, "ga::"+world.Workspace, "not.typed", struct{}{})
			s.check(err)
		}
		if !s.online("ann") {
			s.Error("the agent has closed between broadcasts that it handles")
		}
	})
}

func TestOnlyAHandledBroadcastIsActivity(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("host", hostSetup{})
		s.send("add", "ann")
		broadcast := func(subject string) bool {
			for range 3 {
				time.Sleep(idle / 2)
				_, err := agent.Send(s.Context(), s.boss, "ga::"+world.Workspace, subject, struct{}{})
				s.check(err)
			}
			return s.online("ann")
		}
		if !broadcast("handled") || h.created.count() != 1 {
			s.Error("the agent has closed between broadcasts that it handles")
		}
		if broadcast("not.handled") {
			s.Error("ignored broadcasts keep the agent open")
		}
	})
}

func TestBackoffOfAnOrderedMessageIsActivity(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("host", hostSetup{HostOptions: agent.HostOptions{Client: client.Options{InOrder: true}}})
		s.send("later", "ann")
		s.between(3*idle-atOnce, 3*idle+atOnce, "the second try", h.handled.has(2))
		s.want("the launches", &h.created, "ann")
	})
}

func TestFullHostClosesTheAgentThatHasBeenIdleLongest(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("host", hostSetup{HostOptions: agent.HostOptions{Max: 3, Idle: time.Hour}})
		s.send("block", "busy")
		for _, specifier := range []string{"first", "second", "first"} {
			time.Sleep(time.Second)
			s.send("add", specifier)
		}
		time.Sleep(time.Second)
		s.send("add", "new")
		s.within(atOnce, "the fourth agent", h.handled.has(5))
		if !s.online("busy") || !s.online("first") || s.online("second") {
			s.Errorf("the wrong agent has closed: %v", h.logged("closing an agent"))
		}
		s.send("add", numbered("many", 20)...)
		s.within(5*time.Second, "a mailing through two places", h.handled.has(25))
		if n := h.created.count(); n != 24 {
			s.Errorf("%d launches", n)
		}
	})
}

func TestHostThatIsFullOfBusyAgentsGetsNoLaunches(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("host", hostSetup{HostOptions: agent.HostOptions{Max: 2}})
		s.send("block", "a", "b", "c", "d")
		time.Sleep(2 * time.Minute) // beyond the start deadline
		var statuses record
		for _, launch := range s.launches() {
			statuses.add(launch.GetStatus())
		}
		s.want("the launches", &statuses, "running", "running", "queued", "queued")
		close(h.release)
		s.within(atOnce, "the waiting agents", h.handled.has(4))
	})
}

func TestHostWithFreePlacesPrecedesOneThatMustCloseAnAgent(t *testing.T) {
	inScene(t, world.Options{Gateways: 2}, func(s scene) {
		full := s.startHost("full", hostSetup{HostOptions: agent.HostOptions{Max: 1, Idle: time.Hour}, gateway: s.w.Gateways[0]})
		s.send("add", "ann")
		s.within(atOnce, "the first agent", full.handled.has(1))
		empty := s.startHost("empty", hostSetup{})
		s.send("add", numbered("c", 10)...)
		s.within(atOnce, "the others", empty.handled.has(10))
	})
}

func TestStoppedHostDrainsAndAnotherContinuesAtOnce(t *testing.T) {
	inScene(t, world.Options{Gateways: 2}, func(s scene) {
		old := s.startHost("old", hostSetup{gateway: s.w.Gateways[0]})
		s.send("block", "busy")
		s.send("add", "busy", "idle")
		s.within(atOnce, "both agents", old.handled.has(2))
		next := s.startHost("next", hostSetup{})
		old.stop()
		time.Sleep(50 * time.Millisecond)
		s.send("add", append(numbered("new", 8), "idle")...)
		s.within(atOnce, "the other host, while one agent drains", next.handled.has(9))
		time.Sleep(5 * time.Second)
		s.want("the result during the drain", &old.result)
		close(old.release)
		s.within(atOnce, "the rest of the backlog", next.handled.has(10))
		s.within(atOnce, "Host returns", old.result.has(1))
		time.Sleep(idle)
		s.want("the result", &old.result, "<nil>")
		s.want("the old host's work", &old.handled, "busy", "idle")
		if next.handled.count() != 10 || len(s.launches()) != 12 {
			s.Errorf("after %d launches, the next host has handled %v", len(s.launches()), next.handled.all())
		}
	})
}

func TestAgentThatOutlastsTheDrainContinuesAtOnce(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		old := s.startHost("old", hostSetup{HostOptions: agent.HostOptions{Client: client.Options{CloseTimeout: 5 * time.Second}}})
		s.send("block", "ann")
		s.within(atOnce, "the message", old.handled.has(1))
		next := s.startHost("next", hostSetup{})
		old.stop()
		s.between(5*time.Second, 5*time.Second+atOnce, "the redelivery", next.handled.has(1))
		s.within(atOnce, "Host returns", old.result.has(1))
		s.want("the result", &old.result, "<nil>")
	})
}

func TestAgentsOfACrashedHostReturnAfterTheGraceWindow(t *testing.T) {
	inScene(t, world.Options{Gateways: 2}, func(s scene) {
		h := s.startHost("first", hostSetup{})
		s.send("block", "ann")
		s.send("add", "done")
		s.within(atOnce, "both agents", h.handled.has(2))
		time.Sleep(2 * time.Second)
		for range 3 {
			h.process.Crash()
			h = s.startHost("next", hostSetup{})
			s.between(grace-time.Second, grace+4*time.Second, "the redelivery", h.handled.has(1))
			s.want("the launches", &h.created, "ann")
		}
	})
}

func TestFrozenHostServesAgainAfterItsAgentsHaveMoved(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		frozen := s.startHost("frozen", hostSetup{HostOptions: agent.HostOptions{Max: 1, Idle: time.Hour}})
		s.send("add", "ann")
		time.Sleep(2 * time.Second)
		frozen.process.Freeze(true)
		other := s.startHost("other", hostSetup{HostOptions: agent.HostOptions{Max: 1}})
		s.send("block", "ann")
		s.within(2*time.Minute, "the other host", other.handled.has(1))
		frozen.process.Freeze(false)
		s.send("add", "bob")
		s.within(15*time.Second, "the thawed host", frozen.handled.has(2))
		s.want("its work", &frozen.handled, "ann", "bob")
	})
}

func TestAgentsOutliveAnOutageOfTheGateway(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("host", hostSetup{HostOptions: agent.HostOptions{Idle: time.Hour}})
		s.send("add", "ann")
		time.Sleep(2 * time.Second)
		s.w.Gateways[0].Kill()
		time.Sleep(45 * time.Second)
		s.w.Gateways[0].Start()
		time.Sleep(45 * time.Second)
		s.send("add", "ann", "bob")
		s.within(atOnce, "both messages", h.handled.has(3))
		s.want("the launches", &h.created, "ann", "bob")
	})
}

func TestLaunchThatIsLostWithAConnectionIsReplaced(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("host", hostSetup{})
		h.process.Stall(true)
		s.send("add", "ann")
		time.Sleep(atOnce)
		h.process.ResetConnections()
		h.process.Stall(false)
		s.within(3*time.Second, "the message", h.handled.has(1))
	})
}

func TestUnregisteredImplementationGivesTheCommand(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("host", hostSetup{claims: func(c *auth.Claims) { c.Impl = "basket" }})
		if result := strings.Join(h.result.all(), ""); !strings.Contains(result, "`gateway impl register --impl basket --hosted`") {
			s.Errorf("Host returned %q", result)
		}
		h = s.startHost("agent", hostSetup{claims: func(c *auth.Claims) { c.Kind, c.Workspaces = auth.KindAgent, []string{"w"} }})
		if result := strings.Join(h.result.all(), ""); !strings.Contains(result, "gateway token create --kind orchestrator") {
			s.Errorf("with an agent's token, Host returned %q", result)
		}
	})
}

func TestHostThatLosesItsCredentialClosesItsAgents(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		expiring := func(c *auth.Claims) { c.ExpiresAt = time.Now().Add(20 * time.Second) }
		h := s.startHost("host", hostSetup{HostOptions: agent.HostOptions{Idle: time.Hour}, claims: expiring})
		s.send("add", "ann")
		s.within(2*time.Minute, "Host returns", h.result.has(1))
		if result := h.result.all()[0]; !strings.Contains(result, string(client.CodeUnauthenticated)) || s.online("ann") {
			s.Errorf("Host returned %q", result)
		}
	})
}

func TestPanicSparesTheOtherAgentsAndItsLogNamesTheAgent(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"message", "task", "call"} {
		t.Run(kind, func(t *testing.T) {
			inScene(t, world.Options{}, func(s scene) {
				h := s.startHost("host", hostSetup{})
				s.send("add", "bob")
				kindsOfWork[kind](s, "panic")
				s.within(atOnce, "the panic's log line", func() bool { return len(h.logged("a bug")) > 0 })
				if line := h.logged("a bug")[0]; !strings.Contains(line, "agent="+carts+"ann") {
					s.Errorf("the line does not name the agent: %.200s", line)
				}
				handled := h.handled.count()
				s.send("add", "bob")
				s.within(atOnce, "the other agent", h.handled.has(handled+1))
				s.want("the launches", &h.created, "ann", "bob")
			})
		})
	}
}
