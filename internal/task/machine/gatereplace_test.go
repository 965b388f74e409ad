package machine_test

import (
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// editOf returns the view of a thread when a call replaces the given ones. earlier are the open calls before those.
func editOf(earlier []store.Task, replaced ...store.Task) store.ThreadView {
	view := threadOf(arrivingCall(store.GateQueue, withSpec(store.Spec{Replaces: "b"})), earlier...)
	view.Replaced = replaced
	for _, call := range replaced {
		if !call.State.Over() {
			view.Open = append(view.Open, call)
		}
	}
	return view
}

func createdAfter(delay time.Duration) taskOption {
	return func(call *store.Task) { call.CreatedAt = epoch.Add(delay) }
}

func TestEditReplacesACallAndAllLaterOnes(t *testing.T) {
	t.Parallel()
	done := chatCall("b", store.GateReleased, inState(store.TaskCompleted))
	running := func(id string, created time.Duration) store.Task {
		return chatCall(id, store.GateAdmitted, atWork, createdAfter(created))
	}
	ofOwnAncestor := editOf(nil, done, running("c", 0))
	ofOwnAncestor.New.Spec = store.Spec{Replaces: "b", Ancestors: []string{"c"}}
	arrangeCases{
		"a call that has ended":            {editOf(nil, done), "b:replaced new:admitted"},
		"a call that runs":                 {editOf(nil, running("b", 0)), "b:replaced new:admitted"},
		"a later call of the same moment":  {editOf(nil, done, running("c", 0)), "b:replaced c:replaced new:admitted"},
		"a later call with a lower id":     {editOf(nil, done, running("a", time.Second)), "b:replaced a:replaced new:admitted"},
		"an earlier call stays":            {editOf([]store.Task{running("z", -time.Second)}, done), "b:replaced new:queue"},
		"also one of the same moment":      {editOf([]store.Task{running("a", 0)}, done), "b:replaced new:queue"},
		"a call that does not exist":       {editOf(nil), string(wireerr.NotFound)},
		"a call cannot replace its parent": {ofOwnAncestor, string(wireerr.InvalidArgument)},
	}.check(t)
}

func TestEditRemovesNoCallThatItsCallerHasNotSeen(t *testing.T) {
	t.Parallel()
	edit := func(lastSeen string, options ...taskOption) store.ThreadView {
		done := inState(store.TaskCompleted)
		view := editOf(nil, chatCall("b", store.GateReleased, done), chatCall("c", store.GateReleased, append(options, done)...))
		view.New.Spec = store.Spec{Replaces: "b", LastSeen: lastSeen}
		return view
	}
	const replaced, rejected = "b:replaced c:replaced new:admitted", string(wireerr.ConversationChanged)
	arrangeCases{
		"she has seen all":           {edit("c"), replaced},
		"a later call":               {edit("b"), rejected},
		"a later reminder":           {edit("b", agentsReminder), replaced},
		"a reminder that she saw":    {edit("c", agentsReminder), replaced},
		"a call of her own schedule": {edit("b", fromSchedule), rejected},
		"her last call is gone":      {edit("gone"), rejected},
	}.check(t)
}

func TestEditReplacesTheDescendantsOnWhichNoOtherCallHasBuilt(t *testing.T) {
	t.Parallel()
	view := editOf(nil, chatCall("b", store.GateAdmitted, atWork))
	for _, pair := range [][2]string{{"last", ""}, {"before-last", "last"}, {"built-on", "foreign"}, {"before-built-on", "built-on"}} {
		view.Below = append(view.Below, store.Descendant{Task: chatCall(pair[0], store.GateAdmitted, atWork), Next: pair[1]})
	}
	arrangeCases{"descendants": {view, "b:replaced last:replaced before-last:replaced new:admitted"}}.check(t)
}

func TestEditIsLimitedInTheCallsThatItReplaces(t *testing.T) {
	t.Parallel()
	gone := chatCall("b", store.GateReleased, inState(store.TaskCompleted))
	kept := slices.Repeat([]store.Descendant{{Next: "foreign"}}, store.MaxReplacedBelow+1)
	replaced := slices.Repeat([]store.Task{gone}, store.MaxReplaced+1)
	for _, c := range []struct {
		replaced, below int
		want            wireerr.Code
	}{
		{store.MaxReplaced, store.MaxReplacedBelow, ""},
		{store.MaxReplaced + 1, 0, wireerr.CallLimit},
		{1, store.MaxReplacedBelow + 1, wireerr.CallLimit},
	} {
		view := editOf(nil, replaced[:c.replaced]...)
		view.Below = kept[:c.below]
		if _, err := newFixture(t).Arrange(&view, epoch); clientCode(err) != c.want {
			t.Errorf("%d calls and %d descendants: %v", c.replaced, c.below, err)
		}
	}
}
