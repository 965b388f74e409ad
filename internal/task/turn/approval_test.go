package turn_test

import (
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// questions returns all questions that wait for a caller, read in pages of one.
func (s *stage) questions(by *access.Caller) (all []*aetherv1.OpenQuestion) {
	s.t.Helper()
	for token := ""; ; {
		page, err := s.b.Tasks.Queries.ListQuestions(context.Background(), by, &aetherv1.ListQuestions{Limit: 1, PageToken: token})
		s.wantCode(err, "")
		all = append(all, page.GetQuestions()...)
		if token = page.GetNextPageToken(); token == "" {
			return all
		}
	}
}

func (s *stage) wantQuestions(user string, calls ...string) {
	s.t.Helper()
	var got []string
	for _, q := range s.questions(tasktest.Person(user)) {
		got = append(got, q.GetTaskId())
	}
	if strings.Join(got, " ") != strings.Join(calls, " ") {
		s.t.Fatalf("%s has the questions of %v, want those of %v", user, got, calls)
	}
}

func TestReplyMustBeAChoice(t *testing.T) {
	onStage(t, func(s *stage) {
		r, alice := s.planned(), tasktest.Person("alice")
		id := r.ask("mail?", &aetherv1.Question{MediaType: "application/json", Data: []byte(`{"to":3}`), Choices: []string{"yes", "no"}})
		q := s.questions(alice)[0].GetEvent()
		if q.GetSeq() != id || string(q.GetData()) != "mail?" || string(q.GetQuestion().GetData()) != `{"to":3}` || len(q.GetQuestion().GetChoices()) != 2 {
			t.Errorf("the question is %v", q)
		}
		s.operate(s.b, alice, replyOp(r.id, id, "Yes"), wireerr.InvalidArgument)
		s.operate(s.b, alice, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RESUME, TaskId: r.id}, "")
		s.wantState(r.id, store.TaskWaitingInput)
		s.operate(s.b, alice, replyOp(r.id, id, "no"), "")
		r = s.begin(r.x)
		r.wantJournal("mail?>no@alice")
		if r.assignment.GetInput() != nil {
			t.Error("the reply replaces the request")
		}
		s.wantQuestions("alice")
	})
}

func TestBadQuestionIsRejected(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.planned()
		for _, q := range []*aetherv1.Question{
			{Choices: []string{""}}, {Choices: make([]string, 65)}, {Approvers: []string{"us::bob"}}, {MediaType: "application/json", Data: []byte("{")},
		} {
			r.wait("?", &aetherv1.WaitSpec{Key: "k", Question: q}, wireerr.InvalidArgument)
		}
		r.wait("?", &aetherv1.WaitSpec{Key: "k", Question: &aetherv1.Question{Data: make([]byte, machine.MaxQuestionData+1)}}, wireerr.PayloadTooLarge)
		for _, name := range []string{"", "sv::web", "sv::web#", "sv::#bob", "sv::*#bob", "us::web#bob", "sv::web#b\x00", "sv::web#" + strings.Repeat("b", 257)} {
			r.wait("?", &aetherv1.WaitSpec{Key: "k", Question: &aetherv1.Question{Approvers: []string{name}}}, wireerr.InvalidArgument)
		}
		r.wait("?", &aetherv1.WaitSpec{}, wireerr.InvalidArgument)
		r.wait("?", &aetherv1.WaitSpec{ChildId: s.call(tasktest.Person("bob"), "other", nil), ChildQuestion: 1}, wireerr.NotFound)
		s.wantState(r.id, store.TaskRunning)
	})
}

func TestOnlyApproversReplyAndTheySeeNothingElse(t *testing.T) {
	onStage(t, func(s *stage) {
		r, bob := s.planned(), tasktest.Person("bob")
		id := r.ask("pay?", &aetherv1.Question{Approvers: []string{"bob", "carol"}})
		s.wantQuestions("alice")
		s.wantQuestions("dave")
		s.wantQuestions("bob", r.id)
		s.operate(s.b, tasktest.Person("alice"), replyOp(r.id, id, "yes"), wireerr.PermissionDenied)
		s.operate(s.b, tasktest.Person("alice"), replyOp(r.id, 0, "yes"), wireerr.PermissionDenied)
		s.operate(s.b, tasktest.Person("dave"), replyOp(r.id, id, "yes"), wireerr.NotFound)
		elsewhere := tasktest.Person("bob")
		elsewhere.Principal.Workspace = "other"
		s.operate(s.b, elsewhere, replyOp(r.id, id, "yes"), wireerr.NotFound)
		s.operate(s.b, bob, replyOp(r.id, 0, "yes"), wireerr.NotFound)
		s.operate(s.b, bob, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: r.id}, wireerr.NotFound)
		if got := s.b.Tasks.Queries.Query(context.Background(), bob, &aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: r.id}); got.GetSuccess() {
			t.Error("an approver reads the call")
		}
		yes := replyOp(r.id, id, "yes")
		for _, yes.Question = range []uint64{id, id, 0} {
			if response := s.operate(s.b, bob, yes, ""); response.GetTask() != nil {
				t.Errorf("the response to a reply to question %d shows the call to an approver", yes.GetQuestion())
			}
		}
		r = s.begin(r.x)
		r.wantJournal("pay?>yes@bob")

		next := r.ask("pay more?", nil)
		s.operate(s.b, tasktest.Person("carol"), replyOp(r.id, id, "yes"), wireerr.StaleQuestion)
		s.operate(s.b, bob, replyOp(r.id, next, "yes"), wireerr.NotFound)
		s.wantQuestions("bob")
		s.wantQuestions("alice", r.id)
	})
}

func TestExpiredQuestionIsReplayedAndAskedAgainInANewAttempt(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.planned()
		expire := func(key string) {
			r.wait(key, &aetherv1.WaitSpec{Key: key, TimeoutMs: 60_000}, "")
			r = s.begin(r.x)
		}
		answer := func(key string) {
			s.operate(s.b, tasktest.Person("alice"), replyOp(r.id, r.ask(key, nil), "yes"), "")
			r = s.begin(r.x)
		}
		expire("pay")
		answer("pay")
		expire("mail")
		r.wantJournal("pay>@ pay>yes@alice mail>@")
		r = r.retry()
		r.wantJournal("pay>@ pay>yes@alice") // the reply stays with the second question
		answer("mail")
		r.wantJournal("pay>@ pay>yes@alice mail>yes@alice")

		r.ask("again", nil)
		for _, op := range []aetherv1.TaskOperation_OpType{aetherv1.TaskOperation_OP_TYPE_CANCEL, aetherv1.TaskOperation_OP_TYPE_RETRY} {
			s.operate(s.b, tasktest.Person("alice"), &aetherv1.TaskOperation{Op: op, TaskId: r.id}, "")
		}
		s.begin(r.x).wantJournal("pay>@ pay>yes@alice mail>yes@alice")
	})
}

// askedTree is three calls that wait at the question of the deepest.
type askedTree struct {
	runs      [3]*run
	questions [3]uint64
}

func (s *stage) askedTree(spec *aetherv1.WaitSpec) (tree askedTree) {
	s.t.Helper()
	tree.runs[0] = s.planned()
	for i, name := range []string{"middle", "leaf"} {
		x := s.replica(s.b, name, true)
		tree.runs[i].child(name)
		tree.runs[i+1] = s.begin(x)
	}
	for i := 2; i >= 0; i-- {
		r := tree.runs[i]
		r.wait("pay?", spec, "")
		tree.questions[i] = s.read(r.id).question
		spec = &aetherv1.WaitSpec{ChildId: r.id, ChildQuestion: tree.questions[i]}
	}
	synctest.Wait()
	return tree
}

func TestQuestionGoesUpAndItsReplyGoesDown(t *testing.T) {
	onStage(t, func(s *stage) {
		tree := s.askedTree(&aetherv1.WaitSpec{Key: "pay", Question: &aetherv1.Question{Data: []byte("5"), Choices: []string{"yes", "no"}}})
		root, alice := tree.runs[0].id, tasktest.Person("alice")
		s.wantQuestions("alice", root)
		if q := s.questions(alice)[0].GetEvent(); string(q.GetData()) != "pay?" || string(q.GetQuestion().GetData()) != "5" {
			t.Errorf("the root asks %v", q)
		}
		s.operate(s.a, alice, replyOp(root, tree.questions[0], "maybe"), wireerr.InvalidArgument)
		yes := replyOp(root, tree.questions[0], "yes")
		s.operate(s.a, alice, yes, "")
		if s.read(root).last.Name == string(store.TaskWaitingInput) {
			t.Error("the root still waits after the reply")
		}
		s.operate(s.b, alice, yes, "")
		s.operate(s.b, alice, replyOp(root, tree.questions[0], "no"), wireerr.InvalidArgument)
		for i, want := range []string{"", "", "pay>yes@alice"} {
			s.begin(tree.runs[i].x).wantJournal(want)
		}
		if reply, _, _ := s.Store.LastTaskEvent(context.Background(), root, store.EventInput); string(reply.Data) != "yes" {
			t.Errorf("the root's history has the reply %q", reply.Data)
		}
	})
}

func TestOneOfTwoRepliesAtDifferentLevelsWins(t *testing.T) {
	onStage(t, func(s *stage) {
		tree := s.askedTree(&aetherv1.WaitSpec{Key: "pay", Question: &aetherv1.Question{Approvers: []string{"alice", "bob"}}})
		root, leaf := tree.runs[0].id, tree.runs[2].id
		s.wantQuestions("alice", root)
		s.wantQuestions("bob", leaf)
		var wg sync.WaitGroup
		var winners atomic.Value
		for user, op := range map[string]*aetherv1.TaskOperation{"alice": replyOp(root, tree.questions[0], "no"), "bob": replyOp(leaf, tree.questions[2], "yes")} {
			wg.Go(func() {
				if s.a.Tasks.Turns.Operate(context.Background(), tasktest.Person(user), op).GetSuccess() && winners.Swap("pay>"+string(op.GetEvents()[0].GetData())+"@"+user) != nil {
					t.Error("both replies succeeded")
				}
			})
		}
		wg.Wait()
		winner, _ := winners.Load().(string)
		s.begin(tree.runs[2].x).wantJournal(winner)
		s.begin(tree.runs[0].x)
	})
}

func TestCallerCannotAnswerForTheApproverOfAChild(t *testing.T) {
	onStage(t, func(s *stage) {
		tree := s.askedTree(&aetherv1.WaitSpec{Key: "pay", Question: &aetherv1.Question{Approvers: []string{"bob"}}})
		s.operate(s.a, tasktest.Person("alice"), replyOp(tree.runs[0].id, tree.questions[0], "yes"), wireerr.PermissionDenied)
		s.operate(s.a, tasktest.Person("bob"), replyOp(tree.runs[2].id, tree.questions[2], "no"), "")
		if s.read(tree.runs[0].id).last.Name == string(store.TaskWaitingInput) {
			t.Error("the root still waits after the reply")
		}
	})
}

func TestAncestorsContinueWhenAQuestionExpires(t *testing.T) {
	onStage(t, func(s *stage) {
		tree := s.askedTree(&aetherv1.WaitSpec{Key: "pay", TimeoutMs: 10_000})
		time.Sleep(12 * time.Second)
		s.wantState(tree.runs[0].id, store.TaskAssigned)
		s.operate(s.a, tasktest.Person("alice"), replyOp(tree.runs[0].id, tree.questions[0], "yes"), wireerr.InvalidArgument)
		s.begin(tree.runs[2].x).wantJournal("pay>@")

		middle := s.begin(tree.runs[1].x) // it passes up a question that is closed by now
		middle.wait("", &aetherv1.WaitSpec{ChildId: tree.runs[2].id, ChildQuestion: tree.questions[2]}, "")
		if s.begin(middle.x).read(middle.id).question != tree.questions[1] {
			t.Error("a closed question went up")
		}
	})
}

func TestReleasedParentWakesWhenItsChildAsks(t *testing.T) {
	onStage(t, func(s *stage) {
		parent, x := s.planned(), s.replica(s.b, "leaf", true)
		id := parent.child("leaf")
		child := s.begin(x)
		parent.wait("", &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_DEPENDENCY, DependsOn: []string{id}, WakeOnAny: true}, "")
		parent.x.WantNone(time.Second)
		child.ask("pay?", nil)
		time.Sleep(time.Second)
		s.wantState(parent.id, store.TaskAssigned)
	})
}

func TestApproverCannotContinueTheCallOfADeniedCaller(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		var denied atomic.Bool
		c := tasktest.NewCluster(t)
		c.Configure = func(o *task.Options) {
			o.Creator = func(identity, workspace string) (*acl.Principal, *wireerr.Error) {
				if denied.Load() && identity == tasktest.Person("alice").Identity {
					return nil, wireerr.New(wireerr.PermissionDenied, "not a member")
				}
				return &tasktest.Person("alice").Principal, nil
			}
		}
		s := &stage{c, t, c.Start("a", 0), c.Start("b", 0)}
		r := s.planned()
		id := r.ask("pay?", &aetherv1.Question{Approvers: []string{"bob"}})
		denied.Store(true)
		s.operate(s.b, tasktest.Person("bob"), replyOp(r.id, id, "yes"), wireerr.PermissionDenied)
		s.wantState(r.id, store.TaskWaitingInput)
	})
}

func TestReplyThatTheStoreDidNotConfirmIsAudited(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := tasktest.NewCluster(t)
		log := audit.New(audit.Options{Store: c.Store, Gateway: "a", Origin: "a"})
		c.Configure = func(o *task.Options) { o.Audit = log }
		s := &stage{c, t, c.Start("a", 0), c.Start("b", 0)}
		tree := s.askedTree(&aetherv1.WaitSpec{Key: "pay"})
		c.ResponsesLost.Store(true)
		s.operate(s.a, tasktest.Person("alice"), replyOp(tree.runs[0].id, tree.questions[0], "yes"), wireerr.Unavailable)
		c.ResponsesLost.Store(false)
		if err := log.Close(t.Context()); err != nil {
			t.Fatal(err)
		}
		records, err := c.Store.AuditRecords(t.Context(), store.AuditFilter{}, 100)
		if !slices.ContainsFunc(records, func(r store.AuditRecord) bool {
			return r.Action == "reply" && r.Actor == tasktest.Person("alice").Identity
		}) {
			t.Errorf("the audit log lacks the reply: %v, %v", records, err)
		}
	})
}
