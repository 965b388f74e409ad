package orchestrator

import (
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
)

// maxBlocking bounds the tasks in the announcement of a launcher. Its own status names one for each replica.
const maxBlocking = 5

// BlockingTask is an open task that keeps an otherwise idle replica from giving way to a waiting identity.
// It belongs to another customer, so only operators and the launcher may see it.
type BlockingTask struct {
	ID    string `json:"id"`
	Agent string `json:"agent"`
}

// markBlocking names the blocking tasks in the status of a launcher for which identities wait. It returns
// those of the first replicas, which are the oldest.
func markBlocking(status *aetherv1.LauncherStatus, own []store.Task, activities map[string]dispatch.Activity) (tasks []BlockingTask) {
	for _, replica := range status.GetReplicas() {
		i := slices.IndexFunc(own, func(t store.Task) bool { return t.ID == replica.GetId() })
		if i < 0 {
			continue
		}
		replica.BlockingTask = activities[own[i].HolderSession].Task
		if replica.GetBlockingTask() != "" && len(tasks) < maxBlocking {
			tasks = append(tasks, BlockingTask{ID: replica.GetBlockingTask(), Agent: own[i].Target})
		}
	}
	return tasks
}
