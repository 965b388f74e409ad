package machine_test

import (
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// Any stored spec or wait round-trips, and converting it never panics.
func FuzzSpec(f *testing.F) {
	for _, s := range []string{"", "{}", "null", "[]", `{"reason":1,"depends_on":["a"],"any":true,"timeout_at":-1}`, `{"reason":5,"wakers":["x"]}`} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		spec := store.DecodeSpec(text)
		if again := store.DecodeSpec(spec.Encode()); again.Encode() != spec.Encode() {
			t.Errorf("%q: %+v, then %+v", text, spec, again)
		}
		w := store.DecodeWait(text).Clone()
		machine.WireWait(w)
		if again := store.DecodeWait(w.Encode()); again.Encode() != w.Encode() {
			t.Errorf("%q: %+v, then %+v", text, w, again)
		}
	})
}

func TestUnreadableTaskEndsInsteadOfRunning(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	damaged := withSpec(store.DecodeSpec(`{"made_for":"us::ann::","depth":"deep"}`))
	damagedWait := func(call *store.Task) { call.Wait = store.DecodeWait(`{"question":{"approvers":"bob"}}`) }
	for name, c := range map[string]struct {
		task  *store.Task
		input machine.Input
	}{
		"a task's assignment": {newTask(damaged), machine.AssignWorker{To: theWorker.Holder}},
		"a call's assignment": {newCall(damaged), machine.AssignWorker{To: theWorker.Holder}},
		"a further attempt":   {newTask(runningOnWorker, damaged), operationBy(theWorker, doFail)},
		"a reply":             {newCall(suspendedAt(store.TaskWaitingInput, store.Wait{}), damagedWait), replyFrom(theCaller, "yes")},
	} {
		change := f.step(c.task, c.input)
		if got := &change.Task; got.State != store.TaskFailed || got.Reason != "its stored options cannot be read" || change.Rejection == nil {
			t.Errorf("after %s, the task is %s because %q, and the rejection is %v", name, got.State, got.Reason, change.Rejection)
		}
	}
	if _, err := f.Step(newTask(inState(store.TaskFailed), damaged), machine.Command{Event: machine.Retry}, f.now); err == nil {
		t.Error("an unreadable task is retried")
	}
	if got := f.after(newTask(damaged), machine.Command{Event: machine.Cancel}); got.State != store.TaskCancelled {
		t.Errorf("a cancelled task is %s", got.State)
	}
}

func TestEndIsAnnouncedOnlyOnRequest(t *testing.T) {
	t.Parallel()
	done := &store.CompletionEvent{Name: "done", On: []int32{int32(aetherv1.TaskStatus_TASK_STATUS_FAILED)}}
	taskCases[bool]{
		"an event":  {newTask(withSpec(store.Spec{Done: done})), true},
		"a message": {newTask(withSpec(store.Spec{Notify: true})), true},
		"neither":   {newTask(), false},
		"metadata":  {newTask(withSpec(store.Spec{Metadata: map[string]string{"done": "1", "notify": "1"}})), false},
	}.check(t, machine.AnnouncesEnd)
	want := &aetherv1.TaskCompletionEvent{Enabled: true, EventName: "done", OnStatuses: []aetherv1.TaskStatus{aetherv1.TaskStatus_TASK_STATUS_FAILED}}
	if got := machine.WireCompletionEvent(done); !proto.Equal(got, want) {
		t.Errorf("clients see %v", got)
	}
}

func TestRequestIsReadWithItsFilesAndWithoutItsHistory(t *testing.T) {
	t.Parallel()
	for size, want := range map[int][2]string{0: {"request", ""}, 3: {"requ", "est"}, 9: {"", "request"}} {
		request, history := machine.SplitPayload(newCall(withSpec(store.Spec{HistoryBytes: size})), []byte("request"))
		if got := [2]string{string(request), string(history)}; got != want {
			t.Errorf("with %d bytes of history: %q", size, got)
		}
	}
}
