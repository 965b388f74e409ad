package session

import (
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxRequestID bounds a request id, in bytes.
const maxRequestID = 128

// handle dispatches one frame of the client. The caller holds handling.
func (s *frameHandler) handle(frame *aetherv1.UpstreamMessage) {
	if len(frame.GetBatch()) > 0 {
		s.reject("", wireerr.New(wireerr.InvalidArgument, "a batch is not allowed here"))
		return
	}
	if fromProgram(frame) {
		s.worker.HeardProgram()
	}
	switch p := frame.GetPayload().(type) {
	case *aetherv1.UpstreamMessage_Send:
		if err := s.send(p.Send); err != nil {
			s.recordRejection("send", p.Send.GetTargetTopic(), err)
			s.urgent(router.ErrorFrame(p.Send.GetRequestId(), err))
		}
	case *aetherv1.UpstreamMessage_Ack:
		s.acknowledge(p.Ack)
	case *aetherv1.UpstreamMessage_AwaitReplies:
		s.awaitReplies(p.AwaitReplies)
	case *aetherv1.UpstreamMessage_Reauthenticate:
		s.reauthenticate(p.Reauthenticate)
	case *aetherv1.UpstreamMessage_UpdateFilters:
		s.updateFilters(p.UpdateFilters)
		s.recovery.request() // a ticket says whether its addresses are queued fairly
	case *aetherv1.UpstreamMessage_Heartbeat:
		// Queue at most one response at a time, so that a flood of heartbeats cannot fill the
		// mailbox. An upload always gets its own.
		if s.collector != nil || !s.heartbeatQueued.Swap(true) {
			s.urgent(heartbeatFrame(s.m.o.Now(), nil))
		}
	case *aetherv1.UpstreamMessage_CreateTask:
		s.taskOp(p.CreateTask, p.CreateTask.GetRequestId())
	case *aetherv1.UpstreamMessage_TaskQuery:
		s.taskOp(p.TaskQuery, p.TaskQuery.GetRequestId())
	case *aetherv1.UpstreamMessage_TaskOp:
		s.taskOp(p.TaskOp, p.TaskOp.GetRequestId())
	case *aetherv1.UpstreamMessage_TaskSubscriptionOp:
		s.taskOp(p.TaskSubscriptionOp, p.TaskSubscriptionOp.GetClientRequestId())
	case *aetherv1.UpstreamMessage_DrainTasks:
		s.drainTasks(p.DrainTasks)
	case *aetherv1.UpstreamMessage_ServeCalls:
		s.callOp(p.ServeCalls)
	case *aetherv1.UpstreamMessage_AppendTaskEvents:
		s.callOp(p.AppendTaskEvents)
	case *aetherv1.UpstreamMessage_LiveOutput:
		s.showOutput(p.LiveOutput)
	case *aetherv1.UpstreamMessage_SubscribeTaskEvents:
		s.callOp(p.SubscribeTaskEvents)
	case *aetherv1.UpstreamMessage_UnsubscribeTaskEvents:
		s.unsubscribeEvents(p.UnsubscribeTaskEvents)
	case *aetherv1.UpstreamMessage_ConversationQuery:
		s.callOp(p.ConversationQuery)
	case *aetherv1.UpstreamMessage_ReadJournal:
		s.callOp(p.ReadJournal)
	case *aetherv1.UpstreamMessage_OpenJournal:
		s.callOp(p.OpenJournal)
	case *aetherv1.UpstreamMessage_WriteJournal:
		s.callOp(p.WriteJournal)
	case *aetherv1.UpstreamMessage_ReadSteps:
		s.callOp(p.ReadSteps)
	case *aetherv1.UpstreamMessage_RepairOutput:
		s.callOp(p.RepairOutput)
	case *aetherv1.UpstreamMessage_ScheduleOp:
		s.callOp(p.ScheduleOp)
	case *aetherv1.UpstreamMessage_OpenCallback:
		s.callOp(p.OpenCallback)
	case *aetherv1.UpstreamMessage_ReadInput:
		s.callOp(p.ReadInput)
	case *aetherv1.UpstreamMessage_SendToCall:
		s.callOp(p.SendToCall)
	case *aetherv1.UpstreamMessage_SaveStep:
		s.callOp(p.SaveStep)
	case *aetherv1.UpstreamMessage_VoidOutput:
		s.callOp(p.VoidOutput)
	case *aetherv1.UpstreamMessage_ListQuestions:
		s.callOp(p.ListQuestions)
	case *aetherv1.UpstreamMessage_ListConversations:
		s.callOp(p.ListConversations)
	case *aetherv1.UpstreamMessage_ConversationOp:
		s.callOp(p.ConversationOp)
	case *aetherv1.UpstreamMessage_CallStateOp:
		s.callOp(p.CallStateOp)
	case *aetherv1.UpstreamMessage_FileRequest:
		s.callOp(p.FileRequest)
	case *aetherv1.UpstreamMessage_ProxyHttpRequest, *aetherv1.UpstreamMessage_ProxyHttpResponse,
		*aetherv1.UpstreamMessage_ProxyHttpBodyChunk, *aetherv1.UpstreamMessage_ProxyHttpControl:
		s.relayHTTP(frame)
	case *aetherv1.UpstreamMessage_LauncherReport:
		s.launcherReport(p.LauncherReport)
	case *aetherv1.UpstreamMessage_Progress:
		s.progress(p.Progress)
	case *aetherv1.UpstreamMessage_AuthorityGrantOp:
		s.grantOp(p.AuthorityGrantOp)
	case *aetherv1.UpstreamMessage_ResolveAuthorityRequest:
		s.resolveAuthority(p.ResolveAuthorityRequest)
	case *aetherv1.UpstreamMessage_ConnectionStatusRequest:
		s.connectionStatus(p.ConnectionStatusRequest)
	case *aetherv1.UpstreamMessage_WhereIs:
		s.messageStatus(p.WhereIs)
	case *aetherv1.UpstreamMessage_InboxQuery:
		s.inboxQuery(p.InboxQuery)
	case *aetherv1.UpstreamMessage_KvOp:
		s.kvOp(p.KvOp)
	case *aetherv1.UpstreamMessage_CheckpointOp:
		s.checkpoint(p.CheckpointOp)
	case *aetherv1.UpstreamMessage_Init:
		if s.collector != nil {
			s.reject("", wireerr.New(wireerr.InvalidArgument, "the session has already started: send init only in Subscribe"))
			return
		}
		s.end(cause{err: status.Error(codes.InvalidArgument, "a second init on one stream"), flush: true})
	case nil:
		s.reject("", errNoPayload())
	default:
		s.unsupported(frame)
	}
}

// fromProgram is false for the frames that an SDK sends by itself, also while its handlers hang.
func fromProgram(frame *aetherv1.UpstreamMessage) bool {
	switch p := frame.GetPayload().(type) {
	case *aetherv1.UpstreamMessage_Heartbeat, *aetherv1.UpstreamMessage_Reauthenticate, *aetherv1.UpstreamMessage_InboxQuery:
		return false
	case *aetherv1.UpstreamMessage_Ack:
		return p.Ack.GetUpTo() > 0 || len(p.Ack.GetIds())+len(p.Ack.GetNack()) > 0
	}
	return true
}

func errNoPayload() *wireerr.Error {
	return wireerr.New(wireerr.InvalidArgument, "the frame has no known payload")
}

// reject responds to a request with an error, and records it.
func (s *frameHandler) reject(requestID string, err *wireerr.Error) {
	s.recordRejection("request", "", err)
	s.urgent(router.ErrorFrame(requestID, err))
}

// payloadName returns the name of a frame's payload field.
func payloadName(frame *aetherv1.UpstreamMessage) string {
	m := frame.ProtoReflect()
	field := m.WhichOneof(payloadOneof)
	if field == nil {
		return "the frame"
	}
	return string(field.Name())
}

// requestID returns the request id of a frame of any type, or "".
func requestID(frame *aetherv1.UpstreamMessage) string {
	m := frame.ProtoReflect()
	field := m.WhichOneof(payloadOneof)
	if field == nil {
		return ""
	}
	inner := m.Get(field).Message()
	for _, name := range []string{"request_id", "client_request_id"} {
		for i := range inner.Descriptor().Fields().Len() {
			if f := inner.Descriptor().Fields().Get(i); string(f.Name()) == name {
				return inner.Get(f).String()
			}
		}
	}
	return ""
}
