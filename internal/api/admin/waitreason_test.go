package admin

import (
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestOperatorsSeeWhatATaskWaitsFor(t *testing.T) {
	const dependency = aetherv1.TaskStatus_TASK_STATUS_WAITING_DEPENDENCY
	for _, c := range []struct {
		status aetherv1.TaskStatus
		wait   *aetherv1.WaitSpec
		want   string
	}{
		{dependency, &aetherv1.WaitSpec{DependsOn: []string{"a", "b"}}, "it waits for the end of a and b"},
		{dependency, &aetherv1.WaitSpec{DependsOn: strings.Fields("a b c"), WakeOnAny: true}, "it waits for the end of a or b or c"},
		{aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT, &aetherv1.WaitSpec{ExpectedPrincipal: "us::ann::1"}, "it expects input from us::ann::1"},
		{aetherv1.TaskStatus_TASK_STATUS_WAITING_AUTHORITY, &aetherv1.WaitSpec{AuthorityRequestId: "r"}, "it waits for the authority request r"},
		{aetherv1.TaskStatus_TASK_STATUS_HIBERNATED, &aetherv1.WaitSpec{ScheduledWakeUnixMs: 1000}, "it wakes at 1970-01-01T00:00:01Z"},
		{aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT, nil, ""},
		{aetherv1.TaskStatus_TASK_STATUS_QUEUED, &aetherv1.WaitSpec{ScheduledWakeUnixMs: 1000}, ""},
	} {
		if got := taskMessage(&aetherv1.TaskInfo{Status: c.status, WaitSpec: c.wait}).GetQueueReason(); got != c.want {
			t.Errorf("the reason is %q, want %q", got, c.want)
		}
	}
}
