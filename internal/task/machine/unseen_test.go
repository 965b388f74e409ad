package machine_test

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func TestTimeOfAQuestionStartsWhenItIsShown(t *testing.T) {
	t.Parallel()
	const week = 7 * 24 * time.Hour
	for timeout, unseen := range map[time.Duration]time.Duration{time.Minute: week, 2 * week: 2 * week} {
		f := newFixture(t)
		request := f.waitRequest(&aetherv1.WaitSpec{Reason: forInput, Key: "k", TimeoutMs: timeout.Milliseconds()})
		machine.HoldTimeout(request.Wait, f.now)
		call := f.after(callInTurn(replayable), request)
		if !call.DueAt.Equal(epoch.Add(unseen)) {
			t.Errorf("an unseen question of %v is due at %v", timeout, call.DueAt)
		}
		f.now = epoch.Add(time.Hour)
		shown := f.after(call, machine.QuestionShown{})
		if !shown.DueAt.Equal(f.now.Add(timeout)) || machine.TokenOf(shown.Wait) != machine.TokenOf(call.Wait) {
			t.Errorf("a question of %v is due at %v, with the wait %s", timeout, shown.DueAt, shown.Wait.Encode())
		}
		f.fails(shown, machine.QuestionShown{}, machine.ErrUnchanged)
		f.fails(callInTurn(), machine.QuestionShown{}, machine.ErrUnchanged)
	}
}

func TestOnlyADetachedChildInTheRootsTreeAsksTheRootCaller(t *testing.T) {
	t.Parallel()
	belowPlainCall := withSpec(store.Spec{Ancestors: []string{"root", "plain"}, Depth: 1})
	taskCases[bool]{
		"a detached child":   {newCall(linkedBelow(store.LinkDetached, "root")), true},
		"another child":      {newCall(linkedBelow(store.LinkChild, "root")), false},
		"below a plain call": {newCall(linkedBelow(store.LinkDetached, "plain"), belowPlainCall), false},
	}.check(t, machine.AsksRootCaller)
}
