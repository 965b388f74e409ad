package machine_test

import (
	"maps"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// setByAnAgent adds the mark of a schedule that an agent has set. It is stored, so it must not change.
func setByAnAgent(call *store.Task) {
	call.Spec = store.DecodeSpec(`{"metadata":{"aether.schedule.set_by":"x"}}`)
}

// agentsReminder marks the call of a schedule that an agent has set.
func agentsReminder(call *store.Task) {
	fromSchedule(call)
	setByAnAgent(call)
}

func TestOnlyAPersonsRootCallInAConversationIsAChat(t *testing.T) {
	t.Parallel()
	taskCases[bool]{
		"a user's":        {&store.Task{Owner: "us::ann::", ContextID: "c"}, true},
		"an end user's":   {&store.Task{Owner: "sv::web#ann", ContextID: "c"}, true},
		"a service's":     {&store.Task{Owner: "sv::web", ContextID: "c"}, false},
		"a single one":    {&store.Task{Owner: "us::ann::"}, false},
		"one with a link": {&store.Task{Owner: "sv::web#ann", ContextID: "c", Link: store.LinkPlain}, false},
	}.check(t, machine.IsPersonsChat)
}

func TestOnlyAReminderOutlastsAnInterruption(t *testing.T) {
	t.Parallel()
	interrupted := func(options ...taskOption) store.ThreadView {
		return threadOf(arrivingCall(store.GateInterrupt), chatCall("a", store.GateQueue), chatCall("b", store.GateQueue, options...))
	}
	arrangeCases{
		"a queued reminder":    {interrupted(agentsReminder), "a:cancelled b:admitted new:queue"},
		"one that has run":     {interrupted(agentsReminder, inSecondAttempt), "a:cancelled b:admitted new:queue"},
		"her own schedule's":   {interrupted(fromSchedule), "a:cancelled b:cancelled new:admitted"},
		"a call with the mark": {interrupted(setByAnAgent), "a:cancelled b:cancelled new:admitted"},
	}.check(t)
}

func inSecondAttempt(call *store.Task) { call.Turn, call.Attempt = 1, 2 }

func TestOnlyAReminderThatHasNotRunOutlastsAnEdit(t *testing.T) {
	t.Parallel()
	edited := func(options ...taskOption) store.ThreadView {
		return editOf(nil, chatCall("b", store.GateQueue), chatCall("c", store.GateQueue, options...))
	}
	cancelled := chatCall("c", store.GateReleased, agentsReminder, inState(store.TaskCancelled))
	const bothReplaced = "b:replaced c:replaced new:admitted"
	arrangeCases{
		"a queued reminder":      {edited(agentsReminder), "b:replaced c:admitted new:queue"},
		"one that has run":       {edited(agentsReminder, inSecondAttempt), bothReplaced},
		"one that has ended":     {editOf(nil, chatCall("b", store.GateQueue), cancelled), bothReplaced},
		"one that an edit names": {editOf(nil, chatCall("b", store.GateQueue, agentsReminder)), "b:replaced new:admitted"},
		"her own schedule's":     {edited(fromSchedule), bothReplaced},
		"a call with the mark":   {edited(setByAnAgent), bothReplaced},
	}.check(t)
}

func TestOnlyTheMarksOfAScheduleLeaveACopyOfTheMetadata(t *testing.T) {
	t.Parallel()
	given := map[string]string{"aether.schedule": "x", "aether.schedule.name": "x", "aether.scheduled": "x", "order": "7"}
	got := machine.WithoutScheduleMarks(given)
	if !maps.Equal(got, map[string]string{"aether.scheduled": "x", "order": "7"}) || len(given) != 4 {
		t.Errorf("the result is %v, and the argument %v", got, given)
	}
}
