package turn_test

import (
	"sync/atomic"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/task/wait"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// serviceBan denies everything by and to services while it is true.
type serviceBan struct{ atomic.Bool }

func (*serviceBan) Unlisted(acl.Person, address.Address) bool { return false }

func (*serviceBan) NamesRole(string, address.Address) bool { return false }

func (*serviceBan) DecideCall(acl.Person, address.Address) acl.Decision {
	return acl.Decision{Allowed: true}
}

func (b *serviceBan) Effect(p *acl.Principal, _ acl.Action, to address.Address) (effect acl.Effect) {
	if b.Load() && (p.Kind == acl.Service || to.Prefix() == address.PrefixService) {
		effect = acl.Deny
	}
	return effect
}

func TestEndUserApprovesOnlyThroughTheNamedService(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c, ban := tasktest.NewCluster(t), &serviceBan{}
		c.Configure = func(o *task.Options) { o.Rules = ban }
		s := &stage{c, t, c.Start("a", 0), c.Start("b", 0)}
		r, q := s.planned(), &aetherv1.Question{Approvers: []string{"sv::web#maria", "bob"}}
		ban.Store(true)
		r.wait("?", &aetherv1.WaitSpec{Key: "k", Question: q}, wireerr.PermissionDenied)
		ban.Store(false)
		id, here := r.ask("pay?", q), tasktest.Person("alice").Principal.Workspace

		through := func(service, workspace, endUser string) *access.Caller {
			p, err := policy.PrincipalOf("sv::"+service+"::1", workspace)
			if err != nil {
				t.Fatal(err)
			}
			return &access.Caller{Identity: p.Name(), Principal: *p, Implementation: service, Apps: true, Replica: true, EndUser: endUser}
		}
		wantNothing := func(by *access.Caller) {
			t.Helper()
			s.operate(s.b, by, replyOp(r.id, id, "yes"), wireerr.NotFound)
			if len(s.questions(by)) > 0 {
				t.Errorf("%s lists the question for %q", by.Identity, by.EndUser)
			}
		}
		wantNothing(tasktest.Person("maria"))
		wantNothing(through("web", here, ""))
		wantNothing(through("web", here, "bob"))
		wantNothing(through("mail", here, "maria"))
		wantNothing(through("web", "other", "maria"))
		maria := through("web", here, "maria")
		ban.Store(true)
		wantNothing(maria)
		ban.Store(false)

		if inbox := s.questions(maria); len(inbox) != 1 || inbox[0].GetCaller() != "alice" {
			t.Errorf("the inbox is %v", inbox)
		}
		s.operate(s.b, maria, replyOp(r.id, id, "yes"), "")
		s.begin(r.x).wantJournal("pay?>yes@sv::web#maria")
	})
}

func TestOtherApproverRepliesUnderTheIDBeforeAReassignment(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := tasktest.NewCluster(t)
		s := &stage{c, t, c.Start("a", 0), c.Start("b", 0)}
		r := s.planned()
		id := r.ask("pay?", &aetherv1.Question{Approvers: []string{"maria", "bob"}}) // without an ordered journal
		done, _, err := s.a.Tasks.Operator.ReassignCalls(t.Context(), store.TaskFilter{}, "", wait.Reassignment{Approver: "maria", Successor: "gus"})
		if err != nil || len(done.Calls) != 1 {
			t.Fatal(done, err)
		}
		s.operate(s.b, tasktest.Person("maria"), replyOp(r.id, id, "yes"), wireerr.NotFound)
		s.operate(s.b, tasktest.Person("bob"), replyOp(r.id, id, "yes"), "")
	})
}
