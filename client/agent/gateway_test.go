package agent_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	ann    = "ag::w::account::ann"
	sender = "ag::w::sender::1"
	// latency is the time that a frame takes to the client.
	latency = time.Millisecond

	queued    = aetherv1.TaskStatus_TASK_STATUS_QUEUED
	running   = aetherv1.TaskStatus_TASK_STATUS_RUNNING
	completed = aetherv1.TaskStatus_TASK_STATUS_COMPLETED
	failed    = aetherv1.TaskStatus_TASK_STATUS_FAILED
	cancelled = aetherv1.TaskStatus_TASK_STATUS_CANCELLED
)

type (
	upstream   = aetherv1.UpstreamMessage
	downstream = aetherv1.DownstreamMessage
)

// gateway is a model of what the gateway does for the one agent ann: its inbox, keys, sends and tasks. It takes the
// place of the gRPC stream, so the tests use the real client. mu guards all fields.
type gateway struct {
	mu        sync.Mutex
	session   *session  // nil while the agent is offline
	ids       uint64    // of sessions and deliveries
	awayUntil time.Time // it accepts no session before
	restores  int       // they name the history

	inbox []*delivery
	keys  map[string]*aetherv1.KVOperation // the last write of each key
	sent  []*aetherv1.SendMessage          // without the repetitions of the ids in seen
	seen  map[string]bool
	tasks []*task
	// maxDelayed limits the tasks that wait for their start time.
	maxDelayed int

	// room is what the host has last reported, or nil.
	room *aetherv1.LauncherReport_Host

	// calls has the frames that the agent has written.
	calls []*upstream
	// faultOf decides what goes wrong with a frame. It runs under the lock.
	faultOf func(kind string, frame *upstream) fault
	// launch is called when an offline agent has work. It runs under the lock.
	launch func()
}

// A fault is what goes wrong with one frame. The zero value is none.
type fault struct {
	applied bool        // the gateway does what the frame asks, but does not say so
	code    client.Code // the gateway responds with this error
	cut     bool        // the connection breaks
	crash   bool        // the process ends
	silent  bool        // nothing responds
}

// delivery is a message for the agent.
type delivery struct {
	message *aetherv1.IncomingMessage
	session *session // that has got it
	result  string   // "acked", "dropped: REASON", "dead: REASON", or "" while it is open
}

type task struct {
	*aetherv1.TaskInfo
	request *aetherv1.CreateTaskRequest
	due     time.Time
	session *session // that has been assigned the attempt
}

func (t *task) open() bool { return t.GetStatus() == queued || t.GetStatus() == running }

func (t *task) delayed() bool {
	return t.GetStatus() == queued && t.GetAttempt() == 1 && t.request.GetStartAtMs() > time.Now().UnixMilli()
}

// A process is one client, across its sessions. The gateway's lock guards ended.
type process struct {
	*client.Client
	connected chan struct{} // closed when Client is set
	ended     bool
}

// session is the client's end of a stream.
type session struct {
	grpc.ClientStream
	g       *gateway
	process *process
	ctx     context.Context
	frames  chan *downstream // it has room for all that a test sends
	ended   chan struct{}
	err     error
	ofHost  bool
}

func (g *gateway) locked(run func()) {
	g.mu.Lock()
	defer g.mu.Unlock()
	run()
	g.dispatch()
}

// streamsOf returns the option with which a client reaches the model.
func (g *gateway) streamsOf(p *process) grpc.DialOption {
	return grpc.WithStreamInterceptor(func(ctx context.Context, _ *grpc.StreamDesc, _ *grpc.ClientConn, _ string, _ grpc.Streamer, _ ...grpc.CallOption) (grpc.ClientStream, error) {
		return &session{g: g, process: p, ctx: ctx, frames: make(chan *downstream, 1024), ended: make(chan struct{})}, nil
	})
}

func (s *session) RecvMsg(into any) error {
	if len(s.frames) == 0 {
		defer time.Sleep(latency)
	}
	select {
	case frame := <-s.frames:
		proto.Merge(into.(*downstream), frame)
		return nil
	case <-s.ended:
		return s.err
	case <-s.ctx.Done():
		return status.FromContextError(s.ctx.Err()).Err()
	}
}

func (s *session) CloseSend() error {
	s.g.locked(func() {
		if s.ofHost {
			s.end(io.EOF)
		} else {
			s.g.endProcess(s.process, io.EOF)
		}
	})
	return nil
}

func (s *session) SendMsg(message any) error {
	frames := []*upstream{proto.CloneOf(message.(*upstream))}
	if batch := frames[0].GetBatch(); len(batch) > 0 {
		frames = batch
	}
	s.g.locked(func() {
		for _, frame := range frames {
			switch {
			case frame.GetInit() != nil:
				s.ofHost = frame.GetInit().GetOrchestrator() != nil
				s.g.accept(s, frame.GetInit())
			case s.ofHost:
				s.g.receiveFromHost(s, frame)
			case s.g.session == s:
				s.g.receive(frame)
			}
		}
	})
	return nil
}

// Trailer marks the final status as the gateway's own.
func (s *session) Trailer() metadata.MD { return metadata.Pairs("aether-gateway", "1") }

func (s *session) end(err error) {
	s.err = err
	close(s.ended)
}

var errCrash = status.Error(codes.Aborted, "the process has crashed")

func (g *gateway) accept(s *session, init *aetherv1.InitConnection) {
	if s.process.ended {
		s.end(errCrash)
		return
	}
	if time.Now().Before(g.awayUntil) {
		s.end(status.Error(codes.Unavailable, "the gateway is starting"))
		return
	}
	if !s.ofHost {
		g.session = s
	}
	g.ids++
	ack := &aetherv1.ConnectionAck{SessionId: fmt.Sprint("session-", g.ids), MaxPayloadBytes: 2 << 20, Batch: true, MarksErrors: true}
	ack.HistoryId = fmt.Sprint(g.restores)
	for _, declared := range init.GetExtensions() {
		ack.NegotiatedExtensions = append(ack.NegotiatedExtensions, &aetherv1.NegotiatedExtension{Uri: declared.GetUri(), Supported: true})
	}
	s.frames <- &downstream{Payload: &aetherv1.DownstreamMessage_ConnectionAck{ConnectionAck: ack}}
}

func (g *gateway) endSession(err error) {
	g.session.end(err)
	g.session = nil
}

func (g *gateway) cut() { g.endSession(status.Error(codes.Unavailable, "the connection broke")) }

// endProcess fails the attempts that the process was running.
func (g *gateway) endProcess(p *process, err error) {
	p.ended = true
	if g.session != nil && g.session.process == p {
		g.endSession(err)
	}
	for _, t := range g.tasks {
		if t.GetStatus() == running && t.session.process == p {
			g.failAttempt(t, &aetherv1.TaskOperation{Reason: "the worker is gone"})
		}
	}
}

// dispatch gives the agent the work that is due, or launches it.
func (g *gateway) dispatch() {
	for _, d := range g.inbox {
		if d.result == "" && g.needsSending(&d.session) {
			g.ids++
			d.message.DeliveryId = g.ids
			g.session.frames <- &downstream{Payload: &aetherv1.DownstreamMessage_Msg{Msg: proto.CloneOf(d.message)}}
		}
	}
	for _, t := range g.tasks {
		if t.GetStatus() == queued && t.request.GetTargetImplementation() == "" && !t.due.After(time.Now()) && g.needsSending(&t.session) {
			t.AssignedTo = ann
			assignment := &aetherv1.TaskAssignment{TaskId: t.GetTaskId(), Attempt: t.GetAttempt(), Payload: t.request.GetPayload()}
			g.session.frames <- &downstream{Payload: &aetherv1.DownstreamMessage_TaskAssignment{TaskAssignment: assignment}}
		}
	}
}

// needsSending reports whether the agent is online, and its session has not got a piece of work. It notes that session.
func (g *gateway) needsSending(sentTo **session) bool {
	if g.session == nil {
		g.launch()
		return false
	}
	former := *sentTo
	*sentTo = g.session
	return former != g.session
}

func kindOf(frame *upstream) string {
	switch {
	case frame.GetKvOp().GetOp() == aetherv1.KVOperation_OP_TYPE_COMPARE_AND_SET:
		return "write"
	case frame.GetKvOp().GetOp() != aetherv1.KVOperation_OP_TYPE_GET:
		return strings.ToLower(strings.TrimPrefix(frame.GetKvOp().GetOp().String(), "OP_TYPE_"))
	case frame.GetKvOp() != nil:
		return "read"
	case frame.GetSend() != nil:
		return "send"
	case frame.GetAck() != nil:
		return "ack"
	case frame.GetInboxQuery() != nil:
		return "inbox"
	case frame.GetCreateTask() != nil:
		return "create"
	case frame.GetTaskQuery().GetOp() == aetherv1.TaskQuery_OP_TYPE_GET && frame.GetTaskQuery().GetTaskId() != "":
		return "lookup"
	case frame.GetTaskQuery().GetFilter().GetKeyPrefix() != "":
		return "group"
	case frame.GetTaskOp() != nil:
		return strings.ToLower(strings.TrimPrefix(frame.GetTaskOp().GetOp().String(), "OP_TYPE_"))
	}
	return "other"
}

func (g *gateway) receive(frame *upstream) {
	kind := kindOf(frame)
	g.calls = append(g.calls, frame)
	if len(g.calls) > 10_000 {
		panic("the agent repeats its requests without end")
	}
	f := g.faultOf(kind, frame)
	var response *downstream
	if f == (fault{}) || f.applied {
		response = g.apply(frame)
	}
	switch {
	case f.crash:
		g.endProcess(g.session.process, errCrash)
	case f.cut:
		g.cut()
	case f.code != "":
		g.session.frames <- rejection(frame, f.code)
	case response != nil && !f.silent:
		g.session.frames <- response
	}
}

func rejection(frame *upstream, code client.Code) *downstream {
	id := cmp.Or(
		frame.GetKvOp().GetRequestId(), frame.GetSend().GetRequestId(), frame.GetCreateTask().GetRequestId(),
		frame.GetTaskQuery().GetRequestId(), frame.GetTaskOp().GetRequestId(), frame.GetInboxQuery().GetRequestId(),
	)
	response := &aetherv1.ErrorResponse{RequestId: id, Code: string(code), Message: "the test says so", Retryable: code == client.CodeRateLimited}
	return &downstream{Payload: &aetherv1.DownstreamMessage_Error{Error: response}}
}

// apply returns nil for a frame without a response.
func (g *gateway) apply(frame *upstream) *downstream {
	switch f := frame.GetPayload().(type) {
	case *aetherv1.UpstreamMessage_KvOp:
		return &downstream{Payload: &aetherv1.DownstreamMessage_Kv{Kv: g.applyToKey(f.KvOp)}}
	case *aetherv1.UpstreamMessage_Send:
		if !g.seen[f.Send.GetMessageId()] {
			g.sent, g.seen[f.Send.GetMessageId()] = append(g.sent, f.Send), true
			g.deliverOwn(f.Send)
		}
		receipt := &aetherv1.SendReceipt{RequestId: f.Send.GetRequestId(), MessageId: f.Send.GetMessageId(), Status: aetherv1.SendReceipt_STATUS_STORED}
		if strings.HasPrefix(f.Send.GetTargetTopic(), "tb::") { // no pool has a worker
			receipt.NoConsumers = true
		}
		return &downstream{Payload: &aetherv1.DownstreamMessage_Receipt{Receipt: receipt}}
	case *aetherv1.UpstreamMessage_Ack:
		g.settle(f.Ack)
	case *aetherv1.UpstreamMessage_CreateTask:
		t := g.createTask(f.CreateTask, ann)
		if t == nil {
			return rejection(frame, client.CodeQuotaExceeded)
		}
		created := &aetherv1.CreateTaskResponse{RequestId: f.CreateTask.GetRequestId(), Success: true, TaskId: t.GetTaskId()}
		return &downstream{Payload: &aetherv1.DownstreamMessage_CreateTask{CreateTask: created}}
	case *aetherv1.UpstreamMessage_TaskQuery:
		found := &aetherv1.TaskQueryResponse{RequestId: f.TaskQuery.GetRequestId(), Success: true}
		found.Tasks, found.NextPageToken = g.listTasks(f.TaskQuery.GetFilter())
		if id := f.TaskQuery.GetTaskId(); id != "" {
			if g.task(id) == nil {
				return rejection(frame, client.CodeNotFound)
			}
			found.Task = proto.CloneOf(g.task(id).TaskInfo)
		}
		return &downstream{Payload: &aetherv1.DownstreamMessage_TaskQuery{TaskQuery: found}}
	case *aetherv1.UpstreamMessage_TaskOp:
		t := g.task(f.TaskOp.GetTaskId())
		if t == nil || !g.operate(t, f.TaskOp) {
			return rejection(frame, client.CodeInvalidArgument)
		}
		done := &aetherv1.TaskOperationResponse{RequestId: f.TaskOp.GetRequestId(), Success: true, Task: proto.CloneOf(t.TaskInfo)}
		return &downstream{Payload: &aetherv1.DownstreamMessage_TaskOp{TaskOp: done}}
	case *aetherv1.UpstreamMessage_InboxQuery:
		progress := &aetherv1.InboxProgress{RequestId: f.InboxQuery.GetRequestId(), DoneBeforeMs: time.Now().UnixMilli()}
		if i := slices.IndexFunc(g.inbox, func(d *delivery) bool { return d.result == "" }); i >= 0 {
			progress.DoneBeforeMs = g.inbox[i].message.GetTimestampMs()
		}
		return &downstream{Payload: &aetherv1.DownstreamMessage_InboxProgress{InboxProgress: progress}}
	case *aetherv1.UpstreamMessage_ConnectionStatusRequest:
		connected := &aetherv1.ConnectionStatusResponse{RequestId: f.ConnectionStatusRequest.GetRequestId(), Ok: true, Connected: true}
		return &downstream{Payload: &aetherv1.DownstreamMessage_ConnectionStatusResponse{ConnectionStatusResponse: connected}}
	}
	return nil
}

// listTasks applies only the prefix of a filter. A list with a prefix has pages of three tasks.
func (g *gateway) listTasks(filter *aetherv1.TaskFilter) (tasks []*aetherv1.TaskInfo, next string) {
	for _, t := range g.tasks {
		if key := t.request.GetIdempotencyKey(); strings.HasPrefix(key, filter.GetKeyPrefix()) {
			info := proto.CloneOf(t.TaskInfo)
			info.IdempotencyKey, info.Result, info.ResultError = key, nil, ""
			tasks = append(tasks, info)
		}
	}
	skipped := len(filter.GetPageToken())
	if tasks = tasks[skipped:]; len(tasks) > 3 && filter.GetKeyPrefix() != "" {
		return tasks[:3], strings.Repeat(".", skipped+3)
	}
	return tasks, ""
}

// endTask ends a task, and returns the message about that, or nil if the task has no Notify.
func (g *gateway) endTask(t *task, status aetherv1.TaskStatus) *delivery {
	t.Status, t.CompletedAt = status, time.Now().Unix()
	if !t.request.GetNotify() {
		return nil
	}
	name := strings.ToLower(strings.TrimPrefix(status.String(), "TASK_STATUS_"))
	end := map[string]any{"task_id": t.GetTaskId(), "status": name, "reason": t.GetError(), "key": t.request.GetIdempotencyKey(), "result_error": t.GetResultError()}
	if t.GetResult() != nil {
		end["result"] = json.RawMessage(t.GetResult())
	}
	payload, _ := json.Marshal(end)
	g.ids++
	g.deliverOwn(&aetherv1.SendMessage{TargetTopic: ann, MessageId: fmt.Sprint("end-", g.ids), Subject: "task." + name, Payload: payload})
	return g.inbox[len(g.inbox)-1]
}

// deliverOwn puts a message that the agent sends to itself into its inbox.
func (g *gateway) deliverOwn(send *aetherv1.SendMessage) {
	if send.GetTargetTopic() == ann {
		g.inbox = append(g.inbox, &delivery{message: &aetherv1.IncomingMessage{
			SourceTopic: ann, Topic: ann, MessageId: send.GetMessageId(), Subject: send.GetSubject(), Payload: send.GetPayload(), TimestampMs: time.Now().UnixMilli(),
		}})
	}
}

// keyName names a key with its scope.
func keyName(scope client.Scope, user, key string) string {
	return fmt.Sprintf("%d/%s/%s", scope, user, key)
}

func (g *gateway) applyToKey(op *aetherv1.KVOperation) *aetherv1.KVResponse {
	name := keyName(client.Scope(op.GetScope()), op.GetUserId(), op.GetKey())
	response := &aetherv1.KVResponse{RequestId: op.GetRequestId(), Success: true, Value: g.keys[name].GetValue()}
	switch kind := op.GetOp(); {
	case kind == aetherv1.KVOperation_OP_TYPE_PUT, kind == aetherv1.KVOperation_OP_TYPE_COMPARE_AND_SET && string(op.GetExpectedValue()) == string(response.GetValue()):
		g.keys[name], response.Applied, response.Value = op, true, nil
	case kind == aetherv1.KVOperation_OP_TYPE_DELETE:
		delete(g.keys, name)
	case kind == aetherv1.KVOperation_OP_TYPE_DELETE_ENDS:
		maps.DeleteFunc(g.keys, func(other string, _ *aetherv1.KVOperation) bool { return strings.HasPrefix(other, name) })
	case kind == aetherv1.KVOperation_OP_TYPE_LIST:
		response.KvMap = map[string][]byte{}
		for _, other := range slices.Sorted(maps.Keys(g.keys)) {
			if rest, found := strings.CutPrefix(other, name); found {
				response.Keys, response.KvMap[op.GetKey()+rest] = append(response.Keys, op.GetKey()+rest), g.keys[other].GetValue()
			}
		}
	}
	return response
}

func (g *gateway) settle(ack *aetherv1.DeliveryAck) {
	for _, d := range g.inbox {
		id := d.message.GetDeliveryId()
		if d.result != "" || d.session != g.session {
			continue
		}
		i := slices.IndexFunc(ack.GetNack(), func(n *aetherv1.Nack) bool { return n.GetDeliveryId() == id })
		switch {
		case i >= 0 && ack.GetNack()[i].GetDeadLetter():
			d.result = "dead: " + ack.GetNack()[i].GetReason()
		case i >= 0:
			d.result = "dropped: " + ack.GetNack()[i].GetReason()
		case id <= ack.GetUpTo() || slices.Contains(ack.GetIds(), id):
			d.result = "acked"
		}
	}
}

// task returns nil for an unknown id.
func (g *gateway) task(id string) *task {
	for _, t := range g.tasks {
		if t.GetTaskId() == id {
			return t
		}
	}
	return nil
}

// createTask returns nil if the task would exceed maxDelayed.
func (g *gateway) createTask(r *aetherv1.CreateTaskRequest, creator string) *task {
	delayed := 0
	for _, t := range g.tasks {
		if t.request.GetIdempotencyKey() == r.GetIdempotencyKey() {
			return t
		}
		if t.delayed() {
			delayed++
		}
	}
	if r.GetStartAtMs() != 0 && delayed >= g.maxDelayed {
		return nil
	}
	g.ids++
	t := &task{request: r, TaskInfo: &aetherv1.TaskInfo{
		TaskId: fmt.Sprint("task-", g.ids), TaskType: r.GetTaskType(), Status: queued, CreatorActorId: creator,
		Attempt: 1, MaxAttempts: max(r.GetRetryPolicy().GetMaxAttempts(), 1),
	}}
	if r.GetOutlivesProcess() { // its creator runs it without an assignment
		t.AssignedTo, t.session = ann, g.session
	}
	g.tasks = append(g.tasks, t)
	g.makeDue(t, time.UnixMilli(r.GetStartAtMs()))
	return t
}

func (g *gateway) makeDue(t *task, at time.Time) {
	t.due = at
	time.AfterFunc(time.Until(at), func() { g.locked(func() {}) })
}

// operate reports whether the task's state allows the operation.
func (g *gateway) operate(t *task, op *aetherv1.TaskOperation) bool {
	switch kind := op.GetOp(); {
	case kind == aetherv1.TaskOperation_OP_TYPE_CANCEL && t.open():
		g.endTask(t, cancelled)
	case kind == aetherv1.TaskOperation_OP_TYPE_CLAIM && t.GetStatus() == queued && op.GetAttempt() == t.GetAttempt():
		t.Status, t.session = running, g.session
	case kind == aetherv1.TaskOperation_OP_TYPE_COMPLETE && t.GetStatus() == running:
		t.Result = op.GetResult()
		g.endTask(t, completed)
	case kind == aetherv1.TaskOperation_OP_TYPE_FAIL && t.GetStatus() == running:
		g.failAttempt(t, op)
	default:
		return false
	}
	return true
}

func (g *gateway) failAttempt(t *task, op *aetherv1.TaskOperation) {
	t.Status, t.Error = failed, op.GetReason()
	if !op.GetFinal() && t.GetAttempt() < t.GetMaxAttempts() {
		t.Status, t.Attempt, t.AssignedTo, t.session = queued, t.GetAttempt()+1, "", nil
		g.makeDue(t, time.Now().Add(cmp.Or(time.Duration(op.GetRetryAfterMs())*time.Millisecond, time.Second)))
	}
}
