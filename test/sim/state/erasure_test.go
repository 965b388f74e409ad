//go:build integration

package state

import (
	"context"
	"testing"
	"time"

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
