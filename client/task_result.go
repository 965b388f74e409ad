package client

import (
	"bytes"
	"context"
	"encoding/json"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

const (
	extensionResults = "urn:aether:results"
	// maxResult bounds the result of a task, in bytes. Half of the payload limit bounds it too.
	maxResult = 256 << 10
)

// The texts of [TaskInfo.Result]'s own errors, in the form of the gateway's.
const (
	resultNotRead     = string(CodeInvalidArgument) + ": only Task and WaitTasks return the result of a task"
	resultUnsupported = string(CodeNotImplemented) + ": the gateway keeps no results of tasks; upgrade the gateway"
)

// Result returns the JSON result of a completed task. It is nil if the task has not completed or has no result, and for
// a viewer or a watcher. If the task has completed without the result that its worker gave, the error has the cause.
// Only [Client.Task] and [Client.WaitTasks] read the result, so an item of a list returns an error.
//
// A task also completes without its result if the storage quota is full.
func (t *TaskInfo) Result() (json.RawMessage, error) {
	if t.resultError != "" {
		return nil, taskError(t.resultError)
	}
	return t.result, nil
}

// SetResult sets the value that is stored as the task's result if the handler completes it. The result is JSON of up
// to 256 KiB, or half of the payload limit. The task's creators read it with [TaskInfo.Result].
//
// SetResult returns an error for a value that cannot be a result. If the handler completes the task nevertheless, the
// creators get that error in place of the result.
func (r *TaskRun) SetResult(value any) error {
	if r.ctx.Err() != nil {
		return errRunEnded()
	}
	op, e := r.c.completionWith(r.id, r.attempt, value)
	r.completion.Store(op)
	if e != nil {
		return e
	}
	return nil
}

// CompleteTaskWithResult is [Client.CompleteTask] with a result, as in [TaskRun.SetResult]. It rejects a value that cannot
// be a result, and leaves the task open.
func (c *Client) CompleteTaskWithResult(ctx context.Context, id string, result any) (*TaskInfo, error) {
	return c.completeWithResult(ctx, id, 0, result)
}

// CompleteAttemptWithResult is [Client.CompleteTaskWithResult] for one attempt; see [Client.CompleteAttempt].
func (c *Client) CompleteAttemptWithResult(ctx context.Context, id string, attempt int, result any) (*TaskInfo, error) {
	if e := checkAttempt(attempt); e != nil {
		return nil, e
	}
	return c.completeWithResult(ctx, id, int32(attempt), result)
}

func (c *Client) completeWithResult(ctx context.Context, id string, attempt int32, result any) (*TaskInfo, error) {
	op, e := c.completionWith(id, attempt, result)
	if e != nil {
		return nil, e
	}
	return c.move(ctx, op)
}

// completionWith returns the operation that completes a task with a value. After an error, the operation has that
// error in place of the value.
func (c *Client) completionWith(id string, attempt int32, value any) (*aetherv1.TaskOperation, *Error) {
	op := &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE, TaskId: id, Attempt: attempt}
	data, e := c.encodeResult(value)
	if e != nil {
		op.ResultError = string(e.Code) + ": " + diagnostic.Clean(e.Message, diagnostic.MaxReason)
		return op, e
	}
	op.Result = data
	return op, nil
}

func (c *Client) encodeResult(value any) ([]byte, *Error) {
	if c.lacksResults.Load() {
		return nil, taskError(resultUnsupported)
	}
	var buffer bytes.Buffer
	encoder := json.NewEncoder(&buffer)
	encoder.SetEscapeHTML(false) // markup would grow up to six times
	if err := encoder.Encode(value); err != nil {
		return nil, refused(CodeInvalidArgument, "the result cannot be encoded as JSON: %v", err)
	}
	data := bytes.TrimSuffix(buffer.Bytes(), []byte("\n"))
	if !utf8.Valid(data) {
		return nil, refused(CodeInvalidArgument, "the result is not valid UTF-8")
	}
	return data, checkSize("the result", len(data), min(maxResult, c.payloadLimit()/2))
}

// taskWithResult converts the response to a GET.
func (c *Client) taskWithResult(i *aetherv1.TaskInfo) *TaskInfo {
	t := newTask(i)
	t.result, t.resultError = i.GetResult(), i.GetResultError()
	if t.Status == TaskCompleted && c.lacksResults.Load() {
		t.resultError = resultUnsupported
	}
	return t
}
