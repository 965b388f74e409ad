//go:build integration

package schedules_test

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
)

func asks(ctx context.Context, call *client.Call) error {
	_, err := call.Ask(ctx, "Well?")
	return err
}

// unschedules returns a handler that removes a schedule, and expects a result.
func (d *desk) unschedules(name string, want bool) client.CallHandler {
	return func(ctx context.Context, call *client.Call) error {
		removed, err := call.Unschedule(ctx, name)
		if removed != want {
			d.t.Errorf("the removal of %s reports %t, want %t", name, removed, want)
		}
		return err
	}
}

func TestAReminderPassesTheIgnoredQuestionOfItsLastCall(t *testing.T) {
	atDesk(t, func(d *desk) {
		d.whenFired(asks)
		d.must(nil, d.run(d.user("ann"), sets("pills", client.ScheduleOptions{Cron: "* * * * *", Timezone: "UTC"})))
		d.wantFired(5*time.Minute, "ann chat pills")
		d.ahead.Store(int64(30 * time.Minute))
		d.wantFired(5*time.Minute, "ann chat pills")
	})
}

func TestUnscheduleCancelsAFiringThatHasNotStarted(t *testing.T) {
	atDesk(t, func(d *desk) {
		ann, other := d.user("ann"), client.InConversation("other")
		d.must(nil, d.run(ann, sets("tea", named("tea", time.Minute))))
		d.must(nil, d.run(ann, sets("cake", named("cake", time.Minute))))
		d.must(nil, d.run(ann, sets("lunch", named("lunch", time.Minute))))
		d.must(nil, d.run(ann, sets("news", client.ScheduleOptions{Name: "news", Cron: "* * * * *", Timezone: "UTC"})))
		d.start(ann, works(5*time.Minute))
		d.wantFired(2 * time.Minute)
		d.must(nil, d.run(d.user("bob"), d.unschedules("lunch", false)))
		d.must(nil, d.run(ann, d.unschedules("tea", true), other))
		d.must(nil, d.run(ann, d.unschedules("tea", false), other))
		d.must(nil, d.run(ann, d.unschedules("news", true), other))

		// The call outlasts its schedule.
		d.ahead.Store(int64(time.Hour))
		time.Sleep(10 * time.Second)
		d.wantSchedules(0)
		d.must(nil, d.run(ann, d.unschedules("cake", true), other))
		d.wantFired(5*time.Minute, "ann chat lunch")
	})
}

func TestUnscheduleLeavesAFiringThatRuns(t *testing.T) {
	atDesk(t, func(d *desk) {
		ann, finished := d.user("ann"), make(chan error, 1)
		d.whenFired(func(ctx context.Context, call *client.Call) error {
			finished <- works(time.Minute)(ctx, call)
			return nil
		})
		d.must(nil, d.run(ann, sets("tea", named("tea", time.Minute))))
		d.wantFired(70*time.Second, "ann chat tea")
		d.must(nil, d.run(ann, d.unschedules("tea", false), client.InConversation("other")))
		d.must(nil, <-finished)
	})
}

// The removal has searched for the calls of the schedule just before a gateway makes one.
func TestAFiringThatRacesWithTheRemovalIsCancelled(t *testing.T) {
	atDesk(t, func(d *desk) {
		ann := d.user("ann")
		d.must(nil, d.run(ann, sets("tea", in(time.Minute))))
		d.start(ann, works(5*time.Minute))
		d.beforeSave.Store(new(func() {
			if _, err := d.Database.Store().DeleteSchedules(d.ctx, store.ScheduleFilter{Workspace: "w"}); err != nil {
				d.t.Error(err)
			}
		}))
		d.wantFired(6 * time.Minute)
		d.wantCalls("ann", 3)
	})
}
