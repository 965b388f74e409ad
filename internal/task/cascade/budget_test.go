package cascade_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// setBudgets replaces the budgets of the pool of frontAgent.
func (f *forest) setBudgets(perCall, perDay int64) {
	f.t.Helper()
	_, err := f.b.Tasks.Controls().Change(f.t.Context(), store.Pool{Workspace: "w", Implementation: "front"}, "", func(c *store.AgentControl) {
		c.TokensPerCall, c.TokensPerCallerDay = perCall, perDay
	})
	if err != nil {
		f.t.Fatal(err)
	}
}

// spend reports tokens as the first output of a turn.
func (x *treeTurn) spend(tokens int) {
	x.f.t.Helper()
	data := fmt.Appendf(nil, `{"model":"m","input_tokens":%d,"output_tokens":1}`, tokens-1)
	_, err := x.s.Node.Tasks.Turns.Append(x.f.t.Context(), &x.s.Caller, &aetherv1.AppendTaskEvents{
		TaskId: x.id, Turn: x.GetTurn(), Events: []*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_DATA, MediaType: store.UsageMediaType, Data: data}},
	})
	x.f.want(err, "")
}

func (f *forest) wantOverBudget(root string) {
	f.t.Helper()
	f.wantState(store.TaskFailed, root)
	if reason := f.row(root).Reason; !strings.HasPrefix(reason, "ERR_BUDGET_EXCEEDED: ") {
		f.t.Fatalf("the reason is %q", reason)
	}
}

func TestBudgetStopsAllCallsOfARootButItsCleanups(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		f.setBudgets(100, 0)
		front, billing := f.serve(f.b, frontAgent, false), f.serve(f.b, billingAgent, false)
		other := f.root(front)
		other.spend(100)
		grouped := f.callTo(frontAgent, "root")
		grouped.RetryPolicy, grouped.RootTaskId = &aetherv1.RetryPolicy{MaxAttempts: 3}, other.id
		f.call(f.user, grouped)
		root := f.run(front)
		var below []string
		for _, link := range []aetherv1.CallParent_Link{linkChild, linkDetached, linkPlain} {
			below = append(below, root.call(link, billingAgent, link.String()))
			f.run(billing).spend(33)
		}
		undo := root.request(linkDetached, billingAgent, "undo")
		undo.Call.Parent.AfterEnd = true
		f.call(front, undo)
		time.Sleep(2 * time.Second)
		f.wantState(store.TaskRunning, append(below, root.id)...)

		root.spend(2)
		f.a.Kill() // the elected gateway
		time.Sleep(time.Second)
		f.wantOverBudget(root.id)
		f.wantState(store.TaskCancelled, below...)
		_, err := f.try(front, root.request(linkPlain, billingAgent, "from a handler that still runs"))
		f.want(err, wireerr.BudgetExceeded)

		cleanup := f.run(billing)
		cleanup.spend(500)
		cleanup.call(linkChild, billingAgent, "part of the clean-up")
		part := f.run(billing)
		time.Sleep(2 * time.Second)
		f.wantState(store.TaskRunning, other.id, cleanup.id, part.id)
	})
}

func TestBudgetEndsALoopAcrossTwoGateways(t *testing.T) {
	t.Parallel()
	for _, link := range []aetherv1.CallParent_Link{linkChild, linkDetached, linkPlain} {
		t.Run(link.String(), func(t *testing.T) {
			withForest(t, nil, func(f *forest) {
				f.setBudgets(55, 0)
				agents := []*tasktest.Session{f.serve(f.a, frontAgent, false), f.serve(f.b, billingAgent, false)}
				root := f.root(agents[0])
				turn := root
				for hop := 1; hop <= 5; hop++ {
					turn.spend(10)
					time.Sleep(200 * time.Millisecond)
					turn.call(link, agents[hop%2].Identity, "again")
					turn = f.run(agents[hop%2])
				}
				turn.spend(10)
				_, err := f.try(turn.s, turn.request(link, frontAgent, "again"))
				if err == nil {
					f.t.Fatal("the loop goes on")
				}
				f.wantOverBudget(root.id)
				f.wantState(store.TaskCancelled, turn.id)
				f.want(f.retry(f.user, root.id), wireerr.BudgetExceeded)
				f.setBudgets(70, 0)
				f.want(f.retry(f.user, root.id), "")
			})
		})
	}
}

func TestBudgetOutlastsACompletedRoot(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		f.setBudgets(10, 0)
		front := f.serve(f.a, frontAgent, false)
		root := f.root(front)
		child := root.call(linkDetached, frontAgent, "later")
		root.complete()
		f.run(front).spend(11)
		time.Sleep(time.Second)
		f.wantState(store.TaskCompleted, root.id)
		f.wantState(store.TaskCancelled, child)
	})
}

func TestSuccessorOfAnA2ACallHasABudget(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		front := f.serve(f.a, frontAgent, false)
		f.setBudgets(10, 0)
		r := f.callTo(frontAgent, "root")
		r.TaskType = machine.TypeA2A
		f.call(f.user, r)
		for _, limit := range []int64{10, 20} {
			turn := f.run(front)
			turn.spend(int(limit) + 1)
			time.Sleep(time.Second)
			f.wantOverBudget(turn.id)
			f.want(f.retry(f.user, turn.id), wireerr.BudgetExceeded)
			f.setBudgets(limit+10, 0)
			f.want(f.retry(f.user, turn.id), "")
		}
	})
}

func TestDailyBudgetRefusesOneCallerUntilMidnight(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		time.Sleep(24*time.Hour - 10*time.Second) // virtual time begins at midnight
		f := &forest{Cluster: tasktest.NewCluster(t), t: t}
		f.a, f.b = f.Start("a", 0), f.Start("b", 0)
		f.setBudgets(0, 100)
		front, ann, bob := f.serve(f.b, frontAgent, false), f.a.NewSession("ag::w::ann::1"), f.a.NewSession("ag::w::bob::1")
		first := f.callTo(frontAgent, "first")
		first.IdempotencyKey = "k"
		f.call(ann, first)
		root := f.run(front)
		root.spend(60)
		root.call(linkChild, frontAgent, "child")
		f.run(front).spend(40)
		for range 2 { // before and after the charges are settled
			_, err := f.try(ann, f.callTo("tb::w::front", "second"))
			f.want(err, wireerr.BudgetExceeded)
			if !strings.HasSuffix(err.Message, "2000-01-02T00:00:00Z") {
				t.Errorf("the error lacks the time: %v", err)
			}
			time.Sleep(time.Second)
		}
		if f.call(ann, first) != root.id {
			t.Error("a repeated request has not got its call")
		}
		root.call(linkChild, frontAgent, "an open call goes on")
		f.call(bob, f.callTo(frontAgent, "another caller"))
		f.call(ann, f.callTo(billingAgent, "another agent"))
		time.Sleep(10 * time.Second)
		f.call(ann, f.callTo(frontAgent, "the next day"))
	})
}
