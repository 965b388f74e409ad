package create_test

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

func TestReusedKeysOfOneClientHideNoOtherWarning(t *testing.T) {
	var log strings.Builder
	tasktest.WithBoss(t, duringUpgrade(new(atomic.Bool), &log), func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		for _, s := range []*tasktest.Session{boss, boss.Node.Connect("ag::w::other::1")} {
			log.Reset()
			for i := range 20 {
				tasktest.CreateTask(t, s, &request{IdempotencyKey: "k", TaskType: fmt.Sprint("t", i), AssignmentMode: pooled, TargetImplementation: "a"})
			}
			if got := strings.Count(log.String(), "first_task="); got != 10 {
				t.Errorf("%s caused %d warnings, want 10", s.Identity, got)
			}
		}
	})
}
