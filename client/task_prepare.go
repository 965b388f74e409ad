package client

import (
	"context"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// PrepareTask validates a spec, and encodes it without its Key and Payload. It creates nothing. Store the result in an
// outbox, together with the change that causes the tasks. [Client.CreatePreparedTask] reads it, also in later releases.
// The tasks continue the trace of ctx. The gateway checks permissions and quotas only when a task is created.
func (c *Client) PrepareTask(ctx context.Context, s TaskSpec) ([]byte, error) {
	r, e := c.taskRequest(ctx, s)
	if e != nil {
		return nil, e
	}
	r.IdempotencyKey, r.Payload = "", nil
	encoded, err := proto.MarshalOptions{Deterministic: true}.Marshal(r)
	if err != nil {
		return nil, refused(CodeInvalidArgument, "the task cannot be encoded: %v", err)
	}
	return encoded, nil
}

// CreatePreparedTask begins to create a task from the result of [Client.PrepareTask], and does not block. The gateway
// creates the tasks in the order of these calls. The channel gets one value: nil, or the error of [Client.CreateTask].
// A repeat with the same idempotency key creates nothing, whatever its payload.
func (c *Client) CreatePreparedTask(ctx context.Context, prepared []byte, key string, payload []byte) <-chan error {
	outcome := make(chan error, 1)
	r := &aetherv1.CreateTaskRequest{}
	if err := proto.Unmarshal(prepared, r); err != nil {
		outcome <- refused(CodeInvalidArgument, "the prepared task cannot be decoded: %v", err)
		return outcome
	}
	if key == "" {
		outcome <- refused(CodeInvalidArgument, "a prepared task needs an idempotency key")
		return outcome
	}
	r.IdempotencyKey, r.IdempotencyKeyOfWork, r.Payload = key, true, payload
	place := c.creations.enter(r)
	go func() {
		_, err := c.createTask(ctx, r, place, func() {})
		outcome <- err
	}()
	return outcome
}
