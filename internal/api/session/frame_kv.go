package session

import (
	"context"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/kv"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// snapshotTimeout bounds the wait for a session's keys. After it, the session begins without them.
const snapshotTimeout = 2 * time.Second

// kvCaller returns a snapshot of the session's principal for the key-value service.
func (s *Session) kvCaller() *kv.Caller {
	return &kv.Caller{Principal: s.principal, Identity: s.identity, Session: s.id, Implementation: s.claimedID.Implementation, Home: s.home, Warned: &s.warnedOfKeyUser}
}

// kvOp queues a key-value request. A request that Prepare rejects is queued too, because some
// clients match responses by their order.
func (s *frameHandler) kvOp(op *aetherv1.KVOperation) {
	id, ok := s.validRequestID(op.GetRequestId())
	if !ok {
		s.rejectKV("", "", wireerr.New(wireerr.InvalidArgument, "request_id has more than %d bytes", maxRequestID))
		return
	}
	if s.m.o.KV == nil {
		s.rejectKV(id, "", wireerr.New(wireerr.NotImplemented, "kv_op is not supported"))
		return
	}
	operation, rejection := s.m.o.KV.Prepare(s.kvCaller(), op)
	var response *aetherv1.KVResponse
	var failure *wireerr.Error
	j := job{size: kv.Size(op), yields: true}
	j.do = func(ctx context.Context) {
		if rejection == nil {
			response, failure = operation.Run(ctx)
		}
	}
	j.respond = func() {
		switch {
		case rejection != nil:
			s.rejectKV(id, "", rejection)
		case failure != nil:
			s.rejectKV(id, operation.Name(), failure)
		case response != nil: // otherwise the session has ended
			response.RequestId = id
			s.reply(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Kv{Kv: response}})
		}
	}
	// A client without request ids may rely on the order of all its requests.
	if rejection == nil && id != "" && operation.IsPlainWrite() {
		j.kind, j.subject = writesKey, operation.KeyName()
	}
	err := s.enqueueJob(j)
	if err != nil {
		s.rejectKV(id, "", err)
	}
}

// rejectKV reports a failed key-value request with its typed response, followed by an error
// frame.
func (s *frameHandler) rejectKV(id, target string, err *wireerr.Error) {
	s.recordRejection("kv", target, err)
	s.reply(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Kv{Kv: &aetherv1.KVResponse{RequestId: id}}})
	s.respondInOrder(router.ErrorFrame(id, kv.Failure(err)))
}

// checkpoint queues a checkpoint request.
func (s *frameHandler) checkpoint(op *aetherv1.CheckpointOperation) {
	id, ok := s.validRequestID(op.GetRequestId())
	response := func(a *aetherv1.CheckpointResponse, err *wireerr.Error) {
		if err != nil {
			s.recordRejection("checkpoint", "", err)
			a = &aetherv1.CheckpointResponse{Error: err.Error()}
		}
		a.RequestId = id
		s.reply(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Checkpoint{Checkpoint: a}})
	}
	switch {
	case !ok:
		response(nil, wireerr.New(wireerr.InvalidArgument, "request_id has more than %d bytes", maxRequestID))
		return
	case s.m.o.KV == nil:
		response(nil, wireerr.New(wireerr.NotImplemented, "checkpoint_op is not supported"))
		return
	}
	operation, rejection := s.m.o.KV.PrepareCheckpoint(s.kvCaller(), op)
	err := s.enqueue(kv.CheckpointSize(op), func(ctx context.Context) {
		if rejection != nil {
			response(nil, rejection)
			return
		}
		response(operation.Run(ctx))
	})
	if err != nil {
		response(nil, err)
	}
}

// validRequestID returns the request id for a response. For an id that is too long, it returns "" and
// false.
func (s *Session) validRequestID(id string) (_ string, ok bool) {
	if len(id) > maxRequestID {
		return "", false
	}
	return id, true
}

// reply sends a response, in order.
func (s *frameHandler) reply(m *aetherv1.DownstreamMessage) {
	s.respondInOrder(frame(m))
}

// configSnapshot returns the configuration that agents and tasks receive before any delivery, or nil for
// other kinds. run is that of the session's task token.
func (s *Session) configSnapshot(run auth.TaskRun) *aetherv1.ConfigSnapshot {
	switch s.kind {
	case acl.Agent, acl.UniqueTask, acl.Task:
	default:
		return nil
	}
	if s.m.o.KV == nil {
		return &aetherv1.ConfigSnapshot{}
	}
	if run.Hosted && s.negotiated(extensionKeyless) { // each of its launches would cost more as the application stores keys
		return &aetherv1.ConfigSnapshot{Truncated: true}
	}
	s.handling.Lock() // a renewal may be replacing the credential
	caller := s.kvCaller()
	s.handling.Unlock()
	ctx, cancel := context.WithTimeout(s.st.Context(), snapshotTimeout)
	defer cancel()
	return s.m.o.KV.Snapshot(ctx, caller)
}
