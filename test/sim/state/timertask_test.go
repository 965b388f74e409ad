//go:build integration

package state

import (
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestATimerTaskWaitsForItsAgentBeyondTheRetention(t *testing.T) {
	inScene(t, world.Options{Settings: map[string]string{"tasks.retention": "1m"}}, func(s *scene) {
		p := s.start(newBank().Agent)
		s.request("alarm", alarm{"ring.once", 5 * time.Second})
		first := s.timerTasks(p, client.TaskQueued)[0].ID
		s.check(p.Close(s.t.Context()))
		time.Sleep(3 * time.Minute)
		p = s.start(newBank().Agent)
		time.Sleep(3 * time.Second)
		s.wantAccount(`{"balance":0,"fired":["ring.once"]}`)
		completed := s.timerTasks(p, client.TaskCompleted)
		s.want("the same task has fired it", len(completed) == 1 && completed[0].ID == first, true)
	})
}

// cancelTasks returns the number of cancelled tasks, or the error's text.
func (s *scene) cancelTasks(selection *adminv1.TaskSelection, dryRun bool) string {
	r, err := s.operator().CancelTasks(s.t.Context(), &adminv1.CancelTasksRequest{Selection: selection, DryRun: dryRun})
	if err != nil {
		return err.Error()
	}
	return fmt.Sprint(r.GetCancelled())
}

func (s *scene) cancelTask(id string) error {
	_, err := s.operator().MoveTask(s.t.Context(), &adminv1.MoveTaskRequest{TaskId: id, Action: "cancel"})
	return err
}

func (s *scene) pauseAnn(paused bool) {
	_, err := s.operator().ControlAgent(s.t.Context(), &adminv1.ControlAgentRequest{Address: ann, Paused: &paused})
	s.check(err)
}

func TestAnOperatorsCancellationsSpareTimers(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		p := s.start(newBank().Agent)
		s.request("alarm", alarm{"ring.once", 5 * time.Second})
		_, err := s.sender.CreateTask(s.t.Context(), client.TaskSpec{Pool: "other"})
		s.check(err)
		all := &adminv1.TaskSelection{Workspace: world.Workspace}
		s.want("the counted and the cancelled tasks", []string{s.cancelTasks(all, true), s.cancelTasks(all, false)}, "[1 1]")
		const advice = "gateway agents pause " + ann
		s.wantText("by id", fmt.Sprint(s.cancelTask(s.timerTasks(p, client.TaskQueued)[0].ID)), advice)
		s.wantText("by type", s.cancelTasks(&adminv1.TaskSelection{TaskType: "aether.timer"}, false), advice)

		s.pauseAnn(true)
		s.want("the cancelled tasks of the paused agent", s.cancelTasks(&adminv1.TaskSelection{Target: ann}, false), 0)
		time.Sleep(10 * time.Second)
		s.want("sends during the pause", s.from(ann), "[]")
		s.pauseAnn(false)
		time.Sleep(time.Second)
		s.want("sends after it", s.from(ann), "[ring.once 0]")
	})
}

func TestAnOperatorCancelsTheTimerTaskOfARetiredAgentWhileItIsPaused(t *testing.T) {
	inScene(t, world.Options{}, func(s *scene) {
		s.start(newBank().Agent)
		s.request("alarm", alarm{"ring.once", time.Hour})
		s.pauseAnn(true)
		s.want("the cancelled tasks", s.cancelTasks(&adminv1.TaskSelection{TaskType: "aether.timer"}, false), 1)
	})
}
