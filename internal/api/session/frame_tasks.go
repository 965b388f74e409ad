package session

import (
	"cmp"
	"context"
	"crypto/sha256"

	"github.com/google/uuid"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// newWorker describes the session to the task service. It returns nil if it cannot take tasks.
func (s *Session) newWorker(init *aetherv1.InitConnection) *dispatch.Worker {
	if s.m.o.Tasks == nil || s.kind == acl.MetricsBridge {
		return nil
	}
	w := &dispatch.Worker{Identity: s.identity, Session: s.id, Principal: s.principal, Instance: s.taskInstance(), Deliver: s.deliverTask, Notify: s.notify}
	if s.negotiated(extensionTasks) {
		w.MaxTasks = int(min(cmp.Or(init.GetMaxTasks(), dispatch.DefaultMaxTasks), dispatch.MaxTasks))
		w.WantsRunning = init.GetRunningTasks()
		w.Files = s.negotiated(extensionFiles)
		w.OnlyTools = init.GetCard().GetProtocol() == aetherv1.AgentCard_PROTOCOL_MCP
	}
	if s.negotiated(extensionDrain) {
		w.Drain(init.GetDrainTasks())
	}
	switch s.kind {
	case acl.Agent, acl.UniqueTask, acl.Task:
		w.Implementation = s.claimedID.Implementation
	case acl.Orchestrator, acl.WorkflowEngine:
		w.Home = s.home
		w.Profiles = init.GetOrchestrator().GetSupportedProfiles()
		w.Covers = func(workspace string) bool { return s.lifetime.held.Load().credential.Scope().Covers(workspace) }
		w.Coverage = s.coverage()
		if len(w.Profiles) == 0 {
			w.Deliver = nil // it holds only tasks that it created for itself
		}
	case acl.Service:
		if !init.GetService().GetNoPoolConsumer() {
			w.Implementation = s.claimedID.Implementation
		}
	}
	return w
}

// taskInstance is the session's [dispatch.Worker.Instance]. Each session of a client
// without an instance id counts as a new process.
func (s *Session) taskInstance() string {
	if !s.negotiated(extensionTasks) {
		return ""
	}
	return cmp.Or(s.instance, uuid.NewSHA1(uuid.Nil, []byte(s.id)).String())
}

// drainTasks takes the announcement of a closing client. No rate limit applies, because the client does not repeat it.
func (s *frameHandler) drainTasks(r *aetherv1.DrainTasks) {
	if !s.negotiated(extensionDrain) {
		s.reject("", wireerr.New(wireerr.NotImplemented, "the request needs the extension %s", extensionDrain))
		return
	}
	s.worker.Drain(r)
}

// leaveTasks stops the assignment of tasks. [Session.releaseTasks] later releases those that the
// session holds.
func (s *Session) leaveTasks() {
	if s.m.o.Tasks == nil {
		return
	}
	s.worker.Leave()
	s.m.o.Tasks.Queries.Forget(s.id)
}

// releaseTasks notifies the task service that the session has ended and its lease is free.
func (s *Session) releaseTasks(why cause) {
	if why.cancelled && !s.hasDeliveryOptions { // some of the public SDKs close in this way
		s.worker.ReleaseCancelled()
		return
	}
	// A gRPC-Web client cannot half-close its stream, so it announces a clean close.
	s.worker.Release(why.closed || s.downlink != nil && s.closing.Load())
}

// deliverTask queues a task for the client. It reports false if the session has ended or has too
// many unread responses.
func (s *Session) deliverTask(m *aetherv1.DownstreamMessage) bool {
	if s.hasEnded() || s.lease.Lost() || s.box.Unread() > maxUnread {
		return false
	}
	s.urgent(frame(m))
	return true
}

// taskCaller returns a snapshot of the session for a request to the task service. The caller holds
// handling.
func (s *Session) taskCaller(request proto.Message) *access.Caller {
	principal := s.principal
	principal.EndUser = endUserOf(request)
	return &access.Caller{
		Identity: s.identity, Session: s.id, Principal: principal, Implementation: s.claimedID.Implementation, Worker: s.worker,
		Apps: s.negotiated(extensionApps), Replica: s.kind == acl.Service && s.claimedID.Replica, EndUser: principal.EndUser,
		Files: s.negotiated(extensionFiles), Credential: s.lifetime.held.Load().credential,
	}
}

// admitTask reports whether a request about tasks may run, and rejects it otherwise.
func (s *frameHandler) admitTask(m proto.Message, requestID string, size int) bool {
	operation, _ := m.(*aetherv1.TaskOperation)
	s.worker.Heard(operation)
	creation, _ := m.(*aetherv1.CreateTaskRequest)
	var err *wireerr.Error
	switch {
	case len(requestID) > maxRequestID:
		requestID, err = "", wireerr.New(wireerr.InvalidArgument, "a request id has %d bytes; the limit is %d", len(requestID), maxRequestID)
	case s.m.o.Tasks == nil:
		err = wireerr.New(wireerr.NotImplemented, "this gateway does not support tasks")
	case needsCalls(m) && (!s.negotiated(extensionCalls) || !s.negotiated(extensionTasks)):
		err = wireerr.New(wireerr.NotImplemented, "the request needs the extensions %s and %s", extensionCalls, extensionTasks)
	case !s.negotiated(extensionApps) && needsApps(m):
		err = wireerr.New(wireerr.NotImplemented, "the request needs the extension %s", extensionApps)
	case !s.negotiated(extensionJournal) && needsJournal(m):
		err = wireerr.New(wireerr.NotImplemented, "the request needs the extension %s", extensionJournal)
	case creation.GetStartAtMs() != 0 && !s.negotiated(extensionDelays):
		err = wireerr.New(wireerr.NotImplemented, "start_at needs the extension %s", extensionDelays)
	case len(creation.GetWatchers()) > 0 && !s.negotiated(extensionWatchers):
		err = wireerr.New(wireerr.NotImplemented, "watchers need the extension %s", extensionWatchers)
	case needsSchedules(m) && !s.negotiated(extensionSchedules):
		err = wireerr.New(wireerr.NotImplemented, "the request needs the extension %s", extensionSchedules)
	case needsFiles(m) && !s.negotiated(extensionFiles):
		err = wireerr.New(wireerr.NotImplemented, "the request needs the extension %s", extensionFiles)
	case creation.GetFollowsKey() != "" && creation.GetCall() == nil && sha256.Sum256([]byte(creation.GetFollowsKey())) != s.lastCreation:
		err = wireerr.New(wireerr.RateLimited, "the creation of an earlier task was throttled; the request had no effect").After(jobRetry)
	default:
		err = cmp.Or(s.sender.Spend(s.principal.Workspace, messageCost(m), size), s.checkEndUser(endUserOf(m)))
	}
	if err != nil {
		s.reject(requestID, err)
	}
	return err == nil
}

// taskOp queues a task request, which is answered when the store has responded.
func (s *frameHandler) taskOp(m proto.Message, requestID string) {
	size := proto.Size(m)
	if !s.admitTask(m, requestID, size) {
		return
	}
	c := s.taskCaller(m)
	done := func() {}
	if op, _ := m.(*aetherv1.TaskOperation); op.GetOp() == aetherv1.TaskOperation_OP_TYPE_CLAIM {
		s.claims.begin(op.GetTaskId())
		done = func() { s.claims.end(op.GetTaskId()) }
	}
	var answer *aetherv1.DownstreamMessage
	do := func(ctx context.Context) { answer = s.doTask(ctx, c, m) }
	respond := func() {
		defer done()
		s.m.o.Refusals.Add(refusalIn(answer))
		if answer != nil && !s.hasEnded() {
			s.urgent(frame(answer))
		}
	}
	var err *wireerr.Error
	if needsCalls(m) {
		err = s.concurrently(size, true, func(ctx context.Context) {
			defer respond()
			do(ctx)
		})
	} else if r, ok := m.(*aetherv1.CreateTaskRequest); ok && !assignsItself(r) {
		err = s.enqueueJob(job{size: size, do: do, respond: respond, kind: createsTask, subject: r.GetIdempotencyKey(), yields: true})
	} else {
		op, _ := m.(*aetherv1.TaskOperation)
		err = s.enqueueJob(job{size: size, do: do, respond: respond, kind: s.kindOf(op), subject: op.GetTaskId(), yields: writesTask(m)})
	}
	if err != nil {
		s.reject(requestID, err)
		done()
	} else if r, ok := m.(*aetherv1.CreateTaskRequest); ok && r.GetCall() == nil {
		s.lastCreation = sha256.Sum256([]byte(r.GetIdempotencyKey()))
	}
}

// assignsItself reports whether a creator gets its new task at once. That can be the parent of its next one.
func assignsItself(r *aetherv1.CreateTaskRequest) bool {
	return r.GetTargetIdentity() != "" || r.GetAssignmentMode() == aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_SELF_ASSIGN && r.GetStartAtMs() == 0
}

// kindOf returns the kind of an operation's job. op may be nil. A client without operation ids may rely on the order
// of all its requests.
func (s *frameHandler) kindOf(op *aetherv1.TaskOperation) jobKind {
	if op.GetOperationId() == "" {
		return runsAlone
	}
	switch op.GetOp() {
	case aetherv1.TaskOperation_OP_TYPE_CANCEL:
		return cancelsTask
	case aetherv1.TaskOperation_OP_TYPE_CLAIM, aetherv1.TaskOperation_OP_TYPE_COMPLETE, aetherv1.TaskOperation_OP_TYPE_FAIL:
		if s.worker.Holds(op.GetTaskId()) {
			return movesTask
		}
	}
	return runsAlone
}

func writesTask(m proto.Message) bool {
	switch m.(type) {
	case *aetherv1.CreateTaskRequest, *aetherv1.TaskOperation:
		return true
	}
	return false
}

func (s *frameHandler) doTask(ctx context.Context, c *access.Caller, m proto.Message) *aetherv1.DownstreamMessage {
	tasks := s.m.o.Tasks
	switch r := m.(type) {
	case *aetherv1.CreateTaskRequest:
		answer, err := tasks.Creation.CreateFor(ctx, c, r)
		if subscribe := r.GetCall().GetSubscribe(); err == nil && subscribe != nil {
			answer.Subscribed = s.subscribeCreated(c, answer.GetTaskId(), subscribe)
		}
		switch {
		case r.GetRequestId() != "":
			return &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_CreateTask{CreateTask: answer}}
		case err != nil: // an error is sent even without a request id
			s.m.o.Refusals.Add(err.Code)
			s.urgent(router.ErrorFrame("", err))
		}
	case *aetherv1.TaskQuery:
		return &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskQuery{TaskQuery: tasks.Queries.Query(ctx, c, r)}}
	case *aetherv1.TaskOperation:
		defer s.reports.operations.Add(1)
		return &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskOp{TaskOp: tasks.Turns.Operate(ctx, c, r)}}
	case *aetherv1.TaskSubscriptionOperation:
		return &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskSubscriptionResponse{
			TaskSubscriptionResponse: tasks.Queries.Subscribe(ctx, c, r, s.taskEvent),
		}}
	}
	return nil
}

// refusalIn returns the error code in a result of doTask, or "".
func refusalIn(answer *aetherv1.DownstreamMessage) wireerr.Code {
	text := cmp.Or(answer.GetTaskQuery().GetError(), answer.GetTaskOp().GetError(), answer.GetTaskSubscriptionResponse().GetError())
	return cmp.Or(wireerr.Code(answer.GetCreateTask().GetErrorCode()), wireerr.CodeIn(text))
}

// taskEvent queues an event that the client has subscribed to. A slow reader loses events, and
// learns the task's state from the next one.
func (s *Session) taskEvent(e *aetherv1.TaskEvent) {
	if s.hasEnded() || s.box.Unread() > maxUnread {
		return
	}
	s.urgent(frame(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskEvent{TaskEvent: e}}))
}
