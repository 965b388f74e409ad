package client

import (
	"context"
	"fmt"
	"runtime/debug"
	"sync/atomic"

	"github.com/aether-gateway/gateway/client/internal/taskkey"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// TaskRun is one run of [Options.TaskHandler]. Its methods apply only to its own attempt, and return
// CodeTurnEnded once the handler has been cancelled or has returned. They are safe for concurrent use.
type TaskRun struct {
	ID, Type, Workspace string
	Payload             []byte
	Metadata            map[string]string
	// Creator is the identity that created the task.
	Creator string
	// Pool is the implementation whose workers share the task. It is empty if only this identity can run the task.
	Pool string
	// Roles are those with which a user created the task, verified by the gateway.
	Roles []string
	// Attempt counts from 1. A resumed task runs again in the same attempt.
	Attempt int
	// LastReport is the last stored report of an earlier attempt, or of the run before a pause. It is nil if
	// there is none. The gateway stores a report within about a second, so the work may have come further.
	LastReport *Progress

	c       *Client
	id      string // the handler may change the exported fields
	attempt int32
	ctx     context.Context
	cancel  context.CancelFunc
	failure atomic.Pointer[aetherv1.TaskOperation] // set by Fail

	completion atomic.Pointer[aetherv1.TaskOperation] // set by SetResult
}

// Client returns the client that runs the task.
func (r *TaskRun) Client() *Client { return r.c }

// Report reports the task's progress, as [Client.Report] does. It ignores p.TaskID, and clamps p.Completion to
// the range from 0 to 1. Among users, only the task's creator and viewer get the report.
func (r *TaskRun) Report(ctx context.Context, p Progress) error {
	if r.ctx.Err() != nil {
		return errRunEnded()
	}
	p.TaskID, p.Completion = r.id, r.c.clampCompletion(p.Completion)
	return r.c.report(ctx, r.attempt, p)
}

// Fail fails the attempt with a reason that is meant for the task's creator and viewer, so the setting
// tasks.hide_errors does not hide it. The handler should then return, and its result is ignored.
func (r *TaskRun) Fail(ctx context.Context, reason string) error {
	if r.ctx.Err() != nil {
		return errRunEnded()
	}
	op := failOperation(r.id, r.attempt, reason)
	r.failure.Store(op)
	_, err := r.c.operateTask(ctx, op)
	return err
}

func errRunEnded() *Error { return refused(CodeTurnEnded, "this run of the task has ended") }

func failOperation(id string, attempt int32, reason string) *aetherv1.TaskOperation {
	return &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, TaskId: id, Attempt: attempt, Reason: reason}
}

// handle calls the handler, and passes on the operation that reports its result.
func (r *TaskRun) handle(result chan<- *aetherv1.TaskOperation) {
	returned := false
	defer func() {
		if returned {
			return
		}
		recovered := recover()
		err := crashed(r.c.opts.failureLog(), recovered, "task handler", "task", r.id)
		if recovered != nil {
			err = fmt.Errorf("%w: %v", err, recovered)
		}
		result <- r.resultOf(&panicError{err, string(debug.Stack())})
	}()
	err := r.c.withPosts(taskkey.Begin(r.ctx, taskkey.Name(r.id)), func(ctx context.Context) error { return r.c.opts.TaskHandler(ctx, r) })
	result <- r.resultOf(err) // it calls the error's methods, which may panic too
	returned = true
}

// resultOf translates what the handler has returned. It returns nil if the handler was cancelled.
func (r *TaskRun) resultOf(err error) *aetherv1.TaskOperation {
	switch chosen := r.failure.Load(); {
	case r.ctx.Err() != nil:
		return nil
	case chosen != nil: // Fail may have given up before the gateway had it
		return chosen
	case err == nil && r.completion.Load() != nil:
		return r.completion.Load()
	case err == nil:
		return &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE, TaskId: r.id, Attempt: r.attempt}
	}
	r.c.opts.failureLog().Warn("task handler failed", "task", r.id, "attempt", r.attempt, "error", err)
	op, retry := failOperation(r.id, r.attempt, err.Error()), failureOf(err)
	op.Final, op.RetryAfterMs = retry.verdict == dropped, retry.delayMS()
	op.Failure = handlerFailure(r.c.opts.TaskHandler, err)
	if r.Pool != "" && isUnhandled(err) {
		op.Final, op.Failure.Unhandled = false, true
	}
	return op
}
