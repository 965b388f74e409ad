package machine_test

import (
	"reflect"
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// Any stored spec or wait either round-trips or is rejected, and converting it never panics.
func FuzzSpec(f *testing.F) {
	for _, s := range []string{"", "{}", "null", "[]", `{"reason":1,"depends_on":["a"],"any":true,"timeout_at":-1}`, `{"reason":5,"wakers":["x"]}`} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if s, err := machine.DecodeSpec(text); err == nil {
			if again, err := machine.DecodeSpec(s.Encode()); err != nil || again.Encode() != s.Encode() {
				t.Errorf("%q: %+v, then %+v, %v", text, s, again, err)
			}
		}
		w := machine.DecodeWait(text)
		w.Wire()
		if w == nil {
			return
		}
		if again := machine.DecodeWait(encodedWait(*w)); again == nil || !reflect.DeepEqual(machine.DecodeWait(encodedWait(*again)), again) {
			t.Errorf("%q: %+v, then %+v", text, w, again)
		}
	})
}

func TestUnreadableSpecIsAnErrorAndCountsAsEmpty(t *testing.T) {
	t.Parallel()
	for text, readable := range map[string]bool{"": true, "{}": true, `{"viewer":"ann","depth":"deep"}`: false} {
		_, err := machine.DecodeSpec(text)
		if spec := machine.SpecOf(&store.Task{Spec: text}); (err == nil) != readable || !reflect.DeepEqual(spec, &machine.Spec{}) {
			t.Errorf("%q: %+v, %v", text, spec, err)
		}
	}
}

func TestEndIsAnnouncedOnlyOnRequest(t *testing.T) {
	t.Parallel()
	done := &machine.CompletionEvent{Name: "done", On: []int32{int32(aetherv1.TaskStatus_TASK_STATUS_FAILED)}}
	taskCases[bool]{
		"an event":  {newTask(withSpec(machine.Spec{Done: done})), true},
		"a message": {newTask(withSpec(machine.Spec{Notify: true})), true},
		"neither":   {newTask(), false},
		"metadata":  {newTask(withSpec(machine.Spec{Metadata: map[string]string{"done": "1", "notify": "1"}})), false},
	}.check(t, machine.AnnouncesEnd)
	want := &aetherv1.TaskCompletionEvent{Enabled: true, EventName: "done", OnStatuses: []aetherv1.TaskStatus{aetherv1.TaskStatus_TASK_STATUS_FAILED}}
	if got := done.Wire(); !proto.Equal(got, want) {
		t.Errorf("clients see %v", got)
	}
}

func TestRequestIsReadWithItsFilesAndWithoutItsHistory(t *testing.T) {
	t.Parallel()
	if got := machine.FilesOf(newCall(withSpec(machine.Spec{Files: "files"}))); got != "files" {
		t.Errorf("the files are %q", got)
	}
	for size, want := range map[int][2]string{0: {"request", ""}, 3: {"requ", "est"}, 9: {"", "request"}} {
		request, history := machine.SplitPayload(newCall(withSpec(machine.Spec{HistoryBytes: size})), []byte("request"))
		if got := [2]string{string(request), string(history)}; got != want {
			t.Errorf("with %d bytes of history: %q", size, got)
		}
	}
}
