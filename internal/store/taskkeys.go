package store

import "context"

// TaskKeys reads the [Task.SharedKey] of tasks. When [Retention.Completed] deletes a task with such a key, the store
// keeps the key until [Retention.Tasks] is over. A kept key counts 256 bytes against the storage quota.
type TaskKeys interface {
	// HasSharedKey reports whether a task has the key, or has left it behind.
	HasSharedKey(ctx context.Context, key string) (bool, error)
	// FirstSharedKey returns the least of those keys in the order of their bytes, or "" if there is none.
	FirstSharedKey(ctx context.Context) (string, error)
	// RequireFinal is that of [Store].
	RequireFinal(ctx context.Context, version int64, feature string) error
}

// KeptSpec is the part of [Task.Spec] that stays with the key of a deleted task.
type KeptSpec struct {
	// Fingerprint lets package task compare a request with the one that has created the task. It may be empty.
	Fingerprint string `json:"fingerprint,omitempty"`
}

// OnlyKeyRemains reports whether [TaskWriter.ExistingTask] has found a completed task that is deleted. Such a task has
// only ID, Workspace, State, SharedKey, EndedAt, and a Spec that is a [KeptSpec].
func (t *Task) OnlyKeyRemains() bool { return t.Rev == 0 && t.State == TaskCompleted }
