package machine

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

var someScheduleKey = ScheduleKey("01a22a5c-9c41-7b07-8f3e-52d6c1e07a94", "7")

func TestOnlyAPersonsRootCallInAConversationIsAChat(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		call store.Task
		want bool
	}{
		"a user's":        {store.Task{Owner: "us::ann::", ContextID: "c"}, true},
		"an end user's":   {store.Task{Owner: "sv::web#ann", ContextID: "c"}, true},
		"a service's":     {store.Task{Owner: "sv::web", ContextID: "c"}, false},
		"a single one":    {store.Task{Owner: "us::ann::"}, false},
		"one with a link": {store.Task{Owner: "sv::web#ann", ContextID: "c", Link: store.LinkPlain}, false},
	} {
		if got := IsPersonsChat(&c.call); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestOnlyAReminderThatHasNotRunOutlastsAnInterruptionAndAReplacement(t *testing.T) {
	t.Parallel()
	const marked = `{"metadata":{"aether.schedule.set_by":"x"}}` // it is stored, so it must not change
	for name, c := range map[string]struct {
		second                store.Task
		replaces              string
		interrupted, replaced bool
	}{
		"a queued reminder":      {store.Task{IdempotencyKey: someScheduleKey, Spec: marked}, "1", false, false},
		"one that has run":       {store.Task{IdempotencyKey: someScheduleKey, Spec: marked, Turn: 1, Attempt: 2}, "1", false, true},
		"one that an edit names": {store.Task{IdempotencyKey: someScheduleKey, Spec: marked}, "2", false, true},
		"her own schedule's":     {store.Task{IdempotencyKey: someScheduleKey}, "1", true, true},
		"a call with the mark":   {store.Task{Spec: marked}, "1", true, true},
	} {
		queued := func(id string, t store.Task) store.Task {
			t.ID, t.Owner, t.ConversationOwner, t.ContextID, t.State, t.Gate = id, "us::ann::", "us::ann::", "c", store.TaskQueued, store.GateQueue
			return t
		}
		open := []store.Task{queued("1", store.Task{}), queued("2", c.second)}
		arrange := func(view *store.ThreadView) (ended bool) {
			changes, err := (&Machine{}).Arrange(view, time.Now())
			if err != nil {
				t.Fatal(err)
			}
			for _, change := range changes {
				ended = ended || change.Task.ID == "2" && change.Task.State.Over()
			}
			if waits := view.New.Gate != store.GateAdmitted; !ended && !waits {
				t.Errorf("%s: her message has overtaken it", name)
			}
			return ended
		}
		next := queued("3", store.Task{})
		next.Gate = store.GateInterrupt
		if got := arrange(&store.ThreadView{Open: open, New: &next}); got != c.interrupted {
			t.Errorf("%s: interrupted is %t", name, got)
		}
		edit, replaced := queued("3", store.Task{Spec: (&Spec{Replaces: c.replaces}).Encode()}), open
		if c.replaces == "2" {
			replaced = open[1:]
		}
		if got := arrange(&store.ThreadView{Open: open, Replaced: replaced, New: &edit}); got != c.replaced {
			t.Errorf("%s: replaced is %t", name, got)
		}
	}
	cancelled := &store.Task{ID: "2", IdempotencyKey: someScheduleKey, Spec: marked, State: store.TaskCancelled}
	if outlastsReplacement(cancelled, &store.Task{ID: "1"}) {
		t.Error("a reminder that has ended stays in the conversation")
	}
}

func TestALongSleepIsParked(t *testing.T) {
	t.Parallel()
	began := time.UnixMilli(1_000_000)
	in := func(d time.Duration) int64 { return began.Add(d).UnixMilli() }
	for name, c := range map[string]struct {
		state store.TaskState
		wait  Wait
		want  bool
	}{
		"what remains of a minute":      {store.TaskHibernated, Wait{WakeMS: in(50 * time.Second)}, true},
		"a shorter sleep":               {store.TaskHibernated, Wait{WakeMS: in(50*time.Second - time.Millisecond)}, false},
		"a hold":                        {store.TaskHibernated, Wait{WakeMS: in(time.Hour), Key: heldKey, Ordered: true, Reason: int32(aetherv1.WaitReason_WAIT_REASON_HIBERNATION)}, false},
		"a callback":                    {store.TaskHibernated, Wait{WakeMS: in(time.Second), Callbacks: map[string]uint32{"paid": 0}}, true},
		"its parent's next message":     {store.TaskHibernated, Wait{WakeMS: in(time.Hour), Callbacks: map[string]uint32{"": 0}}, false},
		"a working child, with a timer": {store.TaskWaitingDependency, Wait{WakeMS: in(time.Hour)}, false},
		"parked children":               {store.TaskWaitingDependency, Wait{Parked: true}, true},
	} {
		if got := Parked(&store.Task{Owner: "us::ann::", State: c.state, ChangedAt: began, Wait: c.wait.encode()}); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
	sleep := Wait{WakeMS: in(time.Hour)}
	if Parked(&store.Task{State: store.TaskHibernated, ChangedAt: began, Wait: sleep.encode()}) || Parked(&store.Task{Owner: "us::ann::"}) {
		t.Error("a task that is no call, or a call without a wait, is parked")
	}
}
