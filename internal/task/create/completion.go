package create

import (
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// completionOf checks the request for a completion event. It returns nil if none is wanted.
func (s *Service) completionOf(c *access.Caller, e *aetherv1.TaskCompletionEvent, workspace string) (*store.CompletionEvent, *wireerr.Error) {
	switch {
	case !e.GetEnabled():
		return nil, nil
	case s.o.Emit == nil:
		return nil, wireerr.New(wireerr.NotImplemented, "completion_event is not supported")
	case len(e.GetEventName()) > machine.MaxText:
		return nil, wireerr.New(wireerr.InvalidArgument, "completion_event.event_name has %d bytes; the limit is %d", len(e.GetEventName()), machine.MaxText)
	}
	done := &store.CompletionEvent{Name: e.GetEventName()}
	for _, status := range e.GetOnStatuses() {
		if !slices.ContainsFunc(taskwire.StatesOf(status), store.TaskState.Over) {
			return nil, wireerr.New(wireerr.InvalidArgument, "completion_event.on_statuses: %v does not end a task", status)
		}
		if !slices.Contains(done.On, int32(status)) {
			done.On = append(done.On, int32(status))
		}
	}
	to, bad := address.Event(workspace)
	if bad != nil {
		return nil, wireerr.New(wireerr.InvalidArgument, "completion_event: %v", bad)
	}
	// The name selects the workflow that runs. A kind that cannot send events gets only the default names.
	if d := s.o.Decide(&c.Principal, to); !d.Allowed && (done.Name != "" || d.Reason != acl.ReasonKind) {
		return nil, wireerr.New(wireerr.PermissionDenied, "completion_event: %s", d.Message(&c.Principal, to))
	}
	return done, nil
}
