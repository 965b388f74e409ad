package client

import (
	"context"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// DoneBefore asks the gateway how far the client has finished the messages to its own address. Each message that was
// stored before the result is acknowledged, dropped, expired or a dead letter. While a message is open or waits for a
// retry, the result is at most its Time. The result can be far in the past while the gateway reads the backlog.
//
// It retries until ctx ends.
func (c *Client) DoneBefore(ctx context.Context) (time.Time, error) {
	frame, err := c.persist(ctx, query{idempotent: true, patient: true, frame: func(id string) *aetherv1.UpstreamMessage {
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_InboxQuery{InboxQuery: &aetherv1.InboxQuery{RequestId: id}}}
	}})
	if err != nil {
		return time.Time{}, err
	}
	return time.UnixMilli(frame.GetInboxProgress().GetDoneBeforeMs()), nil
}
