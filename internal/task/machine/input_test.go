package machine

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestInputToACall(t *testing.T) {
	t.Parallel()
	awaitsCallback := func(t *store.Task) {
		wait := Wait{Callbacks: map[string]uint32{"payment": 0}}
		t.ResumeTo, t.Wait = store.TaskQueued, wait.encode()
	}
	checkRules(t, []rule{
		{name: "its caller sends a message", state: store.TaskRunning, input: Message{byCaller}, want: store.TaskRunning},
		{name: "its worker cannot", state: store.TaskRunning, input: Message{byWorker}, wantCode: wireerr.PermissionDenied},
		{name: "a bystander cannot see the call", state: store.TaskRunning, input: Message{byBystander}, wantCode: wireerr.NotFound},
		{name: "a callback wakes a call that awaits it", state: store.TaskHibernated, given: given(awaitsCallback), input: CallbackArrived{}, want: store.TaskQueued},
		{name: "but no other", state: store.TaskHibernated, input: CallbackArrived{}, wantErr: ErrUnchanged},
	})
}
