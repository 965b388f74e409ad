package orchestrator

import (
	"errors"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
)

// errStale rejects a change of a task that has ended, is at another attempt or has another
// holder.
var errStale = errors.New("orchestrator: the task has changed state")

// isStale reports whether a change failed because it no longer applies. Such a change is not
// retried.
func isStale(err error) bool {
	return errors.Is(err, errStale) || errors.Is(err, store.ErrNotFound) || errors.Is(err, task.ErrInvalidTransition)
}
