package query_test

import (
	"testing"

	"go.uber.org/goleak"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

type request = aetherv1.CreateTaskRequest

const (
	echo     = "ag::w::echo::1"
	targeted = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
