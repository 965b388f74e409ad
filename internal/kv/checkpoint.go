package kv

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// maxCheckpoints limits a list of checkpoints, which has no pagination.
	maxCheckpoints = 10_000
	// defaultCheckpointTTL is the ttl that selects [Options.CheckpointTTL].
	defaultCheckpointTTL = -1
	// defaultCheckpoint is the key for a request without one.
	defaultCheckpoint = "default"
)

// CheckpointOperation is a validated checkpoint request that has not run yet.
type CheckpointOperation struct {
	s     *Service
	op    *aetherv1.CheckpointOperation
	place place
}

// PrepareCheckpoint validates a request without blocking. The operation takes ownership of op.
func (s *Service) PrepareCheckpoint(c *Caller, op *aetherv1.CheckpointOperation) (o *CheckpointOperation, err *wireerr.Error) {
	if o, err = s.prepareCheckpoint(c, op); err != nil {
		s.stats.count(nil, err)
	}
	return o, err
}

func (s *Service) prepareCheckpoint(c *Caller, op *aetherv1.CheckpointOperation) (*CheckpointOperation, *wireerr.Error) {
	pl, err := c.checkpoints()
	if err != nil {
		return nil, err
	}
	o := &CheckpointOperation{s: s, op: op, place: pl}
	action, name := acl.ActionKVRead, pl.name
	switch op.GetOp() {
	case aetherv1.CheckpointOperation_OP_TYPE_SAVE, aetherv1.CheckpointOperation_OP_TYPE_DELETE:
		action = acl.ActionKVWrite
	case aetherv1.CheckpointOperation_OP_TYPE_LOAD, aetherv1.CheckpointOperation_OP_TYPE_LIST:
	default:
		return nil, wireerr.New(wireerr.InvalidArgument, "op %d is unknown", op.GetOp())
	}
	list := op.GetOp() == aetherv1.CheckpointOperation_OP_TYPE_LIST
	if !list && op.GetKey() == "" {
		op.Key = defaultCheckpoint
	}
	if err := checkKey(op.GetKey(), !list); err != nil {
		return nil, err
	}
	if !list {
		name += "::" + op.GetKey()
	}
	switch n := len(op.GetData()); {
	case n > MaxValue:
		return nil, tooLarge("data", n, MaxValue)
	case op.GetTtl() < defaultCheckpointTTL:
		return nil, wireerr.New(wireerr.InvalidArgument, "ttl is negative; -1 selects the gateway's default, 0 means no expiry")
	case op.GetTtl() > maxTTL:
		return nil, wireerr.New(wireerr.InvalidArgument, "ttl exceeds a hundred years; 0 means no expiry")
	}
	return o, s.permitted(c, name, action)
}

// CheckpointSize returns the approximate memory of a request, in bytes.
func CheckpointSize(op *aetherv1.CheckpointOperation) int {
	return 256 + len(op.GetKey()) + len(op.GetData())
}

// Run executes the operation. The response has no request id.
func (o *CheckpointOperation) Run(ctx context.Context) (answer *aetherv1.CheckpointResponse, err *wireerr.Error) {
	answer, err = o.run(ctx)
	o.s.stats.count(&o.s.stats.Checkpoints, err)
	return answer, err
}

func (o *CheckpointOperation) run(ctx context.Context) (*aetherv1.CheckpointResponse, *wireerr.Error) {
	st, sp := o.s.o.Store, o.place.space
	answer := &aetherv1.CheckpointResponse{Success: true}
	var err error
	switch o.op.GetOp() {
	case aetherv1.CheckpointOperation_OP_TYPE_LOAD:
		var row store.KVRow
		var found bool
		if row, found, err = st.GetKV(ctx, sp, o.op.GetKey()); found {
			answer.Data, answer.SavedAt = row.Value, row.ChangedAt.Unix()
		}
	case aetherv1.CheckpointOperation_OP_TYPE_LIST:
		var more bool
		answer.Keys, more, err = st.ListKVKeys(ctx, sp, o.op.GetKey(), "", maxCheckpoints)
		if more {
			return nil, wireerr.New(wireerr.QuotaExceeded, "there are more than %d checkpoints; specify a key prefix", maxCheckpoints)
		}
	default:
		account := o.place.account
		account.Keys, account.Bytes = o.s.o.Keys, o.s.o.Bytes
		err = st.ChangeKV(ctx, sp, o.op.GetKey(), account, func(now time.Time, _ *store.KVRow) (store.KVChange, error) {
			if o.op.GetOp() == aetherv1.CheckpointOperation_OP_TYPE_DELETE {
				return store.KVChange{Verb: store.KVDelete}, nil
			}
			answer.SavedAt = now.Unix()
			return o.save(now), nil
		})
	}
	if err != nil {
		return nil, o.s.storeError("checkpoint", err, true)
	}
	return answer, nil
}

func (o *CheckpointOperation) save(now time.Time) store.KVChange {
	c := store.KVChange{Verb: store.KVPut, Value: o.op.GetData(), ExpiresAt: expiry(now, o.op.GetTtl())}
	if c.Value == nil {
		c.Value = []byte{}
	}
	if o.op.GetTtl() == defaultCheckpointTTL && o.s.o.CheckpointTTL > 0 {
		c.ExpiresAt = now.Add(o.s.o.CheckpointTTL)
	}
	return c
}
