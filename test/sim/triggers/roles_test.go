//go:build integration

package triggers_test

import (
	"testing"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
)

func TestCompletionEventOfAUserHasHerRoles(t *testing.T) {
	t.Parallel()
	for role, want := range map[string]int{"hr": 1, "staff": 0} {
		inShop(t, settings{"triggers": trigger("when_busy: queue")}, func(s *shop) {
			_, err := s.admin.AddRule(s.ctx, &adminv1.AddRuleRequest{Rule: &adminv1.Rule{Effect: "allow", Principal: "role::hr", Action: "call", Address: "tb::w::clerk", Grammar: "strict"}})
			s.check(err)
			time.Sleep(3 * time.Second)
			ann, err := policy.PrincipalOf("us::ann::tab", "w")
			s.check(err)
			ann.Roles = acl.RolesIn("w", []string{role})
			created, rejected := s.Gateways[0].Core().Tasks.Creation.CreateFor(s.ctx, &access.Caller{Identity: ann.Name(), Principal: *ann},
				&aetherv1.CreateTaskRequest{CompletionEvent: &aetherv1.TaskCompletionEvent{Enabled: true}})
			if rejected != nil {
				s.check(rejected)
			}
			_, err = s.admin.MoveTask(s.ctx, &adminv1.MoveTaskRequest{TaskId: created.GetTaskId(), Action: "cancel"})
			s.check(err)
			time.Sleep(5 * time.Second)
			tasks, err := s.Database.Store().CountTasks(s.ctx, store.TaskFilter{}, 10)
			if err != nil || tasks-1 != want {
				t.Errorf("with the role %s, the trigger has made %d calls: %v", role, tasks-1, err)
			}
		})
	}
}
