package task

import (
	"context"
	"slices"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// managers lets users manage every task.
type managers struct{}

func (managers) Unlisted(acl.Person, address.Address) bool { return false }

func (managers) NamesRole(string, address.Address) bool { return false }

func (managers) DecideCall(acl.Person, address.Address) acl.Decision {
	return acl.Decision{Allowed: true}
}

func (managers) Effect(p *acl.Principal, action acl.Action, _ address.Address) (e acl.Effect) {
	if action == acl.ActionTaskManage && p.Kind == acl.User {
		return acl.Allow
	}
	return e
}

// Every operation is applied to a task in every state. A principal that may not send to the
// worker can only stop the task, and one without a role can do nothing.
func TestEveryOperationChecksItsPermission(t *testing.T) {
	t.Parallel()
	s, router := newService(t)
	s.machine.Rules = managers{}
	router.denies.Store(true)
	user, _ := address.Parse("us::manager::1")
	stranger := &access.Caller{Identity: "ag::w::stranger::1", Principal: boss.Principal}
	admin := &access.Caller{Identity: user.String(), Principal: acl.Principal{Kind: acl.User, Address: user, Workspace: "w"}}
	sends := []string{"retry", "resume", "fail", "wait_for", "reject"}
	values := aetherv1.TaskOperation_OpType(0).Descriptor().Values()
	for i := range values.Len() {
		op, denials := aetherv1.TaskOperation_OpType(values.Get(i).Number()), 0
		for _, state := range machine.States() {
			for _, c := range []*access.Caller{stranger, boss, admin} {
				before, after, err := attempt(t, s, c, op, state)
				stopped := after.State.Over() || !after.PausedAt.IsZero()
				switch {
				case c == stranger && (err == nil || err.Code != wireerr.NotFound):
					t.Errorf("%s by a stranger of a task that is %s: %v", op, state, err)
				case after.Rev != before.Rev && (err != nil || !stopped):
					t.Errorf("%s by %s, who may not send, leaves a task that was %s %s: %v", op, c.Identity, state, after.State, err)
				case c == admin && err != nil && err.Code == wireerr.PermissionDenied:
					denials++
				}
			}
		}
		if slices.Contains(sends, taskwire.OpName(op)) != (denials > 0) {
			t.Errorf("%s was denied as a send %d times", op, denials)
		}
	}
}

// attempt applies an operation to a new call in a state.
func attempt(t *testing.T, s *Service, c *access.Caller, op aetherv1.TaskOperation_OpType, state store.TaskState) (before, after store.Task, rejected *wireerr.Error) {
	t.Helper()
	ctx := context.Background()
	before = store.Task{Workspace: "w", Mode: store.TaskTargeted, Target: agent, MaxAttempts: 2, Creator: boss.Identity, Owner: boss.Identity, State: state, Turn: 1}
	if state == store.TaskAssigned || state == store.TaskRunning {
		before.AssignedTo = agent
	}
	before, _, err := s.Creation.Create(ctx, before)
	if err != nil {
		t.Fatal(err)
	}
	r := &aetherv1.TaskOperation{Op: op, TaskId: before.ID}
	if op == aetherv1.TaskOperation_OP_TYPE_WAIT_FOR {
		r.WaitSpec = &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION}
	} else if op == aetherv1.TaskOperation_OP_TYPE_REJECT && before.AssignedTo != "" {
		r.Turn = 1
	}
	rejected = s.Turns.Apply(ctx, c, r)
	if after, _, err = s.o.Store.Task(ctx, before.ID); err != nil {
		t.Fatal(err)
	}
	return before, after, rejected
}

func TestInputIsCheckedAsASend(t *testing.T) {
	t.Parallel()
	d := newDialog(t, 1)
	d.router.denies.Store(true)
	d.reply(0, "denied", wireerr.PermissionDenied)
	d.router.denies.Store(false)
	d.reply(0, "allowed", "")
	d.run("allowed")
	d.router.denies.Store(true)
	interjection := replyOp(d.id, 0, "denied")
	interjection.Interject = true
	wantOp(t, d.s.Turns.Operate(t.Context(), boss, interjection), wireerr.PermissionDenied)
	d.ask("next?")
	d.want("plan", "plan", "team?", "allowed", "next?")
}

func TestSuccessorIsCheckedAsASend(t *testing.T) {
	t.Parallel()
	s, router := newService(t)
	s.machine.Creator = func(string, string) (*acl.Principal, *wireerr.Error) { return &boss.Principal, nil }
	ended, _, err := s.Creation.Create(t.Context(), store.Task{
		Type: machine.TypeA2A, Workspace: "w", Mode: store.TaskTargeted, Target: agent, Creator: boss.Identity, Owner: boss.Identity, State: store.TaskFailed,
	})
	if err != nil {
		t.Fatal(err)
	}
	router.denies.Store(true)
	wantOp(t, s.Turns.Operate(t.Context(), boss, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RETRY, TaskId: ended.ID}), wireerr.PermissionDenied)
	_, denied := s.Operator.Command(t.Context(), ended.ID, machine.Command{Event: machine.Retry})
	wantError(t, "an operator's retry", denied, wireerr.PermissionDenied)
	if !strings.Contains(denied.Message, "creator "+boss.Identity) {
		t.Errorf("the denial does not name the creator: %v", denied)
	}
}
