package client

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// stage is a client that serves calls, and a fake gateway that confirms and logs its requests.
// The payload limit is 1,000 bytes.
type stage struct {
	t         *testing.T
	c         *Client
	p         *peer
	stopServe context.CancelFunc
	turn      uint64

	mu        sync.Mutex // also serialises the sends
	log       []string
	last      *aetherv1.TaskOperation
	announced *aetherv1.ServeCalls
	journal   []*aetherv1.CallJournal            // the pages
	events    map[string][]*aetherv1.StoredEvent // of the children, by id, which is the child's request
	open      map[string]string                  // subscriptions that have not ended, by child
	reject    map[string]Code                    // for the next request whose log line is the key
}

// staged runs a test in virtual time. The test begins with [stage.serve].
func staged(t *testing.T, test func(t *testing.T, s *stage)) {
	bubble(t, func(t *testing.T, g *gateway) {
		s := &stage{t: t, events: map[string][]*aetherv1.StoredEvent{}, open: map[string]string{}, reject: map[string]Code{}}
		s.c, s.p = g.connect(g.options(), func() *peer {
			return g.welcomeWith(func(ack *aetherv1.ConnectionAck) {
				ack.MaxPayloadBytes, ack.HeartbeatIntervalMs = 1000, rareHeartbeatsMS
			})
		})
		go func() {
			for {
				select {
				case f := <-s.p.in:
					s.locked(func() { s.respond(f) })
				case <-s.p.eof:
					s.p.finish(nil)
					return
				case <-s.p.stream.Context().Done():
					return
				}
			}
		}()
		defer func() {
			ctx, cancel := context.WithTimeout(context.Background(), time.Second)
			defer cancel()
			_ = s.c.Close(ctx) // a handler may still run
		}()
		test(t, s)
	})
}

func (s *stage) locked(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

func (s *stage) serve(handler CallHandler, opts ...ServeOption) {
	var ctx context.Context
	ctx, s.stopServe = context.WithCancel(context.Background())
	go func() {
		if err := s.c.Serve(ctx, handler, opts...); err != nil {
			s.t.Errorf("Serve: %v", err)
		}
	}()
	synctest.Wait()
}

func (s *stage) assign(id string, info *aetherv1.CallAssignment) {
	s.turn++
	s.locked(func() {
		s.p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskAssignment{TaskAssignment: &aetherv1.TaskAssignment{
			TaskId: id, Turn: s.turn, Attempt: 1, Call: info,
		}}})
	})
	synctest.Wait()
}

// run assigns the next turn of a resumable call.
func (s *stage) run(journal ...*aetherv1.CallJournal) {
	s.locked(func() { s.journal = journal })
	s.assign("call", &aetherv1.CallAssignment{Resumable: true, Replay: len(journal) > 0})
}

func (s *stage) releaseCall() {
	s.locked(func() {
		s.p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ReleaseCall{ReleaseCall: &aetherv1.ReleaseCall{TaskId: "call", Turn: s.turn}}})
	})
}

// want lets a minute pass, and compares the requests since the last comparison.
func (s *stage) want(log ...string) {
	s.t.Helper()
	pass(time.Minute)
	synctest.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Equal(s.log, log) {
		s.t.Errorf("the gateway got\n\t%s\nwant\n\t%s", strings.Join(s.log, "\n\t"), strings.Join(log, "\n\t"))
	}
	s.log = nil
}

// ended returns the last wait as the journal lists it. An empty reply means none.
func (s *stage) ended(reply string) *aetherv1.EndedWait {
	s.mu.Lock()
	defer s.mu.Unlock()
	wait := &aetherv1.EndedWait{Key: s.last.GetWaitSpec().GetKey()}
	if reply != "" {
		wait.Reply = &aetherv1.StoredEvent{Data: []byte(reply), By: "ann"}
	}
	return wait
}

// child stores events of a child. "!" is a reset, "?" a question, "." and "x" complete and fail
// the child, and any other word is text.
func (s *stage) child(id, words string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	statuses := map[string]aetherv1.TaskStatus{
		"?": aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT, ".": aetherv1.TaskStatus_TASK_STATUS_COMPLETED, "x": aetherv1.TaskStatus_TASK_STATUS_FAILED,
	}
	before := len(s.events[id])
	for word := range strings.FieldsSeq(words) {
		e := &aetherv1.StoredEvent{Seq: uint64(len(s.events[id]) + 1), Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte(word), Status: statuses[word]}
		if word == "!" {
			e.Kind = aetherv1.StoredEvent_KIND_RESET
		} else if e.Status != 0 {
			e.Kind = aetherv1.StoredEvent_KIND_STATUS
		}
		s.events[id] = append(s.events[id], e)
	}
	if s.open[id] != "" {
		s.sendEvents(id, before)
	}
}

func (s *stage) sendEvents(id string, after int) {
	all := s.events[id]
	batch := &aetherv1.TaskEventBatch{SubscriptionId: s.open[id], Events: all[after:]}
	if n := len(all); n > 0 && all[n-1].GetStatus() != 0 {
		batch.End, batch.Status = aetherv1.TaskEventBatch_END_TERMINAL, all[n-1]
		delete(s.open, id)
	}
	s.p.send(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskEventBatch{TaskEventBatch: batch}})
}

// logEvents logs output as origin:data. It joins the text of one origin, because the split depends
// on the scheduler.
func (s *stage) logEvents(events []*aetherv1.StoredEvent) {
	for _, e := range events {
		origin := e.GetStep() + e.GetChildId() + "/" + e.GetName() + ":"
		if e.GetKind() == aetherv1.StoredEvent_KIND_DATA {
			origin = "data " + origin
		}
		if n := len(s.log); n == 0 || !strings.HasPrefix(s.log[n-1], origin) {
			s.log = append(s.log, origin)
		}
		line, _, _ := strings.Cut(s.log[len(s.log)-1], "@")
		if line += string(e.GetData()); e.GetChildId() != "" {
			line += fmt.Sprint("@", e.GetChildSeq())
		}
		s.log[len(s.log)-1] = line
	}
}

func describeOperation(op *aetherv1.TaskOperation) string {
	switch wait := op.GetWaitSpec(); {
	case wait.GetChildId() != "":
		return fmt.Sprintf("pass up %s@%d", wait.GetChildId(), wait.GetChildQuestion())
	case wait.GetWakeOnAny():
		return fmt.Sprint("await ", wait.GetDependsOn())
	case wait.GetReason() == aetherv1.WaitReason_WAIT_REASON_HIBERNATION:
		return fmt.Sprint("sleep ", wait.GetTimeoutMs())
	case wait != nil:
		return "ask " + op.GetReason()
	case op.GetOp() == aetherv1.TaskOperation_OP_TYPE_REJECT && !op.GetFinal():
		return "return"
	case op.GetFinal() && strings.Contains(op.GetReason(), string(CodeQuotaExceeded)):
		return "fail finally " + op.GetReason()
	}
	return strings.TrimSpace(strings.ToLower(strings.TrimPrefix(op.GetOp().String(), "OP_TYPE_")) + " " + op.GetReason())
}

func (s *stage) respond(f *aetherv1.UpstreamMessage) {
	var id, line string
	var response aetherv1.DownstreamMessage
	done := func(request string) {
		id, response.Payload = request, &aetherv1.DownstreamMessage_CallDone{CallDone: &aetherv1.CallDone{RequestId: request}}
	}
	switch r := f.GetPayload().(type) {
	case *aetherv1.UpstreamMessage_ServeCalls:
		s.announced = r.ServeCalls
		done(r.ServeCalls.GetRequestId())
	case *aetherv1.UpstreamMessage_AppendTaskEvents:
		s.logEvents(r.AppendTaskEvents.GetEvents())
		done(r.AppendTaskEvents.GetRequestId())
	case *aetherv1.UpstreamMessage_SaveStep:
		step := r.SaveStep.GetStep()
		if line = fmt.Sprintf("save %s=%s", step.GetName(), step.GetData()); step.GetFailed() {
			line = fmt.Sprintf("save %s failed: %s", step.GetName(), step.GetData())
		}
		done(r.SaveStep.GetRequestId())
	case *aetherv1.UpstreamMessage_VoidOutput:
		line = "void " + r.VoidOutput.GetStep() + r.VoidOutput.GetChildId()
		done(r.VoidOutput.GetRequestId())
	case *aetherv1.UpstreamMessage_ReadJournal:
		n := len(r.ReadJournal.GetPageToken())
		page := s.journal[n]
		if page.RequestId = r.ReadJournal.GetRequestId(); n+1 < len(s.journal) {
			page.NextPageToken = strings.Repeat("+", n+1)
		}
		response.Payload = &aetherv1.DownstreamMessage_Journal{Journal: page}
	case *aetherv1.UpstreamMessage_TaskOp:
		if s.logEvents(r.TaskOp.GetEvents()); r.TaskOp.GetOp() != aetherv1.TaskOperation_OP_TYPE_CLAIM {
			s.last, line = r.TaskOp, describeOperation(r.TaskOp)
		}
		id = r.TaskOp.GetRequestId()
		response.Payload = &aetherv1.DownstreamMessage_TaskOp{TaskOp: &aetherv1.TaskOperationResponse{RequestId: id, Success: true}}
	case *aetherv1.UpstreamMessage_CreateTask:
		parent, child := r.CreateTask.GetCall().GetParent(), string(r.CreateTask.GetPayload())
		id, line = r.CreateTask.GetRequestId(), fmt.Sprintf("call %s, %s %d of %q", child, parent.GetLink(), parent.GetOrdinal(), parent.GetTaskId())
		response.Payload = &aetherv1.DownstreamMessage_CreateTask{CreateTask: &aetherv1.CreateTaskResponse{RequestId: id, Success: true, TaskId: child}}
	case *aetherv1.UpstreamMessage_SubscribeTaskEvents:
		sub := r.SubscribeTaskEvents
		s.open[sub.GetTaskId()] = sub.GetSubscriptionId()
		s.sendEvents(sub.GetTaskId(), int(sub.GetAfterSeq()))
		done(sub.GetRequestId())
	default:
		return
	}
	if line != "" {
		s.log = append(s.log, line)
	}
	if code := s.reject[line]; code != "" {
		delete(s.reject, line)
		s.p.refusal(id, string(code), false)
		return
	}
	_ = s.p.stream.Send(&response) // the client may have left
}
