package machine

import (
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// maxFailedWorkers bounds [store.Task.SilentWorkers]. The oldest is dropped.
	maxFailedWorkers = 8
	// notSilent precedes an identity in that list whose attempt had no report timeout. Such a worker does not have to
	// prove that it still responds.
	notSilent = "!"
)

// noteFailedWorker records the worker of a pool's task as the last that has failed. mark is notSilent or empty.
func noteFailedWorker(t *store.Task, mark string) {
	if t.Mode != store.TaskPool || t.AssignedTo == "" {
		return
	}
	others := slices.DeleteFunc(strings.Fields(t.SilentWorkers), func(w string) bool { return strings.TrimPrefix(w, notSilent) == t.AssignedTo })
	t.SilentWorkers = appendWord(strings.Join(others, " "), mark+t.AssignedTo, maxFailedWorkers)
}

// FailedWorkers returns the workers of a pool whose attempts of a task have failed, oldest first.
func FailedWorkers(t *store.Task) []string {
	workers := strings.Fields(t.SilentWorkers)
	for i, w := range workers {
		workers[i] = strings.TrimPrefix(w, notSilent)
	}
	return workers
}
