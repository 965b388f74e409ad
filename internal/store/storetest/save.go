package storetest

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// Save stores one write, and returns its results.
func Save(ctx context.Context, s store.TaskWriter, w store.TaskWrite) (stored store.Task, done bool, err error) {
	err = store.SaveAlone(ctx, s, &w)
	return w.Task, w.Done, err
}

// CreateTask is [Save] for a new task.
func CreateTask(ctx context.Context, s store.TaskWriter, t store.Task) (stored store.Task, created bool, err error) {
	return Save(ctx, s, store.TaskWrite{Task: t, Create: true})
}

// UpdateTask is [Save] for a changed task.
func UpdateTask(ctx context.Context, s store.TaskWriter, t store.Task, output ...store.TaskEvent) (stored store.Task, done bool, err error) {
	return Save(ctx, s, store.TaskWrite{Task: t, Output: output})
}
