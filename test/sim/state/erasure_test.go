//go:build integration

package state

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// newImporter returns a bank whose handler "import" creates a task that maria views. It lists the ends of such tasks.
func newImporter(ends *list[string], opts ...agent.StateOption) *bank {
	b := newBank(opts...)
	agent.OnTx(b.state, "import", func(ctx context.Context, tx *accountTx, _ none) (string, error) {
		spec := client.TaskSpec{For: senderAddress + "0", Type: "import", Key: tx.Key(), Viewer: "maria", Notify: true}
		return agent.CreateTask(ctx, tx.Client(), spec, none{})
	})
	agent.OnTx(b.state, "task.*", func(_ context.Context, tx *accountTx, _ any) (none, error) {
		ends.add(tx.Message.Subject)
		tx.State.Balance += 100
		return none{}, nil
	})
	return b
}

func TestAnErasureLeavesNothingThatBeginsANewState(t *testing.T) {
	for name, c := range map[string]struct {
		options     []agent.StateOption
		online      bool
		ends, state string
	}{
		"of an agent that is offline": {[]agent.StateOption{agent.ForUser("maria")}, false, "[]", `{"balance":7}`},
		"of a live agent":             {[]agent.StateOption{agent.ForUser("maria")}, true, "[task.cancelled]", `{"balance":0}`},
		"but not of a shared agent":   {nil, false, "[task.cancelled task.cancelled]", `{"balance":208}`},
	} {
		t.Run(name, func(t *testing.T) {
			inScene(t, world.Options{Gateways: 2}, func(s *scene) {
				var ends list[string]
				s.Host("maria").MustConnect(client.Options{Identity: client.User("maria", "tab"), Workspace: world.Workspace})
				p := s.start(newImporter(&ends, c.options...).Agent)
				s.request("deposit", 1)
				s.request("alarm", alarm{"ring.monthly", 30 * 24 * time.Hour})
				ended := s.request("import", none{})
				s.request("import", none{})
				if !c.online {
					s.check(p.Close(s.t.Context()))
				}
				_, err := s.operator().MoveTask(s.t.Context(), &adminv1.MoveTaskRequest{TaskId: ended[1 : len(ended)-1], Action: "cancel"})
				s.check(err)
				s.send("deposit", 7)
				time.Sleep(3 * time.Second)

				_, err = s.operator().EraseUser(s.t.Context(), &adminv1.EraseUserRequest{User: "maria"})
				s.check(err)
				timers, err := s.operator().ListTasks(s.t.Context(), &adminv1.ListTasksRequest{TaskType: "aether.timer"})
				s.check(err)
				s.want("a timer task remains", len(timers.GetTasks()) > 0, c.options == nil)
				if !c.online {
					p = s.start(newImporter(&ends, c.options...).Agent)
				}
				time.Sleep(time.Minute)
				s.want("the notices", ends.all(), c.ends)
				s.wantAccount(c.state)

				_, err = agent.Send(s.t.Context(), p.Client, ann, "task.later", none{})
				s.check(err)
				time.Sleep(settled)
				s.want("a later message to itself", ends.all()[len(ends.all())-1], "task.later")
			})
		})
	}
}

// export returns all files of a user's export.
func (s *scene) export(user string) string {
	s.t.Helper()
	stream, err := s.operator().ExportUser(s.t.Context(), &adminv1.ExportUserRequest{User: user})
	s.check(err)
	var all strings.Builder
	for {
		part, err := stream.Recv()
		if errors.Is(err, io.EOF) {
			return all.String()
		}
		s.check(err)
		all.Write(part.GetData())
	}
}

func (s *scene) eraseUser(user string) (keys int64) {
	s.t.Helper()
	r, err := s.operator().EraseUser(s.t.Context(), &adminv1.EraseUserRequest{User: user})
	s.check(err)
	return r.GetErased().GetKeys()
}

func TestRequestKeysFollowAMoveAnExportAndAnErasure(t *testing.T) {
	inScene(t, world.Options{Gateways: 2}, func(s *scene) {
		charge := func(n int) {
			for i := range n {
				s.send("deposit", 1, client.WithRequestKey(fmt.Sprint(i)))
			}
		}
		charge(300)
		charge(20)
		p := s.start(newBank().Agent)
		s.request("alarm", alarm{"ring.once", time.Minute})
		s.wantAccount(`{"balance":300}`)
		s.check(p.Close(s.t.Context()))

		p = s.start(newBank(agent.ForUser("maria")).Agent)
		time.Sleep(2 * time.Second)
		moved := s.stateOf(ann)
		s.want("what an operator sees", []any{moved.GetUser(), moved.GetJson(), len(moved.GetTimers())}, `[maria {"balance":300} 1]`)
		charge(20)
		time.Sleep(time.Minute)
		s.wantAccount(`{"balance":300,"fired":["ring.once"]}`)
		s.wantText("her export", s.export("maria"), "aether.replies/")

		s.want("erased keys", s.eraseUser("maria"), 2)
		var own []string
		for entry, err := range exclusiveKeys(p.Client).List(s.t.Context(), "") {
			s.check(err)
			own = append(own, entry.Key)
		}
		s.want("the agent's own keys", own, []string{stateKey})
		_, err := s.operator().GetAgentState(s.t.Context(), &adminv1.GetAgentStateRequest{Address: ann})
		s.want("the state", status.Code(err), codes.NotFound)
		charge(2)
		s.wantAccount(`{"balance":2}`)
	})
}

// An SDK that moves no record has left one in each scope.
func TestASupersededRecordDoesNotReturnAfterAnErasure(t *testing.T) {
	for name, launched := range map[string]bool{"after the next launch": true, "before the next launch": false} {
		t.Run(name, func(t *testing.T) {
			inScene(t, world.Options{}, func(s *scene) {
				p := s.start(agent.New())
				users := p.Keys(client.KeySpace{Scope: client.ScopeUserWorkspace, User: "maria"})
				s.check(exclusiveKeys(p.Client).Put(s.t.Context(), stateKey, []byte(`{"version":1,"state":{"balance":100}}`), 0))
				s.check(users.Put(s.t.Context(), stateKey+"/"+ann, []byte(`{"version":1,"state":{"balance":7}}`), 0))
				s.check(p.Close(s.t.Context()))
				if launched {
					p = s.start(newBank(agent.ForUser("maria")).Agent)
					s.wantAccount(`{"balance":7}`)
					s.check(p.Close(s.t.Context()))
				}
				s.eraseUser("maria")
				p = s.start(newBank(agent.ForUser("maria")).Agent)
				s.wantAccount(`{"balance":0}`)
				s.want("a stored balance", strings.Contains(s.export("maria")+s.storedRecord(p), "balance"), false)
			})
		})
	}
}

// givingAgents returns the options of a deployment with an auth.user_agents.
func givingAgents(list string) world.Options {
	return world.Options{Gateways: 2, Settings: map[string]string{"auth.user_agents": list}}
}

func TestTheAgentThatAnEntryGivesHerIsExportedAndErased(t *testing.T) {
	for name, online := range map[string]bool{"while it runs": true, "while it is offline": false} {
		t.Run(name, func(t *testing.T) {
			inScene(t, givingAgents("*::account::{user}"), func(s *scene) {
				p := s.start(newBank().Agent)
				s.request("deposit", 4711)
				s.request("alarm", alarm{"ring.monthly", 30 * 24 * time.Hour})
				s.wantText("her export", s.export("ann"), `\"balance\":4711`)
				s.want("the export of another user has it", strings.Contains(s.export("nn"), "4711"), false)
				if !online {
					s.check(p.Close(s.t.Context()))
				}

				s.want("erased keys", s.eraseUser("ann"), 1)
				timers, err := s.operator().ListTasks(s.t.Context(), &adminv1.ListTasksRequest{TaskType: "aether.timer"})
				s.check(err)
				s.want("the timer tasks", len(timers.GetTasks()), 0)
				if !online {
					s.start(newBank().Agent)
				}
				time.Sleep(settled)
				s.wantAccount(`{"balance":0}`)
			})
		})
	}
}

func TestAnErasureCoversOnlyHerAgentsAndSparesTheKeptOnes(t *testing.T) {
	const list = "*::account::{user},w::ledger::{user},lab::*::{user},tu::w::report::{user},w::team::{role},w::desk"
	inScene(t, givingAgents(list), func(s *scene) {
		ctx, keys := s.t.Context(), map[client.Identity]*client.Keys{}
		erased := []client.Identity{
			client.Agent("lab", "notes", "ann"), client.Agent("v", "account", "ann"), client.Agent("w", "account", "ann"), client.UniqueTask("w", "report", "ann"),
		}
		ledger := client.Agent("w", "ledger", "ann")
		others := []client.Identity{
			ledger, client.Agent("v", "ledger", "ann"), client.Agent("w", "account", "joann"), client.Agent("w", "account", "x:ann"),
			client.Agent("w", "report", "ann"), client.Agent("w", "team", "ann"), client.Agent("w", "desk", "ann"),
		}
		for _, id := range slices.Concat(erased, others) {
			keys[id] = exclusiveKeys(s.Host("agent").MustConnect(client.Options{Identity: id}))
			s.check(keys[id].Put(ctx, "k", []byte("stored"), 0))
		}
		wantValue := func(ids []client.Identity, want string) {
			for _, id := range ids {
				value, err := keys[id].Get(ctx, "k")
				s.check(err)
				s.want(id.String(), string(value), want)
			}
		}

		_, err := s.operator().EraseUser(ctx, &adminv1.EraseUserRequest{User: "ann", Keep: []string{"*"}})
		s.want("a pattern to keep", status.Code(err), codes.InvalidArgument)
		preview, err := s.operator().PreviewErasure(ctx, &adminv1.PreviewErasureRequest{User: "ann", Keep: []string{"ledger"}})
		s.check(err)
		s.want("the preview", []any{preview.GetAgents(), preview.GetKept()}, []any{erased, []client.Identity{ledger}})
		_, err = s.operator().EraseUser(ctx, &adminv1.EraseUserRequest{User: "sv::web#ann"})
		s.check(err)
		wantValue(erased, "stored")

		report, err := s.operator().EraseUser(ctx, &adminv1.EraseUserRequest{User: "ann", Keep: []string{"ledger"}})
		s.check(err)
		s.want("the erased agents", report.GetErased().GetAgents(), erased)
		s.wantText("what remains", report.GetRemaining()[0].GetWhat(), ledger.String())
		time.Sleep(2 * time.Second)
		wantValue(erased, "")
		wantValue(others, "stored")
	})
}

func TestAnErasureThatCannotKeepAnAgentChangesNothing(t *testing.T) {
	inScene(t, givingAgents("*::account::{user}"), func(s *scene) {
		user := s.Host("ann").MustConnect(client.Options{Identity: client.User("ann", "tab"), Workspace: world.Workspace})
		s.start(newBank(agent.ForUser("ann")).Agent)
		s.request("deposit", 1)
		for keep, want := range map[string]codes.Code{"accounts": codes.InvalidArgument, "account": codes.FailedPrecondition} {
			_, err := s.operator().EraseUser(s.t.Context(), &adminv1.EraseUserRequest{User: "ann", Keep: []string{keep}})
			s.want(keep, status.Code(err), want)
		}
		time.Sleep(3 * time.Second)
		s.wantAccount(`{"balance":1}`)
		s.want("the end of her session", user.Err(), nil)
	})
}
