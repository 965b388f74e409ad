package agent

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"

	"github.com/aether-gateway/gateway/client"
)

// OnTaskResult is [OnTask] for a handler that returns the task's result; see [client.TaskRun.SetResult]. A value that
// cannot be a result does not fail the task. The task completes without it, and its creator gets the cause.
func OnTaskResult[T, R any](a *Agent, taskType string, handler func(context.Context, *client.TaskRun, T) (R, error)) {
	OnTask(a, taskType, func(ctx context.Context, task *client.TaskRun, payload T) error {
		result, err := handler(ctx, task, payload)
		if err != nil {
			return err
		}
		dropped := task.SetResult(result)
		if dropped != nil && ctx.Err() == nil {
			task.Client().Logger().Warn("a task completes without its result", "task", task.ID, "error", dropped)
		}
		return nil
	})
}

// TaskEnd is how a task has ended.
type TaskEnd[R any] struct {
	ID     string
	Status client.TaskStatus
	Result R
	// Err is nil only if the task has completed, and its result is an R. A task without a result suits only an R
	// that can be nil, and struct{}.
	Err error
}

// WaitTasks is [client.Client.WaitTasks] with decoded results. Each end has the error of its own task.
func WaitTasks[R any](ctx context.Context, c *client.Client, ids ...string) ([]TaskEnd[R], error) {
	tasks, err := c.WaitTasks(ctx, ids...)
	if err != nil {
		return nil, err
	}
	ends := make([]TaskEnd[R], len(tasks))
	for i, task := range tasks {
		result, dropped := task.Result()
		ends[i] = newTaskEnd[R](task.ID, task.Status, task.Reason, result, dropped)
	}
	return ends, nil
}

// newTaskEnd decodes a task's result. dropped is why the task has completed without it, or nil.
func newTaskEnd[R any](id string, status client.TaskStatus, reason string, result json.RawMessage, dropped error) TaskEnd[R] {
	end := TaskEnd[R]{ID: id, Status: status}
	switch {
	case status != client.TaskCompleted && reason == "":
		end.Err = fmt.Errorf("the task has ended as %s", status)
	case status != client.TaskCompleted:
		end.Err = fmt.Errorf("the task has ended as %s: %s", status, reason)
	case dropped != nil:
		end.Err = dropped
	case len(result) > 0 && string(result) != "null":
		end.Result, end.Err = decode[R]("result", result)
	case !mayBeAbsent(reflect.TypeFor[R]()):
		end.Err = invalid("the task has no result; expected %v", reflect.TypeFor[R]())
	}
	return end
}

// mayBeAbsent reports whether the zero value of a type means that there is no value.
func mayBeAbsent(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Pointer, reflect.Interface, reflect.Map, reflect.Slice:
		return true
	}
	return t.Size() == 0
}
