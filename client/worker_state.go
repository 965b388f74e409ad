package client

import (
	"bytes"
	"cmp"
	"context"
	"iter"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// State is the private store of one conversation and target, for example for a framework's
// checkpoints. A call starts from the state of the last completed call, so a failed or replaced call
// leaves no trace. A call sees its own writes. Those of a step are stored with its result, or not at all.
// A key has at most 256 bytes, and a value 16 MiB. State is safe for concurrent use.
//
// In a resumable call, a key that a running step has changed belongs to that step. Any other use of it is
// CodeInvalidArgument, and [State.Items] shows its stored value.
type State struct{ call *Call }

// State returns the state of the call's conversation. A call without a conversation starts with an
// empty one.
func (call *Call) State() State { return State{call} }

// Get returns the value of a key, and whether the key exists.
func (s State) Get(ctx context.Context, key string) (value []byte, found bool, err error) {
	response, err := s.read(ctx, "get", &aetherv1.CallStateOperation{Op: aetherv1.CallStateOperation_OP_TYPE_GET, Key: key})
	if len(response.GetEntries()) == 0 {
		return nil, false, err
	}
	return response.GetEntries()[0].GetValue(), true, nil
}

// Put stores a value. CodeCallLimit: the state is full.
func (s State) Put(ctx context.Context, key string, value []byte) error {
	return s.change(ctx, "put", &journal.StateChange{Key: key, Value: bytes.Clone(value)})
}

// Delete removes a key. It succeeds if the key does not exist.
func (s State) Delete(ctx context.Context, key string) error {
	return s.change(ctx, "delete", &journal.StateChange{Key: key, Delete: true})
}

// Items yields the entries whose keys begin with prefix, in the order of their keys. An error is the
// last pair.
func (s State) Items(ctx context.Context, prefix string) iter.Seq2[KeyValue, error] {
	return paged(func(after string) (items []KeyValue, next string, err error) {
		response, err := s.read(ctx, "list", &aetherv1.CallStateOperation{Op: aetherv1.CallStateOperation_OP_TYPE_LIST, Key: prefix, After: after})
		for _, entry := range response.GetEntries() {
			items = append(items, KeyValue{Key: entry.GetKey(), Value: entry.GetValue()})
			if response.GetMore() {
				next = entry.GetKey()
			}
		}
		return items, next, err
	})
}

func (s State) check(key string, value []byte) *Error {
	return cmp.Or(checkText("the key", key, maxTaskText), checkSize("the value", len(value), maxStateValue))
}

func (s State) change(ctx context.Context, verb string, change *journal.StateChange) error {
	if err := requireLabel("the key", change.GetKey()); err != nil {
		return err
	}
	if e := s.check(change.GetKey(), change.GetValue()); e != nil {
		return e
	}
	r, err := s.call.turn.resumption, s.call.turn.over()
	switch step := s.call.currentStep(ctx); {
	case r.ordered() && step != nil: // the change counts if the step succeeds after Stop
		r.changes.prepare(step, r.EarlierAccesses(step.name))
		return cmp.Or(err, r.changes.add(step, change))
	case err != nil:
		return err
	case !r.ordered():
		return s.store(ctx, change)
	}
	op := &journal.Operation{Type: journal.Put, Name: journal.Digest(verb, change.GetKey())}
	_, err = r.request(ctx, op, func(ctx context.Context) ([]byte, error) {
		included, err := r.changes.overwrite(change.GetKey())
		if err == nil {
			err = r.StoreIncluded(change.GetKey(), included)
		}
		if err != nil {
			return nil, err
		}
		return nil, s.store(ctx, change)
	})
	return err
}

// store applies one change by itself. A large value travels as a file.
func (s State) store(ctx context.Context, change *journal.StateChange) error {
	request := &aetherv1.CallStateOperation{Op: aetherv1.CallStateOperation_OP_TYPE_PUT, Key: change.GetKey(), Value: change.GetValue()}
	if change.GetDelete() {
		request.Op = aetherv1.CallStateOperation_OP_TYPE_DELETE
	}
	files, err := s.call.transfers().spill(ctx, new(mediaBytes), &request.Value)
	if err != nil {
		return err
	}
	if len(files) > 0 {
		request.File = files[0]
		defer s.call.transfers().abandon(ctx, files...)
	}
	_, err = s.send(ctx, request)
	return err
}

func (s State) read(ctx context.Context, verb string, request *aetherv1.CallStateOperation) (*aetherv1.CallStateResponse, error) {
	if e := s.check(request.GetKey(), nil); e != nil {
		return nil, e
	}
	r, err := s.call.turn.resumption, s.call.turn.over()
	switch step := s.call.currentStep(ctx); {
	case err != nil:
		return nil, err
	case !r.ordered():
		return s.fetch(ctx, request)
	case step != nil:
		r.changes.prepare(step, r.EarlierAccesses(step.name))
		return s.fetchWithChanges(ctx, step, request)
	}
	op := &journal.Operation{Type: journal.Get, Name: journal.Digest(verb, request.GetKey(), request.GetAfter())}
	data, err := r.request(ctx, op, func(ctx context.Context) ([]byte, error) {
		page, err := s.fetchWithChanges(ctx, nil, request)
		if err != nil {
			return nil, err
		}
		return proto.Marshal(page)
	})
	if err != nil {
		return nil, err
	}
	page := &aetherv1.CallStateResponse{}
	return page, proto.Unmarshal(data, page)
}

// fetchWithChanges returns a page of the state, with the unstored changes of running steps. step is nil outside
// the steps.
func (s State) fetchWithChanges(ctx context.Context, step *stepOutput, request *aetherv1.CallStateOperation) (*aetherv1.CallStateResponse, error) {
	pending := &s.call.turn.resumption.changes
	for {
		changes := map[string]*journal.StateChange{}
		err := pending.collect(step, request, changes) // their steps may end during the request
		if err != nil {
			return nil, err
		}
		page, err := s.fetch(ctx, request)
		if err == nil {
			err = pending.collect(step, request, changes)
		}
		if err != nil {
			return nil, err
		}
		stored, entries := page.GetEntries(), withChanges(page, changes)
		if len(entries) > 0 || len(stored) == 0 || !page.GetMore() {
			if step != nil {
				pending.noteRead(step, request, entries, changes)
			}
			if request.GetOp() == aetherv1.CallStateOperation_OP_TYPE_GET {
				s.call.turn.resumption.NoteSeen(request.GetKey(), pending.seen(step, request.GetKey()))
			}
			return &aetherv1.CallStateResponse{Entries: entries, More: page.GetMore()}, nil
		}
		request.After = stored[len(stored)-1].GetKey()
	}
}

// fetch returns a page with whole values. It starts again if one changes between its slices.
func (s State) fetch(ctx context.Context, request *aetherv1.CallStateOperation) (*aetherv1.CallStateResponse, error) {
	page, err := s.send(ctx, request)
	for _, entry := range page.GetEntries() {
		for uint64(len(entry.GetValue())) < entry.GetSize() {
			next, err := s.send(ctx, &aetherv1.CallStateOperation{Op: aetherv1.CallStateOperation_OP_TYPE_GET, Key: entry.GetKey(), Offset: uint64(len(entry.GetValue()))})
			if err != nil {
				return nil, err
			}
			if len(next.GetEntries()) == 0 || !bytes.Equal(next.GetEntries()[0].GetSha256(), entry.GetSha256()) {
				return s.fetch(ctx, request)
			}
			entry.Value = append(entry.Value, next.GetEntries()[0].GetValue()...)
		}
	}
	return page, err
}

func (s State) send(ctx context.Context, request *aetherv1.CallStateOperation) (*aetherv1.CallStateResponse, error) {
	request.TaskId, request.Turn, request.Sliced = s.call.ID, s.call.Turn(), true
	frame, err := s.call.c.persist(ctx, query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			request.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CallStateOp{CallStateOp: request}}
		},
		idempotent: true, patient: true, concurrent: true,
	})
	return frame.GetCallState(), err
}
