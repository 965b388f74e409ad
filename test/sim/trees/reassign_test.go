//go:build integration

package trees

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// office is a scene with an operator and some managers.
type office struct {
	*scene
	admin           adminv1.AdminClient
	maria, gus, hal *client.Client
}

func inOffice(t *testing.T, test func(office)) {
	t.Helper()
	inScene(t, func(s *scene) {
		test(office{s, s.Operator(s.Gateways[0]), s.user("maria"), s.user("gus"), s.user("hal")})
	})
}

// reassign checks the number of reassigned calls, and returns the reasons for the skipped ones.
func (s office) reassign(from, to string, want int64) (skipped string) {
	s.t.Helper()
	r := &adminv1.ReassignCallsRequest{Approver: from, NewApprover: to}
	var got int64
	for more := true; more; more = r.GetPageToken() != "" {
		page, err := s.admin.ReassignCalls(s.ctx, r)
		s.check(err)
		got, skipped, r.PageToken = got+page.GetReassigned(), skipped+strings.Join(page.GetSkipped(), ""), page.GetNextPageToken()
	}
	if got != want {
		s.t.Fatalf("%d calls went from %s to %s, want %d; %s", got, from, to, want, skipped)
	}
	return skipped
}

func (s office) inbox(c *client.Client, approvers string) *client.Question {
	s.t.Helper()
	q := s.wantListed(s.ctx, c, 1)[0]
	s.wantApprovers(q, approvers)
	return q
}

func (s office) wantApprovers(q *client.Question, want string) {
	s.t.Helper()
	if got := strings.Join(q.Approvers, " "); got != want {
		s.t.Fatalf("the approvers are %q, want %q", got, want)
	}
}

func (s office) deny(principal, action, to string) {
	s.t.Helper()
	_, err := s.admin.AddRule(s.ctx, &adminv1.AddRuleRequest{Rule: &adminv1.Rule{Effect: "deny", Grammar: "strict", Principal: principal, Action: action, Address: to}})
	s.check(err)
	time.Sleep(2 * time.Second)
}

// approvals returns a handler that asks n questions in turn, and answers with the names of those who reply.
func approvals(n int, options ...client.AskOption) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		for i := range n {
			reply, err := call.Ask(ctx, fmt.Sprintf("Pay %d?", i), options...)
			if err := say(call, reply.By+";", err); err != nil {
				return err
			}
		}
		return nil
	}
}

func TestReassignmentReachesParentsAndLaterQuestionsAndSurvivesARestart(t *testing.T) {
	inOffice(t, func(s office) {
		s.serve("asker", approvals(2, client.AskApprovers("maria")))
		s.serve("middle", relayTo("asker"))
		s.serve("front", relayTo("middle"))
		id := s.call("front").ID
		former := s.inbox(s.maria, "maria")
		s.reassign("maria", "gus", 1)
		s.reassign("maria", "gus", 0)
		s.wantCode(former.Reply(s.ctx, "y"), client.CodeNotFound)
		for _, g := range s.Gateways {
			g.Kill()
			g.Start()
			g.AwaitReady(time.Minute)
		}
		time.Sleep(70 * time.Second) // the gateway may have died before it woke the parents
		for range 2 {
			s.wantListed(s.ctx, s.maria, 0)
			s.wantApprovers(s.question(s.attach(id)), "gus")
			s.check(s.inbox(s.gus, "gus").Reply(s.ctx, "y"))
		}
		s.wantText(s.attach(id), "gus;gus;")
		s.call("front")
		s.inbox(s.maria, "maria")
		s.reassign("maria", "ann", 1)
		atRoot := s.inbox(s.ann, "ann")
		s.wantApprovers(s.question(s.attach(atRoot.CallID)), "ann")
		s.check(atRoot.Reply(s.ctx, "y"))
	})
}

func TestReassignmentsChainAndReverse(t *testing.T) {
	for moves, want := range map[string]string{
		"maria>gus gus>ida":             "ida bob hal",
		"maria>gus gus>maria":           "maria bob hal",
		"maria>gus gus>maria maria>ida": "ida bob hal",
		"maria>gus bob>maria gus>bob":   "bob maria hal",
		"maria>gus bob>maria maria>ida": "gus ida hal",
		"maria>bob bob>sv::web#eve":     "sv::web#eve hal",
	} {
		t.Run(moves, func(t *testing.T) {
			inOffice(t, func(s office) {
				s.serve("asker", approvals(2, client.AskApprovers("maria", "bob", "hal")))
				s.call("asker")
				seenBefore := s.inbox(s.hal, "maria bob hal")
				for move := range strings.FieldsSeq(moves) {
					from, to, _ := strings.Cut(move, ">")
					s.reassign(from, to, 1)
				}
				s.inbox(s.hal, want)
				s.check(seenBefore.Reply(s.ctx, "y"))
				s.inbox(s.hal, want)
			})
		})
	}
}

func TestQuestionOfAWokenCallIsReassigned(t *testing.T) {
	inOffice(t, func(s office) {
		remind := func(ctx context.Context, call *client.Call) error {
			slept := make(chan error)
			go func() { slept <- call.Sleep(ctx, 20*time.Second) }()
			err := approvals(1, client.AskApprovers("maria"))(ctx, call)
			<-slept
			return err
		}
		host := s.Host("first")
		worker := host.MustConnect(client.Options{Identity: client.Agent(world.Workspace, "asker", "first")}, s.Gateways[1])
		go func() { _ = worker.Serve(host.Context(), remind, client.ServeResumable()) }()
		answer := s.call("asker")
		s.question(answer)
		former := s.inbox(s.maria, "maria")
		host.Crash()
		time.Sleep(30 * time.Second)
		s.wantListed(s.ctx, s.maria, 0) // the timer has queued the call
		s.reassign("maria", "hal", 1)
		s.reassign("hal", "gus", 1)
		s.wantCode(former.Reply(s.ctx, "y"), client.CodeNotFound)
		s.serve("asker", remind)
		s.check(s.inbox(s.gus, "gus").Reply(s.ctx, "y"))
		s.wantText(s.attach(answer.ID), "gus;")
	})
}

func TestReassignedQuestionKeepsItsDeadlineAndItsApproverInARetry(t *testing.T) {
	inOffice(t, func(s office) {
		s.serve("asker", approvals(1, client.AskApprovers("maria"), client.AskTimeout(20*time.Second)))
		id := s.call("asker").ID
		time.Sleep(15 * time.Second)
		s.reassign("maria", "gus", 1)
		time.Sleep(10 * time.Second)
		s.wantListed(s.ctx, s.gus, 0)
		_, err := s.ann.RetryTask(s.ctx, id)
		s.check(err)
		time.Sleep(5 * time.Second)
		s.inbox(s.gus, "gus")
	})
}

func TestReassignmentChecksTheSuccessor(t *testing.T) {
	inOffice(t, func(s office) {
		s.serve("asker", approvals(2, client.AskApprovers("maria", "hal"), client.AskNotRootCaller()))
		s.call("asker")
		s.deny("ag::w::asker::1", "send", "us::ida::*")
		s.reassign("maria", "ann", 1)
		s.wantListed(s.ctx, s.ann, 0)
		for successor, want := range map[string]string{"ida": "rule", "ann": "ann has made this request"} {
			if reason := s.reassign("hal", successor, 0); !strings.Contains(reason, want) {
				t.Errorf("the reason for %s is %q", successor, reason)
			}
		}
		s.deny("ag::w::asker::1", "send", "us::maria::*") // the handler still names her
		s.check(s.inbox(s.hal, "hal").Reply(s.ctx, "y"))
		s.inbox(s.hal, "hal")
	})
}

func TestSuccessorGetsAChildsQuestionOnce(t *testing.T) {
	inOffice(t, func(s office) {
		s.serve("asker", approvals(1, client.AskApprovers("gus")))
		s.serve("front", func(ctx context.Context, call *client.Call) error {
			if err := approvals(1, client.AskApprovers("maria"))(ctx, call); err != nil {
				return err
			}
			return relayTo("asker")(ctx, call)
		})
		s.question(s.call("front"))
		s.reassign("maria", "gus", 1)
		s.check(s.inbox(s.gus, "gus").Reply(s.ctx, "y"))
		s.inbox(s.gus, "gus")
		s.reassign("gus", "hal", 1)
	})
}

func TestReassignmentCoversSeveralPages(t *testing.T) {
	inOffice(t, func(s office) {
		s.serve("asker", approvals(1, client.AskApprovers("maria")))
		calls := testtier.Size(3, taskwire.MaxPage+1)
		for range calls {
			s.question(s.call("asker"))
		}
		s.reassign("maria", "gus", int64(calls))
		s.wantListed(s.ctx, s.gus, calls)
		s.wantListed(s.ctx, s.maria, 0)
	})
}

func TestOpenCallIsCheckedAgainstNewRules(t *testing.T) {
	for rule, want := range map[[2]string]client.Code{
		{"us::ann::*", "call"}:      client.CodePermissionDenied,
		{"ag::w::front::*", "send"}: client.CodePermissionDenied,
		{"us::gus::*", "call"}:      "",
	} {
		inOffice(t, func(s office) {
			s.serve("tool", func(ctx context.Context, call *client.Call) error {
				time.Sleep(10 * time.Second)
				return say(call, string(client.CodeOf(call.CheckPermitted(ctx))), nil)
			})
			s.serve("front", relayTo("tool"))
			answer := s.call("front")
			time.Sleep(time.Second)
			s.deny(rule[0], rule[1], pool("tool"))
			s.wantText(answer, string(want))
		})
	}
}
