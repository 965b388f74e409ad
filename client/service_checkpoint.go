package client

import (
	"cmp"
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Checkpoint is state that a principal has saved for its next session.
type Checkpoint struct {
	Data []byte
	// SavedAt is zero if there is no such checkpoint.
	SavedAt time.Time
}

// DefaultTTL selects the gateway's default checkpoint TTL.
const DefaultTTL = time.Duration(-1)

// SaveCheckpoint saves state under a key that is private to this identity. A ttl of 0
// means no expiry; see also [DefaultTTL]. Limits and errors are those of [Keys].
func (c *Client) SaveCheckpoint(ctx context.Context, key string, data []byte, ttl time.Duration) error {
	op := &aetherv1.CheckpointOperation{Op: aetherv1.CheckpointOperation_OP_TYPE_SAVE, Key: key, Data: data, Ttl: -1}
	if ttl != DefaultTTL {
		var e *Error
		op.Ttl, e = seconds(ttl)
		if e != nil {
			return e
		}
	}
	_, err := c.checkpoint(ctx, op)
	return err
}

// LoadCheckpoint returns the checkpoint saved under a key through any gateway, or an
// empty one if there is none.
func (c *Client) LoadCheckpoint(ctx context.Context, key string) (Checkpoint, error) {
	r, err := c.checkpoint(ctx, &aetherv1.CheckpointOperation{Op: aetherv1.CheckpointOperation_OP_TYPE_LOAD, Key: key})
	cp := Checkpoint{Data: r.GetData()}
	if s := r.GetSavedAt(); s > 0 {
		cp.SavedAt = time.Unix(s, 0)
	}
	return cp, err
}

// DeleteCheckpoint deletes the checkpoint under a key, if it exists.
func (c *Client) DeleteCheckpoint(ctx context.Context, key string) error {
	_, err := c.checkpoint(ctx, &aetherv1.CheckpointOperation{Op: aetherv1.CheckpointOperation_OP_TYPE_DELETE, Key: key})
	return err
}

// Checkpoints returns the checkpoint keys that begin with prefix, in byte order. It
// fails if there are more than 10,000.
func (c *Client) Checkpoints(ctx context.Context, prefix string) ([]string, error) {
	r, err := c.checkpoint(ctx, &aetherv1.CheckpointOperation{Op: aetherv1.CheckpointOperation_OP_TYPE_LIST, Key: prefix})
	return r.GetKeys(), err
}

func (c *Client) checkpoint(ctx context.Context, op *aetherv1.CheckpointOperation) (*aetherv1.CheckpointResponse, error) {
	if e := cmp.Or(checkKey(op.GetKey()), checkSize("the data", len(op.GetData()), maxValue)); e != nil {
		return nil, e
	}
	q := query{
		units: unitsOf(op),
		frame: func(id string) *aetherv1.UpstreamMessage {
			op := proto.CloneOf(op)
			op.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CheckpointOp{CheckpointOp: op}}
		},
		rejection: func(f *aetherv1.DownstreamMessage) *Error {
			return rejectionOf(f.GetCheckpoint().GetSuccess(), f.GetCheckpoint().GetError())
		},
	}
	switch op.GetOp() {
	case aetherv1.CheckpointOperation_OP_TYPE_LOAD, aetherv1.CheckpointOperation_OP_TYPE_LIST:
		q.idempotent = true
	}
	frame, err := c.persist(ctx, q)
	return frame.GetCheckpoint(), err
}
