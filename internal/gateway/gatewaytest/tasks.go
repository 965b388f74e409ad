package gatewaytest

import (
	"fmt"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
)

// TaskClient is a peer that makes task requests.
type TaskClient struct {
	*Peer
	Name string
	N    int
}

// DialTaskAgent connects an agent of the workspace w.
func DialTaskAgent(t *testing.T, g *Gateway, impl, spec string) *TaskClient {
	t.Helper()
	return &TaskClient{Peer: MustDial(t, g.Addr, g.AgentToken("w", impl), AgentInit("w", impl, spec)), Name: "ag::w::" + impl + "::" + spec}
}

// DialTaskWorker connects a worker whose id the gateway assigns.
func DialTaskWorker(t *testing.T, g *Gateway, impl string) *TaskClient {
	t.Helper()
	p := MustDial(t, g.Addr, g.Token(auth.Claims{Kind: auth.KindTask, Workspaces: []string{"w"}, Impl: impl}), &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: "w", Implementation: impl}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
	})
	return &TaskClient{Peer: p, Name: "ta::w::" + impl + "::" + p.Ack.GetAssignedId()}
}

// Next returns a new request id.
func (h *TaskClient) Next() string {
	h.N++
	return fmt.Sprint(h.N)
}

// Create creates a task and returns the answer.
func (h *TaskClient) Create(r *aetherv1.CreateTaskRequest) *aetherv1.CreateTaskResponse {
	r.RequestId = h.Next()
	h.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: r}})
	return h.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetCreateTask().GetRequestId() == r.RequestId }).GetCreateTask()
}

// Op requests an operation on a task and returns the response.
func (h *TaskClient) Op(op aetherv1.TaskOperation_OpType, id string) *aetherv1.TaskOperationResponse {
	request := h.Next()
	h.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: &aetherv1.TaskOperation{Op: op, TaskId: id, RequestId: request}}})
	return h.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetTaskOp().GetRequestId() == request }).GetTaskOp()
}

// Query sends a query and returns the response.
func (h *TaskClient) Query(q *aetherv1.TaskQuery) *aetherv1.TaskQueryResponse {
	q.RequestId = h.Next()
	h.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskQuery{TaskQuery: q}})
	return h.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetTaskQuery().GetRequestId() == q.RequestId }).GetTaskQuery()
}

// Get returns a task, or nil.
func (h *TaskClient) Get(id string) *aetherv1.TaskInfo {
	return h.Query(&aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: id}).GetTask()
}

// Assignment returns the next assignment.
func (h *TaskClient) Assignment() *aetherv1.TaskAssignment {
	return h.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetTaskAssignment() != nil }).GetTaskAssignment()
}

// AwaitNotice reads until the creator is notified of a task's state. Progress arrives as its own
// frame, or as a message of the workspace.
func (h *TaskClient) AwaitNotice(id, state string) *aetherv1.ProgressUpdate {
	return h.Until(func(m *aetherv1.DownstreamMessage) bool {
		u := m.GetProgressUpdate()
		return u.GetTaskId() == id && u.GetMetadata()["status"] == state && u.GetKind() == aetherv1.ProgressKind_PROGRESS_KIND_TASK
	}).GetProgressUpdate()
}

// Short names of the assignment modes and the operations.
const (
	SelfAssign = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_SELF_ASSIGN
	Targeted   = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED
	Pooled     = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL

	OpRetry    = aetherv1.TaskOperation_OP_TYPE_RETRY
	OpCancel   = aetherv1.TaskOperation_OP_TYPE_CANCEL
	OpComplete = aetherv1.TaskOperation_OP_TYPE_COMPLETE
	OpFail     = aetherv1.TaskOperation_OP_TYPE_FAIL
	OpPause    = aetherv1.TaskOperation_OP_TYPE_PAUSE
	OpResume   = aetherv1.TaskOperation_OP_TYPE_RESUME
	OpReject   = aetherv1.TaskOperation_OP_TYPE_REJECT
	OpClaim    = aetherv1.TaskOperation_OP_TYPE_CLAIM
)

// ExpectStatus checks that an operation succeeded and the status after it.
func ExpectStatus(t *testing.T, r *aetherv1.TaskOperationResponse, want aetherv1.TaskStatus) {
	t.Helper()
	if !r.GetSuccess() || r.GetTask().GetStatus() != want {
		t.Errorf("%v, want %v", r, want)
	}
}

// ExpectRejected checks that an operation was rejected with a code.
func ExpectRejected(t *testing.T, r *aetherv1.TaskOperationResponse, code string) {
	t.Helper()
	if r.GetSuccess() || !strings.HasPrefix(r.GetError(), code+": ") || r.GetTask() != nil {
		t.Errorf("%v, want %s", r, code)
	}
}

// Follow subscribes to a task.
func (h *TaskClient) Follow(t *testing.T, id string) {
	t.Helper()
	h.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskSubscriptionOp{TaskSubscriptionOp: &aetherv1.TaskSubscriptionOperation{
		Op: aetherv1.TaskSubscriptionOperation_OP_TYPE_SUBSCRIBE, TaskId: id,
	}}})
	r := h.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetTaskSubscriptionResponse() != nil }).GetTaskSubscriptionResponse()
	if !r.GetSuccess() {
		t.Fatalf("%v", r)
	}
}

// Event returns the next subscription event that want accepts.
func (h *TaskClient) Event(want func(*aetherv1.TaskEvent) bool) *aetherv1.TaskEvent {
	return h.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetTaskEvent() != nil && want(m.GetTaskEvent()) }).GetTaskEvent()
}

// Report sends a progress report.
func (h *TaskClient) Report(r *aetherv1.ProgressReport) {
	h.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Progress{Progress: r}})
}
