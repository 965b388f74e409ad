//go:build integration

package schedules_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
)

const payroll = "ag::w::payroll::1"

// office has an agent that only the role hr may reach. The agent fails all its work, and notes the roles.
type office struct {
	*shop
	ctx   context.Context
	admin adminv1.AdminClient
	seen  chan []string
}

func inOffice(t *testing.T, run func(*office)) {
	inShop(t, func(s *shop) {
		host := s.Host("payroll")
		o := &office{shop: s, ctx: host.Context(), admin: s.Operator(s.Gateways[1]), seen: make(chan []string, 100)}
		fail := func(roles []string) error {
			o.seen <- roles
			return errors.New("failed")
		}
		agent := host.MustConnect(client.Options{
			Identity:    client.Agent("w", "payroll", "1"),
			Handler:     func(_ context.Context, m *client.Message) error { return client.DeadLetter(fail(m.Roles)) },
			TaskHandler: func(_ context.Context, task *client.TaskRun) error { return fail(task.Roles) },
		}, s.Gateways[1])
		go agent.Serve(o.ctx, func(ctx context.Context, call *client.Call) error {
			if call.Text == "ask" {
				_, err := call.Ask(ctx, "Well?")
				return err
			}
			return client.Drop(fail(call.Roles))
		}, client.ServeResumable(), client.ServeMessages())
		s.must(o.admin.AddRule(o.ctx, &adminv1.AddRuleRequest{Rule: &adminv1.Rule{Effect: "allow", Principal: "role::hr", Action: "call", Address: "tb::*::payroll", Grammar: "strict"}}))
		time.Sleep(3 * time.Second)
		run(o)
	})
}

// ann connects a window of the user ann, whose token has these roles.
func (o *office) ann(window string, roles ...string) *client.Client {
	token := o.Token(auth.Claims{Kind: auth.KindUser, User: "ann", Workspaces: []string{"w"}, Roles: roles, ExpiresAt: time.Now().Add(time.Hour)})
	return o.Host(window).MustConnect(client.Options{Identity: client.User("ann", window), Token: token}, o.Gateways[0])
}

func (o *office) wantRuns(want string) {
	o.t.Helper()
	time.Sleep(5 * time.Second)
	got := ""
	for len(o.seen) > 0 {
		got += fmt.Sprint(<-o.seen)
	}
	if got != want {
		o.t.Fatalf("the handlers have run with the roles %q, want %q", got, want)
	}
}

func (o *office) wantDenied(err error) {
	o.t.Helper()
	if client.CodeOf(err) != client.CodePermissionDenied {
		o.t.Fatalf("got %v, want a denial", err)
	}
}

func TestAScheduleKeepsItsRoles(t *testing.T) {
	inOffice(t, func(o *office) {
		o.roles = []string{"hr"}
		o.send("ann", "PUT", "schedules/s", `{"every":60,"call":{"to":"payroll","text":"hi"}}`)
		time.Sleep(2 * time.Minute)
		o.wantRuns("[hr][hr]")
		o.roles = nil
		o.send("ann", "POST", "schedules/s/run", "")
		o.wantRuns("")
	})
}

func TestReplaysAndRetriesKeepTheRoles(t *testing.T) {
	inOffice(t, func(o *office) {
		ann := o.ann("tab", "hr")
		o.must(ann.Send(o.ctx, payroll, nil))
		task, err := ann.CreateTask(o.ctx, client.TaskSpec{For: payroll, Attempts: 1})
		o.must(nil, err)
		call, err := ann.Call(o.ctx, payroll, "")
		o.must(nil, err)
		o.wantRuns("[hr][hr][hr]")
		o.must(nil, ann.Close(o.ctx))
		_, err = o.ann("tab").RetryTask(o.ctx, task)
		o.wantDenied(err)

		for range 2 {
			letters, err := o.admin.ListDeadLetters(o.ctx, &adminv1.ListDeadLettersRequest{})
			o.must(nil, err)
			o.must(o.admin.ReplayDeadLetter(o.ctx, &adminv1.ReplayDeadLetterRequest{Position: letters.GetDeadLetters()[0].GetPosition()}))
			o.wantRuns("[hr]")
		}
		for _, id := range []string{task, call.ID} {
			o.must(o.admin.MoveTask(o.ctx, &adminv1.MoveTaskRequest{TaskId: id, Action: "retry"}))
			o.wantRuns("[hr]")
		}
	})
}

func TestATreeHasTheRolesOfItsRoot(t *testing.T) {
	inOffice(t, func(o *office) {
		front := o.Host("front").MustConnect(client.Options{Identity: client.Agent("w", "front", "1")}, o.Gateways...)
		go front.Serve(o.ctx, func(ctx context.Context, call *client.Call) error {
			child, err := call.Call(ctx, payroll, "")
			if err == nil {
				_, _ = child.Text(ctx)
			}
			return nil
		})
		o.must(o.ann("strong", "staff", "hr").Call(o.ctx, front.Address(), ""))
		o.wantRuns("[staff hr]")
		o.must(o.ann("weak", "staff").Call(o.ctx, front.Address(), ""))
		o.wantRuns("")
	})
}

func TestAFollowUpNeedsTheRoleNow(t *testing.T) {
	inOffice(t, func(o *office) {
		strong, err := o.ann("strong", "hr").Call(o.ctx, payroll, "ask")
		o.must(nil, err)
		o.must(nil, strong.Send(o.ctx, "more"))
		weak, err := o.ann("weak").Attach(o.ctx, strong.ID)
		o.must(nil, err)
		o.wantDenied(weak.Send(o.ctx, "more"))
	})
}

func TestADelayedTaskKeepsItsRoles(t *testing.T) {
	inOffice(t, func(o *office) {
		ann := o.ann("tab", "hr")
		o.must(ann.CreateTask(o.ctx, client.TaskSpec{For: payroll, Attempts: 1, StartAt: time.Now().Add(time.Minute)}))
		o.must(nil, ann.Close(o.ctx))
		o.wantRuns("")
		time.Sleep(time.Minute)
		o.wantRuns("[hr]")
	})
}
