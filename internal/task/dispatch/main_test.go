package dispatch_test

import (
	"testing"

	"go.uber.org/goleak"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

type request = aetherv1.CreateTaskRequest

const (
	targeted     = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED
	pooled       = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL
	linkDetached = aetherv1.CallParent_LINK_DETACHED
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
