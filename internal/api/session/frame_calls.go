package session

import (
	"context"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// callRequest is a request of the extension urn:aether:calls, urn:aether:apps or urn:aether:files.
type callRequest interface {
	proto.Message
	GetRequestId() string
}

// callOp handles a [callRequest].
func (s *frameHandler) callOp(r callRequest) {
	id, size := r.GetRequestId(), proto.Size(r)
	if !s.admitTask(r, id, size) {
		return
	}
	c := s.taskCaller(r)
	respond := func(answer *aetherv1.DownstreamMessage, err *wireerr.Error) {
		switch {
		case s.hasEnded():
			s.m.o.Tasks.Queries.Forget(s.id) // the subscription may have been added after the teardown
		case err != nil:
			s.reject(id, err)
		default:
			s.urgent(frame(answer))
		}
	}
	do := func(ctx context.Context) {
		answer, err := s.doCall(ctx, c, r)
		if inTurn, ok := r.(writer.TurnRequest); ok {
			err = s.m.o.Tasks.Access.WaitIfFull(ctx, c, inTurn, err)
		}
		respond(answer, err)
	}
	var err *wireerr.Error
	switch r := r.(type) {
	case *aetherv1.SubscribeTaskEvents:
		if response := s.m.o.Tasks.Queries.SubscribeNew(c, r, eventSink{s.Session}); response != nil {
			respond(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_SubscribeTaskEvents{SubscribeTaskEvents: response}}, nil)
		} else {
			err = s.concurrently(size, true, do)
		}
	case *aetherv1.ServeCalls:
		answer, rejected := s.doCall(s.st.Context(), c, r) // it does not block
		// After the response, a new when_busy holds on every gateway.
		confirm := func(ctx context.Context) {
			c.Worker.StoreDefault(ctx)
			respond(answer, nil)
		}
		if rejected != nil || !c.Worker.DefaultPending() || s.concurrently(size, true, confirm) != nil {
			respond(answer, rejected)
		}
	case *aetherv1.CallStateOperation:
		if r.GetOp() == aetherv1.CallStateOperation_OP_TYPE_GET || r.GetOp() == aetherv1.CallStateOperation_OP_TYPE_LIST {
			s.enqueueAfterClaim(r.GetTaskId(), id, size, do)
		} else {
			err = s.concurrently(size, true, do)
		}
	case *aetherv1.ConversationQuery, *aetherv1.ReadJournal, *aetherv1.OpenJournal, *aetherv1.ReadSteps, *aetherv1.ReadInput,
		*aetherv1.ListQuestions, *aetherv1.ListConversations, *aetherv1.ScheduleOperation:
		err = s.enqueue(size, do) // that queue waits until the client has read large responses
	case *aetherv1.AppendTaskEvents:
		err = s.concurrently(size, false, do)
	default:
		err = s.concurrently(size, true, do)
	}
	if err != nil {
		s.reject(id, err)
	}
}

func (s *frameHandler) doCall(ctx context.Context, c *access.Caller, request callRequest) (*aetherv1.DownstreamMessage, *wireerr.Error) {
	tasks, answer := s.m.o.Tasks, &aetherv1.DownstreamMessage{}
	var err *wireerr.Error
	switch r := request.(type) {
	case *aetherv1.ServeCalls:
		err = tasks.Turns.ServeCalls(c, r)
		answer.Payload = &aetherv1.DownstreamMessage_ServeCalls{ServeCalls: &aetherv1.ServeCallsResponse{RequestId: r.GetRequestId()}}
	case *aetherv1.AppendTaskEvents:
		response := &aetherv1.AppendTaskEventsResponse{RequestId: r.GetRequestId()}
		response.LastSeq, err = tasks.Turns.Append(ctx, c, r)
		if err == nil && s.negotiated(extensionLive) {
			response.Audience = tasks.Turns.Audience(c, r.GetTaskId())
		}
		answer.Payload = &aetherv1.DownstreamMessage_AppendTaskEvents{AppendTaskEvents: response}
	case *aetherv1.SubscribeTaskEvents:
		p := &aetherv1.DownstreamMessage_SubscribeTaskEvents{}
		p.SubscribeTaskEvents, err = tasks.Queries.SubscribeEvents(ctx, c, r, eventSink{s.Session})
		answer.Payload = p
	case *aetherv1.ConversationQuery:
		p := &aetherv1.DownstreamMessage_Conversation{}
		p.Conversation, err = tasks.Queries.Conversation(ctx, c, r)
		answer.Payload = p
	case *aetherv1.ReadJournal:
		p := &aetherv1.DownstreamMessage_Journal{}
		p.Journal, err = tasks.Turns.ReadJournal(ctx, c, r)
		answer.Payload = p
	case *aetherv1.ListQuestions:
		p := &aetherv1.DownstreamMessage_QuestionList{}
		p.QuestionList, err = tasks.Queries.ListQuestions(ctx, c, r)
		answer.Payload = p
	case *aetherv1.ListConversations:
		p := &aetherv1.DownstreamMessage_ConversationList{}
		p.ConversationList, err = tasks.Queries.ListConversations(ctx, c, r)
		answer.Payload = p
	case *aetherv1.CallStateOperation:
		p := &aetherv1.DownstreamMessage_CallState{}
		p.CallState, err = tasks.Turns.CallState(ctx, c, r)
		answer.Payload = p
	case *aetherv1.ScheduleOperation:
		p := &aetherv1.DownstreamMessage_ScheduleList{}
		p.ScheduleList, err = s.m.o.Schedules.ForAgent(ctx, c, r)
		answer.Payload = p
	case *aetherv1.FileRequest:
		p := &aetherv1.DownstreamMessage_File{}
		p.File, err = tasks.Access.File(ctx, c, r)
		answer.Payload = p
	case *aetherv1.ConversationOperation:
		return callDone(r), tasks.Queries.ChangeConversation(ctx, c, r)
	case *aetherv1.OpenJournal:
		p := &aetherv1.DownstreamMessage_JournalPage{}
		p.JournalPage, err = tasks.Turns.OpenJournal(ctx, c, r)
		answer.Payload = p
	case *aetherv1.ReadSteps:
		p := &aetherv1.DownstreamMessage_Journal{}
		p.Journal, err = tasks.Turns.ReadSteps(ctx, c, r)
		answer.Payload = p
	case *aetherv1.WriteJournal:
		return callDone(r), tasks.Turns.WriteJournal(ctx, c, r)
	case *aetherv1.RepairOutput:
		return callDone(r), tasks.Turns.RepairOutput(ctx, c, r)
	case *aetherv1.OpenCallback:
		p := &aetherv1.DownstreamMessage_CallbackAddress{}
		p.CallbackAddress, err = tasks.Turns.OpenCallback(ctx, c, r)
		answer.Payload = p
	case *aetherv1.ReadInput:
		p := &aetherv1.DownstreamMessage_InputPage{}
		p.InputPage, err = tasks.Turns.ReadInput(ctx, c, r)
		answer.Payload = p
	case *aetherv1.SendToCall:
		return callDone(r), tasks.Waits.SendToCall(ctx, c, r)
	case *aetherv1.SaveStep:
		return callDone(r), tasks.Turns.SaveStep(ctx, c, r)
	case *aetherv1.VoidOutput:
		return callDone(r), tasks.Turns.VoidOutput(ctx, c, r)
	}
	return answer, err
}

func callDone(r callRequest) *aetherv1.DownstreamMessage {
	return &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_CallDone{CallDone: &aetherv1.CallDone{RequestId: r.GetRequestId()}}}
}

// needsApps reports whether a request belongs to the extension urn:aether:apps.
func needsApps(m proto.Message) bool {
	return m.ProtoReflect().Descriptor().ParentFile() == aetherv1.File_aether_v1_application_proto
}

// needsJournal reports whether a request belongs to the extension urn:aether:journal.
func needsJournal(m proto.Message) bool {
	file := m.ProtoReflect().Descriptor().ParentFile()
	return file == aetherv1.File_aether_v1_journal_proto || file == aetherv1.File_aether_v1_input_proto
}

// needsFiles reports whether a request belongs to the extension urn:aether:files.
func needsFiles(m proto.Message) bool {
	_, ok := m.(*aetherv1.FileRequest)
	return ok
}

// needsSchedules reports whether a request belongs to the extension urn:aether:schedules.
func needsSchedules(m proto.Message) bool {
	_, ok := m.(*aetherv1.ScheduleOperation)
	return ok
}

// appendCost is the fraction of a message that an append counts as in the rate limits. A worker
// that streams the maximum of 1,024 answers, each with 20 appends a second, then uses about half of
// the default rate.
const appendCost = 0.25

// messageCost returns how many messages a task request counts as in the rate limits.
func messageCost(m proto.Message) float64 {
	if _, ok := m.(*aetherv1.AppendTaskEvents); ok {
		return appendCost
	}
	return 1
}

// needsCalls reports whether a request about tasks uses the extension urn:aether:calls.
// Such requests run concurrently.
func needsCalls(m proto.Message) bool {
	switch r := m.(type) {
	case *aetherv1.CreateTaskRequest:
		return r.GetCall() != nil
	case *aetherv1.TaskOperation:
		return r.GetTurn() != 0 || len(r.GetEvents()) > 0
	case *aetherv1.TaskQuery, *aetherv1.TaskSubscriptionOperation:
		return false
	}
	return true
}

func (s *frameHandler) unsubscribeEvents(r *aetherv1.UnsubscribeTaskEvents) {
	if s.m.o.Tasks != nil {
		s.m.o.Tasks.Queries.UnsubscribeEvents(s.id, r.GetSubscriptionId())
	}
}

// notify sends a small unsolicited frame.
func (s *Session) notify(m *aetherv1.DownstreamMessage) {
	if !s.hasEnded() {
		s.urgent(frame(m))
	}
}

// eventSink sends task events on a session's stream.
type eventSink struct{ s *Session }

// Ready leaves half of maxUnread to assignments and responses.
func (k eventSink) Ready() bool {
	return k.s.box.Unread() <= maxUnread/2 && !k.s.unread.crowded()
}

func (k eventSink) Send(b *aetherv1.TaskEventBatch) {
	k.s.notify(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskEventBatch{TaskEventBatch: b}})
}

// callPayload returns the field number and payload of a frame on the hot path of calls, or nil.
// Encoding only the payload is faster, because protobuf spends as much time on the frame's many
// unset members.
func callPayload(m *aetherv1.DownstreamMessage) (protowire.Number, proto.Message) {
	if len(m.GetActiveExtensions())+len(m.GetBatch()) > 0 {
		return 0, nil
	}
	switch p := m.GetPayload().(type) {
	case *aetherv1.DownstreamMessage_TaskAssignment:
		return 6, p.TaskAssignment
	case *aetherv1.DownstreamMessage_TaskOp:
		return 12, p.TaskOp
	case *aetherv1.DownstreamMessage_CreateTask:
		return 22, p.CreateTask
	case *aetherv1.DownstreamMessage_AppendTaskEvents:
		return 121, p.AppendTaskEvents
	case *aetherv1.DownstreamMessage_SubscribeTaskEvents:
		return 122, p.SubscribeTaskEvents
	case *aetherv1.DownstreamMessage_TaskEventBatch:
		return 123, p.TaskEventBatch
	}
	return 0, nil
}
