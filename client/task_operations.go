package client

import (
	"cmp"
	"context"
	"math"

	"github.com/google/uuid"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// ClaimTask reports that this client is working on an assigned task, or takes a task
// that is queued for it or its pool. Only one of several concurrent claims succeeds.
// An orchestrator calls it before it launches the worker of an [Assignment], to
// confirm that the launch is still assigned to it; the deadline does not change.
func (c *Client) ClaimTask(ctx context.Context, id string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_CLAIM, id, "")
}

// CompleteTask marks a task as completed. It first waits for the outcomes of the earlier posts.
// It applies to the last attempt that this client has claimed, so the gateway rejects it if that attempt has ended.
func (c *Client) CompleteTask(ctx context.Context, id string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_COMPLETE, id, "")
}

// FailTask reports a failed attempt; if the task has attempts left, it is queued
// again. A reason is never rejected: here and in the other calls it is repaired to
// valid UTF-8 and truncated to 16 KiB.
func (c *Client) FailTask(ctx context.Context, id, reason string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_FAIL, id, reason)
}

// CompleteAttempt is [Client.CompleteTask] for the attempt of a [TaskAssigned]. The gateway rejects it if that
// attempt has ended, so a late result cannot end the next attempt.
func (c *Client) CompleteAttempt(ctx context.Context, id string, attempt int) (*TaskInfo, error) {
	if e := checkAttempt(attempt); e != nil {
		return nil, e
	}
	return c.moveAttempt(ctx, aetherv1.TaskOperation_OP_TYPE_COMPLETE, id, int32(attempt), "")
}

// FailAttempt is [Client.FailTask] for one attempt; see [Client.CompleteAttempt].
func (c *Client) FailAttempt(ctx context.Context, id string, attempt int, reason string) (*TaskInfo, error) {
	if e := checkAttempt(attempt); e != nil {
		return nil, e
	}
	return c.moveAttempt(ctx, aetherv1.TaskOperation_OP_TYPE_FAIL, id, int32(attempt), reason)
}

func checkAttempt(attempt int) *Error {
	if attempt < 1 || attempt > math.MaxInt32 {
		return refused(CodeInvalidArgument, "the attempt is %d; expected 1 to %d", attempt, math.MaxInt32)
	}
	return nil
}

// RejectTask declines an assigned task. A pool task goes to another worker.
func (c *Client) RejectTask(ctx context.Context, id, reason string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_REJECT, id, reason)
}

// CancelTask cancels a task and notifies its worker. A task that has already ended stays as it is, and the result
// shows how it has ended.
func (c *Client) CancelTask(ctx context.Context, id, reason string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_CANCEL, id, reason)
}

// RetryTask starts a new attempt of an ended task. The caller must be its creator.
//
// The creator must still be allowed to send to the task's worker, as for a resume or a reply. It gets the notices
// of the new attempt only while it is connected, unless the task notifies it by message.
func (c *Client) RetryTask(ctx context.Context, id string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_RETRY, id, "")
}

// PauseTask pauses a task until [Client.ResumeTask] and notifies its worker.
func (c *Client) PauseTask(ctx context.Context, id, reason string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_PAUSE, id, reason)
}

// ResumeTask resumes a paused or waiting task.
func (c *Client) ResumeTask(ctx context.Context, id string) (*TaskInfo, error) {
	return c.moveTask(ctx, aetherv1.TaskOperation_OP_TYPE_RESUME, id, "")
}

func (c *Client) moveTask(ctx context.Context, op aetherv1.TaskOperation_OpType, id, reason string) (*TaskInfo, error) {
	return c.moveAttempt(ctx, op, id, 0, reason)
}

func (c *Client) moveAttempt(ctx context.Context, op aetherv1.TaskOperation_OpType, id string, attempt int32, reason string) (*TaskInfo, error) {
	return c.move(ctx, &aetherv1.TaskOperation{Op: op, TaskId: id, Reason: reason, Attempt: attempt})
}

// move makes an operation of the program, and tracks its outcome. The attempt is 0 unless the program names one.
func (c *Client) move(ctx context.Context, request *aetherv1.TaskOperation) (*TaskInfo, error) {
	op, id, attempt := request.GetOp(), request.GetTaskId(), request.GetAttempt()
	if e := checkText("the task id", id, maxID); e != nil {
		return nil, e
	}
	if op == aetherv1.TaskOperation_OP_TYPE_COMPLETE {
		if err := c.postsOf(ctx).await(ctx); err != nil {
			return nil, err
		}
	}
	done := func(bool) {}
	switch op {
	case aetherv1.TaskOperation_OP_TYPE_CLAIM:
		c.tasks.claiming.Add(1)
		defer c.tasks.claiming.Add(-1)
	case aetherv1.TaskOperation_OP_TYPE_COMPLETE, aetherv1.TaskOperation_OP_TYPE_FAIL:
		attempt, done = c.tasks.ending(id, cmp.Or(attempt, c.tasks.claimOf(id)))
	case aetherv1.TaskOperation_OP_TYPE_REJECT:
		attempt, done = c.tasks.ending(id, attempt)
	case aetherv1.TaskOperation_OP_TYPE_CANCEL:
		_, done = c.tasks.ending(id, 0) // it is for the task, whatever the attempt
	}
	session := c.Session()
	request.Attempt = attempt
	info, err := c.operateTask(ctx, request)
	done(err == nil || CodeOf(err) == CodeNotFound)
	if err != nil {
		c.recheckTasks(session.ID) // a reconciliation skipped the task meanwhile
		return nil, err
	}
	switch op {
	case aetherv1.TaskOperation_OP_TYPE_COMPLETE, aetherv1.TaskOperation_OP_TYPE_FAIL, aetherv1.TaskOperation_OP_TYPE_REJECT:
		c.tasks.forgetClaim(id, attempt)
	case aetherv1.TaskOperation_OP_TYPE_RETRY:
		if c.opts.OnNotice != nil {
			c.tasks.create(id, info.GetAttempt())
			c.recheckTasks(session.ID)
		}
	case aetherv1.TaskOperation_OP_TYPE_CLAIM, aetherv1.TaskOperation_OP_TYPE_PAUSE, aetherv1.TaskOperation_OP_TYPE_RESUME:
		if info.GetAssignedTo() == session.Address && session.Address != "" && !c.served.has(id) {
			c.tasks.recordOperation(op, info)
			c.recheckTasks(session.ID)
		}
	}
	return newTask(info), nil
}

// operateTask sends an operation, and retries it without a second effect. It does not change op.
func (c *Client) operateTask(ctx context.Context, op *aetherv1.TaskOperation) (*aetherv1.TaskInfo, error) {
	operation, reason := uuid.NewString(), diagnostic.Clean(op.GetReason(), diagnostic.MaxReason)
	frame, err := c.persist(ctx, query{
		units: unitsOf(op),
		frame: func(request string) *aetherv1.UpstreamMessage {
			op := proto.CloneOf(op)
			op.RequestId, op.OperationId, op.Reason = request, operation, reason
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: op}}
		},
		rejection: func(f *aetherv1.DownstreamMessage) *Error {
			return rejectionOf(f.GetTaskOp().GetSuccess(), f.GetTaskOp().GetError())
		},
		idempotent: true,
	})
	if err != nil {
		return nil, err
	}
	info := frame.GetTaskOp().GetTask()
	c.reports.forget(op.GetTaskId(), taskState{statusOf(info.GetStatus()), info.GetAttempt()}.lastEnded())
	return info, nil
}

// announceTasks adds the worker's task settings to the first frame of a stream.
func (c *Client) announceTasks(init *aetherv1.InitConnection) {
	init.MaxTasks, init.ResumeSecret = uint32(c.opts.MaxTasks), c.tasks.resumeSecret()
	init.RunningTasks = true
}
