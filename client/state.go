package client

import (
	"cmp"
	"context"
	"iter"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// State is the private store of one conversation and target, for example for a framework's
// checkpoints. A call starts from the state of the last completed call, so a failed or replaced call
// leaves no trace. A call sees its own writes in all its runs, so a resumable handler updates a value
// inside a step. A key has at most 256 bytes. State is safe for concurrent use.
type State struct{ call *Call }

// State returns the state of the call's conversation. A call without a conversation starts with an
// empty one.
func (call *Call) State() State { return State{call} }

// Get returns the value of a key, and whether the key exists.
func (s State) Get(ctx context.Context, key string) (value []byte, found bool, err error) {
	response, err := s.operate(ctx, aetherv1.CallStateOperation_OP_TYPE_GET, key, nil, "")
	if len(response.GetEntries()) == 0 {
		return nil, false, err
	}
	return response.GetEntries()[0].GetValue(), true, nil
}

// Put stores a value. CodeCallLimit: the state is full.
func (s State) Put(ctx context.Context, key string, value []byte) error {
	_, err := s.operate(ctx, aetherv1.CallStateOperation_OP_TYPE_PUT, key, value, "")
	return err
}

// Delete removes a key. It succeeds if the key does not exist.
func (s State) Delete(ctx context.Context, key string) error {
	_, err := s.operate(ctx, aetherv1.CallStateOperation_OP_TYPE_DELETE, key, nil, "")
	return err
}

// Items yields the entries whose keys begin with prefix, in the order of their keys. An error is the
// last pair.
func (s State) Items(ctx context.Context, prefix string) iter.Seq2[KeyValue, error] {
	return paged(func(after string) (items []KeyValue, next string, err error) {
		response, err := s.operate(ctx, aetherv1.CallStateOperation_OP_TYPE_LIST, prefix, nil, after)
		for _, entry := range response.GetEntries() {
			items = append(items, KeyValue{Key: entry.GetKey(), Value: entry.GetValue()})
			if response.GetMore() {
				next = entry.GetKey()
			}
		}
		return items, next, err
	})
}

func (s State) operate(ctx context.Context, op aetherv1.CallStateOperation_OpType, key string, value []byte, after string) (*aetherv1.CallStateResponse, error) {
	call := s.call
	if e := cmp.Or(checkText("the key", key, maxTaskText), checkSize("the value", len(value), call.c.payloadLimit())); e != nil {
		return nil, e
	}
	if err := call.turn.over(); err != nil {
		return nil, err
	}
	frame, err := call.c.appRequest(ctx, true, func(id string) *aetherv1.UpstreamMessage {
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CallStateOp{CallStateOp: &aetherv1.CallStateOperation{
			RequestId: id, TaskId: call.ID, Turn: call.out.turn, Op: op, Key: key, Value: value, After: after,
		}}}
	})
	return frame.GetCallState(), err
}
