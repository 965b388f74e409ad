//go:build integration

package state

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// newCoordinator returns a bank whose handler "fan" starts a task for each target. Its join sends the ends' statuses.
func newCoordinator(opts ...agent.StateOption) *bank {
	b := newBank(opts...)
	agent.OnTx(b.state, "fan", func(_ context.Context, tx *accountTx, targets []string) (none, error) {
		for _, target := range targets {
			tx.StartTask("jobs", client.TaskSpec{For: target, Type: "job"}, none{})
		}
		return none{}, nil
	})
	agent.OnTaskResult(b.Agent, "job", func(context.Context, *client.TaskRun, none) (string, error) { return "a private result", nil })
	agent.OnTasksEnded(b.state, "jobs", func(_ context.Context, tx *accountTx, ends []agent.TaskEnd[string]) error {
		var statuses []client.TaskStatus
		for _, end := range ends {
			statuses = append(statuses, end.Status)
		}
		tx.Send(senderAddress, "joined", statuses)
		return nil
	})
	return b
}

// absent never connects, so its tasks stay open.
const absent = senderAddress + "0"

func (s *scene) jobs() []*adminv1.Task {
	s.t.Helper()
	list, err := s.operator().ListTasks(s.t.Context(), &adminv1.ListTasksRequest{TaskType: "job"})
	s.check(err)
	return list.GetTasks()
}

func TestATaskThatTheGatewayDeniesEndsAsRejected(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		s.start(newCoordinator().Agent)
		s.send("fan", []string{"ag::elsewhere::worker::1", ann})
		time.Sleep(settled)
		s.want("the join", s.from(ann), `[joined ["rejected","completed"]]`)
	})
}

func TestAnOperatorSeesTheGroupsOfAStateAndAReplacementKeepsThem(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		s.start(newCoordinator().Agent)
		s.send("fan", []string{ann, absent})
		time.Sleep(settled)
		s.want("the replacement", s.replace(`{"balance":5}`, nil), "OK")
		g := s.stateOf(ann).GetGroups()[0]
		s.want("the group", []any{g.GetName(), g.GetTasks(), g.GetEnded()}, "[jobs 2 1]")
		_, err := s.operator().MoveTask(s.t.Context(), &adminv1.MoveTaskRequest{TaskId: s.jobs()[0].GetTaskId(), Action: "cancel"})
		s.check(err)
		time.Sleep(3 * time.Second)
		s.want("the join and the groups", []any{s.from(ann), s.stateOf(ann).GetGroups()}, `[[joined ["completed","cancelled"]] []]`)
	})
}

func TestAnErasureCoversTheTasksAndTheEndsOfAGroup(t *testing.T) {
	inScene(t, world.Options{Gateways: 2}, func(s *scene) {
		p := s.start(newCoordinator(agent.ForUser("maria")).Agent)
		s.request("fan", []string{ann})
		time.Sleep(settled)
		s.request("fan", []string{ann, absent})
		other, err := p.CreateTask(s.t.Context(), client.TaskSpec{For: absent, Type: "job", Key: "another"})
		s.check(err)
		time.Sleep(settled)
		s.check(p.Close(s.t.Context()))
		s.wantText("her export", s.export("maria"), "aether.ends/")
		s.want("the erased keys", s.eraseUser("maria"), 2)
		s.want("only the other task remains", len(s.jobs()) == 1 && s.jobs()[0].GetTaskId() == other, true)

		var subjects list[string]
		s.Host("ann").MustConnect(client.Options{
			Identity: client.Agent(world.Workspace, "account", "ann"),
			Handler: func(_ context.Context, m *client.Message) error {
				subjects.add(m.Subject)
				return nil
			},
		})
		time.Sleep(time.Minute)
		s.want("the messages for the agent", subjects.all(), "[]")
	})
}

// upgradingStore is a store whose newest migrations are not final until final is set.
type upgradingStore struct {
	store.Store
	final *atomic.Bool
}

func (s upgradingStore) RequireFinal(_ context.Context, _ int64, feature string) error {
	if s.final.Load() {
		return nil
	}
	return &store.NotFinalError{Feature: feature}
}

func TestAGroupWaitsUntilTheUpgradeIsFinal(t *testing.T) {
	var final atomic.Bool
	o := world.Options{Tune: func(o *gateway.Options) { o.Store = upgradingStore{o.Store, &final} }}
	inScene(t, o, func(s *scene) {
		p := s.start(newCoordinator().Agent)
		s.send("fan", []string{ann})
		time.Sleep(3 * time.Second)
		s.wantText("the log", fmt.Sprint(s.log.all()), "gateway migrate finalize")
		s.want("the tasks and the record", []any{s.jobs(), s.storedRecord(p)}, "[[] ]")
		final.Store(true)
		s.send("fan", []string{ann})
		time.Sleep(settled)
		s.want("the join", s.from(ann), `[joined ["completed"]]`)
	})
}
