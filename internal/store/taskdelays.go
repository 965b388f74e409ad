package store

import "context"

// DelayedTasks reads the tasks that are [Task.Delayed].
type DelayedTasks interface {
	// CountDelayed counts those of a workspace, up to most. creator is empty for all creators, and is a prefix if it
	// ends in "::".
	CountDelayed(ctx context.Context, workspace, creator string, most int) (int, error)
}
