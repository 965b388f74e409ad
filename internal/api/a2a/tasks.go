package a2a

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2asrv"

	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The default and the largest number of tasks in a page, as A2A defines them.
const defaultPage, maxPage = 50, 100

// handler answers the requests of all bindings. Its state is the agentRequest in their context.
type handler struct{}

var _ a2asrv.RequestHandler = handler{}

// read reads a call to the request's agent.
func (x *agentRequest) read(ctx context.Context, id a2a.TaskID, read func(context.Context, string) (*httpapi.Call, error)) (*httpapi.Call, error) {
	call, err := read(ctx, string(id))
	switch {
	case err != nil:
		return nil, x.taskFailed(id, err)
	case call.Target != x.target:
		return nil, noTask(id)
	}
	return call, nil
}

func checkHistoryLength(n *int) error {
	if n != nil && *n < 0 {
		return invalid("historyLength must not be negative")
	}
	return nil
}

// GetTask implements [a2asrv.RequestHandler].
func (handler) GetTask(ctx context.Context, r *a2a.GetTaskRequest) (*a2a.Task, error) {
	if err := checkHistoryLength(r.HistoryLength); err != nil {
		return nil, err
	}
	x := requestOf(ctx)
	call, err := x.read(ctx, r.ID, x.caller.ReadOrApproval)
	if err != nil {
		return nil, err
	}
	return viewOf(call).task(r.HistoryLength), nil
}

// SubscribeToTask implements [a2asrv.RequestHandler].
func (handler) SubscribeToTask(ctx context.Context, r *a2a.SubscribeToTaskRequest) iter.Seq2[a2a.Event, error] {
	return func(yield func(a2a.Event, error) bool) {
		x := requestOf(ctx)
		switch call, err := x.read(ctx, r.ID, x.caller.ReadOrApproval); {
		case err != nil:
			yield(nil, err)
		case call.Task.State.Over():
			yield(nil, a2a.NewError(a2a.ErrUnsupportedOperation, fmt.Sprintf("the task has ended: it is %s; get the task to read its answer", call.Task.State)))
		case call.Request == nil: // an approver sees only the question
			yield(viewOf(call).task(nil), nil)
		default:
			x.stream(ctx, call, nil, true, yield)
		}
	}
}

// CancelTask implements [a2asrv.RequestHandler]. Cancelling a cancelled task is no error.
func (h handler) CancelTask(ctx context.Context, r *a2a.CancelTaskRequest) (*a2a.Task, error) {
	x := requestOf(ctx)
	call, err := x.read(ctx, r.ID, x.caller.Outline)
	if err != nil {
		return nil, err
	}
	if call.Task.State != store.TaskCancelled {
		switch err := x.caller.Cancel(ctx, call.Task.ID); {
		case err == nil:
		case wireerr.From(err).Code == wireerr.TurnEnded:
			return nil, a2a.NewError(a2a.ErrTaskNotCancelable, wireerr.From(err).Message)
		default:
			return nil, x.taskFailed(r.ID, err)
		}
	}
	return h.GetTask(ctx, &a2a.GetTaskRequest{ID: r.ID})
}

// filters select the calls in each A2A state.
var filters = map[a2a.TaskState]query.CallFilter{
	a2a.TaskStateSubmitted: {Phase: store.PhaseSubmitted}, a2a.TaskStateWorking: {Phase: store.PhaseWorking},
	a2a.TaskStateInputRequired: {Phase: store.PhaseAsking}, a2a.TaskStateAuthRequired: {State: store.TaskWaitingAuthority},
	a2a.TaskStateCompleted: {State: store.TaskCompleted}, a2a.TaskStateFailed: {State: store.TaskFailed},
	a2a.TaskStateRejected: {State: store.TaskRejected}, a2a.TaskStateCanceled: {State: store.TaskCancelled},
}

// ListTasks implements [a2asrv.RequestHandler].
func (handler) ListTasks(ctx context.Context, r *a2a.ListTasksRequest) (*a2a.ListTasksResponse, error) {
	if r.PageSize < 0 || r.PageSize > maxPage {
		return nil, invalid("pageSize must be 1 to %d", maxPage)
	}
	x, f := requestOf(ctx), filters[r.Status]
	if err := cmp.Or(x.badStatus, checkHistoryLength(r.HistoryLength)); err != nil {
		return nil, err
	}
	f.Target, f.ContextID, f.Limit, f.PageToken = x.target, r.ContextID, cmp.Or(r.PageSize, defaultPage), r.PageToken
	f.Events = r.IncludeArtifacts || r.HistoryLength == nil || *r.HistoryLength > 0
	if after := r.StatusTimestampAfter; after != nil && after.UnixMilli() > 1 {
		f.ChangedAfter = after.Add(-time.Millisecond) // A2A includes the time itself
	}
	page, err := x.caller.List(ctx, f)
	if err != nil {
		return nil, x.failed(err)
	}
	response := &a2a.ListTasksResponse{Tasks: []*a2a.Task{}, TotalSize: page.Total, PageSize: f.Limit, NextPageToken: page.Next}
	for _, call := range page.Calls {
		t := viewOf(call).task(r.HistoryLength)
		if !r.IncludeArtifacts {
			t.Artifacts = nil
			delete(t.Metadata, seqKey)
		}
		response.Tasks = append(response.Tasks, t)
	}
	return response, nil
}

// GetTaskPushConfig implements [a2asrv.RequestHandler].
func (handler) GetTaskPushConfig(context.Context, *a2a.GetTaskPushConfigRequest) (*a2a.PushConfig, error) {
	return nil, a2a.ErrPushNotificationNotSupported
}

// ListTaskPushConfigs implements [a2asrv.RequestHandler].
func (handler) ListTaskPushConfigs(context.Context, *a2a.ListTaskPushConfigRequest) (*a2a.ListTaskPushConfigResponse, error) {
	return nil, a2a.ErrPushNotificationNotSupported
}

// CreateTaskPushConfig implements [a2asrv.RequestHandler].
func (handler) CreateTaskPushConfig(context.Context, *a2a.PushConfig) (*a2a.PushConfig, error) {
	return nil, a2a.ErrPushNotificationNotSupported
}

// DeleteTaskPushConfig implements [a2asrv.RequestHandler].
func (handler) DeleteTaskPushConfig(context.Context, *a2a.DeleteTaskPushConfigRequest) error {
	return a2a.ErrPushNotificationNotSupported
}

// GetExtendedAgentCard implements [a2asrv.RequestHandler].
func (handler) GetExtendedAgentCard(context.Context, *a2a.GetExtendedAgentCardRequest) (*a2a.AgentCard, error) {
	return nil, a2a.NewError(a2a.ErrUnsupportedOperation, "the agent has no extended card")
}
