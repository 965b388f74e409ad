//go:build integration

package schedules_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestAReminderReachesTheSameOwnerAgentAndConversation(t *testing.T) {
	atDesk(t, func(d *desk) {
		ann := d.user("ann")
		d.must(nil, d.run(ann, sets("tea", in(2*time.Minute))))
		d.must(nil, d.run(ann, sets("news", client.ScheduleOptions{Cron: "6 1 * * *", Timezone: "Europe/Berlin"}), client.InConversation("other")))
		posted := d.send("bob", "POST", "calls?wait=10", fmt.Sprintf(`{"to":"assistant","context_id":"web","text":%q}`, d.script(sets("lunch", in(2*time.Minute)))))
		if posted.At("status") != "completed" {
			d.t.Fatal(posted)
		}
		d.wantFired(time.Minute)
		d.worker.Crash()
		d.outage(2 * time.Minute)
		d.serve(client.Task("w", "assistant"), client.ServeResumable())
		d.wantFired(time.Minute, "ann chat tea", "bob web lunch")
		d.wantFired(3*time.Minute, "ann other news") // the clock starts at midnight in UTC
	})
}

// A firing is admitted as a request over HTTP is, and there a credential for every specifier stands for the replicas.
func TestAnEndUsersReminderKeepsTheOwnerOfHerService(t *testing.T) {
	atDesk(t, func(d *desk) {
		d.ctx = client.WithEndUser(d.ctx, "ann")
		for _, id := range []client.Identity{client.ServiceReplica("web"), client.Service("web", "eu")} {
			service := d.service(id)
			d.must(nil, d.run(service, sets("tea", in(time.Minute))))
			time.Sleep(70 * time.Second)
			calls, _, err := service.Conversation(d.ctx, client.ConversationFilter{Workspace: "w", ContextID: "chat"})
			if err != nil || len(calls) != 2 {
				d.t.Errorf("%s has %d calls in the conversation: %v", id, len(calls), err)
			}
		}
		d.wantFired(0, "sv::web#ann chat tea", "sv::web::eu#ann chat tea")
	})
}

func TestOnlyAPersonsRootCallInAConversationHasSchedules(t *testing.T) {
	atDesk(t, func(d *desk) {
		ann, results := d.user("ann"), make(chan error, 3)
		d.serve(client.Agent("w", "helper", "1"), client.ServeResumable())
		everything := d.script(func(ctx context.Context, call *client.Call) error {
			_, err := call.Schedules(ctx)
			results <- err
			_, err = call.Unschedule(ctx, "tea")
			results <- err
			results <- sets("tea", in(time.Minute))(ctx, call)
			return nil
		})
		denied := func(answer *client.Answer, err error) {
			d.must(nil, err)
			d.must(answer.Text(d.ctx))
			for range cap(results) {
				d.wantError(<-results, client.CodePermissionDenied, "a root call that a user or an end user has made with a context id")
			}
		}
		chat := client.InConversation("chat")
		denied(ann.Call(d.ctx, assistant, everything))
		denied(d.service(client.ServiceReplica("web")).Call(d.ctx, assistant, everything, chat))
		d.must(nil, d.run(ann, func(ctx context.Context, call *client.Call) error {
			child, err := call.Call(ctx, "ag::w::helper::1", everything, chat)
			if err == nil {
				_, err = child.Text(ctx)
			}
			return err
		}))
		for range cap(results) {
			d.wantError(<-results, client.CodePermissionDenied, "root call")
		}
		d.wantSchedules(0)
	})
}

func TestAFiredCallMayListAndCancelButNotSet(t *testing.T) {
	atDesk(t, func(d *desk) {
		results := make(chan string, 10)
		d.whenFired(func(ctx context.Context, call *client.Call) error {
			d.wantError(sets("again", in(time.Minute))(ctx, call), client.CodePermissionDenied, "use cron")
			list, _ := call.Schedules(ctx)
			removed, err := call.Unschedule(ctx, call.Metadata["aether.schedule.name"])
			results <- fmt.Sprint(len(list), removed, err)
			return nil
		})
		d.must(nil, d.run(d.user("ann"), sets("poll", client.ScheduleOptions{Cron: "* * * * *", Timezone: "UTC"})))
		d.wantFired(5*time.Minute, "ann chat poll")
		if got := <-results; got != "1 true <nil>" {
			d.t.Error(got)
		}
	})
}

func TestABadScheduleSaysWhatToWriteAndStoresNothing(t *testing.T) {
	atDesk(t, func(d *desk) {
		ann, day := d.user("ann"), 24*time.Hour
		for _, c := range []struct {
			text string
			o    client.ScheduleOptions
			want string
		}{
			{"tea", in(-time.Second), "at: it has passed; write a time after 2000-01-01T00:00"},
			{"tea", in(368 * day), "write a time before 2001-01-02T00:00"},
			{"tea", client.ScheduleOptions{Cron: "0 9 29 2 */7", Timezone: "UTC"}, "cron: the schedule of a user"},
			{"tea", client.ScheduleOptions{Cron: "0 9 * * *"}, "timezone: cron has no offset from UTC; set the user's zone"},
			{"tea", client.ScheduleOptions{}, "set either at, such as"},
			{"tea", client.ScheduleOptions{At: time.Now().Add(day), Cron: "@daily"}, "set either at, such as"},
			{"tea", client.ScheduleOptions{Cron: "daily", Timezone: "UTC"}, "five fields"},
			{"tea", client.ScheduleOptions{Cron: "@daily", Timezone: "Mars"}, "such as Europe/Berlin"},
			{"", in(day), "text: it must have 1 to 12288 bytes"},
			{strings.Repeat("x", 12289), in(day), "text: it must have 1 to 12288 bytes"},
			{"tea", named(strings.Repeat("x", 239), day), "name: it must have 1 to 238 bytes"},
			{"tea", named("a\x00", day), "without NUL"},
		} {
			d.wantError(d.run(ann, sets(c.text, c.o)), client.CodeInvalidArgument, c.want)
		}
		d.wantSchedules(0)
		d.must(nil, d.run(ann, sets(strings.Repeat("x", 12288), named(strings.Repeat("x", 238), 365*day))))

		// The time of a schedule that has fired has passed too, although it equals the stored one.
		once := named("tea", time.Minute)
		d.must(nil, d.run(ann, sets("tea", once)))
		d.wantFired(70*time.Second, "ann chat tea")
		d.wantError(d.run(ann, sets("tea", once)), client.CodeInvalidArgument, "it has passed")
	})
}

func TestAReminderHasHerAuthority(t *testing.T) {
	atDesk(t, func(d *desk) {
		users := map[string]*client.Client{}
		for _, name := range []string{"ann", "revoked", "denied", "removed", "erased", "deleter"} {
			users[name] = d.user(name)
			d.must(nil, d.run(users[name], sets("tea", in(time.Minute))))
		}
		d.must(d.admin.Revoke(d.ctx, &adminv1.RevokeRequest{What: "token", Id: "session-of-revoked", Until: time.Now().Add(24 * time.Hour).Unix()}))
		d.must(d.admin.AddRule(d.ctx, &adminv1.AddRuleRequest{Rule: &adminv1.Rule{Effect: "deny", Grammar: "strict", Principal: "us::denied::*", Action: "send", Address: assistant}}))
		d.must(d.admin.RuleMember(d.ctx, &adminv1.RuleMemberRequest{Ruling: "out", Workspace: "w", User: "removed"}))
		d.must(d.admin.EraseUser(d.ctx, &adminv1.EraseUserRequest{User: "erased"}))
		d.must(nil, users["deleter"].DeleteConversation(d.ctx, "w", "chat"))
		d.wantFired(2*time.Minute, "ann chat tea")
	})
}

func TestAHandlerCannotScheduleForARevokedCaller(t *testing.T) {
	atDesk(t, func(d *desk) {
		result := make(chan error, 1)
		d.start(d.user("ann"), func(ctx context.Context, call *client.Call) error {
			time.Sleep(10 * time.Second)
			result <- sets("tea", in(time.Minute))(ctx, call)
			return nil
		})
		d.must(d.admin.Revoke(d.ctx, &adminv1.RevokeRequest{What: "token", Id: "session-of-ann", Until: time.Now().Add(24 * time.Hour).Unix()}))
		d.wantError(<-result, client.CodePermissionDenied, "the caller may no longer act")
		d.wantSchedules(0)
	})
}

func TestAReminderWaitsForHerBudget(t *testing.T) {
	atDesk(t, func(d *desk) {
		d.must(d.admin.ControlAgent(d.ctx, &adminv1.ControlAgentRequest{Address: assistant, TokensPerCallerDay: new(int64(100))}))
		time.Sleep(3 * time.Second)
		for name, tokens := range map[string]int{"ann": 200, "bob": 1} {
			d.must(nil, d.run(d.user(name), func(ctx context.Context, call *client.Call) error {
				d.must(nil, sets("tea", in(time.Minute))(ctx, call))
				return call.Usage("model", tokens, 0)
			}))
		}
		d.wantFired(5*time.Minute, "bob chat tea")
		d.must(d.admin.ControlAgent(d.ctx, &adminv1.ControlAgentRequest{Address: assistant, TokensPerCallerDay: new(int64(1000))}))
		d.wantFired(5*time.Minute, "ann chat tea")
	})
}

func TestARepeatedStepChangesNothingUntilAnHourAfterTheFiring(t *testing.T) {
	atDesk(t, func(d *desk) {
		var runs atomic.Int32
		names := make(chan string, 3)
		answer := d.start(d.user("ann"), func(ctx context.Context, call *client.Call) error {
			_, err := client.RunStep(ctx, call, "tool", func(ctx context.Context, call *client.Call) (any, error) {
				first, err := call.Schedule(ctx, "tea", in(2*time.Minute))
				second, _ := call.Schedule(ctx, "tea", in(3*time.Minute))
				names <- fmt.Sprint(first.Name, " ", second.Name, " ", err)
				if runs.Add(1) < 3 {
					<-ctx.Done()
				}
				return nil, ctx.Err()
			})
			return err
		}, client.WithCallAttempts(3))
		want := <-names
		for _, pause := range []time.Duration{0, time.Minute} {
			d.worker.Crash()
			time.Sleep(5 * pause)
			d.ahead.Store(int64(50 * pause))
			time.Sleep(10 * time.Second)
			d.worker = d.serve(client.Task("w", "assistant"), client.ServeResumable())
			if got := <-names; got != want {
				d.t.Errorf("the repeat has got %s, want %s", got, want)
			}
		}
		d.must(answer.Text(d.ctx))
		d.wantFired(4*time.Minute, "ann chat tea", "ann chat tea")
		d.wantSchedules(2)
		d.ahead.Store(int64(time.Hour))
		d.wantFired(time.Minute)
		d.wantSchedules(0)
	})
}

func TestAHandlerWithoutStepsSetsOneScheduleInEachTurn(t *testing.T) {
	atDesk(t, func(d *desk) {
		d.worker.Crash()
		d.serve(client.Task("w", "assistant"))
		ann := d.user("ann")
		answer := d.start(ann, func(ctx context.Context, call *client.Call) error {
			d.must(nil, sets("tea", in(time.Hour))(ctx, call))
			if call.Attempt == 1 {
				return fmt.Errorf("the attempt %d fails", call.Attempt)
			}
			if !call.Resumed {
				return call.NeedsInput("Another?")
			}
			return nil
		}, client.WithCallAttempts(2))
		_, err := answer.Text(d.ctx)
		d.wantError(err, client.CodeNeedsInput, "Another?")
		d.wantSchedules(1)
		d.must(nil, answer.Reply(d.ctx, "0"))
		d.must(answer.Text(d.ctx))
		d.wantSchedules(2)
	})
}

func TestSheAndTheOperatorManageAReminderAsAnySchedule(t *testing.T) {
	atDesk(t, func(d *desk) {
		ann, path := d.user("ann"), "schedules/"+url.PathEscape(assistant+"::tea / cake")
		d.must(nil, d.run(ann, sets("old", named("tea / cake", time.Minute))))
		d.must(nil, d.run(ann, sets("later", named("z", 2*time.Hour))))
		replacement := named("tea / cake", time.Hour)
		d.must(nil, d.run(ann, sets("new", replacement), client.InConversation("other")))
		paused := strings.Replace(string(d.send("ann", "GET", path, "")), `"paused":false`, `"paused":true`, 1)
		d.send("ann", "PUT", path, paused)
		// Her own schedules are not the agent's, even under such a name.
		mine := "schedules/" + assistant + "::mine"
		d.send("ann", "PUT", mine, `{"every":86400,"call":{"to":"assistant","text":"0"}}`)

		want := client.Schedule{Name: "tea / cake", Text: "new", Next: time.UnixMilli(replacement.At.UnixMilli()), ContextID: "other", Paused: "its owner has paused it"}
		if got := d.pending(ann, client.InConversation("third")); len(got) != 2 || got[0] != want || got[1].Name != "z" {
			d.t.Errorf("the agent sees %+v, want %+v and z", got, want)
		}
		d.wantError(d.run(ann, sets("tea", named("mine", time.Hour))), client.CodeInvalidArgument, "choose another name")
		d.must(nil, d.run(ann, func(ctx context.Context, call *client.Call) error {
			removed, err := call.Unschedule(ctx, "mine")
			if removed {
				d.t.Error("the agent has removed her own schedule")
			}
			return err
		}))
		d.wantSchedules(3)
		d.send("ann", "DELETE", path, "")
		listed, err := d.admin.ListSchedules(d.ctx, &adminv1.ListSchedulesRequest{})
		d.must(nil, err)
		d.must(d.admin.DeleteSchedule(d.ctx, &adminv1.DeleteScheduleRequest{Id: listed.GetSchedules()[0].GetId()}))
		if got := d.pending(ann); len(got) > 0 {
			d.t.Errorf("the agent still sees %+v", got)
		}
	})
}

func works(length time.Duration) client.CallHandler {
	return func(ctx context.Context, _ *client.Call) error {
		select {
		case <-time.After(length):
		case <-ctx.Done():
		}
		return ctx.Err()
	}
}

func TestAReminderQueuesAndOutlastsAnInterruptionAndAnEdit(t *testing.T) {
	atDesk(t, func(d *desk) {
		d.worker.Crash()
		d.serve(client.Task("w", "assistant"), client.ServeResumable(), client.ServeWhenBusy(client.BusyInterrupt))
		ann := d.user("ann")
		for _, isEdit := range []bool{false, true} {
			d.must(nil, d.run(ann, sets("tea", in(time.Minute))))
			busy := d.start(ann, works(time.Hour))
			d.wantFired(2 * time.Minute)
			var opts []client.CallOption
			if isEdit {
				opts = append(opts, client.Replacing(busy.ID))
			}
			d.must(d.start(ann, nil, opts...).Text(d.ctx))
			d.wantFired(0, "ann chat tea")
			_, err := busy.Text(d.ctx)
			d.wantError(err, client.CodeCallCancelled, "a later call")
		}

		// Her message also waits for a reminder that runs.
		finished := make(chan error, 1)
		d.whenFired(func(ctx context.Context, call *client.Call) error {
			finished <- works(time.Minute)(ctx, call)
			return nil
		})
		d.must(nil, d.run(ann, sets("tea", in(time.Minute))))
		d.wantFired(70*time.Second, "ann chat tea")
		d.must(d.start(ann, nil).Text(d.ctx))
		d.must(nil, <-finished)
	})
}

func TestAReminderGivesNoConversationItsTitle(t *testing.T) {
	atDeskWith(t, map[string]string{"conversations.retention": "1h", "tasks.retention": "1h"}, func(d *desk) {
		ann := d.user("ann")
		d.must(nil, d.run(ann, sets("tea", in(4*time.Hour))))
		d.ahead.Store(int64(3 * time.Hour))
		time.Sleep(10 * time.Minute)
		d.wantCalls("ann", 0)
		d.ahead.Store(int64(4 * time.Hour))
		d.wantFired(time.Minute, "ann chat tea")
		var titles []string
		for c, err := range ann.Conversations(d.ctx, "w") {
			d.must(nil, err)
			titles = append(titles, c.Title)
		}
		if !slices.Equal(titles, []string{""}) {
			d.t.Errorf("the titles are %q", titles)
		}
	})
}

func TestRemindersCountAgainstTheLimits(t *testing.T) {
	atDeskWith(t, map[string]string{"limits.schedules_per_workspace": "120"}, func(d *desk) {
		fill := func(user *client.Client, n int) error {
			return d.run(user, func(ctx context.Context, call *client.Call) (err error) {
				for i := 0; i < n && err == nil; i++ {
					err = sets(fmt.Sprint(i), in(time.Minute+time.Duration(d.ahead.Load())))(ctx, call)
				}
				return err
			})
		}
		ann, bob := d.user("ann"), d.user("bob")
		d.wantError(fill(ann, 101), client.CodeQuotaExceeded, "a user or an end user can have 100 schedules")
		time.Sleep(2 * time.Minute)
		totals, err := d.admin.Totals(d.ctx, &adminv1.TotalsRequest{WithWarnings: true})
		if near := totals.GetNearLimits(); err != nil || len(near) != 1 || near[0].GetKey() != "schedules" || near[0].GetLimit() != 120 {
			d.t.Errorf("the warnings are %v: %v", near, err)
		}
		d.wantError(fill(ann, 1), client.CodeQuotaExceeded, "100 schedules")
		d.wantError(fill(bob, 21), client.CodeQuotaExceeded, "a workspace can have 120 schedules")
		d.ahead.Store(int64(time.Hour))
		time.Sleep(10 * time.Second)
		d.must(nil, fill(ann, 1))
	})
}

// A gateway drops the members that it does not know, when it stores the next time of a schedule. So a new member would
// be lost during a rolling upgrade. [TestAScheduleOfThePreviousReleaseIsRenewed] covers the loss of "searched".
func TestAReminderKeepsItsStoredMembers(t *testing.T) {
	atDesk(t, func(d *desk) {
		d.must(nil, d.run(d.user("ann"), sets("tea", in(time.Minute))))
		rows, err := d.Database.Store().Schedules(d.ctx, store.ScheduleFilter{}, 1)
		d.must(nil, err)
		var members map[string]any
		d.must(nil, json.Unmarshal([]byte(rows[0].Document), &members))
		if got := strings.Join(slices.Sorted(maps.Keys(members)), " "); got != "credential expires next request revision searched timing to" {
			d.t.Errorf("the members are %s", got)
		}
	})
}

func TestOnlyACallThatMaySetAScheduleStoresACredential(t *testing.T) {
	atDesk(t, func(d *desk) {
		ann := d.user("ann")
		d.must(nil, d.run(ann, sets("tea", in(time.Minute))))
		d.must(ann.Call(d.ctx, assistant, d.script(nil)))
		d.must(d.start(d.service(client.ServiceReplica("web")), nil).Text(d.ctx))
		d.wantFired(70*time.Second, "ann chat tea")
		calls, err := d.Database.Store().Tasks(d.ctx, store.TaskFilter{Calls: true}, store.TaskPage{}, 10)
		d.must(nil, err)
		var sizes []int
		for i := range calls {
			if record := calls[i].Spec.Credential; record != nil {
				sizes = append(sizes, len(`"credential":,`)+len(record))
			}
		}
		if d.t.Log("bytes:", sizes); len(calls) != 4 || len(sizes) != 1 || sizes[0] > 300 {
			d.t.Errorf("of %d calls, the records take %v bytes; want one small record", len(calls), sizes)
		}
	})
}

// A tool stores its schedule either between the first removal of the schedules and that of its call, or after both.
func TestARunningToolLeavesNoScheduleBehindADeletionOrAnErasure(t *testing.T) {
	for _, removal := range []string{"deletion", "erasure"} {
		for _, late := range []bool{false, true} {
			t.Run(fmt.Sprint(removal, ", stored after it: ", late), func(t *testing.T) {
				atDesk(t, func(d *desk) {
					saving, save := make(chan struct{}), make(chan struct{})
					release := sync.OnceFunc(func() {
						close(save)
						time.Sleep(100 * time.Millisecond)
					})
					d.beforeSave.Store(new(func() {
						close(saving)
						<-save
					}))
					service := d.service(client.ServiceReplica("web"))
					d.ctx = client.WithEndUser(d.ctx, "ann")
					d.start(service, sets("tea", in(time.Hour)))
					<-saving
					if !late {
						d.afterDelete.Store(&release)
					}
					if removal == "deletion" {
						d.must(nil, service.DeleteConversation(d.ctx, "w", "chat"))
					} else {
						d.must(d.admin.EraseUser(d.ctx, &adminv1.EraseUserRequest{User: "sv::web#ann"}))
					}
					release()
					time.Sleep(time.Minute)
					d.wantSchedules(0)
				})
			})
		}
	}
}

func TestASleepingChildFreesTheChatOfItsAncestors(t *testing.T) {
	for _, c := range []struct {
		depth int
		sleep time.Duration
		frees bool
	}{{1, time.Minute, true}, {1, 24 * time.Hour, true}, {3, 2 * time.Minute, true}, {1, 45 * time.Second, false}} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			atDesk(t, func(d *desk) {
				d.worker.Crash()
				d.serve(client.Task("w", "assistant"), client.ServeResumable(), client.ServeWhenBusy(client.BusyQueue))
				d.serve(client.Task("w", "helper"), client.ServeResumable())
				handler := func(ctx context.Context, call *client.Call) error { return call.Sleep(ctx, c.sleep) }
				for range c.depth {
					request := d.script(handler)
					handler = func(ctx context.Context, call *client.Call) error {
						child, err := call.Call(ctx, "tb::w::helper", request)
						if err == nil {
							_, err = child.Text(ctx)
						}
						return err
					}
				}
				ann, began := d.user("ann"), time.Now()
				first := d.start(ann, handler)
				patient, stop := context.WithTimeout(d.ctx, 90*time.Second)
				defer stop()
				d.must(d.start(ann, nil).Text(patient))
				if waited := time.Since(began); (waited < 40*time.Second) != c.frees {
					d.t.Errorf("her next message has waited for %s", waited)
				}
				if c.sleep <= time.Hour {
					d.must(first.Text(d.ctx))
				}
			})
		})
	}
}

func TestASleepInsideAStepNamesTheAlternative(t *testing.T) {
	atDesk(t, func(d *desk) {
		d.wantError(d.run(d.user("ann"), func(ctx context.Context, call *client.Call) error {
			_, err := client.RunStep(ctx, call, "tool", func(ctx context.Context, call *client.Call) (any, error) { return nil, call.Sleep(ctx, time.Hour) })
			return err
		}), client.CodeStepFailed, "use Call.Schedule")
	})
}
