package cascade_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// withDailyBudget runs a test half a minute before midnight. The worker has one slot, and each caller 100 tokens.
func withDailyBudget(t *testing.T, test func(f *forest, front *tasktest.Session)) {
	tasktest.Virtual(t, func(t *testing.T) {
		time.Sleep(24*time.Hour - 30*time.Second) // virtual time begins at midnight
		f := &forest{Cluster: tasktest.NewCluster(t), t: t}
		f.a, f.b = f.Start("a", 0), f.Start("b", 0)
		f.user = f.a.NewSession("ag::w::ann::1")
		f.setBudgets(0, 100)
		front := f.serve(f.b, frontAgent, true)
		f.want(f.b.Tasks.Turns.ServeCalls(&front.Caller, &aetherv1.ServeCalls{Concurrency: 1, Resumable: true, Journal: true, Messages: true}), "")
		time.Sleep(4 * time.Second)
		test(f, front)
	})
}

func TestQueuedCallsFailOnceTheDailyBudgetIsSpent(t *testing.T) {
	t.Parallel()
	for _, to := range []string{frontAgent, "tb::w::front"} {
		for _, behind := range []string{"a slot", "a limit", "a conversation"} {
			t.Run(to+" behind "+behind, func(t *testing.T) {
				withDailyBudget(t, func(f *forest, front *tasktest.Session) {
					if behind == "a limit" {
						_, err := f.b.Tasks.Controls().Change(f.t.Context(), store.Pool{Workspace: "w", Implementation: "front"}, "", func(c *store.AgentControl) { c.PerCaller = 1 })
						if err != nil {
							f.t.Fatal(err)
						}
					}
					var calls []string
					for i := range 40 {
						r := f.callTo(to, fmt.Sprint(i))
						r.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: 3}
						if behind == "a conversation" {
							r.ContextId, r.Call.WhenBusy = "chat", aetherv1.WhenBusy_WHEN_BUSY_QUEUE
						}
						calls = append(calls, f.call(f.user, r))
					}
					for range 2 {
						turn := f.run(front)
						turn.spend(60)
						turn.complete()
					}
					front.WantNone(time.Second) // no sweep is needed
					for _, id := range calls[2:] {
						f.wantOverBudget(id)
					}
					f.call(f.a.NewSession("ag::w::bob::1"), f.callTo(to, "another caller"))
					f.run(front).complete()

					f.setBudgets(0, 130)
					for _, id := range calls[2:4] {
						f.want(f.retry(f.user, id), "")
					}
					retried := f.run(front)
					retried.spend(60)
					retried.complete()
					front.WantNone(time.Second)
				})
			})
		}
	}
}

func TestUnattendedCallWaitsForTheDailyBudget(t *testing.T) {
	t.Parallel()
	for _, maker := range []string{"trigger", "schedule"} {
		for until, change := range map[string]func(*forest){
			"midnight":    func(*forest) { time.Sleep(time.Until(time.Date(2000, 1, 2, 0, 0, 0, 0, time.UTC))) },
			"a raise":     func(f *forest) { f.setBudgets(0, 500) },
			"its removal": func(f *forest) { f.setBudgets(0, 0) },
			"a failover": func(f *forest) {
				f.a.Kill()
				f.setBudgets(0, 0)
			},
		} {
			t.Run(maker+" until "+until, func(t *testing.T) {
				withDailyBudget(t, func(f *forest, front *tasktest.Session) {
					first := f.root(front)
					r := f.callTo("tb::w::front", "later")
					r.IdempotencyKey = "schedule:meeting:1"
					lookalike := f.call(f.user, r)
					r.IdempotencyKey = "schedule:" + uuid.NewString() + ":1"
					if maker == "trigger" {
						r.IdempotencyKey, f.user.Trigger = "", &store.Trigger{Name: "orders"}
						r.ContextId, r.Call.WhenBusy = "order", aetherv1.WhenBusy_WHEN_BUSY_EXCLUSIVE
					}
					id := f.call(f.user, r)
					first.spend(200)
					first.complete()
					front.WantNone(time.Second)
					f.wantOverBudget(lookalike)
					f.setBudgets(0, 150) // not enough
					front.WantNone(4 * time.Second)
					waiting := f.row(id)
					reason := f.a.Tasks.Dispatcher().Explainer(false).Reason(f.t.Context(), &waiting)
					if !strings.Contains(reason, "daily budget") || !strings.Contains(reason, "2000-01-02T00:00:00Z") {
						f.t.Errorf("the reason is %q", reason)
					}
					change(f)
					time.Sleep(2 * time.Second)
					f.wantState(store.TaskAssigned, id)
				})
			})
		}
	}
}

func TestDailyBudgetRejectsFollowUpsButNoReply(t *testing.T) {
	withDailyBudget(t, func(f *forest, front *tasktest.Session) {
		chat := f.root(front)
		more := &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_INPUT, Data: []byte("go on")}
		send := func(key string, want wireerr.Code) {
			f.t.Helper()
			f.want(f.a.Tasks.Waits.SendToCall(f.t.Context(), &f.user.Caller, &aetherv1.SendToCall{TaskId: chat.id, Key: key, Message: more}), want)
			f.want(f.a.Tasks.Turns.Apply(f.t.Context(), &f.user.Caller, &aetherv1.TaskOperation{
				Op: aetherv1.TaskOperation_OP_TYPE_RESUME, TaskId: chat.id, OperationId: key, Interject: true, Events: []*aetherv1.StoredEvent{more},
			}), want)
		}
		send("first", "")
		chat.spend(100)
		send("second", wireerr.BudgetExceeded)
		send("first", "") // the retry of one that is stored
		chat.end(aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT, Key: "question"})
		f.want(f.reply(f.user, chat.id), "")
		f.run(front)
		f.setBudgets(0, 101)
		send("second", "")
	})
}
