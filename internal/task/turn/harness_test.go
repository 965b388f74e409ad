package turn_test

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/google/uuid"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// stage has two gateways, and plays the workers and users of resumable calls.
type stage struct {
	*tasktest.Cluster
	t    *testing.T
	a, b *tasktest.Node
}

func onStage(t *testing.T, test func(*stage)) {
	t.Helper()
	onStageWith(t, nil, test)
}

// fewSteps is a limit of steps that a test reaches quickly. withFewSteps sets it.
const fewSteps = 100

func withFewSteps(o *task.Options) { o.MaxSteps = fewSteps }

func onStageWith(t *testing.T, configure func(*task.Options), test func(*stage)) {
	t.Helper()
	tasktest.Virtual(t, func(t *testing.T) {
		c := tasktest.NewCluster(t)
		c.Configure = configure
		test(&stage{c, t, c.Start("a", 0), c.Start("b", 0)})
	})
}

// replica connects a new process that serves the pool of an implementation.
func (s *stage) replica(n *tasktest.Node, implementation string, resumable bool) *tasktest.Session {
	return s.serving(n, implementation, &aetherv1.ServeCalls{Concurrency: 4, Resumable: resumable})
}

func (s *stage) serving(n *tasktest.Node, implementation string, how *aetherv1.ServeCalls) *tasktest.Session {
	x := n.NewSession("ag::w::" + implementation + "::" + uuid.NewString()[:8])
	x.Apps, x.Worker.Instance = true, uuid.NewString()
	_ = x.Begin("")
	s.wantCode(n.Tasks.Turns.ServeCalls(&x.Caller, how), "")
	synctest.Wait()
	return x
}

func (s *stage) call(by *access.Caller, implementation string, parent *aetherv1.CallParent) string {
	s.t.Helper()
	r, err := s.a.Tasks.Creation.CreateFor(context.Background(), by, &aetherv1.CreateTaskRequest{
		AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: implementation,
		Call: &aetherv1.CallRequest{Parent: parent}, Payload: []byte("request"),
	})
	s.wantCode(err, "")
	return r.GetTaskId()
}

func (s *stage) wantCode(err *wireerr.Error, want wireerr.Code) {
	s.t.Helper()
	if err == nil && want != "" || err != nil && err.Code != want {
		s.t.Fatalf("the error is %v, want %q", err, want)
	}
}

func (s *stage) operate(n *tasktest.Node, by *access.Caller, op *aetherv1.TaskOperation, want wireerr.Code) *aetherv1.TaskOperationResponse {
	s.t.Helper()
	r := n.Tasks.Turns.Operate(context.Background(), by, op)
	if r.GetSuccess() != (want == "") || !strings.HasPrefix(r.GetError(), string(want)) {
		s.t.Fatalf("%v: the error is %q, want %q", op.GetOp(), r.GetError(), want)
	}
	return r
}

func replyOp(id string, question uint64, text string) *aetherv1.TaskOperation {
	return &aetherv1.TaskOperation{
		Op: aetherv1.TaskOperation_OP_TYPE_RESUME, TaskId: id, Question: question, OperationId: uuid.NewString(),
		Events: []*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_INPUT, Data: []byte(text)}},
	}
}

func (s *stage) wantState(id string, want store.TaskState) store.Task {
	s.t.Helper()
	t, _, err := s.Store.Task(context.Background(), id)
	if err != nil || t.State != want {
		s.t.Fatalf("the call is %s (%s, %v), want %s", t.State, t.Reason, err, want)
	}
	return t
}

// shown is what a released reader has after all events of a call.
type shown struct {
	text     string
	resets   int
	question uint64
	last     store.TaskEvent
}

func (s *stage) read(id string) (r shown) {
	s.t.Helper()
	for more := true; more; {
		page, err := s.a.Tasks.Operator.Events(context.Background(), id, uint64(r.last.Seq))
		s.wantCode(err, "")
		for _, r.last = range page.Events {
			switch e := &r.last; {
			case e.Kind == store.EventReset:
				r.text, r.resets = "", r.resets+1
			case e.Kind == store.EventText:
				r.text += string(e.Data)
			case e.Name == string(store.TaskWaitingInput):
				r.question = uint64(e.Seq)
			}
		}
		more = page.More
	}
	return r
}

func (s *stage) wantShown(id, text string, resets int) {
	s.t.Helper()
	if r := s.read(id); r.text != text || r.resets != resets {
		s.t.Fatalf("a reader has %.80q after %d resets, want %.80q after %d", r.text, r.resets, text, resets)
	}
}

// run is one turn of a call.
type run struct {
	*stage
	x            *tasktest.Session
	id           string
	turn, offset uint64
	assignment   *aetherv1.CallAssignment
	journal      *aetherv1.CallJournal
	pages        int
}

// begin claims a worker's next call and reads its journal.
func (s *stage) begin(x *tasktest.Session) *run {
	s.t.Helper()
	a := x.Next()
	r := &run{stage: s, x: x, id: a.GetTaskId(), turn: a.GetTurn(), assignment: a.GetCall(), journal: &aetherv1.CallJournal{}}
	r.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM}, "")
	for token := ""; a.GetCall().GetReplay() && (r.pages == 0 || token != ""); r.pages++ {
		page, err := x.Node.Tasks.Turns.ReadJournal(context.Background(), &x.Caller, &aetherv1.ReadJournal{TaskId: r.id, Turn: r.turn, PageToken: token})
		s.wantCode(err, "")
		proto.Merge(r.journal, page)
		token = page.GetNextPageToken()
	}
	return r
}

func (r *run) do(op *aetherv1.TaskOperation, want wireerr.Code) {
	r.t.Helper()
	op.TaskId, op.Turn = r.id, r.turn
	r.operate(r.x.Node, &r.x.Caller, op, want)
}

func (r *run) append(e *aetherv1.StoredEvent) *wireerr.Error {
	e.Kind = aetherv1.StoredEvent_KIND_TEXT
	_, err := r.x.Node.Tasks.Turns.Append(context.Background(), &r.x.Caller, &aetherv1.AppendTaskEvents{
		TaskId: r.id, Turn: r.turn, Offset: r.offset, Events: []*aetherv1.StoredEvent{e},
	})
	r.offset++
	return err
}

// write appends text in a step, or outside steps if that is empty.
func (r *run) write(step, text string) {
	r.t.Helper()
	r.wantCode(r.append(&aetherv1.StoredEvent{Step: step, Data: []byte(text)}), "")
}

func (r *run) save(step *aetherv1.CallStep) *wireerr.Error {
	return r.x.Node.Tasks.Turns.SaveStep(context.Background(), &r.x.Caller, &aetherv1.SaveStep{TaskId: r.id, Turn: r.turn, Step: step})
}

// step writes text in a step, and stores the text as its result.
func (r *run) step(name, text string, failed bool) {
	r.t.Helper()
	r.write(name, text)
	r.wantCode(r.save(&aetherv1.CallStep{Name: name, Data: []byte(text), Failed: failed}), "")
}

func (r *run) void(request *aetherv1.VoidOutput) {
	r.t.Helper()
	request.TaskId, request.Turn = r.id, r.turn
	r.wantCode(r.x.Node.Tasks.Turns.VoidOutput(context.Background(), &r.x.Caller, request), "")
}

func (r *run) wait(text string, spec *aetherv1.WaitSpec, want wireerr.Code) {
	r.t.Helper()
	spec.Reason = cmp.Or(spec.GetReason(), aetherv1.WaitReason_WAIT_REASON_INPUT)
	r.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, Reason: text, WaitSpec: spec}, want)
}

// ask ends the turn with a question whose key is its text, and returns its id.
func (r *run) ask(text string, q *aetherv1.Question) uint64 {
	r.t.Helper()
	r.wait(text, &aetherv1.WaitSpec{Key: text, Question: q}, "")
	return r.read(r.id).question
}

func (r *run) child(implementation string) string {
	r.t.Helper()
	return r.call(&r.x.Caller, implementation, &aetherv1.CallParent{TaskId: r.id, Turn: r.turn, Link: aetherv1.CallParent_LINK_CHILD})
}

// wantJournal compares the journal with its entries in a short form.
func (r *run) wantJournal(want string) {
	r.t.Helper()
	var got []string
	for _, s := range r.journal.GetSteps() {
		got = append(got, s.GetName()+map[bool]string{false: "=", true: "!"}[s.GetFailed()]+string(s.GetData()))
	}
	for _, w := range r.journal.GetWaits() {
		got = append(got, w.GetKey()+">"+string(w.GetReply().GetData())+"@"+w.GetReply().GetBy())
	}
	for _, w := range r.journal.GetWritten() {
		got = append(got, fmt.Sprint("skip:", w.GetTextBytes()))
	}
	for child, seq := range r.journal.GetRelayed() {
		got = append(got, fmt.Sprint(child, ":", seq))
	}
	if text := strings.Join(got, " "); text != want {
		r.t.Fatalf("the journal is %q, want %q", text, want)
	}
}
