package taskwire

import (
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// statuses maps the stored states to those of the protocol.
var statuses = map[store.TaskState]aetherv1.TaskStatus{
	store.TaskQueued:            aetherv1.TaskStatus_TASK_STATUS_QUEUED,
	store.TaskAssigned:          aetherv1.TaskStatus_TASK_STATUS_QUEUED,
	store.TaskStarting:          aetherv1.TaskStatus_TASK_STATUS_QUEUED,
	store.TaskRunning:           aetherv1.TaskStatus_TASK_STATUS_RUNNING,
	store.TaskWaitingInput:      aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT,
	store.TaskWaitingAuthority:  aetherv1.TaskStatus_TASK_STATUS_WAITING_AUTHORITY,
	store.TaskWaitingDependency: aetherv1.TaskStatus_TASK_STATUS_WAITING_DEPENDENCY,
	store.TaskHibernated:        aetherv1.TaskStatus_TASK_STATUS_HIBERNATED,
	store.TaskCompleted:         aetherv1.TaskStatus_TASK_STATUS_COMPLETED,
	store.TaskFailed:            aetherv1.TaskStatus_TASK_STATUS_FAILED,
	store.TaskCancelled:         aetherv1.TaskStatus_TASK_STATUS_CANCELLED,
	store.TaskRejected:          aetherv1.TaskStatus_TASK_STATUS_REJECTED,
}

// Status returns the protocol's status for a stored state.
func Status(s store.TaskState) aetherv1.TaskStatus { return statuses[s] }

// StatesOf returns the stored states that map to a status.
func StatesOf(status aetherv1.TaskStatus) (states []store.TaskState) {
	for _, s := range machine.States() {
		if statuses[s] == status {
			states = append(states, s)
		}
	}
	return states
}

// Seconds returns Unix seconds, or 0 for the zero time.
func Seconds(at time.Time) int64 {
	if at.IsZero() {
		return 0
	}
	return at.Unix()
}

// LinkedParent returns the id of a call's checked parent, or "".
func LinkedParent(t *store.Task) string {
	if t.Link == "" {
		return ""
	}
	return t.ParentID
}

// UnixMilli returns Unix ms, or 0 for the zero time.
func UnixMilli(at time.Time) int64 {
	if at.IsZero() {
		return 0
	}
	return at.UnixMilli()
}

// OpName returns an operation's name for errors and the audit log, such as "wait_for".
func OpName(op aetherv1.TaskOperation_OpType) string {
	return strings.ToLower(strings.TrimPrefix(op.String(), "OP_TYPE_"))
}

// KnownEnum reports whether a value is among the names of a protobuf enum.
func KnownEnum(names map[int32]string, value int32) bool {
	_, ok := names[value]
	return ok
}
