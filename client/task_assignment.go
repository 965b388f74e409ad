package client

import (
	"context"
	"maps"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// Assignment is an on-demand launch that the gateway assigns to an orchestrator. It
// has the identity to launch and that worker's credential.
type Assignment struct {
	// TaskID is the same for all attempts of a launch. Type is the task type.
	TaskID, Type string
	// Identity is the worker's identity: the [Agent] or [UniqueTask] of Workspace,
	// Implementation and Specifier. For a pool worker, Specifier is empty and the worker
	// connects as [Task].
	Identity, Workspace, Implementation, Specifier string
	// Profile is the profile that the registry requires and this orchestrator announced. For a hosted
	// implementation, it is this orchestrator's identity.
	Profile string
	// Params are the launch parameters, without the token.
	Params map[string]string
	// Token is the worker's credential, for [Options.TaskToken]. It is valid for this
	// identity until the task ends or is retried. Do not log it or pass it in process
	// arguments, which other users can read.
	Token string
	// Metadata and Payload come from the task's creator.
	Metadata map[string]string
	Payload  []byte
}

// Assigned is the notice of an [Assignment]. An orchestrator gets one for each launch.
// If it misses one, the gateway reassigns the launch after its deadline.
type Assigned struct{ Assignment *Assignment }

func (Assigned) notice() {}

const tokenParam = "auth_token"

func newAssignment(a *aetherv1.TaskAssignment) *Assignment {
	x := &Assignment{
		TaskID: a.GetTaskId(), Type: a.GetTaskType(), Identity: a.GetAssignedTo(),
		Workspace: a.GetWorkspace(), Implementation: a.GetTargetImplementation(), Specifier: a.GetSpecifier(),
		Profile: a.GetProfile(), Params: maps.Clone(a.GetLaunchParams()), Token: a.GetLaunchParams()[tokenParam],
		Metadata: a.GetMetadata(), Payload: a.GetPayload(),
	}
	delete(x.Params, tokenParam)
	return x
}

// RejectStart reports that an orchestrator cannot perform an assigned launch. While
// attempts remain, the gateway retries it, on another orchestrator if there is one.
// The response arrives as a [Frame].
func (c *Client) RejectStart(ctx context.Context, a *Assignment, reason string) error {
	return c.SendFrame(ctx, &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: &aetherv1.TaskOperation{
		Op: aetherv1.TaskOperation_OP_TYPE_REJECT, TaskId: a.TaskID, Reason: diagnostic.Clean(reason, diagnostic.MaxReason),
		RequestId: uuid.NewString(),
	}}})
}
