//go:build integration

package hosts

import (
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// An operator inspects an agent because something is wrong with it, so its code must not run.
func TestReadingAndReplacingAStateLaunchesNothing(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		s.startFragile(0)
		_, err := agent.Request[struct{}](s.forAMinute(), s.boss, carts+"ann", "plan", "quick")
		s.check(err)
		s.within(time.Hour, "the idle agent closes", s.offline("ann"))
		time.Sleep(time.Minute)
		operator := s.w.Operator(s.w.Gateways[0])
		countTasks := func() int64 { // a launch is a task
			list, err := operator.ListTasks(s.Context(), &adminv1.ListTasksRequest{})
			s.check(err)
			return list.GetTotal()
		}
		before := countTasks()

		_, err = operator.ReplaceAgentState(s.Context(), &adminv1.ReplaceAgentStateRequest{Address: carts + "ann", Json: "7"})
		s.check(err)
		read, err := operator.GetAgentState(s.Context(), &adminv1.GetAgentStateRequest{Address: carts + "ann"})
		s.check(err)
		time.Sleep(time.Minute)
		if state, after := read.GetState().GetJson(), countTasks(); state != "7" || after != before {
			s.Errorf("the state is %s, and the tasks have gone from %d to %d", state, before, after)
		}
	})
}

func TestRetryOfALaunchThatHasASuccessorIsRejected(t *testing.T) {
	inScene(t, world.Options{Gateways: 1}, func(s scene) {
		h := s.startHost("host", hostSetup{before: failOnce()})
		s.send("add", "ann")
		s.within(atOnce, "the second launch", h.handled.has(1))
		failed := s.launches()[1].GetTaskId()
		_, err := s.w.Operator(s.w.Gateways[0]).MoveTask(s.Context(), &adminv1.MoveTaskRequest{TaskId: failed, Action: "retry"})
		if status.Code(err) != codes.InvalidArgument {
			s.Errorf("the retry: %v", err)
		}
	})
}

// failOnce returns a [hostSetup.before] that fails the first launch.
func failOnce() func(agent.Address) {
	var failed atomic.Bool
	return func(agent.Address) {
		if !failed.Swap(true) {
			panic("a bug")
		}
	}
}
